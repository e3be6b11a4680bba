//! Checks the marks and labels in the picture of Paxos ballots against the messages of the run.

use crate::beats::runs;
use crate::beats::witness::Witness;
use consensus_engine::session::Session;
use consensus_figures::figure::{Figure, Kind, Request};
use consensus_protocols::protocol::NodeId;
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::MessageStatus;
use consensus_views::perspective::Perspective;
use consensus_views::protocols::past::Past;
use consensus_views::protocols::paxos::attempts::Attempts;
use consensus_views::state::cluster::Cluster;
use test_support::effort::TestEffort;

/// The number of events of each run that are checked.
const EVENTS: u32 = 300;

#[test]
fn only_an_accept_that_arrives_is_too_late() {
    let (mut late, mut missed) = (0, 0);
    for seed in TestEffort::new(20, 60).seeds() {
        let mut session = runs::of(registry::find("paxos").unwrap(), seed);
        let witness = Witness::of(&session, EVENTS);
        let kinds = session.scenario().protocol.message_kinds();
        let mut past = Past::default();
        for end in (0..witness.worlds.len() as u32).step_by(15) {
            session.seek(end);
            past.follow(&session);
            let perspective = Perspective::everything(session.world());
            let attempts = Attempts::of(&perspective, &Cluster::of(&perspective, session.world().now()), &past, 15);
            for attempt in attempts.shown().filter(|attempt| attempt.proposes.is_some()) {
                for node in NodeId::all(attempt.acceptors.len()).filter(|node| *node != attempt.proposer) {
                    let mut messages = session.world().trace().messages.iter().zip(0..);
                    let arrives = messages.any(|(message, id)| {
                        (message.to, kinds[usize::from(message.kind)].name) == (node, "Accept")
                            && matches!(message.status, MessageStatus::Arrived | MessageStatus::InFlight)
                            && witness.carried(id).epoch == attempt.ballot
                    });
                    let is_late = attempt.acceptors[node.index()].too_late;
                    let is_missed = attempt.acceptors[node.index()].missed_accept;
                    let cell = format!("seed {seed}, event {end}, ballot {}, {node}", attempt.ballot);
                    assert!(arrives || !is_late, "{cell}: the Accept never arrives");
                    assert!(!arrives || !is_missed, "{cell}: the Accept arrives");
                    late += usize::from(is_late);
                    missed += usize::from(is_missed);
                }
            }
        }
    }
    assert!(late > 0 && missed > 0, "{late} late, {missed} missed");
}

#[test]
fn an_overtaken_proposer_is_no_old_leader() {
    let scenario = Scenario::try_from_json(
        r#"{"version": 1, "protocol": "paxos", "nodes": 3, "network": {"model": "asynchronous", "scheduler": "manual"},
            "script": [{"do": "propose", "node": 0, "value": "red", "retry": false},
                       {"do": "deliver", "match": {"kind": "Prepare", "from": 0, "to": 1}},
                       {"do": "deliver", "match": {"kind": "Promise", "to": 0}},
                       {"do": "propose", "node": 2, "value": "blue", "retry": false},
                       {"do": "deliver", "match": {"kind": "Prepare", "from": 2, "to": 1}},
                       {"do": "deliver", "match": {"kind": "Promise", "to": 2}}],
            "stop": {"at_ms": 500}}"#,
    );
    let mut session = Session::try_new(scenario.unwrap()).unwrap();
    session.run();
    let request = Request { kind: Some(Kind::Rows), ..Request::default() };
    let svg = Figure::try_of(&session, 0, &request).unwrap().svg();
    assert!(svg.contains("overtaken") && !svg.contains("leader"));
}
