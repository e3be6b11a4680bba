//! A question about the FloodSet log: which commands an epoch delivers, when some come late and nodes crash.

use super::floodset::{Crash, NODES, ROUND_MS, VALUES, session};
use super::moment::{log, nodes};
use super::question::{Question, Row, Table, choices, those};
use super::{Kind, search};
use crate::teaching::topics;
use consensus_engine::internal::english;
use consensus_engine::protocol::{NodeId, Protocol};
use consensus_engine::protocols::floodset_log::FloodSetLog;
use consensus_engine::session::Session;
use consensus_engine::simulation::Random;
use serde_json::json;

pub const EPOCH: Kind = Kind {
    id: "floodset-log-epoch",
    topic: topics::ROUNDS.title,
    title: "FloodSet log: what does the epoch deliver?",
    about: "Commands come late, and nodes crash while they send.",
    generate: |random| search(random, &[Case::Relayed, Case::LastRound, Case::Lost, Case::Lost], epoch),
};

const ROUNDS: u64 = 3;
const BROKEN: &str = "one-round-less";

/// What becomes of the command of the node that crashes first.
#[derive(Clone, Copy, PartialEq)]
enum Case {
    /// The asked node has it before the last round.
    Relayed,
    /// A second crash keeps it from the asked node until the last round.
    LastRound,
    /// It reaches no node that stays up.
    Lost,
}

fn epoch(random: &mut Random, wanted: Case) -> Option<Question> {
    let first = random.below(NODES as u64);
    // A node sends to its successor first, so the successor's crash matters most.
    let [first, second, asked] = [0, [1, 1, 1, 2][random.below(4) as usize], random.within(2, 3)]
        .map(|later| NodeId(((first + later) % NODES as u64) as u8));
    if second == asked {
        return None;
    }
    let crashes = [(first, 1), (second, random.within(1, 2))];
    let crashes = crashes.map(|(node, round)| Crash { node, round, sends: random.below(4) > 0 });
    // Only a node that stays up gets its command late.
    let late = Some(NodeId(random.below(NODES as u64) as u8)).filter(|node| ![first, second].contains(node));
    let seeds = Random::stream(random.word(), 0);
    let play = |variant: &str| {
        let request = |node: NodeId| {
            let at_ms = if late == Some(node) { ROUND_MS * 3 / 2 } else { 10 };
            (at_ms, json!({"do": "propose", "node": node.0, "value": VALUES[node.index()], "retry": false}))
        };
        let requests = NodeId::all(NODES).map(request).collect();
        let mut session = session(&mut seeds.clone(), FloodSetLog::INFO.id, variant, requests, &crashes);
        session.advance((ROUNDS + 1) * ROUND_MS * 1000 + 1000);
        session
    };
    let run = play("correct");
    let answer = delivered(&run, asked);
    let case = if !answer.contains(&first.index()) {
        Case::Lost
    } else if delivered(&play(BROKEN), asked) == answer {
        Case::Relayed
    } else {
        Case::LastRound
    };
    if case != wanted {
        return None;
    }

    // What became of the command of a node that crashed in round 1.
    let fate = |crash: &Crash| {
        let (node, value) = (crash.node, VALUES[crash.node.index()]);
        let Some(witness) = crash.reached(&run) else {
            return format!(" {node} crashed before {value} reached another node.");
        };
        let then = match crashes[1].reached(&run) {
            _ if witness != second => "passed it on to all in round 2".to_owned(),
            Some(third) => format!("passed it on only to {third}. In round 3, {third} sent it to all"),
            None => "crashed before it passed it on".to_owned(),
        };
        format!(" In round 1, {value} reached only {witness}, which {then}.")
    };
    let mut why =
        "An epoch delivers the commands that a node had before round 1 and that reach a node that stays up.".to_owned();
    why.extend(crashes.iter().filter(|crash| crash.round == 1).map(fate));
    if let Some(node) = late {
        why += &format!(" {node} got {} too late, and keeps it for epoch 2.", VALUES[node.index()]);
    }
    why += &format!(" All nodes that are up deliver {}.", english::and(answer.iter().map(|value| VALUES[*value])));
    let row = |node: NodeId| {
        let cells = crashes.iter().filter(|crash| crash.node == node).map(|crash| crash.cell(&run));
        let when = if late == Some(node) { "during round 1" } else { "before round 1" };
        Row::new(node, cells).fact("command", VALUES[node.index()]).fact("arrives", when)
    };
    let question = Question {
        ask: format!("Which commands does {asked} deliver at the end of epoch 1?"),
        given:
            "Four nodes run the FloodSet log with f = 2 in a synchronous network, so an epoch has three rounds. Each \
                node gets one command, and no client tries again. Two nodes crash, and the table says which nodes \
                their last message reaches."
                .to_owned(),
        table: Table { counts: "round", columns: choices(1..=ROUNDS), rows: NodeId::all(NODES).map(row).collect() },
        choices: choices(VALUES),
        several: true,
        why,
        run: Some(run.recording()),
        ..Question::default()
    };
    Some(question.answered_by(FloodSetLog::INFO.variants, &[BROKEN], |variant| delivered(&play(variant), asked)))
}

/// Returns the commands that a node has delivered in epoch 1, as numbers of [`VALUES`].
fn delivered(session: &Session, node: NodeId) -> Vec<usize> {
    let world = session.world();
    let entries = nodes::<FloodSetLog>(world).members[node.index()].state.as_ref().map(log).unwrap_or_default();
    let first_epoch = || entries.iter().filter(|entry| entry.epoch == 1);
    those(&VALUES, |text| first_epoch().any(|entry| world.values().show(entry.command.value) == *text))
}
