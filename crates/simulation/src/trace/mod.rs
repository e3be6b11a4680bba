//! The annotated trace: the inputs, effects and state changes of every event in a run, as plain data.
//!
//! A normal run stores only a few bytes per event. A [`Tracer`] replays it to recover the details. The narration, the
//! diagrams and the step lists are built from the result, and [`JsonLines`] exports it.

mod json;
mod tracer;

pub use json::JsonLines;
pub use tracer::Tracer;

use crate::simulation::{Delivery, Event, EventKind, MessageRecord, MilestoneKind};
use consensus_protocols::protocol::pseudocode::AppliedRule;
use consensus_protocols::protocol::*;
use std::rc::Rc;

/// One event, with its inputs and all its effects.
#[derive(Clone, Debug)]
pub struct TraceEvent {
    /// The index of the event in the run, starting at 0.
    pub number: u32,
    /// Its time, kind, node and cause.
    pub event: Event,
    /// The message that arrives, or that is lost, dropped, delayed or copied.
    pub message: Option<Rc<TraceMessage>>,
    /// The command that a client sends.
    pub request: Option<Command>,
    /// The purpose of the timer that fires.
    pub timer: Option<TimerPurpose>,
    /// The rules of the protocol's pseudocode that the handler applies.
    pub rules: Vec<AppliedRule>,
    /// The effects that the handler requests. Those after a disk write are executed only once the write is durable.
    pub effects: Vec<Effect>,
    /// For each write that becomes durable, the event whose handler requested it.
    pub durable: Vec<u32>,
    /// The messages that leave the node, and the copies that the network makes.
    pub sent: Vec<Rc<TraceMessage>>,
    /// The commands that the node delivers to its state machine.
    pub delivered: Vec<Delivery>,
    /// The commands whose clients receive a reply.
    pub answered: Vec<Command>,
    /// What makes the event notable: a fault, an election, the first delivery at a log index, or a violation.
    pub milestones: Vec<MilestoneKind>,
    /// The node before the event; `None` while it is down.
    pub before: Option<Rc<NodeState>>,
    /// The node after the event.
    pub after: Option<Rc<NodeState>>,
}

impl TraceEvent {
    /// Returns the message that a handler receives in this event.
    pub fn received(&self) -> Option<&TraceMessage> {
        if self.event.kind == EventKind::Arrive { self.message.as_deref() } else { None }
    }

    /// Returns whether a timer other than a retransmission timer fires.
    pub fn times_out(&self) -> bool {
        self.timer.is_some_and(|purpose| purpose != TimerPurpose::Retransmit)
    }

    /// Returns whether the node considered itself the leader before the event.
    pub fn was_leader(&self) -> bool {
        self.before.as_ref().is_some_and(|node| node.summary.leads)
    }
}

/// A message, with its payload and its origin.
#[derive(Clone, Debug)]
pub struct TraceMessage {
    /// The message's id. Ids count from 0 in sending order.
    pub id: u32,
    /// The sender, receiver and kind, and the message's status when it was sent.
    pub record: MessageRecord,
    /// The event whose handler sent it. This precedes the actual sending if the message waited for a disk write.
    pub handler: u32,
    /// The id of the message that triggered that handler, and the event in which that message was sent.
    pub cause: Option<(u32, u32)>,
    /// The purpose and payload, in protocol-independent terms.
    pub contents: Contents,
    /// The protocol-specific fields, by name.
    pub fields: Fields,
    /// The name of its [phase](ProtocolModel::phases).
    pub(crate) phase: Option<&'static str>,
    /// If the sender is Byzantine, which of its two copies of the protocol (twins) sent the message: 0 or 1.
    pub twin: Option<u8>,
    /// The id of the original if this is a duplicate, and otherwise `id`.
    pub original: u32,
}

impl TraceMessage {
    /// Returns the field `name`.
    pub fn field(&self, name: &str) -> Option<&FieldValue> {
        self.fields.iter().find(|(field_name, _)| *field_name == name).map(|(_, value)| value)
    }
}

/// A snapshot of a node between two events.
#[derive(Clone, Debug)]
pub struct NodeState {
    /// Its epoch, its leader and the extent of its log.
    pub summary: NodeSummary,
    /// The node's role, in protocol-independent terms.
    pub role: NodeRole,
    /// What the node needs before it can proceed.
    pub waits: Vec<Wait>,
    /// The last entries of its log, each with its index.
    pub tail: Vec<(u64, LogEntry)>,
    /// The current purpose of each timer, by timer index.
    timers: Vec<TimerPurpose>,
}
