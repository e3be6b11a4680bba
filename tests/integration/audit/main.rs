//! Tests the audit, which checks another program's message log against the rules of Raft. A *finding* is a proven
//! violation, and a *suspicion* is one that depends on a guess. A correct program must never get a finding. This file
//! has the helpers that build logs.
#![cfg(not(target_arch = "wasm32"))]

mod cases;
mod dialects;
mod errors;
mod innocent;
mod lab;
mod message_log;
mod reading;
mod renaming;
mod rules;
mod runs;
mod unread;
mod verdict;

use consensus_audit::{Audit, Log, Reader, Report};
use serde_json::{Value, json};

/// The type and the fields of a message.
type Message = (&'static str, Value);

/// The term and the index of an entry.
type EntryId = (i64, i64);

fn read(files: &[&str]) -> Result<Log, String> {
    let mut reader = Reader::default();
    for (number, text) in files.iter().enumerate() {
        reader.read(&format!("{number}.log"), text.as_bytes()).map_err(|error| error.to_string())?;
    }
    reader.finish().map_err(|error| error.to_string())
}

/// Returns the rule that the log in these files breaks.
fn violated_rule(files: &[&str]) -> Option<&'static str> {
    read(files).unwrap().audit().finding.map(|finding| finding.rule)
}

/// Asserts that the report accounts for `total` lines, and returns how many of them may hide events.
fn unread_lines(log: &Log, total: usize) -> usize {
    let lines = &Report::default().to_json(log)["lines"];
    let groups = lines["unused"].as_array().unwrap();
    let count = |group: &Value| group["count"].as_u64().unwrap() as usize;
    assert_eq!(lines["total"], total);
    assert_eq!(lines["used"], total - groups.iter().map(count).sum::<usize>());
    groups.iter().filter(|group| group["may_hide_events"] == true).map(count).sum()
}

fn request_vote(term: i64, (last_term, last): EntryId) -> Message {
    ("RequestVoteArgs", json!({"Term": term, "LastLogIndex": last, "LastLogTerm": last_term}))
}

fn vote_reply(term: i64, granted: bool) -> Message {
    ("RequestVoteReply", json!({"Term": term, "VoteGranted": granted}))
}

/// Returns an AppendEntries request. `entries` holds the term of each entry.
fn append(term: i64, (previous_term, previous): EntryId, entries: &[i64], commit: i64) -> Message {
    let entries: Vec<Value> = entries.iter().map(|term| json!({"Term": term})).collect();
    let fields = json!({"Term": term, "PrevLogIndex": previous, "PrevLogTerm": previous_term, "Entries": entries, "LeaderCommit": commit});
    ("AppendEntriesArgs", fields)
}

fn append_reply(term: i64, success: bool) -> Message {
    ("AppendEntriesReply", json!({"Term": term, "Success": success}))
}

/// A builder for a message log.
#[derive(Clone, Default)]
struct Script {
    nodes: u8,
    /// Each line with its node.
    lines: Vec<(u8, String)>,
}

impl Script {
    /// Begins a log in which n0 has won term 1 with the votes of all nodes.
    fn with_leader(nodes: u8) -> Script {
        let started = (0..nodes).fold(Script { nodes, lines: Vec::new() }, |script, node| script.local("start", node));
        started.elect(0, 1, (0, 0), &Vec::from_iter(1..nodes))
    }

    fn line(mut self, node: u8, line: Value) -> Script {
        self.lines.push((node, line.to_string()));
        self
    }

    /// Logs an event without a message, such as a start or a restart.
    fn local(self, kind: &str, node: u8) -> Script {
        self.line(node, json!({"kind": kind, "node": node}))
    }

    fn commit(self, node: u8, index: i64) -> Script {
        self.line(node, json!({"kind": "commit", "node": node, "index": index}))
    }

    fn send(self, from: u8, to: u8, (name, fields): Message) -> Script {
        self.line(from, json!({"kind": "send", "from": from, "to": to, "type": name, "fields": fields}))
    }

    fn receive(self, from: u8, to: u8, (name, fields): Message) -> Script {
        self.line(to, json!({"kind": "receive", "from": from, "to": to, "type": name, "fields": fields}))
    }

    /// Logs both the send and the receipt of a message.
    fn pass(self, from: u8, to: u8, message: Message) -> Script {
        self.send(from, to, message.clone()).receive(from, to, message)
    }

    /// Logs a complete RPC: the request and its reply are both sent and received.
    fn call(self, from: u8, to: u8, request: Message, reply: Message) -> Script {
        self.pass(from, to, request).pass(to, from, reply)
    }

    /// Logs a RequestVote from `candidate` to every other node, and a granted vote from each of `voters`.
    fn elect(self, candidate: u8, term: i64, last: EntryId, voters: &[u8]) -> Script {
        let others = (0..self.nodes).filter(|node| *node != candidate);
        let asked = others.fold(self, |script, node| script.send(candidate, node, request_vote(term, last)));
        voters.iter().fold(asked, |script, &voter| {
            script.receive(candidate, voter, request_vote(term, last)).pass(voter, candidate, vote_reply(term, true))
        })
    }

    fn text(&self) -> String {
        self.lines.iter().map(|(_, line)| format!("{line}\n")).collect()
    }

    /// Returns one file for each node, with the last node first.
    fn files(&self) -> Vec<String> {
        let lines_of = |node| self.lines.iter().filter(move |line| line.0 == node).map(|(_, line)| format!("{line}\n"));
        (0..self.nodes).rev().map(|node| lines_of(node).collect()).collect()
    }

    /// Asserts that the log breaks no rule, whatever its layout and wherever it begins.
    #[track_caller]
    fn assert_no_finding(&self) {
        assert_eq!(violated_rule(&Vec::from_iter(self.files().iter().map(String::as_str))), None);
        let last = self.lines.iter().rposition(|(_, line)| line.contains("fields")).unwrap();
        for first in 0..=last {
            let rest = Script { nodes: self.nodes, lines: self.lines[first..].to_vec() };
            assert_eq!(read(&[&rest.text()]).unwrap().audit().finding, None, "from line {first} on");
        }
    }

    /// Asserts that the last line is the first one to break a rule, also with one file for each node.
    #[track_caller]
    fn assert_violates(&self, rule: &str, sentence: &str) {
        let log = read(&[&self.text()]).unwrap();
        let finding = log.audit().finding.expect("a finding");
        // A hint may follow the first sentence.
        assert_eq!((finding.rule, finding.sentence.split_inclusive('.').next()), (rule, Some(sentence)));
        assert_eq!(log.location(finding.event), format!("0.log, line {}", self.lines.len()));
        assert!(!finding.evidence.is_empty() && finding.evidence.iter().all(|event| *event < finding.event));
        assert!(consensus_simulation::scenario::library::find(finding.scenario).is_some(), "{}", finding.scenario);
        assert_eq!(violated_rule(&Vec::from_iter(self.files().iter().map(String::as_str))), Some(finding.rule));
    }
}
