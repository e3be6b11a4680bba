//! Remembers the configurations that the linearizability search has visited, so that it explores none twice.
//!
//! A configuration consists of a *key* (the register's state and the calls that may come next) and the *spent* open
//! calls: the calls with unknown outcomes that have been linearized so far. Open calls with the same action form a
//! *class*, and the spent ones are given as a flat list of `(class, count)` pairs, sorted by class.

/// The capacity of the table in 32-bit words. A full table stores no more configurations, which costs time but does not
/// affect correctness.
const MAX_WORDS: usize = 48 << 20;
const NO_ENTRY: u32 = u32::MAX;
/// An entry starts with its hash, the offset of the bucket's next entry, and the lengths of its key and spent list.
const HEADER_WORDS: usize = 4;
const NEXT_ENTRY_WORD: usize = 1;
const INITIAL_BUCKETS: usize = 256;
const GROWTH_FACTOR: usize = 4;
/// Comparing this many words counts as one step of the search.
const WORDS_PER_STEP: u64 = 16;

/// A chained hash table of configurations, with a deterministic hash function.
pub(super) struct Memo {
    /// All entries back to back, each as a header, a key and a spent list.
    words: Vec<u32>,
    /// The offset in `words` of each bucket's first entry.
    buckets: Vec<u32>,
    entries: usize,
    max_words: usize,
    /// The work of the lookups so far, in steps of the search.
    pub steps: u64,
}

impl Memo {
    pub(super) fn new() -> Self {
        Self::with_max_words(MAX_WORDS)
    }

    fn with_max_words(max_words: usize) -> Self {
        Memo { words: Vec::new(), buckets: vec![NO_ENTRY; INITIAL_BUCKETS], entries: 0, max_words, steps: 0 }
    }

    /// Returns whether a visited configuration subsumes this one, and otherwise inserts it. A configuration subsumes
    /// another if it has the same key and has spent no more open calls, because it can reach everything that the other
    /// can.
    pub(crate) fn seen(&mut self, key: &[u32], spent: &[u32]) -> bool {
        let hash = hash_key(key);
        let mut offset = self.buckets[self.bucket(hash)];
        while offset != NO_ENTRY {
            let start = offset as usize;
            let [entry_hash, next, key_length, spent_length] = self.header(start);
            let key_end = start + HEADER_WORDS + key_length as usize;
            self.steps += 1 + u64::from(spent_length) / WORDS_PER_STEP;
            if entry_hash == hash
                && &self.words[start + HEADER_WORDS..key_end] == key
                && spends_no_more(&self.words[key_end..key_end + spent_length as usize], spent)
            {
                return true;
            }
            offset = next;
        }
        self.insert(hash, key, spent);
        false
    }

    fn insert(&mut self, hash: u32, key: &[u32], spent: &[u32]) {
        if self.words.len() + HEADER_WORDS + key.len() + spent.len() > self.max_words {
            return;
        }
        if self.entries >= self.buckets.len() {
            self.grow();
        }
        let bucket = self.bucket(hash);
        let start = self.words.len() as u32;
        self.words.extend([hash, self.buckets[bucket], key.len() as u32, spent.len() as u32]);
        self.words.extend_from_slice(key);
        self.words.extend_from_slice(spent);
        self.buckets[bucket] = start;
        self.entries += 1;
    }

    fn grow(&mut self) {
        self.buckets = vec![NO_ENTRY; self.buckets.len() * GROWTH_FACTOR];
        let mut start = 0;
        while start < self.words.len() {
            let [hash, _, key_length, spent_length] = self.header(start);
            let bucket = self.bucket(hash);
            self.words[start + NEXT_ENTRY_WORD] = self.buckets[bucket];
            self.buckets[bucket] = start as u32;
            start += HEADER_WORDS + key_length as usize + spent_length as usize;
        }
    }

    fn header(&self, start: usize) -> [u32; HEADER_WORDS] {
        [self.words[start], self.words[start + 1], self.words[start + 2], self.words[start + 3]]
    }

    fn bucket(&self, hash: u32) -> usize {
        hash as usize & (self.buckets.len() - 1)
    }
}

/// Returns whether `less` has used no more open calls than `more` in every class.
fn spends_no_more(less: &[u32], more: &[u32]) -> bool {
    let (less_pairs, _) = less.as_chunks::<2>();
    let (more_pairs, _) = more.as_chunks::<2>();

    // Both lists are sorted by class, so one pass over each is enough.
    let mut remaining = more_pairs.iter();
    less_pairs.iter().all(|[class, count]| {
        let candidate = remaining.find(|[other_class, _]| other_class >= class);
        candidate.is_some_and(|[other_class, other_count]| other_class == class && other_count >= count)
    })
}

/// Hashes by multiplying and shifting. The seed is the golden ratio, and the multiplier is from MurmurHash3.
fn hash_key(key: &[u32]) -> u32 {
    let mut hash = 0x9e37_79b9_7f4a_7c15_u64;
    for &word in key {
        hash = (hash ^ u64::from(word)).wrapping_mul(0xff51_afd7_ed55_8ccd);
        hash ^= hash >> 32;
    }
    hash as u32
}

#[cfg(test)]
mod tests {
    use super::Memo;

    #[test]
    fn a_configuration_covers_those_that_spent_more_open_calls() {
        let mut memo = Memo::new();
        assert!(!memo.seen(&[1, 2], &[3, 1, 5, 2]));
        assert!(memo.seen(&[1, 2], &[3, 1, 5, 2]));
        assert!(memo.seen(&[1, 2], &[0, 1, 3, 1, 5, 7]));
        assert!(!memo.seen(&[1, 2], &[3, 1]));
        assert!(!memo.seen(&[1, 2], &[5, 9]));
        assert!(memo.seen(&[1, 2], &[3, 1, 4, 1]));
        assert!(!memo.seen(&[1, 3], &[3, 1]));
        assert!(!memo.seen(&[1, 2], &[]));
        assert!(memo.seen(&[1, 2], &[0, 1]));
    }

    #[test]
    fn thousands_of_configurations_are_told_apart_through_growth() {
        let mut memo = Memo::new();
        for round in 0..2 {
            for word in 0..5_000 {
                assert_eq!(memo.seen(&[word, word / 7], &[]), round == 1, "{word}");
            }
        }
    }

    #[test]
    fn a_full_memo_forgets_what_comes_later_and_keeps_what_it_has() {
        let mut memo = Memo::with_max_words(12);
        for _ in 0..2 {
            memo.seen(&[1, 1], &[]);
            memo.seen(&[2, 2], &[]);
            assert!(!memo.seen(&[3, 3], &[]));
        }
        assert!(memo.seen(&[1, 1], &[]) && memo.seen(&[2, 2], &[]));
        assert!(memo.words.len() <= 12);
    }
}
