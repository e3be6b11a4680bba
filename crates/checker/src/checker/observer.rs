//! Checks each step of a run or a random walk against the [local rules](consensus_simulation::properties::local_rules).
//!
//! A local rule is a condition on a single step of one node, such as "a committed entry is durable". The observer
//! compares the node's state before and after the step to derive an [`Act`], such as "commits this entry", which the
//! rule then checks. Here, a `position` is a log index, and an *epoch* is a term, view or ballot.

mod raft_commits;

use super::cluster::history_events::HistoryEvent;
use consensus_protocols::protocol::{LogEntry, NodeId, NodeSet, NodeSummary};
use consensus_simulation::properties::local_rules::{Acceptances, Act, Entry, Rule};
use raft_commits::RaftCommits;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;

/// Access to the states of all nodes after a step. A crashed node appears to have an empty log.
pub trait States {
    /// The state of one node.
    type State;
    /// Returns the size of the cluster.
    fn nodes(&self) -> usize;
    /// Returns the current state of `node`.
    fn state(&self, node: NodeId) -> Self::State;
    /// Returns the state that `node` would have after a restart.
    fn restarted(&mut self, node: NodeId) -> Self::State;
    /// Returns the role, the epoch and the log indices of a state.
    fn summary(&self, state: &Self::State) -> NodeSummary;
    /// Returns the raw commit index of a state. Unlike the one in the summary, it can exceed the last log index.
    fn commit_index(&self, state: &Self::State) -> u64;
    /// Returns the log entry at the one-based index `position`.
    fn entry(&self, state: &Self::State, position: u64) -> Option<LogEntry>;
}

/// A step of one node.
pub struct Step<'a, S> {
    pub node: NodeId,
    /// The node's state before the step.
    pub before: S,
    /// Whether the node started or restarted in this step.
    pub started: bool,
    /// The sender and the kind of the message that the node handled, if any.
    pub message: Option<(NodeId, u8)>,
    /// The events of the step. Only acceptances and deliveries are used.
    pub events: &'a [HistoryEvent],
}

/// Observes the steps of one run.
#[derive(Clone, Debug, Default)]
pub struct Observer {
    /// Whether two entries with the same command but different epochs count as different.
    pub compares_epochs: bool,
    /// Whether the nodes that store a removed entry can be counted. This requires fixed membership and durable logs.
    pub knows_holders: bool,
    /// The kinds of messages whose sender may have accepted its own proposal.
    pub proposal_kinds: Vec<u8>,
    /// The first entry that was committed at each log index.
    committed: BTreeMap<u64, Entry>,
    acceptances: Vec<Acceptances>,
    raft: RaftCommits,
}

impl Observer {
    /// Returns the first act of `step` that breaks `rule`. Call it for every step of the run.
    pub fn observe<N: States>(&mut self, rule: Rule, step: &Step<'_, N::State>, states: &mut N) -> Option<Act> {
        match rule {
            Rule::CommitsAreDurable => self.check_new_commits(step, states),
            Rule::CommittedEntriesStay => self.check_removed_entries(step, states),
            Rule::CommitsStayDurable => self.check_lost_commits(step, states),
            Rule::DecisionsAreChosen => {
                self.record_acceptances(step);
                self.decision(step).filter(|decision| decision.breaks_rule(step.node, states.nodes()))
            }
            Rule::Raft(rule) => {
                let commit = self.raft.observe(step, states)?;
                let breaks_rule =
                    matches!(&commit, Act::Raft { act, .. } if act.broken_rule(step.node.index()) == Some(rule));
                breaks_rule.then_some(commit)
            }
        }
    }

    /// Checks that enough nodes store each entry that `step` commits.
    fn check_new_commits<N: States>(&self, step: &Step<'_, N::State>, states: &mut N) -> Option<Act> {
        let after = &states.state(step.node);
        for position in newly_committed(states, step, after) {
            let Some(entry) = self.entry(states, after, position) else { continue };
            let act = Act::Commits { entry, holders: self.holders(states, entry) };
            if act.breaks_rule(step.node, states.nodes()) {
                return Some(act);
            }
        }
        None
    }

