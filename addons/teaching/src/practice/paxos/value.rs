//! Generates the practice question of which value a Paxos proposer must propose.
//!
//! A [`Moment`] is a simulated run just before a message arrives. If it matches the wanted case, the real handler gives
//! the right answer. A deliberately broken *variant* of the protocol may supply a typical wrong answer.

use super::{acceptor_state, answer_for, proposal_cell, single_column_table, try_random_run};
use crate::practice::moment::Moment;
use crate::practice::question::{Posed, Question, Row, sorted_unique};
use crate::practice::run::{NODES, QUORUM};
use crate::practice::{Kind, find_question, positions};
use crate::topics;
use consensus_protocols::protocol::{NodeId, Protocol};
use consensus_protocols::protocols::paxos::Paxos;
use consensus_protocols::protocols::paxos::message::PaxosMessage;
use consensus_protocols::protocols::paxos::stable::Proposal;

pub(crate) const VALUE: Kind = Kind {
    id: "paxos-value",
    topic: topics::PAXOS.title,
    title: "Which value must you propose?",
    about: "You are a proposer, and promises arrive.",
    generate: |random| {
        let cases = [
            ValueCase::TooFew,
            ValueCase::Free,
            ValueCase::OneReported,
            ValueCase::Several,
            ValueCase::Several,
            ValueCase::Several,
        ];
        find_question(random, &cases, |random, case| {
            try_random_run(random, &["Promise"], |moment| value_question(moment, case))
        })
    },
};

/// The situation of a proposer that receives a promise.
#[derive(Clone, Copy, PartialEq)]
enum ValueCase {
    /// The promises are not yet a quorum.
    TooFew,
    /// The quorum reports no value, so the proposer may use its own.
    Free,
    /// The quorum reports one value, which differs from the proposer's own.
    OneReported,
    /// The quorum reports different values.
    Several,
}

/// Builds the question for a proposer, if its promises so far match the `wanted` case.
fn value_question(moment: &Moment<'_, Paxos>, wanted: ValueCase) -> Option<Posed> {
    let PaxosMessage::Promise { ballot, .. } = *moment.message else { return None };
    let to = moment.to;
    let own_value = moment.text(moment.receiver_disk_if_synced()?.proposal?);
    let promises = moment.received(|message| match *message {
        PaxosMessage::Promise { ballot: promised, accepted } if promised == ballot => Some(accepted),
        _ => None,
    });
    let (epoch, promised_before) = moment.awaited_quorum()?;
    let is_new_promise = epoch == ballot.0 && promised_before.len() + 1 == promises.len();
    // A single promise is too easy, and after a quorum the proposer has already picked its value.
    if !is_new_promise || !(2..=QUORUM).contains(&promises.len()) {
        return None;
    }

    let proposals = || promises.iter().filter_map(|(_, accepted)| *accepted);
    let reported = sorted_unique(proposals().map(|proposal| moment.text(proposal.command)));
    let case = classify(promises.len(), &reported, &own_value)?;
    if case != wanted {
        return None;
    }

    let highest = proposals().max().map(|proposal| (moment.text(proposal.command), proposal.ballot.0));
    let why = explain_value(case, to, &own_value, highest);
    let mut rows = vec![Row::new(to, []).fact("ballot", ballot.0).fact("own value", &own_value)];
    rows.extend(promises.iter().map(|(node, accepted)| promise_row(moment, *node, *accepted)));
    let mut options = sorted_unique(reported.iter().cloned().chain([own_value]));
    options.push("None yet".to_owned());
    let question = Question {
        ask: format!("Which value does {to} propose now?"),
        given: format!(
            "You are the Paxos proposer {to}, and there are five acceptors. These are all promises for your ballot so \
             far. Each reports what its sender has accepted last, if anything."
        ),
        table: single_column_table("accepted", rows),
        choices: options.clone(),
        why,
        handled: true,
        ..Question::default()
    };
    let question = question.with_answers(Paxos::INFO.variants, &["any-value", "own-value"], |variant| {
        answer_for(&options, proposed_value(moment, variant))
    });
    let known_state = |node: NodeId| {
        let (_, accepted) = promises.iter().find(|(sender, _)| *sender == node)?;
        Some(acceptor_state(moment, Some(ballot.0), *accepted))
    };
    Some(question.with_position(positions::acceptors(NodeId::all(NODES.into()).map(known_state))))
}

/// Returns the proposer's situation, or `None` if it is not asked about. `reported` has the distinct reported values.
fn classify(promise_count: usize, reported: &[String], own_value: &str) -> Option<ValueCase> {
    if promise_count < QUORUM {
        return if reported.is_empty() { None } else { Some(ValueCase::TooFew) };
    }
    match reported {
        [] => Some(ValueCase::Free),
        [only] if only == own_value => None,
        [_] => Some(ValueCase::OneReported),
        _ => Some(ValueCase::Several),
    }
}

fn promise_row(moment: &Moment<'_, Paxos>, node: NodeId, accepted: Option<Proposal>) -> Row {
    let name = format!("Promise of {node}");
    match accepted {
        Some(proposal) => Row::new(name, [proposal_cell(moment, proposal)]),
        None => Row::new(name, []).fact("accepted", "nothing"),
    }
}

/// Returns the value that `variant` proposes when the promise arrives, if any.
fn proposed_value(moment: &Moment<'_, Paxos>, variant: &str) -> Option<String> {
    moment.handle_arrival(variant).sent.into_iter().find_map(|message| match message {
        PaxosMessage::Accept { command, .. } => Some(moment.text(command)),
        _ => None,
    })
}

/// Explains what proposer `to` proposes. `highest` is the value and ballot of the report with the highest ballot.
fn explain_value(case: ValueCase, to: NodeId, own_value: &str, highest: Option<(String, u64)>) -> String {
    match (case, highest) {
        (ValueCase::TooFew, _) => {
            "Two promises are no quorum of five. The other three acceptors may have chosen another value.".to_owned()
        }
        (_, None) => format!(
            "A quorum has promised, and reports no value. So no lower ballot has chosen one or ever will, and {to} \
             is free to propose its own."
        ),
        (ValueCase::Several, Some((value, number))) => format!(
            "Of the reported ballots, {number} is the highest, so {to} must propose {value}. Neither the number of \
             reports nor their order matters: if a lower ballot has chosen a value, ballot {number} carries it."
        ),
        (_, Some((value, number))) => format!(
            "A promise reports {value} from ballot {number}, and none reports another value. {to} cannot rule out \
             that {value} is chosen, so it must give up {own_value}."
        ),
    }
}
