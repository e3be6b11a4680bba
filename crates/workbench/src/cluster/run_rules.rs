//! The local rules that only runs are judged by, because they need more than the states of one step.

use super::{LastCall, Nodes};
use crate::command;
use crate::data::State;
use crate::reply::{Action, Outcome};
use crate::rules::RunRule;
use consensus_engine::checker::internal::States;
use consensus_engine::properties::sentence::names;
use consensus_engine::protocol::{Command, Effect, Fact, NodeId, NodeSet, majority};
use std::sync::Arc;

/// The primary of [`RunRule::BackupsKeepDeliveries`].
const PRIMARY: NodeId = NodeId(0);

/// What a message tells the rules about its sender.
#[derive(Clone, Default)]
pub struct Stamp {
    /// The epoch that the sender has shown after its handler.
    pub epoch: u64,
    /// The causal past of that handler, as long as rules apply.
    pub past: Option<Past>,
}

/// By node: the number of its last handler in a causal past. The handlers of a run are numbered from 1.
type Past = Arc<[u32]>;

/// A reported acceptance.
#[derive(Clone, Copy)]
struct Acceptance {
    node: NodeId,
    ballot: u64,
    command: Command,
    /// Whether a crash would still cancel it.
    is_pending: bool,
}

/// What the rules remember of a run.
#[derive(Clone)]
pub struct RunObserver {
    handlers: u32,
    /// By node: the causal past of its last handler.
    pasts: Vec<Past>,
    /// Each read with the first handler that it has reached.
    reads: Vec<(Command, u32)>,
    /// By receiver and sender: the highest epoch in which the sender has sent a message that has arrived.
    heard: Vec<Vec<u64>>,
    /// The commands that the primary has delivered.
    delivered: Vec<Command>,
    acceptances: Vec<Acceptance>,
}

impl RunObserver {
    /// Creates the observer of a run with `nodes` nodes.
    pub fn new(nodes: usize) -> RunObserver {
        RunObserver {
            handlers: 0,
            pasts: vec![vec![0; nodes].into(); nodes],
            reads: Vec::new(),
            heard: vec![vec![0; nodes]; nodes],
            delivered: Vec::new(),
            acceptances: Vec::new(),
        }
    }

    /// Returns the causal past of the last handler of `node`.
    pub fn past(&self, node: NodeId) -> Past {
        self.pasts[node.index()].clone()
    }

    /// Records a handler before its effects.
    pub fn note_call(&mut self, call: &LastCall) {
        self.handlers += 1;
        let own = Arc::make_mut(&mut self.pasts[call.node.index()]);
        for (known, told) in own.iter_mut().zip(call.stamp.past.iter().flat_map(|past| past.iter())) {
            *known = (*known).max(*told);
        }
        own[call.node.index()] = self.handlers;
        let is_new = |read: &Command| self.reads.iter().all(|(known, _)| known != read);
        self.reads.extend(call.read.filter(is_new).map(|read| (read, self.handlers)));
    }

    /// Records that `node` has completed all its writes.
    pub fn note_written(&mut self, node: NodeId) {
        self.acceptances.iter_mut().filter(|it| it.node == node).for_each(|it| it.is_pending = false);
    }

    /// Records a crash.
    pub fn note_crash(&mut self, node: NodeId) {
        self.acceptances.retain(|it| it.node != node || !it.is_pending);
    }

    /// Says how a handler has broken `rule`, if it has. `from` is the sender of its message.
    pub fn observe(
        &mut self,
        rule: RunRule,
        call: &LastCall,
        from: Option<NodeId>,
        nodes: &mut Nodes,
    ) -> Option<String> {
        let Outcome::Done(_, actions) = &call.reply.outcome else { return None };
        match rule {
            RunRule::LeadersHaveAMajority => self.election(call, from, actions, nodes),
            RunRule::BackupsKeepDeliveries => self.backups(call.node, actions, nodes),
            RunRule::ReadsAreConfirmed => self.answers(call.node, actions),
            RunRule::ChosenValuesStay => self.acceptances(call.node, actions, nodes),
        }
    }

