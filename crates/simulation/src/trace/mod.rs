//! The annotated trace: all that each event of a run has done, as plain data.
//!
//! A run keeps a few bytes for each event. A [`Tracer`] plays it again and adds the rest. Beats, diagrams and step lists read
//! that, and [`JsonLines`] writes it as JSON.

mod json;
mod tracer;

pub use json::JsonLines;
pub use tracer::Tracer;

use crate::simulation::{Delivery, Event, EventKind, MessageRecord, MilestoneKind};
use consensus_protocols::protocol::pseudocode::AppliedRule;
use consensus_protocols::protocol::*;
use std::rc::Rc;

/// One event, with all that it has done.
#[derive(Clone, Debug)]
pub struct TraceEvent {
    /// Its number, from 0.
    pub number: u32,
    /// Its time, kind, node and cause.
    pub event: Event,
    /// The message that arrives, or that is lost, dropped, delayed or copied.
    pub message: Option<Rc<TraceMessage>>,
    /// The command that a client sends.
    pub request: Option<Command>,
    /// What the timer that fires is for.
    pub timer: Option<TimerPurpose>,
    /// The rules that the handler applies.
    pub rules: Vec<AppliedRule>,
    /// The effects that the handler asks for. Those after a write take place only once that is durable.
    pub effects: Vec<Effect>,
    /// For each write that becomes durable, the event whose handler has asked for it.
    pub durable: Vec<u32>,
    /// The messages that leave the node, and the copies that the network makes.
    pub sent: Vec<Rc<TraceMessage>>,
    /// What the node delivers.
    pub delivered: Vec<Delivery>,
    /// The commands whose clients get their answers.
    pub answered: Vec<Command>,
    /// Whether it is a fault, an election, the first delivery at a position, or a violation.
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

    /// Returns whether a timer fires that does more than repeat messages.
    pub fn times_out(&self) -> bool {
        self.timer.is_some_and(|purpose| purpose != TimerPurpose::Retransmit)
    }

    /// Returns whether the node believed before the event that it leads.
    pub fn has_led(&self) -> bool {
        self.before.as_ref().is_some_and(|node| node.summary.leads)
    }
}

/// A message.
#[derive(Clone, Debug)]
pub struct TraceMessage {
    /// Its number, from 0.
    pub id: u32,
    /// Its nodes and its kind, and its fate when it was sent.
    pub record: MessageRecord,
    /// The event whose handler has sent it. That is an earlier one if the message has waited for the disk.
    pub handler: u32,
    /// The message that this handler has received, and the event in which that was sent.
    pub cause: Option<(u32, u32)>,
    /// What it is for and what it carries, in the words that all protocols share.
    pub contents: Contents,
    /// Its fields.
    pub fields: Fields,
    /// The name of its [phase](ProtocolModel::phases).
    pub phase: Option<&'static str>,
    /// The face that has sent it, 0 or 1, if its sender had two.
    pub face: Option<u8>,
    /// The message of which it is a copy, or else its own number.
    pub original: u32,
}

impl TraceMessage {
    /// Returns the field `name`.
    pub fn field(&self, name: &str) -> Option<&FieldValue> {
        self.fields.iter().find(|(own, _)| *own == name).map(|(_, value)| value)
    }
}

/// A node between two of its events.
#[derive(Clone, Debug)]
pub struct NodeState {
    /// Its epoch, its leader and the extent of its log.
    pub summary: NodeSummary,
    /// What it does.
    pub role: NodeRole,
    /// What it waits for.
    pub waits: Vec<Wait>,
    /// The last entries of its log, each with its position.
    pub tail: Vec<(u64, LogEntry)>,
    /// What each of its timers would do.
    timers: Vec<TimerPurpose>,
}
