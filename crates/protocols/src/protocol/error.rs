//! The error for settings that a protocol rejects.

use thiserror::Error;

/// Why a protocol rejects its settings.
///
/// [`Protocol::configure`](super::Protocol::configure) returns its error as text, so a failure inside that method
/// reaches the simulation and the checker as [`SettingsError::Configure`].
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum SettingsError {
    /// `Protocol::configure` failed with this message.
    #[error("{message}")]
    Configure { message: String },
    /// The protocol has no variant with this id.
    #[error("variant must be correct, {}, not {found:?}", .known.join(", "))]
    UnknownVariant { found: String, known: Vec<&'static str> },
    /// The cluster is empty or too large.
    #[error("nodes must be 1 to {max_nodes}, not {nodes}")]
    ClusterSize { nodes: usize, max_nodes: usize },
    /// A setting names a node outside the cluster.
    #[error("{setting} must be one of the {nodes} nodes, not node {node}")]
    UnknownNode { setting: &'static str, node: u64, nodes: usize },
    /// A bit mask includes a node outside the cluster.
    #[error("{setting} must name only the {nodes} nodes, and so be below {}", 1u64 << .nodes)]
    UnknownNodeInMask { setting: &'static str, nodes: usize },
    /// A setting allows every node to be faulty.
    #[error("{setting} must be below the number of nodes, which is {nodes}")]
    NoCorrectNode { setting: &'static str, nodes: usize },
    /// The setting `f` allows half of the nodes or more to fail.
    #[error("f must be below half the number of nodes, which is {nodes}")]
    NoCorrectMajority { nodes: usize },
    /// Two settings exclude each other.
    #[error("{setting} cannot be combined with {other}")]
    Incompatible { setting: &'static str, other: &'static str },
    /// An interval, such as that of heartbeats, is not shorter than the timeout that it must prevent.
    #[error("{interval} must be less than the low end of {timeout}, or {consequence}")]
    IntervalTooLong { interval: String, timeout: String, consequence: String },
    /// The maximum backoff is below the initial timeout.
    #[error("backoff_max_ms must be at least the upper end of {timeout}, which is {timeout_ms}")]
    BackoffTooShort { timeout: String, timeout_ms: u64 },
    /// Lease reads are enabled without the quorum check that makes them safe.
    #[error("lease_reads needs check_quorum: without it nodes that hear a leader vote for another")]
    LeaseWithoutCheckQuorum,
    /// The lists `ballots` and `proposers` differ in length.
    #[error("ballots and proposers must have the same length, not {ballots} and {proposers}")]
    UnpairedBallots { ballots: usize, proposers: usize },
    /// The list `ballots` is not strictly ascending.
    #[error("ballots must ascend, but {next} follows {previous}")]
    UnorderedBallots { previous: u64, next: u64 },
    /// The list `proposers` names a node outside the cluster.
    #[error("proposers must be nodes from 0 to {max_node}, not {node}")]
    UnknownProposer { node: u64, max_node: usize },
}
