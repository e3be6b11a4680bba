//! Stores a client history: the invocations and completions of operations on registers, in real-time order.
//!
//! An *entry* is one invocation or completion, and its *position* is its number in that order, starting at 1.
//! [`History`] validates the entries, pairs them into operations, and interns their keys and values.

use super::error::{EntryError, HistoryError, Location};
use super::process::Process;
use indexmap::{IndexMap, IndexSet};
use serde::{Deserialize, Deserializer};
use serde_json::Value as Json;
use std::sync::Arc;

/// The notation of a history file.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Notation {
    /// JSON objects: one after the other, or in an array.
    #[default]
    Json,
    /// EDN maps: one after the other, or in a vector or a list.
    Edn,
    /// Process, type, function and value side by side, possibly after the prefix of a logger.
    Columns,
}

/// The maximum size of a history in bytes, enough for a million operations of typical length.
pub const MAX_BYTES: usize = 128 << 20;
/// The maximum number of operations in a history.
pub const MAX_OPERATIONS: usize = 1_000_000;
/// The maximum number of lines in a history, including empty ones.
pub const MAX_LINES: usize = 4_000_000;
/// The maximum size of an entry in bytes.
pub const MAX_LINE_BYTES: usize = 64 * 1024;

/// The type of an entry: an invocation, or one of three kinds of completion.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Kind {
    /// The client invokes it.
    Invoke,
    /// It has completed.
    Ok,
    /// It never took effect.
    Fail,
    /// Its outcome is unknown: it may take effect at any later time, or never.
    Info,
}

/// The function of an operation. `get` and `put` are the names of `read` and `write` in key-value stores.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Function {
    /// Returns the value.
    Read,
    /// Replaces the value.
    Write,
    /// Replaces the value if it is the old one.
    Cas,
    /// Returns the value.
    Get,
    /// Replaces the value.
    Put,
    /// Appends a string to the value. Null becomes the string.
    Append,
}

/// An invocation or a completion, usually one line of the file.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Entry {
    /// The client. A process has at most one open operation.
    pub process: Process,
    /// Whether the entry invokes or completes the operation.
    #[serde(rename = "type")]
    pub kind: Kind,
    /// The function. Optional in a completion.
    #[serde(default)]
    pub f: Option<Function>,
    /// The register. Without a key there is one register. Optional in a completion.
    #[serde(default)]
    pub key: Option<String>,
    /// The value that is written or was read, or `[old, new]`. `Some(Json::Null)` is the value null.
    #[serde(default, deserialize_with = "present")]
    pub value: Option<Json>,
    /// Whether a `cas` replaced the value.
    #[serde(default)]
    pub result: Option<bool>,
}

/// Deserializes a field that is present as `Some`, so that an explicit `null` differs from a missing field.
pub(super) fn present<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Option<Json>, D::Error> {
    Json::deserialize(deserializer).map(Some)
}

/// The value of a register.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Datum {
    Null,
    Bool(bool),
    Integer(i128),
    Text(Arc<str>),
}

/// The index of an interned [`Datum`]. Equal values have equal ids.
pub(super) type ValueId = u32;
/// The id of [`Datum::Null`].
pub(super) const NULL: ValueId = 0;

/// The action of an operation on its register, with its result if that is known.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Action {
    /// Returned this value.
    Read(ValueId),
    /// Returned this empty string, which stands for null as well: key-value stores return it for a missing key.
    ReadBlank(ValueId),
    /// Wrote this value.
    Write(ValueId),
    /// Replaced `old` with `new` if `swapped` is true, and otherwise found a value other than `old`.
    Cas { old: ValueId, new: ValueId, swapped: bool },
    /// Appended this string.
    Append(ValueId),
}

/// The outcome of an operation, with the position of its completion.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum End {
    Ok(u32),
    Fail(u32),
    /// It ended in `info`, or not at all.
    Open,
}

impl End {
    pub(super) fn position(self) -> Option<u32> {
        match self {
            End::Ok(position) | End::Fail(position) => Some(position),
            End::Open => None,
        }
    }
}

