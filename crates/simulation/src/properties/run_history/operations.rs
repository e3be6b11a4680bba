//! The operations of clients on a replicated state machine.

use crate::properties::observation::{Operation, Reply};
use consensus_protocols::persistent_map::PersistentMap;
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::{ClientId, Command, NodeId, Value};

/// One operation, named by client and serial number, however often the client retried it.
#[derive(Clone, Copy, Debug)]
pub struct OperationRecord {
    pub client: ClientId,
    pub serial: u32,
    /// The value of the command, once a node has received it.
    pub value: Option<Value>,
    /// The node that the client asked last.
    pub asked: NodeId,
    /// When a node was asked first, in µs.
    pub at: u64,
    /// What it does, if the client's side is observed.
    pub operation: Option<Operation>,
    /// The highest position of an operation that was acknowledged before this one began.
    pub floor: u64,
    /// Its first position in the order; 0 while it has none.
    pub position: u64,
    /// The reply of the reference state machine at that position.
    pub reply: Option<Reply>,
    /// Whether a node has delivered it, be it at a position that the order has given to another command.
    pub delivered: bool,
    /// Whether the client has received an answer.
    pub acknowledged: bool,
    /// Whether the client has stopped asking.
    pub given_up: bool,
}

impl OperationRecord {
    /// Returns the command, once a node has received it.
    pub fn command(&self) -> Option<Command> {
        self.value.map(|value| Command { client: self.client, serial: self.serial, value })
    }
}

/// All operations, in the order in which they began.
#[derive(Clone, Debug, Default)]
pub struct Operations {
    records: PersistentVec<OperationRecord>,
    /// By serial number first: then recent operations lie together at the end, where the map is fastest.
    index: PersistentMap<(u32, ClientId), u32>,
}

impl Operations {
    /// Returns the number of the operation, which is added if it is new.
    pub fn open(&mut self, client: ClientId, serial: u32) -> u32 {
        if let Some(id) = self.index.get(&(serial, client)) {
            return *id;
        }
        let id = self.len();
        self.index.insert((serial, client), id);
        self.records.push(OperationRecord {
            client,
            serial,
            value: None,
            asked: NodeId(0),
            at: 0,
            operation: None,
            floor: 0,
            position: 0,
            reply: None,
            delivered: false,
            acknowledged: false,
            given_up: false,
        });
        id
    }

    /// Records that a client asks `node` for `command` at `at` µs.
    pub fn request(&mut self, at: u64, node: NodeId, command: Command) {
        let id = self.open(command.client, command.serial);
        let record = self.get_mut(id);
        record.asked = node;
        if record.value.is_none() {
            (record.value, record.at) = (Some(command.value), at);
        }
    }

    /// Returns the number of the operation that asked for `command`.
    pub fn requested(&self, command: Command) -> Option<u32> {
        let id = self.index.get(&(command.serial, command.client)).copied();
        id.filter(|id| self.get(*id).value == Some(command.value))
    }

    /// Returns the operation `id`.
    pub fn get(&self, id: u32) -> &OperationRecord {
        &self.records[id as usize]
    }

    /// Returns the operation `id` for writing.
    pub fn get_mut(&mut self, id: u32) -> &mut OperationRecord {
        &mut self.records[id as usize]
    }

    /// Returns the number of operations.
    pub fn len(&self) -> u32 {
        self.records.len() as u32
    }
}
