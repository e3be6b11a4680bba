//! Checks the rules of an exercise that depend on the history of a run, such as which nodes a leader has heard from.
//!
//! [`RunRule`] defines them. They apply only to simulated runs, because the model checker does not keep that history.
//! Each `check_` method returns a description of the violation, or `None` if the rule holds.

use super::{LastCall, Nodes};
use crate::command;
use crate::data::State;
use crate::reply::{Action, Outcome};
use crate::rules::RunRule;
use consensus_checker::checker::States;
use consensus_protocols::protocol::{Command, Effect, Fact, NodeId, NodeSet, majority};
use consensus_simulation::properties::sentence::names;
use std::sync::Arc;

/// The primary of [`RunRule::BackupsKeepDeliveries`].
const PRIMARY: NodeId = NodeId(0);

/// Metadata about a message's sender, which the program cannot see.
#[derive(Clone, Default)]
pub(crate) struct Stamp {
    /// The sender's epoch after the handler that sent the message.
    pub epoch: u64,
    /// The vector clock of that handler; `None` if no rules are being checked.
    pub clock: Option<VectorClock>,
}

/// For each node, the sequence number of its latest handler call in the causal past. The calls of all nodes are
/// numbered together, from 1.
type VectorClock = Arc<[u32]>;

/// A node's report that it has accepted a command in a ballot.
#[derive(Clone, Copy)]
struct Acceptance {
    node: NodeId,
    ballot: u64,
    command: Command,
    /// Whether a crash would still cancel it.
    is_pending: bool,
}

/// The history that the rules need.
#[derive(Clone)]
pub(super) struct RunObserver {
    call_count: u32,
    /// For each node, the vector clock of its last handler call.
    clocks: Vec<VectorClock>,
    /// Each read, with the sequence number of the first handler call that received it.
    reads: Vec<(Command, u32)>,
    /// `heard[receiver][sender]` is the highest sender's epoch among the messages that have arrived.
    heard: Vec<Vec<u64>>,
    /// The commands that the primary has delivered.
    delivered: Vec<Command>,
    acceptances: Vec<Acceptance>,
}

impl RunObserver {
    /// Creates the observer of a run with `nodes` nodes.
    pub(super) fn new(nodes: usize) -> RunObserver {
        RunObserver {
            call_count: 0,
            clocks: vec![vec![0; nodes].into(); nodes],
            reads: Vec::new(),
            heard: vec![vec![0; nodes]; nodes],
            delivered: Vec::new(),
            acceptances: Vec::new(),
        }
    }

    /// Returns the vector clock of the last handler call of `node`.
    pub(super) fn clock(&self, node: NodeId) -> VectorClock {
        self.clocks[node.index()].clone()
    }

    /// Advances the node's vector clock, and records a new read. Call this before stamping the handler's messages.
    pub(crate) fn record_call(&mut self, call: &LastCall) {
        self.call_count += 1;
        let node_clock = Arc::make_mut(&mut self.clocks[call.node.index()]);
        for (known, received) in node_clock.iter_mut().zip(call.stamp.clock.iter().flat_map(|clock| clock.iter())) {
            *known = (*known).max(*received);
        }
        node_clock[call.node.index()] = self.call_count;
        if let Some(read) = call.read
            && self.reads.iter().all(|(known, _)| *known != read)
        {
            self.reads.push((read, self.call_count));
        }
    }

    /// Records that `node` has completed all its writes.
    pub(crate) fn record_written(&mut self, node: NodeId) {
        for acceptance in self.acceptances.iter_mut().filter(|acceptance| acceptance.node == node) {
            acceptance.is_pending = false;
        }
    }

    /// Forgets the acceptances that `node` had not yet written to disk when it crashed.
    pub(crate) fn record_crash(&mut self, node: NodeId) {
        self.acceptances.retain(|acceptance| acceptance.node != node || !acceptance.is_pending);
    }

    /// Checks `call` against `rule`, and describes the violation, if any. `from` is the sender of the call's message.
    pub(super) fn observe(
        &mut self,
        rule: RunRule,
        call: &LastCall,
        from: Option<NodeId>,
        nodes: &mut Nodes,
    ) -> Option<String> {
        let Outcome::Done(_, actions) = &call.reply.outcome else { return None };
        match rule {
            RunRule::LeadersHaveAMajority => self.check_election(call, from, actions, nodes),
            RunRule::BackupsKeepDeliveries => self.check_backups(call.node, actions, nodes),
            RunRule::ReadsAreConfirmed => self.check_reads(call.node, actions),
            RunRule::ChosenValuesStay => self.check_acceptances(call.node, actions, nodes),
        }
    }

