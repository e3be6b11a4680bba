//! Creates the narration item for the first commit of each command, with the rule and the quorum that caused it.
//!
//! A *delivery* hands a committed command to the state machine, and its `position` is the log index. A *round* is one
//! request sent to several nodes, and a *thread* is a chain of causally related rounds.
//!
//! For example, a Raft leader that gets a quorum for entry 5 also commits entry 4. The item has both commands, and its
//! notes say that entry 5 was the *counted* one, and which nodes formed the quorum.

use super::Reader;
use crate::beats::beat::BeatMessage;
use crate::beats::claim::{BeatClaim, Support};
use crate::beats::entry::Entry;
use crate::beats::item::{CommitCause, Item, Note, ThreadKind};
use consensus_protocols::protocol::pseudocode::{AppliedRule, Operand};
use consensus_protocols::protocol::{Command, Effect, NodeId};
use consensus_simulation::simulation::Delivery;
use consensus_simulation::trace::TraceEvent;
use consensus_views::protocols::narration::{CommitRule, Counted};
use std::rc::Rc;

/// The number of recent rounds that are searched for those of a committed command.
const RECENT_ROUNDS: usize = 64;

impl Reader {
    /// Adds an item for `new_commits`, the deliveries in this event that no other node has made before.
    pub(super) fn read_commit(&mut self, traced: &Rc<TraceEvent>, new_commits: &[&Delivery]) {
        let Some(last) = new_commits.last() else { return };
        let node = traced.event.node;
        let handler_call = &*self.delivering_handler(traced, last.position);
        let commands: Vec<Command> = new_commits.iter().map(|delivery| delivery.command).collect();
        let is_leaderless = self.protocol().is_leaderless_log() && self.is_built_in();

        let mut thread = commands.iter().find_map(|command| self.index.by_command.get(command).copied());
        if thread.is_none() && is_leaderless {
            // Without a leader, a commit ends the epoch whose messages the node has sent last.
            thread = self.last_round(node).map(|round| self.rounds[round].thread);
        }

        let mut notes = self.completed_threads(node, &commands);
        // The text may claim that a quorum stores the entry only where a commit guarantees that.
        let quorum_has_stored =
            self.is_correct_protocol() && !is_leaderless && self.world().byzantine_nodes().is_empty();
        // With Byzantine nodes, a quorum is meaningful only in a protocol that tolerates them, such as PBFT.
        if quorum_has_stored || (self.is_correct_protocol() && self.votes_all_to_all()) {
            notes.extend(self.commit_notes(handler_call, new_commits).into_iter().flatten());
        }
        // A follower commits on its leader's word. If that leader is Byzantine, show the message.
        let is_from_byzantine_leader =
            |message: &BeatMessage| message.twin.is_some() && !handler_call.was_leader() && !self.votes_all_to_all();
        let messages = Vec::from_iter(BeatMessage::about(handler_call).filter(is_from_byzantine_leader));
        let item = Item::new(traced.number, node, BeatClaim::Committed { node, commands, stored: quorum_has_stored });
        self.items.push(Item { thread, position: Some(last.position), messages, notes, ..item });
    }

    /// Returns a note for each thread in which `node` sent one of the committed `commands`. There can be several, since
    /// each command has a thread, and gets another if a new leader sends it again.
    fn completed_threads(&self, node: NodeId, commands: &[Command]) -> Vec<Note> {
        let mut notes = Vec::new();
        for round in self.rounds.iter().rev().take(RECENT_ROUNDS) {
            let is_committed = round.commands.last().is_some_and(|(_, last)| commands.contains(last));
            if round.thread.kind == ThreadKind::Command && round.from == node && is_committed {
                notes.push(Note::Completes(round.thread));
            }
        }
        notes
    }

    /// Returns the handler call that requested the delivery at `position`. A completed disk write can release the
    /// deliveries of several earlier calls.
    fn delivering_handler(&self, traced: &Rc<TraceEvent>, position: u64) -> Rc<TraceEvent> {
        let oldest = self.acting_call(traced);
        let mut waiting =
            (oldest.number..traced.number).filter_map(|number| self.tracer.handler(traced.event.node, number));
        let found = waiting.find(|handler_call| deliveries(handler_call).any(|(index, _)| index == position));
        found.cloned().unwrap_or(oldest)
    }

    /// Returns notes on the cause of a commit and on its quorum, or `None` if the handler did not count a quorum.
    fn commit_notes(&self, handler_call: &TraceEvent, new_commits: &[&Delivery]) -> Option<Vec<Note>> {
        let world = self.world();
        let node = handler_call.event.node;
        let delivered: Vec<(u64, Command)> = deliveries(handler_call).collect();
        let (lowest_index, _) = *delivered.first()?;
        let (rule, applied) = self.commit_rule(handler_call, lowest_index)?;
        let (position, command) = if rule.counted == Counted::FirstEntry { delivered[0] } else { *delivered.last()? };

        // `earlier` entries were committed by previous handlers, and `further` ones along with the counted entry.
        let entries =
            new_commits.iter().map(|delivery| Entry::delivered(world, node, delivery.position, delivery.command));
        let (earlier, mut further): (Vec<Entry>, Vec<Entry>) = entries.partition(|entry| entry.position < lowest_index);
        further.retain(|entry| entry.position != position || rule.counted == Counted::WholeLog);
        let counted = Entry::delivered(world, node, position, command);
        let cause = CommitCause { rule, counted, epoch: handler_call.after.as_ref()?.summary.epoch, further, earlier };

        let mut notes = vec![Note::Commit(cause)];
        notes.extend(self.commit_quorum(handler_call, applied));
        Some(notes)
    }

    /// Returns a note on the nodes that the commit rule lists, or else on the quorum that the handler was waiting for.
    fn commit_quorum(&self, handler_call: &TraceEvent, applied: &AppliedRule) -> Option<Note> {
        for operand in &applied.operands {
            if let Operand::Nodes(from) = *operand {
                return Some(Note::Support(Support {
                    node: handler_call.event.node,
                    from,
                    need: self.world().quorum(),
                }));
            }
        }
        // After a membership change, a handler can count again, with a different quorum from the one it waited for.
        let counts_once = handler_call.rules.iter().filter(|other| other.rule.name == applied.rule.name).count() == 1;
        if counts_once { self.completed_quorum(handler_call) } else { None }
    }

    /// Returns the pseudocode rule by which `handler_call` committed the entries from `lowest_index` on.
    fn commit_rule<'a>(
        &self,
        handler_call: &'a TraceEvent,
        lowest_index: u64,
    ) -> Option<(&'static CommitRule, &'a AppliedRule)> {
        self.narration().commit_rules.iter().find_map(|rule| {
            // A `FirstEntry` rule runs once per log index, which is its second operand.
            let is_cause = |applied: &&AppliedRule| {
                applied.rule.name == rule.rule.name
                    && (rule.counted != Counted::FirstEntry || applied.operands[1] == Operand::Number(lowest_index))
            };
            Some((rule, handler_call.rules.iter().find(is_cause)?))
        })
    }
}

/// Returns the positions and commands that a handler has asked to deliver.
fn deliveries(handler_call: &TraceEvent) -> impl Iterator<Item = (u64, Command)> {
    handler_call.effects.iter().filter_map(|effect| match *effect {
        Effect::Deliver { position, command } | Effect::DeliverUnchecked { position, command } => {
            Some((position, command))
        }
        _ => None,
    })
}
