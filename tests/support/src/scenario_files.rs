//! Sample scenario files as JSON, helpers that edit them, and assertions on the errors for invalid files.

use consensus_simulation::scenario::Scenario;
use serde_json::{Value, json};

/// The file that the format's documentation shows.
pub const DOCUMENTED: &str = r#"{
  "version": 1,
  "title": "Old leader behind a partition",
  "protocol": "raft",
  "variant": "correct",
  "nodes": 5,
  "seed": 7,
  "settings": { "pre_vote": true, "election_timeout_ms": [150, 300] },
  "network": { "model": "partially-synchronous", "min_ms": 5, "delta_ms": 50, "gst_ms": 2000,
               "drift_ppm": 200, "loss": 0.05, "duplication": 0.0, "scheduler": "random" },
  "clients": { "count": 2, "operations": 20, "state_machine": "register", "think_ms": 100, "timeout_ms": 1000 },
  "script": [
    { "at_ms": 500,  "do": "propose", "node": 0, "value": "x" },
    { "at_ms": 3000, "do": "partition", "groups": [[0, 1], [2, 3, 4]] },
    { "at_ms": 6000, "do": "heal" }
  ],
  "stop": { "at_ms": 10000, "events": 200000, "quiescent": true }
}"#;

/// Returns [`DOCUMENTED`] as a JSON value.
pub fn documented() -> Value {
    serde_json::from_str(DOCUMENTED).unwrap()
}

/// Returns a file with only the required fields.
pub fn smallest() -> Value {
    json!({ "version": 1, "protocol": "raft", "nodes": 3, "network": { "model": "asynchronous" },
            "stop": { "quiescent": true } })
}

/// Parses and validates `file` as a scenario.
pub fn read(file: &Value) -> Result<Scenario, String> {
    Scenario::try_from_json(file.to_string()).map_err(|error| error.to_string())
}

/// Returns `file` with `value` at `pointer`, such as "/network/loss". An index past the end of an array appends.
pub fn with(mut file: Value, pointer: &str, value: Value) -> Value {
    let (parent, name) = pointer.rsplit_once('/').unwrap();
    match file.pointer_mut(parent).unwrap_or_else(|| panic!("{parent} is not in the file")) {
        Value::Array(items) => match name.parse::<usize>().unwrap() {
            i if i < items.len() => items[i] = value,
            _ => items.push(value),
        },
        other => {
            other.as_object_mut().unwrap().insert(name.to_string(), value);
        }
    }
    file
}

/// Returns `file` without the field at `pointer`.
pub fn without(mut file: Value, pointer: &str) -> Value {
    let (parent, name) = pointer.rsplit_once('/').unwrap();
    file.pointer_mut(parent).unwrap().as_object_mut().unwrap().remove(name).unwrap();
    file
}

/// Returns the smallest file with the given network.
pub fn network(network: Value) -> Value {
    with(smallest(), "/network", network)
}

/// Returns a file that runs `script` under the manual scheduler.
pub fn manual(script: Value) -> Value {
    with(network(json!({ "model": "asynchronous", "scheduler": "manual" })), "/script", script)
}

/// Returns a file that runs a single step under the manual scheduler.
pub fn step(step: Value) -> Value {
    manual(json!([step]))
}

/// Asserts that `file` is rejected with `message`.
#[track_caller]
pub fn assert_rejected(file: &Value, message: &str) {
    assert_eq!(read(file).map(|_| "the file is accepted"), Err(message.to_string()));
}

/// Asserts that the documented file, with `value` at `pointer`, is rejected with `message`.
#[track_caller]
pub fn assert_rejected_with(pointer: &str, value: Value, message: &str) {
    assert_rejected(&with(documented(), pointer, value), message);
}

/// Asserts that a file whose only step is `value` is rejected with `message`.
#[track_caller]
pub fn assert_step_rejected(value: Value, message: &str) {
    assert_rejected(&step(value), message);
}

/// Asserts that the raw `text` is rejected with `message`.
#[track_caller]
pub fn assert_text_rejected(text: impl AsRef<[u8]>, message: &str) {
    assert_eq!(
        Scenario::try_from_json(text).map(|_| "the file is accepted").map_err(|error| error.to_string()),
        Err(message.to_string())
    );
}
