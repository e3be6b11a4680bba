//! A compact set of sequence numbers.

use crate::persistent_map::PersistentMap;

/// A set of numbers from 1: all numbers up to a watermark, and the few later ones that arrived early.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Seen {
    upto: u64,
    out_of_order: PersistentMap<u64>,
}

impl Seen {
    /// Returns the watermark: all numbers up to and including it are in the set.
    pub(crate) fn upto(&self) -> u64 {
        self.upto
    }

    /// Adds `number`. Returns whether it is new.
    pub(crate) fn insert(&mut self, number: u64) -> bool {
        if number <= self.upto {
            return false;
        }
        if number > self.upto + 1 {
            return self.out_of_order.insert(number, ()).is_none();
        }
        self.upto = number;
        while !self.out_of_order.is_empty() && self.out_of_order.remove(&(self.upto + 1)).is_some() {
            self.upto += 1;
        }
        true
    }
}
