//! Generates practice questions about single-decree Paxos, one kind for each role: does an acceptor accept, which
//! value does a proposer propose, and can a learner conclude that a value is chosen?
//!
//! Each question comes with a *position*: the acceptors' states in a form that the playground can draw and analyse.

use super::moment::Moment;
use super::question::{Cell, Posed, Question, Row, Table, indexes_where, labels, sorted_unique};
use super::run::{self, NODES, QUORUM, Run};
use super::{Kind, find_question, positions};
use crate::teaching::topics;
use consensus_engine::internal::english;
use consensus_engine::protocol::{NodeId, Protocol};
use consensus_engine::protocols::paxos::message::PaxosMessage;
use consensus_engine::protocols::paxos::stable::Proposal;
use consensus_engine::protocols::paxos::{MAX_TALLIES, Paxos};
use consensus_engine::simulation::Random;
use consensus_position::internal::AcceptorState;
use serde_json::json;

pub const ACCEPT: Kind = Kind {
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

pub const VALUE: Kind = Kind {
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

pub const CHOSEN: Kind = Kind {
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

/// Simulates competing proposers until `question_at` accepts an arrival of one of `message_kinds`.
fn try_random_run(
    random: &mut Random,
    message_kinds: &'static [&'static str],
    question_at: impl FnMut(&Moment<'_, Paxos>) -> Option<Posed>,
) -> Option<Posed> {
    let session = run::session(random, "paxos", NODES, json!({"network": run::network(40)}));
    Run::new(session, message_kinds, question_at).force_leader_changes(random)
}

/// Returns a table cell with the value and ballot of `proposal`. It has no colour, because the values name colours.
fn proposal_cell(moment: &Moment<'_, Paxos>, proposal: Proposal) -> Cell {
    Cell { colour: None, ..Cell::new(0, moment.text(proposal.command)).with_epoch("ballot", proposal.ballot.0) }
}

/// Returns the state of an acceptor for a position. `promised` is `None` if the question does not show it.
fn acceptor_state(moment: &Moment<'_, Paxos>, promised: Option<u64>, accepted: Option<Proposal>) -> AcceptorState {
    positions::acceptor(promised, accepted.map(|proposal| (proposal.ballot.0, moment.text(proposal.command))))
}

/// Returns a table with one column under `heading`.
fn single_column_table(heading: &'static str, rows: Vec<Row>) -> Table {
    Table { counts: "", columns: vec![heading.to_owned()], rows }
}

/// Returns whether the receiver accepts the arriving proposal in this variant of the protocol.
fn accepts(moment: &Moment<'_, Paxos>, variant: &str) -> bool {
    moment.react(variant).sent.iter().any(|message| matches!(message, PaxosMessage::Accepted { .. }))
}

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
    let disk = moment.disk().filter(|disk| disk.decided.is_none())?;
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
    let question =
        question.with_answers(Paxos::INFO.variants, &[], |variant| vec![usize::from(!accepts(moment, variant))]);
    let shown_state = |node: NodeId| (node == to).then(|| acceptor_state(moment, Some(promised), disk.accepted));
    Some(question.with_position(positions::acceptors(NodeId::all(NODES.into()).map(shown_state))))
}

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
    let own_value = moment.text(moment.disk()?.proposal?);
    let promises = moment.received(|message| match *message {
        PaxosMessage::Promise { ballot: promised, accepted } if promised == ballot => Some(accepted),
        _ => None,
    });
    let (epoch, promised_before) = moment.awaited_quorum()?;
    let is_new_promise = epoch == ballot.0 && promised_before.len() + 1 == promises.len();
    if !is_new_promise || !(2..=QUORUM).contains(&promises.len()) {
        return None;
    }
    let proposals = || promises.iter().filter_map(|(_, accepted)| *accepted);
    let reported = sorted_unique(proposals().map(|proposal| moment.text(proposal.command)));
    let case = match reported.len() {
        1.. if promises.len() < QUORUM => ValueCase::TooFew,
        0 if promises.len() == QUORUM => ValueCase::Free,
        1 if reported[0] != own_value => ValueCase::OneReported,
        2.. => ValueCase::Several,
        _ => return None,
    };
    if case != wanted {
        return None;
    }

    let highest = proposals().max().map(|proposal| (moment.text(proposal.command), proposal.ballot.0));
    let why = explain_value(case, to, &own_value, highest);
    let row = |(node, accepted): &(NodeId, Option<Proposal>)| {
        let row = Row::new(format!("Promise of {node}"), accepted.map(|proposal| proposal_cell(moment, proposal)));
        if accepted.is_some() { row } else { row.fact("accepted", "nothing") }
    };
    let proposer = Row::new(to, []).fact("ballot", ballot.0).fact("own value", &own_value);
    let mut options = sorted_unique(reported.iter().cloned().chain([own_value]));
    options.push("None yet".to_owned());
    let question = Question {
        ask: format!("Which value does {to} propose now?"),
        given: format!(
            "You are the Paxos proposer {to}, and there are five acceptors. These are all promises for your ballot so \
             far. Each reports what its sender has accepted last, if anything."
        ),
        table: single_column_table("accepted", [proposer].into_iter().chain(promises.iter().map(row)).collect()),
        choices: options.clone(),
        why,
        handled: true,
        ..Question::default()
    };
    let question = question.with_answers(Paxos::INFO.variants, &["any-value", "own-value"], |variant| {
        let proposed = moment.react(variant).sent.into_iter().find_map(|message| match message {
            PaxosMessage::Accept { command, .. } => Some(moment.text(command)),
            _ => None,
        });
        match proposed {
            Some(proposed) => indexes_where(&options, |value| *value == proposed),
            None => vec![options.len() - 1],
        }
    });
    let shown_state = |node: NodeId| {
        let (_, accepted) = promises.iter().find(|(sender, _)| *sender == node)?;
        Some(acceptor_state(moment, Some(ballot.0), *accepted))
    };
    Some(question.with_position(positions::acceptors(NodeId::all(NODES.into()).map(shown_state))))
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
    let acceptors_where = |predicate: &dyn Fn(&Proposal) -> bool| {
        sorted_unique(acceptances.iter().filter(|(_, proposal)| predicate(proposal)).map(|(node, _)| *node))
    };
    let mut tallies = ballots.iter().map(|ballot| (*ballot, acceptors_where(&|accepted| accepted.ballot == *ballot)));
    let quorum = tallies.find(|(_, nodes)| nodes.len() >= QUORUM);
    let value_acceptors = acceptors_where(&|accepted| accepted.command == command);
    let (case, why) = match quorum {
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

    let row = |node: NodeId| {
        let cell = |(column, ballot): (usize, &_)| {
            let (_, proposal) =
                acceptances.iter().find(|(acceptor, accepted)| *acceptor == node && accepted.ballot == *ballot)?;
            Some(Cell::new(column, moment.text(proposal.command)))
        };
        Row::new(node, ballots.iter().enumerate().filter_map(cell))
    };
    options.push("None yet".to_owned());
    let question = Question {
        ask: "Which value is chosen?".to_owned(),
        given: "The table shows every value that each of the five Paxos acceptors has accepted so far, by ballot."
            .to_owned(),
        table: Table {
            counts: "ballot",
            columns: labels(ballots.iter().map(|ballot| ballot.0)),
            rows: NodeId::all(NODES.into()).map(row).collect(),
        },
        choices: options.clone(),
        why,
        ..Question::default()
    };
    // Compute the answer by notifying a new learner of every acceptance.
    let question = question.with_answers(Paxos::INFO.variants, &["count-per-value", "decide-on-one"], |variant| {
        let notifications = acceptances.iter().map(|(node, accepted)| {
            (*node, PaxosMessage::Accepted { ballot: accepted.ballot, command: accepted.command })
        });
        match moment.handle(variant, &moment.new_node(), notifications).delivered.first() {
            Some(decided) => indexes_where(&options, |value| *value == moment.text(*decided)),
            None => vec![options.len() - 1],
        }
    });
    // An acceptor keeps only its last proposal.
    let shown_state = |node: NodeId| {
        let last = acceptances.iter().rfind(|(acceptor, _)| *acceptor == node);
        Some(acceptor_state(moment, None, last.map(|(_, proposal)| *proposal)))
    };
    Some(question.with_position(positions::acceptors(NodeId::all(NODES.into()).map(shown_state))))
}
