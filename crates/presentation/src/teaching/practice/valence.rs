//! A question about the idea behind FLP: whether a state of Paxos is bivalent.

use super::question::{Cell, Posed, Question, Row, Table, choices, distinct};
use super::{Kind, drawn, run, search};
use crate::teaching::topics;
use consensus_engine::evaluation::holds;
use consensus_engine::internal::english;
use consensus_engine::protocol::NodeId;
use consensus_engine::scenario::Condition;
use consensus_engine::session::Session;
use consensus_engine::simulation::Random;
use serde_json::json;

pub const VALENCE: Kind = Kind {
    id: "flp-valence",
    topic: topics::FLP.title,
    title: "FLP: is this state bivalent?",
    about: "Say which decisions are still possible.",
    generate: |random| search(random, &[Case::Outvoted, Case::Open, Case::Locked, Case::Locked, Case::Chosen], play),
};

const NODES: usize = 3;
/// The proposers, with their own values. Every majority has one of them.
const PROPOSERS: [(NodeId, &str); 2] = [(NodeId(0), "red"), (NodeId(2), "blue")];
/// The number of events in which a run is searched.
const EVENTS: u32 = 200;

#[derive(Clone, Copy, PartialEq)]
enum Case {
    /// Both values are possible.
    Open,
    /// Both values are possible, although two nodes have accepted the same one.
    Outvoted,
    /// Only one value is possible, although it is not chosen.
    Locked,
    Chosen,
}

fn play(random: &mut Random, case: Case) -> Option<Posed> {
    let script = PROPOSERS
        .map(|(node, value)| json!({"at_ms": 1, "do": "propose", "node": node.0, "value": value, "retry": false}));
    let fields = json!({"network": {"model": "asynchronous", "loss": 0.6}, "script": script});
    let mut session = run::session(random, "paxos", NODES as u8, fields);
    while session.step() && session.world().events() < EVENTS && session.world().frontier() == 0 {
        let world = session.world();
        let rests = world.in_flight().next().is_none() && !NodeId::all(NODES).any(|node| world.writing(node));
        if let Some(question) = rests.then(|| valence(&session, case)).flatten() {
            return Some(question);
        }
    }
    None
}

fn valence(session: &Session, wanted: Case) -> Option<Posed> {
    let world = session.world();
    let accepted = |node: NodeId| {
        let entry = world.started(node).then(|| world.cluster().log_entry(node, 1))??;
        Some((entry.epoch, world.values().show(entry.command.value)))
    };
    let all: Vec<(u64, String)> = NodeId::all(NODES).filter_map(accepted).collect();
    // For each majority, the value that a ballot with its promises would carry, and why.
    let outcomes = [[0, 1], [1, 2], [0, 2]].map(|pair| {
        let (pair, names) = (pair.map(NodeId), english::and(pair.map(NodeId)));
        let (proposer, own) = PROPOSERS[usize::from(pair[0] != PROPOSERS[0].0)];
        match pair.into_iter().filter_map(accepted).max() {
            Some((ballot, value)) => (format!("Promises from {names} force {value}, from ballot {ballot}."), value),
            None => (format!("Promises from {names} leave {proposer} free to propose {own}."), own.to_owned()),
        }
    });
    let is_bivalent = distinct(outcomes.iter().map(|(_, value)| value)).len() > 1;
    let shares_value = distinct(all.iter().map(|(_, value)| value)).len() < all.len();
    let (case, conclusion) = match (is_bivalent, distinct(&all).len() < all.len()) {
        (true, _) => (
            if shares_value { Case::Outvoted } else { Case::Open },
            "The outcome still depends on the order of messages: the state is bivalent. The proof of FLP builds a run \
             that never decides, by leading the protocol from one bivalent state to the next.",
        ),
        (false, true) => (Case::Chosen, "That value is chosen, though no node knows it: the state is univalent."),
        (false, false) => (Case::Locked, "The state is univalent, although the table shows no majority in one ballot."),
    };
    if case != wanted || all.len() < 2 {
        return None;
    }
    let answer = match PROPOSERS.map(|(_, value)| holds(&Condition::Possible(value.to_owned()), world)) {
        [true, false] => 0,
        [false, true] => 1,
        [true, true] => 2,
        [false, false] => return None,
    };
    let row = |node: NodeId| {
        // The values are names of colours, so the cells have none.
        let plain = |cell: Cell| Cell { colour: None, ..cell };
        let cell = accepted(node).map(|(ballot, value)| plain(Cell::new(0, value).of_epoch("ballot", ballot)));
        let own = PROPOSERS.iter().filter(|(proposer, _)| *proposer == node);
        own.fold(Row::new(node, cell), |row, (_, value)| row.fact("own value", value))
    };
    let question = Question {
        ask: "Which decisions are still possible?".to_owned(),
        given: "Three nodes run Paxos. No node has decided. Some earlier messages were lost, and none is in flight. \
                (FLP needs no losses: a very late message has the same effect.) n0 and n2 can start higher ballots, \
                whose messages may take any time. The table shows what each acceptor has accepted last."
            .to_owned(),
        table: Table { counts: "", columns: choices(["accepted"]), rows: NodeId::all(NODES).map(row).collect() },
        choices: choices(["Only red: univalent", "Only blue: univalent", "Red and blue: bivalent"]),
        answer: vec![answer],
        why: format!("{} {conclusion}", outcomes.map(|(sentence, _)| sentence).join(" ")),
        run: Some(session.recording()),
        ..Question::default()
    };
    Some(question.drawing(drawn::acceptors(NodeId::all(NODES).map(|node| Some(drawn::acceptor(None, accepted(node)))))))
}
