//! Fingerprints of states: 64 bits, the same on every machine.
//!
//! # Collisions
//! The search regards two states with the same fingerprint as one, and does not continue from the second. Among *n*
//! states with random fingerprints, a collision has a probability of at most *n*(*n* − 1) / 2⁶⁵ (the birthday bound):
//! below 3 in 10⁸ for a million states, below 3 in 10⁶ for ten million, below 3 in 10⁴ for a hundred million. With
//! symmetry, the search uses the minimum of *k* fingerprints, and the probability is at most *k* / 2 times as high. A
//! counterexample is always correct, because it is replayed before it is shown. Only the answer "no violation" depends
//! on this probability. If a whole state fits into one word, [`scramble`] maps it one to one, and there are no
//! collisions.

use std::hash::{Hash, Hasher};

/// Mixes the bits of `word` bijectively, so that every output bit depends on every input bit. This is Stafford's
/// variant 13 of the MurmurHash3 finalizer.
#[inline]
pub fn scramble(word: u64) -> u64 {
    let word = (word ^ (word >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let word = (word ^ (word >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    word ^ (word >> 31)
}

/// Returns the fingerprint of a value.
pub fn of(value: &impl Hash) -> u64 {
    let mut hasher = Fingerprinter::default();
    value.hash(&mut hasher);
    hasher.finish()
}

/// Implements the write methods of a [`Hasher`] in terms of `write_u64`, in the same way on every platform.
macro_rules! write_as_words {
    () => {
        fn write(&mut self, bytes: &[u8]) {
            for chunk in bytes.chunks(8) {
                let mut word = [0; 8];
                word[..chunk.len()].copy_from_slice(chunk);
                self.write_u64(u64::from_le_bytes(word));
            }
        }

        fn write_u8(&mut self, n: u8) {
            self.write_u64(u64::from(n));
        }

        fn write_u16(&mut self, n: u16) {
            self.write_u64(u64::from(n));
        }

        fn write_u32(&mut self, n: u32) {
            self.write_u64(u64::from(n));
        }

        fn write_usize(&mut self, n: usize) {
            self.write_u64(n as u64);
        }

        fn write_isize(&mut self, n: isize) {
            self.write_u64(n as i64 as u64);
        }
    };
}

/// The hasher that [`of`] uses. It runs one round of [`scramble`] for each word, so that patterns in two words do not
/// cancel each other. Lengths and discriminants count as 64 bits on every machine.
#[derive(Clone, Debug)]
pub struct Fingerprinter(u64);

impl Default for Fingerprinter {
    fn default() -> Self {
        Fingerprinter(0x9e37_79b9_7f4a_7c15)
    }
}

impl Hasher for Fingerprinter {
    fn finish(&self) -> u64 {
        self.0
    }

    fn write_u64(&mut self, n: u64) {
        // Adding a constant keeps repeated equal words from leading back to an earlier state.
        self.0 = scramble(self.0 ^ n).wrapping_add(0x9e37_79b9_7f4a_7c15);
    }

    write_as_words!();
}

/// The hasher for trace hashes and message digests. Its output is identical on 32- and 64-bit machines. It is faster
/// and weaker than [`Fingerprinter`]: no result depends on two digests being different.
#[derive(Clone, Copy, Default, Debug)]
pub struct Digest(u64);

impl Digest {
    /// Returns the digest of anything that can be hashed.
    pub fn of(value: &impl Hash) -> u64 {
        let mut digest = Digest::default();
        value.hash(&mut digest);
        digest.finish()
    }

    /// Mixes `word` into the digest.
    pub fn mix(&mut self, word: u64) {
        let mixed = (self.0 ^ word).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        self.0 = mixed ^ (mixed >> 29);
    }
}

impl Hasher for Digest {
    fn finish(&self) -> u64 {
        let mut finalized = *self;
        finalized.mix(0x5bd1_e995);
        finalized.0
    }

    fn write_u64(&mut self, n: u64) {
        self.mix(n);
    }

    write_as_words!();
}