    /// Checks each entry that a running node removes from its log although some node considers it committed.
    fn check_removed_entries<N: States>(&self, step: &Step<'_, N::State>, states: &mut N) -> Option<Act> {
        if step.started {
            return None;
        }
        let after = &states.state(step.node);
        let NodeSummary { last, committed, .. } = states.summary(&step.before);
        for position in 1..=last {
            let Some(entry) = self.entry(states, &step.before, position) else { continue };
            if self.contains(states, after, entry) {
                continue;
            }

            let committer = if position <= committed { Some(step.node) } else { self.committer(states, entry) };
            let Some(committer) = committer else { continue };
            let holders = self.knows_holders.then(|| self.holders(states, entry));
            let act = Act::Removes { entry, committer, holders };
            if act.breaks_rule(step.node, states.nodes()) {
                return Some(act);
            }
        }
        None
    }

    /// Records the commits of `step`, and checks that enough nodes still store each committed entry that it loses.
    fn check_lost_commits<N: States>(&mut self, step: &Step<'_, N::State>, states: &mut N) -> Option<Act> {
        let after = &states.state(step.node);
        for position in newly_committed(states, step, after) {
            if let Some(entry) = self.entry(states, after, position) {
                self.committed.entry(position).or_insert(entry);
            }
        }

        for &entry in self.committed.values() {
            let is_lost = self.contains(states, &step.before, entry) && !self.contains(states, after, entry);
            if !is_lost {
                continue;
            }
            let act = Act::Loses { entry, holders: self.holders(states, entry) };
            if act.breaks_rule(step.node, states.nodes()) {
                return Some(act);
            }
        }
        None
    }

    fn record_acceptances<S>(&mut self, step: &Step<'_, S>) {
        let proposer = step.message.filter(|(_, kind)| self.proposal_kinds.contains(kind)).map(|(sender, _)| sender);
        let records = &mut self.acceptances;
        for event in step.events {
            let HistoryEvent::Accepts { ballot, command, .. } = *event else { continue };
            let existing = records.iter().position(|record| (record.ballot, record.command) == (ballot, command));
            let index = existing.unwrap_or(records.len());
            if existing.is_none() {
                records.push(Acceptances {
                    ballot,
                    command,
                    acceptors: NodeSet::default(),
                    proposers: NodeSet::default(),
                });
            }
            records[index].acceptors.insert(step.node);
            records[index].proposers.extend(proposer);
        }
    }

    /// Returns the decision that `step` makes, if any, with the acceptances of the decided value.
    fn decision<S>(&self, step: &Step<'_, S>) -> Option<Act> {
        let records = &self.acceptances;
        // The decisions of a protocol that reports no acceptances cannot be checked.
        if records.is_empty() {
            return None;
        }
        let command = step.events.iter().find_map(|event| match *event {
            HistoryEvent::Delivered { command, .. } => Some(command),
            _ => None,
        })?;
        let acceptances = records.iter().copied().filter(|record| record.command.value == command.value).collect();
        Some(Act::Decides { command, acceptances })
    }

    fn entry<N: States>(&self, states: &N, state: &N::State, position: u64) -> Option<Entry> {
        let LogEntry { epoch, command } = states.entry(state, position)?;
        Some(Entry { position, epoch: self.compares_epochs.then_some(epoch), command })
    }

    /// Returns whether a state has `entry`, in its log or in a snapshot.
    fn contains<N: States>(&self, states: &N, state: &N::State, entry: Entry) -> bool {
        match self.entry(states, state, entry.position) {
            Some(stored) => stored == entry,
            None => entry.position < states.summary(state).first,
        }
    }

    /// Returns a node whose log shows `entry` as committed.
    fn committer(&self, states: &impl States, entry: Entry) -> Option<NodeId> {
        NodeId::all(states.nodes()).find(|node| {
            let state = &states.state(*node);
            entry.position <= states.summary(state).committed
                && self.entry(states, state, entry.position) == Some(entry)
        })
    }

    /// Returns the nodes that store `entry` durably, meaning that they would still have it after a restart.
    fn holders(&self, states: &mut impl States, entry: Entry) -> NodeSet {
        let nodes = NodeId::all(states.nodes());
        let is_holder = |node: &NodeId| {
            let restarted = states.restarted(*node);
            self.contains(states, &restarted, entry)
        };
        nodes.filter(is_holder).collect()
    }
}

/// Returns the log indices that `step` commits. After a restart, all of the node's committed indices count as new.
fn newly_committed<N: States>(states: &N, step: &Step<'_, N::State>, after: &N::State) -> RangeInclusive<u64> {
    let committed_before = if step.started { 0 } else { states.summary(&step.before).committed };
    committed_before + 1..=states.summary(after).committed
}
