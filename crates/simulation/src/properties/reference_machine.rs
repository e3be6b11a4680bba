//! The reference state machine: registers by key, and a log that counts.

use crate::properties::observation::{Action, Operation, Reply};
use consensus_protocols::persistent_map::PersistentMap;
use consensus_protocols::protocol::Value;

/// What one register, or the log, holds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Register {
    /// The value; `None` before the first write.
    pub value: Option<Value>,
    /// The number of appends.
    pub length: u64,
}

impl Register {
    /// Returns the register after `action`, and the reply.
    pub fn after(self, action: Action) -> (Register, Reply) {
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
pub fn agrees(reply: Reply, expected: Reply) -> bool {
    reply == Reply::Done || reply == expected
}

/// All registers. The log shares the place without a key.
#[derive(Clone, Debug, Default)]
pub struct ReferenceMachine {
    registers: PersistentMap<Option<Value>, Register>,
    /// By key and position: each new value of a register.
    versions: PersistentMap<(Option<Value>, u64), Option<Value>>,
}

impl ReferenceMachine {
    /// Applies `operation`, which stands at `position` of the log.
    pub fn apply(&mut self, position: u64, operation: Operation) -> Reply {
        let (register, _) = self.registers.entry(operation.key, Register::default());
        let (next, reply) = register.after(operation.action);
        if next.value != register.value {
            self.versions.insert((operation.key, position), next.value);
        }
        *register = next;
        reply
    }

    /// Returns the first position, `from` or a later one, after which the register `key` held `value`.
    pub fn held(&self, key: Option<Value>, value: Option<Value>, from: u64) -> Option<u64> {
        let next = (key, from + 1);
        let first = self.versions.before(&next).filter(|((own, _), _)| *own == key).and_then(|(_, first)| *first);
        let later = self.versions.from(next).take_while(|((own, _), _)| *own == key);
        let mut all = std::iter::once((from, first)).chain(later.map(|((_, position), held)| (*position, *held)));
        all.find(|(_, held)| *held == value).map(|(position, _)| position)
    }
}
