//! The simulator's event queue. Entries are ordered by time, and ties by the order in which they were scheduled.

use std::cmp::Reverse;
use std::collections::{BinaryHeap, VecDeque};

/// What happens when an entry is due.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Due {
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
pub(super) struct Entry {
    /// The time, in µs.
    pub at: u64,
    /// The sequence number, which increases with every scheduled entry.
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
const BUCKET_WIDTH_BITS: u32 = 10;
/// The number of buckets: they cover about a quarter of a second. Only timeouts are further away.
const BUCKETS: u64 = 256;

/// A calendar queue with three tiers: a sorted list for the current millisecond, one unsorted bucket for each
/// millisecond of the next quarter second, and a heap for the rest. Most entries are messages that arrive within tens
/// of milliseconds, so only a few have to be sorted at a time.
///
/// Cancelled entries stay in the queue. The caller detects them by comparing `seq` with the one that it expects.
#[derive(Clone, Debug)]
pub(super) struct Queue {
    /// All entries up to the current bucket, sorted.
    near: VecDeque<Entry>,
    /// The number of the current bucket.
    current_bucket: u64,
    /// The next buckets; bucket b has the index b mod [`BUCKETS`].
    soon: Vec<Vec<Entry>>,
    /// The number of entries in `soon`.
    soon_len: usize,
    /// The entries that were further away when they were added.
    far: BinaryHeap<Reverse<Entry>>,
    /// The last sequence number that was issued.
    seq: u64,
}

impl Default for Queue {
    fn default() -> Self {
        Queue {
            near: VecDeque::new(),
            current_bucket: 0,
            soon: vec![Vec::new(); BUCKETS as usize],
            soon_len: 0,
            far: BinaryHeap::new(),
            seq: 0,
        }
    }
}

impl Queue {
    /// Reserves a sequence number for an entry that is pushed now or later.
    pub(crate) fn reserve_seq(&mut self) -> u64 {
        self.seq += 1;
        self.seq
    }

    /// Adds an entry with a sequence number from [`Queue::reserve_seq`].
    #[inline(always)]
    pub(super) fn push(&mut self, at: u64, seq: u64, due: Due) {
        let bucket = at >> BUCKET_WIDTH_BITS;
        if bucket <= self.current_bucket || bucket - self.current_bucket >= BUCKETS {
            return self.push_outside_buckets(at, seq, due);
        }
        self.soon[(bucket % BUCKETS) as usize].push(Entry { at, seq, due });
        self.soon_len += 1;
    }

    #[inline(never)]
    fn push_outside_buckets(&mut self, at: u64, seq: u64, due: Due) {
        let entry = Entry { at, seq, due };
        if at >> BUCKET_WIDTH_BITS <= self.current_bucket { self.insert(entry) } else { self.far.push(Reverse(entry)) }
    }

    /// Inserts an entry into the sorted list. It nearly always belongs at the end.
    fn insert(&mut self, entry: Entry) {
        if self.near.back().is_none_or(|last| last.is_before(&entry)) {
            self.near.push_back(entry);
        } else {
            let index = self.near.partition_point(|other| other.is_before(&entry));
            self.near.insert(index, entry);
        }
    }

    /// Adds an entry and returns its sequence number.
    #[inline]
    pub(crate) fn add(&mut self, at: u64, due: Due) -> u64 {
        let seq = self.reserve_seq();
        self.push(at, seq, due);
        seq
    }

    /// Returns the next entry.
    #[inline]
    pub(crate) fn peek(&mut self) -> Option<Entry> {
        if self.near.is_empty() {
            self.advance();
        }
        self.near.front().copied()
    }

    /// Removes and returns the next entry.
    #[inline]
    pub(crate) fn pop(&mut self) -> Option<Entry> {
        let entry = self.peek()?;
        self.near.pop_front();
        Some(entry)
    }

    /// Removes the entries of the heap that `is_live` rejects, if it has more than `max_len`.
    pub(super) fn prune(&mut self, max_len: usize, is_live: impl Fn(&Entry) -> bool) {
        if self.far.len() > max_len {
            self.far.retain(|Reverse(entry)| is_live(entry));
        }
    }

    /// Returns the number of the first non-empty bucket in `soon`.
    fn next_filled_bucket(&self) -> Option<u64> {
        if self.soon_len == 0 {
            return None;
        }
        let ahead =
            (1..BUCKETS).find(|ahead| !self.soon[((self.current_bucket + ahead) % BUCKETS) as usize].is_empty());
        Some(self.current_bucket + ahead.expect("a bucket that is not empty"))
    }

    /// Advances to the next bucket that has entries, and moves them into `near`.
    #[inline(never)]
    fn advance(&mut self) {
        let far = self.far.peek().map(|Reverse(entry)| entry.at >> BUCKET_WIDTH_BITS);
        let soon = self.next_filled_bucket();
        let Some(next) = soon.into_iter().chain(far).min() else { return };
        self.current_bucket = next;
        if soon == Some(next) {
            let bucket = &mut self.soon[(next % BUCKETS) as usize];
            self.soon_len -= bucket.len();
            bucket.sort_unstable_by_key(|entry| (entry.at, entry.seq));
            self.near.clear();
            self.near.extend(bucket.iter());
            bucket.clear();
        }
        while let Some(&Reverse(entry)) = self.far.peek()
            && entry.at >> BUCKET_WIDTH_BITS <= next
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
    fn entries_are_ordered_by_time_and_then_by_insertion() {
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
