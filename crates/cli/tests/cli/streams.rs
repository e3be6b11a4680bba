//! Tests reading from standard input, and failures to write to standard output.

use super::*;
use std::io::Write;
use std::process::Stdio;

/// Runs the program with `input` on standard input.
fn piped(arguments: &[&str], input: &str) -> (Option<i32>, String, String) {
    let pipes = program(arguments).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn();
    let mut child = pipes.unwrap();
    child.stdin.take().unwrap().write_all(input.as_bytes()).unwrap();
    let output = child.wait_with_output().unwrap();
    (output.status.code(), text(&output.stdout).to_owned(), text(&output.stderr).to_owned())
}

#[test]
fn a_dash_is_standard_input() {
    let read = |path: &str| std::fs::read_to_string(path).unwrap();
    assert_eq!(piped(&["run", "-"], &read(&split_brain())).1, run_ok(&["run", &split_brain()]));
    let link = run_ok(&["link", &split_brain()]);
    assert_eq!(piped(&["run", "-"], &link).1, outcome(&["run", link.trim()]).1);
    let history = run_ok(&["history", "raft-lease-ignores-drift"]);
    assert_eq!(piped(&["linearize", "-"], &history).0, Some(3));
    let path = challenge("unseat-a-leader");
    assert_eq!(piped(&["lesson", "-"], &read(&path)).1, "standard input: a challenge without mistakes\n");
    let solution = run_ok(&["grade", &path, "--solution"]);
    assert_eq!(piped(&["grade", &path, "-"], &solution).0, Some(0));
    assert!(piped(&["grade", &path, "--submissions", "-"], &format!("Ada,{solution}")).1.contains("1 of 1 met"));
    assert_eq!(piped(&["grade", "-", "-"], &read(&path)).2, "only one argument can be -\n");
}

#[test]
#[cfg(target_os = "linux")]
fn a_failed_write_is_an_error() {
    let lesson = challenge("unseat-a-leader");
    for arguments in [
        &["run", "raft-split-brain"][..],
        &["run", "paxos-own-value", "--brief"],
        &["explain", "raft-split-brain", "--event", "50"],
        &["swarm", "--protocol", "fifo", "--runs", "1"],
        &["lesson", &lesson],
        &["completions", "bash"],
        &["--help"],
        &["--version"],
    ] {
        let full = std::fs::OpenOptions::new().write(true).open("/dev/full").unwrap();
        let output = program(arguments).stdout(full).output().unwrap();
        assert_eq!(output.status.code(), Some(2), "{arguments:?}");
        assert!(text(&output.stderr).starts_with("standard output: No space left"), "{arguments:?}");
    }
}

#[test]
fn a_closed_pipe_is_not_an_error_and_keeps_the_verdict() {
    for (name, code) in [("raft-split-brain", 0), ("paxos-own-value", 3)] {
        let (reader, writer) = std::io::pipe().unwrap();
        drop(reader);
        let output = program(&["run", name]).stdout(writer).output().unwrap();
        let (_, _, notices) = outcome(&["run", name]);
        assert_eq!((output.status.code(), text(&output.stderr)), (Some(code), notices.as_str()));
    }
}
