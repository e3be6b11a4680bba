//! The compact record of a run: every event with its cause, every message with its outcome, and a hash of both that
//! shows whether two runs are identical.

use consensus_protocols::fingerprint::Digest;
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::NodeId;
use std::hash::Hasher;

/// The kind of an event. Each variant documents what it stores in the `data` and `aux` fields of [`Event`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[repr(u8)]
pub enum EventKind {
    /// A node starts. `aux`: 1 for a restart.
    Start,
    /// A message from `peer` arrives and is handled. `data` is its id, and `aux` its kind.
    Arrive,
    /// A message is lost because its receiver is down or unreachable. `data` is its id, and `aux` its kind.
    Lose,
    /// A timer fires. `aux` is its index.
    Fire,
    /// A client sends a command to `node`. `data`: client. `aux`: 1 if it has sent the command before, plus 2 if the
    /// node does not respond.
    Ask,
    /// The disk has finished a write.
    Write,
    /// A node crashes.
    Crash,
    /// A node has lost its disk. A `Start` follows.
    Wipe,
    /// A node is paused.
    Pause,
    /// A node is resumed.
    Resume,
    /// The network is partitioned.
    Partition,
    /// All partitions and cuts end.
    Heal,
    /// The link from `node` to `peer` is cut.
    Cut,
    /// The link from `node` to `peer` is restored.
    Join,
    /// The user or the script drops a message. `data` is its id.
    Drop,
    /// A message is duplicated. `data` is its id.
    Duplicate,
    /// A message is delayed, held or released. `data` is its id.
    Delay,
    /// The messages of `node` get an extra delay of `data` ms. If `peer` is another node, only that link is affected.
    Slow,
    /// The clock of a node jumps or changes its rate.
    Skew,
    /// A `drop`, `duplicate` or `delay` step will apply to the next `data` matching messages. If `data` is 0, the links
    /// stop working as TCP does.
    Rule,
    /// The run switches to the manual scheduler or, if `data` is 1, back from it.
    TakeOver,
    /// The network starts to delay messages. `data` is the fraction affected, in parts per million.
    Destabilize,
    /// Messages are on time again. Under partial synchrony, this is the global stabilisation time (GST).
    Stabilize,
    /// An adversary begins to withhold messages.
    StartAdversary,
    /// The adversary releases all messages.
    StopAdversary,
}

impl EventKind {
    /// Returns whether the event happens on a node, and is therefore ordered after that node's earlier events.
    pub fn local(self) -> bool {
        use EventKind::*;
        matches!(self, Start | Arrive | Fire | Ask | Write | Crash | Wipe | Pause | Resume | Skew)
    }
}

/// One step of the simulation, in a fixed-size encoding.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Event {
    /// When, in microseconds of virtual time.
    pub at: u64,
    /// The event that caused it, or its own number if nothing inside the run did.
    pub cause: u32,
    /// See [`EventKind`].
    pub data: u32,
    /// What happened.
    pub kind: EventKind,
    /// The node at which it happened. For a message, this is the receiver.
    pub node: NodeId,
    /// The other node, if there is one; otherwise the same node.
    pub peer: NodeId,
    /// See [`EventKind`].
    pub aux: u8,
}

impl Event {
    /// The bit of `aux` that marks a request which its client has sent before.
    pub(super) const REPEATED: u8 = 1;
    /// The bit of `aux` that marks a request to a node that does not respond.
    pub(super) const UNHEARD: u8 = 2;

    /// The `data` of an [`EventKind::TakeOver`] in which the run continues by itself.
    pub const HANDED_BACK: u32 = 1;

    /// Returns whether a node starts again after a crash.
    pub(crate) fn is_restart(&self) -> bool {
        self.kind == EventKind::Start && self.aux == 1
    }

    /// Returns whether a handler of the node ran in this event.
    pub fn runs_handler(&self) -> bool {
        matches!(self.kind, EventKind::Start | EventKind::Arrive | EventKind::Fire | EventKind::Ask)
            && !self.is_unheard_request()
    }

    /// Returns whether a client sends a command that it has sent before.
    pub fn is_repeated_request(&self) -> bool {
        self.kind == EventKind::Ask && self.aux & Event::REPEATED != 0
    }

