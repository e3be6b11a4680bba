//! A public, read-only view of the operations in a client history, for code that displays them.

use super::history::{Action, Datum, End, History, Kind, ValueId};
use super::process::Process;
use serde_json::Value as Json;

/// An operation with its outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Record<'a> {
    /// The client that invoked the operation.
    pub process: &'a Process,
    /// The key of the register, if it has one.
    pub key: Option<&'a str>,
    /// What the operation does to the register.
    pub effect: Effect,
    /// `Ok`, `Fail`, or `Info` if the outcome is unknown.
    pub outcome: Kind,
    /// The position of its invocation among the entries of the clients, from 1. See [`History::line`].
    pub invoked: u32,
    /// The position of its completion, if the outcome is known.
    pub completed: Option<u32>,
}

/// What an operation does to its register.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Effect {
    /// A read, with the value that it returned if it succeeded.
    Read(Option<Json>),
    /// A write of this value.
    Write(Json),
    /// An append of this string.
    Append(Json),
    /// A compare-and-swap from `old` to `new`. `mismatch` is true if it reported that the register held another value.
    Cas { old: Json, new: Json, mismatch: bool },
}

impl History {
    /// Returns the number of operations.
    pub fn len(&self) -> usize {
        self.operations.len()
    }

    /// Returns whether there is no operation.
    pub fn is_empty(&self) -> bool {
        self.operations.is_empty()
    }

    /// Returns the number of operations whose outcome is unknown.
    pub fn unknown(&self) -> usize {
        self.operations.iter().filter(|operation| operation.end == End::Open).count()
    }

    /// Returns the operation with this number. Operations are numbered from 0 in the order of their invocations.
    pub fn record(&self, number: u32) -> Option<Record<'_>> {
        let operation = self.operations.get(number as usize)?;
        let outcome = match operation.end {
            End::Ok(_) => Kind::Ok,
            End::Fail(_) => Kind::Fail,
            End::Open => Kind::Info,
        };
        let effect = match operation.action {
            Action::Read(value) | Action::ReadBlank(value) => {
                Effect::Read((outcome == Kind::Ok).then(|| self.json(value)))
            }
            Action::Write(value) => Effect::Write(self.json(value)),
            Action::Append(suffix) => Effect::Append(self.json(suffix)),
            Action::Cas { old, new, swapped } => {
                Effect::Cas { old: self.json(old), new: self.json(new), mismatch: !swapped }
            }
        };
        let process = &self.processes[operation.process as usize];
        let key = self.keys[operation.key as usize].as_deref();
        Some(Record { process, key, effect, outcome, invoked: operation.invoked, completed: operation.end.position() })
    }

    fn json(&self, value: ValueId) -> Json {
        match self.values.get(value as usize).unwrap_or(&Datum::Null) {
            Datum::Null => Json::Null,
            Datum::Bool(flag) => (*flag).into(),
            Datum::Integer(integer) => serde_json::Number::from_i128(*integer).map_or(Json::Null, Json::Number),
            Datum::Text(text) => (**text).into(),
        }
    }
}
