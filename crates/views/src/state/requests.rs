//! Finds client requests in the history of a run. Events are identified by their index in the trace.

use consensus_simulation::scenario::{Action, Verb};
use consensus_simulation::simulation::{ClientOperation, Event, EventKind, World};

/// The bit of `Event::aux` that marks a client request (`EventKind::Ask`) as a retry.
const RETRY_FLAG: u8 = 1;

/// The number of most recent events that are searched when tracing a request.
pub const RECENT_EVENTS: u32 = 50_000;

/// Returns whether `event` is a client's retry after a timeout. Following a redirect does not count.
pub fn is_retry(event: &Event) -> bool {
    event.kind == EventKind::Ask && event.aux & RETRY_FLAG != 0
}

/// Returns the commands that the user has submitted so far, as (event index, command text).
pub fn sent(world: &World) -> impl DoubleEndedIterator<Item = (u32, &str)> {
    world.interventions().iter().filter_map(|intervention| match &intervention.action {
        Action::Step(Verb::Propose { value, .. } | Verb::ProposeOnce { value, .. }) => {
            Some((u32::try_from(intervention.event).ok()?, value.as_str()))
        }
        _ => None,
    })
}

/// Returns the client operation that was invoked in `event`, if there is one.
pub fn invoked_in(world: &World, event: u32) -> Option<&ClientOperation> {
    let history = world.clients().history();
    let invocation_event = |operation: &ClientOperation| operation.invoked.1;
    let index = history.partition_point(|operation| invocation_event(operation) < event);
    history.get(index).filter(|operation| invocation_event(operation) == event)
}
