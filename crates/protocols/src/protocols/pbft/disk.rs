//! The disk of a replica: its view, its executed commands, and its votes on later sequence numbers.

use super::message::Reports;
use crate::persistent_vec::PersistentVec;
use crate::protocol::{Command, LogEntry, Stable};
use std::collections::BTreeMap;

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    pub(super) view: u64,
    /// Whether a view change is in progress: the replica has left all earlier views, and waits for `view` to begin.
    pub(super) changing: bool,
    /// The reports from this view's `NEW-VIEW` message. `None` in view 0 and during a view change.
    pub(super) new_view: Option<Reports>,
    /// The executed commands.
    pub(super) log: PersistentVec<LogEntry>,
    /// For each unexecuted sequence number, the command accepted in this view. Empty during a view change.
    pub(super) accepted: BTreeMap<u64, Command>,
    /// For each unexecuted sequence number, the last view in which the replica was prepared, and the command. If that
    /// is the current view, the command equals the one in `accepted`.
    pub(super) prepared: BTreeMap<u64, (u64, Command)>,
    /// Whether this disk replaces a lost one.
    pub(super) is_replacement: bool,
}

/// An atomic write to the disk.
#[derive(Clone, Debug)]
pub enum Write {
    /// Accepts a command for a sequence number.
    Accept(u64, Command),
    /// Records that the replica is prepared for a sequence number and a command.
    Prepare(u64, Command),
    /// Appends the next executed command to the log.
    Execute(LogEntry),
    /// Starts a view change to the given view.
    Leave(u64),
    /// Enters a view, with the reports of its `NEW-VIEW` and the commands that it carries over, by sequence number.
    Begin(u64, Reports, BTreeMap<u64, Command>),
}

impl Stable for Disk {
    type Write = Write;

    fn lost() -> Disk {
        Disk { is_replacement: true, ..Disk::default() }
    }

    fn apply(&mut self, write: &Write) {
        match write {
            Write::Accept(number, command) => {
                self.accepted.insert(*number, *command);
            }
            Write::Prepare(number, command) => {
                self.prepared.insert(*number, (self.view, *command));
            }
            Write::Execute(entry) => {
                self.log.push(*entry);
                let number = self.log.len() as u64;
                self.accepted.remove(&number);
                self.prepared.remove(&number);
            }
            Write::Leave(view) => {
                self.view = *view;
                self.changing = true;
                self.new_view = None;
                self.accepted.clear();
            }
            Write::Begin(view, reports, accepted) => {
                self.view = *view;
                self.changing = false;
                self.new_view = Some(reports.clone());
                self.accepted.clone_from(accepted);
            }
        }
    }
}
