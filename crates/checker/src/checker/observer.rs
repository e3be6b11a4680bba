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
        let node = step.node;
        let nodes = states.nodes();
        let before = &step.before;
        let after = &states.state(node);
        let as_violation = |act: Act| act.breaks_rule(node, nodes).then_some(act);
        let committed_before = if step.started { 0 } else { states.summary(before).committed };
        let mut new_commits = committed_before + 1..=states.summary(after).committed;
        match rule {
            Rule::CommitsAreDurable => new_commits.find_map(|position| {
                let entry = self.entry(states, after, position)?;
                as_violation(Act::Commits { entry, holders: self.holders(states, entry) })
            }),
            Rule::CommittedEntriesStay if step.started => None,
            Rule::CommittedEntriesStay => (1..=states.summary(before).last).find_map(|position| {
                let entry = self.entry(states, before, position)?;
                if self.contains(states, after, entry) {
                    return None;
                }
                let committer = if position <= committed_before { node } else { self.committer(states, entry)? };
                let holders = self.knows_holders.then(|| self.holders(states, entry));
                as_violation(Act::Removes { entry, committer, holders })
            }),
            Rule::CommitsStayDurable => {
                for position in new_commits {
                    if let Some(entry) = self.entry(states, after, position) {
                        self.committed.entry(position).or_insert(entry);
                    }
                }
                self.committed.values().find_map(|&entry| {
                    let is_lost = self.contains(states, before, entry) && !self.contains(states, after, entry);
                    if !is_lost {
                        return None;
                    }
                    as_violation(Act::Loses { entry, holders: self.holders(states, entry) })
                })
            }
            Rule::DecisionsAreChosen => as_violation(self.observe_decision(step)?),
            Rule::Raft(rule) => {
                let commit = self.raft.observe(step, states)?;
                let breaks_rule =
                    matches!(&commit, Act::Raft { act, .. } if act.broken_rule(node.index()) == Some(rule));
                breaks_rule.then_some(commit)
            }
        }
    }

    /// Records the acceptances in `step`, and returns the decision that it makes, if any.
    fn observe_decision<S>(&mut self, step: &Step<'_, S>) -> Option<Act> {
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
