//! Generates practice questions about the replicated log that is built on FloodSet, a protocol for synchronous rounds.
//!
//! Each epoch of f + 1 rounds agrees on a set of commands. The question is which commands the first epoch delivers,
//! when two nodes crash and a command may arrive late.

use super::floodset::{Crash, INPUT_AT_MS, NODES, ROUND_MS, VALUES, node_after, session_with_crashes};
use super::moment::{log_entries, nodes};
use super::question::{Question, Row, Table, indexes_where, labels};
use super::{Kind, find_question};
use crate::topics;
use consensus_engine::session::Session;
use consensus_protocols::protocol::{NodeId, Protocol};
use consensus_protocols::protocols::floodset_log::FloodSetLog;
use consensus_simulation::english;
use consensus_simulation::simulation::Random;
use serde_json::json;

pub(crate) const EPOCH: Kind = Kind {
    id: "floodset-log-epoch",
    topic: topics::ROUNDS.title,
    title: "FloodSet log: what does the epoch deliver?",
    about: "Commands come late, and nodes crash while they send.",
    generate: |random| find_question(random, &[Case::Relayed, Case::LastRound, Case::Lost, Case::Lost], try_random_run),
};

const ROUNDS_PER_EPOCH: u64 = 3;
/// The deliberately broken variant that ends an epoch one round early.
const BROKEN_VARIANT: &str = "one-round-less";

/// What happens to the command of the first node to crash. The *subject* is the node that the question asks about.
#[derive(Clone, Copy, PartialEq)]
enum Case {
    /// The command reaches the subject before the last round.
    Relayed,
    /// Because of the second crash, the command reaches the subject only in the last round.
    LastRound,
    /// The command reaches no surviving node.
    Lost,
}

/// Simulates a run with two random crashes, and builds the question if the run matches the `wanted` case.
fn try_random_run(random: &mut Random, wanted: Case) -> Option<Question> {
    let first = NodeId(random.below(NODES as u64) as u8);
    // A node sends to its successor first, so favour the successor as the second node to crash.
    let second = node_after(first, random.one_of(&[1, 1, 1, 2]));
    let subject = node_after(first, random.within(2, 3));
    if second == subject {
        return None;
    }
    let second_round = random.within(1, 2);
    let crashes = [Crash::random(random, first, 1), Crash::random(random, second, second_round)];
    // A random node gets its command in the middle of round 1, unless it is one of those that crash.
    let candidate = NodeId(random.below(NODES as u64) as u8);
    let late_node = if candidate == first || candidate == second { None } else { Some(candidate) };
    // The correct protocol and its broken variant run with the same seed.
    let seeds = Random::stream(random.word(), 0);
    let simulate_variant = |variant: &str| simulate(&mut seeds.clone(), variant, &crashes, late_node);

    let run = simulate_variant("correct");
    let answer = delivered(&run, subject);
    let case = if !answer.contains(&first.index()) {
        Case::Lost
    } else if delivered(&simulate_variant(BROKEN_VARIANT), subject) == answer {
        Case::Relayed
    } else {
        Case::LastRound
    };
    if case != wanted {
        return None;
    }

    let why = explain(&run, &crashes, late_node, &answer);
    let row = |node: NodeId| {
        let cells = crashes.iter().filter(|crash| crash.node == node).map(|crash| crash.cell(&run));
        let when = if late_node == Some(node) { "during round 1" } else { "before round 1" };
        Row::new(node, cells).fact("command", VALUES[node.index()]).fact("arrives", when)
    };
    let question = Question {
        ask: format!("Which commands does {subject} deliver at the end of epoch 1?"),
        given:
            "Four nodes run the FloodSet log with f = 2 in a synchronous network, so an epoch has three rounds. Each \
                node gets one command, and no client tries again. Two nodes crash, and the table says which nodes \
                their last message reaches."
                .to_owned(),
        table: Table {
            counts: "round",
            columns: labels(1..=ROUNDS_PER_EPOCH),
            rows: NodeId::all(NODES).map(row).collect(),
        },
        choices: labels(VALUES),
        several: true,
        why,
        run: Some(run.recording()),
        ..Question::default()
    };
    Some(question.with_answers(FloodSetLog::INFO.variants, &[BROKEN_VARIANT], |variant| {
        delivered(&simulate_variant(variant), subject)
    }))
}

/// Simulates the first epoch. Each node gets one command before round 1, but `late_node` gets it during that round.
fn simulate(random: &mut Random, variant: &str, crashes: &[Crash; 2], late_node: Option<NodeId>) -> Session {
    let request = |node: NodeId| {
        let at_ms = if late_node == Some(node) { ROUND_MS * 3 / 2 } else { INPUT_AT_MS };
        (at_ms, json!({"do": "propose", "node": node.0, "value": VALUES[node.index()], "retry": false}))
    };
    let requests = NodeId::all(NODES).map(request).collect();
    let mut session = session_with_crashes(random, FloodSetLog::INFO.id, variant, requests, crashes);
    let after_epoch_ms = (ROUNDS_PER_EPOCH + 1) * ROUND_MS + 1;
    session.advance(after_epoch_ms * 1000);
    session
}

/// Explains why the epoch delivers `answer`, a list of indexes into [`VALUES`].
fn explain(session: &Session, crashes: &[Crash; 2], late_node: Option<NodeId>, answer: &[usize]) -> String {
    let mut why =
        "An epoch delivers the commands that a node had before round 1 and that reach a node that stays up.".to_owned();
    for crash in crashes.iter().filter(|crash| crash.round == 1) {
        why += &explain_crash(session, crash, &crashes[1]);
    }
    if let Some(node) = late_node {
        why += &format!(" {node} got {} too late, and keeps it for epoch 2.", VALUES[node.index()]);
    }
    why += &format!(" All nodes that are up deliver {}.", english::and(answer.iter().map(|value| VALUES[*value])));
    why
}

/// Explains how far the command of a node that crashed in round 1 has spread. The text starts with a space.
fn explain_crash(session: &Session, crash: &Crash, second_crash: &Crash) -> String {
    let node = crash.node;
    let value = VALUES[node.index()];
    let Some(recipient) = crash.last_recipient(session) else {
        return format!(" {node} crashed before {value} reached another node.");
    };
    let sequel = if recipient != second_crash.node {
        "passed it on to all in round 2".to_owned()
    } else if let Some(third) = second_crash.last_recipient(session) {
        format!("passed it on only to {third}. In round 3, {third} sent it to all")
    } else {
        "crashed before it passed it on".to_owned()
    };
    format!(" In round 1, {value} reached only {recipient}, which {sequel}.")
}

/// Returns the commands that `node` has delivered in epoch 1, as indexes into [`VALUES`].
fn delivered(session: &Session, node: NodeId) -> Vec<usize> {
    let world = session.world();
    let state = nodes::<FloodSetLog>(world).members[node.index()].state.as_ref();
    let entries = state.map(log_entries).unwrap_or_default();
    let first_epoch = || entries.iter().filter(|entry| entry.epoch == 1);
    indexes_where(&VALUES, |text| first_epoch().any(|entry| world.values().show(entry.command.value) == *text))
}
