//! Tests the log reader on different encodings and JSON layouts, and on truncated or invalid input.

use super::*;
use consensus_audit::{Kind, MAX_NODES};
use std::io::Write;

const EXAMPLE: &str = include_str!("../../../addons/audit/logs/raft-two-votes.log");

/// Returns the line of the violation, and asserts that reading from memory and from a stream agree on it.
fn line_of_finding(bytes: &[u8]) -> u32 {
    let (mut whole, mut streamed) = (Reader::default(), Reader::default());
    whole.read("a.log", bytes).unwrap();
    streamed.read_from("a.log", bytes).unwrap();
    let lines = [whole, streamed].map(|reader| {
        let log = reader.finish().unwrap();
        let finding = log.audit().finding.expect("a finding");
        assert_eq!(finding.rule, "One vote per term");
        log.file_and_line(finding.event).1
    });
    assert_eq!(lines[0], lines[1]);
    lines[0]
}

#[test]
fn every_form_of_the_example_has_the_same_finding() {
    let each_line = |change: fn(&str) -> String| EXAMPLE.lines().map(|line| change(line) + "\n").collect::<String>();
    let mut packed = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    packed.write_all(EXAMPLE.as_bytes()).unwrap();
    let forms: [Vec<u8>; 10] = [
        EXAMPLE.into(),
        format!("\u{feff}{}", EXAMPLE.replace('\n', "\r\n")).into(),
        EXAMPLE.replace('\n', "\r").into(),
        format!("\u{feff}{EXAMPLE}").encode_utf16().flat_map(u16::to_le_bytes).collect(),
        EXAMPLE.bytes().map(|byte| if byte == b'/' { 0xE9 } else { byte }).collect(),
        packed.finish().unwrap(),
        each_line(|line| format!("\u{1b}[32m{{main}} {{Term:1}} {line} done\u{1b}[0m")).into(),
        each_line(|line| json!({"log": line, "stream": "stdout"}).to_string()).into(),
        EXAMPLE.replace("VoteGranted", "vote_granted").replace("raft.RequestVote", "request_vote_").into(),
        EXAMPLE.replace("Args", "").replace("Reply", "").replace(r#""Term":1"#, r#""term":"1""#).into(),
    ];
    for (number, form) in forms.iter().enumerate() {
        assert_eq!(line_of_finding(form), 27, "form {number}");
    }
}

#[test]
fn envelopes_enums_and_arrays_are_read() {
    let events = EXAMPLE.lines().filter_map(|line| serde_json::from_str::<Value>(&line[line.find('{')?..]).ok());
    let events = Vec::from_iter(events);
    let each_message = |change: &dyn Fn(&Value, &str) -> String| {
        let line = |event: &Value| event["type"].as_str().map_or(event.to_string(), |name| change(event, &name[5..]));
        Vec::from_iter(events.iter().map(line)).join("\n")
    };
    let envelope = |event: &Value, name: &str| {
        let mut body = event["fields"].clone();
        body["type"] = name.into();
        json!({"src": event["from"], "dest": event["to"], "body": body})
    };
    let variant = |event: &Value, name: &str| {
        let mut event = event.clone();
        (event["type"], event["fields"]) = ("raft::Message".into(), json!({name: event["fields"]}));
        event.to_string()
    };
    let forms = [
        each_message(&|event, name| {
            envelope(event, name).to_string().replacen('{', &format!(r#"{{"kind":{},"#, event["kind"]), 1)
        }),
        each_message(&|event, name| {
            format!("{} {}", if event["kind"] == "send" { "Sent" } else { "Received" }, envelope(event, name))
        }),
        each_message(&variant),
        each_message(&|event, name| {
            let mut event = event.clone();
            event["type"] = "dict".into();
            event["fields"]["type"] = name.into();
            event.to_string()
        }),
        EXAMPLE.replace(":1,", ":1.0,").replace(":2,", ":2e0,"),
        json!(events).to_string(),
        format!("{:#}", json!(events)),
        format!("{:#}", json!({"events": events})),
        format!("{:#}", json!(events)).replace("},\n  {", "}, {"),
    ];
    for form in &forms {
        let log = read(&[form]).unwrap();
        assert_eq!(unread_lines(&log, form.lines().count()), 0, "{form}");
        assert_eq!(
            (log.len(), log.audit().finding.map(|finding| finding.rule)),
            (events.len(), Some("One vote per term")),
            "{form}"
        );
    }
    let bare = each_message(&|event, name| envelope(event, name).to_string());
    assert!(read(&[&bare]).unwrap_err().contains("whether a message is sent or received"));
}

#[test]
fn a_log_that_is_cut_anywhere_is_read_up_to_there() {
    let first = EXAMPLE.find("}}").unwrap() + 2;
    for end in first..EXAMPLE.len() {
        assert!(matches!(violated_rule(&[&EXAMPLE[..end]]), None | Some("One vote per term")));
    }
    let notices = read(&[&EXAMPLE[..EXAMPLE.rfind("index").unwrap()]]).unwrap().notices();
    assert_eq!(notices[0], "Used 28 of 35 lines.");
    assert!(notices[1].starts_with("Could not read 1 line with cut-off or invalid JSON, first at 0.log, line 35: "));
    assert!(notices[2].starts_with("Skipped 6 lines of other output, first at 0.log, line 1: “=== RUN"));
}

#[test]
fn messages_order_the_files_of_nodes_whose_clocks_disagree() {
    let mut script = Script::with_leader(3).call(0, 1, append(1, (0, 0), &[1, 1, 1], 0), append_reply(1, true));
    for (number, (node, line)) in script.lines.iter_mut().enumerate() {
        line.insert_str(1, &format!(r#""time":{},"#, 9000 - 1000 * usize::from(*node) + number));
    }
    let log = read(&Vec::from_iter(script.files().iter().map(String::as_str))).unwrap();
    assert_eq!((log.nodes(), log.len()), (&["0", "1", "2"].map(String::from)[..], script.lines.len()));
    for receipt in (0..log.len()).filter(|index| log.event(*index).kind == Kind::Receive) {
        let sending = log.event(receipt).partner.unwrap();
        assert!(sending < receipt && log.event(sending).partner == Some(receipt));
        assert_eq!(log.event(sending).peer, Some(log.event(receipt).node));
    }
    let entries = (0..log.len()).find(|index| log.message_type(*index) == "AppendEntriesArgs").unwrap();
    assert!(log.fields(entries).contains(", Entries: 3 entries"));
}

#[test]
fn equal_messages_are_matched_although_some_are_lost_or_duplicated() {
    let partners = |script: Script| {
        let log = read(&[&script.text()]).unwrap();
        assert!(!log.audit().is_raft);
        Vec::from_iter((0..log.len()).map(|index| log.event(index).partner))
    };
    let ping = || ("Ping", json!({}));
    assert_eq!(partners(Script::default().send(0, 1, ping()).pass(0, 1, ping())), [None, Some(2), Some(1)]);
    assert_eq!(partners(Script::default().pass(0, 1, ping()).receive(0, 1, ping())), [Some(1), Some(0), Some(0)]);
    let cycle = Script::default().receive(1, 0, ping()).pass(0, 1, ping()).send(1, 0, ping());
    assert_eq!(partners(cycle), [None, Some(2), Some(1), None]);
}

#[test]
fn the_trace_of_etcd_is_read_as_it_is() {
    let line = |name: &str, node: u8, commit: u8, message: Value| {
        let event = json!({"name": name, "nid": node.to_string(), "state": {"term": 2, "commit": commit}, "log": 4, "msg": message});
        json!({"level": "debug", "ts": 1.5, "msg": "trace", "event": event}).to_string() + "\n"
    };
    let message = |name: &str, from: u8, to: u8, entries: u8, index: u8| {
        json!({"type": name, "term": 2, "from": from.to_string(), "to": to.to_string(), "entries": entries, "logTerm": 1, "index": index,
            "commit": 0, "reject": false})
    };
    let pass = |rpc: &str, name, from, to, entries, index| {
        line(&format!("Send{rpc}"), from, 3, message(name, from, to, entries, index))
            + &line(&format!("Receive{rpc}"), to, 3, message(name, from, to, entries, index))
    };
    let elected = line("InitState", 1, 0, Value::Null)
        + &pass("RequestVoteRequest", "MsgVote", 1, 2, 0, 3)
        + &pass("RequestVoteRequest", "MsgVote", 1, 3, 0, 3)
        + &pass("RequestVoteResponse", "MsgVoteResp", 2, 1, 0, 0)
        + &line("BecomeLeader", 1, 3, Value::Null)
        + &pass("AppendEntriesRequest", "MsgApp", 1, 2, 2, 3)
        + &pass("AppendEntriesResponse", "MsgAppResp", 2, 1, 0, 4);
    assert_eq!(violated_rule(&[&(elected.clone() + &line("Commit", 1, 4, Value::Null))]), None);
    assert_eq!(violated_rule(&[&(elected + &line("Commit", 1, 5, Value::Null))]), Some("Commits have a majority"));
}

#[test]
fn invalid_input_is_rejected_with_an_explanation() {
    let error_of = |text: &str| read(&[text]).unwrap_err();
    assert!(error_of("").starts_with("0.log has no message; print each one as"));
    assert!(error_of("{\"kind\":\"send\"}\n{{{").starts_with("0.log has no message"));
    assert!(error_of("%PDF-1.7").starts_with("0.log: the file is a PDF document"));
    let too_many_nodes: String =
        (0..=MAX_NODES).map(|node| json!({"kind": "crash", "node": node}).to_string()).collect();
    assert!(error_of(&too_many_nodes).starts_with("0.log: the log has more than 1000 nodes"));
}

#[test]
fn absurd_values_cause_no_panic() {
    let text = Script::with_leader(3).call(0, 1, append(1, (0, 0), &[1], 0), append_reply(1, true)).commit(0, 1).text();
    let limit = (1_i64 << 60) - 1;
    let values =
        [json!(-1), json!(limit), json!(-limit), json!(u64::MAX), json!(0.5), json!("é"), json!([[]]), Value::Null];
    for (offset, _) in text.match_indices(['0', '1']) {
        for value in &values {
            let changed = format!("{}{value}{}", &text[..offset], &text[offset + 1..]);
            assert!(read(&[&changed]).unwrap().audit().is_raft);
        }
    }
}
