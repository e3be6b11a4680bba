//! Stores the tree of a breadth-first search in about ten bits per state, so that the path to any state can be rebuilt.
//!
//! The search expands states in the order in which it discovered them, so no parent pointers are needed. It is enough
//! to store how many children each state has, and each child's *ordinal*: the index of the step that led to it, among
//! the steps of its parent. The states themselves are not stored, because a path can be replayed from its ordinals.

use super::pages::Pages;

/// Stored in `ordinals` for an ordinal that is in `large_ordinals`.
const OVERFLOW_MARKER: u8 = u8::MAX;

/// The search tree. Parent 0 is a virtual root, whose children are the initial states. State *i*, in the order of
/// discovery, is parent *i* + 1.
#[derive(Clone, Debug, Default)]
pub(crate) struct Lineage {
    /// The ordinal of each state, in the order of discovery.
    ordinals: Pages<u8>,
    /// `(state, ordinal)` for the ordinals that are too large for `ordinals`, sorted by state.
    large_ordinals: Vec<(u64, u32)>,
    /// A bit string with each parent's number of children in unary: a 0 per child, then a 1.
    child_counts: Pages<u64>,
    /// The incomplete last word of `child_counts`, which is filled from the lowest bit.
    word: u64,
    /// The number of bits of `word` that are filled.
    used_bits: u32,
    /// The number of parents that have been fully expanded.
    closed_parents: u64,
}

impl Lineage {
    /// Adds a child of the current parent, reached by the step with index `ordinal`.
    #[inline]
    pub(super) fn push(&mut self, ordinal: u32) {
        if ordinal >= u32::from(OVERFLOW_MARKER) {
            self.large_ordinals.push((self.ordinals.count(), ordinal));
        }
        self.ordinals.push(ordinal.min(u32::from(OVERFLOW_MARKER)) as u8);
        self.push_bit(0);
    }

    /// Marks the current parent as fully expanded, and moves on to the next one.
    #[inline]
    pub(crate) fn finish_parent(&mut self) {
        self.push_bit(1);
        self.closed_parents += 1;
    }

    /// Returns the number of the current parent.
    pub(crate) fn parent(&self) -> u64 {
        self.closed_parents
    }

    /// Returns the number of states that are not completely expanded.
    pub(crate) fn unexpanded_count(&self) -> u64 {
        (self.ordinals.count() + 1).saturating_sub(self.closed_parents)
    }

    #[inline]
    fn push_bit(&mut self, bit: u64) {
        self.word |= bit << self.used_bits;
        self.used_bits += 1;
        if self.used_bits == u64::BITS {
            self.child_counts.push(self.word);
            self.word = 0;
            self.used_bits = 0;
        }
    }

    fn ordinal(&self, state: u64) -> u32 {
        match self.ordinals.get(state) {
            Some(OVERFLOW_MARKER) => {
                let index =
                    self.large_ordinals.binary_search_by_key(&state, |(state, _)| *state).expect("every larger number");
                let (_, ordinal) = self.large_ordinals[index];
                ordinal
            }
            ordinal => u32::from(ordinal.expect("a state that was discovered")),
        }
    }

    /// Returns the ordinals of the steps from the root to `parent`. The first one selects an initial state.
    pub(crate) fn trail(&self, mut parent: u64) -> Vec<u32> {
        let mut trail = Vec::new();
        let mut cursor = BackwardCursor::at_end(self);
        while let Some(state) = parent.checked_sub(1) {
            trail.push(self.ordinal(state));
            parent = cursor.seek_parent_of(state);
        }
        trail.reverse();
        trail
    }

    /// Returns the memory usage in bytes.
    pub(super) fn bytes(&self) -> u64 {
        self.ordinals.bytes()
            + self.child_counts.bytes()
            + (self.large_ordinals.capacity() * size_of::<(u64, u32)>()) as u64
    }
}

/// Scans the bit string of child counts backwards. Each 0 stands for a state, and the number of 1s before it is the
/// number of its parent. For example, in `0 1 0 0 1`, state 0 is a child of parent 0, and states 1 and 2 of parent 1.
struct BackwardCursor<'a> {
    words: &'a Pages<u64>,
    word_index: u64,
    /// The bits of the current word that lie before the cursor.
    word: u64,
    bits_left: u32,
    zeros_before: u64,
    ones_before: u64,
}

impl<'a> BackwardCursor<'a> {
    fn at_end(lineage: &'a Lineage) -> Self {
        BackwardCursor {
            words: &lineage.child_counts,
            word_index: lineage.child_counts.count(),
            word: lineage.word,
            bits_left: lineage.used_bits,
            zeros_before: lineage.ordinals.count(),
            ones_before: lineage.closed_parents,
        }
    }

    /// Moves back to the 0 that stands for `state`, and returns the number of its parent.
    fn seek_parent_of(&mut self, state: u64) -> u64 {
        while self.zeros_before - self.zeros_in_word() > state {
            self.skip_word();
        }
        while self.zeros_before > state {
            self.skip_bit();
        }
        self.ones_before
    }

    fn zeros_in_word(&self) -> u64 {
        u64::from(self.bits_left - self.word.count_ones())
    }

    fn skip_word(&mut self) {
        self.zeros_before -= self.zeros_in_word();
        self.ones_before -= u64::from(self.word.count_ones());
        self.word_index -= 1;
        self.word = self.words.get(self.word_index).expect("a word before");
        self.bits_left = u64::BITS;
    }

    fn skip_bit(&mut self) {
        self.bits_left -= 1;
        let bit = 1u64 << self.bits_left;
        if self.word & bit == 0 {
            self.zeros_before -= 1;
        } else {
            self.ones_before -= 1;
            self.word &= !bit;
        }
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn every_trail_is_found_again(families in prop::collection::vec(prop::collection::vec(0u32..600, 0..5), 1..300)) {
            let mut lineage = Lineage::default();
            let mut trails: Vec<Vec<u32>> = vec![Vec::new()];
            for (parent, family) in families.iter().enumerate() {
                let Some(trail) = trails.get(parent).cloned() else { break };
                for ordinal in family {
                    lineage.push(*ordinal);
                    trails.push(trail.iter().copied().chain([*ordinal]).collect());
                }
                prop_assert_eq!(lineage.trail(trails.len() as u64 - 1), trails[trails.len() - 1].clone());
                lineage.finish_parent();
                prop_assert_eq!(lineage.parent(), parent as u64 + 1);
            }
            for (parent, trail) in trails.iter().enumerate() {
                prop_assert_eq!(&lineage.trail(parent as u64), trail);
            }
        }
    }
}
