//! Checks the cells, counts and captions of the protocol-specific pictures against the run's messages and deliveries.

use crate::claims::Checked;
use crate::claims::letters::{SentMessage, replay};
use consensus_protocols::protocol::{Command, NodeId, NodeSet};
use consensus_simulation::simulation::{EventKind, MessageStatus};
use consensus_views::colour::Label;
use consensus_views::protocols::ben_or::votes::{Reason, Votes};
use consensus_views::protocols::broadcast::orders::Orders;
use consensus_views::protocols::floodset::known_values::Knowledge;
use consensus_views::protocols::paxos::attempts::{Attempts, shows_decision};
use consensus_views::protocols::picture::Picture;
use std::collections::{BTreeMap, BTreeSet};
use test_support::ensure;
use test_support::visitor::Moment;
use test_support::witness::{is_named, quorum_among};

pub(super) fn check(moment: &Moment<'_>) -> Checked {
    if let (Picture::Attempts(attempts), "correct") = (&*moment.view.picture, moment.world.scenario().variant) {
        decided_if_chosen(attempts)?;
    }
    match &*moment.view.picture {
        _ if moment.view.cluster.perspective.is_some() || moment.has_broken_rules() => Ok(()),
        Picture::Lists => Ok(()),
        Picture::Attempts(attempts) => ballots(attempts, moment),
        Picture::Knowledge(knowledge) => sets(knowledge, moment),
        Picture::Votes(votes) => reports(votes, moment),
        Picture::Orders(orders) => deliveries(orders, moment),
    }
}

fn text(label: &Option<Label>) -> Option<String> {
    label.as_ref().map(|label| label.text.to_string())
}

fn decision(moment: &Moment<'_>, node: NodeId) -> Option<String> {
    moment.witness.order(node).first().map(|command| moment.world.values().show(command.value))
}

fn decisions(shown: &[Option<Label>], moment: &Moment<'_>) -> Checked {
    for node in moment.witness.all.iter() {
        ensure!(
            text(&shown[node.index()]) == decision(moment, node),
            "{node} has decided {:?}",
            decision(moment, node)
        );
    }
    Ok(())
}

/// Checks the promises, acceptances and proposal shown for each Paxos ballot.
fn ballots(attempts: &Attempts, moment: &Moment<'_>) -> Checked {
    let (sent_messages, all) = (replay(moment, |_| {}), moment.witness.all);
    let quorum = quorum_among(moment.world, all.len());
    let begun: BTreeSet<u64> = sent_messages
        .iter()
        .filter(|message| message.kind == "Prepare")
        .map(|message| message.contents.epoch)
        .collect();
    ensure!(attempts.count == begun.len(), "the ballots are {begun:?}, not {}", attempts.count);
    for attempt in attempts.shown() {
        let ballot = attempt.ballot;
        let of_kind = |kind: &'static str| {
            sent_messages.iter().filter(move |message| message.kind == kind && message.contents.epoch == ballot)
        };
        ensure!(
            of_kind("Prepare").any(|message| message.record.from == attempt.proposer),
            "another node began ballot {ballot}"
        );
        let proposed = of_kind("Accept").next().map(|message| message.values[0].clone());
        ensure!(text(&attempt.proposes) == proposed, "ballot {ballot} proposes {proposed:?}");
        let accepted: NodeSet = of_kind("Accepted").map(|message| message.record.from).collect();
        ensure!(attempt.accepted == accepted.len(), "{accepted:?} accepted in ballot {ballot}");
        ensure!(attempt.chosen == (accepted.len() >= quorum));
        for (node, acceptor) in all.iter().zip(&attempt.acceptors) {
            ensure!(acceptor.accepted.is_some() == accepted.contains(node), "{node} in ballot {ballot}");
            ensure!(acceptor.knows == (proposed.is_some() && decision(moment, node) == proposed), "{node}'s decision");
            let had = acceptor.had.as_ref().map(|(value, _)| value.text.to_string());
            match of_kind("Promise").find(|message| message.record.from == node) {
                Some(promise) => {
                    ensure!(
                        acceptor.promised && had.as_ref() == promise.values.first(),
                        "{node} had {:?}",
                        promise.values
                    )
                }
                None => ensure!(!acceptor.promised || lost_at_once(moment, node, attempt.proposer), "{node} promised"),
            }
        }
        let mut promises: Vec<&SentMessage> = of_kind("Promise").filter(|message| message.arrived()).collect();
        promises.sort_by_key(|message| message.record.ended);
        let mut heard = NodeSet::default();
        for promise in promises {
            if heard.len() < quorum {
                heard.insert(promise.record.from);
            }
        }
        ensure!(proposed.is_none() || attempt.heard() == heard, "the proposer of ballot {ballot} heard {heard:?}");
    }
    Ok(())
}

