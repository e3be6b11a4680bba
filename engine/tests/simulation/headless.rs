//! The headless runner as a process: what it prints, and how it ends.

use super::*;
use consensus_engine::properties::Status;
use consensus_engine::protocol::{NodeId, SettingValue};
use consensus_engine::protocols::registry;
use consensus_engine::scenario::{Action, Recording, Stop, Verb, link};
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::process::{Command, Output};

fn headless(arguments: &[&str]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_headless")).args(arguments).output().expect("the runner starts")
}

fn text(bytes: &[u8]) -> &str {
    std::str::from_utf8(bytes).unwrap()
}

/// A file of this test, named by what it holds.
fn file(name: &str, content: &[u8]) -> String {
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&path, content).unwrap();
    path.to_str().unwrap().to_owned()
}

/// Bad input: exit 2, nothing on standard output, one line on standard error.
fn bad(arguments: &[&str]) -> String {
    let output = headless(arguments);
    assert_eq!(output.status.code(), Some(2), "{arguments:?}");
    assert_eq!(text(&output.stdout), "", "{arguments:?}");
    let lines: Vec<&str> = text(&output.stderr).lines().collect();
    assert_eq!(lines.len(), 1, "{arguments:?}: {lines:?}");
    lines[0].to_owned()
}

fn good(arguments: &[&str]) -> String {
    let output = headless(arguments);
    assert_eq!((output.status.code(), text(&output.stderr)), (Some(0), ""), "{arguments:?}");
    text(&output.stdout).to_owned()
}

fn split_brain() -> String {
    concat!(env!("CARGO_MANIFEST_DIR"), "/../www/scenarios/raft-split-brain.json").to_owned()
}

#[test]
fn bad_input_is_one_line_and_exit_2() {
    let starts = |arguments: &[&str], beginning: &str| {
        let line = bad(arguments);
        assert!(line.contains(beginning), "{arguments:?}: {line}");
    };
    starts(&["run", "/nowhere/at-all.json"], "/nowhere/at-all.json: No such file");
    starts(&["run", env!("CARGO_TARGET_TMPDIR")], "directory");
    starts(&["run"], "expected a file");
    starts(&["run", "a", "b"], "unexpected argument");
    starts(&["run", "--fast", "a"], "--fast");
    starts(&["march"], "march: no such command; there are run, check");
    starts(&["--march"], "--march");
    let large = file("large.json", &vec![b' '; (1 << 20) + 1]);
    starts(&["run", &large], "larger than 1048576 bytes");
    starts(&["run", &file("torn.json", b"{\"version\": 1")], "");
    starts(&["run", &file("bytes.json", &[0xff, 0xfe])], "");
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
    starts(&["linearize", "/nowhere"], "/nowhere: No such file");
    starts(&["linearize", &file("torn.jsonl", b"{\"process\":0")], "line 1");
    starts(&["linearize", &file("bytes.jsonl", &[0xff])], "UTF-8");
}

#[test]
fn help_is_no_error() {
    for arguments in [&["--help"][..], &["-h"], &[], &["help"], &["check", "--help"], &["run", "a", "-h"]] {
        assert!(good(arguments).contains("headless run FILE|LINK"));
    }
}

#[test]
fn a_link_runs_as_its_recording_does() {
    let scenario = consensus_engine::scenario::library::shipped("raft-split-brain").unwrap().scenario().unwrap();
    let mut session = Session::new(scenario.clone()).unwrap();
    session.seek(700);
    session.perform(Verb::Crash { node: NodeId(2) });
    session.seek(1200);
    let link = link::encode(&session.recording()).unwrap();
    assert_eq!(good(&["run", &link]).trim_end(), session.report().json());
    session.run();
    let link = link::encode(&session.recording()).unwrap();
    assert_eq!(good(&["run", &format!("https://example.org/play/{link}")]).trim_end(), session.report().json());

    let whole = good(&["link", &split_brain(), "--at-ms", "86400000"]);
    assert_eq!(good(&["run", whole.trim()]), good(&["run", &split_brain()]));
    let in_a_file = file("link.txt", format!("https://example.org/play/{whole}\n").as_bytes());
    assert_eq!(good(&["run", &in_a_file]), good(&["run", whole.trim()]));
    let mut damaged = whole.trim().to_owned();
    let last = damaged.pop().unwrap();
    damaged.push(if last == 'A' { 'B' } else { 'A' });
    assert!(bad(&["run", &damaged]).contains("damaged"));

    let mut other = Recording::new(scenario);
    other.engine += 1;
    let output = headless(&["run", &link::encode(&other).unwrap()]);
    assert_eq!(output.status.code(), Some(0));
    assert!(
        text(&output.stderr).contains("this link was made by engine"),
        "another engine's link is never opened silently"
    );
}

