//! Paxos on the hand-driven cluster.

use crate::support::{BallotOracle, Cluster};
use consensus_protocols::protocol::{Command, Fact, NodeId};
use consensus_protocols::protocols::paxos::stable::Proposal;
use consensus_protocols::protocols::paxos::{Paxos, ballot::Ballot};

/// The proposal of `command` numbered `ballot`.
pub fn proposal(ballot: u64, command: Command) -> Proposal {
    Proposal { ballot: Ballot(ballot), command }
}

/// Paxos with `nodes` nodes.
pub fn paxos(nodes: u8, variant: &str) -> Cluster<Paxos> {
    Cluster::new(nodes, variant, &[])
}

/// Returns the properties of ballots that are violated.
pub fn violated(cluster: &Cluster<Paxos>) -> Vec<&'static str> {
    BallotOracle::default().check(cluster, |_| false)
}

/// The facts of node `at` that `wanted` picks.
pub fn facts<T>(cluster: &Cluster<Paxos>, at: u8, wanted: impl Fn(Fact) -> Option<T>) -> Vec<T> {
    cluster.history.iter().filter(|(node, _)| *node == NodeId(at)).filter_map(|&(_, fact)| wanted(fact)).collect()
}
