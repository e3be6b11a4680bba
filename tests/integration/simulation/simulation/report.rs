//! Tests how a run's report describes faults, events and the final state.

use crate::simulation::{events, partially_synchronous, run, scenario};
use consensus_engine::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::Verb;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use test_support::cases::{Case, cases};
use test_support::effort::TestEffort;

#[test]
fn partitions_and_skews_are_described_completely() {
    let script = json!([
        { "at_ms": 10, "do": "partition", "groups": [[1]] }, { "do": "skew", "node": 2, "by_ms": -30, "ppm": 500 }
    ]);
    let faults = run("raft", partially_synchronous(), script, json!({})).report().faults;
    assert_eq!(faults[0].what, "the network is partitioned into {n1} and {n0, n2}");
    assert_eq!(faults[1].what, "n2's clock is skewed by -30 ms and 500 ppm");
}

#[test]
fn all_faults_are_listed_and_counted() {
    let script = vec![json!({ "at_ms": 10, "do": "heal" }); 1200];
    let report = run("raft", partially_synchronous(), json!(script), json!({})).report();
    let [whole, brief]: [Value; 2] = [report.json(), report.brief_json()].map(|text| text.parse().unwrap());
    assert_eq!(report.faults.len(), 1200);
    assert_eq!([&whole["totals"]["faults"], &brief["faults"]], [1200, 1200]);
}

#[test]
fn a_report_has_whole_lists_and_the_state_at_the_end() {
    let overrides = json!({ "clients": { "count": 20, "operations": 200, "think_ms": 1 } });
    let script = json!([{ "at_ms": 100, "do": "pause", "node": 2 }, { "at_ms": 200, "do": "resume", "node": 2 }]);
    let mut session = Session::try_new(scenario("raft", partially_synchronous(), script, overrides)).unwrap();
    session.seek(30);
    session.perform(Verb::Crash { node: NodeId(2) });
    session.run();
    let report = session.report();
    let node = &report.nodes[0];
    assert_eq!((node.applied, node.delivered.len(), node.log.len()), (4000, 4000, node.committed as usize));
    assert_eq!(node.log.last().unwrap().position, node.committed);
    assert!(!node.timers.is_empty() && node.variables.contains_key("votedFor"));
    assert_eq!(report.interventions, json!([{ "event": 30, "do": "crash", "node": 2 }]));
    let faults: Vec<&str> = report.faults.iter().map(|fault| fault.what.as_str()).collect();
    assert_eq!(faults, ["n2 crashes"], "a crashed node can be neither paused nor resumed");
    session.seek_time(5_000_000);
    let in_flight = session.world().in_flight().filter(|(_, message)| message.from != message.to).count();
    assert_eq!(session.report().in_flight.len(), in_flight);
}

#[test]
fn every_event_has_a_description() {
    let mut kinds = BTreeSet::new();
    for Case { protocol, seed, .. } in cases(TestEffort::new(48, 60).seeds()) {
        let mut scenario = consensus_checker::swarm::generate(protocol, "correct", seed);
        scenario.stop.events = Some(2000);
        let mut session = Session::try_new(scenario).unwrap();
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
