//! Generates practice questions about Ben-Or's randomised consensus: what does a node do when it receives the last of
//! the n − f messages that it waits for? Each round has two phases, in which nodes exchange reports and then proposals.
//!
//! Random runs are searched for a [`Moment`], the state just before a message arrives at node `to`, that matches the
//! wanted case. Running the real handler on a copy of that node gives the right answer. A deliberately broken *variant*
//! of the protocol may supply a typical wrong answer.

use super::moment::{Moment, Reaction};
use super::question::{Cell, Posed, Question, Row, Table, labels};
use super::run::{self, NODES, QUORUM, Run};
use super::{Kind, find_question};
use crate::topics;
use consensus_protocols::protocol::{NodeId, Protocol, Value};
use consensus_protocols::protocols::ben_or::BenOr;
use consensus_protocols::protocols::ben_or::message::BenOrMessage::{self, Proposal, Report};
use consensus_simulation::simulation::Random;
use consensus_views::english::{number, upper};
use serde_json::json;

pub(crate) const STEP: Kind = Kind {
    id: "ben-or-step",
    topic: topics::FLP.title,
    title: "Ben-Or: propose, decide or toss?",
    about: "The last message that you wait for arrives.",
    generate: |random| {
        let cases = [Case::Majority, Case::NoMajority, Case::Decides, Case::Adopts, Case::Adopts, Case::Tosses];
        find_question(random, &cases, try_random_run)
    },
};

const CHOICES_AFTER_REPORTS: &[&str] = &["It proposes 0", "It proposes 1", "It proposes “?”"];
const CHOICES_AFTER_PROPOSALS: &[&str] = &[
    "It decides 0",
    "It decides 1",
    "It takes 0 as its estimate, without deciding",
    "It takes 1 as its estimate, without deciding",
    "It tosses a coin",
];

// Indexes into the lists of choices above.
const PROPOSES_NOTHING: usize = 2;
const ADOPTS_ZERO: usize = 2;
const TOSSES_COIN: usize = 4;

/// The situation to ask about.
#[derive(Clone, Copy, PartialEq)]
enum Case {
    /// A majority of all nodes has reported the same value.
    Majority,
    /// No value has been reported by a majority of all nodes.
    NoMajority,
    /// More than f proposals carry a value.
    Decides,
    /// Between one and f proposals carry a value.
    Adopts,
    /// No proposal carries a value, so the node tosses a coin.
    Tosses,
}

