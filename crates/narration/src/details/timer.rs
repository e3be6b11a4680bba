//! The description of an armed timer, as a node's side panel shows it.

use consensus_protocols::protocol::TimerPurpose;

/// A timer that is armed and has not fired yet.
#[derive(Clone, Debug, PartialEq)]
pub struct PendingTimer {
    pub name: &'static str,
    pub(crate) purpose: TimerPurpose,
    /// The time until the timer fires, in µs. `None` if the user schedules events by hand or the node is paused.
    pub due_us: Option<u64>,
    /// A sentence that says what the node does when the timer fires.
    pub sentence: String,
}
