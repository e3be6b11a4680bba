//! The replicated log: an optional snapshot of the first entries, and the entries after it.

use super::message::{Entries, Entry};
use super::{Index, Term};
use crate::persistent_vec::PersistentVec;
use crate::protocol::{Membership, NodeSet, SnapshotRef};

/// A log, indexed from 1 (Fig. 2). Clones share all entries but the last ones, so that the disk and checkpoints
/// need little memory.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Log {
    /// The snapshot that replaces the first entries. Its index is lastIncludedIndex.
    snapshot: Option<SnapshotRef>,
    /// lastIncludedIndex, 0 without a snapshot.
    base: Index,
    /// lastIncludedTerm, 0 without a snapshot.
    base_term: Term,
    /// The index of the last entry, or `base`.
    last: Index,
    /// The term at `last`.
    last_term: Term,
    /// The entries at `base + 1 ..= last`.
    entries: PersistentVec<Entry>,
    /// The entries that change the membership.
    changes: Vec<(Index, Membership)>,
    /// The members at `base`, or `None` if they are the initial ones.
    base_members: Option<NodeSet>,
}

impl Log {
    /// Returns the snapshot that replaces the first entries.
    pub fn snapshot(&self) -> Option<SnapshotRef> {
        self.snapshot
    }

    /// Returns lastIncludedIndex, the last index that the snapshot includes; 0 without one.
    pub fn base(&self) -> Index {
        self.base
    }

    /// Returns lastIncludedTerm, the term at [`Log::base`]; 0 without a snapshot.
    pub fn base_term(&self) -> Term {
        self.base_term
    }

    /// Returns the index of the last entry, or 0 if the log has never had one.
    pub fn last_index(&self) -> Index {
        self.last
    }

    /// Returns the term of the last entry, or 0 if the log has never had one.
    pub fn last_term(&self) -> Term {
        self.last_term
    }

    /// Returns the entry at `index`, unless it lies beyond the end or inside the snapshot.
    #[inline]
    pub fn get(&self, index: Index) -> Option<&Entry> {
        self.entries.get((index.checked_sub(self.base + 1)?) as usize)
    }

    /// Returns the term at `index`, or `None` if `index` is before the snapshot's last index or after the end of the
    /// log. Index 0 has term 0.
    #[inline]
    pub fn term_at(&self, index: Index) -> Option<Term> {
        if index == self.last {
            return Some(self.last_term);
        }
        if index == self.base {
            return Some(self.base_term);
        }
        self.get(index).map(|entry| entry.term)
    }

    /// Returns the members after applying all changes up to and including `index` to `initial`. A change counts even
    /// before it is committed (thesis §4.1).
    pub fn members(&self, initial: NodeSet, index: Index) -> NodeSet {
        let applied = self.changes.iter().take_while(|(change_index, _)| *change_index <= index);
        applied.fold(self.base_members.unwrap_or(initial), |members, (_, change)| change.applied_to(members))
    }

    /// Returns the index of the last entry that changes the membership; 0 when there is none after the snapshot.
    pub fn last_change(&self) -> Index {
        self.changes.last().map_or(0, |(index, _)| *index)
    }

    /// Returns the indices of the entries in `from..=to` that change the membership.
    pub(crate) fn changes_within(&self, from: Index, to: Index) -> impl Iterator<Item = Index> {
        self.changes.iter().map(|(index, _)| *index).filter(move |index| (from..=to).contains(index))
    }

    /// Appends one entry.
    #[inline]
    pub fn push(&mut self, entry: Entry) {
        self.entries.push(entry);
        self.last += 1;
        self.last_term = entry.term;
        if let Some(change) = entry.command.value.membership() {
            self.changes.push((self.last, change));
        }
    }

    /// Removes all entries from `from` on. Entries in the snapshot stay.
    pub fn truncate(&mut self, from: Index) {
        if from > self.last {
            return;
        }
        let last = from.saturating_sub(1).max(self.base);
        self.entries.truncate((last - self.base) as usize);
        self.last_term = self.term_at(last).unwrap_or(self.base_term);
        self.last = last;
        self.changes.retain(|(index, _)| *index <= last);
    }

    /// Replaces all entries from `first` on by `entries`.
    #[inline]
    pub fn replace_from(&mut self, first: Index, entries: &[Entry]) {
        if first <= self.last {
            self.truncate(first);
        }
        debug_assert_eq!(self.last + 1, first, "a log has no gap");
        for entry in entries {
            self.push(*entry);
        }
    }

    /// Returns up to `max` entries from `from` on.
    #[inline]
    pub fn slice(&self, from: Index, max: u32) -> Entries {
        if from <= self.base || from > self.last {
            return Entries::None;
        }
        let count = (self.last - from + 1).min(max);
        let entry = |index| *self.get(index).expect("an entry inside the log");
        if count == 1 { Entries::One(entry(from)) } else { Entries::collect((from..from + count).map(entry)) }
    }

    /// Replaces the entries that `snapshot` includes. Later entries stay. `term` and `members` are those at its
    /// index. `members` is `None` if they are still the initial ones.
    pub fn compact(&mut self, snapshot: SnapshotRef, term: Term, members: Option<NodeSet>) {
        let snapshot_index = snapshot.position as Index;
        debug_assert!(self.base <= snapshot_index && snapshot_index <= self.last);
        // Only a few entries remain: those that are not applied yet.
        self.entries = self.entries.from((snapshot_index - self.base) as usize).copied().collect();
        self.snapshot = Some(snapshot);
        self.base = snapshot_index;
        self.base_term = term;
        self.changes.retain(|(index, _)| *index > snapshot_index);
        self.base_members = members;
    }

    /// Installs a leader's snapshot. The entries after it stay only if the log has the snapshot's last entry (Fig. 13).
    pub fn install(&mut self, snapshot: SnapshotRef, term: Term, members: Option<NodeSet>) {
        let snapshot_index = snapshot.position as Index;
        if snapshot_index < self.base || self.term_at(snapshot_index) != Some(term) {
            // The snapshot replaces the whole log.
            *self = Log { base: snapshot_index, last: snapshot_index, last_term: term, ..Log::default() };
        }
        self.compact(snapshot, term, members);
    }

    /// Returns the members to pass to [`Log::compact`] for a snapshot at `index`, or `None` if they have never changed.
    pub(crate) fn members_to_keep(&self, initial: NodeSet, index: Index) -> Option<NodeSet> {
        let changed = self.base_members.is_some() || self.changes.first().is_some_and(|(first, _)| *first <= index);
        changed.then(|| self.members(initial, index))
    }

    /// Returns the first index with the term of the entry at `index`, by binary search: terms never decrease along a
    /// log.
    pub fn first_of_term_at(&self, index: Index) -> Index {
        let Some(term) = self.term_at(index) else { return index };
        let (mut low, mut high) = (self.base, index);
        while low + 1 < high {
            let middle = low + (high - low) / 2;
            if self.term_at(middle) == Some(term) {
                high = middle;
            } else {
                low = middle;
            }
        }
        high
    }

    /// Returns the last index up to `limit` with an entry of `term`, if there is one.
    pub fn last_of_term(&self, term: Term, limit: Index) -> Option<Index> {
        let (mut low, mut high) = (self.base, self.last.min(limit) + 1);
        while low + 1 < high {
            let middle = low + (high - low) / 2;
            if self.term_at(middle).is_some_and(|other| other <= term) {
                low = middle;
            } else {
                high = middle;
            }
        }
        (low > 0 && low <= limit && self.term_at(low) == Some(term)).then_some(low)
    }
}
