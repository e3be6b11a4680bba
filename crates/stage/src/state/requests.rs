//! The requests of clients in the trace.

use consensus_engine::scenario::{Action, Verb};
use consensus_engine::simulation::{ClientOperation, Event, EventKind, World};

/// The number of events for which a request is followed.
pub(crate) const RECENT_EVENTS: u32 = 50_000;

/// Returns whether a client sends a command again because no reply has come. A redirection does not count.
pub(crate) fn follows_timeout(event: &Event) -> bool {
    event.kind == EventKind::Ask && event.aux & 1 != 0
}

/// Returns the commands that the visitor has sent so far, each with the event of its request.
pub fn sent(world: &World) -> impl DoubleEndedIterator<Item = (u32, &str)> {
    world.interventions().iter().filter_map(|done| match &done.action {
        Action::Step(Verb::Propose { value, .. }) => Some((u32::try_from(done.event).ok()?, value.as_str())),
        _ => None,
    })
}

/// Returns the operation whose first request is this event.
pub(crate) fn invoked_in(world: &World, event: u32) -> Option<&ClientOperation> {
    let history = world.clients().history();
    history.get(history.partition_point(|own| own.invoked.1 < event)).filter(|own| own.invoked.1 == event)
}
