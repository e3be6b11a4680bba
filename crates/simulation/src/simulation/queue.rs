//! The event queue, ordered by time and, within one instant, by the order of scheduling.

use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

/// What happens when an entry is due.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Due {
    /// The message in this slot arrives.
    Arrival { slot: u32 },
    /// This timer of this node fires, unless it was armed again.
    Timer { node: u8, timer: u8 },
    /// This node's disk has finished writing.
    Written { node: u8 },
    /// This client sends its next operation, or sends one again.
    Client { client: u32 },
}

/// An entry of the queue. `seq` makes the order total and identifies stale entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Entry {
    /// The time, µs.
    pub at: u64,
    /// The number of the entry.
    pub seq: u64,
    /// What happens.
    pub due: Due,
}

impl Entry {
    #[inline]
    fn is_before(&self, other: &Entry) -> bool {
        (self.at, self.seq) < (other.at, other.seq)
    }
}

/// The width of a bucket in bits: 2¹⁰ µs are about a millisecond.
const WIDTH_BITS: u32 = 10;
/// The number of buckets: they cover about a quarter of a second. Only timeouts are further away.
const BUCKETS: u64 = 256;

/// The queue. The entries of the present millisecond are sorted, the entries of the next quarter of a second are in a
/// bucket for each millisecond, and all others are in a heap. Most entries are messages that arrive within tens of
/// milliseconds, so only few entries have to be sorted at a time.
///
/// Stale entries are not removed. The reader of an entry compares its `seq`.
#[derive(Clone, Debug)]
pub struct Queue {
    /// All entries up to the present bucket, sorted.
    near: VecDeque<Entry>,
    /// The number of the present bucket.
    present: u64,
    /// The next buckets; bucket b has the index b mod [`BUCKETS`].
    soon: Vec<Vec<Entry>>,
    /// The number of entries in `soon`.
    waiting: usize,
    /// The entries that were further away when they were added.
    far: BinaryHeap<Reverse<Entry>>,
    seq: u64,
}

impl Default for Queue {
    fn default() -> Self {
        Queue {
            near: VecDeque::new(),
            present: 0,
            soon: vec![Vec::new(); BUCKETS as usize],
            waiting: 0,
            far: BinaryHeap::new(),
            seq: 0,
        }
    }
}

impl Queue {
    /// Returns a number for an entry that is pushed now or later.
    pub fn number(&mut self) -> u64 {
        self.seq += 1;
        self.seq
    }

    /// Adds an entry with a number from [`Queue::number`].
    #[inline]
    pub fn push(&mut self, at: u64, seq: u64, due: Due) {
        let entry = Entry { at, seq, due };
        let bucket = at >> WIDTH_BITS;
        if bucket <= self.present {
            self.insert(entry);
        } else if bucket - self.present < BUCKETS {
            self.soon[(bucket % BUCKETS) as usize].push(entry);
            self.waiting += 1;
        } else {
            self.far.push(Reverse(entry));
        }
    }

    /// Inserts an entry of the present millisecond. Nearly always it is the last one.
    fn insert(&mut self, entry: Entry) {
        if self.near.back().is_none_or(|last| last.is_before(&entry)) {
            self.near.push_back(entry);
        } else {
            let index = self.near.partition_point(|other| other.is_before(&entry));
            self.near.insert(index, entry);
        }
    }

    /// Adds an entry and returns its number.
    #[inline]
    pub fn add(&mut self, at: u64, due: Due) -> u64 {
        let seq = self.number();
        self.push(at, seq, due);
        seq
    }

    /// The next entry.
    #[inline]
    pub fn peek(&mut self) -> Option<Entry> {
        if self.near.is_empty() {
            self.advance();
        }
        self.near.front().copied()
    }

    /// Removes and returns the next entry.
    #[inline]
    pub fn pop(&mut self) -> Option<Entry> {
        let entry = self.peek()?;
        self.near.pop_front();
        Some(entry)
    }

    /// Advances to the next bucket with an entry.
    fn advance(&mut self) {
        let far = self.far.peek().map(|Reverse(entry)| entry.at >> WIDTH_BITS);
        let soon = (self.waiting > 0).then(|| {
            let ahead = (1..BUCKETS).find(|ahead| !self.soon[((self.present + ahead) % BUCKETS) as usize].is_empty());
            self.present + ahead.expect("a bucket that is not empty")
        });
        let Some(next) = soon.into_iter().chain(far).min() else { return };
        self.present = next;
        if soon == Some(next) {
            let bucket = &mut self.soon[(next % BUCKETS) as usize];
            self.waiting -= bucket.len();
            bucket.sort_unstable_by_key(|entry| (entry.at, entry.seq));
            bucket.iter().for_each(|entry| self.near.push_back(*entry));
            bucket.clear();
        }
        while let Some(&Reverse(entry)) = self.far.peek()
            && entry.at >> WIDTH_BITS <= next
        {
            self.far.pop();
            self.insert(entry);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::simulation::Random;

    #[test]
    fn entries_come_in_the_order_of_time_and_of_asking() {
        let mut random = Random::stream(1, 1);
        let (mut queue, mut model) = (Queue::default(), std::collections::BTreeSet::new());
        let mut now = 0;
        for round in 0..20_000 {
            let ahead = [0, 5, 900, 20_000, 300_000, 5_000_000][random.below(6) as usize];
            let at = now + random.below(ahead + 1);
            let seq = queue.add(at, Due::Client { client: round });
            model.insert((at, seq));
            if random.below(8) == 0 {
                now = now.max(queue.peek().map_or(now, |entry| entry.at));
            }
            while random.below(2) == 0 {
                let entry = queue.pop().map(|entry| (entry.at, entry.seq));
                assert_eq!(entry, model.pop_first());
                now = entry.map_or(now, |(at, _)| at.max(now));
            }
        }
        while let Some(entry) = queue.pop() {
            assert_eq!(Some((entry.at, entry.seq)), model.pop_first());
        }
        assert!(model.is_empty());
    }
}
