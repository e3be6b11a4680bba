//! Parses the sentence of a beat (a narrated step), and checks the nodes, causes and numbers in it against the run.

use crate::beats::check::Checked;
use crate::beats::witness::Witness;
use consensus_narration::beats::{Beat, BeatClaim, BeatMessage, Fate};
use consensus_protocols::protocol::{NodeId, NodeSet, Problem, Purpose};
use consensus_simulation::simulation::{Event, EventKind};
use test_support::ensure;

/// Returns the nodes that a text names.
pub(super) fn named(text: &str) -> NodeSet {
    text.split(|character: char| !character.is_alphanumeric())
        .filter_map(|word| word.strip_prefix('n')?.parse().ok())
        .map(NodeId)
        .collect()
}

/// Returns the nodes that a sentence names before `phrase`.
fn subject(beat: &Beat, phrase: &str) -> NodeSet {
    beat.sentence
        .split('.')
        .find_map(|part| part.split_once(phrase))
        .map(|(before, _)| named(before))
        .unwrap_or_default()
}

/// Returns the last event before `end` in which `node` entered `epoch`.
fn epoch_entry_event(witness: &Witness, node: NodeId, epoch: u64, end: u32) -> Option<Event> {
    let is_in =
        |at: u32| witness.worlds[at as usize].cluster().summary(node).is_some_and(|summary| summary.epoch == epoch);
    (0..end).rev().find(|at| !is_in(*at) && is_in(at + 1)).map(|at| witness.event(at))
}

