//! Finds the changes within one node that the narration of a run reports: stepping down, removing entries, recovering,
//! catching up, or executing a pseudocode rule for which the protocol supplies a text.
//!
//! Each change is found by comparing the node before and after one call of its event handler, and becomes an [`Item`].
//! Items of one *group* merge into one step, as in "n1 and n2 catch up". A [`Thread`] is a chain of causally related
//! items.

use super::{GroupKey, Reader};
use crate::beats::beat::BeatMessage;
use crate::beats::claim::BeatClaim;
use crate::beats::entry::{Entry, fates, has_committed_log};
use crate::beats::item::{Item, Note, Thread};
use crate::beats::reasons;
use consensus_protocols::protocol::{NodeRole, NodeSet};
use consensus_simulation::trace::TraceEvent;
use consensus_views::protocols::narration::RuleUsage;

impl Reader {
    /// Adds items for what `handler_call` changed at its node.
    pub(super) fn read_changes(&mut self, handler_call: &TraceEvent) {
        let node = handler_call.event.node;
        let catches_up = self.track_catch_up(handler_call);
        let Some(summary) = self.world().cluster().summary(node) else { return };
        let was_leader = handler_call.was_leader();
        if self.replicates_log() && was_leader && !summary.leads {
            self.add_step_down(handler_call, summary.epoch);
        }

        // Removing entries and recovering often make a node catch up as well. Report only the most specific change.
        let is_honest_replica = self.replicates_log() && !self.world().byzantine_nodes().contains(node);
        let removed = self.removed_entries(handler_call, summary.first);
        let was_recovering = handler_call.before.as_deref().is_some_and(|before| before.role == NodeRole::Recovering);
        if is_honest_replica && !removed.is_empty() {
            self.add_removal(handler_call, removed);
        } else if was_recovering && !self.world().cluster().recovering(node) {
            self.add_recovery(handler_call);
        } else if is_honest_replica && catches_up {
            let group = Some(self.groups.of(GroupKey::CaughtUp));
            let item = self.change_item(handler_call, BeatClaim::CaughtUp { nodes: NodeSet::of(node) });
            self.items.push(Item { group, ..item });
        }

        self.add_executed_rules(handler_call);
    }

    fn add_step_down(&mut self, handler_call: &TraceEvent, new_epoch: u64) {
        let node = handler_call.event.node;
        // Look for an executed pseudocode rule that explains the step-down, such as "no quorum has answered".
        let reason = reasons::first(self.world(), handler_call, RuleUsage::StepDown);
        let mut item = self.change_item(handler_call, BeatClaim::StepsDown { node, reason });
        item.notes.extend(super::notes::timeout_growth(handler_call));

        let epoch_has_risen = handler_call.before.as_deref().is_some_and(|before| before.summary.epoch < new_epoch);
        if self.world().byzantine_nodes().contains(node) {
            // A Byzantine node runs as two twins, and the trace records the state of the first.
            item.notes.push(Note::FirstTwin);
        } else if epoch_has_risen && handler_call.received().is_some() {
            item.notes.push(Note::LaterEpoch(new_epoch));
        }
        self.items.push(item);
    }

    /// Returns the entries that `handler_call` removed or overwrote. Entries before `first_index` were only compacted.
    fn removed_entries(&self, handler_call: &TraceEvent, first_index: u64) -> Vec<Entry> {
        let world = self.world();
        let node = handler_call.event.node;
        let Some(before) = handler_call.before.as_deref() else { return Vec::new() };
        // In PBFT, the narration of a view change already says that the old view's votes are discarded.
        if self.votes_all_to_all() && world.cluster().role(node).is_some_and(NodeRole::in_election) {
            return Vec::new();
        }

        let old_entries = before.tail.iter().map(|(position, old)| Entry::new(world, *position, *old));
        old_entries
            .filter(|old| old.position >= first_index && Entry::in_log(world, node, old.position) != Some(*old))
            .collect()
    }

