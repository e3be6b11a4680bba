//! The log, and the client-table that is derived from it.

use super::{OpNumber, ViewNumber};
use crate::persistent_map::PersistentMap;
use crate::persistent_vec::PersistentVec;
use crate::protocol::{ClientId, Command};
use std::sync::Arc;

/// A client's request in the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Entry {
    /// The view in which the request got its op-number. It is recorded for the user interface and the property checks;
    /// the algorithm does not need it.
    pub view: ViewNumber,
    pub command: Command,
}

/// The log of one message, shared by all holders of the message.
pub type Entries = Arc<[Entry]>;

/// The requests by op-number, and the client-table with the last request of each client (Figure 2).
///
/// Both are updated together, so the table always matches the log. The table stores no results: the commit-number shows
/// whether a request has been executed, and the application keeps its result.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Log {
    entries: PersistentVec<Entry>,
    /// Maps a client and a request-number to the op-number. A client's highest key is its most recent request.
    clients: PersistentMap<(ClientId, u32), OpNumber>,
}

impl Log {
    /// Returns the op-number of the last entry, or 0 if the log is empty.
    pub(crate) fn op_number(&self) -> OpNumber {
        self.entries.len() as OpNumber
    }

    /// Returns the entry at `op_number`, if there is one.
    pub fn get(&self, op_number: OpNumber) -> Option<&Entry> {
        self.entries.get(op_number.checked_sub(1)? as usize)
    }

    /// Returns the request-number and the op-number of the client's most recent request.
    pub(crate) fn most_recent(&self, client: ClientId) -> Option<(u32, OpNumber)> {
        let (&(found_client, request_number), &op_number) = self.clients.before(&(client, u32::MAX))?;
        (found_client == client).then_some((request_number, op_number))
    }

    /// Returns the highest client id below `client` that has a request in the log, and its most recent request-number.
    pub(crate) fn last_client_before(&self, client: ClientId) -> Option<(ClientId, u32)> {
        self.clients.before(&(client, 0)).map(|(key, _)| *key)
    }

    /// Adds a request at the end.
    pub fn push(&mut self, entry: Entry) {
        self.entries.push(entry);
        let key = (entry.command.client, entry.command.serial);
        self.clients.entry(key, self.entries.len() as OpNumber);
    }

    /// Removes everything after `last`.
    pub(crate) fn truncate(&mut self, last: OpNumber) {
        for op_number in last + 1..=self.op_number() {
            let Some(entry) = self.get(op_number) else { break };
            let key = (entry.command.client, entry.command.serial);
            if self.clients.get(&key) == Some(&op_number) {
                self.clients.remove(&key);
            }
        }
        self.entries.truncate(last as usize);
    }

    /// Returns the entries after `op_number`.
    pub fn after(&self, op_number: OpNumber) -> Entries {
        self.entries.from(op_number as usize).copied().collect()
    }

    /// Returns the last op-number up to which this log agrees with `other`, whose first entry has op-number
    /// `after + 1`.
    pub(crate) fn common(&self, after: OpNumber, other: &[Entry]) -> OpNumber {
        let numbered = other.iter().zip(after + 1..);
        let matching = numbered.take_while(|(entry, op_number)| self.get(*op_number) == Some(entry));
        after + matching.count() as OpNumber
    }
}
