//! The root causes of a stall. A node is *available* while it runs, has recovered, and reaches a quorum of such nodes.

use crate::diagnosis::Diagnosis;
use consensus_protocols::protocol::{NodeId, NodeSet};

/// Why a run stalls. The causes from [`RootCause::OutdatedCandidates`] on are named only after a client has waited for
/// longer than a change of leader takes, except for timeouts that are too short.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum RootCause {
    /// Progress is impossible without a change.
    Blocked(Diagnosis),
    /// An adversary chooses the delays.
    Adversary,
    /// The network is before GST.
    Unstable,
    /// No available node leads, and it is the turn of a node that is not available.
    UnavailablePrimaries(UnavailablePrimaries),
    /// `leader` is not available, but `followers` still hear it, and the other nodes are no quorum without them. `rejected`
    /// are those of the others whose pre-votes reach the followers.
    OldLeader { leader: NodeId, followers: NodeSet, rejected: NodeSet },
    /// `candidates` are all available nodes, and none can win without one of `voters`, which has a newer log.
    OutdatedCandidates { candidates: NodeSet, voters: NodeSet },
    /// These nodes are Byzantine, and the protocol does not promise progress with them.
    Byzantine(NodeSet),
    /// A diagnosis whose text stays the same: a broken assumption about time, a held message, a client that is cut off.
    Diagnosed(Diagnosis),
    /// The messages of these nodes are slowed down.
    Slowed(NodeSet),
    /// The cuts between the running nodes are more than a partition into separate groups.
    PartialCuts,
    /// The model is asynchronous, and no fault explains the stall.
    UnboundedDelays,
    /// No fault, delay or setting explains the stall.
    NoFault,
}

/// The consecutive views that cannot begin, in a protocol whose nodes take turns as the primary.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct UnavailablePrimaries {
    /// The first of these views.
    pub first_view: u64,
    /// Their primaries, one for each view.
    pub primaries: NodeSet,
    /// The primary of the view after them. It is available.
    pub successor: NodeId,
}