#[test]
fn a_link_can_stand_at_a_time() {
    let link = good(&["link", &split_brain(), "--at-ms", "1500"]);
    let session = Session::open(link::decode(&link).unwrap().0).unwrap();
    let last = events(&session).last().unwrap().at;
    let mut whole = Session::open(Recording::new(session.scenario().clone())).unwrap();
    whole.seek(session.world().events() + 1);
    assert!(last <= 1_500_000 && events(&whole).last().unwrap().at > 1_500_000);
    let (file, end) = (split_brain(), ["--at-ms", "86400000"]);
    assert_eq!(good(&["link", link.trim(), end[0], end[1]]), good(&["link", &file, end[0], end[1]]));
    let opens_at = (session.scenario().opens_at_us.unwrap() / 1000).to_string();
    assert_eq!(good(&["link", &file]), good(&["link", &file, "--at-ms", &opens_at]), "as the file opens");
    assert!(bad(&["link", &split_brain(), "--at-ms", "soon"]).starts_with("--at-ms: expected a number from 0 to"));
}

#[test]
fn a_brief_report_has_about_forty_lines() {
    let whole: Value = serde_json::from_str(&good(&["run", &split_brain()])).unwrap();
    let text = good(&["run", "--brief", &split_brain()]);
    let brief: Value = serde_json::from_str(&text).unwrap();
    assert!(text.lines().count() <= 40, "{text}");
    assert_eq!(brief["trace_hash"], whole["trace_hash"]);
    for (brief, whole) in brief["nodes"].as_array().unwrap().iter().zip(whole["nodes"].as_array().unwrap()) {
        assert_eq!((&brief["role"], &brief["committed"]), (&whole["role"], &whole["committed"]));
        assert_eq!(brief["applied"], whole["delivered"].as_array().unwrap().len());
    }
    let mut crowd =
        json!({ "version": 1, "protocol": "zab", "nodes": 25, "network": partially(), "stop": { "at_ms": 3000 } });
    crowd["clients"] = json!({ "count": 3, "operations": 50 });
    let text = good(&["run", "--brief", &file("crowd.json", crowd.to_string().as_bytes())]);
    assert!(text.lines().count() <= 46, "{text}");
}

#[test]
fn a_report_has_the_end_of_long_lists_and_the_state_at_the_end() {
    let more = json!({ "clients": { "count": 20, "operations": 200, "think_ms": 1 } });
    let script = json!([{ "at_ms": 100, "do": "pause", "node": 2 }, { "at_ms": 200, "do": "resume", "node": 2 }]);
    let mut session = Session::new(scenario("raft", partially(), script, more)).unwrap();
    session.seek(30);
    session.perform(Verb::Crash { node: NodeId(2) });
    session.run();
    let report = session.report();
    let node = &report.nodes[0];
    assert_eq!((node.applied, node.delivered.len(), node.log.len()), (4000, 1000, 1000));
    assert_eq!(node.log.last().unwrap().position, node.committed);
    assert!(!node.timers.is_empty() && node.variables.contains_key("votedFor"));
    assert_eq!(report.interventions, json!([{ "event": 30, "do": "crash", "node": 2 }]));
    let faults: Vec<&str> = report.faults.iter().map(|fault| fault.what.as_str()).collect();
    assert_eq!(faults, ["n2 crashes"], "a crashed node can be neither paused nor resumed");
    session.seek_time(5_000_000);
    let in_flight = session.world().in_flight().filter(|(_, message)| message.from != message.to).count();
    assert_eq!(session.report().in_flight.len(), in_flight);
}

