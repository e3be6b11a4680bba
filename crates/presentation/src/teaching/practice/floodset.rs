//! A question about FloodSet: which values a node knows after a round, when nodes crash while they send.

use super::question::{Cell, Question, Row, Table, choices, those};
use super::{Kind, run, search};
use crate::teaching::topics;
use consensus_engine::internal::english;
use consensus_engine::protocol::{Datum, NodeId, Protocol};
use consensus_engine::protocols::floodset::FloodSet;
use consensus_engine::session::Session;
use consensus_engine::simulation::{EventKind, Random};
use serde_json::{Value, json};

pub const ROUND: Kind = Kind {
    id: "floodset-round",
    topic: topics::ROUNDS.title,
    title: "FloodSet: which values are known?",
    about: "Nodes crash while they send.",
    generate: |random| search(random, &[Case::Missed, Case::Relayed, Case::Hidden, Case::Relayed, Case::Lost], known),
};

pub(super) const VALUES: [&str; 4] = ["red", "green", "blue", "white"];
pub(super) const NODES: usize = VALUES.len();
/// A round lasts 2Δ and a microsecond, and round 1 begins after one such period.
pub(super) const ROUND_MS: u64 = 100;

/// What becomes of the value of the node that crashes first, as the asked node sees it.
#[derive(Clone, Copy, PartialEq)]
enum Case {
    /// Round 1 is over, and only another node has it.
    Missed,
    /// Another node has passed it on in round 2.
    Relayed,
    /// Round 2 is over, and a second crash has let it reach only another node.
    Hidden,
    /// Round 2 is over, and no node that is up has it.
    Lost,
}

/// A node that crashes in a round: after its first message, or before it.
#[derive(Clone, Copy)]
pub(super) struct Crash {
    pub node: NodeId,
    pub round: u64,
    pub sends: bool,
}

impl Crash {
    /// Returns the node that its last message has reached.
    pub fn reached(&self, session: &Session) -> Option<NodeId> {
        let events = session.world().trace().events.iter();
        let mut arrivals = events.filter(|event| event.kind == EventKind::Arrive && event.peer == self.node);
        arrivals.find(|arrival| arrival.at / 1000 / ROUND_MS == self.round).map(|arrival| arrival.node)
    }

    /// Returns its cell in a table of rounds.
    pub fn cell(&self, session: &Session) -> Cell {
        Cell {
            note: self.reached(session).map_or("reaches no node".to_owned(), |to| format!("reaches only {to}")),
            ..Cell::new(self.round as usize - 1, "crashes")
        }
    }
}

