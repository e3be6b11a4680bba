//! A Paxos history: the accepted proposals that lead to a position (the acceptor states that the user entered).
//!
//! A history does not store promises. Its methods find a quorum whose promises justify each proposal.

use super::cluster::{Cluster, Value};
use super::numbering::Rank;
use consensus_protocols::protocol::{NodeId, NodeSet};

/// A proposal with its acceptors.
#[derive(Clone, Copy, Debug)]
pub(super) struct Vote {
    pub ballot: Rank,
    pub value: Value,
    /// The acceptors that accept it before the position is reached.
    pub acceptors: NodeSet,
    /// The acceptor that accepts it afterwards, because its Accept message is delayed.
    pub late: Option<NodeId>,
}

impl Vote {
    fn all_acceptors(&self) -> NodeSet {
        self.acceptors.union(NodeSet::from_iter(self.late))
    }
}

/// All proposals that at least one acceptor accepts, in ballot order.
#[derive(Clone, Debug)]
pub(super) struct History {
    pub votes: Vec<Vote>,
}

impl History {
    /// Returns the highest proposal that the promises of `quorum` report to `ballot`.
    pub(super) fn report(&self, quorum: NodeSet, ballot: Rank) -> Option<(Rank, Value)> {
        let is_reported = |vote: &&Vote| vote.ballot < ballot && !vote.all_acceptors().is_disjoint(quorum);
        self.votes.iter().rfind(is_reported).map(|vote| (vote.ballot, vote.value))
    }

    /// Returns the majorities among `members` after whose promises `ballot` can propose `value`.
    fn quorums(&self, cluster: &Cluster<'_>, members: NodeSet, ballot: Rank, value: Value) -> Vec<NodeSet> {
        let mut quorums = cluster.quorums(members);
        quorums.retain(|quorum| self.report(*quorum, ballot).is_none_or(|(_, reported)| reported == value));
        quorums
    }

    /// Returns a majority that promised the ballot of `vote` before the position was reached. It prefers to include the
    /// proposer, then the vote's acceptors, then the known promisers, and avoids acceptors with unknown state.
    ///
    /// Returns `None` if the ballot needs a later promise. That happens only if its sole acceptor is the late one.
    pub(crate) fn quorum(&self, cluster: &Cluster<'_>, vote: &Vote) -> Option<NodeSet> {
        // An acceptor that had promised this ballot could no longer accept a lower ballot late.
        let lower_votes = self.votes.iter().filter(|lower| lower.ballot < vote.ballot);
        let late_acceptors: NodeSet = lower_votes.filter_map(|lower| lower.late).collect();
        let members = cluster.may_have_promised(vote.ballot).difference(late_acceptors);
        let proposer = cluster.numbering.proposer(vote.ballot);
        let promisers = cluster.promisers(vote.ballot);
        self.quorums(cluster, members, vote.ballot, vote.value).into_iter().min_by_key(|quorum| {
            let missing = |rows: NodeSet| rows.difference(*quorum).len();
            let unknown = quorum.intersection(cluster.unknown()).len();
            (missing(NodeSet::from_iter(proposer)), missing(vote.acceptors), missing(promisers), unknown)
        })
    }

    /// Returns a majority that promises the ballot of `vote`, before the position if there is one.
    pub(crate) fn eventual_quorum(&self, cluster: &Cluster<'_>, vote: &Vote) -> Option<NodeSet> {
        let later = || self.quorums(cluster, cluster.may_ever_promise(vote.ballot), vote.ballot, vote.value).pop();
        self.quorum(cluster, vote).or_else(later)
    }

    /// Returns a majority among `members` that lets a new ballot propose `value`, with as few crashed acceptors as
    /// possible.
    pub(crate) fn next_quorum(&self, cluster: &Cluster<'_>, members: NodeSet, value: Value) -> Option<NodeSet> {
        let quorums = self.quorums(cluster, members, Rank::MAX, value);
        quorums.into_iter().min_by_key(|quorum| quorum.difference(cluster.up()).len())
    }

    /// Returns each vote that is accepted after the position is reached, with its late acceptor.
    pub(crate) fn late(&self) -> impl Iterator<Item = (&Vote, NodeId)> {
        self.votes.iter().filter_map(|vote| Some((vote, vote.late?)))
    }
}
