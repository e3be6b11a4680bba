//! Types that belong to a world.

use super::random::Random;
use consensus_protocols::protocol::NodeId;
use serde::Serialize;

/// What a run records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Options {
    /// The trace: events, messages and causes.
    pub trace: bool,
    /// Properties and broken assumptions.
    pub properties: bool,
}

impl Default for Options {
    fn default() -> Self {
        Options { trace: true, properties: true }
    }
}

/// Why a run has ended.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EndReason {
    /// `stop.at_ms` was reached.
    Time,
    /// `stop.events`, or the engine's bound, was reached.
    Events,
    /// The run made no more progress.
    Quiescent,
    /// No event was left.
    Idle,
    /// A step of the script was impossible, or a program has [failed](super::World::failure). The sentence names the step or
    /// the handler.
    Refused(String),
    /// An `expect` step of the script was not met. The sentence names the step.
    Unmet(String),
}

impl EndReason {
    /// The word in the report.
    pub fn word(&self) -> &'static str {
        match self {
            EndReason::Time => "time",
            EndReason::Events => "events",
            EndReason::Quiescent => "quiescent",
            EndReason::Idle => "idle",
            EndReason::Refused(_) => "error",
            EndReason::Unmet(_) => "expectation",
        }
    }
}

/// An interval in which a node believed that it leads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LeadershipInterval {
    /// The node.
    pub node: NodeId,
    /// The epoch.
    pub epoch: u64,
    /// The start, µs.
    pub from: u64,
    /// The end, µs; `None` while it lasts.
    pub to: Option<u64>,
}

/// What a stream of random numbers decides. The numbers must never change: old links depend on them.
pub(super) enum Stream {
    Network = 1,
    Clocks = 2,
    Timers = 3,
    Disks = 4,
    Choices = 5,
    Clients = 6,
}

impl Stream {
    /// Returns this stream of the run with `seed`.
    pub fn of(self, seed: u64) -> Random {
        Random::stream(seed, self as u64)
    }
}

/// The number of messages of one kind.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct MessageCounts {
    /// Sent by nodes. Copies made by the network do not count.
    pub sent: u64,
    /// Arrived at their receivers.
    pub delivered: u64,
    /// Lost for any reason.
    pub dropped: u64,
}

/// A period of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Period {
    /// The start, µs.
    pub from: u64,
    /// The end, µs; `None` while it lasts.
    pub to: Option<u64>,
}

/// What suspends the bounds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum LapseCause {
    /// A partition, or a link that is cut in at least one direction.
    Cut,
    /// This node is paused.
    Pause(NodeId),
    /// A slowdown makes messages take longer than Δ.
    Slowdown,
    /// A message takes longer than Δ, because it is delayed or held.
    LateMessage,
    /// A message between two nodes that are up is dropped.
    LostMessage,
    /// The clock of this node jumps, or drifts beyond its bound.
    Clock(NodeId),
    /// The disk of this node takes longer than Δ for a write, in the synchronous model.
    SlowDisk(NodeId),
}

/// A period in which the bounds do not hold. Faults that overlap make one lapse.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Lapse {
    /// The fault with which it began.
    pub cause: LapseCause,
    /// The event of that fault; for a late or lost message, the event in which it was sent.
    pub event: u32,
    /// The start, µs.
    pub from: u64,
    /// The end, µs; `None` while it lasts.
    pub to: Option<u64>,
}
