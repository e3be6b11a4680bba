//! Generates the practice question of whether the Paxos acceptors have chosen a value.
//!
//! A [`Moment`] is a simulated run just before a message arrives. If it matches the wanted case, the real handler gives
//! the right answer. A deliberately broken *variant* of the protocol may supply a typical wrong answer.

use super::{acceptor_state, accepts, answer_for, try_random_run};
use crate::practice::moment::Moment;
use crate::practice::question::{Cell, Posed, Question, Row, Table, labels, sorted_unique};
use crate::practice::run::{NODES, QUORUM};
use crate::practice::{Kind, find_question, positions};
use crate::topics;
use consensus_protocols::protocol::{NodeId, Protocol};
use consensus_protocols::protocols::paxos::message::PaxosMessage;
use consensus_protocols::protocols::paxos::stable::Proposal;
use consensus_protocols::protocols::paxos::{MAX_TALLIES, Paxos};
use consensus_simulation::english;

pub(crate) const CHOSEN: Kind = Kind {
    id: "paxos-chosen",
    topic: topics::PAXOS.title,
    title: "Is a value chosen?",
    about: "You see all that the acceptors have accepted.",
    generate: |random| {
        find_question(random, &[ChosenCase::InOneBallot, ChosenCase::AcrossBallots], |random, case| {
            let mut acceptances = Vec::new();
            try_random_run(random, &["Accept"], |moment| chosen_question(moment, case, &mut acceptances))
        })
    },
};

/// The maximum number of ballots in a question's table.
const MAX_BALLOTS_SHOWN: usize = 4;

/// The situation of a learner that sees all acceptances.
#[derive(Clone, Copy, PartialEq)]
enum ChosenCase {
    /// A majority has accepted the same ballot, so its value is chosen.
    InOneBallot,
    /// A majority has accepted one value, but in different ballots.
    AcrossBallots,
}

/// Adds the arriving proposal to `acceptances` if its receiver accepts it. Builds the question for a learner if the
/// acceptances then match the `wanted` case.
fn chosen_question(
    moment: &Moment<'_, Paxos>,
    wanted: ChosenCase,
    acceptances: &mut Vec<(NodeId, Proposal)>,
) -> Option<Posed> {
    let PaxosMessage::Accept { ballot, command } = *moment.message else { return None };
    let newest = (moment.to, Proposal { ballot, command });
    if acceptances.contains(&newest) || !accepts(moment, "correct") {
        return None;
    }
    acceptances.push(newest);
    let ballots = sorted_unique(acceptances.iter().map(|(_, proposal)| proposal.ballot));
    let mut options = sorted_unique(acceptances.iter().map(|(_, proposal)| moment.text(proposal.command)));

    let mut tallies =
        ballots.iter().map(|ballot| (*ballot, acceptors_where(acceptances, |accepted| accepted.ballot == *ballot)));
    let quorum = tallies.find(|(_, nodes)| nodes.len() >= QUORUM);
    let value_acceptors = acceptors_where(acceptances, |accepted| accepted.command == command);
    let (case, why) = match quorum {
        // With only one value in the table, the question would be too easy.
        Some((ballot, nodes)) if options.len() > 1 => {
            let nodes = english::and(nodes);
            let number = ballot.0;
            let why = format!(
                "{nodes} have accepted the same ballot, {number}, and they are a quorum. Its value is chosen from that \
                 moment on, whether or not any node knows it."
            );
            (ChosenCase::InOneBallot, why)
        }
        None if value_acceptors.len() >= QUORUM => {
            let why = format!(
                "{} have accepted {}, but in different ballots. A value is chosen only when a quorum accepts it in \
                 one ballot.",
                english::and(value_acceptors),
                moment.text(command)
            );
            (ChosenCase::AcrossBallots, why)
        }
        _ => return None,
    };
    // The learner that computes the answer tracks at most `MAX_TALLIES` ballots.
    if case != wanted || ballots.len() > MAX_TALLIES.min(MAX_BALLOTS_SHOWN) {
        return None;
    }

    options.push("None yet".to_owned());
    let question = Question {
        ask: "Which value is chosen?".to_owned(),
        given: "The table shows every value that each of the five Paxos acceptors has accepted so far, by ballot."
            .to_owned(),
        table: acceptance_table(moment, acceptances),
        choices: options.clone(),
        why,
        ..Question::default()
    };
    // Compute the answer by notifying a new learner of every acceptance.
    let question = question.with_answers(Paxos::INFO.variants, &["count-per-value", "decide-on-one"], |variant| {
        let notifications = acceptances.iter().map(|(node, accepted)| {
            (*node, PaxosMessage::Accepted { ballot: accepted.ballot, command: accepted.command })
        });
        let reaction = moment.handle(variant, &moment.new_node(), notifications);
        answer_for(&options, reaction.delivered.first().map(|decided| moment.text(*decided)))
    });
    // An acceptor keeps only its last proposal.
    let known_state = |node: NodeId| {
        let last = acceptances.iter().rfind(|(acceptor, _)| *acceptor == node);
        Some(acceptor_state(moment, None, last.map(|(_, proposal)| *proposal)))
    };
    Some(question.with_position(positions::acceptors(NodeId::all(NODES.into()).map(known_state))))
}

/// Returns the acceptors that have accepted a proposal that satisfies `predicate`, in order.
fn acceptors_where(acceptances: &[(NodeId, Proposal)], predicate: impl Fn(&Proposal) -> bool) -> Vec<NodeId> {
    sorted_unique(acceptances.iter().filter(|(_, proposal)| predicate(proposal)).map(|(node, _)| *node))
}

/// Returns a table of the accepted values, with a row for each acceptor and a column for each ballot.
fn acceptance_table(moment: &Moment<'_, Paxos>, acceptances: &[(NodeId, Proposal)]) -> Table {
    let ballots = sorted_unique(acceptances.iter().map(|(_, proposal)| proposal.ballot));
    let mut rows = Vec::new();
    for node in NodeId::all(NODES.into()) {
        let mut cells = Vec::new();
        for (column, ballot) in ballots.iter().enumerate() {
            let acceptance =
                acceptances.iter().find(|(acceptor, accepted)| *acceptor == node && accepted.ballot == *ballot);
            if let Some((_, proposal)) = acceptance {
                cells.push(Cell::new(column, moment.text(proposal.command)));
            }
        }
        rows.push(Row::new(node, cells));
    }
    Table { counts: "ballot", columns: labels(ballots.iter().map(|ballot| ballot.0)), rows }
}
