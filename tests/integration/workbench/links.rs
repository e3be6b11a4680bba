//! Tests user code that is embedded in scenarios and links. It must run only after it is allowed, and
//! deterministically.

use crate::fake::{self, USES, answering, dictator_with, played};
use consensus_engine::session::Session;
use consensus_simulation::properties::Status;
use consensus_simulation::scenario::{Recording, Scenario, link, program};
use consensus_teaching::submission;
use consensus_workbench::{activity, allow};
use serde_json::json;
use std::thread;

/// Returns the link and the trace hash of a run. The run uses another thread, so its code is not loaded on this one.
fn foreign_link(flaw: &'static str) -> (String, u64) {
    let make = move || {
        fake::set_up();
        let session = played(&dictator_with(flaw));
        (link::try_encode(&session.recording()).unwrap(), session.world().trace().hash())
    };
    thread::spawn(make).join().unwrap()
}

#[test]
fn a_link_runs_its_code_only_once_that_is_allowed() {
    let (link, hash) = foreign_link("none");
    assert!(link::decode(&link).unwrap_err().to_string().contains("npm package consensus-playground"));
    fake::set_up();
    assert!(link::decode(&link).unwrap_err().to_string().contains("has not been allowed"));
    let code = program::peek(&link).expect("code").code;
    allow(&format!("{code} "));
    assert!(link::decode(&link).is_err());
    assert_eq!((USES.get(), &code), (0, &dictator_with("none").to_string()));

    allow(&code);
    let session = Session::open(link::decode(&link).unwrap().0).unwrap();
    assert_eq!(session.world().trace().hash(), hash);
    assert!(session.properties().iter().all(|property| property.status == Status::Holds));
}

#[test]
fn a_given_loader_replaces_that_of_the_thread_and_writing_needs_none() {
    let (link, hash) = foreign_link("none");
    fake::set_up();
    let load = |source: &_| {
        consensus_workbench::load(source).map(|loaded| loaded.protocol).map_err(|failure| failure.sentence)
    };
    let recording = Recording::with_loader(&link, &load).unwrap();
    assert_eq!(Session::open(recording.clone()).unwrap().world().trace().hash(), hash);
    let rejected = Recording::with_loader(&link, &|_| Err("not today".to_owned())).unwrap_err();
    assert_eq!(rejected.to_string(), "code: not today");
    let write = move || (link::try_encode(&recording), recording.scenario.checked().is_ok());
    assert_eq!(thread::spawn(write).join().unwrap(), (Ok(link), true));
}

#[test]
fn only_a_program_has_code() {
    let file = json!({ "version": 1, "protocol": "raft", "code": "{}" }).to_string();
    assert_eq!(program::peek(&file), None);
    assert!(Scenario::try_from_json(file).unwrap_err().to_string().starts_with("code: unknown field"));
    let later = json!({ "version": 1, "protocol": "javascript", "code": "{}", "interface": 2 }).to_string();
    assert!(Scenario::try_from_json(later).unwrap_err().to_string().starts_with("interface: expected 1"));
}

#[test]
fn programs_with_the_same_description_stay_distinct() {
    fake::set_up();
    let (mut first, second) = (played(&dictator_with("none")), played(&dictator_with("late")));
    assert_ne!(first.scenario().protocol, second.scenario().protocol);
    assert_ne!(first.world().trace().hash(), second.world().trace().hash());

    let (hash, uses) = (first.world().trace().hash(), USES.get());
    first.seek(1);
    assert_eq!(played(&dictator_with("none")).world().trace().hash(), hash);
    assert_eq!(USES.get(), uses, "a replay needs no call");
}

#[test]
fn reports_show_values_instead_of_command_ids() {
    fake::set_up();
    let mut session = played(&dictator_with("none"));
    let report: serde_json::Value = serde_json::from_str(&session.report().json()).unwrap();
    assert_eq!(report["nodes"][2]["variables"], json!({ "value": "x", "wish": "null", "disk.value": "x" }));
    let last = activity(session.world()).expect("a handler");
    assert_eq!((last.handler, last.logs), ("onTimer", vec!["I have x".to_owned()]));
    session.seek(0);
    assert_eq!(activity(session.world()), None);
}

#[test]
fn leaders_follow_from_what_nodes_show() {
    fake::set_up();
    let mut program = answering(json!({ "start": { "state": {}, "show": { "role": "leader", "epoch": 4 } } }));
    program["promises"] = json!(["election safety"]);
    let session = played(&program);
    assert_eq!(session.world().monitor().violated().map(|violation| violation.name), Some("Election Safety"));
}

#[test]
fn submissions_are_read_without_running_them() {
    let (link, _) = foreign_link("late");
    let code = dictator_with("late").to_string();
    fake::set_up();
    let table = format!("Name;Link\r\nA;https://example.org/{link}\r\nB;\r\nC;{}\r\n", &link[..link.len() - 9]);
    let rows = submission::of_table(&consensus_teaching::class::Table::read(table.as_bytes()).unwrap());
    let read: Vec<_> = rows.iter().map(|row| (row.name.as_str(), row.codes.clone(), row.error.as_deref())).collect();
    let damaged = Some("the link is damaged: some of it is missing or changed");
    assert_eq!(
        read,
        [("A", vec![code.clone()], None), ("B", vec![], Some("there is no link to a run")), ("C", vec![], damaged)]
    );

    assert_eq!(submission::code(format!("My answer: {link}\n").as_bytes()), Ok(code));
    let file = format!("// Fails in {link}\nprotocol({{}});");
    assert_eq!(submission::code(format!("\u{feff}{file}").as_bytes()), Ok(file));
    assert_eq!(USES.get(), 0);
}
