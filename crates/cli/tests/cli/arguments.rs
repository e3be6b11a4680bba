//! Tests invalid arguments, the help, the version and shell completions.

mod manual;

use super::*;

#[test]
fn bad_input_is_one_line_and_exit_2() {
    let assert_rejected = |arguments: &[&str], expected: &str| {
        let line = run_err(arguments);
        assert!(line.contains(expected), "{arguments:?}: {line}");
    };
    assert_rejected(&["run", "/nowhere/at-all.json"], &missing("/nowhere/at-all.json"));
    assert_rejected(&["run", env!("CARGO_TARGET_TMPDIR")], if cfg!(windows) { "os error 5" } else { "directory" });
    assert_rejected(&["run"], "expected a file");
    assert_rejected(&["run", "a", "b"], "unexpected argument");
    assert_rejected(&["run", "--fast", "a"], "--fast");
    assert_rejected(&["march"], "march: no such command; there are run, check");
    assert_rejected(&["--march"], "--march");
    let large = file("large.json", vec![b' '; (1 << 20) + 1]);
    assert_rejected(&["run", &large], "larger than 1048576 bytes");
    assert_rejected(&["run", &file("torn.json", b"{\"version\": 1")], "");
    assert_rejected(&["run", &file("bytes.json", [0xff, 0xfe])], "");
    assert_rejected(&["run", &file("lines.json", b"{\"version\": 1,\n \"a\nb\": 2}")], "");
    let mut scenario = json!({ "version": 1, "protocol": "raft", "nodes": 26, "network": { "model": "asynchronous" }, "stop": { "events": 9 } });
    assert_rejected(&["run", &file("nodes.json", scenario.to_string().as_bytes())], "nodes: expected");
    scenario["nodes"] = json!(3);
    scenario["script"] = json!([{ "do": "crash", "node": 3 }]);
    assert_rejected(&["link", &file("script.json", scenario.to_string().as_bytes())], "script[0].node: expected");
    assert_rejected(&["run", "#v1.AAAA"], "the link is damaged");
    assert_rejected(&["run", "#v2.AAAA"], "the link is damaged");
    assert_rejected(&["run", "#v3.AAAA"], "later version");
    let unarmed_timer = json!({ "version": 1, "protocol": "raft", "nodes": 3, "network": manual_network(), "stop": { "events": 9 },
                          "script": [{ "do": "fire", "node": 0, "timer": "Heartbeat" }] });
    assert_rejected(
        &["run", &file("refused.json", unarmed_timer.to_string().as_bytes())],
        "script[0]: fire: the Heartbeat timer of n0 is not armed",
    );
    assert_rejected(&["explain", &split_brain()], "--event: expected");
    assert_rejected(&["explain", "--event", "3"], "expected a file");
    assert_rejected(&["explain", &split_brain(), "--event", "x"], "x");
    assert_rejected(&["explain", &split_brain(), "--event", "4000000000"], "--event: the run has events 0 to");
    assert_rejected(&["swarm"], "--protocol: expected one of");
    assert_rejected(&["swarm", "--protocol", "pbft2"], "--protocol: expected one of");
    assert_rejected(&["swarm", "--protocol", "raft", "--variant", "hasty"], "--variant: expected one of correct");
    assert_rejected(&["swarm", "--protocol", "raft", "--runs", "-1"], "-1");
    assert_rejected(&["swarm", "--protocol", "raft", "many"], "many");
    assert_rejected(&["list", "all"], "all");
    assert_rejected(&["linearize", "/nowhere"], &missing("/nowhere"));
    assert_rejected(&["linearize", &file("torn.jsonl", b"{\"process\":0")], "line 1");
    assert_rejected(&["linearize", &file("bytes.jsonl", [0xff])], "bytes.jsonl: line 1");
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
        let help = run_ok(arguments);
        assert!(COMMANDS.iter().all(|command| help.contains(&format!("\n  {command} "))), "{help}");
        assert!(help.contains("4  an expectation is not met"), "{help}");
    }
}

#[test]
fn each_command_has_its_own_help() {
    let all = run_ok(&["--help"]);
    for command in COMMANDS {
        let help = run_ok(&[command, "--help"]);
        assert!(help.contains(&format!("Usage: consensus {command}")), "{help}");
        assert!(all.contains(help.lines().next().unwrap()), "{help}");
        assert_eq!(run_ok(&["help", command]), help);
        assert_eq!(run_ok(&[command, "a", "--no-such-option", "-h"]), help);
    }
    assert!(run_ok(&["check", "--help"]).starts_with("Search all runs"));
}

#[test]
fn the_version_names_the_program_and_the_engine() {
    let expected =
        format!("consensus {} (engine {})\n", env!("CARGO_PKG_VERSION"), consensus_simulation::scenario::ENGINE);
    assert_eq!(run_ok(&["--version"]), expected);
}

#[test]
fn a_misspelt_option_gets_a_suggestion() {
    assert_eq!(run_err(&["check", "a", "--crahses", "1"]), "invalid option '--crahses'; did you mean '--crashes'?");
}

#[test]
fn the_last_value_of_a_repeated_option_wins() {
    let printed = run_ok(&["swarm", "--protocol", "raft", "--runs", "7", "--protocol=fifo", "--runs=2"]);
    assert!(printed.starts_with("fifo, correct: 2 runs"), "{printed}");
}

#[test]
fn completions_know_commands_and_options() {
    for shell in ["bash", "zsh", "fish", "powershell", "elvish"] {
        let script = run_ok(&["completions", shell]);
        assert!(script.contains("linearize") && script.contains("no-symmetry"), "{shell}");
    }
    assert!(run_err(&["completions", "csh"]).contains("bash"));
}

#[test]
fn the_manual_names_every_command_and_option() {
    let manual = std::fs::read_to_string(repository("docs/command-line.md")).unwrap();
    for command in COMMANDS {
        let (_, section) = manual.split_once(&format!("\n## {command}\n")).expect(command);
        let section = section.split("\n##").next().unwrap();
        let help = run_ok(&[command, "--help"]);
        let options =
            help.lines().filter_map(|line| line.split_whitespace().next().filter(|word| word.starts_with("--")));
        for option in options {
            assert!(section.contains(&format!("\n| `{option}")), "consensus {command} {option}");
        }
    }
}
