//! The contents of a space–time diagram before layout: messages, marks (notable events), spans (periods such as a
//! leadership), headings and logical clocks. Events are identified by their numbers in the trace.

use super::barrier::Barrier;
use super::clocks::Causality;
use super::mark_text::MarkText;
use crate::drawing::Ink;
use consensus_narration::beats::twins::Twin;
use consensus_narration::beats::{Beat, BeatClaim};
use consensus_protocols::protocol::{FieldValue, MessageKind, NodeId, Purpose};
use consensus_simulation::simulation::{MessageRecord, MessageStatus, Trace};
use consensus_simulation::trace::TraceMessage;
use consensus_views::protocols::narration::MessageRole;
use std::ops::Range;
use std::rc::Rc;

/// How prominently a message is drawn, from least to most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Weight {
    /// The message is not part of the current narration.
    Untold,
    Faint,
    Plain,
    Strong,
}

/// A message between two nodes.
#[derive(Clone, Debug)]
pub(crate) struct Message {
    pub id: u32,
    /// The sender, the receiver, and the events in which the message left (`sent`) and arrived or was lost (`ended`).
    pub record: MessageRecord,
    pub kind: &'static MessageKind,
    /// The event whose handler sent the message. It precedes `record.sent` if the message waited for a disk write.
    pub handler: u32,
    pub purpose: Purpose,
    /// A short, possibly empty summary of the contents, such as "term 2".
    pub payload: Rc<str>,
    /// The colour of the command that it carries.
    pub colour: Option<u8>,
    /// For a reply: the id of the request, and the event in which the request was sent.
    pub answers: Option<(u32, u32)>,
    /// The first message of its broadcast, if that was sent in an earlier event.
    pub continues: Option<u32>,
    /// Whether it is a heartbeat or the reply to one.
    pub heartbeat: bool,
    /// Whether it is a message of Ben-Or's protocol that its receiver has not counted so far.
    pub uncounted: bool,
    /// Whether an earlier message on its link had the same kind and label, or it answers such a repetition.
    pub repeats: bool,
    /// If the sender is Byzantine, which of its two twins sent the message.
    pub twin: Option<Twin>,
    /// The full contents and the cause of the message, recovered by replaying the run.
    pub traced: Rc<TraceMessage>,
    /// The message's role in the protocol.
    pub part: MessageRole,
    /// The sender's term, ballot or view.
    pub senders_epoch: u64,
    /// Whether it is lost because its receiver is down.
    pub is_receiver_down: bool,
    /// The partition or cut that stops it, or at which it has waited.
    pub barrier: Option<Barrier>,
    pub weight: Weight,
}

impl Message {
    /// Returns whether it has arrived by the end of an event.
    pub(crate) fn has_arrived(&self, event: u32) -> bool {
        self.record.status == MessageStatus::Arrived && self.record.ended <= event
    }

    /// Discards what happens to the message from the event `end` on, so that it may be in flight again.
    pub(crate) fn truncate_at(&mut self, end: u32) {
        if self.record.ended >= end {
            self.record.ended = MessageRecord::IN_FLIGHT;
            self.record.status = MessageStatus::InFlight;
            self.barrier = self.barrier.and_then(|barrier| barrier.before(end));
        }
    }

    /// Returns whether the network has made it as a copy of another message.
    pub(crate) fn is_duplicate(&self) -> bool {
        self.traced.original != self.id
    }

    /// Returns whether it is lost at a partition or cut, or waits there.
    pub(crate) fn is_blocked(&self) -> bool {
        self.barrier.is_some_and(|barrier| match self.record.status {
            MessageStatus::Arrived => false,
            MessageStatus::InFlight => barrier.until.is_none(),
            MessageStatus::Lost | MessageStatus::LostAtOnce => true,
        })
    }

    /// Returns the message's `round` field, or 0 if it has none.
    pub(crate) fn round(&self) -> u64 {
        match self.traced.field("round") {
            Some(FieldValue::Number(round)) => *round,
            _ => 0,
        }
    }

    /// Returns the part of the label that follows the message's name: its payload and twin, in parentheses.
    pub(crate) fn details(&self) -> String {
        let twin = self.twin.map(|twin| consensus_stage::words::twin(twin as usize));
        consensus_views::protocols::payload::in_parentheses(&[&self.payload, twin.as_deref().unwrap_or_default()])
    }

    /// Returns a key that is equal for messages with the same label.
    pub(crate) fn label_key(&self) -> (u8, &str, Option<Twin>) {
        (self.record.kind, &self.payload, self.twin)
    }

    pub(crate) fn ink(&self) -> Ink {
        match (self.purpose, self.colour) {
            (Purpose::Refuse, _) if self.kind.reply => Ink::Alarm,
            (_, Some(colour)) => Ink::Command(colour),
            _ if self.heartbeat => Ink::Soft,
            (Purpose::AskToLead | Purpose::Support, _) => Ink::Vote,
            _ => Ink::Text,
        }
    }
}

