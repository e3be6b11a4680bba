//! Questions about Paxos, one for each role: acceptor, proposer and learner.

use super::moment::Moment;
use super::question::{Cell, Posed, Question, Row, Table, choices, distinct, those};
use super::run::{self, NODES, QUORUM, Run};
use super::{Kind, drawn, search};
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
        let cases = [Accept::Lower, Accept::Lower, Accept::Higher, Accept::Replaces];
        search(random, &cases, |random, case| play(random, &["Accept"], |moment| accept(moment, case)))
    },
};

pub const VALUE: Kind = Kind {
    id: "paxos-value",
    topic: topics::PAXOS.title,
    title: "Which value must you propose?",
    about: "You are a proposer, and promises arrive.",
    generate: |random| {
        let cases = [Value::TooFew, Value::Free, Value::OneReported, Value::Several, Value::Several, Value::Several];
        search(random, &cases, |random, case| play(random, &["Promise"], |moment| value(moment, case)))
    },
};

pub const CHOSEN: Kind = Kind {
    id: "paxos-chosen",
    topic: topics::PAXOS.title,
    title: "Is a value chosen?",
    about: "You see all that the acceptors have accepted.",
    generate: |random| {
        search(random, &[Chosen::InOneBallot, Chosen::AcrossBallots], |random, case| {
            let mut acceptances = Vec::new();
            play(random, &["Accept"], |moment| chosen(moment, case, &mut acceptances))
        })
    },
};

fn play(
    random: &mut Random,
    kinds: &'static [&'static str],
    ask: impl FnMut(&Moment<'_, Paxos>) -> Option<Posed>,
) -> Option<Posed> {
    let session = run::session(random, "paxos", NODES, json!({"network": run::network(40)}));
    Run::new(session, kinds, ask).unseat_leaders(random)
}

fn cell(moment: &Moment<'_, Paxos>, proposal: Proposal) -> Cell {
    Cell { colour: None, ..Cell::new(0, moment.text(proposal.command)).of_epoch("ballot", proposal.ballot.0) }
}

/// Returns the state of an acceptor for a position. `promised` is `None` if the question does not show it.
fn state(moment: &Moment<'_, Paxos>, promised: Option<u64>, accepted: Option<Proposal>) -> AcceptorState {
    drawn::acceptor(promised, accepted.map(|proposal| (proposal.ballot.0, moment.text(proposal.command))))
}

/// Returns a table with one value in each row.
fn values(counts: &'static str, rows: Vec<Row>) -> Table {
    Table { counts: "", columns: vec![counts.to_owned()], rows }
}

fn accepts(moment: &Moment<'_, Paxos>, variant: &str) -> bool {
    moment.react(variant).sent.iter().any(|message| matches!(message, PaxosMessage::Accepted { .. }))
}

#[derive(Clone, Copy, PartialEq)]
enum Accept {
    /// The ballot is below the promise.
    Lower,
    /// The acceptor has missed the Prepare of this ballot.
    Higher,
    /// The acceptor has accepted another value before.
    Replaces,
}

fn accept(moment: &Moment<'_, Paxos>, wanted: Accept) -> Option<Posed> {
    let PaxosMessage::Accept { ballot, command } = *moment.message else { return None };
    let (from, to, disk) = (moment.from, moment.to, moment.disk().filter(|disk| disk.decided.is_none())?);
    let (number, promised) = (ballot.0, disk.promised.0);
    let other = disk.accepted.filter(|accepted| moment.text(accepted.command) != moment.text(command));
    let (case, why) = if number < promised {
        (Accept::Lower, format!("{to} has promised ballot {promised}, so it accepts nothing in a lower ballot."))
    } else if let Some(other) = other {
        let why = format!(
            "Ballot {number} is not below the promise, and only the promise counts. Having accepted {} does not bind \
             an acceptor: it is the proposer that has to protect a chosen value.",
            moment.text(other.command)
        );
        (Accept::Replaces, why)
    } else {
        let why = format!(
            "A promise forbids only lower ballots. {to} accepts ballot {number} although it never promised it, and \
             raises its promise to {number}."
        );
        (number > promised && promised > 0).then_some((Accept::Higher, why))?
    };
    if case != wanted || from == to {
        return None;
    }
    let acceptor = Row::new(to, disk.accepted.map(|proposal| cell(moment, proposal))).fact("promised ballot", promised);
    let request = Row::new("Accept", [cell(moment, Proposal { ballot, command })]).fact("from", from);
    let before = if disk.accepted.is_some() { "the value shown" } else { "no value" };
    let question = Question {
        ask: format!("Does {to} accept {}?", moment.text(command)),
        given: format!("You are the Paxos acceptor {to}, and have accepted {before} so far. A proposal arrives."),
        table: values("value", vec![acceptor, request]),
        choices: choices(["It accepts", "It refuses"]),
        why,
        handled: true,
        ..Question::default()
    };
    let question =
        question.answered_by(Paxos::INFO.variants, &[], |variant| vec![usize::from(!accepts(moment, variant))]);
    let shown = |node: NodeId| (node == to).then(|| state(moment, Some(promised), disk.accepted));
    Some(question.drawing(drawn::acceptors(NodeId::all(NODES.into()).map(shown))))
}

