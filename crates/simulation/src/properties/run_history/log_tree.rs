//! The logs of all nodes as one tree.
//!
//! A log is a path from the root: the parent of an entry is the entry before it, and two logs share their path as far
//! as they are equal. So a log is one number, that of its last entry, and two logs are equal up to an index exactly if
//! they have the same entry there. The log of a leader at its election can be kept at no cost. Entries are never
//! removed. Each has a second, longer edge (the skew-binary jump pointer of Myers 1983), by which the entry at any
//! index is found in O(log n).

use crate::properties::history::{Entry, Log};
use consensus_protocols::persistent_map::PersistentMap;
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::Command;

/// The absence of an entry.
const NONE: u32 = u32::MAX;

/// The root: the empty log.
pub const ROOT: EntryId = EntryId(0);

/// An entry together with all entries before it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct EntryId(u32);

/// One entry.
#[derive(Clone, Copy, Debug)]
pub struct TreeEntry {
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
pub struct LogTree {
    entries: PersistentVec<TreeEntry>,
    /// The newest entry of each position and epoch.
    index: PersistentMap<(u32, u64), u32>,
}

impl LogTree {
    /// Creates the tree of empty logs.
    pub fn new() -> Self {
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
    pub fn entry(&self, id: EntryId) -> &TreeEntry {
        &self.entries[id.0 as usize]
    }

    /// Returns the entry before `id`.
    pub fn parent(&self, id: EntryId) -> EntryId {
        EntryId(self.entry(id).parent)
    }

    /// Returns the entries after position `known` on the path to `last`, in their order.
    #[inline]
    pub fn after(&self, last: EntryId, known: u64) -> Vec<EntryId> {
        let mut entries = Vec::with_capacity(u64::from(self.entry(last).position).saturating_sub(known) as usize);
        let mut id = last;
        while u64::from(self.entry(id).position) > known {
            entries.push(id);
            id = self.parent(id);
        }
        entries.reverse();
        entries
    }

    /// Returns the entry of `epoch` and `command` after `parent`, which is added if it is new. This takes O(1), as few
    /// different entries ever follow the same one.
    pub fn child(&mut self, parent: EntryId, epoch: u64, command: Command) -> EntryId {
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
        let (position, jump, sibling) = {
            let above = self.entry(parent);
            let jump = self.entry(EntryId(above.jump));
            let far = self.entry(EntryId(jump.jump)).position;
            let even = above.position - jump.position == jump.position - far;
            (above.position + 1, if even { jump.jump } else { parent.0 }, above.first_child)
        };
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

    /// Returns the entry at `position` on the path to `id`, or `id` itself if it stands before `position`.
    #[inline]
    pub fn at(&self, id: EntryId, position: u64) -> EntryId {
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
    pub fn has(&self, last: EntryId, id: EntryId) -> bool {
        let position = self.entry(id).position;
        self.entry(last).position >= position && self.at(last, u64::from(position)) == id
    }

    /// Returns the other entries of the same position and epoch.
    pub fn rivals(&self, id: EntryId) -> impl Iterator<Item = EntryId> {
        let entry = self.entry(id);
        let newest = self.index.get(&(entry.position, entry.epoch)).copied();
        std::iter::successors(newest, |next| Some(self.entry(EntryId(*next)).next_rival).filter(|n| *n != NONE))
            .map(EntryId)
            .filter(move |other| *other != id)
    }

    /// Returns the log that ends with `id`.
    pub fn log(&self, id: EntryId) -> TreeLog<'_> {
        TreeLog { tree: self, id }
    }
}

/// A log in the tree.
#[derive(Clone, Copy, Debug)]
pub struct TreeLog<'a> {
    tree: &'a LogTree,
    /// Its last entry.
    pub id: EntryId,
}

impl TreeLog<'_> {
    /// Returns all entries.
    pub fn entries(self) -> Vec<Entry> {
        (1..=self.last()).filter_map(|position| self.entry(position)).collect()
    }
}

impl Log for TreeLog<'_> {
    fn last(self) -> u64 {
        self.tree.entry(self.id).position.into()
    }

    fn entry(self, position: u64) -> Option<Entry> {
        let entry = self.tree.entry(self.tree.at(self.id, position));
        (position > 0 && u64::from(entry.position) == position).then_some((entry.epoch, entry.command))
    }

    fn up_to(self, position: u64) -> Self {
        TreeLog { id: self.tree.at(self.id, position), ..self }
    }

    /// An entry stands for all entries before it, so that bisection finds the position.
    fn first_missing(self, other: Self) -> Option<u64> {
        if self.tree.has(self.id, other.id) {
            return None;
        }
        let (mut common, mut missing) = (0, other.last());
        while missing - common > 1 {
            let middle = common + (missing - common) / 2;
            if self.tree.has(self.id, self.tree.at(other.id, middle)) { common = middle } else { missing = middle }
        }
        Some(missing)
    }
}
