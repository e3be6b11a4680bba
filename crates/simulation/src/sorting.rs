//! Stable sorting with little generated code.
//!
//! The standard library compiles its whole sorting algorithm again for each element type and each closure, which adds
//! several kilobytes to the page for every call. [`CompactSort`] shares one copy. It is slower, so hot paths and large
//! inputs use the standard methods.

use std::cmp::Ordering;

/// The stable sorting methods of a slice, through one shared copy of the algorithm.
pub trait CompactSort<T> {
    /// Sorts like [`slice::sort_by`].
    fn compact_sort_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    /// Sorts like [`slice::sort_by_key`].
    fn compact_sort_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.compact_sort_by(|left, right| key(left).cmp(&key(right)));
    }

    /// Sorts like [`slice::sort`].
    fn compact_sort(&mut self)
    where
        T: Ord,
    {
        self.compact_sort_by(T::cmp);
    }
}

impl<T> CompactSort<T> for [T] {
    fn compact_sort_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        let swaps = sorting_swaps(self.len(), &mut |left, right| compare(&self[left], &self[right]));
        for (index, other) in swaps.into_iter().enumerate() {
            self.swap(index, other);
        }
    }
}

/// Returns, for each index in turn, the index to swap it with in order to sort `len` elements.
#[inline(never)]
fn sorting_swaps(len: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    let mut sources: Vec<usize> = (0..len).collect();
    sources.sort_by(|left, right| compare(*left, *right));
    for index in 0..len {
        // An element that was at a lower index has been swapped away. Follow it to where it is now.
        while sources[index] < index {
            sources[index] = sources[sources[index]];
        }
    }
    sources
}
