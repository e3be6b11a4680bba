//! The nodes whose addition to the cluster Validity does not demand.

use super::sentence::{Sentence, say};
use consensus_protocols::protocol::{Command, Membership, NodeSet};

/// Nodes outside the cluster that the protocol need not add.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Newcomers {
    /// They cannot catch up with the leader.
    pub unreachable: NodeSet,
    /// They can depose the leader.
    pub disruptive: NodeSet,
    /// Those of either kind whose addition a client keeps requesting. That can hold up every other change.
    pub requested: NodeSet,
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
