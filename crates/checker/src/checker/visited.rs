//! The fingerprints of all visited states, in little more than eight bytes each.

/// The number of tables. The highest bits of a fingerprint choose one, so that threads can share the work.
pub const SHARDS: usize = 64;
const SHARD_BITS: u32 = SHARDS.trailing_zeros();

/// Returns the table of `print`.
#[inline]
pub fn shard(print: u64) -> usize {
    (print >> (64 - SHARD_BITS)) as usize
}

/// A set of fingerprints.
#[derive(Clone, Debug)]
pub struct Visited {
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
    pub fn insert(&mut self, print: u64) -> bool {
        self.tables[shard(print)].insert(print)
    }

    /// Returns a word from the home of `print`. Touching many homes in a row lets the memory fetch several at a time;
    /// otherwise each lookup would wait for the one before.
    #[inline]
    pub fn touch(&self, print: u64) -> u64 {
        self.tables[shard(print)].touch(print)
    }

    /// Returns the tables, which threads can fill at the same time.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn tables(&mut self) -> &mut [VisitedTable] {
        &mut self.tables
    }

    /// Returns the memory that it takes, in bytes.
    pub fn bytes(&self) -> u64 {
        self.tables.iter().map(|table| (table.buckets.capacity() * size_of::<Bucket>()) as u64).sum()
    }
}

/// As many fingerprints as one cache line holds. Empty slots hold 0 and come last.
#[derive(Clone, Copy, Debug)]
#[repr(align(64))]
struct Bucket([u64; Bucket::PLACES]);

impl Bucket {
    const PLACES: usize = 8;
    const EMPTY: Bucket = Bucket([0; Bucket::PLACES]);

    /// Returns the number of slots that hold `word`. Looking at all of them is faster than branching after each. In the
    /// browser, the compiler would not unroll a loop.
    #[inline]
    fn count(&self, word: u64) -> usize {
        let at = |index: usize| usize::from(self.0[index] == word);
        at(0) + at(1) + at(2) + at(3) + at(4) + at(5) + at(6) + at(7)
    }

    #[inline]
    fn used(&self) -> usize {
        Bucket::PLACES - self.count(0)
    }
}

/// An open-addressing table. A fingerprint that does not fit into its home bucket goes into the next one with room,
/// without wrapping around. Homes are in the order of fingerprints, so that a table is enlarged by a quarter in one
/// pass, and is always at least 70 % full.
#[derive(Clone, Debug)]
pub struct VisitedTable {
    /// One bucket per home, and a few more after the last.
    buckets: Vec<Bucket>,
    homes: u64,
    len: u64,
    /// The length at which it is enlarged.
    most: u64,
}

impl VisitedTable {
    const FIRST: u64 = 8;
    const SPARE: u64 = 4;

    fn new() -> Self {
        VisitedTable::with_homes(Self::FIRST)
    }

    /// Full at seven of eight slots. Then four of five fingerprints are in their home.
    fn with_homes(homes: u64) -> Self {
        let buckets = vec![Bucket::EMPTY; (homes + Self::SPARE) as usize];
        VisitedTable { buckets, homes, len: 0, most: homes * (Bucket::PLACES as u64 - 1) }
    }

    /// Returns the home of `print`, from the 32 bits after those that choose the table. There are fewer homes than 2³².
    #[inline]
    fn home(&self, print: u64) -> usize {
        ((((print << SHARD_BITS) >> 32) * self.homes) >> 32) as usize
    }

    /// See [`Visited::touch`].
    #[inline]
    pub fn touch(&self, print: u64) -> u64 {
        self.buckets[self.home(print)].0[0]
    }

    /// Adds a fingerprint other than 0. Returns whether it is new.
    #[inline]
    pub fn insert(&mut self, print: u64) -> bool {
        let mut at = self.home(print);
        while let Some(bucket) = self.buckets.get_mut(at) {
            if bucket.count(print) > 0 {
                return false;
            }
            let used = bucket.used();
            if used < Bucket::PLACES {
                bucket.0[used] = print;
                self.len += 1;
                if self.len >= self.most {
                    self.enlarge();
                }
                return true;
            }
            at += 1;
        }
        self.push(print);
        true
    }

    /// Adds a fingerprint after the last bucket.
    #[cold]
    fn push(&mut self, print: u64) {
        let mut bucket = Bucket::EMPTY;
        bucket.0[0] = print;
        self.buckets.push(bucket);
        self.len += 1;
    }

    #[cold]
    fn enlarge(&mut self) {
        let mut enlarged = VisitedTable::with_homes(self.homes + self.homes / 4);
        for bucket in &self.buckets {
            bucket.0.iter().take_while(|print| **print != 0).for_each(|print| enlarged.place(*print));
        }
        *self = enlarged;
    }

    /// Adds a new fingerprint.
    fn place(&mut self, print: u64) {
        let home = self.home(print);
        match self.buckets[home..].iter_mut().find(|bucket| bucket.0[Bucket::PLACES - 1] == 0) {
            Some(bucket) => {
                bucket.0[bucket.used()] = print;
                self.len += 1;
            }
            None => self.push(print),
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
                // Some in one crowd, some at the very end of a table, some anywhere.
                let print = match low {
                    0 => high << 30 | 1,
                    1 => u64::MAX - high,
                    2 => (high << 58).wrapping_sub(1 + low),
                    3 => any >> 50 | 1,
                    _ => any,
                };
                let print = print.max(1);
                prop_assert_eq!(visited.insert(print), set.insert(print));
            }
            for print in &set {
                prop_assert!(!visited.insert(*print));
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
