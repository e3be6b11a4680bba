//! Wrong arguments, help, version and completions.

mod manual;

use super::*;

#[test]
fn bad_input_is_one_line_and_exit_2() {
    let starts = |arguments: &[&str], beginning: &str| {
        let line = bad(arguments);
        assert!(line.contains(beginning), "{arguments:?}: {line}");
    };
    starts(&["run", "/nowhere/at-all.json"], &missing("/nowhere/at-all.json"));
    starts(&["run", env!("CARGO_TARGET_TMPDIR")], if cfg!(windows) { "os error 5" } else { "directory" });
    starts(&["run"], "expected a file");
    starts(&["run", "a", "b"], "unexpected argument");
    starts(&["run", "--fast", "a"], "--fast");
    starts(&["march"], "march: no such command; there are run, check");
    starts(&["--march"], "--march");
    let large = file("large.json", vec![b' '; (1 << 20) + 1]);
    starts(&["run", &large], "larger than 1048576 bytes");
    starts(&["run", &file("torn.json", b"{\"version\": 1")], "");
    starts(&["run", &file("bytes.json", [0xff, 0xfe])], "");
    starts(&["run", &file("lines.json", b"{\"version\": 1,\n \"a\nb\": 2}")], "");
    let mut scenario = json!({ "version": 1, "protocol": "raft", "nodes": 26, "network": { "model": "asynchronous" }, "stop": { "events": 9 } });
    starts(&["run", &file("nodes.json", scenario.to_string().as_bytes())], "nodes: expected");
    scenario["nodes"] = json!(3);
    scenario["script"] = json!([{ "do": "crash", "node": 3 }]);
    starts(&["link", &file("script.json", scenario.to_string().as_bytes())], "script[0].node: expected");
    starts(&["run", "#v1.AAAA"], "the link is damaged");
    starts(&["run", "#v2.AAAA"], "the link is damaged");
    starts(&["run", "#v3.AAAA"], "later version");
    let refused = json!({ "version": 1, "protocol": "raft", "nodes": 3, "network": by_hand(), "stop": { "events": 9 },
                          "script": [{ "do": "fire", "node": 0, "timer": "Heartbeat" }] });
    starts(
        &["run", &file("refused.json", refused.to_string().as_bytes())],
        "script[0]: fire: the Heartbeat timer of n0 is not armed",
    );
    starts(&["explain", &split_brain()], "--event: expected");
    starts(&["explain", "--event", "3"], "expected a file");
    starts(&["explain", &split_brain(), "--event", "x"], "x");
    starts(&["explain", &split_brain(), "--event", "4000000000"], "--event: the run has events 0 to");
    starts(&["swarm"], "--protocol: expected one of");
    starts(&["swarm", "--protocol", "pbft2"], "--protocol: expected one of");
    starts(&["swarm", "--protocol", "raft", "--variant", "hasty"], "--variant: expected one of correct");
    starts(&["swarm", "--protocol", "raft", "--runs", "-1"], "-1");
    starts(&["swarm", "--protocol", "raft", "many"], "many");
    starts(&["list", "all"], "all");
    starts(&["linearize", "/nowhere"], &missing("/nowhere"));
    starts(&["linearize", &file("torn.jsonl", b"{\"process\":0")], "line 1");
    starts(&["linearize", &file("bytes.jsonl", [0xff])], "bytes.jsonl: line 1");
}

const COMMANDS: [&str; 17] = [
    "run",
    "check",
    "link",
    "scenario",
    "explain",
    "export",
    "swarm",
    "storm",
    "history",
    "linearize",
    "audit",
    "position",
    "list",
    "grade",
    "handout",
    "lesson",
    "completions",
];

#[test]
fn the_help_lists_all_commands_and_exit_codes() {
    for arguments in [&["--help"][..], &["-h"], &[], &["help"], &["help", "march"], &["--march", "-h"]] {
        let help = good(arguments);
        assert!(COMMANDS.iter().all(|command| help.contains(&format!("\n  {command} "))), "{help}");
        assert!(help.contains("4  an expectation is not met"), "{help}");
    }
}

#[test]
fn each_command_has_its_own_help() {
    let all = good(&["--help"]);
    for command in COMMANDS {
        let help = good(&[command, "--help"]);
        assert!(help.contains(&format!("Usage: consensus {command}")), "{help}");
        assert!(all.contains(help.lines().next().unwrap()), "{help}");
        assert_eq!(good(&["help", command]), help);
        assert_eq!(good(&[command, "a", "--no-such-option", "-h"]), help);
    }
    assert!(good(&["check", "--help"]).starts_with("Search all runs"));
}

#[test]
fn the_version_names_the_program_and_the_engine() {
    let expected = format!("consensus {} (engine {})\n", env!("CARGO_PKG_VERSION"), consensus_engine::scenario::ENGINE);
    assert_eq!(good(&["--version"]), expected);
}

#[test]
fn a_misspelt_option_gets_a_suggestion() {
    assert_eq!(bad(&["check", "a", "--crahses", "1"]), "invalid option '--crahses'; did you mean '--crashes'?");
}

#[test]
fn the_last_of_a_repeated_option_counts() {
    let printed = good(&["swarm", "--protocol", "raft", "--runs", "7", "--protocol=fifo", "--runs=2"]);
    assert!(printed.starts_with("fifo, correct: 2 runs"), "{printed}");
}

#[test]
fn completions_know_commands_and_options() {
    for shell in ["bash", "zsh", "fish", "powershell", "elvish"] {
        let script = good(&["completions", shell]);
        assert!(script.contains("linearize") && script.contains("no-symmetry"), "{shell}");
    }
    assert!(bad(&["completions", "csh"]).contains("bash"));
}

#[test]
fn the_manual_names_every_command_and_option() {
    let manual = std::fs::read_to_string(repository("docs/command-line.md")).unwrap();
    for command in COMMANDS {
        let (_, section) = manual.split_once(&format!("\n## {command}\n")).expect(command);
        let section = section.split("\n##").next().unwrap();
        let help = good(&[command, "--help"]);
        let options =
            help.lines().filter_map(|line| line.split_whitespace().next().filter(|word| word.starts_with("--")));
        for option in options {
            assert!(section.contains(&format!("\n| `{option}")), "consensus {command} {option}");
        }
    }
}
