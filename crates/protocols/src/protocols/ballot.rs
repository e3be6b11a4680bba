//! Ballot numbers: natural numbers, distributed so that no two nodes ever use the same one.

use crate::protocol::pseudocode::Operand;
use crate::protocol::{Datum, FieldValue, NodeId};

/// The number of a ballot. Paxos Made Simple calls it the proposal's number *n*; "ballot" is The Part-Time
/// Parliament's word, and `bal` that of Paxos.tla.
///
/// Ballot *b* of a cluster of *n* belongs to node *b* mod *n* and to round *b* div *n*; rounds start at 1. So no two
/// proposers share a number (§2.5).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ballot(pub u64);

impl Ballot {
    /// Lower than every ballot: the node has tried and promised none.
    pub const NONE: Ballot = Ballot(0);

    /// Returns the only node of a cluster of `n` nodes that may use this number.
    pub fn owner(self, n: u8) -> NodeId {
        NodeId((self.0 % u64::from(n)) as u8)
    }

    /// Returns the round of the ballot, from 1. Competing proposers raise it, so the back-off depends on it.
    pub fn round(self, n: u8) -> u64 {
        self.0 / u64::from(n)
    }

    /// Returns the lowest ballot of `owner` that is higher than this one, in a cluster of `n` nodes, or `None` on
    /// overflow.
    pub fn next_of(self, owner: NodeId, n: u8) -> Option<Ballot> {
        let in_round = |round: u64| round.checked_mul(u64::from(n))?.checked_add(u64::from(owner.0)).map(Ballot);
        let round = self.round(n).max(1);
        match in_round(round) {
            Some(ballot) if ballot > self => Some(ballot),
            _ => in_round(round.checked_add(1)?),
        }
    }
}

impl From<Ballot> for Operand {
    fn from(ballot: Ballot) -> Operand {
        if ballot == Ballot::NONE { Operand::None } else { Operand::Number(ballot.0) }
    }
}

impl From<Ballot> for FieldValue {
    fn from(ballot: Ballot) -> FieldValue {
        ballot.0.into()
    }
}

impl From<Ballot> for Datum {
    fn from(ballot: Ballot) -> Datum {
        if ballot == Ballot::NONE { Datum::Unset } else { Datum::Number(ballot.0) }
    }
}
