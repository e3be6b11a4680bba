//! The causes of events.

use consensus_engine::simulation::{EventKind, Trace};

/// Returns the event to which a node reacts in `event`. It may have written to its disk first.
pub(crate) fn trigger(trace: &Trace, mut event: u32) -> u32 {
    while let Some(write) =
        trace.events.get(event as usize).filter(|it| it.kind == EventKind::Write && it.cause < event)
    {
        event = write.cause;
    }
    event
}