    /// Returns whether a client sends a command to a node that does not respond.
    pub fn is_unheard_request(&self) -> bool {
        self.kind == EventKind::Ask && self.aux & Event::UNHEARD != 0
    }
}

/// What became of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(u8)]
pub enum MessageStatus {
    /// It is in flight.
    InFlight,
    /// It arrived.
    Arrived,
    /// It was lost when it was sent.
    LostAtOnce,
    /// It was lost later.
    Lost,
}

/// A message and its outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageRecord {
    /// The event in which it was sent.
    pub sent: u32,
    /// The event in which it arrived or was lost; [`MessageRecord::IN_FLIGHT`] until then.
    pub ended: u32,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The index of its kind in the protocol's message kinds.
    pub kind: u8,
    /// Whether it is in flight, was delivered or was lost.
    pub status: MessageStatus,
    /// False if the message is a rejection; see [`consensus_protocols::protocol::Message::positive`].
    pub positive: bool,
}

impl MessageRecord {
    /// The value of `ended` for a message in flight.
    pub const IN_FLIGHT: u32 = u32::MAX;
}

/// Why an event is a milestone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MilestoneKind {
    /// A node becomes the leader of an epoch.
    Elected { epoch: u64 },
    /// A node is the first to deliver a command at this log index.
    Delivered { position: u64 },
    /// A crash, a restart or a change of the network.
    Fault,
    /// A promised property is violated.
    Violated { property: &'static str },
}

/// An event that the user may want to see: an election, a delivery, a fault or a violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Milestone {
    /// The number of the event.
    pub event: u32,
    /// The node at which it happened.
    pub node: NodeId,
    /// What makes the event notable.
    pub kind: MilestoneKind,
}

/// The trace of a run. Clones share memory. `hash` covers events, messages and deliveries.
#[derive(Clone, Debug, Default)]
pub struct Trace {
    /// Events by number.
    pub events: PersistentVec<Event>,
    /// Messages by id.
    pub messages: PersistentVec<MessageRecord>,
    /// Milestones, in order.
    pub milestones: PersistentVec<Milestone>,
    /// Event numbers and descriptions of the faults whose details do not fit into an [`Event`].
    pub details: PersistentVec<(u32, String)>,
    hash: Digest,
}

impl Trace {
    /// Returns the event that triggered `event`: for a completed disk write, the event that requested it, and otherwise
    /// `event` itself.
    pub fn trigger(&self, mut event: u32) -> u32 {
        let is_write = |write: &&Event| write.kind == EventKind::Write;
        while let Some(write) = self.events.get(event as usize).filter(is_write)
            && write.cause < event
        {
            event = write.cause;
        }
        event
    }

    /// Adds an event.
    #[inline]
    pub fn record(&mut self, event: Event) {
        self.hash.mix(event.at);
        let packed = u64::from(event.kind as u8)
            | u64::from(event.node.0) << 8
            | u64::from(event.peer.0) << 16
            | u64::from(event.aux) << 24
            | u64::from(event.data) << 32;
        self.hash.mix(packed);
        self.hash.mix(u64::from(event.cause));
        self.events.push(event);
    }

    /// Adds a message with the digest of its content.
    #[inline]
    pub fn send(&mut self, message: MessageRecord, digest: u64) {
        self.hash.mix(digest);
        let packed = u64::from(message.from.0)
            | u64::from(message.to.0) << 8
            | u64::from(message.kind) << 16
            | u64::from(message.status as u8) << 24
            | u64::from(message.sent) << 32;
        self.hash.mix(packed);
        self.messages.push(message);
    }

    /// Records that the message `id` arrived or was lost in `event`.
    #[inline]
    pub fn end(&mut self, id: u32, event: u32, status: MessageStatus) {
        if let Some(message) = self.messages.get_mut(id as usize) {
            message.ended = event;
            message.status = status;
        }
    }

    /// Adds a delivered command to the hash.
    pub fn delivered(&mut self, node: NodeId, position: u64, value: u32) {
        self.hash.mix(position << 8 | u64::from(node.0));
        self.hash.mix(u64::from(value));
    }

    /// Returns the hash of everything that was recorded.
    pub fn hash(&self) -> u64 {
        self.hash.finish()
    }
}
