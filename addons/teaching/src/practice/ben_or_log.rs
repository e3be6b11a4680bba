//! Generates practice questions about the replicated log that is built on Ben-Or's randomised consensus.
//!
//! In each epoch, every node contributes a batch of commands, and the nodes vote each batch "in" or "out". The question
//! is whether the first round of voting ends the epoch, and which batches are then delivered.
//!
//! Random runs are searched for a [`Moment`], the state just before a message arrives at node `to`, that matches the
//! wanted case. Running the real handler on a copy of that node gives the right answer.

use super::moment::Moment;
use super::question::{Cell, Posed, Question, Row, Table, indexes_where, labels};
use super::run::{self, Run};
use super::{Kind, find_question};
use crate::topics;
use consensus_protocols::protocol::{NodeId, Protocol};
use consensus_protocols::protocols::ben_or_log::{BenOrLog, Message, Step};
use consensus_simulation::english;
use consensus_simulation::simulation::Random;
use serde_json::json;

pub(crate) const ROUND: Kind = Kind {
    id: "ben-or-log-round",
    topic: topics::FLP.title,
    title: "Randomised log: deliver, or vote again?",
    about: "The proposals on three batches arrive.",
    generate: |random| {
        find_question(random, &[Case::AllIn, Case::Tosses, Case::OneOut, Case::OneOut, Case::Adopts], try_random_run)
    },
};

/// The single command in each node's batch, indexed by node.
const COMMANDS: [&str; 3] = ["red", "green", "blue"];
const NODES: usize = COMMANDS.len();
/// The sets of batches that an epoch can deliver, as node indexes. Each has at least n − f batches.
const DELIVERABLE_SETS: [&[usize]; 4] = [&[0, 1, 2], &[0, 1], &[0, 2], &[1, 2]];
/// The choices for an epoch that continues. They are listed after those for [`DELIVERABLE_SETS`].
const UNDECIDED_CHOICES: [&str; 2] =
    ["It delivers nothing yet, and votes again without a coin", "It delivers nothing yet, and tosses a coin"];

// The indexes of those two choices in the full list.
const VOTES_WITHOUT_COIN: usize = DELIVERABLE_SETS.len();
const TOSSES_COIN: usize = VOTES_WITHOUT_COIN + 1;

/// The situation to ask about.
#[derive(Clone, Copy, PartialEq)]
enum Case {
    /// All batches are decided "in".
    AllIn,
    /// One batch is decided "out", and the others "in".
    OneOut,
    /// A batch has only one proposal, which the node adopts as its next vote.
    Adopts,
    /// A batch has no proposal, so the node tosses a coin.
    Tosses,
}

/// Simulates one random run, and asks about the first arrival that matches `case`.
fn try_random_run(random: &mut Random, case: Case) -> Option<Posed> {
    // The votes differ only if some node has missed a batch, so one node is slow.
    let mut script = vec![json!({"do": "slow", "node": random.below(NODES as u64), "by_ms": random.within(1, 25)})];
    script.extend((0..NODES).map(|node| json!({"at_ms": 1, "do": "propose", "node": node, "value": COMMANDS[node]})));
    let fields = json!({"network": {"model": "asynchronous"}, "script": script});
    let session = run::session(random, BenOrLog::INFO.id, NODES as u8, fields);
    Run::new(session, &["Proposals"], |moment: &Moment<'_, BenOrLog>| question_at(moment, case)).play_script()
}

/// Returns what the voting message `step` proposes for the batch of `node`: "in", "out" or nothing.
fn proposal_for(step: &Step, node: NodeId) -> Option<&'static str> {
    // `values` has two sets of batches: first the set proposed "out", and then the set proposed "in".
    step.values.iter().position(|batches| batches.contains(node)).map(|value| ["out", "in"][value])
}