/// An invocation paired with its outcome. An open or failed read has the placeholder action `Read(NULL)`.
#[derive(Clone, Copy, Debug)]
pub(super) struct Operation {
    /// An index into [`History::processes`].
    pub process: u32,
    pub key: u32,
    pub function: Function,
    pub action: Action,
    /// The position of the invocation.
    pub invoked: u32,
    pub end: End,
}

/// A history: operations in the order in which they were invoked. [`parse`](super::parse) reads one, and
/// [`History::push`] adds a line.
#[derive(Clone, Debug, Default)]
pub struct History {
    pub(super) operations: Vec<Operation>,
    pub(super) processes: IndexSet<Process>,
    pub(super) keys: Vec<Option<String>>,
    pub(super) values: Arc<Vec<Datum>>,
    pub(super) notation: Notation,
    /// The initial value of every register.
    pub(super) initial: ValueId,
    /// Whether each record in the file holds a whole operation, which the parser has split into two entries.
    pub(super) whole_operations: bool,
    /// The conventions that the parser applied to interpret the file.
    pub(super) conventions: Vec<&'static str>,
    pub(super) order_notice: Option<String>,
    /// Set if the timestamps contradict the order of the file, and either may be the real-time order.
    pub(super) order_doubt: Option<OrderDoubt>,
    /// A note that lists the unknown fields in the file.
    pub(super) ignored_fields: Option<String>,
    /// The line of each entry, in the order of the file.
    lines: Vec<u32>,
    /// For each position, the entry's index in `lines`. Empty unless the entries have been reordered.
    file_indices: Vec<usize>,
    value_ids: IndexMap<Datum, ValueId>,
    key_ids: IndexMap<Option<String>, u32>,
    /// For each process, the id of the operation that it has invoked but not completed.
    open: IndexMap<Process, u32>,
}

/// What the timestamps say about a history whose file order they contradict.
#[derive(Clone, Debug)]
pub(super) enum OrderDoubt {
    /// The same history in the order of its timestamps.
    Sorted(Arc<History>),
    /// The reason why the timestamps give no order.
    Unusable(HistoryError),
}

impl History {
    pub(super) fn with_notation(notation: Notation) -> History {
        History { notation, ..History::default() }
    }

    pub(super) fn set_initial(&mut self, initial: Json) -> Result<(), EntryError> {
        if !initial.is_null() {
            self.initial = self.intern_value(initial)?;
        }
        Ok(())
    }

    /// Reorders the entries. `order` lists their zero-based indices in the new order.
    pub(super) fn reorder(&mut self, order: &[usize]) {
        let mut positions = vec![0; order.len()];
        for (position, entry) in (1..).zip(order) {
            positions[*entry] = position;
        }
        let new_position = |position: u32| positions[position as usize - 1];
        for operation in &mut self.operations {
            operation.invoked = new_position(operation.invoked);
            if let End::Ok(position) | End::Fail(position) = &mut operation.end {
                *position = new_position(*position);
            }
        }
        // Sorting changes the operations' ids, so the open operations are looked up again by their invocations.
        let open: Vec<u32> = self.open.values().map(|id| self.operations[*id as usize].invoked).collect();
        self.operations.sort_by_key(|operation| operation.invoked);
        for (id, invoked) in self.open.values_mut().zip(open) {
            *id = self.operations.partition_point(|operation| operation.invoked < invoked) as u32;
        }
        self.file_indices = order.to_vec();
    }

    /// Returns a notice if the file is not sorted by timestamp. The notice says which order is used.
    pub fn order_notice(&self) -> Option<&str> {
        self.order_notice.as_deref()
    }

    /// Adds the next line. An error is one sentence that names the line, and leaves the history unchanged.
    pub fn push(&mut self, entry: Entry) -> Result<(), HistoryError> {
        let line = self.lines.last().map_or(1, |last| last + 1);
        self.push_at(line, entry).map_err(|error| error.at_line(line as usize))?;
        // The new entry has no timestamp, so only the order of the entries can count.
        self.order_doubt = None;
        Ok(())
    }

