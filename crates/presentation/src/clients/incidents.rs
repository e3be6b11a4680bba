//! Finds the node crashes and client retries in a run, so that the clients' timeline can show why an operation was
//! slow.

use consensus_protocols::protocol::{ClientId, NodeId};
use consensus_simulation::simulation::{EventKind, World};
use consensus_views::state::requests::{self, RECENT_EVENTS};

/// A crash or a retry. `at` is a time on the axis of [`Clients`](super::Clients), where idle periods are shortened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Incident {
    Crash {
        at: u64,
        node: NodeId,
    },
    /// The client with this name times out and sends its command again.
    Retry {
        at: u64,
        client: String,
    },
}

/// Returns the incidents at or after the axis time `from`, oldest first. Only the last `RECENT_EVENTS` events are
/// searched. `to_axis_time` converts a simulated time into an axis time.
pub(super) fn since(
    world: &World,
    from: u64,
    to_axis_time: impl Fn(u64) -> u64,
    client_name: impl Fn(ClientId) -> String,
) -> Vec<Incident> {
    let events = &world.trace().events;
    let first_visible = events.partition_point(|event| to_axis_time(event.at) < from);
    let first_recent = events.len().saturating_sub(RECENT_EVENTS as usize);
    let recent = events.from(first_visible.max(first_recent));
    let incidents = recent.filter_map(|event| match event.kind {
        EventKind::Crash => Some(Incident::Crash { at: to_axis_time(event.at), node: event.node }),
        _ if requests::is_retry(event) => {
            Some(Incident::Retry { at: to_axis_time(event.at), client: client_name(ClientId(event.data)) })
        }
        _ => None,
    });
    incidents.collect()
}
