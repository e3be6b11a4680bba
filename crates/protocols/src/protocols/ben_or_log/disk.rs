//! The disk of a node: its log, and its steps of the open epoch.

use super::Step;
use crate::persistent_vec::PersistentVec;
use crate::protocol::{LogEntry, Stable};

/// What survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// The last epoch that is decided, and the log after it.
    pub(super) decided: u64,
    pub(super) log: PersistentVec<LogEntry>,
    pub(super) sent: Vec<Step>,
}

/// One write.
#[derive(Clone, Debug)]
pub enum Write {
    /// The node takes a step. After a restart, it must not take the same step with other votes.
    Step(Step),
    /// The epochs up to this one are decided, and have added these entries.
    Decided(u64, Vec<LogEntry>),
}

impl Stable for Disk {
    type Write = Write;

    fn apply(&mut self, write: &Write) {
        match write {
            Write::Step(step) => self.sent.push(step.clone()),
            Write::Decided(epoch, entries) => {
                self.decided = *epoch;
                entries.iter().for_each(|entry| self.log.push(*entry));
                self.sent.clear();
            }
        }
    }
}
