//! Log Matching: "if two logs contain an entry with the same index and term, then the logs are identical in all entries
//! up through the given index" (Raft, Figure 3 and §5.3).

use crate::properties::history::Log;

/// Returns the first index at which two logs differ, up to index `position`, if their entries at `position` have the
/// same epoch (term).
pub fn violation<L: Log>(one: L, other: L, position: u64) -> Option<u64> {
    let (one_epoch, _) = one.entry(position)?;
    let (other_epoch, _) = other.entry(position)?;
    if one_epoch != other_epoch {
        return None;
    }
    one.up_to(position).first_missing(other.up_to(position))
}
