//! Interning: a search stores each node state, disk and message once, and refers to it by an integer id.
//!
//! With several threads, the ids depend on scheduling, so results must not depend on them: order and fingerprints come
//! from [`Table::fingerprint`], which depends on the content alone. Two items with the same fingerprint count as one,
//! as two states of a search do; [`fingerprint`] says how unlikely that is.

use crate::fingerprint;
use std::hash::Hash;

/// A hash table from 64-bit keys to ids, with open addressing and linear probing. It is at most half full.
#[derive(Clone, Debug, Default)]
pub struct Index {
    /// Each slot holds a key and its id plus one. A stored id of 0 marks an empty slot.
    slots: Vec<(u64, u32)>,
    len: usize,
}

/// Returns a hash whose low bits depend on both halves of `key` (Fibonacci hashing).
#[inline]
fn hash_key(key: u64) -> usize {
    (key.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32) as usize
}

impl Index {
    /// Returns the id for `key`.
    #[inline]
    pub fn get(&self, key: u64) -> Option<u32> {
        let mask = self.slots.len().checked_sub(1)?;
        let mut slot = hash_key(key) & mask;
        loop {
            let (stored_key, stored_id) = self.slots[slot];
            let id = stored_id.checked_sub(1)?;
            if stored_key == key {
                return Some(id);
            }
            slot = (slot + 1) & mask;
        }
    }

    /// Returns the id for `key`, inserting `new` if the key is absent.
    pub fn get_or_add(&mut self, key: u64, new: u32) -> u32 {
        self.get(key).unwrap_or_else(|| {
            self.add(key, new);
            new
        })
    }

    /// Adds an entry. `key` must be absent.
    pub fn add(&mut self, key: u64, id: u32) {
        if (self.len + 1) * 2 > self.slots.len() {
            let capacity = (self.slots.len() * 2).max(64);
            let old = std::mem::replace(&mut self.slots, vec![(0, 0); capacity]);
            for (old_key, stored_id) in old {
                if stored_id != 0 {
                    self.insert_in_free_slot(old_key, stored_id);
                }
            }
        }
        self.insert_in_free_slot(key, id + 1);
        self.len += 1;
    }

    fn insert_in_free_slot(&mut self, key: u64, stored_id: u32) {
        let mask = self.slots.len() - 1;
        let mut slot = hash_key(key) & mask;
        while self.slots[slot].1 != 0 {
            slot = (slot + 1) & mask;
        }
        self.slots[slot] = (key, stored_id);
    }
}

/// Distinct items of one type, with their ids.
#[derive(Clone, Debug)]
pub struct Table<T> {
    items: Vec<T>,
    fingerprints: Vec<u64>,
    index: Index,
}

impl<T> Default for Table<T> {
    fn default() -> Self {
        Table { items: Vec::new(), fingerprints: Vec::new(), index: Index::default() }
    }
}

impl<T: Hash> Table<T> {
    /// Interns `item` and returns its id.
    pub fn put(&mut self, item: T) -> u32 {
        let fingerprint = fingerprint::of(&item);
        let next_id = self.items.len() as u32;
        let id = self.index.get_or_add(fingerprint, next_id);
        if id == next_id {
            self.items.push(item);
            self.fingerprints.push(fingerprint);
        }
        id
    }
}

impl<T> Table<T> {
    /// Returns the item with this `id`.
    #[inline]
    pub fn get(&self, id: u32) -> &T {
        &self.items[id as usize]
    }

    /// Returns the fingerprint of the item with this `id`.
    #[inline]
    pub fn fingerprint(&self, id: u32) -> u64 {
        self.fingerprints[id as usize]
    }

    /// Returns the number of items.
    pub fn count(&self) -> usize {
        self.items.len()
    }
}
