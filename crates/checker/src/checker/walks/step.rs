//! The recorded steps of a random walk. A step identifies its message by origin, not by content or queue index, so it
//! can still be replayed after shrinking has removed other steps.

use consensus_protocols::protocol::NodeId;

/// Everything needed to replay a walk from the start.
#[derive(Clone, Debug)]
pub(super) struct Path {
    /// The cluster size.
    pub nodes: u8,
    /// The seed for the random choices that handlers make.
    pub seed: u64,
    pub steps: Vec<Step>,
}

/// An event at a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Step {
    /// The one-based number of this step in the original walk. Shrinking does not change it.
    pub label: u32,
    pub node: NodeId,
    pub action: Action,
    /// If set, the node crashes in the middle of this step and restarts. The value is a zero-based index into the
    /// step's possible crash points, which lie before disk writes.
    pub cut: Option<u32>,
}

/// What happens to a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Action {
    /// A message, or a duplicate of it, arrives.
    Deliver(MessageName),
    /// The timer with this index fires.
    Fire(u8),
    /// A new client sends a request: the value at this index of `WalkConfig::special_values`, or a unique value for
    /// `None`.
    Request(Option<usize>),
    /// The node crashes and restarts at once.
    Restart { disk_lost: bool },
}

/// Identifies a message to a given node by its origin, since its content may change when earlier steps are removed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct MessageName {
    /// The label of the step that sent it; 0 for the start of the cluster.
    pub label: u32,
    pub from: NodeId,
    pub kind: u8,
    /// The number of earlier messages of the same kind that the same step sent to the same node.
    pub rank: u32,
}
