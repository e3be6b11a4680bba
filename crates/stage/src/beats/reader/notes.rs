//! Finds what has led to a request or to a decision.

use super::Reader;
use crate::beats::beat::BeatMessage;
use crate::beats::claim::Reason;
use crate::beats::item::{Note, Thread, ThreadKind};
use crate::beats::phrases;
use consensus_engine::internal::trace::TraceEvent;
use consensus_engine::protocol::pseudocode::Operand;
use consensus_engine::protocol::{Command, NodeId, Problem, Purpose};
use consensus_engine::simulation::EventKind;
use indexmap::IndexMap;

/// The number of earlier entries of a log that are noted with a command.
const EARLIER: u64 = 16;
/// The most commands of a message for which retries are noted. A sentence does not name more.
const RETRIES: usize = 3;

/// The messages that have arrived.
#[derive(Default)]
pub struct Arrivals {
    /// The time of the last one, by receiver and sender, µs.
    pub heard: IndexMap<(NodeId, NodeId), u64>,
    /// Where nodes decide one value: the messages by receiver, kind and epoch, and then by sender.
    votes: IndexMap<(NodeId, u8, u64), IndexMap<NodeId, BeatMessage>>,
}

impl Reader {
    /// Notes the message that arrives in an event.
    pub(super) fn read_arrival(&mut self, handler: &TraceEvent) {
        if handler.event.kind != EventKind::Arrive {
            return;
        }
        self.arrivals.heard.insert((handler.event.node, handler.event.peer), handler.event.at);
        if self.protocol().problem == Problem::Consensus
            && let Some(message) = BeatMessage::about(handler)
        {
            let senders = self.arrivals.votes.entry((message.to, message.kind, message.contents.epoch)).or_default();
            senders.entry(message.from).or_insert(message);
        }
    }

    /// Returns the notes for a request. `joins`: another node has called for the same election first.
    pub(super) fn request_notes(
        &self,
        handler: &TraceEvent,
        thread: ThreadKind,
        joins: bool,
        first: &BeatMessage,
    ) -> Vec<Note> {
        let (node, world) = (first.from, self.world());
        if joins {
            let by = (handler.event.kind == EventKind::Arrive).then_some(handler.event.peer);
            return vec![Note::Prompted { node, by }];
        }
        if let Some((rule, proposal)) = self.narration().coin_rounds.as_ref().map(|rounds| rounds.reports)
            && let Some(applied) = handler.rules.iter().find(|applied| applied.rule.name == rule.name)
            && let [_, Operand::Nodes(zeros), Operand::Nodes(ones), ..] = &applied.operands[..]
        {
            let proposes = phrases::kind_name(world.scenario().protocol, first.kind) == proposal;
            return Vec::from_iter(proposes.then_some(Note::Heard { node, zeros: zeros.len(), ones: ones.len() }));
        }
        let last = if thread == ThreadKind::Command && self.is_log() { first.contents.commands.last() } else { None };
        let earlier = last.map_or(0..0, |(position, _)| position.saturating_sub(EARLIER).max(1)..*position);
        let note =
            |at| Some(Note::After { command: self.entry_of_sender(first, at)?.command, open: at > world.frontier() });
        earlier.filter_map(note).chain(self.retries(first)).collect()
    }

    /// Returns a note for each command of a message that is also in an earlier entry of its sender's log.
    fn retries(&self, message: &BeatMessage) -> Vec<Note> {
        let appends = self.is_log() && self.has_phrases() && message.contents.purpose == Purpose::Store;
        let retry = |&(position, command): &(u64, Command)| {
            let has_command = |at: &u64| self.entry_of_sender(message, *at).is_some_and(|own| own.command == command);
            let earlier = (position.saturating_sub(EARLIER).max(1)..position).find(has_command)?;
            Some(Note::Retry { command, position, earlier })
        };
        if !appends || message.contents.commands.len() > RETRIES {
            return Vec::new();
        }
        message.contents.commands.iter().filter(|(_, command)| !command.is_noop()).filter_map(retry).collect()
    }

    /// Notes that a handler has acted in `epoch`, the one of its messages. Rounds and recoveries do not bind a node to one.
    pub(super) fn acted_in(&self, handler: &TraceEvent, thread: Thread, epoch: u64) -> Option<Note> {
        let node = handler.event.node;
        let binds = self.has_phrases()
            && self.protocol().epoch_word.is_some()
            && !matches!(thread.kind, ThreadKind::Round | ThreadKind::Other);
        let is_in_epoch = handler.after.as_ref()?.summary.epoch == epoch && !self.world().lying().contains(node);
        (binds && is_in_epoch).then_some(Note::ActedIn { node, epoch })
    }

    /// Returns the messages by which a handler has decided, if the `reason` of its decision names their senders.
    pub(super) fn counted(&self, handler: &TraceEvent, reason: &Reason) -> Option<Note> {
        let node = handler.event.node;
        let (senders, epoch) = match &reason.values[..] {
            [_, Operand::Nodes(senders), Operand::Number(ballot)] => (senders, *ballot),
            [_, Operand::Nodes(senders)] => (senders, self.world().cluster().summary(node)?.epoch),
            _ => return None,
        };
        let arrived = self.arrivals.votes.get(&(node, handler.event.aux, epoch))?.values();
        let mut messages: Vec<BeatMessage> = arrived.filter(|vote| senders.contains(vote.from)).cloned().collect();
        messages.sort_by_key(|message| message.id);
        Some(Note::Counted(messages))
    }
}
