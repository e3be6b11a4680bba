//! Recognises the data types other than registers that Jepsen, Elle and Maelstrom test.

use super::super::history::ONLY_REGISTERS;
use super::{Fields, word};
use serde_json::Value as Json;

const TRANSACTION: &str = "a transaction, as in Elle's list-append and rw-register";

/// Says that an entry belongs to another data type, if it does.
pub(super) fn refusal(fields: &Fields) -> Option<String> {
    let is_step = |step: &Json| step.as_array().is_some_and(|parts| parts.len() > 1 && parts[0].is_string());
    let steps = fields.value.as_ref().and_then(Json::as_array);
    let what = match word(&fields.f).as_deref() {
        _ if steps.is_some_and(|steps| !steps.is_empty() && steps.iter().all(is_step)) => TRANSACTION,
        Some("txn" | "transaction") => TRANSACTION,
        Some("add" | "remove" | "inc" | "incr" | "increment" | "dec" | "decr") => "an operation on a set or a counter",
        Some("enqueue" | "dequeue" | "drain" | "push" | "pop" | "send" | "poll") => "an operation on a queue",
        Some("acquire" | "release" | "lock" | "unlock") => "an operation on a lock",
        Some("transfer") => "a transfer between accounts",
        _ => return None,
    };
    Some(format!("the entry is {what}; {ONLY_REGISTERS}"))
}