#[derive(Clone, Copy, PartialEq)]
enum Value {
    TooFew,
    Free,
    OneReported,
    Several,
}

fn value(moment: &Moment<'_, Paxos>, wanted: Value) -> Option<Posed> {
    let PaxosMessage::Promise { ballot, .. } = *moment.message else { return None };
    let (to, own) = (moment.to, moment.text(moment.disk()?.proposal?));
    let promises = moment.received(|message| match *message {
        PaxosMessage::Promise { ballot: promised, accepted } if promised == ballot => Some(accepted),
        _ => None,
    });
    let (epoch, have) = moment.collects()?;
    if epoch != ballot.0 || have.len() + 1 != promises.len() || !(2..=QUORUM).contains(&promises.len()) {
        return None;
    }
    let proposals = || promises.iter().filter_map(|(_, accepted)| *accepted);
    let reported = distinct(proposals().map(|proposal| moment.text(proposal.command)));
    let case = match reported.len() {
        1.. if promises.len() < QUORUM => Value::TooFew,
        0 if promises.len() == QUORUM => Value::Free,
        1 if reported[0] != own => Value::OneReported,
        2.. => Value::Several,
        _ => return None,
    };
    if case != wanted {
        return None;
    }
    let highest = proposals().max().map(|proposal| (moment.text(proposal.command), proposal.ballot.0));
    let why = match (case, highest) {
        (Value::TooFew, _) => {
            "Two promises are no quorum of five. The other three acceptors may have chosen another value.".to_owned()
        }
        (_, None) => format!(
            "A quorum has promised, and reports no value. So no lower ballot has chosen one or ever will, and {to} \
             is free to propose its own."
        ),
        (Value::Several, Some((value, number))) => format!(
            "Of the reported ballots, {number} is the highest, so {to} must propose {value}. Neither the number of \
             reports nor their order matters: if a lower ballot has chosen a value, ballot {number} carries it."
        ),
        (_, Some((value, number))) => format!(
            "A promise reports {value} from ballot {number}, and none reports another value. {to} cannot rule out \
             that {value} is chosen, so it must give up {own}."
        ),
    };
    let row = |(node, accepted): &(NodeId, Option<Proposal>)| {
        let row = Row::new(format!("Promise of {node}"), accepted.map(|proposal| cell(moment, proposal)));
        if accepted.is_some() { row } else { row.fact("accepted", "nothing") }
    };
    let proposer = Row::new(to, []).fact("ballot", ballot.0).fact("own value", &own);
    let mut offered = distinct(reported.iter().cloned().chain([own]));
    offered.push("None yet".to_owned());
    let question = Question {
        ask: format!("Which value does {to} propose now?"),
        given: format!(
            "You are the Paxos proposer {to}, and there are five acceptors. These are all promises for your ballot so \
             far. Each reports what its sender has accepted last, if anything."
        ),
        table: values("accepted", [proposer].into_iter().chain(promises.iter().map(row)).collect()),
        choices: offered.clone(),
        why,
        handled: true,
        ..Question::default()
    };
    let question = question.answered_by(Paxos::INFO.variants, &["any-value", "own-value"], |variant| {
        let proposed = moment.react(variant).sent.into_iter().find_map(|message| match message {
            PaxosMessage::Accept { command, .. } => Some(moment.text(command)),
            _ => None,
        });
        proposed.map_or(vec![offered.len() - 1], |proposed| those(&offered, |value| *value == proposed))
    });
    let shown = |node: NodeId| {
        let (_, accepted) = promises.iter().find(|(sender, _)| *sender == node)?;
        Some(state(moment, Some(ballot.0), *accepted))
    };
    Some(question.drawing(drawn::acceptors(NodeId::all(NODES.into()).map(shown))))
}

