//! Generates the practice question of whether a Paxos acceptor accepts a proposal.
//!
//! A [`Moment`] is a simulated run just before a message arrives. If it matches the wanted case, the real handler gives
//! the right answer.

use super::{acceptor_state, accepts, proposal_cell, single_column_table, try_random_run};
use crate::practice::moment::Moment;
use crate::practice::question::{Posed, Question, Row, labels, yes_or_no};
use crate::practice::run::NODES;
use crate::practice::{Kind, find_question, positions};
use crate::topics;
use consensus_protocols::protocol::{NodeId, Protocol};
use consensus_protocols::protocols::paxos::Paxos;
use consensus_protocols::protocols::paxos::message::PaxosMessage;
use consensus_protocols::protocols::paxos::stable::Proposal;

pub(crate) const ACCEPT: Kind = Kind {
    id: "paxos-accept",
    topic: topics::PAXOS.title,
    title: "Accept the value?",
    about: "You are an acceptor, and a proposal arrives.",
    generate: |random| {
        let cases = [AcceptCase::Lower, AcceptCase::Lower, AcceptCase::Higher, AcceptCase::Replaces];
        find_question(random, &cases, |random, case| {
            try_random_run(random, &["Accept"], |moment| accept_question(moment, case))
        })
    },
};

/// The situation of an acceptor that receives a proposal.
#[derive(Clone, Copy, PartialEq)]
enum AcceptCase {
    /// The ballot is below the promise.
    Lower,
    /// The acceptor has missed the Prepare of this ballot.
    Higher,
    /// The acceptor has accepted another value before.
    Replaces,
}

/// Builds the question for an acceptor, if the arriving proposal matches the `wanted` case.
fn accept_question(moment: &Moment<'_, Paxos>, wanted: AcceptCase) -> Option<Posed> {
    let PaxosMessage::Accept { ballot, command } = *moment.message else { return None };
    let Moment { from, to, .. } = *moment;
    let disk = moment.receiver_disk_if_synced().filter(|disk| disk.decided.is_none())?;
    let number = ballot.0;
    let promised = disk.promised.0;
    let conflicting = disk.accepted.filter(|accepted| moment.text(accepted.command) != moment.text(command));
    let (case, why) = if number < promised {
        (AcceptCase::Lower, format!("{to} has promised ballot {promised}, so it accepts nothing in a lower ballot."))
    } else if let Some(conflicting) = conflicting {
        let why = format!(
            "Ballot {number} is not below the promise, and only the promise counts. Having accepted {} does not bind \
             an acceptor: it is the proposer that has to protect a chosen value.",
            moment.text(conflicting.command)
        );
        (AcceptCase::Replaces, why)
    } else if number > promised && promised > 0 {
        let why = format!(
            "A promise forbids only lower ballots. {to} accepts ballot {number} although it never promised it, and \
             raises its promise to {number}."
        );
        (AcceptCase::Higher, why)
    } else {
        return None;
    };
    if case != wanted || from == to {
        return None;
    }

    let acceptor =
        Row::new(to, disk.accepted.map(|proposal| proposal_cell(moment, proposal))).fact("promised ballot", promised);
    let request = Row::new("Accept", [proposal_cell(moment, Proposal { ballot, command })]).fact("from", from);
    let accepted_so_far = if disk.accepted.is_some() { "the value shown" } else { "no value" };
    let question = Question {
        ask: format!("Does {to} accept {}?", moment.text(command)),
        given: format!(
            "You are the Paxos acceptor {to}, and have accepted {accepted_so_far} so far. A proposal arrives."
        ),
        table: single_column_table("value", vec![acceptor, request]),
        choices: labels(["It accepts", "It refuses"]),
        why,
        handled: true,
        ..Question::default()
    };
    let question = question.with_answers(Paxos::INFO.variants, &[], |variant| yes_or_no(accepts(moment, variant)));
    let known_state = |node: NodeId| (node == to).then(|| acceptor_state(moment, Some(promised), disk.accepted));
    Some(question.with_position(positions::acceptors(NodeId::all(NODES.into()).map(known_state))))
}