    pub(super) fn push_at(&mut self, line: u32, entry: Entry) -> Result<(), EntryError> {
        let position = self.lines.len() as u32 + 1;
        match entry.kind {
            Kind::Invoke => self.invoke(entry, position)?,
            Kind::Ok | Kind::Fail | Kind::Info => self.complete(entry, position)?,
        }
        self.lines.push(line);
        Ok(())
    }

    /// Returns the line on which the entry at `position` begins, or 0 if there is no such entry.
    pub fn line(&self, position: u32) -> u32 {
        self.lines.get(self.index_in_file(position)).copied().unwrap_or(0)
    }

    fn index_in_file(&self, position: u32) -> usize {
        let index = (position as usize).wrapping_sub(1);
        self.file_indices.get(index).copied().unwrap_or(index)
    }

    /// Returns where the entry at `position` is in the file.
    pub(super) fn location(&self, position: u32) -> Location {
        let line = self.line(position);
        let first_on_line = self.lines.partition_point(|other| *other < line);
        let entries_per_record = if self.whole_operations { 2 } else { 1 };
        let has_second_record = self.lines.get(first_on_line + entries_per_record) == Some(&line);
        if !has_second_record {
            return Location { line, entry: None };
        }

        let records_before = (self.index_in_file(position) - first_on_line) / entries_per_record;
        Location { line, entry: Some(records_before + 1) }
    }

    pub(super) fn is_blank(&self, value: ValueId) -> bool {
        matches!(self.values.get(value as usize), Some(Datum::Text(text)) if text.is_empty())
    }

    fn invoke(&mut self, entry: Entry, position: u32) -> Result<(), EntryError> {
        let process = entry.process;
        if let Some(&open) = self.open.get(&process) {
            let invoked = self.location(self.operations[open as usize].invoked);
            return Err(EntryError::AlreadyInvoked { process, invoked });
        }
        if self.operations.len() == MAX_OPERATIONS {
            return Err(EntryError::TooManyOperations { max_operations: MAX_OPERATIONS });
        }
        if entry.result.is_some() {
            return Err(EntryError::UnexpectedResult);
        }
        let function = entry.f.ok_or(EntryError::MissingFunction)?;
        let action = self.invoked_action(function, entry.value)?;
        let key = self.intern_key(entry.key);
        self.open.insert(process.clone(), self.operations.len() as u32);
        let process = self.processes.insert_full(process).0 as u32;
        self.operations.push(Operation { process, key, function, action, invoked: position, end: End::Open });
        Ok(())
    }

    /// Returns the action of an invocation, without its result.
    fn invoked_action(&mut self, function: Function, value: Option<Json>) -> Result<Action, EntryError> {
        match function {
            Function::Read | Function::Get => match value {
                None | Some(Json::Null) => Ok(Action::Read(NULL)),
                Some(_) => Err(EntryError::ReadInvokedWithValue),
            },
            Function::Write | Function::Put => {
                let value = value.ok_or(EntryError::WriteWithoutValue)?;
                Ok(Action::Write(self.intern_value(value)?))
            }
            Function::Append => match value {
                Some(Json::String(text)) => Ok(Action::Append(self.intern_value(Json::String(text))?)),
                _ => Err(EntryError::AppendWithoutString),
            },
            Function::Cas => match value {
                Some(Json::Array(pair)) => {
                    let [old, new] = <[Json; 2]>::try_from(pair).map_err(|_| EntryError::CasWithoutPair)?;
                    Ok(Action::Cas { old: self.intern_value(old)?, new: self.intern_value(new)?, swapped: true })
                }
                _ => Err(EntryError::CasWithoutPair),
            },
        }
    }

