//! Chooses the log indexes that get a column of labelled tiles: the newest ones, and a few *pinned* older ones. All
//! other entries are drawn as stripes, which [`super::overview`] describes.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

/// A smaller capacity is rounded up to this number of columns.
pub(crate) const MIN_CAPACITY: u64 = 3;
/// The number of tiles that a long log keeps beside two columns of stripes, unless a third of its capacity is more.
const MIN_TILES: RangeInclusive<u64> = 3..=4;
/// The number of stripes that fit into a column at their preferred width.
pub const STRIPES_PER_COLUMN: u64 = 6;

/// Returns the number of entries for which a log of this length reserves space. It grows in steps, so that the log
/// visibly gets longer between two changes of scale.
pub(crate) fn reserved_length(length: u64) -> u64 {
    let mut reserved = 8;
    while reserved <= length {
        reserved += reserved / 2;
    }
    reserved
}

/// Returns the number of tiles for a log of `length` entries in a space of `capacity` columns. The tiles give way to
/// stripes as the log grows. One column always stays free, for the next entry or for stripes.
pub(crate) fn tile_count(length: u64, capacity: u64) -> u64 {
    if length < capacity {
        return length;
    }
    let beside_stripes = (STRIPES_PER_COLUMN * capacity).saturating_sub(reserved_length(length));
    let fitting = beside_stripes / (STRIPES_PER_COLUMN - 1);
    let min_tiles = capacity.saturating_sub(2).clamp(*MIN_TILES.start(), *MIN_TILES.end());
    fitting.max(min_tiles).max(capacity / 3).min(capacity - 1)
}

/// Returns up to `count` indexes in ascending order: the last one of `tail`, then the `pinned` ones in their order, and
/// then the newest of the rest.
pub(crate) fn select(tail: RangeInclusive<u64>, count: u64, pinned: &[u64]) -> Vec<u64> {
    let mut newest = tail.rev();
    let mut selected = BTreeSet::new();
    for index in newest.next().into_iter().chain(pinned.iter().copied()).chain(newest) {
        if selected.len() as u64 == count {
            break;
        }
        selected.insert(index);
    }
    Vec::from_iter(selected)
}
