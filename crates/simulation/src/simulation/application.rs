//! The replicated state machine on each node. It applies the commands that the protocol delivers (commits), skips
//! duplicates, and computes the replies to clients.

use super::values::Values;
use crate::properties::{Action, Operation, Reply};
use crate::scenario::StateMachine;
use consensus_protocols::persistent_map::PersistentMap;
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::{Command, NodeId, SnapshotRef, Value};
use std::ops::{Index, IndexMut};

/// A command that the protocol delivered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Delivery {
    /// The event during which it was delivered.
    pub event: u32,
    /// The index of the command in the delivery order.
    pub position: u64,
    /// The delivered command, which may be a no-op.
    pub command: Command,
    /// Whether the state machine applied it. It applies neither no-ops nor repeated commands.
    pub applied: bool,
}

/// The state machine and its client sessions. Clones share memory.
#[derive(Clone, Debug)]
pub struct Application {
    /// All deliveries since the node started. After a snapshot was installed: all deliveries in that snapshot, and
    /// those since.
    pub delivered: PersistentVec<Delivery>,
    /// How many commands the state machine has applied.
    pub applied: u64,
    /// The last delivered log index.
    pub position: u64,
    machine: StateMachine,
    /// The value of each key. A register has no key.
    store: PersistentMap<Option<Value>, Value>,
    /// For each workload client, the serial number of its last command and the reply to it.
    sessions: PersistentVec<(u32, Reply)>,
    /// A bit set of the one-shot clients whose command was applied.
    one_shot_applied: PersistentVec<u64>,
}

const BITS_PER_WORD: u32 = u64::BITS;

/// The lowest id of a one-shot client, which sends the single command of a script's `propose` step. Lower ids belong to
/// workload clients, which send a series of commands.
pub const FIRST_ONE_SHOT: u32 = 1 << 16;

impl Application {
    /// Creates a state machine in its initial state.
    pub fn new(machine: StateMachine) -> Self {
        Application {
            delivered: PersistentVec::default(),
            applied: 0,
            position: 0,
            machine,
            store: PersistentMap::default(),
            sessions: PersistentVec::default(),
            one_shot_applied: PersistentVec::default(),
        }
    }

    /// Records the delivery of `command`, and applies it unless it is a no-op or `already_delivered`. Returns the reply
    /// and whether the command was a duplicate. A duplicate gets the reply of the first delivery.
    #[inline]
    pub fn deliver(
        &mut self,
        event: u32,
        position: u64,
        command: Command,
        already_delivered: bool,
        values: &Values,
    ) -> (Reply, bool) {
        let is_duplicate = !command.is_noop() && already_delivered;
        let applied = !is_duplicate && !command.is_noop();
        self.delivered.push(Delivery { event, position, command, applied });
        self.position = position;
        if is_duplicate {
            return (self.cached_reply(command), true);
        }
        if !applied {
            return (Reply::Done, false);
        }
        self.applied += 1;
        let reply = match self.machine {
            StateMachine::Log => Reply::Length(self.applied),
            machine => self.apply(values.operation(command.value, machine)),
        };
        self.record_reply(command, reply);
        (reply, false)
    }

    /// Returns the reply to `command`, if the command was delivered.
    pub(crate) fn replied(&self, command: Command) -> Option<Reply> {
        self.knows(command).then(|| self.cached_reply(command))
    }

    /// Returns the reply stored in the client's session, or `Reply::Done` if the session has none for `command`.
    fn cached_reply(&self, command: Command) -> Reply {
        let session = self.sessions.get(command.client.0 as usize);
        session.filter(|(serial, _)| *serial == command.serial).map_or(Reply::Done, |(_, reply)| *reply)
    }

    /// Returns the reply to a read in the current state.
    pub fn read(&self, command: Command, values: &Values) -> Reply {
        let Operation { key, .. } = values.operation(command.value, self.machine);
        Reply::Read(self.store.get(&key).copied())
    }

    #[inline]
    fn apply(&mut self, operation: Operation) -> Reply {
        let Operation { key, action } = operation;
        match action {
            Action::Read => Reply::Read(self.store.get(&key).copied()),
            Action::Write(value) => {
                self.store.insert(key, value);
                Reply::Done
            }
            Action::Cas(old, new) => {
                let is_match = self.store.get(&key).copied() == old;
                if is_match {
                    self.store.insert(key, new);
                }
                Reply::Swapped(is_match)
            }
            Action::Append(_) => Reply::Done,
        }
    }

    /// Returns whether `command` was delivered before.
    #[inline]
    pub fn knows(&self, command: Command) -> bool {
        let client = command.client.0;
        if client >= FIRST_ONE_SHOT {
            let index = client - FIRST_ONE_SHOT;
            let Some(word) = self.one_shot_applied.get((index / BITS_PER_WORD) as usize) else { return false };
            return (word >> (index % BITS_PER_WORD)) & 1 == 1;
        }
        self.sessions.get(client as usize).is_some_and(|(serial, _)| *serial >= command.serial)
    }

