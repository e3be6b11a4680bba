//! One-line English descriptions of a run's events and milestones (elections, first deliveries, faults and violations).

use crate::scenario::Model;
use crate::simulation::{Event, EventKind, MilestoneKind, World};
use consensus_protocols::protocol::NodeId;

/// Describes an event, as in "n1 crashes". [`EventKind`] documents what `aux` and `data` mean for each kind.
pub fn describe(world: &World, event: &Event) -> String {
    let Event { node, peer, aux, data, .. } = *event;
    let kind = || world.scenario().protocol.message_kinds().get(usize::from(aux)).map_or("message", |kind| kind.name);
    let asynchronous = world.scenario().network.model == Model::Asynchronous;
    match event.kind {
        EventKind::Start if event.is_restart() => format!("{node} restarts"),
        EventKind::Start => format!("{node} starts"),
        EventKind::Arrive => format!("{node} receives {} from {peer}", kind()),
        EventKind::Lose => format!("{} from {peer} to {node} is lost", kind()),
        EventKind::Fire => {
            let timers = world.scenario().protocol.timers();
            format!("{node}'s {} timer fires", timers.get(usize::from(aux)).unwrap_or(&"unknown"))
        }
        EventKind::Ask if event.is_unheard_request() => format!("a client gets no answer from {node}"),
        EventKind::Ask if event.is_repeated_request() => format!("a client repeats its request to {node}"),
        EventKind::Ask => format!("a client sends a request to {node}"),
        EventKind::Write => format!("{node}'s disk has written"),
        EventKind::Crash => format!("{node} crashes"),
        EventKind::Wipe => format!("{node} loses its disk"),
        EventKind::Pause => format!("{node} is paused"),
        EventKind::Resume => format!("{node} is resumed"),
        EventKind::Partition => "the network is partitioned".to_owned(),
        EventKind::Heal => "the network is healed".to_owned(),
        EventKind::Cut => format!("the link from {node} to {peer} is cut"),
        EventKind::Join => format!("the cut from {node} to {peer} ends"),
        EventKind::Drop => format!("{} from {peer} to {node} is dropped", kind()),
        EventKind::Duplicate => format!("{} from {peer} to {node} is duplicated", kind()),
        EventKind::Delay => format!("{} from {peer} to {node} is delayed", kind()),
        EventKind::Slow if peer != node => format!("the link from {node} to {peer} is slowed by {data} ms"),
        EventKind::Slow => format!("{node} is slowed by {data} ms"),
        EventKind::Skew => format!("{node}'s clock is skewed"),
        EventKind::Rule if data == 0 => "the links stop repairing losses and duplicates".to_owned(),
        EventKind::Rule if data == 1 => "the script waits for one more message".to_owned(),
        EventKind::Rule => format!("the script waits for {data} more messages"),
        EventKind::TakeOver if data == Event::HANDED_BACK => "the run continues by itself".to_owned(),
        EventKind::TakeOver => "the run switches to the manual scheduler".to_owned(),
        EventKind::Destabilize if asynchronous => "the network begins to delay messages".to_owned(),
        EventKind::Destabilize => "the network becomes unstable".to_owned(),
        EventKind::Stabilize if asynchronous => "the network returns to its usual delays".to_owned(),
        EventKind::Stabilize => "the network stabilises".to_owned(),
        EventKind::StartAdversary => "an adversary begins to withhold messages".to_owned(),
        EventKind::StopAdversary => "the adversary releases all messages".to_owned(),
    }
}

/// Describes a milestone in the protocol's own terms, as in "n0 becomes leader of term 2".
pub fn describe_milestone(world: &World, node: NodeId, kind: MilestoneKind) -> String {
    let info = world.scenario().protocol;
    match kind {
        MilestoneKind::Elected { epoch } => {
            let epoch_suffix = info.epoch_word.map_or(String::new(), |word| format!(" of {word} {epoch}"));
            format!("{node} becomes {}{epoch_suffix}", info.leader_word())
        }
        MilestoneKind::Delivered { position } => format!("{node} delivers {} {position}", info.position_word),
        MilestoneKind::Fault => "fault".to_owned(),
        MilestoneKind::Violated { property } => format!("{property} is violated"),
    }
}
