//! Writes the text about lost and blocked messages for a beat (one narrated step of a run). The methods that return a
//! single sentence return an empty string if there is nothing to report.

use super::Narrator;
use crate::beats::beat::{BeatMessage, Fate};
use crate::beats::item::Note;
use crate::beats::phrases;
use crate::beats::template::{Placeholders, nodes};
use consensus_protocols::protocol::{Command, NodeSet};
use consensus_simulation::simulation::EventKind;
use consensus_simulation::sorting::CompactSort;
use consensus_views::english::{count, number, upper};

impl Narrator<'_> {
    /// Returns the title and the text of a beat that is only about lost messages.
    pub(super) fn lost_messages(&self) -> (String, String) {
        let name = count(self.messages.len(), "message is lost", "messages are lost");
        let mut sorted: Vec<&BeatMessage> = self.messages.iter().collect();
        sorted.compact_sort_by_key(|message| message.kind);
        let by_kind = sorted.chunk_by(|a, b| a.kind == b.kind);
        let sentences: Vec<String> = by_kind.map(|lost| self.loss_sentence(lost)).collect();
        (name, sentences.join(" "))
    }

    /// Describes lost messages of one kind.
    fn loss_sentence(&self, lost: &[&BeatMessage]) -> String {
        let from: NodeSet = lost.iter().map(|message| message.from).collect();
        let to: NodeSet = lost.iter().map(|message| message.to).collect();
        let commands: Vec<Command> = lost.iter().flat_map(|message| message.commands()).collect();
        let with = if commands.is_empty() { String::new() } else { format!(" with {}", self.commands(&commands)) };
        let kind = phrases::kind_name(self.protocol, lost[0].kind);
        let crashed: NodeSet =
            lost.iter().filter(|message| self.is_lost_in_sender_crash(message)).map(|message| message.from).collect();
        let why = if from.is_subset(crashed) { ", because of the crash" } else { "" };
        match (from.len(), to.len()) {
            (1, _) | (_, 1) => {
                format!("{kind}{with} from {} is lost on its way to {}{why}.", nodes(from), nodes(to))
            }
            _ => format!("Some {kind} messages{with} from {} are lost on their way to {}.", nodes(from), nodes(to)),
        }
    }

    /// Returns whether the sender's crash caused the loss of `message`. Such losses directly follow the crash in the
    /// trace, at the same simulated time.
    fn is_lost_in_sender_crash(&self, message: &BeatMessage) -> bool {
        let trace = self.world.trace();
        let loss_event = trace.messages[message.id as usize].ended as usize;
        let mut earlier = (0..loss_event).rev().map(|number| trace.events[number]);
        let Some(cause) = earlier.find(|event| event.kind != EventKind::Lose) else { return false };
        cause.kind == EventKind::Crash && cause.node == message.from && cause.at == trace.events[loss_event].at
    }

    /// Returns whether the receiver had crashed, and not restarted, when `message` was lost.
    fn was_receiver_down(&self, message: &BeatMessage) -> bool {
        let trace = self.world.trace();
        let loss_event = trace.messages[message.id as usize].ended;
        let newest_first = trace.milestones.iter().rev();
        for milestone in newest_first.filter(|milestone| milestone.event <= loss_event && milestone.node == message.to)
        {
            match trace.events[milestone.event as usize].kind {
                EventKind::Crash => return true,
                EventKind::Start => return false,
                _ => {}
            }
        }
        false
    }

    /// Names the replies that a cut link blocks.
    pub(super) fn blocked_replies(&self) -> String {
        let sentence = |note: &Note| {
            let Note::BlockedReplies { from, asker } = *note else { return None };
            let placeholders = Placeholders { to: asker.to_string(), ..Placeholders::of(from) };
            Some(placeholders.fill("This blocks the answer{plural} of {from} to {to}."))
        };
        self.notes.iter().rev().find_map(sentence).unwrap_or_default()
    }

    /// Names the receivers that the sender cannot reach, if the beat has a single sender.
    pub(super) fn cut_off(&self, senders: NodeSet) -> String {
        let sentence = |note: &Note| match *note {
            Note::CutOff { node, from } if senders == NodeSet::of(node) => {
                Some(format!("{node} is cut off from {}.", nodes(from)))
            }
            _ => None,
        };
        self.notes.iter().rev().find_map(sentence).unwrap_or_default()
    }

    /// Names the nodes that crashed in the middle of a broadcast, and the receivers that they had sent it to.
    pub(super) fn partial_broadcast(&self) -> String {
        let sentence = |note: &Note| {
            let Note::PartialBroadcast { node, kind, reached } = note else { return None };
            let kind = phrases::kind_name(self.protocol, *kind);
            Some(format!(
                "{node} crashed in the middle of a broadcast: it sent its {kind} only to {}.",
                nodes(*reached)
            ))
        };
        self.notes.iter().filter_map(sentence).collect::<Vec<_>>().join(" ")
    }

    /// Says which of the beat's messages the network has already lost. Messages to a crashed node are not mentioned.
    pub(super) fn loss_remark(&self) -> String {
        let lost: Vec<&BeatMessage> = self
            .messages
            .iter()
            .filter(|message| message.fate == Fate::Lost && !self.was_receiver_down(message))
            .collect();
        let from: NodeSet = lost.iter().map(|message| message.from).collect();
        let to: NodeSet = lost.iter().map(|message| message.to).collect();
        match lost.len() {
            0 => String::new(),
            1 if self.messages.len() == 1 => "The message is lost.".to_owned(),
            lost_count if lost_count == self.messages.len() => "All these messages are lost.".to_owned(),
            1 => format!("The message from {} to {} is lost.", nodes(from), nodes(to)),
            lost_count if lost_count == self.messages.iter().filter(|message| to.contains(message.to)).count() => {
                format!("The messages to {} are lost.", nodes(to))
            }
            lost_count => format!("{} of these messages are lost.", upper(&number(lost_count))),
        }
    }
}
