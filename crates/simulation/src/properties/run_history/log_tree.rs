//! Stores all past and present logs of all nodes as one prefix tree, so that logs are cheap to keep and to compare.
//!
//! A log is a path from the root, identified by the id of its last entry. Two logs are equal up to an index exactly if
//! they have the same id there. Entries are never removed, so an old log, such as a leader's log at its election, stays
//! available at no cost. Each entry also has a skew-binary jump pointer (Myers 1983), which finds the entry at any
//! index in O(log n).
//!
//! A *position* is a log index, and an *epoch* is a term. Distinct entries with the same position and epoch are
//! *rivals*: two logs that hold rivals violate Log Matching.

use crate::properties::history::{Entry, Log};
use consensus_protocols::persistent_map::PersistentMap;
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::Command;

/// The absence of an entry.
const NONE: u32 = u32::MAX;

/// The root: the empty log.
pub(crate) const ROOT: EntryId = EntryId(0);

/// An entry together with all entries before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct EntryId(u32);

/// A log entry with its links in the tree.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TreeEntry {
    pub epoch: u64,
    pub command: Command,
    /// Its position in the log, from 1.
    pub position: u32,
    parent: u32,
    jump: u32,
    first_child: u32,
    next_sibling: u32,
    /// The next entry of the same position and epoch.
    next_rival: u32,
    /// Whether another entry has the same position and epoch.
    pub has_rivals: bool,
}

/// All entries that any log has ever held.
#[derive(Clone, Debug)]
pub(crate) struct LogTree {
    entries: PersistentVec<TreeEntry>,
    /// The newest entry of each position and epoch.
    index: PersistentMap<(u32, u64), u32>,
}

impl LogTree {
    /// Creates the tree of empty logs.
    pub(crate) fn new() -> Self {
        let root = TreeEntry {
            epoch: 0,
            command: Command::NOOP,
            position: 0,
            parent: 0,
            jump: 0,
            first_child: NONE,
            next_sibling: NONE,
            next_rival: NONE,
            has_rivals: false,
        };
        let mut entries = PersistentVec::default();
        entries.push(root);
        LogTree { entries, index: PersistentMap::default() }
    }

    /// Returns the entry `id`.
    #[inline]
    pub(crate) fn entry(&self, id: EntryId) -> &TreeEntry {
        &self.entries[id.0 as usize]
    }

    /// Returns the entry before `id`.
    pub(crate) fn parent(&self, id: EntryId) -> EntryId {
        EntryId(self.entry(id).parent)
    }

    /// Returns the entries after position `position` on the path to `last`, in their order.
    #[inline]
    pub(crate) fn entries_after(&self, last: EntryId, position: u64) -> Vec<EntryId> {
        let mut entries = Vec::with_capacity(u64::from(self.entry(last).position).saturating_sub(position) as usize);
        let mut id = last;
        while u64::from(self.entry(id).position) > position {
            entries.push(id);
            id = self.parent(id);
        }
        entries.reverse();
        entries
    }

    /// Returns the entry of `epoch` and `command` after `parent`, which is added if it is new. This takes O(1), as few
    /// different entries ever follow the same one.
    pub(crate) fn child(&mut self, parent: EntryId, epoch: u64, command: Command) -> EntryId {
        let mut next = self.entry(parent).first_child;
        while next != NONE {
            let entry = self.entry(EntryId(next));
            if entry.epoch == epoch && entry.command == command {
                return EntryId(next);
            }
            next = entry.next_sibling;
        }
        self.create(parent, epoch, command)
    }

    fn create(&mut self, parent: EntryId, epoch: u64, command: Command) -> EntryId {
        let id = self.entries.len() as u32;
        let position = self.entry(parent).position + 1;
        let sibling = self.entry(parent).first_child;
        let jump = self.jump_for_child(parent);
        let rival = self.index.insert((position, epoch), id);
        self.entries.push(TreeEntry {
            epoch,
            command,
            position,
            parent: parent.0,
            jump,
            first_child: NONE,
            next_sibling: sibling,
            next_rival: rival.unwrap_or(NONE),
            has_rivals: rival.is_some(),
        });
        self.entries[parent.0 as usize].first_child = id;
        if let Some(rival) = rival {
            self.entries[rival as usize].has_rivals = true;
        }
        EntryId(id)
    }

    /// Returns the jump pointer for a new child of `parent`. If the next two jumps from `parent` are equally long, the
    /// child skips both. Otherwise it points to `parent`.
    fn jump_for_child(&self, parent: EntryId) -> u32 {
        let start = self.entry(parent);
        let first = self.entry(EntryId(start.jump));
        let second = self.entry(EntryId(first.jump));
        let equally_long = start.position - first.position == first.position - second.position;
        if equally_long { first.jump } else { parent.0 }
    }

    /// Returns the entry at `position` on the path to `id`, or `id` itself if that path is shorter.
    #[inline]
    pub(crate) fn ancestor_at(&self, id: EntryId, position: u64) -> EntryId {
        let mut id = id;
        loop {
            let entry = self.entry(id);
            if u64::from(entry.position) <= position {
                return id;
            }
            let jump = EntryId(entry.jump);
            id = if u64::from(self.entry(jump).position) >= position { jump } else { EntryId(entry.parent) };
        }
    }

    /// Returns whether the log that ends with `last` has the entry `id`.
    pub(crate) fn contains(&self, last: EntryId, id: EntryId) -> bool {
        let position = self.entry(id).position;
        self.entry(last).position >= position && self.ancestor_at(last, u64::from(position)) == id
    }

    /// Returns the other entries of the same position and epoch.
    pub(crate) fn rivals(&self, id: EntryId) -> impl Iterator<Item = EntryId> {
        let entry = self.entry(id);
        let newest = self.index.get(&(entry.position, entry.epoch)).copied();
        std::iter::successors(newest, |next| Some(self.entry(EntryId(*next)).next_rival).filter(|rival| *rival != NONE))
            .map(EntryId)
            .filter(move |other| *other != id)
    }

    /// Returns the log that ends with `id`.
    pub(crate) fn log(&self, id: EntryId) -> TreeLog<'_> {
        TreeLog { tree: self, id }
    }
}

/// A log in the tree.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TreeLog<'a> {
    tree: &'a LogTree,
    /// Its last entry.
    pub id: EntryId,
}

impl TreeLog<'_> {
    /// Returns all entries.
    pub(crate) fn entries(self) -> Vec<Entry> {
        (1..=self.last()).filter_map(|position| self.entry(position)).collect()
    }
}

impl Log for TreeLog<'_> {
    fn last(self) -> u64 {
        self.tree.entry(self.id).position.into()
    }

    fn entry(self, position: u64) -> Option<Entry> {
        let entry = self.tree.entry(self.tree.ancestor_at(self.id, position));
        (position > 0 && u64::from(entry.position) == position).then_some((entry.epoch, entry.command))
    }

    fn up_to(self, position: u64) -> Self {
        TreeLog { id: self.tree.ancestor_at(self.id, position), ..self }
    }

    /// Uses binary search, since logs that share an entry also share all entries before it.
    fn first_missing(self, other: Self) -> Option<u64> {
        if self.tree.contains(self.id, other.id) {
            return None;
        }
        let (mut common, mut missing) = (0, other.last());
        while missing - common > 1 {
            let middle = common + (missing - common) / 2;
            if self.tree.contains(self.id, self.tree.ancestor_at(other.id, middle)) {
                common = middle
            } else {
                missing = middle
            }
        }
        Some(missing)
    }
}
