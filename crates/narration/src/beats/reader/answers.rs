//! Turns replies into narration items, and counts them towards the requester's quorum.
//!
//! A *round* is one request sent to several nodes. A *grant* is a positive reply: a vote, promise or acknowledgement.
//!
//! A reply is narrated if it tells the requester something new while the requester still waits. If n0 sends entry 5 to
//! four followers, their acknowledgements are narrated until the entry is committed. Later ones, duplicates, and those
//! that do not cover entry 5 are omitted.

use super::Reader;
use super::rounds::Round;
use crate::beats::beat::{BeatMessage, Fate};
use crate::beats::claim::{Answer, BeatClaim, Support};
use crate::beats::item::{Item, Note, ThreadKind};
use crate::beats::reasons;
use consensus_protocols::protocol::{Command, Problem, Purpose};
use consensus_simulation::trace::TraceEvent;
use consensus_views::protocols::narration::{MessageRole, RuleUsage};
use std::sync::Arc;

impl Reader {
    /// Records the reply that `handler_call` sent, and adds an item for it if it still matters to the requester.
    pub(super) fn read_answers(&mut self, event: u32, handler_call: &TraceEvent, sent: Vec<BeatMessage>) {
        let Some(round_index) = self.causing_round(handler_call) else { return };
        self.index.by_message.extend(sent.iter().map(|message| (message.id, round_index)));
        let round = &self.rounds[round_index];
        let node = handler_call.event.node;
        let asker = round.from;
        let mut notes = Vec::new();
        if sent.iter().any(|message| message.to != asker && message.to != node) && self.is_built_in() {
            notes.push(Note::ToAll);
        }
        // Only the reply to the requester is narrated. Its copies for other learners add nothing.
        let Some(reply) = sent.into_iter().find(|message| message.to == asker) else { return };
        let granted = reply.contents.purpose != Purpose::Refuse;
        if granted && !self.world().byzantine_nodes().contains(asker) {
            notes.extend(self.acted_in(handler_call, round.thread, round.epoch));
        }

        let commands = requested_commands(round, handler_call);
        let is_partial = granted && round.part == MessageRole::Command && self.lacks_entries(&reply, &commands);
        if is_partial || !self.handles_request(handler_call, round) {
            return;
        }

        let is_decided = self.is_round_decided(round, &commands);
        let is_round_over = round.settled || self.has_left_epoch(round);
        // A rejection is worth narrating even after the decision. A further grant is not.
        let is_irrelevant = node == asker || is_round_over || (is_decided && granted);
        // The round counts a quorum for its last entry only. During log repair, a reply can be about another entry.
        let counts_for_quorum = commands.last() == round.commands.last();
        let is_new = self.record_reply(round_index, &reply, counts_for_quorum);
        if !is_new || is_irrelevant {
            return;
        }

        let round = &self.rounds[round_index];
        // `tally` includes grants that are still in flight, whereas `Support` has only those that have arrived.
        let mut tally = if counts_for_quorum && !is_decided { round.tally } else { None };
        if let Some(tally) = &mut tally {
            let lost = round.lost_grants_from.difference(round.received);
            tally.have = tally.have.difference(lost);
            notes.push(Note::Support(Support { node: asker, from: round.received, need: tally.need }));
        }
        // Find the pseudocode rule that says what else a grant reports, or why the request is rejected.
        let usage = if granted { RuleUsage::Addition } else { RuleUsage::Rejection };
        let reason = reasons::first(self.world(), handler_call, usage);
        let claim = BeatClaim::Answered {
            kind: round.kind,
            asker,
            epoch: round.epoch,
            commands: commands.iter().map(|(_, command)| *command).collect(),
            answers: vec![Answer { from: node, yes: granted, reason }],
            tally,
        };
        let item = Item::new(event, node, claim).within(Some(round.thread), Some(round.reply_group));
        let position = last_log_index(&commands);
        self.items.push(Item { parent: Some(round.request_group), position, messages: vec![reply], notes, ..item });
    }