    #[inline]
    fn record_reply(&mut self, command: Command, reply: Reply) {
        let client = command.client.0;
        if client >= FIRST_ONE_SHOT {
            let index = client - FIRST_ONE_SHOT;
            let word = (index / BITS_PER_WORD) as usize;
            while self.one_shot_applied.len() <= word {
                self.one_shot_applied.push(0);
            }
            self.one_shot_applied[word] |= 1 << (index % BITS_PER_WORD);
            return;
        }
        while self.sessions.len() <= client as usize {
            self.sessions.push((0, Reply::Done));
        }
        self.sessions[client as usize] = (command.serial, reply);
    }

    /// Returns the applied values, in order.
    pub fn values(&self) -> impl DoubleEndedIterator<Item = Value> {
        self.delivered.iter().filter(|delivery| delivery.applied).map(|delivery| delivery.command.value)
    }

    /// Returns the state as text: the value of the register, `key=value` pairs, or the number of values in a log.
    pub fn state(&self, values: &Values) -> String {
        if self.machine == StateMachine::Log {
            return format!("{} {}", self.applied, if self.applied == 1 { "value" } else { "values" });
        }
        let pairs: Vec<String> = self
            .store
            .iter()
            .map(|(key, value)| match key {
                None => values.show(*value),
                Some(key) => format!("{}={}", values.show(*key), values.show(*value)),
            })
            .collect();
        pairs.join(" ")
    }
}

/// The applications of all nodes, indexed by node, and the snapshots that were taken of them.
#[derive(Clone)]
pub(super) struct Applications {
    by_node: Vec<Application>,
    snapshots: PersistentVec<(SnapshotRef, Application)>,
}

impl Applications {
    pub(super) fn new(machine: StateMachine, nodes: usize) -> Self {
        Applications { by_node: vec![Application::new(machine); nodes], snapshots: PersistentVec::default() }
    }

    /// Keeps a copy of the application of `node`, which has delivered up to `position`.
    pub(crate) fn take_snapshot(&mut self, node: NodeId, position: u64) {
        let application = self[node].clone();
        debug_assert_eq!(application.position, position, "{node} takes a snapshot of what it delivered");
        self.snapshots.push((SnapshotRef { taken_by: node, position }, application));
    }

    /// Replaces the application of `node` by a snapshot.
    pub(crate) fn install_snapshot(&mut self, node: NodeId, snapshot: SnapshotRef) {
        let stored = self.snapshots.iter().rev().find(|(name, _)| *name == snapshot);
        let (_, application) = stored.expect("a snapshot that was taken");
        self.by_node[node.index()] = application.clone();
    }
}

impl Index<NodeId> for Applications {
    type Output = Application;

    #[inline]
    fn index(&self, node: NodeId) -> &Application {
        &self.by_node[node.index()]
    }
}

impl IndexMut<NodeId> for Applications {
    #[inline]
    fn index_mut(&mut self, node: NodeId) -> &mut Application {
        &mut self.by_node[node.index()]
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_protocols::protocol::ClientId;

    #[test]
    fn a_retry_is_applied_once_and_answered_with_the_first_reply() {
        let mut values = Values::default();
        let mut app = Application::new(StateMachine::Register);
        let mut new_command = |client: u32, serial, text: &str| Command {
            client: ClientId(client),
            serial,
            value: values.parse(text, StateMachine::Register, 1),
        };
        let commands = [
            new_command(0, 1, "write a"),
            new_command(0, 2, "cas a b"),
            new_command(0, 2, "cas a b"),
            new_command(1, 1, "read"),
            Command::NOOP,
        ];
        let b = values.text("b");
        let replies: Vec<_> = (1..)
            .zip(commands)
            .map(|(position, command)| app.deliver(0, position, command, app.knows(command), &values))
            .collect();
        assert_eq!(
            replies,
            [
                (Reply::Done, false),
                (Reply::Swapped(true), false),
                (Reply::Swapped(true), true),
                (Reply::Read(Some(b)), false),
                (Reply::Done, false),
            ]
        );
        assert_eq!((app.applied, app.delivered.len(), app.state(&values)), (3, 5, "b".to_owned()));
    }

    #[test]
    fn a_one_shot_client_is_recognised() {
        let values = Values::default();
        let mut app = Application::new(StateMachine::Log);
        let command = Command { client: ClientId(FIRST_ONE_SHOT + 70), serial: 1, value: Value(1) };
        assert!(!app.deliver(0, 1, command, app.knows(command), &values).1);
        assert!(app.deliver(0, 2, command, app.knows(command), &values).1);
    }
}
