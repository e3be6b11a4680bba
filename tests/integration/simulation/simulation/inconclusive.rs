//! Tests that a search that exhausts its budget is reported as inconclusive, never as a success, and that the monitors
//! still find violations in large histories.

use super::{partially_synchronous, run};
use consensus_engine::evaluation::{actual, holds, is_unknown};
use consensus_engine::learning::lesson::{Answer, Answers, Choice, Question};
use consensus_engine::learning::{Challenge, grade};
use consensus_engine::session::Session;
use consensus_simulation::properties::linearizable;
use consensus_simulation::report::{self, Report};
use consensus_simulation::scenario::{Condition, Recording, Scenario};
use serde_json::{Value, json};

fn status(session: &Session, name: &str) -> &'static str {
    Report::of(session.world()).properties.iter().find(|property| property.name == name).unwrap().status
}

fn condition(json: Value) -> Condition {
    Condition::from_json(&json.to_string(), 25).unwrap()
}

fn propose(at_ms: u64, value: String) -> Value {
    json!({ "at_ms": at_ms, "do": "propose", "node": 0, "value": value })
}

/// A single node takes `writes` concurrent writes and then one of x, loses its disk, and gets the `last` commands.
fn run_with_disk_loss(writes: u32, last: &[&str]) -> Session {
    let mut script: Vec<Value> = (0..writes).map(|number| propose(1000, format!("write w{number}"))).collect();
    script.push(propose(2000, "write x".to_owned()));
    script.push(json!({ "at_ms": 3000, "do": "crash", "node": 0 }));
    script.push(json!({ "at_ms": 3100, "do": "restart", "node": 0, "disk": "lost" }));
    script.extend((5..).zip(last).map(|(second, value)| propose(second * 1000, (*value).to_owned())));
    run(
        "raft",
        partially_synchronous(),
        json!(script),
        json!({ "nodes": 1, "clients": { "state_machine": "register" } }),
    )
}

#[test]
fn a_stale_read_is_found_after_any_number_of_open_writes() {
    let mut file: Value = serde_json::from_str(include_str!("../testdata/verdicts/stale-read-holds.json")).unwrap();
    for extra in [0, 60] {
        let script = file["script"].as_array_mut().unwrap();
        let write = |number| json!({ "at_ms": 6100, "do": "propose", "node": 0, "value": format!("write v{number}"), "retry": false });
        script.splice(2..2, (0..extra).map(write));
        let session = Session::open(Recording::new(Scenario::try_from_json(file.to_string()).unwrap())).unwrap();
        assert_eq!(status(&session, "Linearizability"), "violated", "{extra} more writes");
    }
}

#[test]
fn a_search_that_gives_up_neither_holds_nor_is_violated() {
    assert_eq!(status(&run_with_disk_loss(5, &["cas x y"]), "Linearizability"), "violated");
    let session = run_with_disk_loss(40, &["cas x y"]);
    let world = session.world();
    assert_eq!(status(&session, "Linearizability"), "inconclusive");
    assert!(Report::of(world).inconclusive() && world.monitor().is_inconclusive());

    let is = |status| json!({ "property": "Linearizability", "is": status });
    let never_violated = json!({ "never": is("violated"), "from_ms": 0 });
    let ended_ms = world.now() / 1000;
    let lasting = json!({ "never": is("violated"), "for_ms": ended_ms });
    for unknown in [is("holds"), is("violated"), json!({ "not": is("violated") }), never_violated, lasting] {
        let unknown = condition(unknown);
        assert!(!holds(&unknown, world) && is_unknown(&unknown, world), "{}", unknown.in_words());
    }
    assert_eq!(actual(&condition(is("holds")), world), "Linearizability is inconclusive");
    assert!(holds(&condition(json!({ "any": [is("holds"), { "crashes": 1 }] })), world));
    assert!(!is_unknown(&condition(json!({ "all": [is("holds"), { "crashes": 0 }] })), world));

    let choice = Choice { text: "Yes".to_owned(), right: condition(is("holds")), reveal: "It is not.".to_owned() };
    let question =
        Question { ask: String::new(), until: Condition::All(Vec::new()), answers: Answers::Choices(vec![choice]) };
    assert!(question.judge(&Answer::Choice(0), world).unwrap().text.contains("cannot tell"));

    let file = json!({
        "version": 1, "id": "stay", "title": "Stay linearizable", "mission": "Keep it.", "scenario": session.scenario().to_value(),
        "after": "Done.", "allow": ["crash"], "goal": is("holds"), "solution": [{ "do": "crash", "node": 0 }]
    });
    let challenge = Challenge::from_json(&file.to_string()).unwrap();
    let grade = grade(&challenge, &Recording::new(challenge.scenario.clone()));
    assert!(!grade.met && grade.is_inconclusive(), "{grade:?}");
}

