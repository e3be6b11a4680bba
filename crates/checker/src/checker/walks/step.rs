//! The steps of a walk, in terms that keep their meaning when other steps are removed.

use consensus_protocols::protocol::NodeId;

/// A cluster and the steps that it takes from its start.
#[derive(Clone, Debug)]
pub(super) struct Path {
    pub nodes: u8,
    /// The seed of the run, which answers the random choices of handlers.
    pub seed: u64,
    pub steps: Vec<Step>,
}

/// An event at a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Step {
    /// Its number in the original walk, from 1.
    pub label: u32,
    pub node: NodeId,
    pub action: Action,
    /// The node crashes and restarts at this one of the points at which a crash can cut its handlers short, from 0.
    pub cut: Option<u32>,
}

/// What happens to a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    /// A message arrives, perhaps not for the first time.
    Deliver(MessageName),
    Fire(u8),
    /// A new client asks for the special value with this index, or else for a value of its own.
    Ask(Option<usize>),
    /// The node crashes and restarts at once.
    Restart {
        disk_lost: bool,
    },
}

/// Names a message to a node by its origin. Its fields may change when earlier steps are removed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct MessageName {
    /// The label of the step that sent it; 0 for the start of the cluster.
    pub label: u32,
    pub from: NodeId,
    pub kind: u8,
    /// How many messages of its kind that step had sent to the same node before.
    pub rank: u32,
}
