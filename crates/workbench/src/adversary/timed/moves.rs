//! The moves of a timed run. Most of them aim at the node that has just acted, the leader, or a node that is recovering.

use super::shape::{FEW_COMMANDS, Move};
use super::storm::Storm;
use crate::adversary::draw::{Odds, any_of};
use crate::adversary::powers::{Fault, Powers};
use consensus_engine::protocol::{NodeId, NodeSet, Problem};
use consensus_engine::scenario::{Action, Verb};

/// The most messages that one move drops.
const LOST: usize = 12;

impl Storm {
    /// Draws a target, and puts the steps of a move on the agenda.
    pub(super) fn make(&mut self, next: Move, powers: &Powers) {
        let aimed = match self.random.below(8) {
            0..=2 => self.last.map(|moment| moment.node),
            3 => self.run.leaders().pop(),
            4 => self.recovering,
            _ => None,
        };
        let node = aimed.unwrap_or_else(|| self.any_node());
        self.strike(next, node, powers);
    }

    /// Puts the steps of a move against `node` on the agenda. A move that is impossible now has none.
    pub(super) fn strike(&mut self, next: Move, node: NodeId, powers: &Powers) {
        if next.is_fault() && !self.run.count_fault(powers) {
            return;
        }
        let up = self.run.world.up();
        match next {
            Move::Request => self.request(node, powers),
            Move::Recover => self.recover(powers),
            Move::Crash => self.crash(node, powers),
            Move::Bounce | Move::Blackout => {
                let nodes = if next == Move::Bounce { up.intersection(NodeSet::of(node)) } else { up };
                nodes.iter().for_each(|node| self.crash(node, powers));
                nodes.iter().filter(|_| powers.restarts()).for_each(|node| self.restart(node));
            }
            Move::Pause if up.contains(node) && !self.run.world.paused(node) => {
                self.paused.insert(node);
                self.run.plan(Verb::Pause { node });
            }
            Move::Pause => {}
            Move::Partition => self.partition(node),
            Move::Cut => self.cut(node),
            Move::Lose => self.lose(node),
        }
    }

    fn any_node(&mut self) -> NodeId {
        NodeId(self.random.below(self.run.size().into()) as u8)
    }

    fn request(&mut self, target: NodeId, powers: &Powers) {
        let aimed = match powers.problem() {
            Problem::Broadcast => self.shape.sender.or(Some(target)),
            Problem::Consensus => None,
            Problem::Replication if Odds(6).hit(&mut self.random) => None,
            Problem::Replication => any_of(&mut self.random, self.run.leaders().into_iter()),
        };
        let (node, all) = (aimed.unwrap_or_else(|| self.any_node()), self.shape.commands);
        let burst = self.random.within(1, if all > FEW_COMMANDS { all * 2 / 3 } else { all.div_ceil(3).max(1) });
        for _ in 0..burst.min(all.saturating_sub(self.run.commands)) {
            let value = self.run.next_command(node, powers, &mut self.random);
            self.run.plan(Verb::Propose { node, value });
        }
    }

    fn crash(&mut self, node: NodeId, powers: &Powers) {
        let (up, size) = (self.run.world.up(), self.run.size());
        let is_spare = powers.restarts() || u64::from(size) - (up.len() as u64) < powers.most_down(size);
        if up.contains(node) && is_spare {
            self.crashed.insert(node);
            self.run.plan(Verb::Crash { node });
            // Its last messages may have reached only some nodes.
            if powers.allows(Fault::Drop) && Odds(8).hit(&mut self.random) {
                self.lose(node);
            }
        }
    }

    fn restart(&mut self, node: NodeId) {
        self.recovering = Some(node);
        self.run.plan(Verb::Restart { node, disk_lost: false });
    }

    fn lose(&mut self, sender: NodeId) {
        let odds = Odds(self.random.one_of(&[8, 12, 16]));
        let newest = self.run.in_flight(|flight| flight.from == sender).into_iter().rev().take(LOST);
        let lost = newest.filter(|_| odds.hit(&mut self.random));
        self.run.agenda.extend(lost.map(|message| Action::DropMessage { id: message.id }));
    }

    fn partition(&mut self, node: NodeId) {
        let most = u64::from(self.run.size() - 1).max(1);
        let size = if Odds(5).hit(&mut self.random) { 1 } else { self.random.within(1, most) };
        let mut side = NodeSet::of(node);
        while (side.len() as u64) < size {
            side.insert(self.any_node());
        }
        (self.cut_off, self.has_cut) = (Some(node), true);
        let alone = self.run.nodes().filter(|other| !side.contains(*other)).map(NodeSet::of);
        let groups = if Odds(2).hit(&mut self.random) { alone.chain([side]).collect() } else { vec![side] };
        self.run.plan(Verb::Partition { groups });
    }

    /// Cuts one direction of a link of `node`, or of all its links.
    fn cut(&mut self, node: NodeId) {
        let only = Odds(8).hit(&mut self.random).then(|| self.any_node());
        let is_outgoing = Odds(8).hit(&mut self.random);
        for other in self.run.nodes().filter(|other| *other != node && only.is_none_or(|only| only == *other)) {
            let (from, to) = if is_outgoing { (node, other) } else { (other, node) };
            (self.cut_off, self.has_cut) = (Some(node), true);
            self.run.plan(Verb::Cut { from, to });
        }
    }

    fn recover(&mut self, powers: &Powers) {
        let world = &self.run.world;
        let is_down = |node: NodeId| powers.restarts() && !world.up().contains(node);
        let absent =
            self.run.nodes().filter(|node| world.paused(*node) || is_down(*node) || self.cut_off == Some(*node));
        let Some(node) = any_of(&mut self.random, absent) else { return };
        self.recovering = Some(node);
        if world.paused(node) {
            self.run.plan(Verb::Resume { node });
        } else if is_down(node) {
            self.restart(node);
        } else {
            self.cut_off = None;
            self.run.plan(Verb::Heal);
        }
    }
}
