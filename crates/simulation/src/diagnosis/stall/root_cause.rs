//! The root causes of a stall: the faults and settings that keep a simulated run from making progress.
//!
//! A node is *available* if it is running, is not recovering, and reaches a quorum of such nodes.

use crate::diagnosis::Diagnosis;
use consensus_protocols::protocol::{NodeId, NodeSet};

/// Why a run stalls. [`RootCause::OutdatedCandidates`] and the variants after it are reported only once a client has
/// waited longer than a change of leader takes. Timeouts that are too short can be reported earlier.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum RootCause {
    /// Progress is impossible without an intervention, such as restarting a node.
    Blocked(Diagnosis),
    /// An adversary chooses the delays.
    Adversary,
    /// The network has not reached its global stabilisation time (GST), so delays are unbounded.
    Unstable,
    /// No available node leads, and the next primary in the rotation is unavailable.
    UnavailablePrimaries(UnavailablePrimaries),
    /// `leader` is unavailable, but `followers` still receive its heartbeats, and the other nodes cannot form a quorum
    /// without them. `rejected` holds the nodes whose pre-vote requests the followers receive and reject.
    OldLeader { leader: NodeId, followers: NodeSet, rejected: NodeSet },
    /// Only `candidates` are available, and each needs a vote from one of `voters`, whose logs are more up to date.
    OutdatedCandidates { candidates: NodeSet, voters: NodeSet },
    /// These nodes are Byzantine, and the protocol does not promise progress with them.
    Byzantine(NodeSet),
    /// A diagnosis that does not change while the stall lasts, such as a violated timing assumption, a held message or
    /// a client that is cut off.
    Diagnosed(Diagnosis),
    /// The messages of these nodes are slowed down.
    Slowed(NodeSet),
    /// Connectivity among the running nodes is asymmetric or not transitive, unlike in a clean partition.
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
