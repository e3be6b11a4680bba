//! The log: the accepted proposal of each slot. A snapshot may replace the first slots.

use super::message::Entry;
use super::{Ballot, Proposal, Slot};
use crate::persistent_vec::PersistentVec;
use crate::protocol::{Command, SnapshotRef};

/// The placeholder for a slot without a proposal.
const EMPTY: Proposal = Proposal { ballot: Ballot::NONE, command: Command::NOOP };

/// The slots, numbered from 1. Cloning is cheap, because clones share the memory of all but the last slots.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Log {
    snapshot: Option<SnapshotRef>,
    /// The slots after the snapshot.
    slots: PersistentVec<Proposal>,
}

impl Log {
    /// Returns the snapshot that replaces the first slots.
    pub fn snapshot(&self) -> Option<SnapshotRef> {
        self.snapshot
    }

    /// Returns the last slot that the snapshot includes, or 0 if there is no snapshot.
    pub fn base(&self) -> Slot {
        self.snapshot.map_or(0, |snapshot| snapshot.position)
    }

    /// Returns the last slot with a proposal, or [`Log::base`] if there is none.
    pub fn last(&self) -> Slot {
        self.base() + self.slots.len() as Slot
    }

    /// Returns the proposal in `slot`, or `None` if the slot is empty or compacted.
    pub fn get(&self, slot: Slot) -> Option<Proposal> {
        let index = slot.checked_sub(self.base() + 1)?;
        self.slots.get(index as usize).copied().filter(|proposal| proposal.ballot > Ballot::NONE)
    }

    /// Puts a proposal in its slot. Earlier slots may be empty. Does nothing if the snapshot includes the slot.
    pub fn set(&mut self, entry: Entry) {
        let Some(index) = entry.slot.checked_sub(self.base() + 1) else { return };
        while self.slots.len() <= index as usize {
            self.slots.push(EMPTY);
        }
        self.slots[index as usize] = entry.proposal;
    }

    /// Returns the proposals in the slots `first..=last`, skipping empty and compacted slots.
    pub fn entries(&self, first: Slot, last: Slot) -> Vec<Entry> {
        let slots = first.max(self.base() + 1)..=last.min(self.last());
        slots.filter_map(|slot| Some(Entry { slot, proposal: self.get(slot)? })).collect()
    }

    /// Replaces the slots that `snapshot` includes. Later slots stay, because slots do not depend on each other.
    pub(crate) fn compact(&mut self, snapshot: SnapshotRef) {
        let included = snapshot.position.saturating_sub(self.base()) as usize;
        self.slots = self.slots.from(included).copied().collect();
        self.snapshot = Some(snapshot);
    }
}