#[test]
fn a_stale_read_is_still_found_after_the_search_has_given_up() {
    assert_eq!(status(&run_with_disk_loss(40, &["cas x y", "read"]), "Linearizability"), "violated");
}

/// The logs of these runs diverge, so the monitor cannot use the log order as a linearization.
#[test]
fn the_monitor_agrees_with_the_offline_checker() {
    let mut verdicts = [0; 2];
    for seed in 0..90 {
        let machine = ["log", "register", "kv"][seed as usize % 3];
        let clients =
            json!({ "count": 4, "operations": 10, "state_machine": machine, "think_ms": 60, "timeout_ms": 200 });
        let at_ms = 300 + 10 * seed;
        let crashes = (0..3).map(|node| json!({ "at_ms": at_ms, "do": "crash", "node": node }));
        let restarts = (0..3).map(|node| json!({ "at_ms": at_ms + 9, "do": "restart", "node": node, "disk": "lost" }));
        let overrides = json!({ "seed": seed, "clients": clients, "stop": { "at_ms": 3000 } });
        let session = run("raft", partially_synchronous(), crashes.chain(restarts).collect(), overrides);
        let history = linearizable::parse(&report::history(session.world())).unwrap();
        let is_linearizable = linearizable::check(&history).linearizable.unwrap();
        assert_eq!(
            status(&session, "Linearizability"),
            if is_linearizable { "holds" } else { "violated" },
            "seed {seed}"
        );
        verdicts[usize::from(is_linearizable)] += 1;
    }
    assert!(verdicts.iter().all(|count| *count >= 5), "{verdicts:?}");
}

#[test]
fn lease_reads_of_many_clients_need_no_search() {
    let clients = json!({ "count": 100, "operations": 20, "state_machine": "register", "think_ms": 5 });
    let session = run(
        "raft",
        partially_synchronous(),
        json!([]),
        json!({ "clients": clients, "settings": { "lease_reads": true } }),
    );
    assert!(session.world().clients().all_answered());
    assert_eq!(status(&session, "Linearizability"), "holds");
}

/// The one message that has been delivered, at n0 only, was proposed after hundreds that no node has delivered.
#[test]
fn a_pending_message_is_found_after_hundreds_of_others() {
    let mut script = vec![json!({ "at_ms": 0, "do": "partition", "groups": [[0], [1], [2]] })];
    script.extend(
        (0..300).map(|number| json!({ "at_ms": 10, "do": "propose", "node": 2, "value": format!("m{number}") })),
    );
    script.push(propose(20, "last".to_owned()));
    let session = run("sequencer", partially_synchronous(), json!(script), json!({ "stop": { "at_ms": 100 } }));
    assert_eq!(Report::of(session.world()).nodes[0].delivered, ["last"]);
    assert_ne!(status(&session, "Agreement"), "holds");
}

/// The search runs a majority in isolation, which here must process hundreds of duplicates before it can decide.
#[test]
fn a_value_is_not_impossible_because_the_search_ran_out_of_steps() {
    let copies = (0..400).map(|_| json!({ "do": "duplicate", "match": { "from": 0, "to": 1 } }));
    let script = [json!({ "do": "propose", "node": 0, "value": "x" })].into_iter().chain(copies).collect();
    let manual = json!({ "model": "asynchronous", "scheduler": "manual" });
    let session = run("paxos", manual, script, json!({ "nodes": 2, "stop": { "events": 1000 } }));
    assert!(is_unknown(&condition(json!({ "possible": "y" })), session.world()));
}

#[test]
fn a_value_is_not_impossible_because_the_search_left_majorities_out() {
    let script =
        json!([{ "at_ms": 0, "do": "crash", "node": 0 }, { "at_ms": 1, "do": "propose", "node": 14, "value": "x" }]);
    let session = run("paxos", partially_synchronous(), script, json!({ "nodes": 15, "stop": { "at_ms": 2 } }));
    assert!(!holds(&condition(json!({ "not": { "possible": "x" } })), session.world()));
}
