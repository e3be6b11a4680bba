//! Audits logs that the reader understands only in part. An *unread* line may hide an event, so the audit must count it
//! and report an incomplete check instead of a false violation.

use super::*;
use consensus_audit::Names;

/// Returns a log in which node 0 commits twelve entries.
fn healthy() -> Script {
    (0..12).fold(Script::with_leader(3), |script, index| {
        let request = append(1, (index.min(1), index), &[1], index);
        script
            .call(0, 1, request.clone(), append_reply(1, true))
            .call(0, 2, request, append_reply(1, true))
            .commit(0, index + 1)
    })
}

#[track_caller]
fn assert_inconclusive(log: &Log) {
    let report = log.report();
    assert!(report.audit.finding.is_none() && report.suspicions.is_empty() && report.stall.is_empty(), "{report:?}");
    assert!(!report.audit.unchecked.is_empty());
}

#[test]
fn unknown_events_in_the_format_of_etcd_are_unread_until_they_have_a_meaning() {
    let convert = |(node, line): &(u8, String)| {
        let line = line.replace("receive", "Handle").replace("commit", "Advance");
        let mut event: Value = serde_json::from_str(&line).unwrap();
        let name = event["kind"].take();
        json!({"event": {"name": name, "nid": node, "state": {"commitIndex": event["index"]}, "msg": event}})
            .to_string()
    };
    let lines = Vec::from_iter(healthy().lines.iter().map(convert));
    let log = read(&[&lines.join("\n")]).unwrap();
    assert_inconclusive(&log);
    assert_eq!(unread_lines(&log, lines.len()), 64);

    let mut names = Names::default();
    for (unknown, meaning) in log.report().unknown_names.iter().zip(["receive", "commit"]) {
        assert!(unknown.meanings().contains(&meaning));
        names.add(&unknown.name, meaning).unwrap();
    }
    let mut reader = Reader::with_names(names);
    reader.read("a.log", lines.join("\n").as_bytes()).unwrap();
    assert_eq!(reader.finish().unwrap().report(), read(&[&healthy().text()]).unwrap().report());
}

#[test]
fn a_log_that_cannot_show_commits_has_no_stall() {
    let mut script = healthy();
    script.lines.retain(|(_, line)| !line.contains("commit"));
    assert_inconclusive(&read(&[&script.text().replace("LeaderCommit", "Watermark")]).unwrap());
}

#[test]
fn an_unread_answer_leaves_the_check_incomplete() {
    for answer in [r#""Success":"ACCEPTED""#, r#""Verdict":true"#] {
        assert_inconclusive(&read(&[&healthy().text().replacen(r#""Success":true"#, answer, 4)]).unwrap());
    }
}

#[test]
fn any_range_of_lines_can_be_unread_in_any_layout() {
    let mut script = healthy();
    script.lines.truncate(20);
    let script =
        script.elect(1, 2, (1, 1), &[2]).call(1, 2, append(2, (1, 1), &[2], 0), append_reply(2, true)).commit(1, 2);
    let total = script.lines.len();
    for (first, end) in (0..total).flat_map(|first| (first + 1..=total).map(move |end| (first, end))) {
        let mut script = script.clone();
        for (_, line) in &mut script.lines[first..end] {
            *line = line.replace(r#""kind":""#, r#""kind":"on-"#);
        }
        for files in [vec![script.text()], script.files(), vec![script.files().concat()]] {
            let Ok(log) = read(&Vec::from_iter(files.iter().map(String::as_str))) else { continue };
            assert_eq!(log.audit().finding, None, "{}", files.join("\n"));
            assert_eq!(unread_lines(&log, total), end - first);
        }
    }
}

#[test]
fn an_unknown_local_event_does_not_hide_a_missing_majority() {
    let script = Script::with_leader(3).local("wake", 2).pass(0, 1, append(1, (0, 0), &[1], 0));
    let script = script.pass(1, 0, append_reply(1, false)).commit(0, 1);
    assert_eq!(violated_rule(&[&script.text()]), Some("Commits have a majority"));
}

#[test]
fn a_forwarded_request_of_a_client_is_not_unread() {
    let write = || ("write", json!({"key": 1}));
    let script = healthy().receive(9, 1, write()).pass(1, 0, write()).send(1, 9, ("write_ok", json!({"term": 1})));
    assert_eq!(unread_lines(&read(&[&script.text()]).unwrap(), script.lines.len()), 0);
}

/// Returns the healthy log, with `value` at the JSON `pointer` in all but the first `skipped` lines.
fn healthy_with(pointer: &str, value: &Value, skipped: usize) -> Log {
    let mut script = healthy();
    for (_, line) in &mut script.lines[skipped..] {
        let mut event: Value = serde_json::from_str(line).unwrap();
        if let Some(member) = event.pointer_mut(pointer) {
            *member = value.clone();
        }
        *line = event.to_string();
    }
    read(&[&script.text()]).unwrap()
}

#[test]
fn messages_are_unread_even_if_none_has_readable_fields() {
    let script = healthy();
    for (fields, advice) in
        [(json!("&{1 0 0}"), "not as a string"), (json!([1, 0, 0]), "or a list"), (json!({}), "numeric term")]
    {
        let log = healthy_with("/fields", &fields, 0);
        assert_eq!(unread_lines(&log, script.lines.len()), script.text().matches("fields").count());
        assert!(log.notices().concat().contains(advice), "{:?}", log.notices());
    }
}

#[test]
fn a_vote_of_another_protocol_is_not_unread() {
    let script = Script::default().call(0, 1, ("Prepare", json!("x=1")), ("Vote", json!({"transaction": 1})));
    assert_eq!(unread_lines(&read(&[&script.text()]).unwrap(), 4), 0);
}

#[test]
fn unreadable_entries_are_not_reported_as_missing() {
    for skipped in [0, 20] {
        let log = healthy_with("/fields/Entries", &json!({"Logs": [7], "Terms": [1]}), skipped);
        assert_inconclusive(&log);
        let unchecked = log.audit().unchecked;
        assert!(matches!(&unchecked[..], [only] if only.contains("could not read the entries")), "{unchecked:?}");
    }
}

#[test]
fn the_advice_for_a_cut_off_line_allows_for_a_killed_process() {
    let text = healthy().text().replacen('\n', "\n{\"kind\":\"send\",\"from\":2,\"t", 1);
    assert!(read(&[&text]).unwrap().notices().concat().contains("Killing a process"));
}

#[test]
fn a_cut_off_last_line_does_not_hide_a_finding() {
    let text = Script::with_leader(3).elect(1, 1, (0, 0), &[2]).text();
    let last = Script::default().send(0, 1, append(1, (0, 0), &[1], 0)).text();
    for length in 0..last.len() {
        assert_eq!(violated_rule(&[&format!("{text}{}", &last[..length])]), Some("One vote per term"));
    }
}
