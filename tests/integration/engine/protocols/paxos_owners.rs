//! Tests the Paxos settings `ballots` and `proposers`: parallel lists that assign ballot numbers to specific nodes.

use consensus_engine::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Recording, Scenario, link};
use serde_json::{Value, json};

fn scenario(settings: Value, script: Value) -> Result<Scenario, String> {
    let file = json!({
        "version": 1, "protocol": "paxos", "nodes": 3, "settings": settings, "script": script,
        "network": { "model": "asynchronous", "scheduler": "manual" }, "stop": { "events": 1000 },
    });
    Scenario::try_from_json(file.to_string()).map_err(|error| error.to_string())
}

fn play(settings: Value, script: Value) -> Session {
    let mut session = Session::try_new(scenario(settings, script).unwrap()).unwrap();
    session.run();
    session
}

#[test]
fn a_proposer_takes_its_assigned_ballots_and_then_one_above_the_list() {
    let script = json!([
        { "do": "propose", "node": 0, "value": "red", "retry": false },
        { "do": "propose", "node": 1, "value": "blue", "retry": false },
        { "do": "propose", "node": 2, "value": "green", "retry": false },
    ]);
    let session = play(json!({ "ballots": [1, 2, 51], "proposers": [2, 2, 1] }), script);
    let promised = NodeId::all(3).map(|node| session.world().cluster().summary(node).unwrap().epoch);
    assert_eq!(promised.collect::<Vec<_>>(), [54, 51, 1]);
}

#[test]
fn the_owner_of_an_assigned_ballot_is_its_distinguished_learner() {
    let script = json!([{ "do": "propose", "node": 2, "value": "red", "retry": false }, { "do": "settle" }]);
    let session = play(json!({ "distinguished_learner": true, "ballots": [3], "proposers": [2] }), script);
    for node in NodeId::all(3) {
        let summary = session.world().cluster().summary(node).unwrap();
        assert_eq!((summary.epoch, summary.committed, summary.leader), (3, 1, Some(NodeId(2))));
    }
}

#[test]
fn files_links_and_reports_carry_the_lists() {
    let settings = json!({ "distinguished_learner": true, "ballots": [1, 2, 51], "proposers": [2, 2, 1] });
    let scenario = scenario(settings.clone(), json!([])).unwrap();
    assert_eq!(scenario.to_value()["settings"], settings);
    let link = link::try_encode(&Recording::new(scenario.clone())).unwrap();
    assert_eq!(link::decode(&link).unwrap().0.scenario, scenario);
    let report: Value = serde_json::from_str(&Session::try_new(scenario).unwrap().report().json()).unwrap();
    assert_eq!(report["settings"], settings);
}

#[test]
fn lists_that_do_not_give_each_ballot_one_owner_are_rejected() {
    for (ballots, proposers, expected) in [
        (json!([1, 2]), json!([0]), "settings: ballots and proposers must have the same length, not 2 and 1"),
        (json!([2, 2]), json!([0, 1]), "settings: ballots must ascend, but 2 follows 2"),
        (json!([1]), json!([3]), "settings: proposers must be nodes from 0 to 2, not 3"),
        (json!([0]), json!([0]), "settings.ballots: expected a list of up to 100 integers from 1 to"),
    ] {
        let error = scenario(json!({ "ballots": ballots, "proposers": proposers }), json!([])).unwrap_err();
        assert!(error.starts_with(expected), "{error}");
    }
}
