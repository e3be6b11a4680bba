//! Turns each move of a timed random run (a fault, a repair or a burst of requests) into script steps. Most moves
//! target the node that has just acted, the leader, or a node that is recovering.

use super::fault_phase::FaultPhase;
use super::profile::{FEW_COMMANDS, Move};
use crate::adversary::budget::{Fault, FaultBudget};
use crate::adversary::draw::{Chance, choose};
use consensus_protocols::protocol::{NodeId, NodeSet, Problem};
use consensus_simulation::scenario::{Action, Verb};

/// The maximum number of messages that one move drops.
const MAX_DROPPED: usize = 12;

impl FaultPhase {
    /// Chooses a target node, and queues the steps of a move against it.
    pub(super) fn make_move(&mut self, kind: Move, budget: &FaultBudget) {
        let preferred = match self.random.below(8) {
            0..=2 => self.last_active.map(|handler| handler.node),
            3 => self.run.leaders().pop(),
            4 => self.recovering,
            _ => None,
        };
        let node = preferred.unwrap_or_else(|| self.random_node());
        self.apply_move(kind, node, budget);
    }

    /// Queues the steps of a move against `node`. Does nothing if the move is impossible or exceeds the fault budget.
    pub(super) fn apply_move(&mut self, kind: Move, node: NodeId, budget: &FaultBudget) {
        if kind.is_fault() && !self.run.try_spend_fault(budget) {
            return;
        }
        let up = self.run.world.up();
        match kind {
            Move::Request => self.request(node, budget),
            Move::Recover => self.recover(budget),
            Move::Crash => self.crash(node, budget),
            Move::Reboot | Move::RebootAll => {
                let nodes = if kind == Move::Reboot { up.intersection(NodeSet::of(node)) } else { up };
                nodes.iter().for_each(|node| self.crash(node, budget));
                if budget.restarts() {
                    nodes.iter().for_each(|node| self.restart(node));
                }
            }
            Move::Pause if up.contains(node) && !self.run.world.paused(node) => {
                self.paused.insert(node);
                self.run.enqueue(Verb::Pause { node });
            }
            Move::Pause => {}
            Move::Partition => self.partition(node),
            Move::Cut => self.cut(node),
            Move::DropMessages => self.drop_messages(node),
        }
    }

    fn random_node(&mut self) -> NodeId {
        NodeId(self.random.below(self.run.size().into()) as u8)
    }

    /// Sends a burst of client commands to one node. Only a broadcast uses `target`; replication prefers a leader.
    fn request(&mut self, target: NodeId, budget: &FaultBudget) {
        let preferred = match budget.problem() {
            Problem::Broadcast => self.profile.sender.or(Some(target)),
            Problem::Consensus => None,
            Problem::Replication if Chance::in_16(6).occurs(&mut self.random) => None,
            Problem::Replication => choose(&mut self.random, self.run.leaders().into_iter()),
        };
        let node = preferred.unwrap_or_else(|| self.random_node());
        let total = self.profile.commands;
        let max_burst = if total > FEW_COMMANDS { total * 2 / 3 } else { total.div_ceil(3).max(1) };
        let burst = self.random.within(1, max_burst);
        let remaining = total.saturating_sub(self.run.commands);
        for _ in 0..burst.min(remaining) {
            let value = self.run.next_command(node, budget, &mut self.random);
            self.run.enqueue(Verb::Propose { node, value });
        }
    }

    /// Crashes `node`, unless that would leave too many nodes down permanently.
    fn crash(&mut self, node: NodeId, budget: &FaultBudget) {
        let up = self.run.world.up();
        let size = self.run.size();
        let may_crash = budget.restarts() || u64::from(size) - (up.len() as u64) < budget.max_down(size);
        if up.contains(node) && may_crash {
            self.crashed.insert(node);
            self.run.enqueue(Verb::Crash { node });
            // Simulate a crash during a broadcast, which reaches only some nodes.
            if budget.allows(Fault::Drop) && Chance::HALF.occurs(&mut self.random) {
                self.drop_messages(node);
            }
        }
    }

    fn restart(&mut self, node: NodeId) {
        self.recovering = Some(node);
        self.run.enqueue(Verb::Restart { node, disk_lost: false });
    }

    /// Drops a random subset of the newest in-flight messages from `sender`.
    fn drop_messages(&mut self, sender: NodeId) {
        let loss = Chance::in_16(self.random.one_of(&[8, 12, 16]));
        let messages = self.run.in_flight(|flight| flight.from == sender);
        for message in messages.into_iter().rev().take(MAX_DROPPED) {
            if loss.occurs(&mut self.random) {
                self.run.queue.push_back(Action::DropMessage { id: message.id });
            }
        }
    }

    /// Separates a random group that contains `node` from the other nodes. Occasionally isolates each of those too.
    fn partition(&mut self, node: NodeId) {
        let max_size = u64::from(self.run.size() - 1).max(1);
        let size = if Chance::in_16(5).occurs(&mut self.random) { 1 } else { self.random.within(1, max_size) };
        let mut side = NodeSet::of(node);
        while (side.len() as u64) < size {
            side.insert(self.random_node());
        }
        self.cut_off = Some(node);
        self.has_cut = true;
        let singletons = self.run.nodes().filter(|other| !side.contains(*other)).map(NodeSet::of);
        let groups =
            if Chance::in_16(2).occurs(&mut self.random) { singletons.chain([side]).collect() } else { vec![side] };
        self.run.enqueue(Verb::Partition { groups });
    }

    /// Cuts one direction of a link of `node`, or of all its links.
    fn cut(&mut self, node: NodeId) {
        let only_peer = if Chance::HALF.occurs(&mut self.random) { Some(self.random_node()) } else { None };
        let is_outgoing = Chance::HALF.occurs(&mut self.random);
        for other in self.run.nodes().filter(|other| *other != node && only_peer.is_none_or(|peer| peer == *other)) {
            let (from, to) = if is_outgoing { (node, other) } else { (other, node) };
            self.cut_off = Some(node);
            self.has_cut = true;
            self.run.enqueue(Verb::Cut { from, to });
        }
    }

    /// Repairs one random fault: resumes a paused node, restarts a crashed one, or heals the network.
    fn recover(&mut self, budget: &FaultBudget) {
        let world = &self.run.world;
        let is_down = |node: NodeId| budget.restarts() && !world.up().contains(node);
        let faulty =
            self.run.nodes().filter(|node| world.paused(*node) || is_down(*node) || self.cut_off == Some(*node));
        let Some(node) = choose(&mut self.random, faulty) else { return };
        self.recovering = Some(node);
        if world.paused(node) {
            self.run.enqueue(Verb::Resume { node });
        } else if is_down(node) {
            self.restart(node);
        } else {
            self.cut_off = None;
            self.run.enqueue(Verb::Heal);
        }
    }
}
