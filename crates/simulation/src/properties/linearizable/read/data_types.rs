//! Recognises history entries for data types other than registers, which Jepsen, Elle and Maelstrom also test. They are
//! not supported, and naming the data type gives a clearer error message.

use super::super::error::EntryError;
use super::{Fields, keyword};
use serde_json::Value as Json;

const TRANSACTION: &str = "a transaction, as in Elle's list-append and rw-register";

/// Returns an error if the entry operates on something other than a register.
pub(super) fn unsupported_error(fields: &Fields) -> Option<EntryError> {
    // The value of a transaction is a list of steps, such as `[[:append 1 2] [:r 1 nil]]`.
    let is_step = |step: &Json| step.as_array().is_some_and(|parts| parts.len() > 1 && parts[0].is_string());
    let steps = fields.value.as_ref().and_then(Json::as_array);
    let operation = match keyword(&fields.f).as_deref() {
        _ if steps.is_some_and(|steps| !steps.is_empty() && steps.iter().all(is_step)) => TRANSACTION,
        Some("txn" | "transaction") => TRANSACTION,
        Some("add" | "remove" | "inc" | "incr" | "increment" | "dec" | "decr") => "an operation on a set or a counter",
        Some("enqueue" | "dequeue" | "drain" | "push" | "pop" | "send" | "poll") => "an operation on a queue",
        Some("acquire" | "release" | "lock" | "unlock") => "an operation on a lock",
        Some("transfer") => "a transfer between accounts",
        _ => return None,
    };
    Some(EntryError::UnsupportedDataType { operation })
}
