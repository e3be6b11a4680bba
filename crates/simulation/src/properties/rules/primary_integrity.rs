//! Primary integrity: "if a primary ρe broadcasts ⟨v, z⟩ and some process delivers ⟨v', z'⟩ such that ⟨v', z'⟩ has been
//! broadcast by ρe', e' ≺ e, then ρe must deliver ⟨v', z'⟩ before it broadcasts ⟨v, z⟩" (Zab, §III).
//!
//! Either event may come last: the first broadcast of a primary that has not delivered the transaction, or the delivery
//! of a transaction that a later primary had not delivered when it first broadcast.

use crate::properties::history::{Entry, Log, PrimaryHistory};

/// Returns a transaction of an earlier epoch that the primary of `epoch` must deliver before it broadcasts; `delivered`
/// is what it has delivered.
pub fn violation_by_broadcast<'a, H: PrimaryHistory>(
    history: &'a H,
    epoch: u64,
    delivered: H::Log<'a>,
) -> Option<Entry> {
    let earlier = history.committed_of_epochs_before(epoch);
    let last = earlier.entry(earlier.last())?;
    (!delivered.has_last_of(earlier)).then_some(last)
}

/// Returns the epoch of a later primary that had not delivered the last transaction of `log` when it first broadcast. A
/// transaction that was committed before has been compared before.
pub fn violation_by_delivery<'a, H: PrimaryHistory>(history: &'a H, log: H::Log<'a>) -> Option<u64> {
    let (epoch, _) = log.entry(log.last())?;
    let mut later = history.primaries_after(epoch).peekable();
    later.peek()?;
    history.committed(log.last()).first_missing(log)?;
    later.find(|(_, delivered)| !delivered.has_last_of(log)).map(|(later, _)| later)
}