/// Builds the question if the arriving proposals complete the first round in the `wanted` way.
fn question_at(moment: &Moment<'_, BenOrLog>, wanted: Case) -> Option<Question> {
    let Message::Step(received_step) = moment.message else { return None };
    let Moment { from, to, .. } = *moment;
    let own_step = moment.state(to).last_step()?;
    let is_first_proposal = |step: &Step| step.epoch == 1 && step.round() == 1 && step.proposes();
    if !is_first_proposal(own_step) || !is_first_proposal(received_step) {
        return None;
    }
    let reaction = moment.handle_arrival("correct");
    let delivered: Vec<String> = reaction.delivered.iter().map(|command| moment.text(*command)).collect();
    // Extra broadcasts mean that the node also processed buffered messages, which the question would not show.
    let expected_broadcasts = if delivered.is_empty() { 1 } else { 2 };
    if reaction.sent.len() > expected_broadcasts * (NODES - 1) {
        return None;
    }
    let case = match delivered.len() {
        0 if reaction.used_randomness => Case::Tosses,
        0 => Case::Adopts,
        NODES => Case::AllIn,
        _ => Case::OneOut,
    };
    if case != wanted {
        return None;
    }

    let why = explain(case, to, own_step, received_step);
    let commands_of = |batches: &[usize]| batches.iter().map(|node| COMMANDS[*node]).collect::<Vec<_>>();
    let delivery_choices =
        DELIVERABLE_SETS.map(|batches| format!("It delivers {}", english::and(commands_of(batches))));
    Some(Question {
        ask: format!("What does {to} do now?"),
        given: format!(
            "You are {to} in the randomised log, with three nodes of which f = 1 may crash. In round 1 of the vote, \
             you wait for the proposals of n − f = 2 nodes, and those of {from} arrive now. A “?” proposes neither \
             “in” nor “out”."
        ),
        table: proposal_table(moment, own_step, received_step),
        choices: [labels(delivery_choices), labels(UNDECIDED_CHOICES)].concat(),
        answer: if delivered.is_empty() {
            vec![if reaction.used_randomness { TOSSES_COIN } else { VOTES_WITHOUT_COIN }]
        } else {
            indexes_where(&DELIVERABLE_SETS, |batches| delivered == commands_of(batches))
        },
        why,
        handled: true,
        ..Question::default()
    })
}

/// Returns a table with a column for each batch, which shows its command and both nodes' proposals.
fn proposal_table(moment: &Moment<'_, BenOrLog>, own_step: &Step, received_step: &Step) -> Table {
    let Moment { from, to, .. } = *moment;
    let row = |name: String, step: &Step| {
        Row::new(name, NodeId::all(NODES).map(|node| Cell::new(node.index(), proposal_for(step, node).unwrap_or("?"))))
    };
    let rows = vec![
        Row::new("command", COMMANDS.iter().enumerate().map(|(column, command)| Cell::new(column, command))),
        row(format!("{to} has proposed"), own_step),
        row(format!("{from} proposes"), received_step),
    ];
    Table { counts: "batch of", columns: labels(NodeId::all(NODES)), rows }
}

/// Explains what node `to` concludes about each batch from its own proposals and the received ones.
fn explain(case: Case, to: NodeId, own_step: &Step, received_step: &Step) -> String {
    let explain_batch = |node: NodeId| match [proposal_for(own_step, node), proposal_for(received_step, node)] {
        [Some("in"), Some(_)] => None,
        [Some(_), Some(_)] => {
            Some(format!(" The batch of {node} is out, so {} has to wait for a later epoch.", COMMANDS[node.index()]))
        }
        [Some(value), None] | [None, Some(value)] => Some(format!(
            " The batch of {node} has only one proposal. The third node may have decided “{value}”, so {to} must vote \
             “{value}” in round 2."
        )),
        [None, None] => Some(format!(
            " The batch of {node} has no proposal, so no node can decide it in this round. A coin chooses the next \
             vote."
        )),
    };
    let mut why = "A decision on a batch takes f + 1 = 2 equal proposals.".to_owned();
    why.extend(NodeId::all(NODES).filter_map(explain_batch));
    why += match case {
        Case::AllIn => " All three batches are in, and are delivered in the order of their nodes.",
        Case::OneOut => " The other two are in, and are delivered in the order of their nodes.",
        Case::Adopts | Case::Tosses => " The node delivers only when all three batches are decided.",
    };
    why
}
