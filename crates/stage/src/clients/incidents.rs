//! What delays the clients of a run: crashes, and the timeouts after which they send a command again.

use crate::state::requests::{self, RECENT_EVENTS};
use consensus_engine::protocol::{ClientId, NodeId};
use consensus_engine::simulation::{EventKind, World};

/// An incident, at a time of [`Clients`](super::Clients).
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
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

/// Returns the incidents from the shown time `from` on, the oldest first. `shown` converts a time of the run.
pub(super) fn since(
    world: &World,
    from: u64,
    shown: impl Fn(u64) -> u64,
    name: impl Fn(ClientId) -> String,
) -> Vec<Incident> {
    let events = &world.trace().events;
    let first = events.partition_point(|event| shown(event.at) < from);
    let recent = events.from(first.max(events.len().saturating_sub(RECENT_EVENTS as usize)));
    let incidents = recent.filter_map(|event| match event.kind {
        EventKind::Crash => Some(Incident::Crash { at: shown(event.at), node: event.node }),
        _ => requests::follows_timeout(event)
            .then(|| Incident::Retry { at: shown(event.at), client: name(ClientId(event.data)) }),
    });
    incidents.collect()
}
