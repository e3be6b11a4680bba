//! The node states, disks and messages of a JavaScript program. Each is stored as JSON text. The interpreter sorts the
//! keys, so equal values have equal text and equal fingerprints (64-bit hashes).

use crate::command::{self, ShowValue};
use crate::error::HandlerError;
use crate::names::intern;
use crate::view::View;
use consensus_protocols::fingerprint;
use consensus_simulation::scenario::json;
use serde_json::Value;
use std::hash::{Hash, Hasher};

/// JSON text with its fingerprint.
#[derive(Debug)]
pub(crate) struct Json {
    pub text: String,
    pub fingerprint: u64,
}

impl Json {
    /// Serialises `value`. Fails if the text exceeds `max_bytes`; the error refers to the value as `subject`.
    pub(crate) fn new(value: &Value, subject: &'static str, max_bytes: usize) -> Result<Json, HandlerError> {
        let text = value.to_string();
        check_size(subject, text.len(), max_bytes)?;
        Ok(Json { fingerprint: fingerprint::of(&text), text })
    }

    /// Parses the text back into a value.
    pub(crate) fn value(&self) -> Value {
        json::parse(self.text.as_bytes()).unwrap_or_default()
    }

    /// Returns the fields of an object, formatted for display. Any other value becomes a single field named "state".
    pub(crate) fn fields(&self, show: ShowValue<'_>) -> Vec<(&'static str, String)> {
        let display = |value: &Value| command::with_values(&format_unquoted(value), show);
        match self.value() {
            Value::Object(fields) => {
                fields.iter().map(|(name, value)| (intern(&command::with_values(name, show)), display(value))).collect()
            }
            other => vec![("state", display(&other))],
        }
    }
}

impl Hash for Json {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        hasher.write_u64(self.fingerprint);
    }
}

fn check_size(subject: &'static str, bytes: usize, max_bytes: usize) -> Result<(), HandlerError> {
    if bytes <= max_bytes {
        return Ok(());
    }
    Err(HandlerError::TooLarge { subject, bytes, max_bytes })
}

/// Formats a value like JSON, but without quotes: `{term: 2, votes: [0, 1]}`.
fn format_unquoted(value: &Value) -> String {
    match value {
        Value::String(text) if !text.is_empty() => text.clone(),
        Value::Array(items) => format!("[{}]", items.iter().map(format_unquoted).collect::<Vec<_>>().join(", ")),
        Value::Object(fields) => {
            let fields: Vec<String> =
                fields.iter().map(|(name, value)| format!("{name}: {}", format_unquoted(value))).collect();
            format!("{{{}}}", fields.join(", "))
        }
        other => other.to_string(),
    }
}

/// The in-memory state of a node.
#[derive(Debug)]
pub(crate) struct State {
    pub json: Json,
    /// The role, epoch and log that the program's `show` function reports for this state.
    pub view: View,
    /// The fingerprints of the name and the value of each field.
    pub fields: Vec<(u64, u64)>,
    fingerprint: u64,
}

impl State {
    /// Creates a state from its value, the text of that value, and its view.
    pub(crate) fn new(value: &Value, json: Json, view: View) -> State {
        let fields = value.as_object().into_iter().flatten();
        let fields = fields.map(|(name, value)| (fingerprint::of(name), fingerprint::of(value))).collect();
        State { fingerprint: fingerprint::of(&(&json, &view)), json, view, fields }
    }

    /// Returns the state of a node that has failed to start.
    pub(crate) fn empty() -> State {
        State::new(&Value::Null, Json { text: "{}".to_owned(), fingerprint: 0 }, View::default())
    }
}

impl Hash for State {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        hasher.write_u64(self.fingerprint);
    }
}

/// The keys of a disk in ascending order, each with the JSON text of its value.
#[derive(Clone, Debug, Default, Hash)]
pub(crate) struct Disk(Vec<(String, String)>);

impl Disk {
    /// Returns a copy of the disk with the keys of `write` set. Fails if the result exceeds `max_bytes`.
    pub(crate) fn after(&self, write: &[(String, String)], max_bytes: usize) -> Result<Disk, HandlerError> {
        let mut entries = self.0.clone();
        for (key, value) in write {
            match entries.binary_search_by(|(existing, _)| existing.cmp(key)) {
                Ok(index) => entries[index].1.clone_from(value),
                Err(index) => entries.insert(index, (key.clone(), value.clone())),
            }
        }
        check_size("the disk", entries.iter().map(|(key, value)| key.len() + value.len()).sum(), max_bytes)?;
        Ok(Disk(entries))
    }

    /// Returns the keys and their values, formatted for display.
    pub(crate) fn fields(&self, show: ShowValue<'_>) -> Vec<(&'static str, String)> {
        Json { text: self.text(), fingerprint: 0 }.fields(show)
    }

    /// Returns the disk as a JSON object.
    pub(crate) fn text(&self) -> String {
        let fields: Vec<String> =
            self.0.iter().map(|(key, value)| format!("{}:{value}", Value::from(&**key))).collect();
        format!("{{{}}}", fields.join(","))
    }
}

/// A message that a program has sent, with the metadata that the engine needs.
#[derive(Debug, Hash)]
pub(crate) struct Message {
    pub json: Json,
    /// The index of its `type` among the message kinds that the program declares.
    pub kind: u8,
    /// Its field `term`, `ballot`, `epoch` or `view`; 0 if it has none.
    pub epoch: u64,
    /// `false` for a rejection: its kind is declared as `refuse`, or its field `ok`, `granted` or `success` is false.
    pub positive: bool,
}

impl Message {
    /// Returns the fields other than `type`.
    pub(crate) fn fields(&self, show: ShowValue<'_>) -> Vec<(&'static str, String)> {
        let mut fields = self.json.fields(show);
        fields.retain(|(name, _)| *name != "type");
        fields
    }
}
