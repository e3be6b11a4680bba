//! Primary integrity: "if a primary ρe broadcasts ⟨v, z⟩ and some process delivers ⟨v', z'⟩ such that ⟨v', z'⟩ has been
//! broadcast by ρe', e' ≺ e, then ρe must deliver ⟨v', z'⟩ before it broadcasts ⟨v, z⟩" (Zab, §III).
//!
//! In other words, a primary (leader) must catch up on earlier epochs before it broadcasts. A violation can appear at
//! either of two events: a primary's first broadcast, or the delivery of a transaction that a later primary had not
//! delivered when it first broadcast.

use crate::properties::history::{Entry, Log, PrimaryHistory};

/// Checks the first broadcast of the primary of `epoch`, which has delivered the log `delivered`. Returns the last
/// committed transaction of the earlier epochs if the primary lacks it.
pub fn violation_by_broadcast<'a, H: PrimaryHistory>(
    history: &'a H,
    epoch: u64,
    delivered: H::Log<'a>,
) -> Option<Entry> {
    let earlier = history.committed_of_epochs_before(epoch);
    let last = earlier.entry(earlier.last())?;
    (!delivered.has_last_of(earlier)).then_some(last)
}

/// Checks the delivery of the last transaction of `log`. Returns the epoch of a later primary that had not delivered it
/// before its first broadcast.
pub fn violation_by_delivery<'a, H: PrimaryHistory>(history: &'a H, log: H::Log<'a>) -> Option<u64> {
    let (epoch, _) = log.entry(log.last())?;
    let mut later = history.primaries_after(epoch).peekable();
    // Without a later primary, there is nothing to compare.
    later.peek()?;
    // If all of `log` was already committed, it was checked at that time.
    history.committed(log.last()).first_missing(log)?;
    later.find(|(_, delivered)| !delivered.has_last_of(log)).map(|(later, _)| later)
}
