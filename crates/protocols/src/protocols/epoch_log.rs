//! The log of a protocol that decides a set of commands in each epoch, and appends those that are new.

use super::dissemination::Clients;
use crate::persistent_vec::PersistentVec;
use crate::protocol::{Command, Context, LogEntry, NodeSummary, Protocol, Value, braced};

/// The delivered commands, without duplicates.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct EpochLog {
    entries: PersistentVec<LogEntry>,
    clients: Clients,
}

impl EpochLog {
    pub(super) fn len(&self) -> u64 {
        self.entries.len() as u64
    }

    /// Returns whether `command` is delivered.
    pub(super) fn has(&self, command: &Command) -> bool {
        self.clients.has(command)
    }

    pub(super) fn entry(&self, index: u64) -> Option<LogEntry> {
        let offset = usize::try_from(index.checked_sub(1)?).ok()?;
        self.entries.get(offset).copied()
    }

    /// Returns the entries after `index`.
    pub(super) fn after(&self, index: u64) -> impl Iterator<Item = LogEntry> {
        self.entries.from(index.min(self.len()) as usize).copied()
    }

    /// Appends and delivers a command, unless it is delivered already.
    pub(super) fn deliver<P: Protocol>(&mut self, entry: LogEntry, ctx: &mut Context<P>) {
        if self.clients.insert(&entry.command) {
            self.entries.push(entry);
            ctx.deliver(self.len(), entry.command);
        }
    }

    /// Returns the node's summary. There is no leader, and the whole log is committed.
    pub(super) fn summary(&self, role: &'static str, epoch: u64) -> NodeSummary {
        NodeSummary { role, leads: false, epoch, first: 1, last: self.len(), committed: self.len(), leader: None }
    }

    /// Returns the log as the inspector shows it.
    pub(super) fn text(&self) -> String {
        match self.len() {
            0 => "[]".to_owned(),
            1 => "1 command".to_owned(),
            length => format!("{length} commands"),
        }
    }
}

/// Returns the values of the commands as a set: "{a, b}".
pub(super) fn set<'a>(commands: impl IntoIterator<Item = &'a Command>, value: &dyn Fn(Value) -> String) -> String {
    braced(commands.into_iter().map(|command| value(command.value)))
}
