//! Tests that Ben-Or's binary consensus accepts only the values 0 and 1, both from a script and interactively.

use consensus_engine::session::Session;
use consensus_simulation::scenario::{Scenario, Verb};
use test_support::harness::n;

#[test]
fn a_scenario_and_a_visitor_can_propose_only_binary_values() {
    let file = |value: &str| {
        format!(
            r#"{{"version": 1, "protocol": "ben-or", "nodes": 3, "network": {{"model": "asynchronous"}},
                "script": [{{"do": "propose", "node": 0, "value": "{value}"}}], "stop": {{"at_ms": 9000}}}}"#
        )
    };
    let error = Scenario::try_from_json(file("red")).unwrap_err();
    assert_eq!(error.to_string(), "script[0].value: expected one of 0, 1, found \"red\"");
    let mut session = Session::try_new(Scenario::try_from_json(file("1")).expect("a scenario")).expect("a run");
    session.seek(2);
    assert!(!session.perform(Verb::Propose { node: n(1), value: "2".to_owned() }));
    assert!(session.perform(Verb::Propose { node: n(1), value: "0".to_owned() }));
}
