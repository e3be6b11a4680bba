//! Interning: a search stores each node state, disk and message once, and refers to it by a number.
//!
//! With several threads, the numbers depend on the order of events between threads. So results must not depend on them:
//! order and fingerprints come from [`Table::print`], which depends on the content alone. Two items with the same
//! fingerprint count as one, as two states of a search do; [`fingerprint`] says how unlikely that is.

use crate::fingerprint;
use std::hash::Hash;

/// An index from 64-bit words to numbers: open addressing, linear probing, at most half full.
#[derive(Clone, Debug, Default)]
pub struct Index {
    /// A key with its number plus one; 0 is free.
    slots: Vec<(u64, u32)>,
    len: usize,
}

/// Returns a number whose low bits depend on both halves of `key` (Fibonacci hashing).
#[inline]
fn home(key: u64) -> usize {
    (key.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32) as usize
}

impl Index {
    /// Returns the number under `key`.
    #[inline]
    pub fn get(&self, key: u64) -> Option<u32> {
        let mask = self.slots.len().checked_sub(1)?;
        let mut at = home(key) & mask;
        loop {
            let (found, number) = self.slots[at];
            let id = number.checked_sub(1)?;
            if found == key {
                return Some(id);
            }
            at = (at + 1) & mask;
        }
    }

    /// Returns the number under `key`. If there is none, it is `new` from now on.
    pub fn get_or_add(&mut self, key: u64, new: u32) -> u32 {
        self.get(key).unwrap_or_else(|| {
            self.add(key, new);
            new
        })
    }

    /// Adds an entry. There must be none under `key`.
    pub fn add(&mut self, key: u64, id: u32) {
        if (self.len + 1) * 2 > self.slots.len() {
            let larger = (self.slots.len() * 2).max(64);
            let old = std::mem::replace(&mut self.slots, vec![(0, 0); larger]);
            old.into_iter().filter(|(_, number)| *number != 0).for_each(|(key, number)| self.place(key, number));
        }
        self.place(key, id + 1);
        self.len += 1;
    }

    fn place(&mut self, key: u64, number: u32) {
        let mask = self.slots.len() - 1;
        let mut at = home(key) & mask;
        while self.slots[at].1 != 0 {
            at = (at + 1) & mask;
        }
        self.slots[at] = (key, number);
    }
}

/// Distinct items of one type, with their numbers.
#[derive(Clone, Debug)]
pub struct Table<T> {
    items: Vec<T>,
    prints: Vec<u64>,
    index: Index,
}

impl<T> Default for Table<T> {
    fn default() -> Self {
        Table { items: Vec::new(), prints: Vec::new(), index: Index::default() }
    }
}

impl<T: Hash> Table<T> {
    /// Returns the number of `item`. Stores it if it is new.
    pub fn put(&mut self, item: T) -> u32 {
        let print = fingerprint::of(&item);
        let new = self.items.len() as u32;
        let id = self.index.get_or_add(print, new);
        if id == new {
            self.items.push(item);
            self.prints.push(print);
        }
        id
    }
}

impl<T> Table<T> {
    /// Returns the item with the number `id`.
    #[inline]
    pub fn get(&self, id: u32) -> &T {
        &self.items[id as usize]
    }

    /// Returns the fingerprint of the item with the number `id`.
    #[inline]
    pub fn print(&self, id: u32) -> u64 {
        self.prints[id as usize]
    }

    /// Returns the number of items.
    pub fn count(&self) -> usize {
        self.items.len()
    }
}
