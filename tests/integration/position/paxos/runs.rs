//! Checks that the solver accepts every acceptor state that random simulated runs of Paxos reach.

use super::chosen;
use consensus_engine::session::Session;
use consensus_position::*;
use consensus_simulation::scenario::Scenario;
use serde_json::json;
use std::collections::BTreeSet;

#[test]
fn every_state_of_a_random_run_is_possible_and_a_certain_choice_is_the_decision() {
    let (mut seen, mut contested) = (BTreeSet::new(), 0);
    for seed in 0..60 {
        let nodes = [3, 5, 7][seed % 3];
        let propose = |node| {
            let value = format!("v{node}");
            json!({ "at_ms": 150 * node, "do": "propose", "node": node, "value": value, "retry": false })
        };
        let file = json!({
            "version": 1, "protocol": "paxos", "nodes": nodes, "seed": seed,
            "settings": { "retry_ms": [20, 60], "backoff_max_ms": 200, "distinguished_learner": true },
            "network": { "model": "asynchronous", "loss": 0.5 },
            "script": (0..nodes).map(propose).collect::<Vec<_>>(), "stop": { "events": 600 },
        });
        let mut session = Session::try_new(Scenario::try_from_json(file.to_string()).unwrap()).unwrap();
        let mut certain = None;
        while session.step() {
            let position = Position::capture(session.world()).unwrap();
            if seen.insert(position.to_string()) {
                let answer = answer(&position, Effort::Full);
                assert_eq!(answer.possible, Some(true), "{position}{}", answer.why());
                contested += usize::from(answer.why().contains("was free to propose"));
                certain = certain.or(chosen(&answer).map(str::to_owned));
            }
        }
        let world = session.world();
        let decisions = world
            .up()
            .iter()
            .filter_map(|node| world.cluster().data(node).into_iter().find(|(name, _)| *name == "decided")?.1.value());
        for decision in decisions {
            assert!(certain.as_ref().is_none_or(|value| *value == world.values().show(decision)), "seed {seed}");
        }
    }
    assert!(contested > 10, "only {contested} states have two values");
}