    fn election(&mut self, call: &LastCall, from: Option<NodeId>, actions: &[Action], nodes: &Nodes) -> Option<String> {
        let (node, heard) = (call.node, &mut self.heard[call.node.index()]);
        if let Some(from) = from {
            // A node that shows no epoch may be in any.
            let epoch = if call.stamp.epoch == 0 { u64::MAX } else { call.stamp.epoch };
            heard[from.index()] = heard[from.index()].max(epoch);
        }
        let epoch = actions.iter().find_map(|action| match action {
            Action::Other(Effect::Observe(Fact::Leads { epoch })) => Some(*epoch),
            _ => None,
        })?;
        let others: NodeSet = NodeId::all(heard.len()).filter(|it| *it != node && heard[it.index()] >= epoch).collect();
        (others.len() + 1 < majority(heard.len())).then(|| {
            let voters = only(others);
            let (word, all) = (nodes.epoch_word(), heard.len());
            format!("{node} leads {word} {epoch} among {all} nodes, but it has heard from {voters} in that {word}")
        })
    }

    fn answers(&self, node: NodeId, actions: &[Action]) -> Option<String> {
        let past = &self.pasts[node.index()];
        actions.iter().find_map(|action| {
            let Action::Other(Effect::Answer(read)) = action else { return None };
            let (_, began) = self.reads.iter().find(|(known, _)| known == read)?;
            let others: NodeSet =
                NodeId::all(past.len()).filter(|it| *it != node && past[it.index()] >= *began).collect();
            (past.len() - others.len() > majority(past.len())).then(|| {
                let (heard, all) = (only(others), past.len());
                format!(
                    "{node} answers a read, but among {all} nodes it has news from {heard} since the read began; the \
                     others could have completed a write"
                )
            })
        })
    }

    fn acceptances(&mut self, node: NodeId, actions: &[Action], nodes: &Nodes) -> Option<String> {
        let (known, is_pending) = (self.acceptances.len(), nodes.members[node.index()].is_writing());
        self.acceptances.extend(actions.iter().filter_map(|action| match *action {
            Action::Other(Effect::Observe(Fact::Accepts { ballot, command, .. })) => {
                Some(Acceptance { node, ballot, command, is_pending })
            }
            _ => None,
        }));
        self.acceptances.get(known)?;
        let all = &self.acceptances;
        all.iter().find_map(|chosen| {
            let other = all.iter().find(|it| it.ballot > chosen.ballot && it.command.value != chosen.command.value)?;
            let is_same = |it: &&Acceptance| (it.ballot, it.command.value) == (chosen.ballot, chosen.command.value);
            let acceptors: NodeSet = all.iter().filter(is_same).map(|it| it.node).collect();
            let named = |it: &Acceptance| format!("{} in ballot {}", command::write(it.command), it.ballot);
            (acceptors.len() >= majority(nodes.members.len())).then(|| {
                let majority = names(acceptors);
                format!(
                    "{majority} have accepted {}, so it is chosen, but {} has accepted {}",
                    named(chosen),
                    other.node,
                    named(other)
                )
            })
        })
    }

    fn backups(&mut self, node: NodeId, actions: &[Action], nodes: &mut Nodes) -> Option<String> {
        if node != PRIMARY {
            let (command, lacks) = lacking(node, &self.delivered, nodes)?;
            return Some(format!("{PRIMARY} has delivered {command}, but now {node} {lacks}"));
        }
        let known = self.delivered.len();
        for action in actions {
            if let Action::Other(Effect::Deliver { command, .. }) = action
                && !command.is_noop()
                && !self.delivered.contains(command)
            {
                self.delivered.push(*command);
            }
        }
        NodeId::all(nodes.members.len()).skip(1).find_map(|backup| {
            let (command, lacks) = lacking(backup, &self.delivered[known..], nodes)?;
            Some(format!("{PRIMARY} delivers {command}, but {backup} {lacks}"))
        })
    }
}

/// Returns "only n1" or "no other node".
fn only(others: NodeSet) -> String {
    if others.is_empty() { "no other node".to_owned() } else { format!("only {}", names(others)) }
}

/// Returns the first of `commands` that `node` lacks in memory or on its disk, and the words for that.
fn lacking(node: NodeId, commands: &[Command], nodes: &mut Nodes) -> Option<(String, &'static str)> {
    commands.first()?;
    let missing = |state: &State| {
        let is_missing = |command: &&Command| state.view.log.iter().all(|entry| entry.command != **command);
        commands.iter().find(is_missing).copied().map(command::write)
    };
    let in_memory = nodes.state(node).and_then(|state| Some((missing(&state)?, "does not have it in its log")));
    in_memory.or_else(|| {
        let words =
            if nodes.state(node).is_some() { "would not have it after a restart" } else { "has lost it in its crash" };
        Some((missing(&*nodes.restarted(node)?)?, words))
    })
}
