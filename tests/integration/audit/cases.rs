//! Audits sample logs that imitate those of students' Raft programs. A *finding* is a proven violation, and a
//! *suspicion* is one that depends on a guess.

use super::*;
use consensus_audit::{Names, Report};

macro_rules! log {
    ($name:literal) => {
        include_str!(concat!("logs/", $name))
    };
}

const CORRECT_LOGS: [&str; 7] = [
    log!("straggler-vote-term.jsonl"),
    log!("straggler-zero-term.jsonl"),
    log!("damaged-late-reply.jsonl"),
    log!("cut-out-test.jsonl"),
    log!("empty-prefix.log"),
    log!("asks-for-start.jsonl"),
    log!("envelope.log"),
];

/// Each faulty log, with the rule that it violates and the line of the violation.
const FAULTY_LOGS: [(&str, &str, u32); 6] = [
    (log!("rejects-acknowledged.jsonl"), "Acknowledged entries stay", 20),
    (log!("invented-entries.jsonl"), "Entries come from leaders", 17),
    (log!("snapshot-drops-tail.log"), "Acknowledged entries stay", 21),
    (log!("two-commands.log"), "One command per entry", 17),
    (log!("reply-names-request.log"), "Commits have a majority", 18),
    (log!("decimal-terms.log"), "One vote per term", 10),
];

fn report(text: &str) -> Report {
    read(&[text]).unwrap().report()
}

fn report_with(text: &str, meanings: &[(&str, &str)]) -> Report {
    let mut names = Names::default();
    meanings.iter().for_each(|(name, meaning)| names.add(name, meaning).unwrap());
    let mut reader = Reader::with_names(names);
    reader.read("a.log", text.as_bytes()).unwrap();
    reader.finish().unwrap().report()
}

fn unknown_names(report: &Report) -> Vec<&str> {
    report.unknown_names.iter().map(|unknown| &*unknown.name).collect()
}

#[test]
fn a_correct_log_has_no_finding_or_suspicion() {
    for text in CORRECT_LOGS {
        let report = report(text);
        assert!(report.audit.is_raft && report.audit.finding.is_none() && report.suspicions.is_empty(), "{report:?}");
    }
    assert_eq!(report(log!("asks-for-start.jsonl")).audit.unchecked, [""; 0]);
}

