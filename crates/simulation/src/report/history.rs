//! Exports the client operations of a run as a history file for `consensus linearize`, the linearizability checker.
//!
//! An append to the `log` state machine is modelled as an operation on a register that holds the log's length: the n-th
//! append is a `cas` from n-1 to n, with null for 0. The checker then verifies that the returned lengths respect
//! real-time order, and that no two appends got the same index.
//!
//! The history uses only the replies that clients received, because the nodes' logs can diverge. An append that
//! returned no length has an unknown outcome. Such appends are interchangeable, so they are assigned the unused lengths
//! in invocation order: if any assignment makes the history linearizable, this one does.

use crate::properties::{Action, Operation, Reply};
use crate::simulation::{ClientOperation, Values, World};
use consensus_protocols::protocol::Value;
use serde_json::{Value as Json, json};
use std::collections::BTreeSet;

/// The order of lines within one event. Invocations come first, so that the operations of that event overlap.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Phase {
    Invocation,
    Completion,
}

/// One line of the history file.
struct Line {
    event: u32,
    phase: Phase,
    json: Json,
}

/// Returns the history so far: one JSON object per line, in real-time order. Operations without a reply stay open.
/// Changes of the membership are left out because the state machine does not see them.
pub fn history(world: &World) -> String {
    let mut lines = Vec::new();
    let mut spare_lengths = unused_lengths(world);
    for operation in world.clients().history().iter() {
        let command = operation.command;
        if command.value.membership().is_some() {
            continue;
        }
        let Operation { key, action } = world.values().operation(command.value, world.clients().machine());
        let writer = OperationWriter { values: world.values(), operation, key, action };

        let (_, event) = operation.invoked;
        let json = writer.invocation(&mut spare_lengths);
        insert_sorted(&mut lines, Line { event, phase: Phase::Invocation, json });

        if let Some((_, event, reply)) = operation.answered {
            insert_sorted(&mut lines, Line { event, phase: Phase::Completion, json: writer.completion(reply) });
        }
    }
    lines.iter().map(|line| format!("{}\n", line.json)).collect()
}

/// Inserts `line` in order of event and then phase, after any lines that tie with it.
fn insert_sorted(lines: &mut Vec<Line>, line: Line) {
    let index = lines.partition_point(|other| (other.event, other.phase) <= (line.event, line.phase));
    lines.insert(index, line);
}

/// Writes the invocation and completion lines of one client operation.
struct OperationWriter<'a> {
    values: &'a Values,
    operation: &'a ClientOperation,
    key: Option<Value>,
    action: Action,
}

impl OperationWriter<'_> {
    fn invocation(&self, spare_lengths: &mut impl Iterator<Item = u64>) -> Json {
        let argument = match self.action {
            Action::Read => return self.line("invoke"),
            Action::Write(value) => self.text(value),
            Action::Cas(old, new) => json!([old.map(|old| self.text(old)), self.text(new)]),
            Action::Append(_) => {
                let length = match returned_length(self.operation) {
                    Some(length) => length,
                    None => spare_lengths.next().expect("an endless sequence"),
                };
                let previous_length = if length > 1 { Some(length - 1) } else { None };
                json!([previous_length, length])
            }
        };
        self.line_with("invoke", "value", argument)
    }

    fn completion(&self, reply: Reply) -> Json {
        match (self.action, reply) {
            (_, Reply::Read(value)) => self.line_with("ok", "value", json!(value.map(|value| self.text(value)))),
            (_, Reply::Swapped(swapped)) => self.line_with("ok", "result", json!(swapped)),
            (Action::Append(_), Reply::Length(_)) => self.line_with("ok", "result", json!(true)),
            (Action::Write(_), _) => self.line("ok"),
            // The reply is only an acknowledgement, so the outcome is unknown.
            _ => self.line("info"),
        }
    }

    /// Returns the fields that all lines of the operation have.
    fn line(&self, line_type: &str) -> Json {
        let function = match (self.action, self.key) {
            (Action::Read, None) => "read",
            (Action::Read, Some(_)) => "get",
            (Action::Write(_), None) => "write",
            (Action::Write(_), Some(_)) => "put",
            (Action::Cas(..) | Action::Append(_), _) => "cas",
        };
        let mut line = json!({ "process": self.operation.command.client.0, "type": line_type, "f": function });
        if let Some(key) = self.key {
            line["key"] = self.text(key);
        }
        line
    }

    fn line_with(&self, line_type: &str, field: &str, value: Json) -> Json {
        let mut line = self.line(line_type);
        line[field] = value;
        line
    }

    fn text(&self, value: Value) -> Json {
        json!(self.values.show(value))
    }
}

/// Returns the log lengths that appear in no reply, in ascending order.
fn unused_lengths(world: &World) -> impl Iterator<Item = u64> {
    let returned: BTreeSet<u64> = world.clients().history().iter().filter_map(returned_length).collect();
    (1..).filter(move |length| !returned.contains(length))
}

/// Returns the log length in the reply to `operation`, if there is one.
fn returned_length(operation: &ClientOperation) -> Option<u64> {
    match operation.answered? {
        (.., Reply::Length(length)) => Some(length),
        _ => None,
    }
}
