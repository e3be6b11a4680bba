//! Maps Paxos ballots, written as `5` or as `5.1` (round and proposer), to consecutive integers called ranks. The
//! solver uses ranks to count how many ballots fit between two others.

use crate::position::{Acceptors, Ballot, Promised, Request};
use consensus_protocols::protocol::NodeId;
use std::ops::RangeInclusive;

/// The one-based index of a ballot among all possible ballots. A ballot without a proposer is its own rank.
pub(super) type Rank = u64;

/// Converts between the user's ballots, ranks, and the ballot numbers in a simulated run.
#[derive(Clone, Debug)]
pub(super) struct Numbering {
    first_round: u32,
    /// The range of proposer ids, if ballots have the form `5.1`. The first id belongs to the first node.
    proposers: Option<RangeInclusive<u64>>,
    nodes: u64,
}

impl Numbering {
    /// Infers the numbering from the input. Proposer ids start at 1, unless a ballot or the first node's name uses 0.
    pub(super) fn of(acceptors: &Acceptors) -> Numbering {
        let ballots = acceptors.states().flat_map(|state| {
            let promised = if let Promised::Ballot(ballot) = state.promised { Some(ballot) } else { None };
            let accepted = state.accepted.as_ref().map(|proposal| proposal.ballot);
            promised.into_iter().chain(accepted).chain(state.history.iter().map(Request::ballot))
        });
        let nodes = acceptors.nodes.len() as u64;
        let proposer_ids = ballots.clone().filter_map(|ballot| ballot.proposer.map(u64::from));
        let name = acceptors.nodes.first().map_or("", |node| &node.name);
        let has_zero = name.trim_matches(|character: char| !character.is_ascii_digit()) == "0";
        let default_first = if has_zero { 0 } else { 1 };
        let first = proposer_ids.clone().fold(default_first, u64::min);
        // Every node gets a proposer id, even if no ballot mentions it.
        let proposers = proposer_ids.max().map(|last| first..=last.max(first + nodes - 1));
        Numbering { first_round: ballots.map(|ballot| ballot.round).fold(1, u32::min), proposers, nodes }
    }

    fn first_proposer(&self) -> u64 {
        self.proposers.as_ref().map_or(0, |ids| *ids.start())
    }

    fn ballots_per_round(&self) -> u64 {
        self.proposers.as_ref().map_or(1, |ids| ids.end() - ids.start() + 1)
    }

    pub(crate) fn rank(&self, ballot: Ballot) -> Rank {
        let round_offset = u64::from(ballot.round - self.first_round) * self.ballots_per_round();
        let proposer_offset = ballot.proposer.map_or(0, |proposer| u64::from(proposer) - self.first_proposer());
        round_offset + proposer_offset + 1
    }

    pub(crate) fn ballot(&self, rank: Rank) -> Ballot {
        let round = u64::from(self.first_round) + (rank - 1) / self.ballots_per_round();
        let proposer = self.first_proposer() + (rank - 1) % self.ballots_per_round();
        Ballot {
            round: u32::try_from(round).unwrap_or(u32::MAX),
            proposer: self.proposers.is_some().then_some(proposer as u8),
        }
    }

    /// Returns the ballot number to use in a simulated run. It keeps the user's digits: 5.1 becomes 51.
    pub(crate) fn simulated_ballot(&self, rank: Rank) -> u64 {
        let Ballot { round, proposer } = self.ballot(rank);
        let proposer_digits = self.proposers.as_ref().map_or(0, |ids| (*ids.end()).max(1).ilog10() + 1);
        u64::from(round) * 10_u64.pow(proposer_digits) + proposer.map_or(0, u64::from)
    }

    /// Returns the row that a ballot such as `5.1` names as its proposer.
    pub(crate) fn proposer(&self, rank: Rank) -> Option<NodeId> {
        let row = (rank - 1) % self.ballots_per_round();
        (self.proposers.is_some() && row < self.nodes).then_some(NodeId(row as u8))
    }

    /// Returns the first rank in `ranks` whose proposer is suitable, or the start of the range if there is none.
    pub(crate) fn pick(&self, ranks: RangeInclusive<Rank>, is_suitable: impl Fn(NodeId) -> bool) -> Rank {
        let mut round = ranks.clone().take(self.ballots_per_round() as usize);
        round.find(|rank| self.proposer(*rank).is_some_and(&is_suitable)).unwrap_or(*ranks.start())
    }

    /// Describes the numbering, to complete a sentence that starts with "Ballots are".
    pub(crate) fn describe(&self) -> String {
        match &self.proposers {
            None => "whole numbers from 1".to_owned(),
            Some(all) => format!("ordered by round and then by proposer ({} to {})", all.start(), all.end()),
        }
    }
}