/// Simulates one run with random inputs, and asks about the first arrival that matches `case`.
fn try_random_run(random: &mut Random, case: Case) -> Option<Posed> {
    let f = random.within(1, 2) as usize;
    let input = |node: u8| json!({"at_ms": 0, "do": "propose", "node": node, "value": random.below(2).to_string()});
    let script: Vec<_> = (0..NODES).map(input).collect();
    let fields = json!({"network": {"model": "asynchronous"}, "settings": {"f": f}, "script": script});
    let session = run::session(random, "ben-or", NODES, fields);
    let message_kinds: &[&str] =
        if matches!(case, Case::Majority | Case::NoMajority) { &["Report"] } else { &["Proposal"] };
    Run::new(session, message_kinds, |moment: &Moment<'_, BenOr>| question_at(moment, f, case)).play_script()
}

/// Builds the question if the arriving message completes a phase in the `wanted` way. `f` nodes may crash.
fn question_at(moment: &Moment<'_, BenOr>, f: usize, wanted: Case) -> Option<Question> {
    let to = moment.to;
    let disk = moment.receiver_disk_if_synced()?;
    let (round, mut senders) = moment.awaited_quorum()?;
    let in_report_phase = disk.proposal.is_none();
    let awaited = usize::from(NODES) - f;
    // `None` is a message of another phase or round, and `Some(None)` is a proposal without a value.
    let vote_in = |message: &BenOrMessage| match *message {
        Report { round: sent_in, value } if in_report_phase && sent_in == round => Some(Some(value)),
        Proposal { round: sent_in, value } if !in_report_phase && sent_in == round => Some(value),
        _ => None,
    };
    if vote_in(moment.message).is_none() || senders.contains(moment.from) {
        return None;
    }
    senders.insert(moment.from);
    let mut votes = moment.received(vote_in);
    votes.retain(|(node, _)| senders.contains(*node));
    if senders.len() != awaited || votes.len() != awaited {
        return None;
    }
    let (case, why) = classify(&votes, in_report_phase, f, to);
    if case != wanted {
        return None;
    }

    let vote_text = |vote: Option<Value>| vote.map_or("?".to_owned(), |value| value.0.to_string());
    let cells = votes.iter().map(|(node, vote)| Cell::new(node.index(), vote_text(*vote)));
    let (name, options) =
        if in_report_phase { ("reports", CHOICES_AFTER_REPORTS) } else { ("proposals", CHOICES_AFTER_PROPOSALS) };
    let row = Row::new(name, cells).fact("f", f).fact("own estimate", disk.estimate.0);
    let question = Question {
        ask: format!("What does {to} do now?"),
        given: format!(
            "You are {to} in round {round} of Ben-Or, with five nodes of which f = {f} may crash. You have waited for \
             {name} from n − f = {awaited} nodes, and the last of them arrives now. A node that proposes “?” \
             proposes no value."
        ),
        table: Table { counts: "from", columns: labels(NodeId::all(NODES.into())), rows: vec![row] },
        choices: labels(options),
        why,
        handled: true,
        ..Question::default()
    };
    let broken_variants = ["majority-of-received", "decide-on-one", "adopt-late"];
    Some(question.with_answers(BenOr::INFO.variants, &broken_variants, |variant| {
        choice_taken(&moment.handle_arrival(variant)).into_iter().collect()
    }))
}

/// Returns the case that applies when node `to` has received `votes`, and the explanation of the answer.
fn classify(votes: &[(NodeId, Option<Value>)], in_report_phase: bool, f: usize, to: NodeId) -> (Case, String) {
    let votes_for = |value: u32| votes.iter().filter(|(_, vote)| *vote == Some(Value(value))).count();
    let value = if votes_for(1) > votes_for(0) { 1 } else { 0 };
    let vote_count = votes_for(value);
    let threshold = f + 1;
    let nodes = upper(&number(vote_count));
    match vote_count {
        QUORUM.. if in_report_phase => {
            (Case::Majority, format!("{nodes} nodes report the value {value}, which is more than half of all five."))
        }
        _ if in_report_phase => {
            let why = "No value has three reports. It takes more than half of all five nodes, and not of those that \
                       were heard: only then can no two nodes propose different values in a round.";
            (Case::NoMajority, why.to_owned())
        }
        0 => {
            let why = "No proposal has a value, so no node can decide by the proposals of this round: it would need \
                       f + 1 of them, and one would be among these. The node is free to toss a coin.";
            (Case::Tosses, why.to_owned())
        }
        _ if vote_count >= threshold => {
            let why = format!(
                "{nodes} nodes propose the value {value}, and a decision takes f + 1 = {threshold} such proposals. \
                 Every node that ends this round misses at most f proposals, so it sees this value and adopts it."
            );
            (Case::Decides, why)
        }
        _ => {
            let why = format!(
                "A decision takes f + 1 = {threshold} proposals of the value {value}, and {to} has received only {}. \
                 Another node may have received enough and decided, so a single proposal obliges {to} to adopt the \
                 value {value}.",
                number(vote_count)
            );
            (Case::Adopts, why)
        }
    }
}

/// Returns the index of the choice that describes what the node did.
fn choice_taken(reaction: &Reaction<BenOr>) -> Option<usize> {
    // In both lists, the first two choices are indexed by their value.
    if let Some(decided) = reaction.delivered.first() {
        return Some(decided.value.0 as usize);
    }
    reaction.sent.iter().find_map(|message| match *message {
        Proposal { value: Some(value), .. } => Some(value.0 as usize),
        Proposal { value: None, .. } => Some(PROPOSES_NOTHING),
        Report { .. } if reaction.used_randomness => Some(TOSSES_COIN),
        Report { value, .. } => Some(ADOPTS_ZERO + value.0 as usize),
        BenOrMessage::Decided { .. } => None,
    })
}
