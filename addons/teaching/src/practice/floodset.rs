//! Generates practice questions about FloodSet, a consensus protocol for synchronous rounds: which values does a node
//! know after a round, if two other nodes crash while they broadcast?

use super::question::{Cell, Question, Row, Table, indexes_where, labels};
use super::{Kind, find_question, run};
use crate::topics;
use consensus_engine::session::Session;
use consensus_protocols::protocol::{Datum, NodeId, Protocol};
use consensus_protocols::protocols::floodset::FloodSet;
use consensus_simulation::english;
use consensus_simulation::simulation::{EventKind, Random};
use consensus_simulation::sorting::CompactSort;
use serde_json::{Value, json};

pub(crate) const ROUND: Kind = Kind {
    id: "floodset-round",
    topic: topics::ROUNDS.title,
    title: "FloodSet: which values are known?",
    about: "Nodes crash while they send.",
    generate: |random| {
        find_question(random, &[Case::Missed, Case::Relayed, Case::Hidden, Case::Relayed, Case::Lost], try_random_run)
    },
};

/// The input of each node.
pub(super) const VALUES: [&str; 4] = ["red", "green", "blue", "white"];
pub(super) const NODES: usize = VALUES.len();
/// The length of a round: twice the maximum message delay, ignoring one extra microsecond. Round `r` starts at
/// `r * ROUND_MS`.
pub(super) const ROUND_MS: u64 = 100;
/// The time at which the nodes get their inputs, before round 1.
pub(super) const INPUT_AT_MS: u64 = 10;

/// What happens to the input of the first node to crash. The *subject* is the node that the question asks about.
#[derive(Clone, Copy, PartialEq)]
enum Case {
    /// After round 1, another node knows the value, but the subject does not.
    Missed,
    /// Another node relays the value to the subject in round 2.
    Relayed,
    /// The relaying node crashes in round 2, so the value reaches another node but not the subject.
    Hidden,
    /// After round 2, no live node knows the value.
    Lost,
}

/// The crash of a node during its broadcast in `round`.
#[derive(Clone, Copy)]
pub(super) struct Crash {
    pub node: NodeId,
    pub round: u64,
    /// Whether the node sends the first message of the broadcast before it crashes.
    pub sends_first_message: bool,
}

impl Crash {
    /// Returns a crash that happens after the node's first message with a probability of 3/4.
    pub(super) fn random(random: &mut Random, node: NodeId, round: u64) -> Crash {
        Crash { node, round, sends_first_message: random.below(4) > 0 }
    }

    /// Returns the node that received the interrupted broadcast, if any did.
    pub(crate) fn last_recipient(&self, session: &Session) -> Option<NodeId> {
        let events = session.world().trace().events.iter();
        let mut arrivals = events.filter(|event| event.kind == EventKind::Arrive && event.peer == self.node);
        arrivals.find(|arrival| arrival.at / 1000 / ROUND_MS == self.round).map(|arrival| arrival.node)
    }

    /// Returns the cell that describes this crash in a table with one column for each round.
    pub(crate) fn cell(&self, session: &Session) -> Cell {
        Cell {
            note: self.last_recipient(session).map_or("reaches no node".to_owned(), |to| format!("reaches only {to}")),
            ..Cell::new(self.round as usize - 1, "crashes")
        }
    }
}

/// Returns the node `offset` steps after `node`, wrapping around.
pub(super) fn node_after(node: NodeId, offset: u64) -> NodeId {
    NodeId(((u64::from(node.0) + offset) % NODES as u64) as u8)
}

/// Simulates a run with two random crashes, and builds the question if the run matches the `wanted` case.
fn try_random_run(random: &mut Random, wanted: Case) -> Option<Question> {
    let rounds = if wanted == Case::Missed { 1 } else { 2 };
    let first = NodeId(random.below(NODES as u64) as u8);
    // A node sends to its successor first, so favour the successor as the second node to crash.
    let second = node_after(first, random.one_of(&[1, 1, 2, 3]));
    let subject = node_after(first, random.within(1, 3));
    if second == subject {
        return None;
    }
    let second_round = random.within(1, rounds);
    let crashes = [Crash::random(random, first, 1), Crash::random(random, second, second_round)];
    // The correct protocol and its broken variant run with the same seed.
    let seeds = Random::stream(random.word(), 0);
    let simulate_variant = |variant: &str| simulate(&mut seeds.clone(), variant, &crashes, rounds);
    let session = simulate_variant("correct");

    if classify(&session, &crashes, subject, rounds)? != wanted {
        return None;
    }

    // Only a crash in round 1 needs explaining. Every other input has reached all live nodes.
    let early_crashes = crashes.iter().filter(|crash| crash.round == 1);
    let explain = |crash: &Crash| explain_crash(&session, crash, &crashes[1], subject, rounds);
    let explanations = early_crashes.map(explain).collect::<Vec<_>>().join(" ");
    let row = |node: NodeId| {
        let cells = crashes.iter().filter(|crash| crash.node == node).map(|crash| crash.cell(&session));
        Row::new(node, cells).fact("input", VALUES[node.index()])
    };
    let known = english::and(known_values(&session, subject).iter().map(|value| VALUES[*value]));
    let question = Question {
        ask: format!("Which values does {subject} know after round {rounds}?"),
        given: "Four nodes run FloodSet in a synchronous network. In each round, a node sends all values that it knew \
                at the start of the round to all others. Two nodes crash, and the table says which nodes their last \
                message reaches."
            .to_owned(),
        table: Table { counts: "round", columns: labels(1..=rounds), rows: NodeId::all(NODES).map(row).collect() },
        choices: labels(VALUES),
        several: true,
        why: format!("A value travels one hop in each round. {explanations} {subject} knows {known}."),
        run: Some(session.recording()),
        ..Question::default()
    };
    Some(question.with_answers(FloodSet::INFO.variants, &["own-only"], |variant| {
        known_values(&simulate_variant(variant), subject)
    }))
}

