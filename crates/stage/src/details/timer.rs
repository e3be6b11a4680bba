//! The timers of a node.

use consensus_engine::protocol::TimerPurpose;

/// A timer that is set.
#[derive(Clone, Debug, PartialEq)]
pub struct PendingTimer {
    pub name: &'static str,
    pub purpose: TimerPurpose,
    /// The time until it fires, µs; `None` if time does not decide that, as under a manual scheduler or at a paused node.
    pub due_us: Option<u64>,
    pub sentence: String,
}
