//! How far a search goes, and by which reductions.

use super::goal::Goal;
use consensus_protocols::protocol::{NodeId, NodeSet};

/// The bounds of a search on what happens to the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterBounds {
    /// Crashes in all. Where the protocol recovers, each is followed by a restart.
    pub crashes: u8,
    /// The nodes that may crash; `None` for all.
    pub crashes_at: Option<NodeSet>,
    /// Crashes in which the disk is lost.
    pub lost_disks: u8,
    /// Whether crashed nodes restart although the protocol does not promise to survive that.
    pub restarts: bool,
    /// How often each timer of each node may fire; from [`UNCOUNTED`] on without a bound.
    pub timeouts: u8,
    /// The same by kind of timer.
    pub timeouts_of: [Option<u8>; 8],
    /// The same for one node: kind of timer, node, bound.
    pub timeouts_at: Vec<(u8, NodeId, u8)>,
    /// Whether clients ask only the node that the scenario's step names.
    pub clients_stay: bool,
    /// How often, in all, clients retry a command that no node has executed yet, at any node.
    pub retries: u8,
    /// How many of the scenario's commands clients may ask for, counted from the first.
    pub commands: u8,
    /// How many epochs a node may go beyond the highest epoch at the start.
    pub epochs: Option<u64>,
    /// The goals to reach first, in their order.
    pub goals: Vec<Goal>,
}

impl Default for ClusterBounds {
    fn default() -> Self {
        ClusterBounds {
            crashes: 0,
            crashes_at: None,
            lost_disks: 0,
            restarts: false,
            timeouts: 1,
            timeouts_of: [None; 8],
            timeouts_at: Vec::new(),
            clients_stay: false,
            retries: 0,
            commands: u8::MAX,
            epochs: None,
            goals: Vec::new(),
        }
    }
}

impl ClusterBounds {
    /// Returns how often a timer of this kind may fire at `node`; for `None`, at a node without a bound of its own.
    pub fn of_timer(&self, timer: u8, node: Option<NodeId>) -> u8 {
        let here = self.timeouts_at.iter().rev().find(|(kind, at, _)| *kind == timer && Some(*at) == node);
        let most = here.map(|(.., most)| *most).or(self.timeouts_of[usize::from(timer)]);
        most.unwrap_or(self.timeouts).min(UNCOUNTED)
    }

    /// Returns the bounds with every timeout counted: where there was no bound, the highest count that fits.
    pub fn counted(mut self) -> ClusterBounds {
        let of = self.timeouts_of.iter_mut().flatten();
        let all = of.chain(self.timeouts_at.iter_mut().map(|(.., most)| most)).chain([&mut self.timeouts]);
        all.for_each(|most| *most = (*most).min(UNCOUNTED - 1));
        self
    }

    /// Returns whether `node` may crash.
    pub fn crashes_at(&self, node: NodeId) -> bool {
        self.crashes > 0 && self.crashes_at.is_none_or(|nodes| nodes.contains(node))
    }

    /// Returns whether some timer of `node` may fire.
    pub fn fires_at(&self, node: NodeId) -> bool {
        (0..8).any(|timer| self.of_timer(timer, Some(node)) > 0)
    }

    /// Returns whether the same bounds apply to both nodes.
    pub fn alike(&self, one: NodeId, other: NodeId) -> bool {
        let same = |timer| self.of_timer(timer, Some(one)) == self.of_timer(timer, Some(other));
        let named = self.goals.iter().any(|goal| goal.names(one) || goal.names(other));
        one == other || (0..8).all(same) && self.crashes_at(one) == self.crashes_at(other) && !named
    }
}

/// From this bound on, timeouts are not counted, and something else must bound them. (A count has four bits.)
pub const UNCOUNTED: u8 = 15;

/// How the channels between nodes behave.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Channels {
    /// A message that was sent may arrive at any time, any number of times, or never: loss and duplication cost
    /// nothing.
    Set,
    /// Each message arrives at most once, and only after all earlier messages of its link. A link that loses a message
    /// delivers nothing more.
    Queues,
    /// Each message arrives at most once, in any order.
    Bag,
}

/// The reductions that a search uses. Each leaves out states that show nothing new; `soundness.md` says why.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EnabledReductions {
    /// The network is a set that only grows, unless the protocol needs links that keep order.
    pub set: bool,
    /// A node handles a message to itself in the step that sends it.
    pub own_messages: bool,
    /// A crash and the restart after it are one step.
    pub fused_restarts: bool,
    /// A step that changes nothing but a count of timeouts is left out.
    pub idle_timeouts: bool,
    /// Messages that serve learning only are not delivered: a value is chosen once a majority has accepted it.
    pub learners: bool,
    /// Where channels may lose messages, a crash without a restart is no step: the node just takes no more steps.
    pub silent_crashes: bool,
    /// Two timers of a node fire in order if their ranges cannot overlap (not in the asynchronous model).
    pub timer_order: bool,
    /// States that differ only in the names of interchangeable nodes count as one.
    pub symmetry: bool,
    /// Where channels keep order, a message that a later one supersedes counts as lost.
    pub latest: bool,
    /// Nodes forget what no handler will read any more.
    pub normal: bool,
}

impl Default for EnabledReductions {
    fn default() -> Self {
        EnabledReductions {
            set: true,
            own_messages: true,
            fused_restarts: true,
            idle_timeouts: true,
            learners: true,
            silent_crashes: true,
            timer_order: true,
            symmetry: true,
            latest: true,
            normal: true,
        }
    }
}
