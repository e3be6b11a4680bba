//! Finds the first commit of each command, and what the committing handler has counted.

use super::Reader;
use super::rounds::Round;
use crate::beats::beat::BeatMessage;
use crate::beats::claim::{BeatClaim, Support};
use crate::beats::entry::Entry;
use crate::beats::item::{CommitCause, Item, Note, ThreadKind};
use crate::protocols::narration::{CommitRule, Counted};
use consensus_engine::internal::trace::TraceEvent;
use consensus_engine::protocol::pseudocode::{AppliedRule, Operand};
use consensus_engine::protocol::{Command, Effect};
use consensus_engine::simulation::Delivery;
use std::rc::Rc;

/// The number of recent rounds that are searched for those of a committed command.
const RECENT_ROUNDS: usize = 64;

impl Reader {
    /// Reads the deliveries of an event in which a node is the `first` to commit a command.
    pub(super) fn read_commit(&mut self, seen: &Rc<TraceEvent>, first: &[&Delivery]) {
        let (node, Some(last)) = (seen.event.node, first.last()) else { return };
        let handler = &*self.delivering_handler(seen, last.position);
        let commands: Vec<Command> = first.iter().map(|delivery| delivery.command).collect();
        // Without a leader, a commit ends the epoch whose messages the node has sent last.
        let is_leaderless = self.protocol().is_leaderless_log() && self.has_phrases();
        let epoch = if is_leaderless { self.last_round(node).map(|round| self.rounds[round].thread) } else { None };
        let thread = commands.iter().find_map(|command| self.index.by_command.get(command).copied()).or(epoch);
        // One commit can end several threads: those of later commands, and those in which a new leader has sent one again.
        let sends = |round: &&Round| {
            let is_own = round.thread.kind == ThreadKind::Command && round.from == node;
            is_own && round.commands.last().is_some_and(|(_, last)| commands.contains(last))
        };
        let recent = self.rounds.iter().rev().take(RECENT_ROUNDS);
        let mut notes: Vec<Note> = recent.filter(sends).map(|round| Note::Completes(round.thread)).collect();
        let stored = self.is_trusted() && !is_leaderless && self.world().lying().is_empty();
        // Among liars, a quorum means something only to a protocol that is made for them.
        if stored || self.is_trusted() && self.has_echoes() {
            notes.extend(self.commit_notes(handler, first).into_iter().flatten());
        }
        // A follower trusts its leader, which may be one face of a liar.
        let is_believed = |message: &BeatMessage| message.face.is_some() && !handler.has_led() && !self.has_echoes();
        let messages = Vec::from_iter(BeatMessage::about(handler).filter(is_believed));
        let item = Item::new(seen.number, node, BeatClaim::Committed { node, commands, stored });
        self.items.push(Item { thread, position: Some(last.position), messages, notes, ..item });
    }

    /// Returns the handler that has asked for the delivery at `position`. A finished write can release those of several.
    fn delivering_handler(&self, seen: &Rc<TraceEvent>, position: u64) -> Rc<TraceEvent> {
        let oldest = self.acting(seen);
        let mut waiting =
            (oldest.number..seen.number).filter_map(|number| self.tracer.handler(seen.event.node, number));
        let found = waiting.find(|handler| deliveries(handler).any(|(own, _)| own == position));
        found.cloned().unwrap_or(oldest)
    }

    /// Returns the cause of a commit and its quorum. Returns `None` if the handler has not counted one.
    fn commit_notes(&self, handler: &TraceEvent, first: &[&Delivery]) -> Option<Vec<Note>> {
        let (world, node) = (self.world(), handler.event.node);
        let delivered: Vec<(u64, Command)> = deliveries(handler).collect();
        let (lowest, highest) = (*delivered.first()?, *delivered.last()?);
        let (rule, applied) = self.commit_rule(handler, lowest.0)?;
        let (position, command) = if rule.counted == Counted::FirstEntry { lowest } else { highest };
        let entries = first.iter().map(|delivery| Entry::delivered(world, node, delivery.position, delivery.command));
        let (earlier, mut further): (Vec<Entry>, Vec<Entry>) = entries.partition(|entry| entry.position < lowest.0);
        further.retain(|entry| entry.position != position || rule.counted == Counted::WholeLog);
        let counted = Entry::delivered(world, node, position, command);
        let cause = CommitCause { rule, counted, epoch: handler.after.as_ref()?.summary.epoch, further, earlier };
        let reported = applied.operands.iter().find_map(|operand| match *operand {
            Operand::Nodes(from) => Some(Note::Support(Support { node, from, need: world.quorum() })),
            _ => None,
        });
        // After a change of members, a handler can count a second time, with another quorum than the one that it waited for.
        let counts_once = handler.rules.iter().filter(|other| other.rule.name == rule.rule.name).count() == 1;
        let quorum = if reported.is_none() && counts_once { self.completed_quorum(handler) } else { reported };
        Some([Note::Commit(cause)].into_iter().chain(quorum).collect())
    }

    /// Returns the rule by which a handler has committed the entries from the position `lowest` on.
    fn commit_rule<'a>(&self, handler: &'a TraceEvent, lowest: u64) -> Option<(&'static CommitRule, &'a AppliedRule)> {
        self.narration().commit_rules.iter().find_map(|rule| {
            let is_cause = |applied: &&AppliedRule| {
                applied.rule.name == rule.rule.name
                    && (rule.counted != Counted::FirstEntry || applied.operands[1] == Operand::Number(lowest))
            };
            Some((rule, handler.rules.iter().find(is_cause)?))
        })
    }
}

/// Returns the positions and commands that a handler has asked to deliver.
fn deliveries(handler: &TraceEvent) -> impl Iterator<Item = (u64, Command)> {
    handler.effects.iter().filter_map(|effect| match *effect {
        Effect::Deliver { position, command } | Effect::DeliverUnchecked { position, command } => {
            Some((position, command))
        }
        _ => None,
    })
}
