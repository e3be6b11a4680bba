//! The application on one node. It takes the commands that the protocol delivers, applies each one once, and answers
//! clients.

use super::values::Values;
use crate::properties::{Action, Operation, Reply};
use crate::scenario::StateMachine;
use consensus_protocols::persistent_map::PersistentMap;
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::{Command, Value};
use consensus_protocols::protocol::{NodeId, SnapshotRef};
use std::ops::{Index, IndexMut};

/// A command that the protocol delivered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Delivery {
    /// The event during which it was delivered.
    pub event: u32,
    /// The position of the command in the order.
    pub position: u64,
    /// The command.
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
    /// The last delivered position.
    pub position: u64,
    machine: StateMachine,
    /// The value of each key. A register has no key.
    cells: PersistentMap<Option<Value>, Value>,
    /// By client of the workload: the serial number of its last command, and the reply.
    sessions: PersistentVec<(u32, Reply)>,
    /// One bit for each client of a `propose` step: whether its command was applied.
    seen: PersistentVec<u64>,
}

/// The number of the first client that sends one command only. Each `propose` step has such a client.
pub const FIRST_ONE_SHOT: u32 = 1 << 16;

impl Application {
    /// An application without deliveries.
    pub fn new(machine: StateMachine) -> Self {
        Application {
            delivered: PersistentVec::default(),
            applied: 0,
            position: 0,
            machine,
            cells: PersistentMap::default(),
            sessions: PersistentVec::default(),
            seen: PersistentVec::default(),
        }
    }

    /// Delivers `command`, and applies it unless it is a repeat (`known`). Returns the reply and whether the command
    /// was a repeat. A repeat gets the reply of the first delivery.
    #[inline]
    pub fn deliver(
        &mut self,
        event: u32,
        position: u64,
        command: Command,
        known: bool,
        values: &Values,
    ) -> (Reply, bool) {
        let repeat = !command.is_noop() && known;
        let applied = !repeat && !command.is_noop();
        self.delivered.push(Delivery { event, position, command, applied });
        self.position = position;
        if repeat {
            return (self.first_reply(command), true);
        }
        if !applied {
            return (Reply::Done, false);
        }
        self.applied += 1;
        let reply = match self.machine {
            StateMachine::Log => Reply::Length(self.applied),
            machine => self.apply(values.operation(command.value, machine)),
        };
        self.remember(command, reply);
        (reply, false)
    }

    /// The reply to `command`, if the command was delivered.
    pub fn replied(&self, command: Command) -> Option<Reply> {
        self.knows(command).then(|| self.first_reply(command))
    }

    fn first_reply(&self, command: Command) -> Reply {
        let session = self.sessions.get(command.client.0 as usize);
        session.filter(|(serial, _)| *serial == command.serial).map_or(Reply::Done, |(_, reply)| *reply)
    }

    /// The reply to a read in the present state.
    pub fn read(&self, command: Command, values: &Values) -> Reply {
        let Operation { key, .. } = values.operation(command.value, self.machine);
        Reply::Read(self.cells.get(&key).copied())
    }

    #[inline]
    fn apply(&mut self, operation: Operation) -> Reply {
        let Operation { key, action } = operation;
        match action {
            Action::Read => Reply::Read(self.cells.get(&key).copied()),
            Action::Write(value) => {
                self.cells.insert(key, value);
                Reply::Done
            }
            Action::Cas(old, new) => {
                let found = self.cells.get(&key).copied() == old;
                if found {
                    self.cells.insert(key, new);
                }
                Reply::Swapped(found)
            }
            Action::Append(_) => Reply::Done,
        }
    }

    /// Whether `command` was delivered before.
    #[inline]
    pub fn knows(&self, command: Command) -> bool {
        let client = command.client.0;
        if client >= FIRST_ONE_SHOT {
            let index = client - FIRST_ONE_SHOT;
            return self.seen.get((index / 64) as usize).is_some_and(|word| word >> (index % 64) & 1 == 1);
        }
        self.sessions.get(client as usize).is_some_and(|(serial, _)| *serial >= command.serial)
    }

    #[inline]
    fn remember(&mut self, command: Command, reply: Reply) {
        let client = command.client.0;
        if client >= FIRST_ONE_SHOT {
            let index = client - FIRST_ONE_SHOT;
            let word = (index / 64) as usize;
            while self.seen.len() <= word {
                self.seen.push(0);
            }
            self.seen[word] |= 1 << (index % 64);
            return;
        }
        while self.sessions.len() <= client as usize {
            self.sessions.push((0, Reply::Done));
        }
        self.sessions[client as usize] = (command.serial, reply);
    }

    /// The applied values, in order.
    pub fn values(&self) -> impl DoubleEndedIterator<Item = Value> {
        self.delivered.iter().filter(|delivery| delivery.applied).map(|delivery| delivery.command.value)
    }

    /// The state as text: the value of the register, `key=value` pairs, or the number of values in a log.
    pub fn state(&self, values: &Values) -> String {
        if self.machine == StateMachine::Log {
            return format!("{} values", self.applied);
        }
        let pairs: Vec<String> = self
            .cells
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
    pub fn new(machine: StateMachine, nodes: usize) -> Self {
        Applications { by_node: vec![Application::new(machine); nodes], snapshots: PersistentVec::default() }
    }

    /// Keeps a copy of the application of `node`, which has delivered up to `position`.
    pub fn take_snapshot(&mut self, node: NodeId, position: u64) {
        let application = self[node].clone();
        debug_assert_eq!(application.position, position, "{node} takes a snapshot of what it delivered");
        self.snapshots.push((SnapshotRef { taken_by: node, position }, application));
    }

    /// Replaces the application of `node` by a snapshot.
    pub fn install_snapshot(&mut self, node: NodeId, snapshot: SnapshotRef) {
        let kept = self.snapshots.iter().rev().find(|(name, _)| *name == snapshot);
        let (_, application) = kept.expect("a snapshot that was taken");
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
        let mut say = |client: u32, serial, text: &str| Command {
            client: ClientId(client),
            serial,
            value: values.parse(text, StateMachine::Register, 1),
        };
        let commands =
            [say(0, 1, "write a"), say(0, 2, "cas a b"), say(0, 2, "cas a b"), say(1, 1, "read"), Command::NOOP];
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