/// The kind of a mark. If space is short, earlier kinds take precedence.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum MarkKind {
    Violation,
    Crash,
    Restart,
    Elected,
    Delivery,
    /// In Ben-Or's protocol, a node takes its next value from a coin toss.
    Toss,
    /// In Ben-Or's protocol, a node takes its next value from a proposal.
    Adoption,
    /// An explanatory comment on the event.
    Remark,
    /// A timeout that begins an election.
    Timeout,
    /// A fault of one node other than a crash.
    NodeFault,
    /// A change of the network.
    Network,
    /// An intervention that needs no marker, because a message's arrow shows it or it only concerns the script.
    Scheduling,
    /// Repetitions that end here are left out.
    Folded,
    Heartbeat,
}

/// An event that gets a marker or a label.
#[derive(Clone, Debug)]
pub(crate) struct Mark {
    pub event: u32,
    pub node: NodeId,
    pub kind: MarkKind,
    /// The label. For a [result](MarkKind::is_result), it omits the node's name, as in "becomes leader".
    pub text: MarkText,
}

impl MarkKind {
    /// Returns whether the mark is a fault or a repair of a node or of the network.
    pub(crate) fn is_fault(self) -> bool {
        matches!(self, MarkKind::Crash | MarkKind::Restart | MarkKind::NodeFault | MarkKind::Network)
    }

    /// Returns whether the mark is a result: a node is elected, delivers, or takes a new value.
    pub(crate) fn is_result(self) -> bool {
        matches!(self, MarkKind::Elected | MarkKind::Delivery | MarkKind::Toss | MarkKind::Adoption)
    }
}

impl Mark {
    pub(crate) fn new(event: u32, node: NodeId, kind: MarkKind, text: impl Into<MarkText>) -> Mark {
        Mark { event, node, kind, text: text.into() }
    }

    /// Describes the mark in a sentence without a full stop.
    pub(crate) fn sentence(&self) -> String {
        let text = self.text.as_str();
        if self.kind.is_result() { format!("{} {text}", self.node) } else { text.to_owned() }
    }
}

/// A state of a node or of the cluster that lasts for some time.
#[derive(Clone, Debug)]
pub(crate) enum State {
    Leads(NodeId),
    Down(NodeId),
    /// The node is Byzantine.
    Byzantine(NodeId),
    Leaderless,
}

/// The period in which a state holds.
#[derive(Clone, Debug)]
pub(crate) struct Span {
    pub state: State,
    /// The event with which the period begins.
    pub from: u32,
    /// The event with which the period ends, or `None` if it has not ended.
    pub to: Option<u32>,
    /// The lines of the label, which is shown if there is room.
    pub words: Vec<String>,
}

/// A heading above an event.
#[derive(Clone, Debug)]
pub(crate) struct Heading {
    pub event: u32,
    pub node: NodeId,
    pub title: Title,
}

/// What a heading says.
#[derive(Clone, Debug)]
pub(crate) enum Title {
    /// The number of a sentence below the diagram.
    Number(usize),
    Name(String),
    /// A name that is left out rather than stacked on others.
    Aside(String),
}

/// An event that has logical clocks.
#[derive(Clone, Debug)]
pub(crate) struct Stamp {
    pub event: u32,
    pub node: NodeId,
    /// The clock that is shown.
    pub clock: Option<String>,
}

/// The contents of a diagram. Each list is in the order of its events.
#[derive(Clone, Debug, Default)]
pub(crate) struct Content {
    pub events: Range<u32>,
    pub messages: Vec<Message>,
    pub marks: Vec<Mark>,
    pub spans: Vec<Span>,
    pub headings: Vec<Heading>,
    pub stamps: Vec<Stamp>,
    /// The event whose causal past and future are shaded.
    pub causality: Option<Causality>,
}

impl Heading {
    /// Returns the heading of a beat, that is, of one narrated step of the run. It goes above the last coin toss or
    /// adoption among `marks` that the beat describes, or else above the beat's last event.
    pub(crate) fn of(beat: &Beat, trace: &Trace, marks: &[Mark], title: Title) -> Heading {
        let last = beat.events.end.saturating_sub(1);
        let is_described = |mark: &&Mark| {
            matches!(mark.kind, MarkKind::Toss | MarkKind::Adoption)
                && matches!(beat.claim, BeatClaim::Applied { nodes, .. } if nodes.contains(mark.node))
                && (beat.events.contains(&mark.event) || mark.event == trace.trigger(last))
        };
        let event = marks.iter().filter(is_described).map(|mark| mark.event).max().unwrap_or(last);
        Heading { event, node: trace.events.get(event as usize).map_or(NodeId(0), |event| event.node), title }
    }
}
