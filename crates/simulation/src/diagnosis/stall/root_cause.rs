//! The root causes of a stall: the faults and settings that keep a simulated run from making progress.
//!
//! A node is *available* if it is running, is not recovering, and reaches a quorum of such nodes.

use crate::diagnosis::{Cause, Diagnosis};
use crate::simulation::World;
use consensus_protocols::protocol::{NodeId, NodeSet};

/// Why a run stalls or is slow.
#[derive(Clone, Debug, PartialEq, Eq)]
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
    /// Any other cause, such as short timeouts, lost messages or a client that is cut off.
    Diagnosed(Diagnosis),
    /// The messages of these nodes are slowed down.
    Slowed(NodeSet),
    /// Links are cut, although a quorum is still connected.
    PartialCuts,
    /// The model is asynchronous, and messages are late.
    UnboundedDelays,
    /// No fault, delay or setting explains the stall.
    NoFault,
}

/// The consecutive views that cannot begin, in a protocol whose nodes take turns as the primary.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnavailablePrimaries {
    /// The first of these views.
    pub first_view: u64,
    /// Their primaries, one for each view.
    pub primaries: NodeSet,
    /// The primary of the view after them. It is available.
    pub successor: NodeId,
}

impl RootCause {
    /// Returns the category that reports use.
    pub(super) fn kind(&self) -> Cause {
        match self {
            RootCause::Blocked(diagnosis) | RootCause::Diagnosed(diagnosis) => diagnosis.kind,
            RootCause::Adversary | RootCause::Unstable | RootCause::UnboundedDelays | RootCause::Slowed(_) => {
                Cause::LateMessages
            }
            RootCause::UnavailablePrimaries(_) => Cause::UnavailablePrimary,
            RootCause::OldLeader { .. } => Cause::OldLeader,
            RootCause::OutdatedCandidates { .. } => Cause::OutdatedLog,
            RootCause::Byzantine(_) => Cause::Byzantine,
            RootCause::PartialCuts => Cause::DisturbedElections,
            RootCause::NoFault => Cause::NoProgress,
        }
    }

    /// Returns the nodes that are involved.
    pub(super) fn nodes(&self, world: &World) -> NodeSet {
        match *self {
            RootCause::Blocked(ref diagnosis) | RootCause::Diagnosed(ref diagnosis) => diagnosis.nodes,
            RootCause::UnavailablePrimaries(ref skipped) => skipped.primaries,
            RootCause::OldLeader { leader, followers, .. } => followers.union(NodeSet::of(leader)),
            RootCause::OutdatedCandidates { candidates, .. } => candidates,
            RootCause::Byzantine(nodes) | RootCause::Slowed(nodes) => nodes,
            _ => world.running(),
        }
    }
}
