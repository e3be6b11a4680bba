//! Events at a node and the transitions that follow, as numbers of a
//! [`TransitionCache`](super::transition_cache::TransitionCache).

use consensus_protocols::protocol::*;

/// A message with its sender and its receiver.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Envelope {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The number of the message.
    pub message: u32,
}

/// An event at a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum NodeEvent {
    /// The message with this number arrives.
    Deliver(u32),
    /// The timer of this kind fires.
    Fire(u8),
    /// A client asks for the command with this number.
    Ask(u8),
    /// The node crashes. If crash and restart are one step, it restarts at once.
    Crash,
    /// The node restarts from its disk.
    Restart,
    /// The node crashes, loses its disk and restarts at once.
    Wipe,
}

impl NodeEvent {
    /// Returns a number that distinguishes the event among those of one node.
    #[inline]
    pub(super) fn code(self) -> u32 {
        match self {
            NodeEvent::Deliver(envelope) => envelope,
            NodeEvent::Fire(timer) => 1 << 28 | u32::from(timer),
            NodeEvent::Ask(command) => 2 << 28 | u32::from(command),
            NodeEvent::Crash => 3 << 28,
            NodeEvent::Restart => 4 << 28,
            NodeEvent::Wipe => 5 << 28,
        }
    }
}

/// A transition that follows an event.
#[derive(Clone, Debug)]
pub struct Transition {
    /// The number of the node after it.
    pub member: u32,
    /// The numbers of the messages that it sends.
    pub envelopes: Box<[u32]>,
    /// The number of its events for the history, 0 if there are none.
    pub history_events: u32,
    /// Whether it counts as a crash.
    pub crashes: bool,
    /// Whether nothing has changed at the node, except perhaps a count of timeouts.
    pub idle: bool,
    /// The answers to its choices, each with the number of alternatives.
    pub answers: Box<[(u32, u32)]>,
    /// If a crash cut the handler short: how many writes were done by then.
    pub cut: Option<u32>,
}

impl Transition {
    /// Returns the transition in which the node becomes `member` and nothing else happens.
    pub(super) fn plain(member: u32) -> Self {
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
