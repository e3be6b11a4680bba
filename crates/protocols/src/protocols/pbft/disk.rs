//! The disk of a replica: its view, what it has executed, and what it has said about later numbers.

use super::message::Reports;
use crate::persistent_vec::PersistentVec;
use crate::protocol::{Command, LogEntry, Stable};
use std::collections::BTreeMap;

/// What survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    pub(super) view: u64,
    /// Whether the replica has left the earlier views, and waits for this one to begin.
    pub(super) changing: bool,
    /// The reports with which this view has begun. View 0 has none.
    pub(super) new_view: Option<Reports>,
    /// The executed commands.
    pub(super) log: PersistentVec<LogEntry>,
    /// By sequence number above the executed ones: the command that it has accepted in this view. It is empty during a
    /// view change.
    pub(super) accepted: BTreeMap<u64, Command>,
    /// By such a number: the last view in which it was prepared, and for which command. In this view, that is the
    /// accepted command.
    pub(super) prepared: BTreeMap<u64, (u64, Command)>,
    /// Whether this disk replaces a lost one.
    pub(super) is_replacement: bool,
}

/// One write.
#[derive(Clone, Debug)]
pub enum Write {
    /// It accepts a command for a sequence number.
    Accept(u64, Command),
    /// It is prepared for a sequence number and a command.
    Prepare(u64, Command),
    /// It executes the next command.
    Execute(LogEntry),
    /// It leaves for a view.
    Leave(u64),
    /// A view begins with these reports, and it accepts these commands for their numbers.
    Begin(u64, Reports, BTreeMap<u64, Command>),
}

impl Stable for Disk {
    type Write = Write;

    fn lost() -> Disk {
        Disk { is_replacement: true, ..Disk::default() }
    }

    fn apply(&mut self, write: &Write) {
        match write {
            Write::Accept(number, command) => _ = self.accepted.insert(*number, *command),
            Write::Prepare(number, command) => _ = self.prepared.insert(*number, (self.view, *command)),
            Write::Execute(entry) => {
                self.log.push(*entry);
                self.accepted.remove(&(self.log.len() as u64));
                self.prepared.remove(&(self.log.len() as u64));
            }
            Write::Leave(view) => {
                (self.view, self.changing, self.new_view) = (*view, true, None);
                self.accepted.clear();
            }
            Write::Begin(view, reports, accepted) => {
                (self.view, self.changing, self.new_view) = (*view, false, Some(reports.clone()));
                self.accepted.clone_from(accepted);
            }
        }
    }
}
