//! Checks the claim of a beat (a narrated step) against a replay of the run, and that no crash, restart or election is
//! left out of the narration.

use crate::beats::reasons;
use crate::beats::witness::Witness;
use consensus_narration::beats::{Answer, Beat, BeatClaim, Fate, Fault, Fold, Reason, Silence, Tally};
use consensus_protocols::protocol::{Command, LeaderModel, NodeId, NodeRole, NodeSet, Problem, Purpose, Wait};
use consensus_protocols::protocols::registry;
use consensus_simulation::properties::Status;
use consensus_simulation::simulation::{EventKind, MessageStatus, MilestoneKind, World};
use std::collections::BTreeSet;
use test_support::ensure;
use test_support::witness::quorum_among;

pub(super) type Checked = Result<(), String>;

/// Checks what holds for every beat: it follows the previous one, shows something new, and is a proper sentence.
pub(super) fn form(beat: &Beat, previous: Option<&Beat>, start: u32) -> Checked {
    ensure!(beat.events.start == start && beat.events.end >= start);
    ensure!(previous.is_none_or(|last| last.sentence != beat.sentence
        || last.messages != beat.messages
        || !beat.events.is_empty()));
    ensure!(!beat.name.is_empty() && beat.name.chars().count() <= 60);
    ensure!(beat.sentence.ends_with('.'));
    let text = format!("{} {}", beat.title(), beat.sentence);
    ensure!(
        ["{", "  ", " .", " ,", "..", "none"].iter().all(|flaw| !text.contains(flaw))
            || matches!(beat.claim, BeatClaim::Violated { .. })
    );
    Ok(())
}

