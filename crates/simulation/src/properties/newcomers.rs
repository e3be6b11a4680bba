//! Exempts certain membership changes from the liveness check.
//!
//! Validity requires that every request is eventually committed. A correct protocol cannot guarantee this for a request
//! to add a node that is unreachable or that keeps deposing the leader.

use super::sentence::{Sentence, say};
use consensus_protocols::protocol::{Command, Membership, NodeSet};

/// Nodes outside the cluster that the protocol need not add.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Newcomers {
    /// The nodes that cannot catch up with the leader.
    pub(crate) unreachable: NodeSet,
    /// The nodes that can depose the leader by raising their term.
    pub(crate) disruptive: NodeSet,
    /// The unreachable or disruptive nodes that a client keeps asking to add. Such a request can block every other
    /// membership change.
    pub(crate) requested: NodeSet,
}

impl Newcomers {
    /// Returns why `command` need not be committed, or `None` if it must be.
    pub fn excuse(self, command: Command) -> Option<Sentence> {
        match command.value.membership()? {
            Membership::Add(node) if self.unreachable.contains(node) => {
                Some(say!("; {} cannot be added while it is down, paused or cut off", node))
            }
            Membership::Add(node) if self.disruptive.contains(node) => Some(say!(
                "; without pre_vote, {} can raise its term and depose each leader that tries to add it, so Validity is \
                 not promised with these settings",
                node
            )),
            _ => self.requested.iter().next().map(|node| {
                say!("; the leader makes one change at a time, and a client keeps requesting that {} be added", node)
            }),
        }
    }
}
