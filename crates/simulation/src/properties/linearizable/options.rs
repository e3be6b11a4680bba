//! What a history file does not say: the first value of its registers, and which order is that of time.

use crate::input::InputError;
use serde::{Deserialize, Serialize};
use serde_json::Value as Json;

/// How [`parse_with`](super::parse_with) reads a file.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Options {
    /// The first value of every register. With null, the registers start empty.
    pub initial: Json,
    /// The order of time. Without it, that is the order of the file, unless the times of the entries rule it out.
    pub order: Option<Order>,
}

/// Where the real-time order of the entries comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Order {
    /// The order in the file.
    File,
    /// The times of the entries.
    Time,
}

impl Order {
    /// Reads `file` or `time`.
    pub fn from_word(word: &str) -> Result<Order, InputError> {
        serde_json::from_value(word.into()).map_err(|_| InputError::Unreadable("expected file or time".to_owned()))
    }
}

impl Options {
    /// Sets the first value as a person has typed it: `0`, `true`, `nil`, `null`, `:keyword`, `"text"` or a bare word.
    pub fn set_initial(&mut self, typed: &str) {
        self.initial = match typed.trim() {
            "nil" => Json::Null,
            text => serde_json::from_str(text).unwrap_or_else(|_| text.into()),
        };
    }
}
