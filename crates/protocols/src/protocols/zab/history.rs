//! The history h_f of a node: the transactions that it has accepted, in the order of their zxids.

use super::Index;
use crate::persistent_vec::PersistentVec;
use crate::protocol::Command;
use crate::protocol::pseudocode::Operand;
use std::sync::Arc;

/// An epoch. A run has at most two million events, so 32 bits never wrap.
pub type Epoch = u32;

/// z = ⟨e, c⟩: the name of a transaction is an epoch and a counter (§III), compared as ≺_z does: epoch first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Zxid {
    /// epoch(z): that of the primary that broadcast it.
    pub epoch: Epoch,
    /// counter(z): its position among the transactions of that primary, from 1.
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

/// ⟨v, z⟩: a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Txn {
    /// z.
    pub zxid: Zxid,
    /// v.
    pub command: Command,
}

/// Several transactions. Copies of a message share them.
pub type Txns = Arc<[Txn]>;

/// A history. Indices count from 1. Clones share all transactions but the last ones.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct History {
    txns: PersistentVec<Txn>,
}

impl History {
    /// Returns the index of the last transaction.
    pub fn last(&self) -> Index {
        self.txns.len() as Index
    }

    /// The transaction at `index`.
    pub fn get(&self, index: Index) -> Option<&Txn> {
        self.txns.get(index.checked_sub(1)? as usize)
    }

    /// Returns the zxid at `index`, or ⟨0,0⟩ if there is no transaction.
    pub fn zxid(&self, index: Index) -> Zxid {
        self.get(index).map_or(Zxid::default(), |txn| txn.zxid)
    }

    /// f.zxid: that of the last transaction.
    pub fn last_zxid(&self) -> Zxid {
        self.zxid(self.last())
    }

    /// Returns the last index whose zxid is at most `zxid`. Zxids ascend along a history.
    pub fn place_of(&self, zxid: Zxid) -> Index {
        self.txns.partition_point(|txn| txn.zxid <= zxid) as Index
    }

    /// Returns the last index up to which the history agrees with `txns`.
    pub fn common(&self, txns: &[Txn]) -> Index {
        self.txns.iter().zip(txns).take_while(|(ours, theirs)| ours == theirs).count() as Index
    }

    /// Returns the transactions after `index`.
    pub fn behind(&self, index: Index) -> Txns {
        (index + 1..=self.last()).filter_map(|index| self.get(index).copied()).collect()
    }

    /// Replaces all transactions after `index` by `txns`.
    pub fn replace_behind(&mut self, index: Index, txns: &[Txn]) {
        debug_assert!(index <= self.last(), "a history has no gap");
        self.txns.truncate(index as usize);
        for txn in txns {
            self.txns.push(*txn);
        }
    }
}