/// Checks the messages and the claim of a beat against the run.
pub(super) fn claim(witness: &Witness, beat: &Beat) -> Checked {
    let (end, last) = (beat.events.end, beat.events.end.saturating_sub(1));
    let world = &witness.worlds[end as usize];
    for message in &beat.messages {
        let record = world.trace().messages[message.id as usize];
        ensure!(
            (record.from, record.to, record.kind) == (message.from, message.to, message.kind)
                && record.from != record.to
        );
        ensure!((record.status == MessageStatus::InFlight) == (message.fate == Fate::InFlight));
        ensure!((record.status == MessageStatus::Arrived) == (message.fate == Fate::Arrived));
        ensure!(!message.label.is_empty());
    }
    let endpoints = |end: fn(&consensus_narration::beats::BeatMessage) -> NodeId| {
        beat.messages.iter().map(end).collect::<NodeSet>()
    };
    match &beat.claim {
        BeatClaim::Faults(faults) => faults.iter().try_for_each(|fault| check_fault(witness, fault, end))?,
        BeatClaim::Equivocates { nodes, audiences } => {
            ensure!(
                !nodes.is_empty()
                    && (*nodes, *audiences) == (world.byzantine_nodes(), world.byzantine_config().audiences)
            );
            ensure!(nodes.contains(witness.event(last).node) || nodes.contains(witness.event(last).peer));
        }
        BeatClaim::TimedOut { node, event, silence } => check_timeout(witness, *node, *event, *silence)?,
        BeatClaim::Sent { kind, from, to, epoch, joins, reason } => {
            if !joins && beat.sentence.contains("The stage shows only the messages to") {
                let sends = |node| {
                    witness.messages(end).any(|(message, contents)| {
                        (message.from, message.kind, contents.epoch) == (node, *kind, *epoch)
                    })
                };
                ensure!(
                    from.iter().all(sends)
                        && endpoints(|sent| sent.from).is_subset(*from)
                        && endpoints(|sent| sent.to).len() == 1
                );
            } else {
                ensure!((*from, *to) == (endpoints(|sent| sent.from), endpoints(|sent| sent.to)));
            }
            for message in &beat.messages {
                ensure!(message.kind == *kind && message.contents == witness.contents[&message.id]);
                ensure!(message.contents.epoch == *epoch);
                ensure!(!world.scenario().protocol.message_kinds()[usize::from(*kind)].heartbeat);
            }
            let first = world.trace().messages[beat.messages[0].id as usize];
            ensure!(
                !joins
                    || witness
                        .messages(first.sent)
                        .any(|(message, _)| message.kind == *kind && message.from != first.from)
            );
            check_rule_applied(witness, reason, *from)?;
            reasons::view_change(witness, beat, *epoch, *joins)?;
        }
        BeatClaim::Voted { votes } => reasons::votes(witness, beat, votes)?,
        BeatClaim::Answered { kind, asker, epoch, commands, answers, tally } => {
            ensure!(answers.len() == beat.messages.len() && endpoints(|sent| sent.to) == NodeSet::from_iter([*asker]));
            for (answer, message) in answers.iter().zip(&beat.messages) {
                let Answer { from, yes, reason, .. } = answer;
                let record = world.trace().messages[message.id as usize];
                ensure!(record.from == *from && *yes == (witness.contents[&message.id].purpose != Purpose::Refuse));
                let asked = |arrival: &consensus_simulation::simulation::Event| {
                    (arrival.peer, arrival.aux) == (*asker, *kind)
                        && witness.contents.get(&arrival.data).is_none_or(|carried| carried.epoch == *epoch)
                };
                ensure!(witness.arrivals(*from, record.sent + 1).any(|arrival| asked(&arrival)));
                check_rule_applied(witness, reason, NodeSet::from_iter([*from]))?;
                let acknowledges =
                    *yes && message.contents.purpose == Purpose::Stored && beat.sentence.contains("acknowledge");
                if acknowledges && world.scenario().variant == "correct" && !beat.sentence.contains("the entries") {
                    ensure!(commands.iter().all(|command| has_ever_stored(witness, *from, *command, end)));
                }
            }
            tally.map_or(Ok(()), |tally| check_tally(witness, beat, tally))?;
        }
        BeatClaim::Leads { node, epoch, elected, ended, reason } => {
            let leads = world.leadership(*node).is_some_and(|leadership| leadership.epoch == *epoch);
            if *ended {
                ensure!(
                    world.leaderships().iter().any(|leadership| (leadership.node, leadership.epoch) == (*node, *epoch))
                );
                ensure!(witness.event(last).kind == EventKind::Write);
                ensure!(!leads || world.cluster().summary(*node).is_some_and(|summary| !summary.leads));
            } else {
                ensure!(leads);
            }
            let answered: NodeSet = witness.arrivals(*node, end).map(|arrival| arrival.peer).chain([*node]).collect();
            ensure!(
                !elected
                    || answered.len()
                        >= quorum_among(world, world.members().len()).min(world.scenario().nodes as usize / 2)
            );
            check_rule_applied(witness, reason, NodeSet::from_iter([*node]))?;
        }
        BeatClaim::StepsDown { node, reason } => {
            let leads = |world: &World| world.cluster().summary(*node).map(|summary| summary.leads);
            let (before, after) = witness.around(last);
            ensure!((leads(before), leads(after)) == (Some(true), Some(false)));
            check_rule_applied(witness, reason, NodeSet::from_iter([*node]))?;
        }
        BeatClaim::Committed { node, commands, stored } => {
            let (before, after) = witness.around(last);
            ensure!(after.max_delivered_index() > before.max_delivered_index() && !commands.is_empty());
            for command in commands {
                let mut delivered =
                    after.application(*node).delivered.iter().rev().take_while(|delivery| delivery.event == last);
                ensure!(delivered.any(|delivery| delivery.command == *command
                    && delivery.applied
                    && delivery.position > before.max_delivered_index()));
                let holders = all_nodes(world).filter(|node| has_ever_stored(witness, *node, *command, end)).count();
                ensure!(
                    !stored
                        || holders
                            >= quorum_among(world, before.members().len().min(after.members().len()))
                                .saturating_sub(usize::from(world.members().len() != all_nodes(world).count()))
                );
            }
        }
        BeatClaim::Delivered { nodes, command, before, reason } => {
            let has_delivered = |node: NodeId, end: u32| {
                let delivers = |number: &u32| {
                    witness
                        .around(*number)
                        .1
                        .application(node)
                        .delivered
                        .last()
                        .is_some_and(|delivery| delivery.event == *number)
                };
                let delivered = |number: u32| {
                    witness
                        .around(number)
                        .1
                        .application(node)
                        .delivered
                        .iter()
                        .any(|delivery| delivery.command.value == command.value)
                };
                (0..end).filter(delivers).any(delivered)
            };
            ensure!(nodes.iter().all(|node| has_delivered(node, end)));
            let decides = world.scenario().protocol.problem == Problem::Consensus;
            ensure!(!(decides && *before) || all_nodes(world).any(|node| has_delivered(node, last)));
            check_rule_applied(witness, reason, *nodes)?;
        }
        BeatClaim::Applied { nodes, reason } => {
            check_rule_applied(witness, &Some(reason.clone()), *nodes)?;
            let applies = |node: NodeId, number: u32| {
                witness.event(number).node == node
                    && witness
                        .explain(number)
                        .is_some_and(|step| step.reasons.iter().any(|given| given.rule.name == reason.rule))
            };
            for node in nodes.iter() {
                // A node may have applied the rule earlier than the node whose disk write finished first.
                let last = (0..end).rev().find(|number| applies(node, *number)).ok_or("it has not applied the rule")?;
                if world.scenario().protocol.id == "ben-or" {
                    let earlier = (0..last).rev().filter(|number| applies(node, *number));
                    // Meanwhile, it may have applied the rule in one more round.
                    let checked = reasons::estimate(witness, beat, reason, last);
                    let fits = |number| reasons::estimate(witness, beat, reason, number).is_ok();
                    let waits = witness.worlds[end as usize].writing(node) || witness.around(last).0.writing(node);
                    if !(waits && earlier.filter(|at| *at >= reason.event).any(fits)) {
                        checked?;
                    }
                } else {
                    ensure!(last >= reason.event);
                }
            }
        }
        BeatClaim::Removed { nodes, commands } => {
            let removed: Vec<(NodeId, Command)> = (0..end).flat_map(|number| removals(witness, number)).collect();
            ensure!(nodes.iter().all(|node| removed.iter().any(|(at, gone)| *at == node && commands.contains(gone))));
            ensure!(
                commands.iter().all(|command| removed.iter().any(|(at, gone)| nodes.contains(*at) && gone == command))
            );
        }
        BeatClaim::CaughtUp { nodes } => {
            let catches_up = |node: NodeId, number: u32| {
                let after = witness.around(number).1;
                let last = after.cluster().summary(node).map_or(0, |summary| summary.last);
                witness.event(number).node == node && last >= after.max_delivered_index()
            };
            ensure!(nodes.iter().all(|node| (0..end).any(|number| catches_up(node, number))));
        }
        BeatClaim::Recovered { node } => {
            let (before, after) = witness.around(last);
            ensure!(before.cluster().recovering(*node) && after.recovered().contains(*node));
        }
        BeatClaim::Violated { property, .. } => {
            let is_new_violation = |status: &Status| matches!(status, Status::Violated { event, .. } if *event == last);
            ensure!(world.properties(None).iter().any(
                |checked_property| checked_property.name == *property && is_new_violation(&checked_property.status)
            ));
        }
        BeatClaim::Lost => {
            ensure!(beat.messages.iter().any(|message| world.trace().messages[message.id as usize].ended <= last))
        }
        BeatClaim::Folded(fold) => check_fold(witness, beat, fold)?,
        BeatClaim::Ended => {
            let mut world = world.clone();
            ensure!(world.next_at().is_none() || !world.step());
        }
    }
    Ok(())
}

