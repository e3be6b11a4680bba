//! Finds the commits that [Raft's rules](consensus_simulation::properties::local_rules::raft) judge in the states of the nodes.
//!
//! The fields of a program's messages mean nothing here. So a message counts as an acknowledgement of all that its sender has
//! stored, and a follower may know all that a leader may have committed. Both bounds err in favour of the node.

use super::{States, Step};
use consensus_protocols::protocol::{LogEntry, NodeId, NodeSummary};
use consensus_simulation::properties::local_rules::Act;
use consensus_simulation::properties::local_rules::raft::RaftAct;

/// How far a node has followed the leader of a term.
#[derive(Clone, Debug)]
struct Replica {
    node: NodeId,
    term: u64,
    /// The highest index at which it has had an entry of that term.
    stored: u64,
    /// The value of `stored` when the leader last received a message from it.
    acknowledged: u64,
}

/// The commits of one run.
#[derive(Clone, Debug, Default)]
pub struct RaftCommits {
    replicas: Vec<Replica>,
    /// By index: the entries that leaders may have committed. There can be several, because a crash can cancel a write that has
    /// counted as stored. One that was already in a snapshot is `None`.
    committed: Vec<Vec<Option<LogEntry>>>,
}

impl RaftCommits {
    /// Records `step`, and returns its commit if no leader has earned that. Recording a step again changes nothing.
    pub fn observe<N: States>(&mut self, step: &Step<'_, N::State>, states: &N) -> Option<Act> {
        let (node, after) = (step.node, &states.state(step.node));
        let NodeSummary { leads, last, .. } = states.summary(after);
        if let Some(entry) = states.entry(after, last) {
            let replica = self.replica(node, entry.epoch);
            replica.stored = replica.stored.max(last);
        }
        // A leader can commit, and tell its followers, in a handler that a crash cuts short.
        self.count(step, states, if step.started { &step.before } else { after });

        let index = states.commit_index(after);
        if step.started || index <= states.commit_index(&step.before) {
            return None;
        }
        let reach = last.min(self.committed.len() as u64);
        let differs = |at: &u64| !self.may_be_committed(*at, states.entry(after, *at));
        let confirmed = (states.summary(&step.before).committed + 1..=reach).find(differs).map_or(reach, |at| at - 1);
        if index <= confirmed {
            return None;
        }
        if leads {
            return Some(Act::Raft { act: self.commit(node, states, after, index), reason: None });
        }
        let reason = match confirmed {
            _ if confirmed < reach => "its next entry differs from the leader's",
            _ if confirmed == last => "its log ends there",
            _ => "no leader has committed more",
        };
        let act = RaftAct::Follows { index: index as i64, confirmed: confirmed as i64 };
        Some(Act::Raft { act, reason: Some(reason) })
    }

    /// If the node leads in `state`, records the acknowledgement of `step` and the entries that it may commit now.
    fn count<N: States>(&mut self, step: &Step<'_, N::State>, states: &N, state: &N::State) {
        let NodeSummary { leads: true, epoch, last, .. } = states.summary(state) else { return };
        if let Some((sender, _)) = step.message {
            let replica = self.replica(sender, epoch);
            replica.acknowledged = replica.stored;
        }
        let known = (1..=last).rfind(|index| self.may_be_committed(*index, states.entry(state, *index)));
        let first = known.unwrap_or(0) + 1;
        let is_earned =
            |index: &u64| self.commit(step.node, states, state, *index).broken_rule(step.node.index()).is_none();
        if let Some(earned) = (first..=last).rfind(is_earned) {
            self.committed.resize(self.committed.len().max(earned as usize), Vec::new());
            (first..=earned).for_each(|index| self.committed[index as usize - 1].push(states.entry(state, index)));
        }
    }

    /// Returns whether a leader may have committed `entry` at `index`. An entry in a snapshot is `None`, and fits any other.
    fn may_be_committed(&self, index: u64, entry: Option<LogEntry>) -> bool {
        let fits = |other: &Option<LogEntry>| entry.zip(*other).is_none_or(|(entry, other)| entry == other);
        self.committed.get(index as usize - 1).is_some_and(|entries| entries.iter().any(fits))
    }

    /// Returns the act of a leader that commits `index` by counting.
    fn commit<N: States>(&self, leader: NodeId, states: &N, state: &N::State, index: u64) -> RaftAct {
        let NodeSummary { epoch: term, last, .. } = states.summary(state);
        let is_older = |index: &u64| states.entry(state, *index).is_some_and(|entry| entry.epoch < term);
        let own = index + (index..=last).take_while(is_older).count() as u64;
        if own > index {
            return RaftAct::Counts { index: index as i64, term: term as i64, own: own as i64 };
        }
        let has_it = |node: &NodeId| match *node == leader {
            true => index <= last,
            false => self.replicas.iter().any(|it| (it.node, it.term) == (*node, term) && it.acknowledged >= index),
        };
        let holders = NodeId::all(states.nodes()).filter(has_it).map(NodeId::index).collect();
        RaftAct::Commits { index: index as i64, term: term as i64, holders, nodes: states.nodes() }
    }

    fn replica(&mut self, node: NodeId, term: u64) -> &mut Replica {
        let at = self.replicas.iter().rposition(|it| (it.node, it.term) == (node, term)).unwrap_or(self.replicas.len());
        if at == self.replicas.len() {
            self.replicas.push(Replica { node, term, stored: 0, acknowledged: 0 });
        }
        &mut self.replicas[at]
    }
}
