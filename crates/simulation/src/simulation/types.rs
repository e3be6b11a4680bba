//! Small data types that the simulator's modules share: options, end reasons, counters and time intervals.

use super::random::Random;
use crate::english::thousands;
use crate::scenario::bounds;
use consensus_protocols::protocol::NodeId;
use serde::Serialize;
use std::fmt;

/// What a run records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Options {
    /// Whether to record events, messages and their causes.
    pub trace: bool,
    /// Whether to check safety and liveness properties.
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
    /// `stop.events`, or a limit of the engine, was reached.
    Limit(Limit),
    /// The run made no more progress.
    Quiescent,
    /// No event was left.
    Idle,
    /// A script step was impossible, or a user-written protocol [failed](super::World::failure). The message names the
    /// step or the handler.
    Rejected(String),
    /// An `expect` step of the script was not met. The message names the step.
    Unmet(String),
}

impl EndReason {
    /// Returns the label of this reason in the JSON report.
    pub fn word(&self) -> &'static str {
        match self {
            EndReason::Time => "time",
            EndReason::Limit(Limit::Events(_)) => "events",
            EndReason::Limit(Limit::MessagesInFlight) => "messages",
            EndReason::Limit(Limit::Memory) => "memory",
            EndReason::Quiescent => "quiescent",
            EndReason::Idle => "idle",
            EndReason::Rejected(_) => "error",
            EndReason::Unmet(_) => "expectation",
        }
    }
}

/// A limit on the size of a run. It is displayed as a quantity, such as "100,000 messages in flight".
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limit {
    Events(u32),
    MessagesInFlight,
    /// Unlike the other limits, this one depends on what else the program holds.
    Memory,
}

impl fmt::Display for Limit {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (number, unit) = match *self {
            Limit::Events(events) => (events as usize, "events"),
            Limit::MessagesInFlight => (bounds::MESSAGES_IN_FLIGHT, "messages in flight"),
            Limit::Memory => (bounds::MEMORY_MB, "MB of memory"),
        };
        write!(formatter, "{} {unit}", thousands(number))
    }
}

/// An interval in which a node considered itself the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LeadershipInterval {
    /// The leader's id.
    pub node: NodeId,
    /// The term, ballot or view that it led.
    pub epoch: u64,
    /// The start, in µs.
    pub from: u64,
    /// The end, in µs; `None` while it lasts.
    pub to: Option<u64>,
}

/// The purpose of an independent stream of random numbers. The discriminants seed the streams and must never change,
/// because shared URLs replay a run from its seed.
pub(super) enum Stream {
    Network = 1,
    Clocks = 2,
    Timers = 3,
    Disks = 4,
    Choices = 5,
    Clients = 6,
}

impl Stream {
    /// Creates this stream's generator for a run with `seed`.
    pub(super) fn of(self, seed: u64) -> Random {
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

/// An interval of virtual time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Period {
    /// The start, in µs.
    pub from: u64,
    /// The end, in µs; `None` while it lasts.
    pub to: Option<u64>,
}

/// The fault that causes a [`Lapse`]. Δ is the network model's bound on message delay.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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

/// A period in which a fault violates the network model's bounds on delays, processing time or clock drift. Overlapping
/// faults form one lapse.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lapse {
    /// The fault with which it began.
    pub cause: LapseCause,
    /// The event of that fault; for a late or lost message, the event in which it was sent.
    pub event: u32,
    /// The start, in µs.
    pub from: u64,
    /// The end, in µs; `None` while it lasts.
    pub to: Option<u64>,
}
