//! The disk of a node: its log, and its steps of the current epoch.

use super::Step;
use crate::persistent_vec::PersistentVec;
use crate::protocol::{LogEntry, Stable};

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The last decided epoch.
    pub(super) decided: u64,
    /// The entries of all decided epochs.
    pub(super) log: PersistentVec<LogEntry>,
    /// The steps that the node has sent in the current epoch.
    pub(super) sent: Vec<Step>,
}

/// An atomic write to the disk.
#[derive(Clone, Debug)]
pub enum Write {
    /// Stores a step before it is sent, so that a restarted node cannot send the same step with different votes.
    Step(Step),
    /// Marks all epochs up to the given one as decided, and appends their new entries.
    Decided(u64, Vec<LogEntry>),
}

impl Stable for Disk {
    type Write = Write;

    fn apply(&mut self, write: &Write) {
        match write {
            Write::Step(step) => self.sent.push(step.clone()),
            Write::Decided(epoch, entries) => {
                self.decided = *epoch;
                for entry in entries {
                    self.log.push(*entry);
                }
                self.sent.clear();
            }
        }
    }
}
