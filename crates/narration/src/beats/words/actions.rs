//! Describes an action of the visitor that has completed no beat, such as the delivery of a heartbeat.

use consensus_protocols::protocol::NodeId;
use consensus_simulation::report::describe;
use consensus_simulation::simulation::{Event, EventKind, World};
use consensus_views::english::{number, upper};

/// Describes one event.
pub fn event(world: &World, event: &Event) -> String {
    if event.kind == EventKind::TakeOver && event.data != Event::HANDED_BACK {
        return "You have taken over.".to_owned();
    }
    format!("{}.", upper(&describe(world, event)))
}

/// Describes a node that has turned a command away, and has named `leader` to its client.
pub fn redirect(world: &World, node: NodeId, leader: Option<NodeId>) -> String {
    match leader.filter(|leader| *leader != node) {
        Some(leader) => {
            format!("{node} is not the {}, and points you to {leader}.", world.scenario().protocol.leader_word())
        }
        None => format!("{node} turns the command away."),
    }
}

/// Describes the messages that arrived, or else those that were lost, at or after `first_event`.
pub fn arrivals(world: &World, first_event: u32) -> Option<String> {
    let of_kind = |kind: EventKind| -> Vec<&Event> {
        let events = world.trace().events.from(first_event as usize);
        events.filter(|event| event.kind == kind && event.node != event.peer).collect()
    };
    Some(match (&of_kind(EventKind::Arrive)[..], &of_kind(EventKind::Lose)[..]) {
        ([], []) => return None,
        ([one], _) | ([], [one]) => event(world, one),
        ([], lost) => format!("{} messages are lost.", upper(&number(lost.len()))),
        (arrived, _) => format!("{} messages arrive.", upper(&number(arrived.len()))),
    })
}