    /// Returns whether an acknowledgement stops short of the last of `commands`, or only answers a heartbeat.
    fn lacks_entries(&self, reply: &BeatMessage, commands: &[(u64, Command)]) -> bool {
        // A Raft follower that acknowledges an older index has not stored these entries.
        let acknowledges_older_index =
            last_log_index(commands).is_some_and(|last| (1..last).contains(&reply.contents.stored));
        let acknowledges_heartbeat = commands.is_empty() && self.replicates_log();
        acknowledges_older_index || acknowledges_heartbeat
    }

    /// Records a reply in its round. Returns `false` if it adds nothing to the sender's earlier replies.
    fn record_reply(&mut self, round_index: usize, reply: &BeatMessage, counts_for_quorum: bool) -> bool {
        let is_log = self.replicates_log();
        let round = &mut self.rounds[round_index];
        let node = reply.from;
        let granted = reply.contents.purpose != Purpose::Refuse;
        let is_counted = granted && counts_for_quorum;
        if is_counted {
            round.grants.push(reply.id);
            if reply.fate == Fate::Lost {
                round.lost_grants_from.insert(node);
            } else {
                round.lost_grants_from.remove(node);
            }
        }
        // A node that granted a request may reject its retransmission. The grant still counts.
        if !is_log && round.granted_by.contains(node) {
            return false;
        }
        let is_new = if granted { round.granted_by.insert(node) } else { round.rejected_by.insert(node) };
        if !is_new {
            return false;
        }
        if is_counted && let Some(tally) = &mut round.tally {
            tally.have.insert(node);
        }
        true
    }

    /// Returns whether `handler_call` was triggered by the round's request itself. In Lamport's broadcast, an
    /// acknowledgement that fills a gap also triggers acknowledgements, of other messages.
    fn handles_request(&self, handler_call: &TraceEvent, round: &Round) -> bool {
        if handler_call.event.peer != round.from {
            return false;
        }
        !self.is_built_in_broadcast()
            || BeatMessage::about(handler_call).is_some_and(|message| message.kind == round.kind)
    }

    /// Returns whether what the round proposes is already committed, delivered or decided.
    fn is_round_decided(&self, round: &Round, commands: &[(u64, Command)]) -> bool {
        if self.replicates_log() {
            round.part == MessageRole::Command && self.is_last_committed(commands)
        } else if self.is_built_in_broadcast() {
            round.commands.iter().all(|(_, command)| self.world().application(round.from).knows(*command))
        } else {
            // In single-value consensus, the first delivery at any node is the decision.
            self.world().max_delivered_index() > 0
        }
    }

    /// Returns whether the last of `commands` is committed. Index 0 marks a command that has no log index.
    pub(super) fn is_last_committed(&self, commands: &[(u64, Command)]) -> bool {
        let Some(&(index, command)) = commands.last() else { return false };
        index > 0 && self.is_already_committed(&(index, command))
    }

    /// Returns whether, in a replicated log, the requester is down or in a later epoch (term) than its request.
    fn has_left_epoch(&self, round: &Round) -> bool {
        let current_epoch = self.world().cluster().summary(round.from).map(|summary| summary.epoch);
        self.replicates_log() && current_epoch.is_none_or(|epoch| (1..epoch).contains(&round.epoch))
    }

    fn is_built_in_broadcast(&self) -> bool {
        self.protocol().problem == Problem::Broadcast && self.is_built_in()
    }
}

/// Returns the log index of the last of `commands`, if it has one.
fn last_log_index(commands: &[(u64, Command)]) -> Option<u64> {
    let &(index, _) = commands.last()?;
    (index > 0).then_some(index)
}

/// Returns the commands that `handler_call` replies to, with their log indices.
fn requested_commands(round: &Round, handler_call: &TraceEvent) -> Arc<[(u64, Command)]> {
    // During log repair the requests differ, because each node gets the entries that it lacks.
    let is_repair = round.thread.kind == ThreadKind::Repair;
    match &handler_call.message {
        Some(request) if is_repair && request.record.from != handler_call.event.node => {
            request.contents.commands.clone()
        }
        _ => round.commands.clone(),
    }
}
