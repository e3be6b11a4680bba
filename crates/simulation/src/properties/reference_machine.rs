//! A sequential state machine that computes the expected reply to each client operation, for the linearizability check.
//! It models a register for each key, and an append-only log of which only the length is kept.

use crate::properties::observation::{Action, Operation, Reply};
use consensus_protocols::persistent_map::PersistentMap;
use consensus_protocols::protocol::Value;

/// The state of one register, or of the log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Register {
    /// The value; `None` before the first write.
    pub value: Option<Value>,
    /// The number of appends.
    pub length: u64,
}

impl Register {
    /// Returns the register after `action`, and the reply.
    pub(super) fn after(self, action: Action) -> (Register, Reply) {
        match action {
            Action::Read => (self, Reply::Read(self.value)),
            Action::Write(value) => (Register { value: Some(value), ..self }, Reply::Done),
            Action::Cas(old, new) if old == self.value => (Register { value: Some(new), ..self }, Reply::Swapped(true)),
            Action::Cas(..) => (self, Reply::Swapped(false)),
            Action::Append(_) => (Register { length: self.length + 1, ..self }, Reply::Length(self.length + 1)),
        }
    }
}

/// Returns whether the reply to a client agrees with the expected one.
pub(crate) fn agrees(reply: Reply, expected: Reply) -> bool {
    reply == Reply::Done || reply == expected
}

/// All registers with their past values. The log shares the key `None` with the keyless register.
#[derive(Clone, Debug, Default)]
pub(crate) struct ReferenceMachine {
    registers: PersistentMap<Option<Value>, Register>,
    /// Every change of a register's value, indexed by `(key, log position)`.
    versions: PersistentMap<(Option<Value>, u64), Option<Value>>,
}

impl ReferenceMachine {
    /// Applies `operation`, the log entry at `position`, and returns its reply.
    pub(super) fn apply(&mut self, position: u64, operation: Operation) -> Reply {
        let (register, _) = self.registers.entry(operation.key, Register::default());
        let (next, reply) = register.after(operation.action);
        if next.value != register.value {
            self.versions.insert((operation.key, position), next.value);
        }
        *register = next;
        reply
    }

    /// Returns the first position, `from` or a later one, after which the register `key` held `value`.
    pub(crate) fn first_position_holding(&self, key: Option<Value>, value: Option<Value>, from: u64) -> Option<u64> {
        let next = (key, from + 1);
        let value_at_start = match self.versions.before(&next) {
            Some(((version_key, _), version)) if *version_key == key => *version,
            _ => None,
        };
        if value_at_start == value {
            return Some(from);
        }
        let mut later_versions = self.versions.from(next).take_while(|((version_key, _), _)| *version_key == key);
        later_versions.find(|(_, version)| **version == value).map(|((_, position), _)| *position)
    }
}
