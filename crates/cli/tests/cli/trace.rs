//! Tests `consensus trace`, which prints each event of a run as a line of JSON.

use crate::execute;
use serde_json::{Value, json};

fn lines(run: &str) -> Vec<Value> {
    let output = execute(&["trace", run]);
    assert!(output.status.success());
    String::from_utf8(output.stdout).unwrap().lines().map(|line| serde_json::from_str(line).unwrap()).collect()
}

#[test]
fn a_trace_has_a_line_for_each_event_with_the_fields_of_the_paper() {
    let lines = lines("raft-split-brain");
    let report: Value = serde_json::from_slice(&execute(&["run", "raft-split-brain"]).stdout).unwrap();
    assert_eq!(lines[0], json!({"trace": 1, "protocol": "raft", "variant": "correct", "nodes": 5}));
    assert_eq!(json!(lines.len() - 1), report["events"]);
    let carries_command = |line: &&Value| line["message"]["fields"]["entries"][0]["command"]["value"].is_string();
    let message = &lines.iter().find(carries_command).unwrap()["message"];
    let names: Vec<&String> = message["fields"].as_object().unwrap().keys().collect();
    assert_eq!(names, ["term", "leaderId", "prevLogIndex", "prevLogTerm", "entries", "leaderCommit"]);
    assert_eq!([&message["type"], &message["phase"]], ["AppendEntries", "log replication"]);
}

#[test]
fn the_manual_names_every_field_and_kind() {
    let (_, rest) = include_str!("../../../../docs/file-formats.md").split_once("\n## Trace\n").unwrap();
    let manual = rest.split("\n## ").next().unwrap().replace("`message.", "`");
    for line in ["pbft-lying-primary", "raft-split-brain", "paxos-count-messages"]
        .into_iter()
        .flat_map(|run| lines(run).split_off(1))
    {
        let objects = line["sent"].as_array().into_iter().flatten().chain([&line]);
        let keys = objects.flat_map(|object| object.as_object().unwrap().keys().map(String::as_str));
        for name in keys.chain(line["kind"].as_str()) {
            assert!(manual.contains(&format!("`{name}`")), "{name}");
        }
    }
}
