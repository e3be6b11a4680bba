//! The events that a node can handle during a search, and the transitions that result. Nodes and messages are referred
//! to by their ids in a [`TransitionCache`](super::transition_cache::TransitionCache).

use consensus_protocols::protocol::*;

/// A message with its sender and its receiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Envelope {
    /// The sender.
    pub(crate) from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The id of the message's content.
    pub message: u32,
}

/// An event at a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum NodeEvent {
    /// The [`Envelope`] with this id arrives.
    Deliver(u32),
    /// The timer of this kind fires.
    Fire(u8),
    /// A client requests the command with this index.
    Ask(u8),
    /// The node crashes. If crash and restart are one step, it restarts at once.
    Crash,
    /// The node restarts from its disk.
    Restart,
    /// The node crashes, loses its disk and restarts at once.
    Wipe,
}

impl NodeEvent {
    /// Encodes the event as a cache key, with the variant in the top four bits and its argument below.
    #[inline]
    pub(super) fn code(self) -> u32 {
        const TAG_SHIFT: u32 = 28;
        match self {
            NodeEvent::Deliver(envelope) => envelope,
            NodeEvent::Fire(timer) => 1 << TAG_SHIFT | u32::from(timer),
            NodeEvent::Ask(command) => 2 << TAG_SHIFT | u32::from(command),
            NodeEvent::Crash => 3 << TAG_SHIFT,
            NodeEvent::Restart => 4 << TAG_SHIFT,
            NodeEvent::Wipe => 5 << TAG_SHIFT,
        }
    }
}

/// One possible result of an event at a node.
#[derive(Clone, Debug)]
pub(crate) struct Transition {
    /// The id of the node's state, disk and timers after the event.
    pub member: u32,
    /// The ids of the messages that the node sends.
    pub envelopes: Box<[u32]>,
    /// The id of the events to record for the property checks, or 0 if there are none.
    pub history_events: u32,
    /// Whether the transition counts towards the bound on crashes.
    pub crashes: bool,
    /// Whether nothing has changed at the node, except perhaps a count of timeouts.
    pub idle: bool,
    /// The handler's random choices, as `(result, number of alternatives)`.
    pub answers: Box<[(u32, u32)]>,
    /// If a crash interrupted the handler, the number of disk writes completed before it.
    pub cut: Option<u32>,
}

impl Transition {
    /// Returns the transition in which the node becomes `member` and nothing else happens.
    pub(super) fn without_effects(member: u32) -> Self {
        Transition {
            member,
            envelopes: Box::default(),
            history_events: 0,
            crashes: false,
            idle: false,
            answers: Box::default(),
            cut: None,
        }
    }
}