/// Neither one node's view nor folded ballots may suggest that correct Paxos decides without a quorum.
fn decided_if_chosen(attempts: &Attempts) -> Checked {
    for attempt in attempts.shown().filter(|attempt| !attempt.chosen) {
        let shown = attempt.acceptors.iter().any(|acceptor| shows_decision(acceptor, attempt, attempts));
        ensure!(!shown, "ballot {} shows a decision without a quorum", attempt.ballot);
    }
    Ok(())
}

fn lost_at_once(moment: &Moment<'_>, from: NodeId, to: NodeId) -> bool {
    let mut messages = moment.world.trace().messages.iter();
    messages.any(|message| (message.from, message.to, message.status) == (from, to, MessageStatus::LostAtOnce))
}

/// Checks the value that each Ben-Or node reports in each round, and the reason for its next value.
fn reports(votes: &Votes, moment: &Moment<'_>) -> Checked {
    decisions(&votes.decisions, moment)?;
    // By node and round: the arrivals in that round since the node's last start. The last one ends the round.
    let mut arrivals: BTreeMap<(NodeId, u64), Vec<u32>> = BTreeMap::new();
    let mut rounds = vec![0; moment.witness.all.len()];
    let sent_messages = replay(moment, |world| {
        let event = world.trace().events.last().unwrap();
        let Some(summary) = world.cluster().summary(event.node) else { return };
        let before = std::mem::replace(&mut rounds[event.node.index()], summary.epoch);
        match event.kind {
            EventKind::Start => _ = arrivals.remove(&(event.node, summary.epoch)),
            EventKind::Arrive => arrivals.entry((event.node, before)).or_default().push(world.events() - 1),
            _ => {}
        }
    });
    for (column, (round, tally)) in votes.rounds.iter().enumerate() {
        let mut reported = [0, 0];
        for node in moment.witness.all.iter() {
            let is_own_report = |message: &&SentMessage| message.kind == "Report" && message.record.from == node;
            let report = sent_messages.iter().filter(is_own_report).find(|message| message.contents.epoch == *round);
            let vote = votes.votes[node.index()][column].as_ref();
            let value = report.map(|message| message.values[0].as_str());
            ensure!(vote.map(|label| &*label.value.text) == value, "{node} reported {value:?} in round {round}");
            let Some(vote) = vote else { continue };
            reported[usize::from(value == Some("1"))] += 1;
            let next = sent_messages.iter().filter(is_own_report).find(|message| message.contents.epoch > *round);
            // An estimate that was lost with the disk has no successor.
            let survives_until = |next: &&SentMessage| {
                let between = report.map_or(0, |report| report.record.sent)..next.record.sent;
                let mut events = between.map(|event| moment.world.trace().events[event as usize]);
                !events.any(|event| event.kind == EventKind::Wipe && event.node == node)
            };
            let next = next.filter(survives_until);
            ensure!(text(&vote.becomes) == next.map(|message| message.values[0].clone()), "{node} after round {round}");
            let Some(reason) = vote.next else { continue };
            let message = |event: &u32| sent_messages.iter().find(|message| message.record.ended == *event).unwrap();
            let received: Vec<&SentMessage> = arrivals[&(node, *round)].iter().map(message).collect();
            let for_a_value = |message: &&SentMessage| {
                message.kind == "Proposal" && message.contents.epoch == *round && !message.values.is_empty()
            };
            let actual = match received.last().unwrap().kind {
                "Report" => Reason::Joined,
                // This variant tosses a coin although it has received a proposal.
                _ if moment.world.scenario().variant == "adopt-late" => Reason::Coin,
                _ if received.iter().any(for_a_value) => Reason::Majority,
                _ => Reason::Coin,
            };
            ensure!(reason == actual, "{node} left round {round} by {actual:?}");
        }
        ensure!(*tally == reported, "round {round} has the reports {reported:?}");
    }
    Ok(())
}

