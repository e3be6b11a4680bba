//! Checks the message counts stated in the lesson that compares five total order broadcast protocols.

use super::lessons::lessons;
use consensus_engine::session::Session;
use consensus_simulation::scenario::Scenario;
use serde_json::json;

/// Until this time, in µs, the lesson's runs have no faults and only one command.
const FAULT_FREE_UNTIL_US: u64 = 1_990_000;

/// Returns how many more messages the nodes send with the first command of `scenario` than without it.
fn cost(scenario: &Scenario, nodes: u8) -> u64 {
    let sent = |commands: usize| {
        let mut file = scenario.to_value();
        file["nodes"] = json!(nodes);
        file["script"].as_array_mut().expect("a script").truncate(commands);
        let mut session =
            Session::try_new(Scenario::try_from_json(file.to_string()).expect("a scenario")).expect("a run");
        session.advance(FAULT_FREE_UNTIL_US);
        let report = serde_json::to_value(consensus_simulation::report::Report::of(session.world())).expect("a report");
        for node in report["nodes"].as_array().expect("nodes") {
            assert_eq!(node["delivered"], json!(["red"][..commands]), "{}", scenario.protocol.id);
        }
        let kinds = report["messages"].as_object().expect("kinds of message").values();
        kinds.map(|kind| kind["sent"].as_u64().expect("a number")).sum::<u64>()
    };
    sent(1) - sent(0)
}

#[test]
fn each_way_to_total_order_costs_the_messages_that_the_lesson_states() {
    let lesson = lessons().into_iter().find(|lesson| lesson.id == "five-ways-to-total-order").expect("the lesson");
    for (index, protocol) in ["lamport", "floodset-log", "raft", "ben-or-log", "pbft"].into_iter().enumerate() {
        let session = lesson.open(index).expect("a step").expect("a run");
        let scenario = session.scenario();
        assert_eq!((scenario.protocol.id, scenario.nodes), (protocol, 4));
        let (four, seven) = (cost(scenario, 4), cost(scenario, 7));
        let (text, summary) = (&lesson.steps[index].text, &lesson.remember[index].statement);
        assert!(text.contains(&format!("red needed {four} messages")), "{four}: {text}");
        let stated = format!("{four} messages among four nodes, and {seven} among seven");
        assert!(summary.contains(&format!(" {stated}")), "{stated}: {summary}");
    }
}