/// An expectation that is not met, and a run that is stopped early.
#[test]
fn a_run_can_stop_at_a_condition_or_a_step() {
    let script = json!([{ "at_ms": 3000, "do": "crash", "node": "leader" }, { "at_ms": 4000, "do": "expect", "that": { "crashes": 2 } }]);
    let path = file("expect.json", scenario("raft", partially(), script, json!({})).to_json().as_bytes());
    let stopped = |arguments: &[&str]| {
        let output = headless(&[&["run", &path], arguments].concat());
        let report: Value = serde_json::from_slice(&output.stdout).unwrap();
        (output.status.code().unwrap(), report["ended"]["at_ms"].as_u64().unwrap(), text(&output.stderr).to_owned())
    };
    assert_eq!(stopped(&[]), (4, 4000, "script[1]: expected at 4000 ms: the number of crashes is 2\n".to_owned()));
    assert_eq!(stopped(&["--until", r#"{"crashes": 1}"#]), (0, 3000, String::new()));
    assert_eq!(stopped(&["--at", "0"]), (0, 3000, String::new()));
    assert_eq!(stopped(&["--until", r#"{"crashes": 3}"#]).0, 4);
    assert_eq!(stopped(&["--at", "2"]).0, 4);
    let refused = bad(&["run", &path, "--until", r#"{"leader": 3}"#]);
    assert_eq!(
        refused,
        "--until: leader: expected a node from 0 to 2, \"leader\", \"follower\", \"any\" or \"every\", found 3"
    );
}

#[test]
fn the_report_names_what_ran() {
    let more =
        json!({ "variant": "commit-older-term", "settings": { "pre_vote": false, "election_timeout_ms": [150, 300] } });
    let scenario = scenario("raft", partially(), json!([]), more);
    let path = file("named.json", scenario.to_json().as_bytes());
    let report: Value = serde_json::from_slice(&headless(&["run", &path]).stdout).unwrap();
    assert_eq!((&report["protocol"], &report["variant"]), (&json!("raft"), &json!("commit-older-term")));
    assert_eq!(report["settings"], json!({ "pre_vote": false }), "only what differs from its default");
}

/// The events of a run without their times.
fn order(mut session: Session) -> Vec<Event> {
    session.run();
    events(&session).into_iter().map(|event| Event { at: 0, ..event }).collect()
}

#[test]
fn a_link_becomes_a_scenario_file() {
    let scenario = consensus_engine::scenario::library::shipped("raft-split-brain").unwrap().scenario().unwrap();
    let written = |session: &Session| headless(&["scenario", &link::encode(&session.recording()).unwrap()]);
    let mut session = Session::new(scenario.clone()).unwrap();
    let output = written(&session);
    assert_eq!(Scenario::from_json(&output.stdout).unwrap(), scenario, "{}", text(&output.stderr));

    session.run();
    session.seek_time(1_500_000);
    assert!(session.perform(Verb::Crash { node: NodeId(2) }));
    assert!(session.perform(Verb::Restart { node: NodeId(2), disk_lost: false }));
    let output = written(&session);
    let read = Scenario::from_json(&output.stdout).unwrap_or_else(|_| panic!("{}", text(&output.stderr)));
    assert_eq!(read.script.len(), scenario.script.len() + 2);
    assert_eq!(order(Session::new(read).unwrap()), order(session));

    let mut session = Session::new(scenario).unwrap();
    session.seek(700);
    let id = session.world().in_flight().next().unwrap().1.id;
    assert!(session.act(Action::HoldMessage { id }));
    let error = bad(&["scenario", &link::encode(&session.recording()).unwrap()]);
    assert_eq!(error, "the intervention after event 700: a script has no such step");
}

/// Proposals at any time, not only at whole milliseconds.
#[test]
fn a_run_with_added_proposals_becomes_a_scenario_file() {
    let scenario = consensus_engine::scenario::library::shipped("raft-first-run").unwrap().scenario().unwrap();
    let mut session =
        Session::new(Scenario { stop: Stop { at_us: Some(5_000_000), ..scenario.stop }, ..scenario }).unwrap();
    for number in 1..40 {
        session.seek(number * 97);
        assert!(session.perform(Verb::Propose { node: NodeId((number % 5) as u8), value: format!("added {number}") }));
    }
    session.run();
    let file = good(&["scenario", &link::encode(&session.recording()).unwrap()]);
    assert_eq!(order(Session::new(Scenario::from_json(file).unwrap()).unwrap()), order(session));
}

/// Single messages under the manual scheduler: what was done message by message can be written as a script.
#[test]
fn a_manual_run_becomes_a_scenario_file() {
    let stop = json!({ "stop": { "events": 500 } });
    let mut session = Session::new(scenario("reliable", by_hand(), json!([]), stop)).unwrap();
    session.run();
    assert!(session.perform(Verb::Propose { node: NodeId(0), value: "x".to_owned() }));
    for number in 0..12 {
        session.run();
        let mut ids: Vec<u32> = session.world().in_flight().map(|(_, message)| message.id).collect();
        ids.sort_unstable();
        let Some(id) = ids.last().copied() else { break };
        let action = if number == 3 { Action::DropMessage { id } } else { Action::DeliverMessage { id } };
        assert!(session.act(action));
    }
    let output = good(&["scenario", &link::encode(&session.recording()).unwrap()]);
    let read = Scenario::from_json(output).unwrap();
    assert!(read.script.len() > 5);
    assert_eq!(order(Session::new(read).unwrap()), order(session));
}

#[test]
fn a_violated_promise_is_exit_3() {
    let info = registry::find("paxos").unwrap();
    let (name, seed) = (1..)
        .find_map(|seed| {
            let variant = info.variants[0].id;
            let outcome =
                consensus_engine::swarm::judge(&consensus_engine::swarm::generate(info, variant, seed)).ok()?;
            let safety = outcome.failure.filter(|failure| failure.event.is_some())?;
            Some((safety.property, seed))
        })
        .unwrap();
    let scenario = consensus_engine::swarm::generate(info, info.variants[0].id, seed);
    let path = file("violated.json", scenario.to_json().as_bytes());
    let output = headless(&["run", &path]);
    assert_eq!(output.status.code(), Some(3));
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    let violated =
        report["properties"].as_array().unwrap().iter().find(|property| property["status"] == "violated").unwrap();
    assert!(violated["event"].is_u64() && violated["why"].is_string(), "{name}: {violated}");
}

#[test]
fn the_list_names_everything() {
    let list: Value = serde_json::from_str(&good(&["list"])).unwrap();
    let protocols = list["protocols"].as_array().unwrap();
    assert_eq!(protocols.len(), registry::ALL.len());
    for (info, entry) in registry::ALL.iter().zip(protocols) {
        let strings =
            |field: &str| entry[field].as_array().unwrap().iter().map(|s| s.as_str().unwrap()).collect::<Vec<_>>();
        assert_eq!(entry["id"], info.id);
        assert_eq!(strings("properties"), info.promises);
        assert!(!strings("messages").is_empty() && !strings("timers").is_empty());
        let variants = entry["variants"].as_array().unwrap();
        assert_eq!((variants.len(), &variants[0]["id"]), (info.variants.len() + 1, &json!("correct")));
        for variant in &variants[1..] {
            for field in ["id", "code", "title", "rule", "source", "breaks"] {
                assert!(variant[field].as_str().is_some_and(|text| !text.is_empty()), "{variant}");
            }
        }
        let settings = entry["settings"].as_array().unwrap();
        assert_eq!(settings.len(), info.settings.len());
        for setting in settings {
            assert!(setting["about"].as_str().is_some_and(|about| about.ends_with('.')), "{setting}");
            let default = &setting["default"];
            let number = |value: &Value| value.as_u64().unwrap();
            let within = |value: &Value| (number(&setting["min"])..=number(&setting["max"])).contains(&number(value));
            match setting["type"].as_str().unwrap() {
                "flag" => assert!(default.is_boolean()),
                "integer" => assert!(within(default), "{setting}"),
                "range" => {
                    assert!(within(&default[0]) && within(&default[1]) && number(&default[0]) <= number(&default[1]))
                }
                other => panic!("{other}"),
            }
        }
    }
}

/// The causal past by its definition: all events from which a path leads to `event`, by message, timer or node.
fn past(session: &Session, event: usize) -> BTreeSet<usize> {
    let events = events(session);
    let (mut past, mut open) = (BTreeSet::from([event]), vec![event]);
    while let Some(at) = open.pop() {
        let local = |event: &Event| event.kind.local() && !(event.kind == EventKind::Ask && event.aux & 2 == 2);
        let same =
            |other: &usize| local(&events[at]) && local(&events[*other]) && events[*other].node == events[at].node;
        let before: Vec<usize> = (0..at).filter(same).chain([events[at].cause as usize]).collect();
        open.extend(before.into_iter().filter(|earlier| past.insert(*earlier)));
    }
    past
}

#[test]
fn explain_prints_the_causal_past() {
    let script = json!([
        { "at_ms": 300, "do": "propose", "node": 0, "value": "x" },
        { "at_ms": 300, "do": "drop", "match": { "to": 2 }, "count": 3 },
        { "at_ms": 500, "do": "crash", "node": 1 }, { "at_ms": 600, "do": "restart", "node": 1, "disk": "lost" },
        { "at_ms": 600, "do": "pause", "node": 2 }, { "at_ms": 700, "do": "resume", "node": 2 }
    ]);
    let scenario = scenario("raft", partially(), script, json!({ "stop": { "at_ms": 1500 } }));
    let path = file("explained.json", scenario.to_json().as_bytes());
    let mut session = Session::new(scenario).unwrap();
    session.run();
    let last = session.world().events() as usize;
    for event in (0..last).step_by(7) {
        let expected = past(&session, event);
        assert_eq!(session.past(event as u32).unwrap(), expected.iter().map(|at| *at as u32).collect::<Vec<_>>());
        if event % 91 == 0 {
            let printed = good(&["explain", &path, "--event", &event.to_string()]);
            let numbers: BTreeSet<usize> =
                printed.lines().map(|line| line.split_whitespace().next().unwrap().parse().unwrap()).collect();
            assert_eq!(numbers, expected);
        }
    }
    assert_eq!(session.past(last as u32), None);
}

#[test]
fn every_event_has_words() {
    let mut random = crate::common::scenarios::Random(5);
    let mut kinds = BTreeSet::new();
    for _ in 0..60 {
        let info = random.pick(registry::ALL);
        let mut scenario = consensus_engine::swarm::generate(info, "correct", random.bits() % 1000);
        scenario.stop.events = Some(2000);
        let mut session = Session::new(scenario).unwrap();
        session.run();
        for event in events(&session) {
            kinds.insert(event.kind);
        }
        for number in 0..session.world().events() {
            assert!(session.line(number).is_some_and(|line| !line.is_empty() && !line.contains('\n')));
        }
        assert_eq!(session.line(session.world().events()), None);
    }
    assert!(kinds.len() >= 17, "{kinds:?}");
}

#[test]
fn a_swarm_is_the_same_twice() {
    let arguments = ["swarm", "--protocol", "raft", "--runs", "15", "--seed", "40"];
    let first = good(&arguments);
    assert_eq!(first, good(&arguments));
    assert!(first.starts_with("raft, correct: 15 runs, ") && first.trim_end().ends_with(" 0 failed"), "{first}");

    let variant = registry::find("fifo").unwrap().variants[0].id;
    let arguments = ["swarm", "--protocol", "fifo", "--variant", variant, "--runs", "40"];
    let (first, second) = (headless(&arguments), headless(&arguments));
    assert_eq!(first.status.code(), Some(3));
    assert_eq!(text(&first.stdout), text(&second.stdout));
    let scenario: String = text(&first.stdout).lines().skip(1).take_while(|line| !line.starts_with("seed")).collect();
    assert!(scenario.starts_with('{'), "a failure comes with its smallest scenario");
}

#[test]
fn linearize_judges_a_history() {
    let history = |read: &str| {
        let lines = [
            r#"{"process":0,"type":"invoke","f":"write","value":"a"}"#.to_owned(),
            r#"{"process":0,"type":"ok","f":"write","value":"a"}"#.to_owned(),
            r#"{"process":1,"type":"invoke","f":"read"}"#.to_owned(),
            format!(r#"{{"process":1,"type":"ok","f":"read","value":{read}}}"#),
        ];
        lines.join("\n")
    };
    let verdict: Value =
        serde_json::from_str(&good(&["linearize", &file("good.jsonl", history("\"a\"").as_bytes())])).unwrap();
    assert_eq!(verdict, json!({ "linearizable": true, "operations": 2, "witness": [0, 1] }));
    let output = headless(&["linearize", &file("stale.jsonl", history("null").as_bytes())]);
    assert_eq!(output.status.code(), Some(3));
    let verdict: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!((&verdict["linearizable"], &verdict["operations"]), (&json!(false), &json!(2)));
    assert_eq!(verdict["witness"]["prefix"], 4);
    assert_eq!(
        good(&["linearize", &file("empty.jsonl", b"")]).trim(),
        r#"{"linearizable":true,"operations":0,"witness":[]}"#
    );
}

/// `check --at`: what breaks later on goes on from the run as it is, and its link shows that.
#[test]
fn check_begins_at_an_event() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../www/scenarios/bugs/paxos-own-value.json");
    let output = headless(&["check", path, "--at", "8", "--timeouts", "0", "--json"]);
    assert_eq!(output.status.code(), Some(3), "{}", text(&output.stdout));
    let answer: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    let run = headless(&["run", answer["link"].as_str().expect("a link")]);
    let report: Value = serde_json::from_slice(&run.stdout).expect("JSON");
    assert_eq!(run.status.code(), Some(3), "{report}");
    let explained = good(&["explain", path, "--event", "7"]);
    assert_eq!(good(&["explain", answer["link"].as_str().expect("a link"), "--event", "7"]), explained);
    let file = file("own-value-from-8.json", answer["scenario"].to_string().as_bytes());
    assert_eq!(headless(&["run", &file]).status.code(), Some(3), "the scenario file breaks, too");
    let correct = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/testdata/check/paxos.json");
    assert!(good(&["check", correct, "--at", "4", "--timeouts", "0"]).contains("event 4 of the run"));
    assert!(bad(&["check", correct, "--at", "4000"]).starts_with("--at: the run has "));
}

/// Bounds under which a verdict would say less than it seems to are refused.
#[test]
fn check_refuses_bounds_that_cannot_be_meant() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/testdata/check/paxos.json");
    for (arguments, sentence) in [
        (&["--crashes", "-1"][..], "--crashes: expected a number from 0 to 255, found \"-1\""),
        (&["--crashes", "1", "--crashes-at", "0,3"], "--crashes-at: the nodes are 0 to 2"),
        (&["--crashes-at", "0"], "--crashes-at: no node crashes without --crashes"),
        (&["--lost-disks", "1"], "--lost-disks: only a crash loses a disk, and --crashes is 0"),
        (
            &["--property", "Agreement", "--property", "FIFO order"],
            "--property: the search cannot judge FIFO order of Paxos",
        ),
        (&["--timeouts", "15"], "--timeouts: expected a number up to 14, or free, found \"15\""),
        (&["--threads", "0"], "--threads: expected a number from 1 to "),
        (&["--max-states", "99999999999999999999"], "--max-states: expected a number from 0 to "),
    ] {
        let error = bad(&[&["check", path], arguments].concat());
        assert!(error.starts_with(sentence), "{error}");
    }
    let told = good(&["check", path, "--timeouts", "0", "--crashes", "1", "--crashes-at", "2", "--lost-disks", "0"]);
    assert!(told.contains("crashes of n2 1"), "{told}");
}

#[test]
fn a_counterexample_is_written_so_that_it_can_be_watched() {
    let mut scenario = scenario("raft", partially(), json!([]), json!({ "nodes": 3 }));
    scenario.variant = "volatile-term-and-vote";
    scenario.settings = ["pre_vote", "check_quorum"].map(|name| (name, SettingValue::Flag(false))).into();
    let (source, path) = (file("voter.json", scenario.to_json().as_bytes()), file("found.json", b""));
    let output = headless(&["check", &source, "--crashes=1", "--out", &path]);
    assert_eq!(output.status.code(), Some(3), "{}", text(&output.stderr));
    let found = Scenario::from_json(std::fs::read(&path).unwrap()).unwrap();
    assert_eq!(found.opens_at_us, Some(0));
    let mut session = Session::new(found).unwrap();
    session.run();
    assert!(session.world().now() >= 4000, "each of the four messages takes a while");
    let violated = session.properties().into_iter().find(|property| matches!(property.status, Status::Violated { .. }));
    assert_eq!(violated.map(|property| property.name), Some("Election Safety"));
}

#[test]
fn a_file_from_a_link_opens_at_the_moment_of_the_link() {
    let path = concat!(env!("CARGO_MANIFEST_DIR"), "/../www/scenarios/raft-first-run.json");
    let link = good(&["link", path, "--at-ms", "1500"]);
    let file: Value = good(&["scenario", link.trim()]).parse().unwrap();
    assert_eq!(file["opens_at_ms"], 1500);
}
