//! Tests which logs pass, and which are inconclusive. Above all, damage must never turn a broken rule into a pass.

use super::*;
use consensus_audit::{Names, Verdict};
use consensus_simulation::scenario::library;
use proptest::prelude::*;
use proptest::sample::Index;
use test_support::damage::Damage;

const EXAMPLE: &str = include_str!("../../../addons/audit/logs/raft-two-votes.log");

/// An unreadable log counts as inconclusive.
fn verdict(text: &str) -> Verdict {
    read(&[text]).map_or(Verdict::Inconclusive, |log| log.audit().verdict())
}

fn replicated() -> Script {
    Script::with_leader(3).call(0, 1, append(1, (0, 0), &[1], 0), append_reply(1, true))
}

/// Returns a log that ends with node 1's second vote in term 1.
fn double_vote() -> Script {
    let started = (0..3).fold(Script { nodes: 3, ..Script::default() }, |script, node| script.local("start", node));
    started.elect(0, 1, (0, 0), &[1]).elect(2, 1, (0, 0), &[1])
}

#[test]
fn a_double_vote_that_is_unread_or_only_suspected_is_inconclusive() {
    assert_eq!(verdict(&double_vote().text()), Verdict::Violated);
    let mut as_python = double_vote();
    for (_, line) in as_python.lines.iter_mut().rev().take(2) {
        *line = line.replace('"', "'").replace("true", "True");
    }
    let mut only_sends = double_vote();
    only_sends.lines.retain(|(_, line)| !line.contains("receive"));
    let mut without_voter = double_vote();
    without_voter.lines.retain(|(node, _)| *node != 1);
    let renamed = |name| double_vote().text().replace("VoteGranted", name);
    let without_answers = double_vote().text().replace(r#","VoteGranted":true"#, "");
    for text in [as_python.text(), without_voter.text(), renamed("Ok"), renamed("Yea"), without_answers] {
        assert_eq!(verdict(&text), Verdict::Inconclusive, "{text}");
    }
    let mut longer_sends = double_vote();
    for (_, line) in longer_sends.lines.iter_mut().filter(|(_, line)| line.contains("send")) {
        *line = line.replace(r#""LastLogIndex""#, r#""Serial":4,"LastLogIndex""#);
    }
    for script in [only_sends, longer_sends] {
        assert_ne!(verdict(&script.text()), Verdict::Passed);
    }
}

#[test]
fn a_rule_without_events_does_not_make_a_log_incomplete() {
    let first_lab = Script::with_leader(3).call(0, 1, ("AppendEntries", json!({"Term": 1})), append_reply(1, true));
    let without_logs = first_lab.text().replace(r#""LastLogIndex":0,"LastLogTerm":0,"#, "");
    let without_starts = replicated().text().replace("start", "other");
    let with_extra_field = replicated().text().replace(r#""LastLogIndex""#, r#""Serial":4,"LastLogIndex""#);
    for text in [Script::with_leader(3).text(), replicated().text(), without_logs, without_starts, with_extra_field] {
        let audit = read(&[&text]).unwrap().audit();
        assert!(audit.verdict() == Verdict::Passed && !audit.unchecked.is_empty(), "{audit:?}\n{text}");
    }
}

#[test]
fn a_field_that_may_be_needed_is_inconclusive_until_it_has_a_meaning() {
    let text = replicated().text().replace("LastLogTerm", "Age");
    assert_eq!(verdict(&text), Verdict::Inconclusive);
    for meaning in ["lastLogTerm", "other"] {
        let mut names = Names::default();
        names.add("Age", meaning).unwrap();
        let mut reader = Reader::with_names(names);
        reader.read("a.log", text.as_bytes()).unwrap();
        assert_eq!(reader.finish().unwrap().audit().verdict(), Verdict::Passed, "{meaning}");
    }
}

#[test]
fn other_output_does_not_make_a_log_incomplete() {
    for line in [
        "S0 election timeout, term 1",
        "S1 -> S2 {Term:1 VoteGranted:true}",
        "S1 can't send to: 2",
        r#"waiting for the "event" loop, of the "kind" that blocks"#,
        r#"peers []string{"a"}"#,
        "state {'node': 0, 'term': 1, 'role': 'leader'}",
        "votes {'n1'}",
        "panic: runtime error: index out of range [3] with length 3",
        "func (rf *Raft) ticker() {",
        "State {\n    term: 1,\n}",
        r#"{"term":1,"votedFor":null}"#,
        r#"{"level":"info","msg":"became leader","node":1,"term":1,"index":5}"#,
        r#"{"level":"info","event":"election timeout","node":1}"#,
        r#"{"kind":"timeout","node":2}"#,
    ] {
        let text = replicated().text().replacen("\n{\"fields", &format!("\n{line}\n{{\"fields"), 1) + line;
        assert_eq!(verdict(&text), Verdict::Passed, "{line}");
    }
    for line in ["{", "12:00:01.5 {", "{'ki", r#"{"event":"reboot","node":1}"#, r#"{"kind":"leader crashed","node":1}"#]
    {
        assert_eq!(verdict(&(replicated().text() + line)), Verdict::Inconclusive, "{line}");
    }
}

#[test]
fn elections_alone_are_no_stall() {
    let stall = |script: Script, result: &str| read(&[&(script.text() + result)]).unwrap().report().stall;
    let elected = |script: Script, term| script.elect(1, term, (0, 0), &[2]);
    assert_eq!(stall((2..5).fold(Script::with_leader(3), elected), ""), []);

    // A cluster that has nothing to commit has stalled only if its test says so.
    let led = |script, term| elected(script, term).call(1, 2, append(term, (0, 0), &[], 0), append_reply(term, true));
    let idle = (2..5).fold(Script::with_leader(3), led);
    assert_eq!(stall(idle.clone(), ""), []);
    assert!(stall(idle, "--- FAIL: TestAgree")[1].sentence.ends_with("have a winner."));

    let started = Script { nodes: 5, ..Script::default() };
    let split = (1..4).fold(started, |script, term| script.elect(0, term, (0, 0), &[1]));
    assert!(stall(split, "")[1].sentence.contains("3 elections in the terms 1 to 3 have no winner"));
}

#[test]
fn a_cut_off_last_line_does_not_hide_a_stall() {
    let stalled = (2..6).fold(replicated().commit(0, 1), |script, term| script.elect(1, term, (1, 1), &[])).text();
    let has_stall = |ending: &str| !read(&[&format!("{stalled}{ending}")]).unwrap().report().stall.is_empty();
    let cut = "{\"kind\":\"send\",\"from\":1,\"t\n";
    assert!(has_stall(cut) && has_stall(&format!("{cut}exit status 1\n")));
    assert!(!has_stall(&cut.repeat(2)));
}

/// Rewrites an event in one of the formats that the audit reads.
type Format = fn(Value) -> String;

const FORMATS: [Format; 6] = [
    |event| event.to_string(),
    |event| format!("2026/03/14 10:42:07.104348 {event}"),
    |event| format!("{event:#}"),
    |event| json!({"log": format!("{event}\n"), "stream": "stdout"}).to_string(),
    // Maelstrom
    |mut event| {
        if event["fields"].is_null() {
            return event.to_string();
        }
        event["fields"]["type"] = event["type"].take();
        let verb = if event["kind"] == "send" { "Sent" } else { "Received" };
        let mut message = json!({"src": event["from"], "dest": event["to"], "body": event["fields"]});
        if event["kind"] == "receive" {
            message["id"] = 7.into();
        }
        format!("{verb} {message}")
    },
    // etcd
    |mut event| {
        let node = [&event["node"], &event[if event["kind"] == "send" { "from" } else { "to" }]];
        let node = node.into_iter().find(|node| !node.is_null()).cloned();
        let name = event.as_object_mut().unwrap().remove("kind");
        json!({"event": {"name": name, "nid": node, "state": {"commit": event["index"]}, "msg": event}}).to_string()
    },
];

/// Returns logs that break different rules, in every format.
fn failing_logs() -> Vec<String> {
    let outdated_vote = replicated().call(2, 1, request_vote(2, (0, 0)), vote_reply(2, true));
    let minority = Script::with_leader(3).call(0, 1, append(1, (0, 0), &[1], 0), append_reply(1, false)).commit(0, 1);
    let mismatch = replicated().call(0, 2, append(1, (1, 1), &[1], 0), append_reply(1, true));
    let mut logs = Vec::new();
    for text in [double_vote().text(), outdated_vote.text(), minority.text(), mismatch.text(), EXAMPLE.to_owned()] {
        let events = text.lines().filter_map(|line| serde_json::from_str::<Value>(&line[line.find('{')?..]).ok());
        logs.extend(FORMATS.map(|format| events.clone().map(|event| format(event) + "\n").collect::<String>()));
    }
    logs.push(runs::trace(library::find("raft-volatile-term-and-vote").unwrap().try_scenario().unwrap()).concat());
    for log in &logs {
        assert_eq!(verdict(log), Verdict::Violated, "{log}");
    }
    logs
}

#[test]
fn a_damaged_line_or_a_renamed_node_never_turns_a_broken_rule_into_a_pass() {
    let logs = failing_logs();
    let config = ProptestConfig { cases: 2_000, failure_persistence: None, ..ProptestConfig::default() };
    proptest!(config, |(log: Index, line: Index, damage in any::<u64>().prop_map(Damage::random), renames_everywhere: bool)| {
        let log = log.get(&logs);
        let mut lines: Vec<String> = log.lines().map(str::to_owned).collect();
        let line = line.index(lines.len());
        let intact = lines[line].clone();

        lines[line] = damage.apply(&intact);
        // A line that is cut before its event begins is other output.
        if lines[line].contains('{') || !intact.starts_with(&lines[line]) {
            prop_assert_ne!(verdict(&lines.join("\n")), Verdict::Passed, "{} became {}", intact, lines[line]);
        }

        let rename = |text: &str| {
            let keys = ["from", "to", "node", "src", "dest", "nid"];
            keys.iter().fold(text.to_owned(), |text, key| text.replace(&format!("\"{key}\":1"), &format!("\"{key}\":\"b\"")))
        };
        lines[line] = rename(&intact);
        let renamed = if renames_everywhere { rename(log) } else { lines.join("\n") };
        prop_assert_ne!(verdict(&renamed), Verdict::Passed, "{} became {}", intact, lines[line]);
    });
}