#[test]
fn an_entry_without_a_command_hides_no_other_command() {
    let changed = r#"{"term": 1, "command": "right"}"#;
    let beside_a_no_op = log!("two-commands.log").replace(changed, &format!(r#"{changed}, {{"term": 1}}"#));
    assert_eq!(report(&beside_a_no_op).audit.finding.map(|finding| finding.rule), Some("One command per entry"));

    let misspelt = report(&log!("two-commands.log").replace(changed, r#"{"term": 1, "comand": "right"}"#));
    assert_eq!(misspelt.audit.verdict(), consensus_audit::Verdict::Inconclusive);
}

#[test]
fn no_part_of_a_correct_log_has_a_finding() {
    for text in CORRECT_LOGS {
        let lines = Vec::from_iter(text.split_inclusive('\n'));
        for (first, end) in (0..lines.len()).flat_map(|first| (first..=lines.len()).map(move |end| (first, end))) {
            let finding = read(&[&lines[first..end].concat()]).ok().and_then(|log| log.audit().finding);
            assert_eq!(finding, None, "lines {first} to {end} of\n{text}");
        }
    }
}

#[test]
fn each_mistake_is_proven_at_its_line() {
    for (text, rule, line) in FAULTY_LOGS {
        let log = read(&[text]).unwrap();
        let Audit { finding, checked, .. } = log.audit();
        let finding = finding.expect(rule);
        assert_eq!((finding.rule, log.file_and_line(finding.event).1, checked.len()), (rule, line, 0));
        assert!(
            !finding.evidence.is_empty() && consensus_simulation::scenario::library::find(finding.scenario).is_some()
        );
    }
}

#[test]
fn a_node_may_reject_entries_that_its_snapshot_could_cover() {
    let text = log!("rejects-acknowledged.jsonl")
        .replace(r#""Command": 7}], "LeaderCommit": 0"#, r#""Command": 7}], "LeaderCommit": 3"#);
    assert_ne!(report(&text).audit.finding.map(|finding| finding.rule), Some("Acknowledged entries stay"));
}

#[test]
fn a_double_vote_without_a_restart_points_to_stepping_down() {
    let finding = report(log!("decimal-terms.log")).audit.finding.unwrap();
    assert!(finding.sentence.contains("clear votedFor when stepping down") && finding.scenario == "raft-election");
}

#[test]
fn unknown_names_are_listed_until_they_have_a_meaning() {
    let text = &log!("unrecognised.jsonl").replace("Candidate", "Nominee").replace("Voter", "Elector");
    let names = ["NomineeTerm", "NomineeLastLogIndex", "NomineeLastLogTerm", "ElectorTerm"];
    assert_eq!(unknown_names(&report(text)), names);
    let meanings = Vec::from_iter(names.into_iter().zip(["term", "lastLogIndex", "last_log_term", "Term"]));
    let mapped = report_with(text, &meanings);
    assert_eq!((unknown_names(&mapped).len(), mapped.audit.finding.unwrap().rule), (0, "One vote per term"));
}

#[test]
fn a_type_an_error_and_a_nested_field_can_be_mapped() {
    let text = log!("rejects-acknowledged.jsonl")
        .replace("AppendEntriesArgs", "Replicate")
        .replace(r#""Success": true"#, r#""Err": "OK""#)
        .replace(r#""Success": false"#, r#""Err": "ErrMismatch""#)
        .replace(r#""PrevLogIndex""#, r#""Anchor": {"Index""#)
        .replace(r#""PrevLogTerm""#, r#""Term""#)
        .replace(r#", "Entries""#, r#"}, "Entries""#);
    let meanings = [
        ("Replicate", "AppendEntries"),
        ("Err", "error"),
        ("Anchor.Index", "prevLogIndex"),
        ("Anchor.Term", "prevLogTerm"),
    ];
    assert_eq!(unknown_names(&report(&text)), ["Replicate", "Err"]);
    assert_eq!(unknown_names(&report_with(&text, &meanings[..2])), ["Anchor.Index", "Anchor.Term"]);
    for known in 0..meanings.len() {
        assert_eq!(report_with(&text, &meanings[..known]).audit.finding, None);
    }
    assert_eq!(report_with(&text, &meanings).audit.finding.unwrap().rule, "Acknowledged entries stay");
}

#[test]
fn a_vote_logged_by_an_earlier_incarnation_is_not_a_double_vote() {
    let line = |node: u8, life: u8, rest: Value| {
        let mut line = json!({"node": node, "life": life, "cluster": 1});
        line.as_object_mut().unwrap().extend(rest.as_object().unwrap().clone());
        format!("{line}\n")
    };
    let call = |candidate: u8, voter_life: u8| {
        let message = |kind, from, to, (name, fields): Message| json!({"kind": kind, "from": from, "to": to, "type": name, "fields": fields, "call": candidate});
        line(candidate, candidate, message("send", candidate, 1, request_vote(1, (0, 0))))
            + &line(1, voter_life, message("receive", candidate, 1, request_vote(1, (0, 0))))
            + &line(1, voter_life, message("send", 1, candidate, vote_reply(1, true)))
    };
    let begun = String::from_iter((0..3).map(|node| line(node, node, json!({"kind": "start"}))));
    let restarted = begun + "=== RUN   TestOther\n" + &line(1, 3, json!({"kind": "restart"})) + &call(0, 3);
    assert_eq!(report(&(restarted.clone() + &call(2, 1))).audit.finding, None);
    let twice = restarted.clone() + &call(2, 3);
    assert_eq!(report(&twice).audit.finding.unwrap().rule, "One vote per term");
    // A second process reuses the `cluster` and `life` (incarnation) ids of the first.
    assert_eq!(
        report(
            &(restarted.clone() + &restarted.replace(r#""from":0"#, r#""from":2"#).replace(r#""to":0"#, r#""to":2"#))
        )
        .audit
        .finding,
        None
    );
}

#[test]
fn a_commit_line_may_count_from_1_in_a_log_that_counts_from_0() {
    let started = (0..3).fold(Script { nodes: 3, ..Script::default() }, |script, node| script.local("start", node));
    let stored =
        started.elect(0, 1, (-1, -1), &[1]).call(0, 1, append(1, (-1, -1), &[1, 1], -1), append_reply(1, true));
    assert_eq!(violated_rule(&[&stored.clone().commit(0, 1).commit(0, 2).text()]), None);
    assert_eq!(violated_rule(&[&stored.commit(0, 0).commit(0, 2).text()]), Some("Commits have a majority"));
}

#[test]
fn a_stall_report_names_the_last_commit_and_the_repeating_pattern() {
    let committed =
        || Script::with_leader(3).call(0, 1, append(1, (0, 0), &[1], 0), append_reply(1, true)).commit(0, 1);
    let facts = |text: String| Vec::from_iter(report(&text).stall.into_iter().map(|fact| fact.sentence));
    assert_eq!(facts(committed().text()), [""; 0]);

    let split = (2..6).fold(committed(), |script, term| script.elect(1, term, (1, 1), &[])).text();
    let elections = "After that, 4 elections in the terms 2 to 5 have no winner. The nodes grant 0 votes and refuse 0.";
    assert_eq!(facts(split.clone()), ["The last commit is that of index 1, by node 0.", elections]);
    assert_eq!(facts(split + "--- PASS: TestPartition\n"), [""; 0]);

    let stuck =
        (0..200).fold(committed(), |script, _| script.call(0, 2, append(1, (1, 1), &[], 1), append_reply(1, false)));
    let rejections = "Since its own last commit, node 2 refuses an AppendEntries of node 0 200 times, always with the previous index 1.";
    assert_eq!(facts(stuck.text() + "--- FAIL: TestAgree\n" + &committed().text())[1], rejections);

    let probe = |script: Script, index| script.call(0, 2, append(1, (1, index), &[], 1), append_reply(1, false));
    let slow = (10..30).rev().fold(committed(), probe).text();
    assert!(facts(slow)[1].ends_with("20 times, with 20 previous indices from 10 to 29, mostly one entry apart."));

    let replicate = |script: Script, _| script.call(0, 1, append(1, (1, 1), &[1], 1), append_reply(1, true));
    assert!(facts((0..20).fold(committed(), replicate).text())[1].ends_with("The acceptances come from node 1."));

    let unanswered = (0..20).fold(committed(), |script, _| script.send(0, 1, append(1, (1, 1), &[1], 1))).text();
    assert!(
        facts(unanswered)[1].contains("20 AppendEntries for a log that reaches index 2, and receives 0 acceptances")
    );
}
