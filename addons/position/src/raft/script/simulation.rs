//! Wraps a scripted Raft simulation with the queries and actions needed to steer it towards a position (the logs that
//! the user entered). Nodes are identified by their row in the input.

use crate::error::ScriptError;
use crate::player::{Player, node_id};
use crate::position::{Entry, Logs, Position, Server, Term};
use crate::raft::history::Log;
use consensus_protocols::erased::cluster::Nodes;
use consensus_protocols::protocol::{NodeSet, Protocol};
use consensus_protocols::protocols::raft::{Raft, RaftStable};
use consensus_simulation::scenario::{StateMachine, bounds};
use consensus_simulation::simulation::{Values, letters};
use serde_json::json;
use std::ops::Range;
use std::rc::Rc;

/// A node that must time out at least this often is isolated first, so that its RequestVotes do not pile up.
const MIN_TIMEOUTS_TO_ISOLATE: Term = 2;

/// A running Raft cluster and the input that it should reproduce.
#[derive(Clone)]
pub(super) struct Simulation {
    pub player: Player,
    pub input: Rc<Logs>,
    /// Whether an AppendEntries carries at most one entry.
    pub single_entry_batches: bool,
    /// The index of the next generated command name.
    next_command: u32,
}

impl Simulation {
    pub(super) fn new(input: Rc<Logs>, single_entry_batches: bool) -> Result<Simulation, ScriptError> {
        let mut settings = json!({ "pre_vote": false, "check_quorum": false, "no_op": false });
        if single_entry_batches {
            settings["max_batch"] = 1.into();
        }
        let player = Player::new(Raft::INFO.id, input.nodes.len(), settings)?;
        Ok(Simulation { player, input, single_entry_batches, next_command: 0 })
    }

    pub(super) fn rows(&self) -> Range<usize> {
        0..self.input.nodes.len()
    }

    /// Returns the nodes of the rows that meet a condition.
    pub(crate) fn nodes_where(&self, condition: impl Fn(usize) -> bool) -> NodeSet {
        self.rows().filter(|&node| condition(node)).map(node_id).collect()
    }

    /// Returns the disk of a node, which is up to date after each step.
    fn disk(&self, node: usize) -> &RaftStable {
        let nodes: &Nodes<Raft> = self.player.world().cluster().any().downcast_ref().expect("a run of Raft");
        &nodes.members[node].disk
    }

    pub(super) fn term(&self, node: usize) -> Term {
        self.disk(node).current_term as Term
    }

    /// Returns the highest current term.
    pub(crate) fn latest_term(&self) -> Term {
        self.rows().map(|node| self.term(node)).max().unwrap_or(0)
    }

    /// Returns whether a node has voted for `candidate` in the candidate's current term.
    pub(crate) fn has_voted(&self, node: usize, candidate: usize) -> bool {
        self.term(node) == self.term(candidate) && self.disk(node).voted_for == Some(node_id(candidate))
    }

    pub(super) fn log(&self, node: usize) -> Log {
        let log = &self.disk(node).log;
        (1..=log.last_index()).filter_map(|index| log.get(index)).map(|entry| entry.term as Term).collect()
    }

    pub(super) fn logs(&self) -> Vec<Log> {
        self.rows().map(|node| self.log(node)).collect()
    }

    pub(crate) fn is_up(&self, node: usize) -> bool {
        self.player.world().up().contains(node_id(node))
    }

    /// Returns whether a node believes that it leads.
    pub(super) fn leads(&self, node: usize) -> bool {
        self.player.world().leadership(node_id(node)).is_some()
    }

    /// Returns the term that a node has in the position, if that is given.
    pub(crate) fn given_term(&self, node: usize) -> Option<Term> {
        let as_leader = self.input.leader.filter(|leader| leader.node == node).and_then(|leader| leader.term);
        as_leader.or(self.input.nodes[node].term)
    }

    /// Returns the logs and the crashed nodes under the given names. Only given commands are shown.
    pub(super) fn state(&self) -> Position {
        let server = |node: usize| {
            let entry = |(offset, term)| Some(Entry { term, command: self.command(offset, term).map(str::to_owned) });
            let log = self.log(node).into_iter().enumerate().map(entry).collect();
            Server { name: self.input.nodes[node].name.clone(), log: Some(log), term: None, down: !self.is_up(node) }
        };
        Position::Raft(Logs { nodes: self.rows().map(server).collect(), leader: None, latest_term: None })
    }

    /// Crashes and restarts a node if it leads.
    pub(crate) fn step_down(&mut self, node: usize) -> Result<(), ScriptError> {
        if self.leads(node) {
            self.player.crash(node)?;
            self.player.restart(node)?;
        }
        Ok(())
    }

    /// Starts an election in a node's next term.
    pub(crate) fn time_out(&mut self, node: usize) -> Result<(), ScriptError> {
        self.step_down(node)?;
        self.player.fire(node, "Election")
    }

    /// Lets a node time out until it is in `term`, and delivers none of its messages.
    pub(crate) fn time_out_until(&mut self, node: usize, term: Term) -> Result<(), ScriptError> {
        let timeouts = term.saturating_sub(self.term(node));
        if timeouts >= MIN_TIMEOUTS_TO_ISOLATE {
            self.player.connect(node, NodeSet::of(node_id(node)))?;
        }
        (0..timeouts).try_for_each(|_| self.time_out(node))
    }

    /// Lets a leader append entries until its log has this length.
    pub(crate) fn append_until(&mut self, leader: usize, length: usize) -> Result<(), ScriptError> {
        for offset in self.log(leader).len()..length {
            let given = self
                .command(offset, self.term(leader))
                .filter(|command| is_ordinary_command(command))
                .map(str::to_owned);
            let command = given.unwrap_or_else(|| self.new_command());
            self.player.propose(leader, &command)?;
        }
        Ok(())
    }

    /// Returns the user's command for the entry of `term` at a zero-based offset, if there is one.
    fn command(&self, offset: usize, term: Term) -> Option<&str> {
        let entries = self.input.nodes.iter().filter_map(|node| node.log.as_ref()?.get(offset)?.as_ref());
        entries.filter(|entry| entry.term == term).find_map(|entry| entry.command.as_deref())
    }

    /// Generates a command name that the input does not use.
    fn new_command(&mut self) -> String {
        loop {
            let command = letters(self.next_command);
            self.next_command += 1;
            let mut entries = self.input.nodes.iter().flat_map(|node| node.log.iter().flatten().flatten());
            if entries.all(|entry| entry.command.as_ref() != Some(&command)) {
                return command;
            }
        }
    }
}

/// Returns whether a scenario can propose a text as an ordinary command. "remove n1" would change the members.
fn is_ordinary_command(command: &str) -> bool {
    let value = Values::default().parse(command, StateMachine::Log, crate::position::MAX_NODES);
    command.len() <= bounds::VALUE_BYTES && value.membership().is_none()
}
