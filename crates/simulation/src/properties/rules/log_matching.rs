//! Log Matching: "if two logs contain an entry with the same index and term, then the logs are identical in all entries
//! up through the given index" (Raft, Figure 3 and §5.3).

use crate::properties::history::Log;

/// Returns the first position at which two logs differ although their entries at `position` are of the same epoch.
pub fn violation<L: Log>(one: L, other: L, position: u64) -> Option<u64> {
    let ((one_epoch, _), (other_epoch, _)) = (one.entry(position)?, other.entry(position)?);
    let same_epoch = one_epoch == other_epoch;
    same_epoch.then(|| one.up_to(position).first_missing(other.up_to(position))).flatten()
}
