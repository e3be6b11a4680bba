//! Distinguishes new requests from heartbeats and retransmissions, for the step-by-step narration of a run.
//!
//! The rule is that a command is narrated once per receiver. Suppose that n0 sends entry 5 to n1, and later to both n1
//! and n2. The second message to n1 is omitted, although its reply counts towards the quorum for entry 5. The message
//! to n2 is narrated, since n2 would otherwise seem to acknowledge an entry that it was never sent.
//!
//! A *round* is one request sent to several nodes, with its replies. An [`Item`] is one fact to narrate, and the items
//! of one *group* are shown as a single step.

use super::Reader;
use super::rounds::Round;
use crate::beats::beat::BeatMessage;
use crate::beats::claim::BeatClaim;
use crate::beats::item::{Item, ThreadKind};
use consensus_protocols::protocol::{Contents, LeaderModel, NodeSet, Problem, Purpose};
use consensus_simulation::simulation::{EventKind, MessageStatus};
use consensus_simulation::trace::TraceEvent;
use consensus_views::protocols::narration::MessageRole;

/// The number of recent rounds or log entries that are searched to recognise a retransmission.
pub(super) const RETRANSMISSION_LOOKBACK: usize = 16;

impl Reader {
    /// Assigns a retransmission to its original round, so that the reply counts towards that round's quorum. Also
    /// narrates the message if it brings an uncommitted command to a new, reachable receiver.
    pub(super) fn read_retransmission(&mut self, event: u32, message: &BeatMessage) {
        let Some(round_index) = self.original_round(message) else { return };
        self.index.by_message.insert(message.id, round_index);

        let is_uncommitted =
            self.rounds[round_index].commands.last().is_some_and(|last| !self.is_already_committed(last));
        let can_arrive =
            self.world().up().contains(message.to) && !self.world().network().blocked(message.from, message.to);
        let has_arrived = |id: &u32| self.world().trace().messages[*id as usize].status == MessageStatus::Arrived;
        let earlier_request_arrived = self.rounds[round_index].request_ids.iter().any(has_arrived);
        let round = &mut self.rounds[round_index];
        if !is_uncommitted || !can_arrive || round.thread.kind != ThreadKind::Command {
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
            // A group is shown at its last event. Start a new one, or the earlier requests would be shown as sent only
            // after they have arrived.
            if earlier_request_arrived {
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
                && round.twin.is_none_or(|twin| message.twin == Some(twin))
                && round.commands.last().is_some_and(|last| commands.contains(last))
        };
        let first_recent = self.rounds.len().saturating_sub(RETRANSMISSION_LOOKBACK);
        self.rounds[first_recent..].iter().position(is_original).map(|offset| first_recent + offset)
    }

    /// Returns `false` for a heartbeat or a retransmission. Messages are not marked as retransmissions, so this is
    /// inferred from `part`, the role of the message, and from what triggered the `handler_call` that sent it.
    pub(super) fn is_new_request(&self, handler_call: &TraceEvent, part: MessageRole, message: &BeatMessage) -> bool {
        // In leaderless protocols and in PBFT, a reply to the `Status` heartbeat is always a retransmission.
        let answers_heartbeat = BeatMessage::about(handler_call).is_some_and(|trigger| is_heartbeat(&trigger));
        if answers_heartbeat && self.is_built_in() && self.protocol().model().leadership == LeaderModel::None {
            return false;
        }
        if self.votes_all_to_all() {
            return !answers_heartbeat;
        }

        match part {
            // A call for an election, such as Zab's Notification, can also serve as a heartbeat.
            MessageRole::Call => !is_heartbeat(message),
            MessageRole::Command => self.sends_new_command(handler_call, message),
            _ => true,
        }
    }

    /// Returns whether a replication message, such as AppendEntries, is more than a heartbeat or a retransmission.
    fn sends_new_command(&self, handler_call: &TraceEvent, message: &BeatMessage) -> bool {
        let Some(&(position, command)) = message.contents.commands.last() else {
            // A user-written protocol need not report the commands in its messages.
            return message.contents.purpose == Purpose::Store && !self.is_built_in();
        };
        let is_first_transmission = !command.is_noop() && !self.index.by_command.contains_key(&command);
        if is_first_transmission {
            return true;
        }

        // What remains is a no-op or a command that some node has sent before. It can still be new, as when a node
        // relays a broadcast or a client retries with another leader.
        let is_built_in_log = self.protocol().problem == Problem::Replication && self.is_built_in();
        if !is_built_in_log {
            // Assume that only timers cause retransmissions.
            let timer_fired = handler_call.event.kind == EventKind::Fire;
            return !timer_fired;
        }
        if self.is_manually_scheduled() {
            // Log repair is narrated too, so any entry that the receiver lacks is new.
            let receiver_entry = self.world().cluster().log_entry(message.to, position);
            return receiver_entry.is_none_or(|entry| entry.command != command);
        }

        // A known command counts as new if a client submits it to a leader that does not have it yet.
        let recent_indices = (1..position).rev().take(RETRANSMISSION_LOOKBACK);
        let mut recent_entries = recent_indices.filter_map(|index| self.entry_of_sender(message, index));
        let sender_has_command = self.world().application(message.from).knows(command)
            || recent_entries.any(|entry| entry.command == command);
        let is_client_request = handler_call.event.kind == EventKind::Ask;
        is_client_request && !sender_has_command
    }
}

fn is_heartbeat(message: &BeatMessage) -> bool {
    message.contents.purpose == Purpose::Alive
}
