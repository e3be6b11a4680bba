//! Checks that a *witness*, the run that the solver builds for a broadcast diagram, reproduces that diagram.

use super::{answer, diagram, orders};
use consensus_engine::session::Session;
use consensus_position::{Diagram, Event};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::Scenario;
use test_support::random_diagrams;

/// Plays the witness, compares the nodes with the rows, and returns the protocol.
fn replay(diagram: &Diagram, rows: &Diagram) -> Option<&'static str> {
    let mut session = Session::try_new(Scenario::try_from_json(answer(diagram).witness?.scenario).unwrap()).unwrap();
    session.run();
    let world = session.world();
    assert!(world.failed_step().is_none(), "{diagram:?}");
    assert!(Some(world.now()) <= world.scenario().opens_at_us, "the run opens before the end of {diagram:?}");
    for (node, row) in (0..).map(NodeId).zip(&rows.nodes) {
        let delivered = world.application(node).values().map(|value| Event::Deliver(world.values().show(value)));
        let typed = row.events.iter().filter(|event| matches!(event, Event::Deliver(_))).cloned();
        assert_eq!(Vec::from_iter(delivered), Vec::from_iter(typed), "{node} in {diagram:?}");
        assert_eq!(world.up().contains(node), !row.events.contains(&Event::Crash), "{node} in {diagram:?}");
    }
    Some(world.scenario().protocol.id)
}

#[test]
fn a_witness_delivers_what_the_diagram_does() {
    let delivers_own = |diagram: &Diagram| !answer(diagram).assumptions.contains("own message");
    let diagrams = (0..150).map(random_diagrams::possible).filter(delivers_own);
    let played = Vec::from_iter(diagrams.filter(|diagram| replay(diagram, diagram).is_some()));
    assert!(played.len() > 30, "{}", played.len());
    assert!(
        played.iter().any(|diagram| orders(&answer(diagram))[0] == Some(false)),
        "no message has overtaken another"
    );
}

#[test]
fn a_witness_uses_the_simplest_protocol_that_fits() {
    let protocol = |rows: &str| replay(&diagram(rows), &diagram(rows));
    let sender = "send a, deliver a, send b, deliver b";
    assert_eq!(protocol(&format!("{sender} | deliver b, deliver a, crash")), Some("best-effort"));
    assert_eq!(protocol(&format!("{sender} | receive b, deliver a, deliver b")), Some("fifo"));
    let reply = "send a, deliver a | deliver a, send b, deliver b | receive b, deliver a, deliver b";
    assert_eq!(protocol(reply), Some("causal"));
    assert_eq!(protocol("send a, deliver b, deliver a | send b, deliver b"), None);
    assert_eq!(protocol("send a, deliver a | deliver a, deliver a"), None);
    let implied = replay(&diagram("send a | receive a"), &diagram("deliver a | deliver a"));
    assert_eq!(implied, Some("best-effort"));
}