    fn complete(&mut self, entry: Entry, position: u32) -> Result<(), EntryError> {
        let Some(&index) = self.open.get(&entry.process) else {
            return Err(EntryError::NotInvoked { process: entry.process });
        };
        let operation = self.operations[index as usize];
        if entry.f.is_some_and(|f| f != operation.function) {
            return Err(EntryError::FunctionMismatch { invoked: self.location(operation.invoked) });
        }
        if entry.key.is_some() && entry.key != self.keys[operation.key as usize] {
            return Err(EntryError::KeyMismatch { invoked: self.location(operation.invoked) });
        }
        let cas_ok = operation.function == Function::Cas && entry.kind == Kind::Ok;
        match entry.result {
            Some(_) if !cas_ok => return Err(EntryError::UnexpectedResult),
            None if cas_ok => return Err(EntryError::CasWithoutResult),
            _ => {}
        }

        let end = match entry.kind {
            Kind::Ok => End::Ok(position),
            Kind::Fail => End::Fail(position),
            Kind::Info | Kind::Invoke => End::Open,
        };
        let action = self.completed_action(operation, entry)?;
        self.operations[index as usize] = Operation { action, end, ..operation };
        self.open.swap_remove(&self.processes[operation.process as usize]);
        Ok(())
    }

    /// Returns the action of `operation` with the result that its `completion` reports.
    fn completed_action(&mut self, operation: Operation, completion: Entry) -> Result<Action, EntryError> {
        if matches!(operation.action, Action::Read(_)) {
            return match completion.kind {
                Kind::Ok => self.successful_read(operation.function, completion.value),
                _ => Ok(operation.action),
            };
        }

        let repeats_value = !matches!(completion.value, None | Some(Json::Null));
        if repeats_value {
            let repeated = self.invoked_action(operation.function, completion.value)?;
            if repeated != operation.action {
                return Err(EntryError::ValueMismatch { invoked: self.location(operation.invoked) });
            }
        }
        match (operation.action, completion.result) {
            (Action::Cas { old, new, .. }, Some(swapped)) => Ok(Action::Cas { old, new, swapped }),
            _ => Ok(operation.action),
        }
    }

    /// Returns the action of a read that returned `value`.
    fn successful_read(&mut self, function: Function, value: Option<Json>) -> Result<Action, EntryError> {
        let value = value.ok_or(EntryError::ReadCompletedWithoutValue)?;
        let id = self.intern_value(value)?;

        // In the formats that the Porcupine checker uses, a `get` of a missing key returns the empty string.
        let is_porcupine = self.notation != Notation::Json || self.whole_operations;
        if function == Function::Get && is_porcupine && self.is_blank(id) {
            return Ok(Action::ReadBlank(id));
        }
        Ok(Action::Read(id))
    }

    fn intern_key(&mut self, key: Option<String>) -> u32 {
        if let Some(&id) = self.key_ids.get(&key) {
            return id;
        }
        let id = self.keys.len() as u32;
        self.keys.push(key.clone());
        self.key_ids.insert(key, id);
        id
    }

    fn intern_value(&mut self, value: Json) -> Result<ValueId, EntryError> {
        if self.values.is_empty() {
            Arc::make_mut(&mut self.values).push(Datum::Null);
            self.value_ids.insert(Datum::Null, NULL);
        }

        let datum = match value {
            Json::Null => return Ok(NULL),
            Json::Bool(flag) => Datum::Bool(flag),
            Json::Number(number) => Datum::Integer(to_integer(&number).ok_or(EntryError::UnsupportedNumber)?),
            Json::String(text) => Datum::Text(text.into()),
            Json::Array(_) | Json::Object(_) => return Err(EntryError::UnsupportedValue),
        };
        if let Some(&id) = self.value_ids.get(&datum) {
            return Ok(id);
        }
        let id = self.values.len() as ValueId;
        Arc::make_mut(&mut self.values).push(datum.clone());
        self.value_ids.insert(datum, id);
        Ok(id)
    }
}

/// Converts a JSON number to an integer. A small whole number may also be written as a float, such as `3.0`.
fn to_integer(number: &serde_json::Number) -> Option<i128> {
    if let Some(integer) = number.as_i128() {
        return Some(integer);
    }
    let whole: i32 = number.to_string().strip_suffix(".0")?.parse().ok()?;
    Some(whole.into())
}
