//! Helpers for the tests of single-decree Paxos.

use consensus_protocols::protocol::{Command, Fact, NodeId};
use consensus_protocols::protocols::paxos::Paxos;
use consensus_protocols::protocols::paxos::ballot::Ballot;
use consensus_protocols::protocols::paxos::stable::Proposal;
use test_support::harness::{BallotOracle, Cluster};

/// Returns the proposal of `command` numbered `ballot`.
pub(super) fn proposal(ballot: u64, command: Command) -> Proposal {
    Proposal { ballot: Ballot(ballot), command }
}

/// Starts `nodes` nodes of `variant` with the default settings.
pub(super) fn paxos(nodes: u8, variant: &str) -> Cluster<Paxos> {
    Cluster::new(nodes, variant, &[])
}

/// Returns the properties of ballots that are violated.
pub(super) fn violated(cluster: &Cluster<Paxos>) -> Vec<&'static str> {
    BallotOracle::default().check(cluster, |_| false)
}

/// Filters and maps the facts that node `at` has reported.
pub(super) fn facts<T>(cluster: &Cluster<Paxos>, at: u8, wanted: impl Fn(Fact) -> Option<T>) -> Vec<T> {
    cluster.history.iter().filter(|(node, _)| *node == NodeId(at)).filter_map(|&(_, fact)| wanted(fact)).collect()
}
