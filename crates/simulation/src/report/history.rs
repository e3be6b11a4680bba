//! The history of a run's clients as a file for `consensus linearize`.
//!
//! An append to a `log` is written as an operation on a register that holds the length of the log: the n-th append is
//! a `cas` from n-1 to n, with null for 0. So every reported length must fit real time, and two appends cannot have
//! the same position.
//!
//! The history rests only on what clients were told, because the logs of the nodes can fork. An append whose client was told
//! no length has an unknown outcome. Such appends are interchangeable, so in the order of their invocations they get the lengths
//! that no client was told: if any choice explains the history, this one does.

use crate::properties::{Action, Operation, Reply};
use crate::simulation::{ClientOperation, World};
use consensus_protocols::protocol::Value;
use serde_json::{Value as Json, json};
use std::collections::BTreeSet;

/// The history so far: one JSON object per line, in real-time order. Operations without a reply stay open. Changes of
/// the membership are left out because the state machine does not see them.
pub fn history(world: &World) -> String {
    let mut lines: Vec<(u32, bool, Json)> = Vec::new();
    // Operations that begin and end in the same event overlap.
    let mut add = |event: u32, answer: bool, line: Json| {
        let index = lines.partition_point(|(other, answered, _)| (*other, *answered) <= (event, answer));
        lines.insert(index, (event, answer, line));
    };
    let mut untold = untold_lengths(world);
    for operation in world.clients().history().iter() {
        let Some((asked, answered)) = tell(world, operation, &mut untold) else { continue };
        add(operation.invoked.1, false, asked);
        if let (Some((_, event, _)), Some(answered)) = (operation.answered, answered) {
            add(event, true, answered);
        }
    }
    lines.iter().map(|(.., line)| format!("{line}\n")).collect()
}

/// The line of the invocation, and the line of the completion if there is one.
fn tell(
    world: &World,
    operation: &ClientOperation,
    untold: &mut impl Iterator<Item = u64>,
) -> Option<(Json, Option<Json>)> {
    let ClientOperation { command, answered, .. } = *operation;
    if command.value.membership().is_some() {
        return None;
    }
    let values = world.values();
    let text = |value: Value| json!(values.show(value));
    let reply = answered.map(|(.., reply)| reply);
    let Operation { key, action } = values.operation(command.value, world.clients().machine());
    let (f, asked, took) = match action {
        Action::Read => (if key.is_some() { "get" } else { "read" }, Json::Null, true),
        Action::Write(value) => (if key.is_some() { "put" } else { "write" }, text(value), true),
        Action::Cas(old, new) => ("cas", json!([old.map(text), text(new)]), false),
        Action::Append(_) => {
            let told = told_length(operation);
            let length = told.or_else(|| untold.next())?;
            ("cas", json!([length.checked_sub(1).filter(|before| *before > 0), length]), told.is_some())
        }
    };
    let line = |kind: &str, more: Option<(&str, Json)>| {
        let mut line = json!({ "process": command.client.0, "type": kind, "f": f });
        if let Some(key) = key {
            line["key"] = text(key);
        }
        if let Some((field, value)) = more {
            line[field] = value;
        }
        line
    };
    let asked = line("invoke", (!asked.is_null()).then_some(("value", asked)));
    let answer = reply.map(|reply| match reply {
        Reply::Read(value) => line("ok", Some(("value", json!(value.map(text))))),
        Reply::Swapped(swapped) => line("ok", Some(("result", json!(swapped)))),
        _ if took && matches!(action, Action::Cas(..) | Action::Append(_)) => line("ok", Some(("result", json!(true)))),
        _ if took && action != Action::Read => line("ok", None),
        // The answer acknowledges the operation and says nothing of the state.
        _ => line("info", None),
    });
    Some((asked, answer))
}

/// Returns the lengths, ascending, that no client was told.
fn untold_lengths(world: &World) -> impl Iterator<Item = u64> {
    let told: BTreeSet<u64> = world.clients().history().iter().filter_map(told_length).collect();
    (1..).filter(move |length| !told.contains(length))
}

/// Returns the length of the log that the reply to `operation` has stated.
fn told_length(operation: &ClientOperation) -> Option<u64> {
    match operation.answered? {
        (.., Reply::Length(length)) => Some(length),
        _ => None,
    }
}
