//! Tracks each client operation on a replicated state machine from its request to its reply, for the safety and
//! liveness checks.

use crate::properties::observation::{Operation, Reply};
use consensus_protocols::persistent_map::PersistentMap;
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::{ClientId, Command, NodeId, Value};

/// An operation, identified by its client and serial number. Retries share one record.
#[derive(Clone, Copy, Debug)]
pub(crate) struct OperationRecord {
    pub client: ClientId,
    pub serial: u32,
    /// The value of the command, once a node has received it.
    pub value: Option<Value>,
    /// The node to which the client last sent the request.
    pub last_contacted: NodeId,
    /// The time of the first request, in µs.
    pub at: u64,
    /// What the operation does, if its invocation was observed.
    pub operation: Option<Operation>,
    /// The highest log index of any operation that was acknowledged before this one was invoked.
    pub acknowledged_before: u64,
    /// The first log index at which it was delivered, or 0 if it has none yet.
    pub position: u64,
    /// The reply of the reference state machine at that position.
    pub reply: Option<Reply>,
    /// Whether any node has delivered it, even at an index where another command was delivered first.
    pub delivered: bool,
    /// Whether the client has received an answer.
    pub acknowledged: bool,
    /// Whether the client has stopped retrying.
    pub given_up: bool,
}

impl OperationRecord {
    /// Returns the command, once a node has received it.
    pub(crate) fn command(&self) -> Option<Command> {
        self.value.map(|value| Command { client: self.client, serial: self.serial, value })
    }

    /// Returns whether liveness no longer requires the operation to be delivered.
    pub(crate) fn is_settled(&self) -> bool {
        self.delivered || self.acknowledged || self.given_up
    }
}

/// All operations, in the order in which they began.
#[derive(Clone, Debug, Default)]
pub(crate) struct Operations {
    records: PersistentVec<OperationRecord>,
    /// Maps `(serial, client)` to an id. The serial number comes first, so that recent operations are at the end of the
    /// map, where access is fastest.
    index: PersistentMap<(u32, ClientId), u32>,
}

impl Operations {
    /// Returns the id of an operation, and creates its record if it is new.
    pub(crate) fn get_or_insert(&mut self, client: ClientId, serial: u32) -> u32 {
        if let Some(id) = self.index.get(&(serial, client)) {
            return *id;
        }
        let id = self.len();
        self.index.insert((serial, client), id);
        self.records.push(OperationRecord {
            client,
            serial,
            value: None,
            last_contacted: NodeId(0),
            at: 0,
            operation: None,
            acknowledged_before: 0,
            position: 0,
            reply: None,
            delivered: false,
            acknowledged: false,
            given_up: false,
        });
        id
    }

    /// Records that a client asks `node` for `command` at `at` µs.
    pub(crate) fn request(&mut self, at: u64, node: NodeId, command: Command) {
        let id = self.get_or_insert(command.client, command.serial);
        let record = self.get_mut(id);
        record.last_contacted = node;
        if record.value.is_none() {
            record.value = Some(command.value);
            record.at = at;
        }
    }

    /// Returns the id of the operation that requested `command`, if there is one.
    pub(crate) fn requested(&self, command: Command) -> Option<u32> {
        let id = self.index.get(&(command.serial, command.client)).copied();
        id.filter(|id| self.get(*id).value == Some(command.value))
    }

    /// Returns the operation `id`.
    pub(crate) fn get(&self, id: u32) -> &OperationRecord {
        &self.records[id as usize]
    }

    /// Returns the operation `id` for writing.
    pub(crate) fn get_mut(&mut self, id: u32) -> &mut OperationRecord {
        &mut self.records[id as usize]
    }

    /// Returns the number of operations.
    pub(crate) fn len(&self) -> u32 {
        self.records.len() as u32
    }
}