/// Checks that the beats report every crash and restart, and every new leader of a log.
pub(super) fn omissions(witness: &Witness, beats: &[Beat]) -> Checked {
    let (Some(first), Some(last)) = (beats.first(), beats.last()) else { return Ok(()) };
    let world = witness.last();
    for milestone in world
        .trace()
        .milestones
        .iter()
        .filter(|milestone| (first.events.start..last.events.end).contains(&milestone.event))
    {
        let reports = |beat: &Beat| match &beat.claim {
            BeatClaim::Faults(faults) => faults.iter().any(|fault| fault.number == milestone.event),
            BeatClaim::Leads { node, epoch, .. } => {
                (milestone.node, milestone.kind) == (*node, MilestoneKind::Elected { epoch: *epoch })
            }
            BeatClaim::Folded(fold) => beat.events.contains(&milestone.event) && fold.leaders.contains(&milestone.node),
            _ => false,
        };
        let matters = match milestone.kind {
            MilestoneKind::Elected { .. } => world.scenario().protocol.problem == Problem::Replication,
            MilestoneKind::Fault => matches!(witness.event(milestone.event).kind, EventKind::Crash | EventKind::Start),
            _ => false,
        };
        if matters && !beats.iter().any(reports) {
            return Err(format!("no beat tells of {milestone:?}"));
        }
    }
    Ok(())
}

