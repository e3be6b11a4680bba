//! The disk of a node: its acceptor's record for all slots, and the chosen slots that it knows.

use super::log::Log;
use super::message::Entry;
use super::{Ballot, Slot};
use crate::protocol::{SnapshotRef, Stable};

/// The data that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The highest ballot that the acceptor has promised (§2.2), one for all slots. The
    /// node's own ballots and acceptances raise it, too. `maxBal` in Paxos.tla, `ballot_num` in PMMC Figure 4.
    pub promised: Ballot,
    /// For each slot, the proposal that the node has accepted or learned last.
    pub log: Log,
    /// The slots up to this one were known to be chosen at the last write.
    pub chosen: Slot,
    /// Whether this disk replaces a lost one. The node then no longer knows its promises and acceptances.
    pub lost: bool,
}

/// An atomic write to the disk.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Write {
    /// The promised ballot, which every write includes.
    pub(crate) promised: Ballot,
    /// The last slot of the chosen prefix. Every write includes it, but a change of it alone causes no write.
    pub(crate) chosen: Slot,
    pub(crate) change: Change,
}

/// A change of the log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Change {
    /// No change.
    Keep,
    /// The node has accepted a proposal.
    Accept(Entry),
    /// Chosen commands, learned from another node.
    Learn(Vec<Entry>),
    /// A snapshot, the node's own or another node's, replaces the slots that it includes.
    Snapshot(SnapshotRef),
}

impl Stable for Disk {
    type Write = Write;

    fn apply(&mut self, write: &Write) {
        self.promised = write.promised;
        self.chosen = write.chosen;
        match &write.change {
            Change::Keep => {}
            Change::Accept(entry) => self.log.set(*entry),
            Change::Learn(entries) => entries.iter().for_each(|entry| self.log.set(*entry)),
            Change::Snapshot(snapshot) => self.log.compact(*snapshot),
        }
    }

    fn lost() -> Self {
        Disk { lost: true, ..Disk::default() }
    }
}
