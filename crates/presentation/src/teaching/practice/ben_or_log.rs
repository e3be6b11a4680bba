//! A question about the randomised log: whether a round of voting ends the epoch, and with which batches.

use super::moment::Moment;
use super::question::{Cell, Posed, Question, Row, Table, choices, those};
use super::run::{self, Run};
use super::{Kind, search};
use crate::teaching::topics;
use consensus_engine::internal::english;
use consensus_engine::protocol::{NodeId, Protocol};
use consensus_engine::protocols::ben_or_log::{BenOrLog, Message, Step};
use consensus_engine::simulation::Random;
use serde_json::json;

pub const ROUND: Kind = Kind {
    id: "ben-or-log-round",
    topic: topics::FLP.title,
    title: "Randomised log: deliver, or vote again?",
    about: "The proposals on three batches arrive.",
    generate: |random| search(random, &[Case::AllIn, Case::Tosses, Case::OneOut, Case::OneOut, Case::Adopts], play),
};

/// The one command in the batch of each node.
const COMMANDS: [&str; 3] = ["red", "green", "blue"];
const NODES: usize = COMMANDS.len();
/// The batches with which an epoch can end: at least n − f of them.
const ENDINGS: [&[usize]; 4] = [&[0, 1, 2], &[0, 1], &[0, 2], &[1, 2]];
const GOES_ON: [&str; 2] =
    ["It delivers nothing yet, and votes again without a coin", "It delivers nothing yet, and tosses a coin"];

#[derive(Clone, Copy, PartialEq)]
enum Case {
    AllIn,
    OneOut,
    /// One batch has a single proposal.
    Adopts,
    /// One batch has no proposal.
    Tosses,
}

fn play(random: &mut Random, case: Case) -> Option<Posed> {
    // The votes differ only if some node has missed a batch, so one node is slow.
    let mut script = vec![json!({"do": "slow", "node": random.below(NODES as u64), "by_ms": random.within(1, 25)})];
    script.extend((0..NODES).map(|node| json!({"at_ms": 1, "do": "propose", "node": node, "value": COMMANDS[node]})));
    let fields = json!({"network": {"model": "asynchronous"}, "script": script});
    let session = run::session(random, BenOrLog::INFO.id, NODES as u8, fields);
    Run::new(session, &["Proposals"], |moment: &Moment<'_, BenOrLog>| round(moment, case)).play_script()
}

/// Returns what a step proposes for the batch of `node`.
fn proposal(step: &Step, node: NodeId) -> Option<&'static str> {
    step.values.iter().position(|batches| batches.contains(node)).map(|value| ["out", "in"][value])
}

fn round(moment: &Moment<'_, BenOrLog>, wanted: Case) -> Option<Question> {
    let (Message::Step(other), from, to) = (moment.message, moment.from, moment.to) else { return None };
    let own = moment.state(to).last_step()?;
    if [own, other].iter().any(|step| (step.epoch, step.round(), step.proposes()) != (1, 1, true)) {
        return None;
    }
    let after = moment.react("correct");
    let delivered: Vec<String> = after.delivered.iter().map(|command| moment.text(*command)).collect();
    // Messages that came early can carry the node further than the table shows.
    let broadcasts = if delivered.is_empty() { 1 } else { 2 };
    if after.sent.len() > broadcasts * (NODES - 1) {
        return None;
    }
    let case = match delivered.len() {
        0 if after.by_chance => Case::Tosses,
        0 => Case::Adopts,
        NODES => Case::AllIn,
        _ => Case::OneOut,
    };
    if case != wanted {
        return None;
    }

    let both = |node: NodeId| [proposal(own, node), proposal(other, node)];
    let reason = |node: NodeId| match both(node) {
        [Some("in"), Some(_)] => None,
        [Some(_), Some(_)] => {
            Some(format!(" The batch of {node} is out, so {} has to wait for a later epoch.", COMMANDS[node.index()]))
        }
        [Some(value), None] | [None, Some(value)] => Some(format!(
            " The batch of {node} has only one proposal. The third node may have decided “{value}”, so {to} must vote \
             “{value}” in round 2."
        )),
        [None, None] => Some(format!(
            " The batch of {node} has no proposal, so no node can decide it in this round. A coin chooses the next vote."
        )),
    };
    let mut why = "A decision on a batch takes f + 1 = 2 equal proposals.".to_owned();
    why.extend(NodeId::all(NODES).filter_map(reason));
    why += match case {
        Case::AllIn => " All three batches are in, and are delivered in the order of their nodes.",
        Case::OneOut => " The other two are in, and are delivered in the order of their nodes.",
        Case::Adopts | Case::Tosses => " The node delivers only when all three batches are decided.",
    };
    let row = |name: String, step: &Step| {
        Row::new(name, NodeId::all(NODES).map(|node| Cell::new(node.index(), proposal(step, node).unwrap_or("?"))))
    };
    let rows = vec![
        Row::new("command", COMMANDS.iter().enumerate().map(|(column, command)| Cell::new(column, command))),
        row(format!("{to} has proposed"), own),
        row(format!("{from} proposes"), other),
    ];
    let commands = |ending: &[usize]| ending.iter().map(|node| COMMANDS[*node]).collect::<Vec<_>>();
    let endings = ENDINGS.map(|ending| format!("It delivers {}", english::and(commands(ending))));
    Some(Question {
        ask: format!("What does {to} do now?"),
        given: format!(
            "You are {to} in the randomised log, with three nodes of which f = 1 may crash. In round 1 of the vote, \
             you wait for the proposals of n − f = 2 nodes, and those of {from} arrive now. A “?” proposes neither \
             “in” nor “out”."
        ),
        table: Table { counts: "batch of", columns: choices(NodeId::all(NODES)), rows },
        choices: [choices(endings), choices(GOES_ON)].concat(),
        answer: if delivered.is_empty() {
            vec![ENDINGS.len() + usize::from(after.by_chance)]
        } else {
            those(&ENDINGS, |ending| delivered == commands(ending))
        },
        why,
        handled: true,
        ..Question::default()
    })
}
