//! Detects commits that break [Raft's rules](consensus_simulation::properties::local_rules::raft), from the states of
//! the nodes alone.
//!
//! The protocol may be written by a user, so the fields of its messages cannot be interpreted. Instead, any message to
//! a leader counts as an acknowledgement of everything that its sender has stored, and a follower may commit anything
//! that a leader could have committed. Both approximations are lenient: they can only miss violations.
//!
//! For example, among five nodes, a leader may commit an entry of its own term once it has heard from two followers
//! that store the entry. Until then, any node that commits the entry is reported.

use super::{States, Step};
use consensus_protocols::protocol::{LogEntry, NodeId, NodeSummary};
use consensus_simulation::properties::local_rules::Act;
use consensus_simulation::properties::local_rules::raft::RaftAct;

/// The replication progress of one node in one term.
#[derive(Clone, Debug)]
struct Replica {
    node: NodeId,
    term: u64,
    /// The highest index at which the node has stored an entry of that term.
    stored: u64,
    /// The value of `stored` when the leader last received a message from the node.
    acknowledged: u64,
}

/// Tracks which entries the leaders of one run were allowed to commit.
#[derive(Clone, Debug, Default)]
pub(crate) struct RaftCommits {
    replicas: Vec<Replica>,
    /// For each log index, the entries that leaders may have committed. There can be several, because a crash can
    /// cancel a write that was counted as stored. `None` is an entry that had already been compacted into a snapshot.
    committed: Vec<Vec<Option<LogEntry>>>,
}

impl RaftCommits {
    /// Records `step`. If it commits more than any leader was allowed to, returns that commit as an [`Act`] for the
    /// rules to check. Recording the same step twice has no further effect.
    pub(super) fn observe<N: States>(&mut self, step: &Step<'_, N::State>, states: &N) -> Option<Act> {
        let node = step.node;
        let after = &states.state(node);
        let last = states.summary(after).last;
        if let Some(entry) = states.entry(after, last) {
            let replica = self.replica_mut(node, entry.epoch);
            replica.stored = replica.stored.max(last);
        }
        // A leader can commit and notify its followers just before it crashes, so after a restart use its old state.
        let leader_state = if step.started { &step.before } else { after };
        self.record_leader_progress(step, states, leader_state);
        self.unjustified_commit(step, states, after)
    }

    /// Returns the commit of `step` if it goes beyond the entries that leaders were allowed to commit.
    fn unjustified_commit<N: States>(&self, step: &Step<'_, N::State>, states: &N, after: &N::State) -> Option<Act> {
        let index = states.commit_index(after);
        if step.started || index <= states.commit_index(&step.before) {
            return None;
        }

        let NodeSummary { leads, last, .. } = states.summary(after);
        let last_comparable = last.min(self.committed.len() as u64);
        let differs = |index: &u64| !self.may_be_committed(*index, states.entry(after, *index));
        let first_new = states.summary(&step.before).committed + 1;
        let first_mismatch = (first_new..=last_comparable).find(differs);
        // The highest index that this node is allowed to commit.
        let confirmed = first_mismatch.map_or(last_comparable, |mismatch| mismatch - 1);
        if index <= confirmed {
            return None;
        }

        if leads {
            return Some(Act::Raft { act: self.leader_commit(step.node, states, after, index), reason: None });
        }
        let reason = if confirmed < last_comparable {
            "its next entry differs from the leader's"
        } else if confirmed == last {
            "its log ends there"
        } else {
            "no leader has committed more"
        };
        let act = RaftAct::Follows { index: index as i64, confirmed: confirmed as i64 };
        Some(Act::Raft { act, reason: Some(reason) })
    }

    /// If `state` is a leader's, counts the step's message as an acknowledgement, and records what may now be
    /// committed.
    fn record_leader_progress<N: States>(&mut self, step: &Step<'_, N::State>, states: &N, state: &N::State) {
        let NodeSummary { leads: true, epoch, last, .. } = states.summary(state) else { return };
        if let Some((sender, _)) = step.message {
            let replica = self.replica_mut(sender, epoch);
            replica.acknowledged = replica.stored;
        }

        // Committing an index also commits all earlier ones, so find the highest index that the rules allow.
        let last_recorded = (1..=last).rfind(|index| self.may_be_committed(*index, states.entry(state, *index)));
        let first = last_recorded.unwrap_or(0) + 1;
        let is_committable =
            |index: &u64| self.leader_commit(step.node, states, state, *index).broken_rule(step.node.index()).is_none();
        if let Some(last_committable) = (first..=last).rfind(is_committable) {
            self.committed.resize(self.committed.len().max(last_committable as usize), Vec::new());
            for index in first..=last_committable {
                self.committed[index as usize - 1].push(states.entry(state, index));
            }
        }
    }

    /// Returns whether a leader may have committed `entry` at `index`. A compacted entry (`None`) matches any entry.
    fn may_be_committed(&self, index: u64, entry: Option<LogEntry>) -> bool {
        let is_compatible = |other: &Option<LogEntry>| entry.zip(*other).is_none_or(|(entry, other)| entry == other);
        self.committed.get(index as usize - 1).is_some_and(|entries| entries.iter().any(is_compatible))
    }

    /// Describes a leader's commit of `index`: as [`RaftAct::Counts`] if the entry is from an older term, and otherwise
    /// as [`RaftAct::Commits`], with the nodes that have acknowledged it.
    fn leader_commit<N: States>(&self, leader: NodeId, states: &N, state: &N::State, index: u64) -> RaftAct {
        let NodeSummary { epoch: term, last, .. } = states.summary(state);
        let is_older = |index: &u64| states.entry(state, *index).is_some_and(|entry| entry.epoch < term);
        let first_of_own_term = index + (index..=last).take_while(is_older).count() as u64;
        if first_of_own_term > index {
            return RaftAct::Counts { index: index as i64, term: term as i64, own: first_of_own_term as i64 };
        }

        let has_acknowledged = |node: &NodeId| {
            if *node == leader {
                return index <= last;
            }
            self.replicas
                .iter()
                .any(|replica| (replica.node, replica.term) == (*node, term) && replica.acknowledged >= index)
        };
        let holders = NodeId::all(states.nodes()).filter(has_acknowledged).map(NodeId::index).collect();
        RaftAct::Commits { index: index as i64, term: term as i64, holders, nodes: states.nodes() }
    }

    /// Returns the progress of `node` in `term`, creating it if necessary.
    fn replica_mut(&mut self, node: NodeId, term: u64) -> &mut Replica {
        let existing = self.replicas.iter().rposition(|replica| (replica.node, replica.term) == (node, term));
        let index = existing.unwrap_or(self.replicas.len());
        if existing.is_none() {
            self.replicas.push(Replica { node, term, stored: 0, acknowledged: 0 });
        }
        &mut self.replicas[index]
    }
}
