//! The settings that keep a cluster's state space small enough to search: bounds on crashes, timeouts and client
//! requests, the channel semantics, and the state-space reductions.

use super::goal::Goal;
use consensus_protocols::protocol::{NodeId, NodeSet};

/// The maximum number of timer kinds in a protocol.
pub(super) const TIMER_KINDS: u8 = 8;

/// Limits on the faults, timeouts and requests in each run that a search explores.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterBounds {
    /// The maximum total number of crashes. If the protocol supports recovery, each is followed by a restart.
    pub crashes: u8,
    /// The nodes that may crash; `None` for all.
    pub crashes_at: Option<NodeSet>,
    /// The maximum number of crashes that also lose the disk.
    pub lost_disks: u8,
    /// Whether crashed nodes restart although the protocol does not promise to survive that.
    pub restarts: bool,
    /// How often each timer of each node may fire. [`UNCOUNTED`] or more means no limit.
    pub timeouts: u8,
    /// Overrides `timeouts`, by timer kind.
    pub timeouts_of: [Option<u8>; 8],
    /// Overrides both limits above for single nodes, as `(timer kind, node, limit)`.
    pub timeouts_at: Vec<(u8, NodeId, u8)>,
    /// Whether a client sends its request only to the node that the script names, rather than to any node.
    pub clients_stay: bool,
    /// The maximum total number of client retries. A command may be retried at any node until some node executes it.
    pub retries: u8,
    /// How many of the scenario's commands clients may ask for, counted from the first.
    pub commands: u8,
    /// How many epochs a node may go beyond the highest epoch at the start.
    pub epochs: Option<u64>,
    /// Conditions that the search must reach, in this order, before it explores exhaustively.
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
    pub fn max_timeouts(&self, timer: u8, node: Option<NodeId>) -> u8 {
        let node_override =
            self.timeouts_at.iter().rev().find(|(kind, limited_node, _)| *kind == timer && Some(*limited_node) == node);
        let limit = node_override.map(|(.., limit)| *limit).or(self.timeouts_of[usize::from(timer)]);
        limit.unwrap_or(self.timeouts).min(UNCOUNTED)
    }

    /// Replaces each unlimited timeout bound with the highest finite one, so that every timeout is counted.
    pub fn counted(mut self) -> ClusterBounds {
        let kind_limits = self.timeouts_of.iter_mut().flatten();
        let node_limits = self.timeouts_at.iter_mut().map(|(.., limit)| limit);
        for limit in kind_limits.chain(node_limits).chain([&mut self.timeouts]) {
            *limit = (*limit).min(UNCOUNTED - 1);
        }
        self
    }

    /// Returns whether `node` may crash.
    pub fn crashes_at(&self, node: NodeId) -> bool {
        self.crashes > 0 && self.crashes_at.is_none_or(|nodes| nodes.contains(node))
    }

    /// Returns whether some timer of `node` may fire.
    pub fn fires_at(&self, node: NodeId) -> bool {
        (0..TIMER_KINDS).any(|timer| self.max_timeouts(timer, Some(node)) > 0)
    }

    /// Returns whether neither the bounds nor the goals distinguish the two nodes.
    pub fn alike(&self, one: NodeId, other: NodeId) -> bool {
        if one == other {
            return true;
        }
        let same_limit = |timer| self.max_timeouts(timer, Some(one)) == self.max_timeouts(timer, Some(other));
        let named_by_goal = self.goals.iter().any(|goal| goal.names(one) || goal.names(other));
        (0..TIMER_KINDS).all(same_limit) && self.crashes_at(one) == self.crashes_at(other) && !named_by_goal
    }
}

/// The timeout bound that means "unlimited", and the largest value of a four-bit counter. Such timeouts are not
/// counted, so another bound must keep the search finite.
pub const UNCOUNTED: u8 = 15;

/// How the channels between nodes behave.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Channels {
    /// A sent message may arrive at any time, any number of times, or never. Loss and duplication add no states.
    Set,
    /// Each message arrives at most once, and only after all earlier messages of its link. A link that loses a message
    /// delivers nothing more.
    Queues,
    /// Each message arrives at most once, in any order.
    Bag,
}

/// The state-space reductions that a search uses. `own_messages` and `latest` are heuristics; `soundness.md` explains
/// why the others miss no violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EnabledReductions {
    /// The network is a set that only grows, unless the protocol needs FIFO links.
    pub set: bool,
    /// A node handles a message to itself in the step that sends it.
    pub own_messages: bool,
    /// A crash and the restart after it are one step.
    pub fused_restarts: bool,
    /// A step that changes nothing but a count of timeouts is left out.
    pub idle_timeouts: bool,
    /// Messages that only inform learners are not delivered: a value is chosen once a majority has accepted it.
    pub learners: bool,
    /// If channels may lose messages, crashes without a restart are skipped: such a node looks like a very slow one.
    pub silent_crashes: bool,
    /// Two timers of a node fire in order if their ranges cannot overlap (not in the asynchronous model).
    pub timer_order: bool,
    /// States that differ only in the names of interchangeable nodes count as one.
    pub symmetry: bool,
    /// On FIFO links, a message that a later one supersedes counts as lost.
    pub latest: bool,
    /// Node states are normalised: data that no handler will read again is dropped.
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