    /// Checks that a new leader has heard from a majority in its epoch.
    fn check_election(
        &mut self,
        call: &LastCall,
        from: Option<NodeId>,
        actions: &[Action],
        nodes: &Nodes,
    ) -> Option<String> {
        let node = call.node;
        let heard = &mut self.heard[call.node.index()];
        if let Some(from) = from {
            // A sender that reports no epoch counts for every epoch.
            let epoch = if call.stamp.epoch == 0 { u64::MAX } else { call.stamp.epoch };
            heard[from.index()] = heard[from.index()].max(epoch);
        }
        let epoch = actions.iter().find_map(|action| match action {
            Action::Other(Effect::Observe(Fact::Leads { epoch })) => Some(*epoch),
            _ => None,
        })?;
        let size = heard.len();
        let others: NodeSet = NodeId::all(size).filter(|peer| *peer != node && heard[peer.index()] >= epoch).collect();
        let supporters = others.len() + 1;
        if supporters >= majority(size) {
            return None;
        }
        let voters = describe_peers(others);
        let word = nodes.epoch_word();
        Some(format!("{node} leads {word} {epoch} among {size} nodes, but it has heard from {voters} in that {word}"))
    }

    /// Checks that when `node` answers a read, the nodes that it has not heard from since the read began
    /// are not a majority.
    fn check_reads(&self, node: NodeId, actions: &[Action]) -> Option<String> {
        let clock = &self.clocks[node.index()];
        actions.iter().find_map(|action| {
            let Action::Other(Effect::Answer(read)) = action else { return None };
            let (_, began) = self.reads.iter().find(|(known, _)| known == read)?;
            let size = clock.len();
            let others: NodeSet =
                NodeId::all(size).filter(|peer| *peer != node && clock[peer.index()] >= *began).collect();
            let unheard = size - others.len() - 1;
            if unheard < majority(size) {
                return None;
            }
            let heard = describe_peers(others);
            Some(format!(
                "{node} answers a read, but among {size} nodes it has news from {heard} since the read began; the \
                 others could have completed a write"
            ))
        })
    }

    /// Records the acceptances in `actions`, and checks that no higher ballot contradicts a chosen value.
    fn check_acceptances(&mut self, node: NodeId, actions: &[Action], nodes: &Nodes) -> Option<String> {
        let old_len = self.acceptances.len();
        let is_pending = nodes.members[node.index()].is_writing();
        self.acceptances.extend(actions.iter().filter_map(|action| match *action {
            Action::Other(Effect::Observe(Fact::Accepts { ballot, command, .. })) => {
                Some(Acceptance { node, ballot, command, is_pending })
            }
            _ => None,
        }));
        if self.acceptances.len() == old_len {
            return None;
        }
        let all = &self.acceptances;
        all.iter().find_map(|chosen| {
            let value = chosen.command.value;
            let conflict = all.iter().find(|other| other.ballot > chosen.ballot && other.command.value != value)?;
            let matching = all.iter().filter(|other| other.ballot == chosen.ballot && other.command.value == value);
            let acceptors: NodeSet = matching.map(|acceptance| acceptance.node).collect();
            if acceptors.len() < majority(nodes.members.len()) {
                return None;
            }
            let describe = |acceptance: &Acceptance| {
                format!("{} in ballot {}", command::encode(acceptance.command), acceptance.ballot)
            };
            Some(format!(
                "{} have accepted {}, so it is chosen, but {} has accepted {}",
                names(acceptors),
                describe(chosen),
                conflict.node,
                describe(conflict)
            ))
        })
    }

    /// Checks that the backups durably store every command that the primary has delivered.
    fn check_backups(&mut self, node: NodeId, actions: &[Action], nodes: &mut Nodes) -> Option<String> {
        // A backup's step can break the rule by losing an old command, and the primary's by delivering a new one too
        // early.
        if node != PRIMARY {
            let (command, phrase) = first_missing(node, &self.delivered, nodes)?;
            return Some(format!("{PRIMARY} has delivered {command}, but now {node} {phrase}"));
        }
        let old_len = self.delivered.len();
        for action in actions {
            if let Action::Other(Effect::Deliver { command, .. }) = action
                && !command.is_noop()
                && !self.delivered.contains(command)
            {
                self.delivered.push(*command);
            }
        }
        NodeId::all(nodes.members.len()).skip(1).find_map(|backup| {
            let (command, phrase) = first_missing(backup, &self.delivered[old_len..], nodes)?;
            Some(format!("{PRIMARY} delivers {command}, but {backup} {phrase}"))
        })
    }
}

/// Returns "only n1" or "no other node".
fn describe_peers(others: NodeSet) -> String {
    if others.is_empty() { "no other node".to_owned() } else { format!("only {}", names(others)) }
}

/// Returns the first of `commands` that `node` lacks in memory or on disk, and a phrase that says how it is missing.
fn first_missing(node: NodeId, commands: &[Command], nodes: &mut Nodes) -> Option<(String, &'static str)> {
    if commands.is_empty() {
        return None;
    }
    let missing = |state: &State| {
        let is_missing = |command: &&Command| state.view.log.iter().all(|entry| entry.command != **command);
        commands.iter().find(is_missing).copied().map(command::encode)
    };
    let state = nodes.state(node);
    if let Some(state) = &state
        && let Some(command) = missing(state)
    {
        return Some((command, "does not have it in its log"));
    }
    let phrase = if state.is_some() { "would not have it after a restart" } else { "has lost it in its crash" };
    let restarted = nodes.restarted(node)?;
    Some((missing(&restarted)?, phrase))
}