/// Returns what has happened to the input of the first node to crash, or `None` if no case describes it.
fn classify(session: &Session, [first, second]: &[Crash; 2], subject: NodeId, rounds: u64) -> Option<Case> {
    let knows_input = |node: NodeId| known_values(session, node).contains(&first.node.index());
    if knows_input(subject) {
        let was_relayed = first.last_recipient(session)? != subject;
        return was_relayed.then_some(Case::Relayed);
    }

    let survivor_knows = NodeId::all(NODES).any(|node| node != first.node && node != second.node && knows_input(node));
    match rounds {
        1 if survivor_knows => Some(Case::Missed),
        1 => None,
        _ if survivor_knows => Some(Case::Hidden),
        _ => Some(Case::Lost),
    }
}

/// Explains how far the input of a node that crashed in round 1 has spread after `rounds` rounds.
fn explain_crash(session: &Session, crash: &Crash, second_crash: &Crash, subject: NodeId, rounds: u64) -> String {
    let node = crash.node;
    let value = VALUES[node.index()];
    let Some(recipient) = crash.last_recipient(session) else {
        return format!("{node} crashed in round 1, and {value} reached no other node.");
    };
    let sequel = if recipient == subject {
        String::new()
    } else if rounds == 1 {
        ", which can pass it on in round 2".to_owned()
    } else if known_values(session, subject).contains(&node.index()) {
        format!(", which passed it on to {subject} in round 2")
    } else if let Some(other) = second_crash.last_recipient(session) {
        format!(", which crashed in round 2 and passed it on only to {other}. That is why f = 2 takes three rounds")
    } else {
        ", which crashed in round 2 and passed it on to no node".to_owned()
    };
    format!("In round 1, {value} reached only {recipient}{sequel}.")
}

/// Simulates FloodSet until 1 ms before the end of round `rounds`.
fn simulate(random: &mut Random, variant: &str, crashes: &[Crash; 2], rounds: u64) -> Session {
    let input = |node: usize| (INPUT_AT_MS, json!({"do": "propose", "node": node, "value": VALUES[node]}));
    let mut session = session_with_crashes(random, "floodset", variant, (0..NODES).map(input).collect(), crashes);
    let end_ms = (rounds + 1) * ROUND_MS - 1;
    session.advance(end_ms * 1000);
    session
}

/// Creates a session whose script has `crashes` and `steps`. Each step comes with its time in milliseconds.
pub(super) fn session_with_crashes(
    random: &mut Random,
    protocol: &str,
    variant: &str,
    mut steps: Vec<(u64, Value)>,
    crashes: &[Crash; 2],
) -> Session {
    for crash in crashes {
        // After its first message, a node writes to disk for 2 ms. A crash 1 ms into the round interrupts that write.
        let round_start_ms = crash.round * ROUND_MS;
        let at_ms = if crash.sends_first_message { round_start_ms + 1 } else { round_start_ms };
        steps.push((at_ms, json!({"do": "crash", "node": crash.node.0})));
    }
    steps.compact_sort_by_key(|(at_ms, _)| *at_ms);
    for (at_ms, step) in &mut steps {
        step["at_ms"] = json!(at_ms);
    }
    let fields = json!({
        "variant": variant,
        "settings": {"f": 2},
        "network": {"model": "synchronous", "min_ms": 10, "delta_ms": ROUND_MS / 2},
        "disk": {"min_us": 2000, "max_us": 2000},
        "script": steps.into_iter().map(|(_, step)| step).collect::<Value>(),
    });
    run::session(random, protocol, NODES as u8, fields)
}

/// Returns the values that `node` knows (FloodSet's set W), as indexes into [`VALUES`].
fn known_values(session: &Session, node: NodeId) -> Vec<usize> {
    let world = session.world();
    let data = world.cluster().data(node);
    let Some((_, Datum::Values(known))) = data.iter().find(|(name, _)| *name == "W") else { return Vec::new() };
    indexes_where(&VALUES, |text| known.iter().any(|value| world.values().show(*value) == *text))
}
