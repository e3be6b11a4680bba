//! Tests the search for a state's valence: the values that can still be decided from it (M. Fischer, N. Lynch, M.
//! Paterson 1985).

use consensus_checker::checker::cluster::{ClusterBounds, ClusterModel, NodeEvent, Question, State};
use consensus_checker::checker::valence::{self, ReachableDecisions, Valence};
use consensus_protocols::protocol::Value;
use consensus_simulation::scenario::Scenario;

fn model(protocol: &str, nodes: u8, proposals: &[&str], timeouts: u8) -> ClusterModel {
    let propose = |(node, value): (usize, &&str)| format!(r#"{{"do": "propose", "node": {node}, "value": "{value}"}}"#);
    let script: Vec<String> = proposals.iter().enumerate().map(propose).collect();
    let json = format!(
        r#"{{"version": 1, "title": "", "protocol": "{protocol}", "nodes": {nodes}, "seed": 1,
            "network": {{"model": "asynchronous", "min_ms": 1, "scheduler": "manual"}},
            "script": [{}], "stop": {{"events": 100}}}}"#,
        script.join(", ")
    );
    let scenario = Scenario::try_from_json(&json).expect("a scenario");
    let bounds = ClusterBounds { timeouts, ..ClusterBounds::default() };
    ClusterModel::of_scenario(&scenario, &Question { bounds, ..Question::default() }).expect("a space")
}

fn valence(model: &ClusterModel, state: &State) -> ReachableDecisions {
    valence::of(model, state, 2_000_000)
}

/// Takes the first step from `state` that satisfies `wanted`, and returns the new state.
fn take(model: &ClusterModel, state: &State, wanted: impl Fn(&ClusterModel, u8, NodeEvent) -> bool) -> State {
    let steps = model.steps(state);
    let found = steps.into_iter().find(|(step, ..)| wanted(model, step.node.0, step.event));
    found.expect("a step like that").1
}

/// "P has a bivalent initial configuration": Lemma 2.
#[test]
fn two_proposals_that_are_not_asked_for_yet_are_bivalent() {
    let model = model("paxos", 3, &["red", "blue"], 0);
    let found = valence(&model, &model.starts()[0]);
    assert_eq!(found.valence(), Valence::Bivalent);
}

#[test]
fn one_proposal_is_univalent() {
    let model = model("paxos", 3, &["red"], 0);
    let found = valence(&model, &model.starts()[0]);
    assert_eq!(found.valence(), Valence::Univalent(model.cache().checked.commands[0].value));
    assert!(found.settled && found.states > 5, "{found:?}");
}

/// Both values stay possible until the step in which a majority accepts one of them.
#[test]
fn the_step_that_decides_makes_it_univalent() {
    let model = model("paxos", 3, &["red", "blue"], 0);
    let kind = |model: &ClusterModel, event: NodeEvent| match event {
        NodeEvent::Deliver(envelope) => {
            let cache = model.cache();
            Some((cache.handlers.kind(cache.envelope(envelope).message), cache.envelope(envelope).to.0))
        }
        _ => None,
    };
    let asked = |command: u8, node: u8| {
        move |_: &ClusterModel, at: u8, event: NodeEvent| event == NodeEvent::Ask(command) && at == node
    };
    let mut state = take(&model, &model.starts()[0], asked(0, 0));
    state = take(&model, &state, asked(1, 1));
    // n0's ballot is promised by n2, and n0 asks for red.
    state = take(&model, &state, |model, _, event| kind(model, event) == Some((0, 2)));
    state = take(&model, &state, |model, _, event| kind(model, event) == Some((1, 0)));
    assert_eq!(valence(&model, &state).valence(), Valence::Bivalent);
    let red = model.cache().checked.commands[0].value;
    let steps = model.steps(&state).into_iter();
    let next_valences: Vec<Valence> = steps.map(|(_, after, _)| valence(&model, &after).valence()).collect();
    assert!(next_valences.contains(&Valence::Univalent(red)), "{next_valences:?}");
    assert!(next_valences.contains(&Valence::Bivalent), "{next_valences:?}");
}

/// With few states allowed, one reachable decision says nothing about the other.
#[test]
fn an_unsettled_valence_is_reported() {
    let model = model("paxos", 3, &["red", "blue"], 1);
    let found = valence::of(&model, &model.starts()[0], 5);
    assert_eq!(found.valence(), Valence::NotSettled);
}

/// Ben-Or can only decide the common value if all inputs are equal, and can decide either value otherwise.
#[test]
fn ben_or_is_bivalent_where_the_inputs_differ() {
    let same = model("ben-or", 3, &["1", "1", "1"], 0);
    let found = valence(&same, &same.starts()[0]);
    assert!(matches!(found.valence(), Valence::Univalent(Value(1))), "{found:?}");
    let differ = model("ben-or", 3, &["0", "1", "1"], 0);
    let found = valence(&differ, &differ.starts()[0]);
    assert_eq!(found.valence(), Valence::Bivalent, "{found:?}");
}
