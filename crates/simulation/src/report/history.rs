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
use crate::simulation::{ClientOperation, World};
use consensus_protocols::protocol::Value;
use serde_json::{Value as Json, json};
use std::collections::BTreeSet;

/// Returns the history so far: one JSON object per line, in real-time order. Operations without a reply stay open.
/// Changes of the membership are left out because the state machine does not see them.
pub fn history(world: &World) -> String {
    // Each line is stored with its event and whether it is a completion. Within one event, invocations sort before
    // completions, so that those operations overlap.
    let mut lines: Vec<(u32, bool, Json)> = Vec::new();
    let mut insert_sorted = |event: u32, is_completion: bool, line: Json| {
        let sort_key = (event, is_completion);
        let index = lines.partition_point(|&(event, is_completion, _)| (event, is_completion) <= sort_key);
        lines.insert(index, (event, is_completion, line));
    };
    let mut spare_lengths = unused_lengths(world);
    for operation in world.clients().history().iter() {
        let Some((invocation, completion)) = operation_lines(world, operation, &mut spare_lengths) else { continue };
        let (_, invocation_event) = operation.invoked;
        insert_sorted(invocation_event, false, invocation);
        if let Some((_, reply_event, _)) = operation.answered
            && let Some(completion) = completion
        {
            insert_sorted(reply_event, true, completion);
        }
    }
    lines.iter().map(|(.., line)| format!("{line}\n")).collect()
}

/// Returns the invocation line of `operation`, and its completion line if it was answered. Returns `None` for a
/// membership change.
fn operation_lines(
    world: &World,
    operation: &ClientOperation,
    spare_lengths: &mut impl Iterator<Item = u64>,
) -> Option<(Json, Option<Json>)> {
    let ClientOperation { command, answered, .. } = *operation;
    if command.value.membership().is_some() {
        return None;
    }
    let values = world.values();
    let text = |value: Value| json!(values.show(value));
    let reply = answered.map(|(.., reply)| reply);
    let Operation { key, action } = values.operation(command.value, world.clients().machine());
    let (function, argument, reply_means_success) = match action {
        Action::Read => (if key.is_some() { "get" } else { "read" }, Json::Null, true),
        Action::Write(value) => (if key.is_some() { "put" } else { "write" }, text(value), true),
        Action::Cas(old, new) => ("cas", json!([old.map(text), text(new)]), false),
        Action::Append(_) => {
            let returned = returned_length(operation);
            let length = returned.or_else(|| spare_lengths.next())?;
            let previous_length = if length > 1 { Some(length - 1) } else { None };
            ("cas", json!([previous_length, length]), returned.is_some())
        }
    };
    let line = |kind: &str, extra_field: Option<(&str, Json)>| {
        let mut line = json!({ "process": command.client.0, "type": kind, "f": function });
        if let Some(key) = key {
            line["key"] = text(key);
        }
        if let Some((field, value)) = extra_field {
            line[field] = value;
        }
        line
    };
    let argument_field = if argument.is_null() { None } else { Some(("value", argument)) };
    let invocation = line("invoke", argument_field);
    let completion = reply.map(|reply| match reply {
        Reply::Read(value) => line("ok", Some(("value", json!(value.map(text))))),
        Reply::Swapped(swapped) => line("ok", Some(("result", json!(swapped)))),
        _ if reply_means_success && matches!(action, Action::Cas(..) | Action::Append(_)) => {
            line("ok", Some(("result", json!(true))))
        }
        _ if reply_means_success && action != Action::Read => line("ok", None),
        // The reply is only an acknowledgement, so the outcome is unknown.
        _ => line("info", None),
    });
    Some((invocation, completion))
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