/// Checks the values that each FloodSet node knows in each round, and the reason why a value was hidden.
fn sets(knowledge: &Knowledge, moment: &Moment<'_>) -> Checked {
    decisions(&knowledge.decisions, moment)?;
    // By node and round: its last set in that round, and the event that ended the round.
    let mut sets: BTreeMap<(NodeId, u64), (BTreeSet<String>, u32)> = BTreeMap::new();
    let mut rounds = vec![0; moment.witness.all.len()];
    let sent_messages = replay(moment, |world| {
        let node = world.trace().events.last().unwrap().node;
        let Some(summary) = world.cluster().summary(node).filter(|summary| summary.role != "stopped") else { return };
        let variables = world.cluster().variables(node, &|value| world.values().show(value));
        let set = variables.iter().find(|variable| variable.name == "W").unwrap().value.trim_matches(['{', '}']);
        let set = set.split(", ").filter(|value| !value.is_empty()).map(str::to_owned).collect();
        let before = std::mem::replace(&mut rounds[node.index()], summary.epoch);
        if before != summary.epoch
            && let Some((_, ended)) = sets.get_mut(&(node, before))
        {
            *ended = world.events();
        }
        sets.insert((node, summary.epoch), (set, u32::MAX));
    });
    for node in moment.witness.all.iter() {
        let mut before = BTreeSet::new();
        for round in &knowledge.rounds {
            let Some(known) = &round.known[node.index()] else {
                let idle = decision(moment, node).is_some() || moment.witness.crashed.contains(node);
                ensure!(idle || round.behind.contains(node), "{node} has an empty cell in round {}", round.number);
                continue;
            };
            let shown = knowledge.values.iter().zip(known).filter(|(_, known)| **known);
            let shown: BTreeSet<String> = shown.map(|(value, _)| value.text.to_string()).collect();
            ensure!(shown.is_superset(&before), "{node} loses a value in round {}", round.number);
            let actual = sets.get(&(node, round.number)).map(|(set, _)| set);
            ensure!(round.number == 0 || Some(&shown) == actual, "{node} has {actual:?} in round {}", round.number);
            before = shown;
        }
    }
    let carries = |value: usize, from: NodeId, to: NodeId| {
        let value = knowledge.values[value].text.to_string();
        sent_messages.iter().filter(move |message| {
            (message.record.from, message.record.to) == (from, to) && message.values.contains(&value)
        })
    };
    for (value, step) in knowledge.hidden.iter().flat_map(|(value, steps)| steps.iter().map(move |step| (*value, step)))
    {
        ensure!(carries(value, step.from, step.to).any(SentMessage::arrived), "no message took {step:?}");
    }
    let Some(hidden) = &knowledge.concealment else { return Ok(()) };
    let (value, to) = (knowledge.values[hidden.value].text.to_string(), hidden.from);
    ensure!(!sets[&(to, hidden.rounds)].0.contains(&value), "{to} had it in time: {hidden:?}");
    ensure!(sets[&(to, rounds[to.index()])].0.contains(&value) == hidden.revealed, "{hidden:?}");
    let causes = hidden.crashed.len() + hidden.late.len() + hidden.lost.len();
    ensure!(causes > 0 || moment.world.scenario().variant != "correct", "no cause: {hidden:?}");
    for from in hidden.crashed.iter() {
        let had = sets.iter().any(|((node, _), (set, _))| *node == from && set.contains(&value));
        ensure!(had && moment.witness.crashed.contains(from), "{from}: {hidden:?}");
        ensure!(carries(hidden.value, from, to).next().is_none(), "{from} did send it: {hidden:?}");
    }
    for from in hidden.lost.iter() {
        let lost = carries(hidden.value, from, to).any(|message| message.record.status == MessageStatus::Lost);
        ensure!(lost || lost_at_once(moment, from, to), "{from} lost nothing: {hidden:?}");
    }
    for from in hidden.late.iter() {
        let first = carries(hidden.value, from, to).next();
        let slow = first
            .map_or(!moment.witness.crashed.contains(from), |message| message.record.status != MessageStatus::Lost);
        ensure!(slow, "{from} was not late: {hidden:?}");
    }
    Ok(())
}

/// Checks the delivery counts and orders of a broadcast.
fn deliveries(orders: &Orders, moment: &Moment<'_>) -> Checked {
    let witness = moment.witness;
    let lists: Vec<Vec<Command>> = witness.all.iter().map(|node| witness.list(node)).collect();
    let all: BTreeSet<Command> = lists.iter().flatten().copied().collect();
    ensure!(orders.total == all.len(), "{} messages were delivered", all.len());
    for (sequence, list) in orders.sequences.iter().zip(&lists) {
        ensure!((sequence.delivered, sequence.missing) == (list.len(), all.len() - list.len()));
    }
    let shared = |one: &[Command], with: &[&Vec<Command>]| -> Vec<Command> {
        one.iter().copied().filter(|command| with.iter().all(|other| other.contains(command))).collect()
    };
    let up: Vec<&Vec<Command>> = witness.up.iter().map(|node| &lists[node.index()]).collect();
    let different: BTreeSet<Vec<Command>> = up.iter().map(|list| shared(list, &up)).collect();
    ensure!(orders.orders == different.len(), "there are {} orders", different.len());
    ensure!(orders.common == different.first().map_or(0, Vec::len));
    let Some(inversion) = &orders.inversion else {
        let agree = lists.iter().all(|one| lists.iter().all(|other| shared(one, &[other]) == shared(other, &[one])));
        ensure!(agree, "two nodes disagree about the order");
        return Ok(());
    };
    let [one, other] = inversion.nodes.map(|node| {
        let index_of = |label: &Label| {
            // “1” can be short for “x + 1”, unless it is a message itself.
            let list = &lists[node.index()];
            let exact = list.iter().position(|command| moment.world.values().show(command.value) == *label.text);
            exact.or_else(|| list.iter().position(|command| is_named(moment.world, *command, &label.text)))
        };
        index_of(&inversion.messages[0]).zip(index_of(&inversion.messages[1])).map(|(first, second)| first < second)
    });
    ensure!((one, other) == (Some(true), Some(false)), "no such inversion: {inversion:?}");
    Ok(())
}
