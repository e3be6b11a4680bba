//! Finds the acts that [local rules](consensus_simulation::properties::local_rules) judge in the states of the nodes, in a run or in a walk.

mod raft_commits;

use super::cluster::history_events::HistoryEvent;
use consensus_protocols::protocol::{LogEntry, NodeId, NodeSet, NodeSummary};
use consensus_simulation::properties::local_rules::{Acceptances, Act, Entry, Rule};
use raft_commits::RaftCommits;
use std::collections::BTreeMap;

/// The nodes after a step. A node that is down has a state with an empty log.
pub trait States {
    /// A node at one moment.
    type State;
    /// Returns the size of the cluster.
    fn nodes(&self) -> usize;
    /// Returns the present state of `node`.
    fn state(&self, node: NodeId) -> Self::State;
    /// Returns the state that `node` would have after a restart.
    fn restarted(&mut self, node: NodeId) -> Self::State;
    /// Returns the extent of the log in a state.
    fn summary(&self, state: &Self::State) -> NodeSummary;
    /// Returns the commit index of a state. Unlike that of its summary, it can lie beyond the log.
    fn commit_index(&self, state: &Self::State) -> u64;
    /// Returns the entry at `position`, from 1.
    fn entry(&self, state: &Self::State, position: u64) -> Option<LogEntry>;
}

/// A step of one node.
pub struct Step<'a, S> {
    pub node: NodeId,
    /// Its state before the step.
    pub before: S,
    /// Whether it has started in this step.
    pub started: bool,
    /// The sender and the kind of the message that it has handled.
    pub message: Option<(NodeId, u8)>,
    /// Its acceptances and deliveries; other events are ignored.
    pub events: &'a [HistoryEvent],
}

/// Observes the steps of one run.
#[derive(Clone, Debug, Default)]
pub struct Observer {
    /// Whether the same command in another epoch is another entry.
    pub compares_epochs: bool,
    /// Whether a fixed set of nodes keeps its logs on disks. Otherwise the holders of a removed entry are unknown.
    pub knows_holders: bool,
    /// The kinds of messages whose sender may have accepted its own proposal.
    pub proposal_kinds: Vec<u8>,
    /// By position: the entry that was committed first.
    committed: BTreeMap<u64, Entry>,
    acceptances: Vec<Acceptances>,
    raft: RaftCommits,
}

impl Observer {
    /// Returns the first act of `step` that breaks `rule`. Call it for every step of the run.
    pub fn observe<N: States>(&mut self, rule: Rule, step: &Step<'_, N::State>, states: &mut N) -> Option<Act> {
        let (node, nodes, before, after) = (step.node, states.nodes(), &step.before, &states.state(step.node));
        let breach = |act: Act| act.breaks_rule(node, nodes).then_some(act);
        let known = if step.started { 0 } else { states.summary(before).committed };
        let mut new_commits = known + 1..=states.summary(after).committed;
        match rule {
            Rule::CommitsAreDurable => new_commits.find_map(|position| {
                let entry = self.entry(states, after, position)?;
                breach(Act::Commits { entry, holders: self.holders(states, entry) })
            }),
            Rule::CommittedEntriesStay if step.started => None,
            Rule::CommittedEntriesStay => (1..=states.summary(before).last).find_map(|position| {
                let entry = self.entry(states, before, position).filter(|entry| !self.has(states, after, *entry))?;
                let committer = if position <= known { node } else { self.committer(states, entry)? };
                let holders = self.knows_holders.then(|| self.holders(states, entry));
                breach(Act::Removes { entry, committer, holders })
            }),
            Rule::CommitsStayDurable => {
                for position in new_commits {
                    if let Some(entry) = self.entry(states, after, position) {
                        self.committed.entry(position).or_insert(entry);
                    }
                }
                self.committed.values().find_map(|&entry| {
                    let is_lost = self.has(states, before, entry) && !self.has(states, after, entry);
                    breach(is_lost.then(|| Act::Loses { entry, holders: self.holders(states, entry) })?)
                })
            }
            Rule::DecisionsAreChosen => breach(self.decision(step)?),
            Rule::Raft(rule) => (self.raft.observe(step, states))
                .filter(|act| matches!(act, Act::Raft { act, .. } if act.broken_rule(node.index()) == Some(rule))),
        }
    }

    /// Records the acceptances of `step`, and returns its decision. A protocol that reports no acceptance has none to judge.
    fn decision<S>(&mut self, step: &Step<'_, S>) -> Option<Act> {
        let proposer = step.message.filter(|(_, kind)| self.proposal_kinds.contains(kind)).map(|(sender, _)| sender);
        let all = &mut self.acceptances;
        for event in step.events {
            let HistoryEvent::Accepts { ballot, command, .. } = *event else { continue };
            let at = all.iter().position(|some| (some.ballot, some.command) == (ballot, command)).unwrap_or(all.len());
            if at == all.len() {
                all.push(Acceptances { ballot, command, acceptors: NodeSet::default(), proposers: NodeSet::default() });
            }
            all[at].acceptors.insert(step.node);
            all[at].proposers.extend(proposer);
        }
        let command = step.events.iter().find_map(|event| match *event {
            HistoryEvent::Delivered { command, .. } if !all.is_empty() => Some(command),
            _ => None,
        })?;
        let acceptances = all.iter().copied().filter(|some| some.command.value == command.value).collect();
        Some(Act::Decides { command, acceptances })
    }

    fn entry<N: States>(&self, states: &N, state: &N::State, position: u64) -> Option<Entry> {
        let LogEntry { epoch, command } = states.entry(state, position)?;
        Some(Entry { position, epoch: self.compares_epochs.then_some(epoch), command })
    }

    /// Returns whether a state has `entry`, in its log or in a snapshot.
    fn has<N: States>(&self, states: &N, state: &N::State, entry: Entry) -> bool {
        let own = self.entry(states, state, entry.position);
        own.map_or_else(|| entry.position < states.summary(state).first, |own| own == entry)
    }

    /// Returns a node whose log shows `entry` as committed.
    fn committer(&self, states: &impl States, entry: Entry) -> Option<NodeId> {
        NodeId::all(states.nodes()).find(|node| {
            let state = &states.state(*node);
            entry.position <= states.summary(state).committed
                && self.entry(states, state, entry.position) == Some(entry)
        })
    }

    fn holders(&self, states: &mut impl States, entry: Entry) -> NodeSet {
        let nodes = NodeId::all(states.nodes());
        let is_holder = |node: &NodeId| {
            let restarted = states.restarted(*node);
            self.has(states, &restarted, entry)
        };
        nodes.filter(is_holder).collect()
    }
}
