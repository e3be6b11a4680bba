//! The set of states that a search has visited: a sharded hash set of 64-bit fingerprints, which uses little more than
//! eight bytes per state.

/// The number of tables. The top bits of a fingerprint select its table, so threads can fill tables independently.
pub(crate) const SHARDS: usize = 64;
const SHARD_BITS: u32 = SHARDS.trailing_zeros();

/// Returns the index of the table that holds `fingerprint`.
#[inline]
pub(crate) fn shard(fingerprint: u64) -> usize {
    (fingerprint >> (64 - SHARD_BITS)) as usize
}

/// A set of fingerprints.
#[derive(Clone, Debug)]
pub(super) struct Visited {
    tables: Vec<VisitedTable>,
}

impl Default for Visited {
    fn default() -> Self {
        Visited { tables: vec![VisitedTable::new(); SHARDS] }
    }
}

impl Visited {
    /// Adds a fingerprint other than 0. Returns whether it is new.
    #[inline]
    pub(super) fn insert(&mut self, fingerprint: u64) -> bool {
        self.tables[shard(fingerprint)].insert(fingerprint)
    }

    /// Prefetches the bucket of `fingerprint` by reading a word from it. Prefetching many buckets in a row lets their
    /// cache misses overlap; otherwise each lookup would wait for the previous one.
    #[inline]
    pub(crate) fn prefetch(&self, fingerprint: u64) -> u64 {
        self.tables[shard(fingerprint)].prefetch(fingerprint)
    }

    /// Returns the tables, which threads can fill at the same time.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn tables(&mut self) -> &mut [VisitedTable] {
        &mut self.tables
    }

    /// Returns the memory usage in bytes.
    pub(super) fn bytes(&self) -> u64 {
        self.tables.iter().map(|table| (table.buckets.capacity() * size_of::<Bucket>()) as u64).sum()
    }
}

/// As many fingerprints as one cache line holds. Empty slots hold 0 and come last.
#[derive(Clone, Copy, Debug)]
#[repr(align(64))]
struct Bucket([u64; Bucket::SLOTS]);

impl Bucket {
    const SLOTS: usize = 8;
    const EMPTY: Bucket = Bucket([0; Bucket::SLOTS]);

    /// Returns the number of slots that hold `value`. Comparing all slots is faster than branching after each. The loop
    /// is unrolled by hand, because the compiler does not unroll it in the browser build.
    #[inline]
    fn count(&self, value: u64) -> usize {
        let hit = |index: usize| usize::from(self.0[index] == value);
        hit(0) + hit(1) + hit(2) + hit(3) + hit(4) + hit(5) + hit(6) + hit(7)
    }

    #[inline]
    fn used(&self) -> usize {
        Bucket::SLOTS - self.count(0)
    }
}

/// A hash table with linear probing. A fingerprint goes into the bucket that it hashes to (its *home bucket*), or else
/// into the next one with room, without wrapping around. The hash preserves order, so rehashing is one sequential pass.
/// That makes it cheap to grow by only a quarter, which keeps the table at least 70 % full.
#[derive(Clone, Debug)]
pub(crate) struct VisitedTable {
    /// The home buckets, followed by a few overflow buckets.
    buckets: Vec<Bucket>,
    home_buckets: u64,
    len: u64,
    /// The length at which the table grows.
    grow_at: u64,
}

impl VisitedTable {
    const INITIAL_BUCKETS: u64 = 8;
    const OVERFLOW_BUCKETS: u64 = 4;

    fn new() -> Self {
        VisitedTable::with_home_buckets(Self::INITIAL_BUCKETS)
    }

    /// Creates a table that grows at a load factor of 7/8. At that load, four in five fingerprints are in their home
    /// bucket.
    fn with_home_buckets(home_buckets: u64) -> Self {
        let buckets = vec![Bucket::EMPTY; (home_buckets + Self::OVERFLOW_BUCKETS) as usize];
        VisitedTable { buckets, home_buckets, len: 0, grow_at: home_buckets * (Bucket::SLOTS as u64 - 1) }
    }

    /// Scales the 32 bits after the shard bits to a bucket index. There are fewer than 2³² home buckets.
    #[inline]
    fn home_bucket(&self, fingerprint: u64) -> usize {
        let hash = (fingerprint << SHARD_BITS) >> 32;
        ((hash * self.home_buckets) >> 32) as usize
    }

    /// See [`Visited::prefetch`].
    #[inline]
    pub(crate) fn prefetch(&self, fingerprint: u64) -> u64 {
        self.buckets[self.home_bucket(fingerprint)].0[0]
    }

    /// Adds a fingerprint other than 0. Returns whether it is new.
    #[inline]
    pub(super) fn insert(&mut self, fingerprint: u64) -> bool {
        let mut index = self.home_bucket(fingerprint);
        while let Some(bucket) = self.buckets.get_mut(index) {
            if bucket.count(fingerprint) > 0 {
                return false;
            }
            let used = bucket.used();
            if used < Bucket::SLOTS {
                bucket.0[used] = fingerprint;
                self.len += 1;
                if self.len >= self.grow_at {
                    self.grow();
                }
                return true;
            }
            index += 1;
        }
        self.push_overflow(fingerprint);
        true
    }

    /// Appends an overflow bucket that holds `fingerprint`.
    #[cold]
    fn push_overflow(&mut self, fingerprint: u64) {
        let mut bucket = Bucket::EMPTY;
        bucket.0[0] = fingerprint;
        self.buckets.push(bucket);
        self.len += 1;
    }

    #[cold]
    fn grow(&mut self) {
        let mut grown = VisitedTable::with_home_buckets(self.home_buckets + self.home_buckets / 4);
        for bucket in &self.buckets {
            for &fingerprint in bucket.0.iter().take_while(|slot| **slot != 0) {
                grown.reinsert(fingerprint);
            }
        }
        *self = grown;
    }

    /// Inserts a fingerprint during rehashing, without checking for duplicates or growing.
    fn reinsert(&mut self, fingerprint: u64) {
        let home = self.home_bucket(fingerprint);
        match self.buckets[home..].iter_mut().find(|bucket| bucket.0[Bucket::SLOTS - 1] == 0) {
            Some(bucket) => {
                bucket.0[bucket.used()] = fingerprint;
                self.len += 1;
            }
            None => self.push_overflow(fingerprint),
        }
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use std::collections::BTreeSet;

    proptest! {
        #[test]
        fn it_is_a_set(prints in prop::collection::vec((0u64..40, 0u64..6, any::<u64>()), 0..3000)) {
            let (mut visited, mut set) = (Visited::default(), BTreeSet::new());
            for (high, low, any) in prints {
                // Mix colliding fingerprints, fingerprints at the very end of a table, and random ones.
                let fingerprint = match low {
                    0 => high << 30 | 1,
                    1 => u64::MAX - high,
                    2 => (high << 58).wrapping_sub(1 + low),
                    3 => any >> 50 | 1,
                    _ => any,
                };
                let fingerprint = fingerprint.max(1);
                prop_assert_eq!(visited.insert(fingerprint), set.insert(fingerprint));
            }
            for fingerprint in &set {
                prop_assert!(!visited.insert(*fingerprint));
            }
            prop_assert_eq!(visited.tables.iter().map(|table| table.len).sum::<u64>(), set.len() as u64);
        }
    }

    #[test]
    fn it_stays_full() {
        let mut visited = Visited::default();
        for n in 0..1_000_000 {
            visited.insert(consensus_protocols::fingerprint::scramble(n));
            assert!(n < 10_000 || visited.bytes() < n * 12, "{} bytes for {n}", visited.bytes());
        }
    }
}