fn all_nodes(world: &World) -> impl Iterator<Item = NodeId> + Clone + use<> {
    NodeId::all(world.scenario().nodes.into())
}

fn check_fault(witness: &Witness, Fault { number, event, led, sides, .. }: &Fault, end: u32) -> Checked {
    ensure!(*number < end && witness.event(*number) == *event);
    let (before, after) = witness.around(*number);
    ensure!(*led == before.cluster().summary(event.node).is_some_and(|summary| summary.leads));
    let apart = |a: &NodeSet, b: &NodeSet| a == b || a.iter().all(|a| b.iter().all(|b| after.network().blocked(a, b)));
    ensure!(sides.iter().all(|a| sides.iter().all(|b| apart(a, b))));
    Ok(())
}

fn check_timeout(witness: &Witness, node: NodeId, number: u32, silence: Silence) -> Checked {
    let (event, (before, after)) = (witness.event(number), witness.around(number));
    ensure!(event.kind == EventKind::Fire && event.node == node);
    let summary = before.cluster().summary(node).unwrap();
    match silence {
        Silence::Leader { leader, for_us, up } => {
            ensure!(summary.leader == Some(leader) && leader != node);
            ensure!(up == after.up().contains(leader) || after.writing(node));
            let heard = witness.arrivals(node, number).find(|arrival| arrival.peer == leader);
            ensure!(for_us.is_none_or(|us| heard.is_some_and(|arrival| arrival.at + us == event.at)));
        }
        Silence::Unsynchronized { leader } => {
            let variables = before.cluster().variables(node, &|_| String::new());
            ensure!(summary.leader == Some(leader) && leader != node);
            ensure!(variables.iter().any(|variable| variable.name == "phase" && variable.value != "Broadcast"));
        }
        Silence::Unexecuted { leader } => {
            let variables = before.cluster().variables(node, &|_| "x".to_owned());
            let waits = variables
                .iter()
                .any(|variable| ["pending", "accepted"].contains(&variable.name) && variable.value != "{}");
            // A command is executed only once the disk has it.
            let waits = waits || before.application(node).position < summary.committed;
            ensure!(
                before.byzantine_nodes().contains(node) || summary.leader == Some(leader) && leader != node && waits
            );
        }
        Silence::Election => ensure!(before.cluster().role(node) != Some(NodeRole::Follower) && !summary.leads),
        Silence::SecondTwin => ensure!(after.byzantine_nodes().contains(node)),
        Silence::OwnQuorum => ensure!(summary.leads),
        Silence::Unknown if before.scenario().protocol.problem == Problem::Replication => {
            ensure!(summary.leader.is_none_or(|leader| leader == node));
        }
        Silence::Unknown => ensure!(before.application(node).delivered.is_empty()),
    }
    Ok(())
}

/// Checks that one of `nodes` has applied the rule.
fn check_rule_applied(witness: &Witness, reason: &Option<Reason>, nodes: NodeSet) -> Checked {
    let Some(Reason { event, rule, .. }) = reason else { return Ok(()) };
    ensure!(nodes.contains(witness.event(*event).node));
    ensure!(witness.explain(*event).is_some_and(|step| step.reasons.iter().any(|reason| reason.rule.name == *rule)));
    Ok(())
}

