//! The requests that clients have sent to this node, so that a repeated request is broadcast only once.

use crate::persistent_map::PersistentMap;
use crate::protocol::{ClientId, Command};

/// The highest serial number that each client has sent to this node. A client sends one operation at a time, with
/// increasing numbers, so a number that is not higher belongs to a repeated request. (The client table of
/// Viewstamped Replication relies on this, too: Liskov and Cowling 2012, §4.1.)
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Clients {
    latest: PersistentMap<ClientId, u32>,
}

impl Clients {
    /// Returns whether the request, or a later one of its client, is recorded.
    pub(crate) fn has(&self, command: &Command) -> bool {
        self.latest.get(&command.client).is_some_and(|latest| command.serial <= *latest)
    }

    /// Records the request. Returns whether it is new.
    pub(crate) fn insert(&mut self, command: &Command) -> bool {
        let latest = self.latest.entry(command.client, 0).0;
        let is_new = command.serial > *latest;
        *latest = command.serial.max(*latest);
        is_new
    }
}
