//! Runs the `consensus` binary and checks its output and exit codes. This file has the shared helpers.
#![cfg(not(target_arch = "wasm32"))]

mod arguments;
mod audit;
mod check;
mod collection;
mod columns;
mod explain;
mod export;
mod files;
mod grade;
mod homework;
mod lesson;
mod linearize;
mod link;
mod list;
mod moodle;
mod position;
mod released;
mod run;
mod scenario;
mod snippets;
mod statements;
mod storm;
mod streams;
mod swarm;
mod trace;
mod worksheet;

use consensus_engine::session::Session;
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::Event;
use serde_json::{Value, json};
use std::path::PathBuf;
use std::process::{Command, Output};

/// Builds a `consensus` command with these arguments, without starting it.
fn program(arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_consensus"));
    command.args(arguments);
    command
}

fn execute(arguments: &[&str]) -> Output {
    program(arguments).output().expect("the program starts")
}

/// Returns the exit code, standard output and standard error.
fn outcome(arguments: &[&str]) -> (i32, String, String) {
    let output = execute(arguments);
    (output.status.code().expect("an exit code"), text(&output.stdout).to_owned(), text(&output.stderr).to_owned())
}

/// Returns the path of a file of the repository.
fn repository(path: &str) -> String {
    format!("{}/../../{path}", env!("CARGO_MANIFEST_DIR"))
}

fn challenge(id: &str) -> String {
    repository(&format!("www/challenges/{id}.json"))
}

fn text(bytes: &[u8]) -> &str {
    std::str::from_utf8(bytes).unwrap()
}

/// Returns the current test's own temporary folder. Tests run in parallel, and some use the same file names.
fn test_folder() -> PathBuf {
    let test_name = std::thread::current().name().expect("a test's thread has the test's name").replace("::", "-");
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(test_name);
    std::fs::create_dir_all(&folder).unwrap();
    folder
}

/// Writes `content` to a temporary file called `name`, and returns its path.
fn file(name: &str, content: impl AsRef<[u8]>) -> String {
    let path = test_folder().join(name);
    std::fs::write(&path, content).unwrap();
    path.to_str().unwrap().to_owned()
}

/// Runs a command that must exit with 2, print nothing on standard output and print one line on standard error. Returns
/// that line.
fn run_err(arguments: &[&str]) -> String {
    let output = execute(arguments);
    assert_eq!(output.status.code(), Some(2), "{arguments:?}");
    assert_eq!(text(&output.stdout), "", "{arguments:?}");
    let lines: Vec<&str> = text(&output.stderr).lines().collect();
    assert_eq!(lines.len(), 1, "{arguments:?}: {lines:?}");
    lines[0].to_owned()
}

/// Runs a command that must succeed with nothing on standard error. Returns its standard output.
fn run_ok(arguments: &[&str]) -> String {
    let output = execute(arguments);
    assert_eq!((output.status.code(), text(&output.stderr)), (Some(0), ""), "{arguments:?}");
    text(&output.stdout).to_owned()
}

fn split_brain() -> String {
    concat!(env!("CARGO_MANIFEST_DIR"), "/../../www/scenarios/raft-split-brain.json").to_owned()
}

/// Returns a partially synchronous network with GST at the start and perfect clocks.
fn partially_synchronous() -> Value {
    json!({ "model": "partially-synchronous", "min_ms": 5, "delta_ms": 10 })
}

/// Returns an asynchronous network with the manual scheduler.
fn manual_network() -> Value {
    json!({ "model": "asynchronous", "scheduler": "manual" })
}

/// Returns a scenario with three nodes that runs for ten seconds. The fields of `overrides` replace these defaults.
fn scenario(protocol: &str, network: Value, script: Value, overrides: Value) -> Scenario {
    let mut file = json!({
        "version": 1, "protocol": protocol, "nodes": 3, "seed": 1, "network": network, "script": script,
        "stop": { "at_ms": 10_000 }
    });
    for (name, value) in overrides.as_object().expect("an object") {
        file[name] = value.clone();
    }
    let values = registry::find(protocol).expect("a protocol").values;
    for (i, step) in file["script"].as_array_mut().expect("a script").iter_mut().enumerate() {
        if step["do"] == "propose" && !values.is_empty() {
            step["value"] = json!(values[i % values.len()]);
        }
    }
    Scenario::try_from_json(file.to_string()).unwrap_or_else(|message| panic!("{message}: {file}"))
}

fn events(session: &Session) -> Vec<Event> {
    session.world().trace().events.iter().copied().collect()
}

/// Returns the start of the error message for a missing file, which depends on the operating system.
fn missing(path: &str) -> String {
    format!("{path}: {}", if cfg!(windows) { "The system cannot find" } else { "No such file" })
}

/// Returns the library's report with the field that only the streamed one has.
fn library_report(session: &Session) -> String {
    let streamed =
        serde_json::to_value(consensus_simulation::report::StreamedReport::of(session.world(), None)).unwrap();
    let mut report = serde_json::to_value(session.report()).unwrap();
    report["commit_latency"] = streamed["commit_latency"].clone();
    format!("{report:#}")
}
