//! Checks the reasons that beats (narrated steps) give for Zab's votes, view changes, Ben-Or's estimates and duelling
//! Paxos proposers against the run's messages and the nodes' variables.

use crate::beats::check::Checked;
use crate::beats::witness::Witness;
use consensus_narration::beats::{Beat, Fold, Merit, Reason, Vote};
use consensus_protocols::erased::cluster::Nodes;
use consensus_protocols::protocol::{Contents, NodeId, NodeSet, Purpose};
use consensus_protocols::protocols::zab::Zab;
use consensus_simulation::simulation::{MessageRecord, World};
use test_support::ensure;

fn variable(world: &World, node: NodeId, name: &str) -> Option<String> {
    let variables = world.cluster().variables(node, &|value| world.values().show(value));
    variables.into_iter().find(|variable| variable.name == name).map(|variable| variable.value)
}

fn kind(world: &World, kind: u8) -> &'static str {
    world.scenario().protocol.message_kinds()[usize::from(kind)].name
}

/// Returns the two parts of the last zxid in a text.
fn zxid(text: &str) -> (u64, u64) {
    let parts = text.rsplit_once('⟨').and_then(|(_, rest)| rest.split_once('⟩')?.0.split_once(','));
    parts.map_or((0, 0), |(epoch, counter)| (epoch.parse().unwrap(), counter.parse().unwrap()))
}

/// Checks each vote of a Zab election, and the reason given for preferring its candidate.
pub(super) fn votes(witness: &Witness, beat: &Beat, votes: &[Vote]) -> Checked {
    ensure!(votes.iter().map(|vote| vote.from).collect::<NodeSet>().len() == votes.len());
    let others = votes.iter().filter(|vote| vote.candidate != vote.from).count();
    ensure!(if others > 0 {
        beat.messages.len() == others
    } else {
        beat.messages.iter().all(|message| message.from == votes[0].from)
    });
    for Vote { from, candidate, merit, .. } in votes {
        let Some(message) = beat.messages.iter().find(|message| message.from == *from) else {
            let has_voted = |world: &World| variable(world, *from, "vote") == Some(from.to_string());
            ensure!(candidate == from && witness.worlds[..=beat.events.end as usize].iter().any(has_voted));
            continue;
        };
        ensure!(candidate == from || message.to == *candidate && message.label.ends_with(&candidate.to_string()));
        let world = witness.around(witness.last().trace().messages[message.id as usize].sent).1;
        // A message that is dropped at a cut link is never in flight, so its fields cannot be read.
        let Some((slot, _)) = world.in_flight().find(|(_, flight)| flight.id == message.id) else { continue };
        let fields = world.cluster().message_fields(slot, &|_| String::new());
        let field = |name: &str| fields.iter().find(|(key, _)| *key == name).unwrap().1.clone();
        ensure!(field("leader") == candidate.to_string());
        let theirs: (u64, _) = (field("currentEpoch").parse().unwrap(), zxid(&field("zxid")));
        let own = |name| variable(world, *from, name).unwrap();
        let own: (u64, _) = (own("currentEpoch").parse().unwrap(), zxid(&own("history")));
        let their_losses =
            fields.iter().find(|(key, _)| *key == "lost elections").map_or(0, |(_, count)| count.parse().unwrap());
        let state = world
            .cluster()
            .any()
            .downcast_ref::<Nodes<Zab>>()
            .and_then(|nodes| nodes.members[from.index()].state.as_ref());
        let own_losses = state.map_or(0, |state| state.own_vote().lost.0);
        match merit {
            None => {}
            Some(merit) if their_losses < own_losses => ensure!(*merit == Merit::FewerLosses),
            Some(Merit::Epoch) => ensure!(theirs.0 > own.0),
            Some(Merit::Zxid) => ensure!(theirs.0 == own.0 && theirs.1 > own.1),
            Some(Merit::Id) => ensure!(theirs == own && candidate > from),
            Some(Merit::FewerLosses) => ensure!((theirs, candidate) < (own, from)),
        }
    }
    Ok(())
}

