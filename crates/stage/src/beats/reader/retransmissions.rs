//! Tells new requests from heartbeats and retransmissions, which the narration mostly omits.
//!
//! A *round* is one request sent to several nodes, and the requests in one *group* share a narrated step. [`Part`] is
//! the role of a kind of message. Only the built-in protocols have *phrases* (text templates).

use super::Reader;
use super::rounds::Round;
use crate::beats::beat::BeatMessage;
use crate::beats::claim::BeatClaim;
use crate::beats::item::{Item, ThreadKind};
use crate::protocols::narration::Part;
use consensus_engine::internal::trace::TraceEvent;
use consensus_engine::protocol::{Contents, LeaderModel, NodeSet, Problem, Purpose};
use consensus_engine::simulation::{EventKind, MessageStatus};

/// The number of recent rounds or log entries that are searched to recognise a retransmission.
pub(super) const RETRANSMISSION_LOOKBACK: usize = 16;

impl Reader {
    /// Assigns a retransmission of commands to the round that first carried one of them, so that its answer counts
    /// there. The message is narrated only if that round omitted its receiver and it can arrive. It is grouped with the
    /// round's other requests only while none has arrived, because a group is shown at the time of its last event.
    pub(super) fn read_retransmission(&mut self, event: u32, message: &BeatMessage) {
        let Some(round_index) = self.original_round(message) else { return };
        self.index.by_message.insert(message.id, round_index);

        let is_open = self.rounds[round_index].commands.last().is_some_and(|last| !self.is_already_committed(last));
        let can_arrive =
            self.world().up().contains(message.to) && !self.world().network().blocked(message.from, message.to);
        let has_arrived = |id: &u32| self.world().trace().messages[*id as usize].status == MessageStatus::Arrived;
        let is_late = self.rounds[round_index].request_ids.iter().any(has_arrived);
        let round = &mut self.rounds[round_index];
        if !is_open || !can_arrive || round.thread.kind != ThreadKind::Command {
            return;
        }

        let is_new_receiver = round.receivers.insert(message.to);
        if is_new_receiver {
            let from = NodeSet::of(message.from);
            let to = NodeSet::of(message.to);
            let claim = BeatClaim::Sent {
                kind: message.kind,
                from,
                to,
                epoch: message.contents.epoch,
                joins: false,
                reason: None,
            };
            if is_late {
                round.request_group = self.groups.create();
                round.request_ids.clear();
            }
            round.request_ids.push(message.id);
            let item = Item::new(event, message.from, claim).within(Some(round.thread), Some(round.request_group));
            self.items.push(Item { position: message.position(), messages: vec![message.clone()], ..item });
        }
    }

    /// Returns the index of the first recent round whose last command `message` sends again.
    fn original_round(&self, message: &BeatMessage) -> Option<usize> {
        let Contents { epoch, commands, .. } = &message.contents;
        let is_original = |round: &Round| {
            (round.from, round.kind, round.epoch) == (message.from, message.kind, *epoch)
                && round.face.is_none_or(|face| message.face == Some(face))
                && round.commands.last().is_some_and(|last| commands.contains(last))
        };
        let first_recent = self.rounds.len().saturating_sub(RETRANSMISSION_LOOKBACK);
        self.rounds[first_recent..].iter().position(is_original).map(|offset| first_recent + offset)
    }

    /// Returns `false` for a heartbeat or a retransmission.
    pub(super) fn is_new_request(&self, handler: &TraceEvent, part: Part, message: &BeatMessage) -> bool {
        // In leaderless protocols and in PBFT, a reply to the `Status` heartbeat is always a retransmission.
        let answers_heartbeat =
            BeatMessage::about(handler).is_some_and(|trigger| trigger.contents.purpose == Purpose::Alive);
        if answers_heartbeat && self.has_phrases() && self.protocol().model().leadership == LeaderModel::None {
            return false;
        }
        if self.has_echoes() {
            return !answers_heartbeat;
        }

        match part {
            Part::Call => message.contents.purpose != Purpose::Alive,
            Part::Command => self.sends_new_command(handler, message),
            _ => true,
        }
    }

    /// Returns whether a replication message, such as AppendEntries, is more than a heartbeat or a retransmission.
    fn sends_new_command(&self, handler: &TraceEvent, message: &BeatMessage) -> bool {
        let Some(&(position, command)) = message.contents.commands.last() else {
            // A user-written protocol need not report the commands in its messages.
            return message.contents.purpose == Purpose::Store && !self.has_phrases();
        };
        if !command.is_noop() && !self.index.by_command.contains_key(&command) {
            return true;
        }

        let is_built_in_log = self.protocol().problem == Problem::Replication && self.has_phrases();
        if !is_built_in_log {
            // Assume that only timers cause retransmissions.
            return handler.event.kind != EventKind::Fire;
        }
        if self.is_manual() {
            // Log repair is narrated too, so any entry that the receiver lacks is new.
            let receiver_entry = self.world().cluster().log_entry(message.to, position);
            return receiver_entry.is_none_or(|entry| entry.command != command);
        }

        // A known command counts as new if a client submits it to a leader that does not have it yet.
        let recent_indices = (1..position).rev().take(RETRANSMISSION_LOOKBACK);
        let mut recent_entries = recent_indices.filter_map(|index| self.entry_of_sender(message, index));
        let sender_has_command = self.world().application(message.from).knows(command)
            || recent_entries.any(|entry| entry.command == command);
        handler.event.kind == EventKind::Ask && !sender_has_command
    }
}
