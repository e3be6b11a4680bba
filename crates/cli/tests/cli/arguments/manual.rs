//! The commands in `docs/command-line.md` are generated from the program's help, with one example each.

use crate::{repository, run_ok};
use test_support::generated;

const PAGE: &str = "docs/command-line.md";
const START: &str = "<!-- help -->";
const END: &str = "<!-- end -->";

/// Returns an example of `command` as Markdown. Paths are relative to the repository root.
fn example(command: &str) -> String {
    let (purpose, script) = match command {
        "run" => (
            "run Raft until a leader is elected",
            r#"consensus run raft-first-run --until '{"leader": "any"}' --brief"#,
        ),
        "check" => (
            "find the bug in a broken variant of Paxos and save the failing run",
            "consensus check paxos-own-value --timeouts 0 --out counterexample.json",
        ),
        "link" => ("create a link that opens two seconds into a run", "consensus link raft-split-brain --at-ms 2000"),
        "scenario" => (
            "copy a shipped scenario so that you can edit it",
            "consensus scenario raft-split-brain > my-scenario.json",
        ),
        "explain" => (
            "see why a broken variant of Paxos decides a second value at event 35",
            "consensus explain paxos-own-value --event 35",
        ),
        "trace" => ("save the events of a Raft run", "consensus trace raft-first-run > trace.jsonl"),
        "export" => (
            "summarise a network partition in a few panels",
            "consensus export raft-split-brain --figure storyboard --output split-brain.pdf",
        ),
        "swarm" => ("test Raft with 20 random seeds", "consensus swarm --protocol raft --runs 20"),
        "storm" => {
            ("compare Raft and Zab under the same partition", "consensus storm raft-split-brain --protocols raft,zab")
        }
        "history" => (
            "save the history of a run that has a stale read",
            "consensus history raft-lease-ignores-drift > history.jsonl",
        ),
        "linearize" => (
            "detect the stale read in a broken variant of Raft",
            "consensus history raft-lease-ignores-drift | consensus linearize -",
        ),
        "audit" => (
            "audit a sample log in which a follower rejects an entry that it has acknowledged",
            "consensus audit tests/integration/audit/logs/rejects-acknowledged.jsonl",
        ),
        "position" => (
            "check three Raft logs, each written as the terms of its entries",
            "echo '1 1 2 | 1 1 | 1' | consensus position -",
        ),
        "list" => ("list the scenarios that you can pass to other commands by name", "consensus list --scenarios"),
        "grade" => (
            "save a challenge's reference solution and grade it as a student's answer",
            "consensus grade www/challenges/unseat-a-leader.json --solution > answer.txt\n\
             consensus grade www/challenges/unseat-a-leader.json answer.txt",
        ),
        "handout" => (
            "remove a challenge's solution but keep its hints",
            "consensus handout www/challenges/unseat-a-leader.json --hints > homework.json",
        ),
        "lesson" => ("validate the Paxos lesson", "consensus lesson www/lessons/paxos.json"),
        "completions" => {
            ("enable completion in Bash, add this line to `~/.bashrc`", "source <(consensus completions bash)")
        }
        _ => panic!("add an example of `consensus {command}`"),
    };
    format!("For example, to {purpose}:\n\n```sh\n{script}\n```\n\n")
}

/// Returns the name and the description of each entry in one list of the help.
fn entries(list: &str) -> Vec<(&str, String)> {
    let mut entries: Vec<(&str, String)> = Vec::new();
    for line in list.lines() {
        // A description can begin on the line below its name.
        match entries.last_mut() {
            Some((_, description)) if line.starts_with("        ") => *description += &format!(" {}", line.trim()),
            _ => {
                let (name, description) = line.trim().split_once("  ").unwrap_or((line.trim(), ""));
                entries.push((name, description.to_owned()));
            }
        }
    }
    entries
}

/// Returns one paragraph of a command's help as Markdown. A list becomes a table.
fn markdown(paragraph: &str) -> String {
    if let Some(usage) = paragraph.strip_prefix("Usage: ") {
        return format!("Usage:\n\n```text\n{}\n```\n\n", usage.replace("\n       ", "\n"));
    }
    let Some((heading, list)) = paragraph.split_once(":\n") else {
        return format!("{}.\n\n", paragraph.replace('\n', " ").trim_end_matches('.'));
    };
    let entries = entries(list).into_iter().filter(|(name, _)| !name.ends_with("--help"));
    let rows: String = entries
        .map(|(name, text)| format!("| `{}` | {} |\n", name.replace('|', "\\|"), text.trim().replace('|', "\\|")))
        .collect();
    if rows.is_empty() { rows } else { format!("| {heading} | |\n|---|---|\n{rows}\n") }
}

#[test]
fn the_reference_of_the_commands_is_up_to_date() {
    let page = std::fs::read_to_string(repository(PAGE)).expect("the page");
    let (introduction, _) = page.split_once(START).expect("the start of the generated text");
    let (_, appendix) = page.split_once(END).expect("the end of the generated text");
    let help = run_ok(&["--help"]);
    let list = help.split("\n\n").find_map(|paragraph| paragraph.strip_prefix("Commands:\n")).expect("the commands");
    let mut text = format!("{introduction}{START}\n\n");
    for (command, _) in entries(list).into_iter().filter(|(command, _)| *command != "help") {
        text += &format!("## {command}\n\n");
        let command_help = run_ok(&[command, "--help"]);
        let (summary, details) = command_help.trim_end().split_once("\n\n").expect("a summary and the usage");
        text += &markdown(summary);
        text += &example(command);
        text.extend(details.split("\n\n").map(markdown));
    }
    generated::compare_or_update(repository(PAGE), &format!("{text}{END}{appendix}"));
}