/// Checks that each node in a tally has sent a positive reply, and that the tally of an election omits only lost
/// replies.
fn check_tally(witness: &Witness, beat: &Beat, Tally { have, need, .. }: Tally) -> Checked {
    let BeatClaim::Answered { kind, asker, epoch, commands, .. } = &beat.claim else { unreachable!() };
    let (end, world) = (beat.events.end, &witness.worlds[beat.events.end as usize]);
    let sizes = [world.members().len(), world.scenario().nodes.into()];
    if registry::find(world.scenario().protocol.id).is_none() {
        ensure!(need <= sizes[1] && have.len() <= beat.messages.len() + 1);
        return Ok(());
    }
    ensure!((quorum_among(world, sizes[0].saturating_sub(1))..=quorum_among(world, sizes[1])).contains(&need));
    ensure!(
        sizes[0] != sizes[1]
            || world.scenario().variant != "correct"
            || need == quorum_among(world, sizes[0])
            || world.scenario().protocol.id == "raft"
    );
    let name = world.scenario().protocol.message_kinds()[usize::from(*kind)].name;
    let granting_sender = |(record, contents): (
        consensus_simulation::simulation::MessageRecord,
        &consensus_protocols::protocol::Contents,
    )| {
        let is_yes =
            record.to == *asker && record.kind == kind + 1 && record.positive && contents.purpose != Purpose::Refuse;
        (is_yes
            && (contents.epoch == *epoch
                || contents.epoch == 0
                || !matches!(name, "RequestVote" | "Prepare" | "Accept")))
        .then_some(record.from)
    };
    let said_yes: NodeSet = witness.messages(end).filter_map(granting_sender).collect();
    let others = |nodes: NodeSet| nodes.difference(NodeSet::of(*asker));
    ensure!(others(have).is_subset(others(said_yes)));
    // A leader of Zab keeps the answers of a follower that starts over.
    let reply = world.scenario().protocol.message_kinds().get(usize::from(kind + 1)).map(|kind| kind.name);
    for wait in world.cluster().waits(*asker) {
        if let Wait::Quorum { what: what @ ("ACK-E" | "ACK-LD"), epoch: wait_epoch, have: counted, .. } = wait {
            ensure!((Some(what), wait_epoch) != (reply, *epoch) || others(counted).is_subset(have));
        }
    }
    if matches!(name, "RequestVote" | "Prepare") && world.scenario().variant == "correct" {
        // A node may be left out only if its positive reply was lost.
        let is_lost = |(record, _): &(consensus_simulation::simulation::MessageRecord, _)| {
            matches!(record.status, MessageStatus::Lost | MessageStatus::LostAtOnce)
        };
        let lost: NodeSet = witness.messages(end).filter(is_lost).filter_map(granting_sender).collect();
        ensure!(others(said_yes).difference(have).is_subset(lost));
    }
    if world.scenario().protocol.problem == Problem::Replication
        && world.scenario().variant == "correct"
        && name != "NEWLEADER"
    {
        ensure!(
            have.iter().all(|node| commands.last().is_none_or(|command| has_ever_stored(witness, node, *command, end)))
        );
    }
    Ok(())
}

