//! Collects [`Note`]s, the background that the narration needs to explain a request or a decision: what triggered it,
//! which log entries precede it, and which messages a node counted.

use super::Reader;
use crate::beats::beat::BeatMessage;
use crate::beats::claim::Reason;
use crate::beats::item::{Note, Thread, ThreadKind};
use crate::beats::phrases;
use consensus_protocols::protocol::pseudocode::Operand;
use consensus_protocols::protocol::{NodeId, Problem, Purpose, growing_timeouts};
use consensus_simulation::simulation::EventKind;
use consensus_simulation::sorting::CompactSort;
use consensus_simulation::trace::TraceEvent;
use indexmap::IndexMap;
use std::ops::Range;

/// How many log entries before a command are examined.
const MAX_PRECEDING_ENTRIES: u64 = 16;
/// Retries are noted only for messages with at most this many commands, because a sentence names no more.
const MAX_RETRIED_COMMANDS: usize = 3;

/// The messages that have arrived.
#[derive(Clone, Default)]
pub(crate) struct Arrivals {
    /// The time of the latest arrival, keyed by receiver and sender.
    pub last_heard_us: IndexMap<(NodeId, NodeId), u64>,
    /// For single-value consensus, the messages keyed by receiver, kind and epoch, and then by sender.
    votes: IndexMap<(NodeId, u8, u64), IndexMap<NodeId, BeatMessage>>,
}

/// Returns the log indices just before `index`. A log starts at index 1.
fn preceding_indices(index: u64) -> Range<u64> {
    index.saturating_sub(MAX_PRECEDING_ENTRIES).max(1)..index
}

/// Returns the note that a handler has doubled its node's timeouts, if it has.
pub(super) fn timeout_growth(handler_call: &TraceEvent) -> Option<Note> {
    let applied =
        handler_call.rules.iter().find(|applied| applied.rule.name == growing_timeouts::rule::DOUBLE_TIMEOUTS.name)?;
    let [Operand::Number(factor)] = applied.operands[..] else { return None };
    Some(Note::TimeoutsGrew { node: handler_call.event.node, factor })
}

impl Reader {
    /// Records the message that arrives in this event, if any.
    pub(super) fn read_arrival(&mut self, handler_call: &TraceEvent) {
        if handler_call.event.kind != EventKind::Arrive {
            return;
        }
        self.arrivals.last_heard_us.insert((handler_call.event.node, handler_call.event.peer), handler_call.event.at);
        if self.protocol().problem == Problem::Consensus
            && let Some(message) = BeatMessage::about(handler_call)
        {
            let senders = self.arrivals.votes.entry((message.to, message.kind, message.contents.epoch)).or_default();
            senders.entry(message.from).or_insert(message);
        }
    }

    /// Returns the notes for a request, given its `first` message. `joins` is set if the sender joins an election that
    /// another node called.
    pub(super) fn request_notes(
        &self,
        handler_call: &TraceEvent,
        thread: ThreadKind,
        joins: bool,
        first: &BeatMessage,
    ) -> Vec<Note> {
        let node = first.from;
        let world = self.world();
        if joins {
            let by = (handler_call.event.kind == EventKind::Arrive).then_some(handler_call.event.peer);
            return vec![Note::Prompted { node, by }];
        }
        // In Ben-Or, a proposal follows from the reports of 0 and 1 that the node has received.
        if let Some((rule, proposal)) = self.narration().coin_rounds.as_ref().map(|rounds| rounds.reports)
            && let Some(applied) = handler_call.rules.iter().find(|applied| applied.rule.name == rule.name)
            && let [_, Operand::Nodes(zeros), Operand::Nodes(ones), ..] = &applied.operands[..]
        {
            if phrases::kind_name(world.scenario().protocol, first.kind) != proposal {
                return Vec::new();
            }
            return vec![Note::ReportsReceived { node, zeros: zeros.len(), ones: ones.len() }];
        }
        let mut notes = Vec::new();
        // The narration skips some commands. Note the preceding entries, so that it can name those that it skipped.
        if thread == ThreadKind::Command
            && self.replicates_log()
            && let Some(&(last_index, _)) = first.contents.commands.last()
        {
            for index in preceding_indices(last_index) {
                if let Some(entry) = self.entry_of_sender(first, index) {
                    notes.push(Note::PrecededBy {
                        command: entry.command,
                        position: index,
                        is_uncommitted: index > world.max_delivered_index(),
                    });
                }
            }
        }
        notes.extend(self.retries(first));
        notes
    }

    /// Returns a note for each command of a message that is also in an earlier entry of its sender's log.
    fn retries(&self, message: &BeatMessage) -> Vec<Note> {
        let appends = self.replicates_log() && self.is_built_in() && message.contents.purpose == Purpose::Store;
        if !appends || message.contents.commands.len() > MAX_RETRIED_COMMANDS {
            return Vec::new();
        }

        let mut notes = Vec::new();
        for &(position, command) in message.contents.commands.iter().filter(|(_, command)| !command.is_noop()) {
            let has_command =
                |index: &u64| self.entry_of_sender(message, *index).is_some_and(|entry| entry.command == command);
            if let Some(earlier) = preceding_indices(position).find(has_command) {
                notes.push(Note::Retry { command, position, earlier });
            }
        }
        notes
    }

    /// Returns a note that the node was in `epoch`, the term or ballot of its messages, when `handler_call` ran.
    /// All-to-all rounds and recoveries get no note, because they are not tied to an epoch.
    pub(super) fn acted_in(&self, handler_call: &TraceEvent, thread: Thread, epoch: u64) -> Option<Note> {
        let node = handler_call.event.node;
        let has_binding_epoch = self.is_built_in()
            && self.protocol().epoch_word.is_some()
            && !matches!(thread.kind, ThreadKind::Round | ThreadKind::Other);
        let is_in_epoch =
            handler_call.after.as_ref()?.summary.epoch == epoch && !self.world().byzantine_nodes().contains(node);
        (has_binding_epoch && is_in_epoch).then_some(Note::ActedIn { node, epoch })
    }

    /// Returns the messages by which a handler has decided, if the `reason` of its decision names their senders.
    pub(super) fn counted_messages(&self, handler_call: &TraceEvent, reason: &Reason) -> Option<Note> {
        let node = handler_call.event.node;
        // A decision rule lists the counted senders as its second operand. Without a third operand for the ballot,
        // their messages belong to the node's current round.
        let (senders, epoch) = match &reason.values[..] {
            [_, Operand::Nodes(senders), Operand::Number(ballot)] => (senders, *ballot),
            [_, Operand::Nodes(senders)] => (senders, self.world().cluster().summary(node)?.epoch),
            _ => return None,
        };
        // For an arrival, `aux` is the kind of the message.
        let arrived = self.arrivals.votes.get(&(node, handler_call.event.aux, epoch))?.values();
        let mut messages: Vec<BeatMessage> = arrived.filter(|vote| senders.contains(vote.from)).cloned().collect();
        messages.compact_sort_by_key(|message| message.id);
        Some(Note::Counted(messages))
    }
}