#[derive(Clone, Copy, PartialEq)]
enum Chosen {
    InOneBallot,
    /// A majority has accepted one value, but in different ballots.
    AcrossBallots,
}

fn chosen(moment: &Moment<'_, Paxos>, wanted: Chosen, acceptances: &mut Vec<(NodeId, Proposal)>) -> Option<Posed> {
    let PaxosMessage::Accept { ballot, command } = *moment.message else { return None };
    let newest = (moment.to, Proposal { ballot, command });
    if acceptances.contains(&newest) || !accepts(moment, "correct") {
        return None;
    }
    acceptances.push(newest);
    let ballots = distinct(acceptances.iter().map(|(_, proposal)| proposal.ballot));
    let mut offered = distinct(acceptances.iter().map(|(_, proposal)| moment.text(proposal.command)));
    let acceptors = |of: &dyn Fn(&Proposal) -> bool| {
        distinct(acceptances.iter().filter(|(_, proposal)| of(proposal)).map(|(node, _)| *node))
    };
    let quorum = ballots.iter().map(|ballot| (*ballot, acceptors(&|accepted| accepted.ballot == *ballot)));
    let quorum = quorum.into_iter().find(|(_, nodes)| nodes.len() >= QUORUM);
    let scattered = acceptors(&|accepted| accepted.command == command);
    let (case, why) = match quorum {
        Some((ballot, nodes)) if offered.len() > 1 => {
            let (nodes, number) = (english::and(nodes), ballot.0);
            let why = format!(
                "{nodes} have accepted the same ballot, {number}, and they are a quorum. Its value is chosen from that \
                 moment on, whether or not any node knows it."
            );
            (Chosen::InOneBallot, why)
        }
        None if scattered.len() >= QUORUM => {
            let why = format!(
                "{} have accepted {}, but in different ballots. A value is chosen only when a quorum accepts it in \
                 one ballot.",
                english::and(scattered),
                moment.text(command)
            );
            (Chosen::AcrossBallots, why)
        }
        _ => return None,
    };
    if case != wanted || ballots.len() > MAX_TALLIES.min(4) {
        return None;
    }
    let row = |node: NodeId| {
        let cell = |(column, ballot): (usize, &_)| {
            let (_, proposal) = acceptances.iter().find(|(by, accepted)| *by == node && accepted.ballot == *ballot)?;
            Some(Cell::new(column, moment.text(proposal.command)))
        };
        Row::new(node, ballots.iter().enumerate().filter_map(cell))
    };
    offered.push("None yet".to_owned());
    let question = Question {
        ask: "Which value is chosen?".to_owned(),
        given: "The table shows every value that each of the five Paxos acceptors has accepted so far, by ballot."
            .to_owned(),
        table: Table {
            counts: "ballot",
            columns: choices(ballots.iter().map(|ballot| ballot.0)),
            rows: NodeId::all(NODES.into()).map(row).collect(),
        },
        choices: offered.clone(),
        why,
        ..Question::default()
    };
    // A learner that hears of every acceptance gives the answer.
    let question = question.answered_by(Paxos::INFO.variants, &["count-per-value", "decide-on-one"], |variant| {
        let news = acceptances.iter().map(|(node, accepted)| {
            (*node, PaxosMessage::Accepted { ballot: accepted.ballot, command: accepted.command })
        });
        match moment.handle(variant, &moment.new_node(), news).delivered.first() {
            Some(decided) => those(&offered, |value| *value == moment.text(*decided)),
            None => vec![offered.len() - 1],
        }
    });
    // An acceptor keeps only its last proposal.
    let shown = |node: NodeId| {
        let last = acceptances.iter().rfind(|(by, _)| *by == node);
        Some(state(moment, None, last.map(|(_, proposal)| *proposal)))
    };
    Some(question.drawing(drawn::acceptors(NodeId::all(NODES.into()).map(shown))))
}