/// Returns whether a command has been in the log of a node before `end`.
fn has_ever_stored(witness: &Witness, node: NodeId, command: Command, end: u32) -> bool {
    let stores_command = |world: &World| {
        let last = world.cluster().summary(node).map_or(0, |summary| summary.last);
        // PBFT accepts commands beyond a gap, where its summary ends.
        let mut log = (1..=last + 64).rev().take(144).filter_map(|at| world.cluster().log_entry(node, at));
        let mut second = (1..=last + 80).filter_map(|at| world.cluster().second_log_entry(node, at));
        log.any(|entry| entry.command == command)
            || world.byzantine_nodes().contains(node) && second.any(|entry| entry.command == command)
            || world.application(node).knows(command)
    };
    // Receiving the command is enough in two cases: a broadcast keeps no log, and Byzantine nodes can elect two leaders
    // in one term, whose entries a follower cannot distinguish.
    let carries_command = |id: u32| witness.carried(id).commands.iter().any(|(_, carried)| *carried == command);
    let is_broadcast = witness.last().scenario().protocol.problem == Problem::Broadcast;
    (is_broadcast || !witness.worlds[end as usize].byzantine_nodes().is_empty())
        && witness.arrivals(node, end).any(|event| carries_command(event.data))
        || (0..end).rev().any(|number| witness.event(number).node == node && stores_command(witness.around(number).1))
}

/// Returns the entries that leave a log in an event.
fn removals(witness: &Witness, number: u32) -> Vec<(NodeId, Command)> {
    let (node, (before, after)) = (witness.event(number).node, witness.around(number));
    let Some((old, new)) = before.cluster().summary(node).zip(after.cluster().summary(node)) else { return Vec::new() };
    let leaves =
        |at| before.cluster().log_entry(node, at).filter(|entry| after.cluster().log_entry(node, at) != Some(*entry));
    (new.first..=old.last).rev().take(30).filter_map(leaves).map(|entry| (node, entry.command)).collect()
}

/// Checks the counts of a folded beat, which summarises a range of events.
fn check_fold(witness: &Witness, beat: &Beat, fold: &Fold) -> Checked {
    let world = &witness.worlds[beat.events.end as usize];
    let protocol = world.scenario().protocol;
    ensure!(beat.folded && beat.messages.is_empty());
    if protocol.problem == Problem::Replication {
        let marks = || world.trace().milestones.iter().filter(|milestone| beat.events.contains(&milestone.event));
        let elected = marks().filter(|milestone| matches!(milestone.kind, MilestoneKind::Elected { .. }));
        ensure!(elected.map(|milestone| milestone.node).eq(fold.leaders.iter().copied()));
        let applies = |milestone: &&consensus_simulation::simulation::Milestone| {
            let delivered = &witness.around(milestone.event).1.application(milestone.node).delivered;
            let mut recent = delivered.iter().rev().take_while(|delivery| delivery.event == milestone.event);
            recent.any(|delivery| {
                delivery.applied && milestone.kind == MilestoneKind::Delivered { position: delivery.position }
            })
        };
        ensure!(marks().filter(applies).count() == fold.committed);
    }
    ensure!(!beat.sentence.contains("No node has decided") || world.max_delivered_index() == 0);
    reasons::duel(witness, beat, fold)?;
    for event in &fold.failed {
        ensure!(beat.events.contains(event));
        let (record, contents) = witness.messages(event + 1).last().unwrap();
        ensure!(record.sent == *event);
        let is_final = protocol.message_kinds()[usize::from(record.kind)].name != "PreVote" && contents.epoch > 0;
        let campaigns_for_another = protocol.model().leadership == LeaderModel::Rotating;
        let wins = |led: &consensus_simulation::simulation::LeadershipInterval| {
            led.epoch == contents.epoch && (led.node == record.from || campaigns_for_another)
        };
        ensure!(
            !is_final || protocol.problem != Problem::Replication || !witness.last().leaderships().iter().any(wins)
        );
    }
    let sent = || witness.messages(beat.events.end).filter(|(record, _)| record.sent >= beat.events.start);
    let epochs: BTreeSet<u64> = sent().map(|(_, contents)| contents.epoch).collect();
    ensure!(fold.rounds <= epochs.len());
    if beat.sentence.contains("more epochs begin") {
        let last = epochs.iter().rev().take(fold.rounds);
        ensure!(last.clone().zip(last.skip(1)).all(|(later, earlier)| *later == earlier + 1));
    }
    let commands: BTreeSet<Command> =
        sent().flat_map(|(_, contents)| contents.commands.iter()).map(|(_, command)| *command).collect();
    ensure!(fold.broadcast <= commands.len());
    Ok(())
}
