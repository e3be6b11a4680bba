//! Creates the narration items for changes within one node: stepping down, removing entries, recovering, catching up,
//! or executing a noteworthy pseudocode rule.
//!
//! Items in the same *group* merge into one narrated step, and a *thread* is a chain of causally related items.
//! `World::frontier` is the highest log index that any node has applied.

use super::{GroupKey, Reader};
use crate::beats::beat::BeatMessage;
use crate::beats::claim::BeatClaim;
use crate::beats::entry::{Entry, fates, has_committed_log};
use crate::beats::item::{Item, Note, Thread};
use crate::beats::reasons;
use crate::protocols::narration::Use;
use consensus_engine::internal::trace::TraceEvent;
use consensus_engine::protocol::{NodeRole, NodeSet};

impl Reader {
    /// Adds items for what `handler` changed at its node.
    pub(super) fn read_changes(&mut self, handler: &TraceEvent) {
        let node = handler.event.node;
        let catches_up = self.update_lagging(handler);
        let Some(summary) = self.world().cluster().summary(node) else { return };
        if self.is_log() && handler.has_led() && !summary.leads {
            self.add_step_down(handler, summary.epoch);
        }

        // At most one change to the log is narrated.
        let is_honest_replica = self.is_log() && !self.world().lying().contains(node);
        let removed = self.removed_entries(handler, summary.first);
        let was_recovering = handler.before.as_deref().is_some_and(|before| before.role == NodeRole::Recovering);
        if is_honest_replica && !removed.is_empty() {
            self.add_removal(handler, removed);
        } else if was_recovering && !self.world().cluster().recovering(node) {
            self.add_recovery(handler);
        } else if is_honest_replica && catches_up {
            let group = Some(self.groups.of(GroupKey::CaughtUp));
            let item = self.change_item(handler, BeatClaim::CaughtUp { nodes: NodeSet::of(node) });
            self.items.push(Item { group, ..item });
        }

        self.add_executed_rules(handler);
    }

    fn add_step_down(&mut self, handler: &TraceEvent, new_epoch: u64) {
        let node = handler.event.node;
        let reason = reasons::first(self.world(), handler, Use::StepDown);
        let mut item = self.change_item(handler, BeatClaim::StepsDown { node, reason });

        let epoch_has_risen = handler.before.as_deref().is_some_and(|before| before.summary.epoch < new_epoch);
        if self.world().lying().contains(node) {
            // A Byzantine node runs as two twins, and the trace records the state of the first.
            item.notes.push(Note::FirstTwin);
        } else if epoch_has_risen && handler.received().is_some() {
            item.notes.push(Note::LaterEpoch(new_epoch));
        }
        self.items.push(item);
    }

    /// Returns the entries that `handler` removed or overwrote. Entries before `first_index` were only compacted.
    fn removed_entries(&self, handler: &TraceEvent, first_index: u64) -> Vec<Entry> {
        let world = self.world();
        let node = handler.event.node;
        let Some(before) = handler.before.as_deref() else { return Vec::new() };
        // In PBFT, the narration of a view change already says that the old view's votes are discarded.
        if self.has_echoes() && world.cluster().role(node).is_some_and(NodeRole::in_election) {
            return Vec::new();
        }

        let old_entries = before.tail.iter().map(|(position, old)| Entry::new(world, *position, *old));
        old_entries
            .filter(|old| old.position >= first_index && Entry::in_log(world, node, old.position) != Some(*old))
            .collect()
    }

    /// Adds an item for removed `entries`, with the status of all entries removed since the last election.
    fn add_removal(&mut self, handler: &TraceEvent, entries: Vec<Entry>) {
        let node = handler.event.node;
        self.results.removed.extend(&entries);
        let commands = entries.iter().map(|entry| entry.command).collect();

        let mut item = self.change_item(handler, BeatClaim::Removed { nodes: NodeSet::of(node), commands });
        item.group = Some(self.groups.of(GroupKey::Removed));
        item.position = entries.first().map(|entry| entry.position);
        item.notes.push(Note::Removed { node, entries, fates: fates(self.world(), self.results.removed.iter()) });
        self.items.push(item);
    }

    fn add_recovery(&mut self, handler: &TraceEvent) {
        // Further replies to the recovery request no longer matter.
        if let Some(round) = self.causing_round(handler) {
            self.rounds[round].settled = true;
        }
        let item = self.change_item(handler, BeatClaim::Recovered { node: handler.event.node });
        self.items.push(item);
    }

    /// Adds an item for each noteworthy rule, but only once for the same node and operands.
    fn add_executed_rules(&mut self, handler: &TraceEvent) {
        let node = handler.event.node;
        let thread = self.change_thread(handler);
        for reason in reasons::beats(self.world(), handler) {
            let is_new = self.results.applied.insert((node, reason.rule, reason.operands.clone()));
            if is_new {
                let group = Some(self.groups.of(GroupKey::applied(&reason, thread)));
                let item = self.change_item(handler, BeatClaim::Applied { nodes: NodeSet::of(node), reason });
                self.items.push(Item { group, ..item });
            }
        }
    }

    /// Creates an item for `claim` that shows the message which triggered `handler`.
    fn change_item(&self, handler: &TraceEvent, claim: BeatClaim) -> Item {
        let messages = Vec::from_iter(BeatMessage::about(handler));
        Item { thread: self.change_thread(handler), messages, ..Item::new(handler.number, handler.event.node, claim) }
    }

    /// Returns the thread of the received message, such as a broadcast that is held back. In a replicated log, a change
    /// belongs to no thread.
    fn change_thread(&self, handler: &TraceEvent) -> Option<Thread> {
        if self.is_log() { None } else { self.causing_round(handler).map(|round| self.rounds[round].thread) }
    }

    /// Updates whether the handler's node is lagging. Returns `true` if it has just caught up.
    fn update_lagging(&mut self, handler: &TraceEvent) -> bool {
        let node = handler.event.node;
        let Some(summary) = self.world().cluster().summary(node) else { return false };
        if summary.leads {
            // A leader fills its own gaps, which is not narrated as catching up.
            self.results.incomplete.remove(node);
            return false;
        }
        if handler.received().is_none() || !self.results.lagging.contains(node) {
            return false;
        }
        let frontier = self.world().frontier();
        let old_last_index = handler.before.as_deref().map_or(0, |before| before.summary.last);
        let was_behind = old_last_index < frontier || self.results.incomplete.contains(node);
        if !was_behind || summary.last < frontier {
            return false;
        }
        if self.is_log() && !has_committed_log(self.world(), node) {
            self.results.incomplete.insert(node);
            return false;
        }
        self.results.lagging.remove(node);
        self.results.incomplete.remove(node);
        true
    }
}