pub(super) fn check(witness: &Witness, beat: &Beat, earlier: &[Beat]) -> Checked {
    let (end, world) = (beat.events.end, witness.last());
    let protocol = world.scenario().protocol;
    if let Some((_, rest)) = beat.sentence.split_once("nly the messages to ") {
        let to = named(rest.split('.').next().unwrap());
        ensure!(beat.messages.iter().all(|message| to.contains(message.to)));
    }
    if let BeatClaim::Answered { tally: Some(tally), .. } = &beat.claim {
        // A list of many nodes is shortened.
        let stated = named(&format!("{} {}", beat.title(), beat.sentence));
        ensure!(tally.have.len() > 5 || tally.have.iter().all(|node| stated.contains(node)));
    }
    if let Some((before, rest)) = beat.sentence.split_once(" is cut off from ") {
        let node = named(before.rsplit(' ').next().unwrap()).iter().next().ok_or("no node is cut off")?;
        let is_blocked = |to: NodeId| {
            let sent = beat.messages.iter().filter(|message| (message.from, message.to) == (node, to));
            let mut events = sent.map(|message| world.trace().messages[message.id as usize].sent);
            events.any(|event| witness.around(event).1.network().blocked(node, to))
        };
        ensure!(named(rest.split('.').next().unwrap()).iter().all(is_blocked));
    }
    for (before, rest) in beat.sentence.split('.').filter_map(|part| part.split_once(" refuses, because it has ")) {
        ensure!(named(before).is_disjoint(named(rest)), "a node is named where it is itself");
    }
    if let BeatClaim::Sent { from, .. } = &beat.claim
        && from.len() == 1
        // Each follower gets a history of its own, whenever it has answered.
        && !beat.sentence.contains("NEWLEADER")
        && protocol.problem == Problem::Replication
        && protocol.leader_word.is_some()
        && !witness.worlds[end as usize].network().manual()
    {
        let is_stale =
            |message: &BeatMessage| message.fate == Fate::Arrived && message.contents.purpose == Purpose::Store;
        ensure!(!beat.messages.iter().any(is_stale), "a receiver has the command before the beat that sends it");
    }
    match &beat.claim {
        BeatClaim::Sent { from, epoch, joins: true, .. } => {
            // The engine reports only the view of a Byzantine node's first twin.
            for node in from.iter().filter(|node| !world.byzantine_nodes().contains(*node)) {
                let event = epoch_entry_event(witness, node, *epoch, end).ok_or("it has not entered the view")?;
                ensure!(!subject(beat, " join").contains(node) || event.kind == EventKind::Arrive);
                ensure!(!subject(beat, " act").contains(node) || event.kind == EventKind::Fire);
                ensure!(!beat.sentence.contains(" back ") || event.peer == beat.messages[0].to);
            }
        }
        BeatClaim::Sent { kind, epoch, .. } if protocol.id == "ben-or" => {
            for (before, after) in beat.sentence.split(['.', ';']).filter_map(|part| part.split_once(" heard ")) {
                let stated = after.split(" and ").next().unwrap();
                if stated.contains(char::is_alphabetic) {
                    continue;
                }
                for node in named(before).iter() {
                    let (mut senders, mut values) = (NodeSet::default(), Vec::new());
                    // A restart empties the count.
                    let proposal = witness.messages(end).find(|(message, contents)| {
                        (message.from, message.kind, contents.epoch) == (node, *kind, *epoch)
                    });
                    let sent = proposal.ok_or("it has not proposed")?.0.sent;
                    let starts =
                        |at: &u32| (witness.event(*at).node, witness.event(*at).kind) == (node, EventKind::Start);
                    let events = ((0..sent).rfind(starts).unwrap_or(0)..=sent).map(|at| witness.event(at));
                    for event in events
                        .filter(|event| (event.kind, event.node) == (EventKind::Arrive, node) && event.aux + 1 == *kind)
                    {
                        // The contents of a copy are those of its sender's other reports.
                        let mut reports = witness.messages(end).filter(|(message, contents)| {
                            (message.from, message.kind, contents.epoch) == (event.peer, event.aux, *epoch)
                        });
                        let sent = world.trace().messages[event.data as usize].sent;
                        let report = reports.find(|(record, _)| record.sent == sent);
                        if let Some((_, contents)) = report
                            && senders.insert(event.peer)
                        {
                            values.push(world.values().show(contents.commands[0].1.value));
                        }
                    }
                    values.truncate(stated.split(", ").count());
                    values.sort_by(|a, b| b.cmp(a));
                    let has_copies = (0..end).any(|at| witness.event(at).kind == EventKind::Duplicate);
                    ensure!(values.join(", ") == stated || has_copies);
                }
            }
        }
        BeatClaim::Applied { nodes, reason } if reason.rule == "JOIN" => {
            let shows = |beat: &Beat| matches!(beat.claim, BeatClaim::Sent { from, epoch, .. } if !from.is_disjoint(*nodes) && reason.operands[1] == epoch.to_string());
            ensure!(!earlier.iter().any(shows));
        }
        BeatClaim::Answered { .. } if beat.sentence.contains("goes to every node") => {
            for message in beat.messages.iter().filter(|message| message.contents.purpose != Purpose::Refuse) {
                let copies = witness.messages(end).filter(|(copy, contents)| {
                    (copy.from, copy.kind) == (message.from, message.kind) && **contents == message.contents
                });
                let reached: NodeSet = copies.map(|(copy, _)| copy.to).chain([message.from]).collect();
                ensure!(reached.len() == usize::from(world.scenario().nodes));
            }
        }
        BeatClaim::Delivered { nodes, reason: Some(reason), .. }
            if reason.rule == "DECIDE" && protocol.id != "floodset" =>
        {
            let (stated, drawn) =
                (named(&reason.operands[1]), beat.messages.iter().map(|message| message.from).collect::<NodeSet>());
            ensure!(beat.messages.iter().all(|message| nodes.contains(message.to) && message.fate == Fate::Arrived));
            ensure!(stated.is_empty() || drawn.is_subset(stated));
            // The narrator does not know the messages that arrived long before the narration starts.
            ensure!(stated.is_empty() || end > 600 || drawn == stated.difference(*nodes));
        }
        BeatClaim::Voted { votes } if votes.len() > 1 && votes.iter().all(|vote| vote.from == vote.candidate) => {
            ensure!(
                beat.sentence.contains(&format!("The stage shows only the messages of {}.", beat.messages[0].from))
            );
        }
        _ => {}
    }
    Ok(())
}
