//! Chooses the indexes that have a column when the logs are too long to show whole.

use std::collections::BTreeSet;

/// The fewest columns that are worth showing.
const MIN_COLUMNS: u64 = 4;

/// The most earlier indexes that stay in sight.
const MAX_PINNED: u64 = 2;

/// The end of the logs, and the earlier indexes that stay in sight.
pub struct Window {
    /// The first of the recent indexes.
    pub first: u64,
    pub pinned: Vec<u64>,
}

impl Window {
    /// Returns the window that pins those of `wanted` that would be out of sight, as far as `capacity` allows. `last` is the end
    /// of the longest log.
    pub fn of(last: u64, capacity: u64, wanted: &[u64]) -> Window {
        let with_room_for = |pins: u64| {
            // One column stays free for the next command, or for the first of the earlier indexes.
            let capacity =
                capacity.max(MIN_COLUMNS) - pins.saturating_sub(1) - u64::from(pins > 0 && capacity < MIN_COLUMNS);
            // Full logs move by a third of their length at once. Smaller steps would be restless.
            let first = (last + 1).saturating_sub(capacity).next_multiple_of((capacity / 3).max(1)) + 1;
            let pinned: BTreeSet<u64> = wanted.iter().copied().filter(|index| *index < first).collect();
            Window { first, pinned: Vec::from_iter(pinned) }
        };
        for pins in 0..MAX_PINNED {
            let window = with_room_for(pins);
            if window.pinned.len() as u64 <= pins {
                return window;
            }
        }
        let mut window = with_room_for(MAX_PINNED);
        window.pinned.drain(..window.pinned.len().saturating_sub(MAX_PINNED as usize));
        window
    }

    pub fn shows(&self, index: u64) -> bool {
        index >= self.first || self.pinned.contains(&index)
    }
}
