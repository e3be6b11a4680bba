//! Chooses which log indexes get a column when the logs are too long to show in full: the tail of the logs, and a few
//! important older indexes, which are *pinned* before it.

use std::collections::BTreeSet;

/// A smaller capacity is rounded up to this number of columns.
const MIN_COLUMNS: u64 = 4;

/// The maximum number of pinned indexes.
const MAX_PINNED: u64 = 2;

/// The visible log indexes.
pub struct Window {
    /// The first index of the visible tail.
    pub first: u64,
    /// The visible indexes before `first`, in ascending order.
    pub pinned: Vec<u64>,
}

impl Window {
    /// Returns a window of `capacity` columns that ends at the index `last`, and pins the `wanted` indexes that would
    /// otherwise be hidden. If there are too many of those, it keeps the highest.
    pub fn of(last: u64, capacity: u64, wanted: &[u64]) -> Window {
        // Reserving a column shortens the tail, which can hide another wanted index. Reserve as few as possible.
        for reserved in 0..MAX_PINNED {
            let window = Window::with_reserved_columns(last, capacity, wanted, reserved);
            if window.pinned.len() as u64 <= reserved {
                return window;
            }
        }
        let mut window = Window::with_reserved_columns(last, capacity, wanted, MAX_PINNED);
        let excess = window.pinned.len().saturating_sub(MAX_PINNED as usize);
        window.pinned.drain(..excess);
        window
    }

    /// Returns a window whose tail leaves room for `reserved` pinned indexes. It may pin more than that.
    fn with_reserved_columns(last: u64, capacity: u64, wanted: &[u64], reserved: u64) -> Window {
        // The tail keeps one column free for the next entry. The first pinned index can use that column, unless the
        // capacity had to be rounded up.
        let taken_from_tail = if capacity < MIN_COLUMNS { reserved } else { reserved.saturating_sub(1) };
        let tail_columns = capacity.max(MIN_COLUMNS) - taken_from_tail;
        // Scroll by a third of the width at a time, because constant movement would be distracting.
        let scroll_step = (tail_columns / 3).max(1);
        let scrolled_out = (last + 1).saturating_sub(tail_columns).next_multiple_of(scroll_step);
        let first = scrolled_out + 1;
        let pinned: BTreeSet<u64> = wanted.iter().copied().filter(|index| *index < first).collect();
        Window { first, pinned: Vec::from_iter(pinned) }
    }

    pub fn shows(&self, index: u64) -> bool {
        index >= self.first || self.pinned.contains(&index)
    }
}
