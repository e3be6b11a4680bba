//! One step of the story of a run.

use super::claim::{BeatClaim, Support};
use super::faces::Face;
use crate::english;
use consensus_engine::internal::trace::{TraceEvent, TraceMessage};
use consensus_engine::protocol::{Command, Contents, FieldValue, Fields, NodeId, NodeSet};
use consensus_engine::simulation::{MessageRecord, MessageStatus};
use std::ops::Range;

/// One step of the story of a run: a fault, a timeout, a round of messages, or a result.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Beat {
    /// The events that lead from the previous beat to this one. Its picture shows the run after the last of them.
    pub events: Range<u32>,
    /// Its name in a few words: "n1 asks for votes".
    pub name: String,
    /// What happens, and why.
    pub sentence: String,
    /// The nodes that it is about.
    pub nodes: NodeSet,
    /// The messages that it tells of, in the order in which they were sent. Some may have arrived.
    pub messages: Vec<BeatMessage>,
    /// Whether it folds repetitions: "three more elections fail".
    pub folded: bool,
    /// What its name and its sentence claim.
    pub claim: BeatClaim,
    /// What the node that waits for a quorum, or that acts on one, has received.
    pub support: Option<Support>,
    /// The position in the log of the command that it speaks of.
    pub position: Option<u64>,
    /// Whether it shows only what earlier beats have shown, and no news follows soon. A slide ends before it.
    pub repeats: bool,
    /// Whether a lecturer's text replaces the explanation at the end of its sentence.
    #[doc(hidden)]
    pub own_words: bool,
    /// Its sentence without the remark on what the stage leaves out, if it has that remark.
    pub(crate) diagram_sentence: Option<String>,
}

impl Beat {
    /// Returns its name as a sentence.
    pub fn title(&self) -> String {
        format!("{}.", english::upper(&self.name))
    }

    /// Returns its sentence without the remark on what the stage leaves out, which a diagram may draw.
    pub fn sentence_for_diagrams(&self) -> String {
        self.diagram_sentence.as_ref().unwrap_or(&self.sentence).clone()
    }

    /// Returns what its sentence adds to its title.
    pub fn details(&self) -> &str {
        self.sentence.strip_prefix(&self.title()).unwrap_or(&self.sentence).trim_start()
    }
}

/// A message of which a beat tells.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct BeatMessage {
    /// Its number in the trace.
    pub id: u32,
    pub from: NodeId,
    pub to: NodeId,
    /// The index of its kind among the protocol's kinds of message.
    pub kind: u8,
    pub contents: Contents,
    /// What has become of it at the end of the beat.
    pub fate: Fate,
    /// What it says, in a few words: "votes for n1". The messages of one broadcast have the same label.
    pub label: String,
    /// The face of a liar that has sent it, if that is known.
    pub(crate) face: Option<Face>,
    pub(crate) fields: Fields,
}

impl BeatMessage {
    /// Returns a message without a label.
    pub(super) fn of(message: &TraceMessage) -> BeatMessage {
        let MessageRecord { from, to, kind, status, .. } = message.record;
        let (id, contents, label) = (message.id, message.contents.clone(), String::new());
        let face = Face::of(message);
        BeatMessage {
            id,
            from,
            to,
            kind,
            contents,
            fate: Fate::of(status),
            label,
            face,
            fields: message.fields.clone(),
        }
    }

    /// Returns its round within its epoch, or 0 if it names none.
    pub(super) fn round(&self) -> u64 {
        match self.fields.iter().find(|(name, _)| *name == "round") {
            Some((_, FieldValue::Number(round))) => *round,
            _ => 0,
        }
    }

    /// Returns the position of its last command in a log, if it names one.
    pub(super) fn position(&self) -> Option<u64> {
        self.contents.commands.last().map(|(position, _)| *position).filter(|position| *position > 0)
    }

    /// Returns its commands without their positions.
    pub(super) fn commands(&self) -> impl DoubleEndedIterator<Item = Command> {
        self.contents.commands.iter().map(|(_, command)| *command)
    }

    /// Returns the message between two nodes that arrives in an event, or that the event drops, delays or copies.
    pub(super) fn about(event: &TraceEvent) -> Option<BeatMessage> {
        event.message.as_deref().filter(|message| message.record.from != message.record.to).map(BeatMessage::of)
    }
}

/// What has become of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Fate {
    InFlight,
    Arrived,
    /// It was dropped or stopped by a cut, or its receiver was down.
    Lost,
}

impl Fate {
    pub(super) fn of(status: MessageStatus) -> Fate {
        match status {
            MessageStatus::InFlight => Fate::InFlight,
            MessageStatus::Arrived => Fate::Arrived,
            MessageStatus::Lost | MessageStatus::LostAtOnce => Fate::Lost,
        }
    }
}
