//! A title shows a command as it was typed.

use super::{spacetime, svg, texts};
use consensus_engine::session::Session;
use consensus_simulation::scenario::Scenario;
use serde_json::json;

#[test]
fn a_title_keeps_the_case_of_a_command() {
    for title in ["", "One command"] {
        for command in ["k", "a", "red", "x = 5"] {
            let scenario = json!({
                "version": 1, "title": title, "protocol": "raft", "nodes": 3, "network": {"model": "synchronous"},
                "script": [{"at_ms": 2000, "do": "propose", "node": "leader", "value": command}], "stop": {"at_ms": 2500}
            });
            let mut session = Session::try_new(Scenario::try_from_json(scenario.to_string()).unwrap()).unwrap();
            session.advance(2_500_000);
            let titles = texts(&svg(&session, &spacetime()), "title");
            assert!(titles[0].starts_with(&format!("“{command}” is committed")), "{titles:?}");
        }
    }
}
