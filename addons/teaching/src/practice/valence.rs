//! Generates practice questions about valence, the central idea of the FLP impossibility proof. A state of Paxos is
//! bivalent if either of two values can still be decided, and univalent if only one can.

use super::question::{Cell, Posed, Question, Row, Table, labels, sorted_unique};
use super::{Kind, find_question, positions, run};
use crate::topics;
use consensus_engine::evaluation::holds;
use consensus_engine::session::Session;
use consensus_protocols::protocol::NodeId;
use consensus_simulation::english;
use consensus_simulation::scenario::Condition;
use consensus_simulation::simulation::{Random, World};
use serde_json::json;

pub(crate) const VALENCE: Kind = Kind {
    id: "flp-valence",
    topic: topics::FLP.title,
    title: "FLP: is this state bivalent?",
    about: "Say which decisions are still possible.",
    generate: |random| {
        find_question(
            random,
            &[Case::BivalentDespiteMajority, Case::Bivalent, Case::Locked, Case::Locked, Case::Chosen],
            try_random_run,
        )
    },
};

const NODES: usize = 3;
const MAJORITIES: [[u8; 2]; 3] = [[0, 1], [1, 2], [0, 2]];
/// The proposers, each with its own value. Every majority contains a proposer.
const PROPOSERS: [(NodeId, &str); 2] = [(NodeId(0), "red"), (NodeId(2), "blue")];
/// The maximum number of events to simulate in one run.
const MAX_EVENTS: u32 = 200;

/// The situation to ask about.
#[derive(Clone, Copy, PartialEq)]
enum Case {
    /// Both values are possible.
    Bivalent,
    /// Both values are possible, although two nodes have accepted the same one.
    BivalentDespiteMajority,
    /// Only one value is possible, although it is not chosen.
    Locked,
    /// A majority has accepted the same ballot.
    Chosen,
}

/// Simulates two proposers on a lossy network, and asks about the first idle, undecided state that matches `case`.
fn try_random_run(random: &mut Random, case: Case) -> Option<Posed> {
    let script = PROPOSERS
        .map(|(node, value)| json!({"at_ms": 1, "do": "propose", "node": node.0, "value": value, "retry": false}));
    let fields = json!({"network": {"model": "asynchronous", "loss": 0.6}, "script": script});
    let mut session = run::session(random, "paxos", NODES as u8, fields);
    while session.step() {
        let world = session.world();
        let has_decided = world.max_delivered_index() > 0;
        if has_decided || world.events() >= MAX_EVENTS {
            break;
        }
        let is_idle = world.in_flight().next().is_none() && !NodeId::all(NODES).any(|node| world.writing(node));
        if is_idle && let Some(question) = question_at(&session, case) {
            return Some(question);
        }
    }
    None
}

/// Returns the ballot and the value that `node` accepted last, if any.
fn last_accepted(world: &World, node: NodeId) -> Option<(u64, String)> {
    if !world.started(node) {
        return None;
    }
    let entry = world.cluster().log_entry(node, 1)?;
    Some((entry.epoch, world.values().show(entry.command.value)))
}

/// The value that a new ballot would propose, and the explanation for the learner.
struct Outcome {
    value: String,
    reason: String,
}

/// Returns the outcome of a new ballot that gets its promises from `majority`.
fn outcome_with(world: &World, majority: [NodeId; 2]) -> Outcome {
    let names = english::and(majority);
    if let Some((ballot, value)) = majority.into_iter().filter_map(|node| last_accepted(world, node)).max() {
        let reason = format!("Promises from {names} force {value}, from ballot {ballot}.");
        return Outcome { value, reason };
    }
    let (proposer, value) =
        PROPOSERS.into_iter().find(|(node, _)| majority.contains(node)).expect("every majority contains a proposer");
    let reason = format!("Promises from {names} leave {proposer} free to propose {value}.");
    Outcome { value: value.to_owned(), reason }
}

/// Builds the question if the current state matches the `wanted` case, and at least two nodes have accepted a value.
fn question_at(session: &Session, wanted: Case) -> Option<Posed> {
    let world = session.world();
    let accepted = |node: NodeId| last_accepted(world, node);
    let acceptances: Vec<(u64, String)> = NodeId::all(NODES).filter_map(accepted).collect();
    let outcomes = MAJORITIES.map(|majority| outcome_with(world, majority.map(NodeId)));
    let is_bivalent = sorted_unique(outcomes.iter().map(|outcome| &outcome.value)).len() > 1;
    // Two of the three nodes are a majority, so it is enough to look for a duplicate.
    let majority_shares_value = sorted_unique(acceptances.iter().map(|(_, value)| value)).len() < acceptances.len();
    let is_chosen = sorted_unique(&acceptances).len() < acceptances.len();
    let (case, conclusion) = match (is_bivalent, is_chosen) {
        (true, _) => (
            if majority_shares_value { Case::BivalentDespiteMajority } else { Case::Bivalent },
            "The outcome still depends on the order of messages: the state is bivalent. The proof of FLP builds a run \
             that never decides, by leading the protocol from one bivalent state to the next.",
        ),
        (false, true) => (Case::Chosen, "That value is chosen, though no node knows it: the state is univalent."),
        (false, false) => (Case::Locked, "The state is univalent, although the table shows no majority in one ballot."),
    };
    if case != wanted || acceptances.len() < 2 {
        return None;
    }

    // Ask the engine whether red and blue can still be decided, and map that to the index of a choice.
    let answer = match PROPOSERS.map(|(_, value)| holds(&Condition::Possible(value.to_owned()), world)) {
        [true, false] => 0,
        [false, true] => 1,
        [true, true] => 2,
        [false, false] => return None,
    };
    let question = Question {
        ask: "Which decisions are still possible?".to_owned(),
        given: "Three nodes run Paxos. No node has decided. Some earlier messages were lost, and none is in flight. \
                (FLP needs no losses: a very late message has the same effect.) n0 and n2 can start higher ballots, \
                whose messages may take any time. The table shows what each acceptor has accepted last."
            .to_owned(),
        table: Table {
            counts: "",
            columns: labels(["accepted"]),
            rows: NodeId::all(NODES).map(|node| acceptor_row(world, node)).collect(),
        },
        choices: labels(["Only red: univalent", "Only blue: univalent", "Red and blue: bivalent"]),
        answer: vec![answer],
        why: format!("{} {conclusion}", outcomes.map(|outcome| outcome.reason).join(" ")),
        run: Some(session.recording()),
        ..Question::default()
    };
    let acceptors = NodeId::all(NODES).map(|node| Some(positions::acceptor(None, accepted(node))));
    Some(question.with_position(positions::acceptors(acceptors)))
}

/// Returns the table row with what `node` accepted last, and its own value if it is a proposer.
fn acceptor_row(world: &World, node: NodeId) -> Row {
    // Leave the cell uncoloured, because the values are themselves names of colours.
    let cell = last_accepted(world, node)
        .map(|(ballot, value)| Cell { colour: None, ..Cell::new(0, value).with_epoch("ballot", ballot) });
    let row = Row::new(node, cell);
    match PROPOSERS.iter().find(|(proposer, _)| *proposer == node) {
        Some((_, value)) => row.fact("own value", value),
        None => row,
    }
}
