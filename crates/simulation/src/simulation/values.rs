//! Interns the values that clients propose. Protocols handle only a numeric id, a [`Value`]; this table maps each id to
//! its string or state machine operation.

use crate::properties::{Action, Operation};
use crate::scenario::StateMachine;
use consensus_protocols::persistent_map::PersistentMap;
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::{Membership, NodeId, Value};
use std::sync::Arc;

/// The meaning of a value: a string, or an operation on the state machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Op {
    /// A string. As a command it is appended (`log`) or written (`register`, `kv`).
    Text(Arc<str>),
    /// The value of a client's `serial`-th operation, such as "b12".
    Numbered { client: u32, serial: u32 },
    /// Reads the register or a key.
    Read(Option<Value>),
    /// Writes the register or a key.
    Write(Option<Value>, Value),
    /// Compare-and-swap: replaces the first value by the second one if the register or key holds it.
    Cas(Option<Value>, Value, Value),
}

/// Returns the name of client `n`: `a` to `z`, then `aa`, `ab` and so on.
pub fn letters(n: u32) -> String {
    let last = char::from(b'a' + (n % 26) as u8);
    if n < 26 { last.to_string() } else { format!("{}{last}", letters(n / 26 - 1)) }
}

/// All values of a run, indexed by id. Equal strings have the same id.
#[derive(Clone, Debug)]
pub struct Values {
    ops: PersistentVec<Op>,
    texts: PersistentMap<Arc<str>, Value>,
}

impl Default for Values {
    fn default() -> Self {
        Values::of(&[])
    }
}

impl Values {
    /// Creates the table for a protocol that allows only these values, whose ids are their indexes. If it allows any
    /// value, the table begins with "0" and "1".
    pub fn of(allowed: &[&str]) -> Values {
        let mut values = Values { ops: PersistentVec::default(), texts: PersistentMap::default() };
        for text in if allowed.is_empty() { &["0", "1"] } else { allowed } {
            values.text(text);
        }
        values
    }

    /// Adds an operation and returns its id.
    pub(crate) fn add(&mut self, op: Op) -> Value {
        debug_assert!(!matches!(op, Op::Text(_)));
        self.push(op)
    }

    fn push(&mut self, op: Op) -> Value {
        self.ops.push(op);
        Value((self.ops.len() - 1) as u32)
    }

    /// Interns a string and returns its id.
    pub fn text(&mut self, text: &str) -> Value {
        let text: Arc<str> = text.into();
        if let Some(value) = self.texts.get(&text) {
            return *value;
        }
        let value = self.push(Op::Text(text.clone()));
        self.texts.insert(text, value);
        value
    }

    /// Parses and interns the command of a script's `propose` step. `docs/file-formats.md` lists the commands.
    pub fn parse(&mut self, text: &str, machine: StateMachine, nodes: usize) -> Value {
        if let Some(change) = parse_membership(text, nodes) {
            return change.into();
        }
        if machine == StateMachine::Log {
            return self.text(text);
        }
        let words: Vec<&str> = text.split(' ').collect();
        let op = match words[..] {
            ["read"] => Op::Read(None),
            ["write", written] => Op::Write(None, self.text(written)),
            ["cas", old, new] => Op::Cas(None, self.text(old), self.text(new)),
            ["get", key] => Op::Read(Some(self.text(key))),
            ["put", key, written] => Op::Write(Some(self.text(key)), self.text(written)),
            ["cas", key, old, new] => Op::Cas(Some(self.text(key)), self.text(old), self.text(new)),
            _ => return self.text(text),
        };
        self.push(op)
    }

    /// Returns whether the command is a read.
    pub fn reads(&self, value: Value) -> bool {
        matches!(self.op(value), Some(Op::Read(_)))
    }

    /// Looks up an id. Returns `None` for the no-op and for membership changes.
    pub fn op(&self, value: Value) -> Option<&Op> {
        self.ops.get(value.0 as usize)
    }

    /// Returns the operation that a command executes on the state machine.
    pub fn operation(&self, value: Value, machine: StateMachine) -> Operation {
        let (key, action) = match self.op(value) {
            Some(Op::Read(key)) => (*key, Action::Read),
            Some(Op::Write(key, written)) => (*key, Action::Write(*written)),
            Some(Op::Cas(key, old, new)) => (*key, Action::Cas(Some(*old), *new)),
            _ if machine == StateMachine::Log => (None, Action::Append(value)),
            // A change of the membership does not change the state machine.
            _ if value.membership().is_some() => (None, Action::Read),
            _ => (None, Action::Write(value)),
        };
        Operation { key, action }
    }

    /// Returns the value as text. The no-op is "–".
    pub fn show(&self, value: Value) -> String {
        let key_suffix = |key: &Option<Value>| key.map_or_else(String::new, |key| format!(" {}", self.show(key)));
        match self.op(value) {
            None => match value.membership() {
                Some(Membership::Add(node)) => format!("add {node}"),
                Some(Membership::Remove(node)) => format!("remove {node}"),
                None => "–".to_owned(),
            },
            Some(Op::Text(text)) => text.to_string(),
            Some(Op::Numbered { client, serial }) => format!("{}{serial}", letters(*client)),
            Some(Op::Read(None)) => "read".to_owned(),
            Some(Op::Read(Some(key))) => format!("get {}", self.show(*key)),
            Some(Op::Write(key, written)) => {
                let verb = if key.is_some() { "put" } else { "write" };
                format!("{verb}{} {}", key_suffix(key), self.show(*written))
            }
            Some(Op::Cas(key, old, new)) => format!("cas{} {} {}", key_suffix(key), self.show(*old), self.show(*new)),
        }
    }
}

/// Parses a membership change such as "add n3" or "remove n3".
pub(crate) fn parse_membership(text: &str, nodes: usize) -> Option<Membership> {
    let (verb, node) = text.split_once(' ')?;
    let node = node.strip_prefix('n')?;
    let number: u8 = node.parse().ok().filter(|number| usize::from(*number) < nodes)?;
    let change = match verb {
        "add" => Membership::Add(NodeId(number)),
        "remove" => Membership::Remove(NodeId(number)),
        _ => return None,
    };
    // "n03" and "n+3" would parse, but print differently.
    (number.to_string() == node).then_some(change)
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_protocols::protocol::MAX_NODES;

    #[test]
    fn a_parsed_value_prints_the_same() {
        let mut values = Values::default();
        for text in [
            "read",
            "write v",
            "cas a b",
            "get k",
            "put k v",
            "cas k a b",
            "x",
            "put k",
            "read ",
            "",
            "add n3",
            "remove n24",
            "add n25",
            "add n03",
        ] {
            for machine in [StateMachine::Log, StateMachine::Register, StateMachine::Kv] {
                let value = values.parse(text, machine, MAX_NODES);
                assert_eq!(values.show(value), text);
            }
        }
    }

    #[test]
    fn clients_have_letters() {
        assert_eq!([0, 25, 26, 99].map(letters), ["a", "z", "aa", "cv"]);
    }

    #[test]
    fn equal_strings_have_one_number_and_the_binary_ones_are_zero_and_one() {
        let mut values = Values::default();
        assert_eq!(values.text("1"), Value(1));
        assert_eq!(values.text("x"), Value(2));
        assert_eq!(values.text("0"), Value(0));
        assert_eq!(values.text("x"), Value(2));
    }
}