fn known(random: &mut Random, wanted: Case) -> Option<Question> {
    let rounds = if wanted == Case::Missed { 1 } else { 2 };
    let first = random.below(NODES as u64);
    // A node sends to its successor first, so the successor's crash matters most.
    let [first, second, asked] = [0, [1, 1, 2, 3][random.below(4) as usize], random.within(1, 3)]
        .map(|later| NodeId(((first + later) % NODES as u64) as u8));
    if second == asked {
        return None;
    }
    let crashes = [(first, 1), (second, random.within(1, rounds))];
    let crashes = crashes.map(|(node, round)| Crash { node, round, sends: random.below(4) > 0 });
    let seeds = Random::stream(random.word(), 0);
    let play = |variant: &str| play(&mut seeds.clone(), variant, &crashes, rounds);
    let session = play("correct");
    let reached = |crash: &Crash| crash.reached(&session);
    let knows = |node: NodeId, origin: NodeId| values(&session, node).contains(&origin.index());
    let elsewhere = NodeId::all(NODES).any(|node| node != first && node != second && knows(node, first));
    let case = match (knows(asked, first), elsewhere) {
        (true, _) if reached(&crashes[0]).is_some_and(|witness| witness != asked) => Case::Relayed,
        (false, true) if rounds == 1 => Case::Missed,
        (false, true) => Case::Hidden,
        (false, false) if rounds == 2 => Case::Lost,
        _ => return None,
    };
    if case != wanted {
        return None;
    }
    // What became of the input of a node that crashed in round 1. Every other input has reached all nodes that are up.
    let fate = |crash: &Crash| {
        let (node, value) = (crash.node, VALUES[crash.node.index()]);
        let Some(witness) = reached(crash) else {
            return format!("{node} crashed in round 1, and {value} reached no other node.");
        };
        let then = if witness == asked {
            String::new()
        } else if rounds == 1 {
            ", which can pass it on in round 2".to_owned()
        } else if knows(asked, node) {
            format!(", which passed it on to {asked} in round 2")
        } else if let Some(other) = reached(&crashes[1]) {
            format!(", which crashed in round 2 and passed it on only to {other}. That is why f = 2 takes three rounds")
        } else {
            ", which crashed in round 2 and passed it on to no node".to_owned()
        };
        format!("In round 1, {value} reached only {witness}{then}.")
    };
    let fates = crashes.iter().filter(|crash| crash.round == 1).map(fate).collect::<Vec<_>>().join(" ");
    let row = |node: NodeId| {
        let cells = crashes.iter().filter(|crash| crash.node == node).map(|crash| crash.cell(&session));
        Row::new(node, cells).fact("input", VALUES[node.index()])
    };
    let known = english::and(values(&session, asked).iter().map(|value| VALUES[*value]));
    let question = Question {
        ask: format!("Which values does {asked} know after round {rounds}?"),
        given: "Four nodes run FloodSet in a synchronous network. In each round, a node sends all values that it knew \
                at the start of the round to all others. Two nodes crash, and the table says which nodes their last \
                message reaches."
            .to_owned(),
        table: Table { counts: "round", columns: choices(1..=rounds), rows: NodeId::all(NODES).map(row).collect() },
        choices: choices(VALUES),
        several: true,
        why: format!("A value travels one hop in each round. {fates} {asked} knows {known}."),
        run: Some(session.recording()),
        ..Question::default()
    };
    Some(question.answered_by(FloodSet::INFO.variants, &["own-only"], |variant| values(&play(variant), asked)))
}

/// Plays up to the end of a round.
fn play(random: &mut Random, variant: &str, crashes: &[Crash; 2], rounds: u64) -> Session {
    let inputs = (0..NODES).map(|node| (10, json!({"do": "propose", "node": node, "value": VALUES[node]}))).collect();
    let mut session = session(random, "floodset", variant, inputs, crashes);
    session.advance((rounds + 1) * ROUND_MS * 1000 - 1000);
    session
}

/// Returns a run with these crashes, and with `steps` at their times in ms. A node writes to its disk after its first
/// message, and a crash can fall into that write.
pub(super) fn session(
    random: &mut Random,
    protocol: &str,
    variant: &str,
    mut steps: Vec<(u64, Value)>,
    crashes: &[Crash; 2],
) -> Session {
    steps.extend(
        crashes.map(|crash| {
            (crash.round * ROUND_MS + u64::from(crash.sends), json!({"do": "crash", "node": crash.node.0}))
        }),
    );
    steps.sort_by_key(|(at_ms, _)| *at_ms);
    steps.iter_mut().for_each(|(at_ms, step)| step["at_ms"] = json!(at_ms));
    let fields = json!({
        "variant": variant,
        "settings": {"f": 2},
        "network": {"model": "synchronous", "min_ms": 10, "delta_ms": ROUND_MS / 2},
        "disk": {"min_us": 2000, "max_us": 2000},
        "script": steps.into_iter().map(|(_, step)| step).collect::<Value>(),
    });
    run::session(random, protocol, NODES as u8, fields)
}

/// Returns the set W of a node, as numbers of [`VALUES`].
fn values(session: &Session, node: NodeId) -> Vec<usize> {
    let world = session.world();
    let data = world.cluster().data(node);
    let Some((_, Datum::Values(known))) = data.iter().find(|(name, _)| *name == "W") else { return Vec::new() };
    those(&VALUES, |text| known.iter().any(|value| world.values().show(*value) == *text))
}
