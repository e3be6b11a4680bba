//! The ballots that a scenario assigns to proposers, so that a run can use the numbers of an exercise.
//!
//! Paxos needs only that no two proposers share a number (§2.5). Up to the last assigned ballot, a node uses only the
//! ballots that are assigned to it. Above that one, the usual rule of [`Ballot`] applies.

use super::ballot::Ballot;
use crate::protocol::{MAX_NODES, NodeId, Setting, SettingsError, Setup};

const BALLOTS: Setting = Setting::integer("ballots", 1, 1..=1_000_000_000_000).about(
    "The first ballots of the run, in ascending order. A proposer takes its lowest one above all ballots that it has \
     seen. If it has none left, it takes an ordinary ballot above the whole list.",
);

const PROPOSERS: Setting = Setting::integer("proposers", 0, 0..=MAX_NODES as u64 - 1)
    .about("The node that owns each of these ballots, in the same order.");

/// The settings whose values are lists.
pub(super) const LISTS: &[Setting] = &[BALLOTS, PROPOSERS];

/// The owner of every ballot of a cluster.
#[derive(Clone, Debug)]
pub struct Owners {
    nodes: u8,
    /// The assigned ballots, in ascending order.
    assigned: Vec<(Ballot, NodeId)>,
}

impl Owners {
    /// Reads the settings `ballots` and `proposers`. Returns a one-sentence error if they are invalid.
    pub fn read(setup: &Setup<'_>) -> Result<Owners, SettingsError> {
        let ballots = setup.list(BALLOTS.name);
        let proposers = setup.list(PROPOSERS.name);
        if ballots.len() != proposers.len() {
            return Err(SettingsError::UnpairedBallots { ballots: ballots.len(), proposers: proposers.len() });
        }
        if let Some(pair) = ballots.windows(2).find(|pair| pair[0] >= pair[1]) {
            return Err(SettingsError::UnorderedBallots { previous: pair[0], next: pair[1] });
        }
        if let Some(node) = proposers.iter().find(|node| **node >= setup.nodes as u64) {
            return Err(SettingsError::UnknownProposer { node: *node, max_node: setup.nodes - 1 });
        }
        let assigned = ballots.into_iter().zip(proposers).map(|(ballot, node)| (Ballot(ballot), NodeId(node as u8)));
        Ok(Owners { nodes: setup.nodes as u8, assigned: assigned.collect() })
    }

    /// Returns the only node that may use `ballot`.
    pub fn owner(&self, ballot: Ballot) -> NodeId {
        let assigned = self.assigned.iter().find(|(assigned, _)| *assigned == ballot);
        assigned.map_or(ballot.owner(self.nodes), |(_, node)| *node)
    }

    /// Returns the lowest ballot of `node` above `ballot`, or `None` if no number is left.
    pub(super) fn next(&self, node: NodeId, ballot: Ballot) -> Option<Ballot> {
        match self.assigned.iter().find(|(assigned, owner)| *owner == node && *assigned > ballot) {
            Some((assigned, _)) => Some(*assigned),
            None => ballot.max(self.last_assigned()).next_of(node, self.nodes),
        }
    }

    /// Returns the round of `ballot` for the back-off. Rounds count from the last assigned ballot, because a high
    /// assigned number does not indicate contention.
    pub(super) fn round(&self, ballot: Ballot) -> u64 {
        ballot.round(self.nodes).saturating_sub(self.last_assigned().round(self.nodes))
    }

    fn last_assigned(&self) -> Ballot {
        self.assigned.last().map_or(Ballot::NONE, |(ballot, _)| *ballot)
    }
}
