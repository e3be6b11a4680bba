//! The history h_f of a node: the transactions that it has accepted, in the order of their zxids.

use super::Index;
use crate::persistent_vec::PersistentVec;
use crate::protocol::Command;
use crate::protocol::pseudocode::Operand;
use std::sync::Arc;

/// An epoch. A run has at most two million events, so 32 bits never wrap.
pub type Epoch = u32;

/// A transaction id, z = ⟨e, c⟩ in the paper (§III). Zxids are ordered by epoch, and then by counter (the paper's ≺_z).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Zxid {
    /// The epoch of the primary that broadcast the transaction.
    pub epoch: Epoch,
    /// The number of the transaction within its epoch, from 1.
    pub counter: u32,
}

impl std::fmt::Display for Zxid {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "⟨{},{}⟩", self.epoch, self.counter)
    }
}

impl From<Zxid> for Operand {
    fn from(zxid: Zxid) -> Operand {
        Operand::Text(zxid.to_string())
    }
}

/// A transaction, ⟨v, z⟩ in the paper, where v is the command and z the zxid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Txn {
    pub zxid: Zxid,
    pub command: Command,
}

/// A list of transactions, which the copies of a message share.
pub type Txns = Arc<[Txn]>;

/// A log of transactions, indexed from 1. Cloning is cheap, because clones share the memory of all but the last ones.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    txns: PersistentVec<Txn>,
}

impl History {
    /// Returns the index of the last transaction.
    pub fn last(&self) -> Index {
        self.txns.len() as Index
    }

    /// Returns the transaction at `index`, if there is one.
    pub fn get(&self, index: Index) -> Option<&Txn> {
        self.txns.get(index.checked_sub(1)? as usize)
    }

    /// Returns the zxid at `index`, or ⟨0,0⟩ if there is no transaction.
    pub fn zxid(&self, index: Index) -> Zxid {
        self.get(index).map_or(Zxid::default(), |txn| txn.zxid)
    }

    /// Returns the zxid of the last transaction (the paper's f.zxid), or ⟨0,0⟩ if the history is empty.
    pub(crate) fn last_zxid(&self) -> Zxid {
        self.zxid(self.last())
    }

    /// Returns the last index whose zxid is at most `zxid`. Zxids ascend along a history.
    pub(crate) fn last_index_up_to(&self, zxid: Zxid) -> Index {
        self.txns.partition_point(|txn| txn.zxid <= zxid) as Index
    }

    /// Returns the last index up to which the history agrees with `txns`.
    pub(crate) fn common(&self, txns: &[Txn]) -> Index {
        self.txns.iter().zip(txns).take_while(|(ours, theirs)| ours == theirs).count() as Index
    }

    /// Returns the transactions after `index`.
    pub fn after(&self, index: Index) -> Txns {
        (index + 1..=self.last()).filter_map(|index| self.get(index).copied()).collect()
    }

    /// Replaces all transactions after `index` by `txns`.
    pub fn replace_after(&mut self, index: Index, txns: &[Txn]) {
        debug_assert!(index <= self.last(), "a history has no gap");
        self.txns.truncate(index as usize);
        for txn in txns {
            self.txns.push(*txn);
        }
    }
}