/// Checks that a view-change beat names the primary that receives the view's logs. If nodes join the view change, the
/// beat must show only their messages to one node that called for it.
pub(super) fn view_change(witness: &Witness, beat: &Beat, view: u64, joins: bool) -> Checked {
    let (world, first) = (witness.last(), &beat.messages[0]);
    if joins {
        ensure!(beat.messages.iter().all(|message| message.to == first.to));
        let calls = |(record, contents): (MessageRecord, &Contents)| {
            (record.from, record.kind, contents.epoch) == (first.to, first.kind, view)
        };
        ensure!(witness.messages(beat.events.end).any(calls));
    } else if kind(world, first.kind).ends_with("VIEWCHANGE") {
        let nodes = world.scenario().nodes;
        let primary = NodeId((view % u64::from(nodes)) as u8);
        let reason = format!("is {primary}, because {view} mod {nodes} = {}.", primary.0);
        ensure!(beat.sentence.contains(&reason) || !crate::has_view(world.scenario().protocol));
        let mut logs =
            witness.messages(world.events()).filter(|(message, _)| kind(world, message.kind) == "DOVIEWCHANGE");
        ensure!(logs.all(|(record, contents)| contents.epoch != view || record.to == primary));
    }
    Ok(())
}

/// Checks why a node of Ben-Or has left a round in `event`, and that it has reported its new value by the end of the beat.
pub(super) fn estimate(witness: &Witness, beat: &Beat, reason: &Reason, event: u32) -> Checked {
    let (node, (before, after)) = (witness.event(event).node, witness.around(event));
    let round = |world: &World| world.cluster().summary(node).unwrap().epoch;
    let value = variable(after, node, "x").unwrap();
    let carries_value =
        |contents: &Contents| contents.commands.iter().any(|(_, command)| after.values().show(command.value) == value);
    let reports = |(record, contents): (MessageRecord, &Contents)| {
        (record.from, kind(after, record.kind), contents.epoch) == (node, "Report", round(after))
            && carries_value(contents)
    };
    ensure!(round(after) > round(before) && witness.messages(beat.events.end).any(reports));
    let arrival = witness.event(event);
    let proposers = |value: &str| variable(before, node, &format!("proposed {value}")).unwrap();
    let last = witness.contents.get(&arrival.data);
    let has_seen = [proposers("0"), proposers("1")].concat().contains(|character: char| character.is_ascii_digit())
        || last.is_some_and(|carried| !carried.commands.is_empty());
    match reason.rule {
        "JOIN" => {
            ensure!(kind(after, arrival.aux) == "Report" && reason.operands[1] == round(after).to_string());
            ensure!(last.is_none_or(carries_value));
        }
        "ADOPT" => {
            let proposes = |other: &NodeId| {
                proposers(&value).contains(&other.to_string())
                    || *other == arrival.peer && last.is_none_or(carries_value)
            };
            let named = NodeId::all(after.scenario().nodes.into())
                .filter(|other| reason.operands[1].contains(&other.to_string()));
            ensure!(reason.operands[0] == value && named.clone().all(|other| proposes(&other)));
            ensure!(named.count() <= after.tolerated_faults().unwrap());
        }
        "NOT_ADOPTED" => ensure!(has_seen),
        _ => ensure!(!has_seen && reason.operands.iter().all(|operand| operand.is_empty() || *operand == value)),
    }
    Ok(())
}

/// Checks that an acceptor rejected each preempted ballot after its Accept and a rival's higher Prepare were sent.
pub(super) fn duel(witness: &Witness, beat: &Beat, fold: &Fold) -> Checked {
    let world = witness.last();
    let messages_of_kind =
        |name: &'static str| witness.messages(world.events()).filter(move |(sent, _)| kind(world, sent.kind) == name);
    let mut proposers = NodeSet::default();
    for event in &fold.preempted {
        ensure!(fold.failed.contains(event));
        let (prepare, Contents { epoch, .. }) = witness.messages(event + 1).last().unwrap();
        proposers.insert(prepare.from);
        let rejects = |(nack, contents): (MessageRecord, &Contents)| {
            let accepts = |(sent, accept): (MessageRecord, &Contents)| {
                (sent.from, sent.to, accept.epoch) == (prepare.from, nack.from, *epoch) && sent.sent < nack.sent
            };
            let outbids = |(sent, rival): (MessageRecord, &Contents)| {
                sent.from != prepare.from && rival.epoch > *epoch && sent.sent <= nack.sent
            };
            (nack.to, contents.purpose) == (prepare.from, Purpose::Refuse)
                && messages_of_kind("Accept").any(accepts)
                && messages_of_kind("Prepare").any(outbids)
        };
        ensure!(messages_of_kind("Nack").any(rejects));
    }
    ensure!(proposers == fold.rivals && proposers.len() != 1);
    ensure!(!beat.sentence.contains("each Accept") || fold.preempted == fold.failed);
    let then = &witness.worlds[beat.events.end as usize];
    ensure!(
        !beat.sentence.contains("livelock") || then.monitor().violated().is_none() && then.max_delivered_index() == 0
    );
    Ok(())
}