    /// Adds an item for removed `entries`, with the status of all entries removed since the last election.
    fn add_removal(&mut self, handler_call: &TraceEvent, entries: Vec<Entry>) {
        let node = handler_call.event.node;
        self.results.removed.extend(&entries);
        let commands = entries.iter().map(|entry| entry.command).collect();

        let mut item = self.change_item(handler_call, BeatClaim::Removed { nodes: NodeSet::of(node), commands });
        item.group = Some(self.groups.of(GroupKey::Removed));
        item.position = entries.first().map(|entry| entry.position);
        // An entry that this node removes may still be committed through other nodes. `fates` checks that for each
        // entry, so that the text does not call it uncommitted.
        item.notes.push(Note::Removed { node, entries, fates: fates(self.world(), self.results.removed.iter()) });
        self.items.push(item);
    }

    fn add_recovery(&mut self, handler_call: &TraceEvent) {
        // Further replies to the recovery request no longer matter.
        if let Some(round) = self.causing_round(handler_call) {
            self.rounds[round].settled = true;
        }
        let item = self.change_item(handler_call, BeatClaim::Recovered { node: handler_call.event.node });
        self.items.push(item);
    }

    /// Adds an item for each executed rule that the protocol narrates as a separate step, such as holding a message
    /// back. A repetition with the same node and operands is ignored.
    fn add_executed_rules(&mut self, handler_call: &TraceEvent) {
        let node = handler_call.event.node;
        let thread = self.change_thread(handler_call);
        for reason in reasons::beats(self.world(), handler_call) {
            let is_new = self.results.applied.insert((node, reason.rule, reason.operands.clone()));
            if is_new {
                let group = Some(self.groups.of(GroupKey::applied(&reason, thread)));
                let item = self.change_item(handler_call, BeatClaim::Applied { nodes: NodeSet::of(node), reason });
                self.items.push(Item { group, ..item });
            }
        }
    }

    /// Creates an item for `claim` that shows the message which triggered `handler_call`.
    fn change_item(&self, handler_call: &TraceEvent, claim: BeatClaim) -> Item {
        let messages = Vec::from_iter(BeatMessage::about(handler_call));
        Item {
            thread: self.change_thread(handler_call),
            messages,
            ..Item::new(handler_call.number, handler_call.event.node, claim)
        }
    }

    /// Returns the thread of the received message, such as a broadcast that is held back. In a replicated log, a change
    /// belongs to no thread.
    fn change_thread(&self, handler_call: &TraceEvent) -> Option<Thread> {
        if self.replicates_log() {
            None
        } else {
            self.causing_round(handler_call).map(|round| self.rounds[round].thread)
        }
    }

    /// Records the progress of a node that a fault has left behind (`lagging`). Returns `true` once, when the node has
    /// all committed entries again.
    ///
    /// Reaching the last committed index is not enough. If entries 1 to 5 are committed and a Multi-Paxos node receives
    /// 5 before 4, it is kept in `lagging_with_gaps` until 4 arrives too.
    fn track_catch_up(&mut self, handler_call: &TraceEvent) -> bool {
        let node = handler_call.event.node;
        let Some(summary) = self.world().cluster().summary(node) else { return false };
        if summary.leads {
            // A leader fills its own gaps, which is not narrated as catching up.
            self.results.lagging_with_gaps.remove(node);
            return false;
        }
        if handler_call.received().is_none() || !self.results.lagging.contains(node) {
            return false;
        }
        let last_committed_index = self.world().max_delivered_index();
        let old_last_index = handler_call.before.as_deref().map_or(0, |before| before.summary.last);
        let was_behind = old_last_index < last_committed_index || self.results.lagging_with_gaps.contains(node);
        if !was_behind || summary.last < last_committed_index {
            return false;
        }
        if self.replicates_log() && !has_committed_log(self.world(), node) {
            self.results.lagging_with_gaps.insert(node);
            return false;
        }
        self.results.lagging.remove(node);
        self.results.lagging_with_gaps.remove(node);
        true
    }
}
