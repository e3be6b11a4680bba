//! Options for parsing a client history. They supply what the file does not state: the initial value of the registers,
//! and whether the file order or the timestamps give the real-time order.

use crate::input::InputError;
use serde::{Deserialize, Serialize};
use serde_json::Value as Json;

/// How [`parse_with`](super::parse_with) reads a file.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Options {
    /// The initial value of every register. With null, the registers start empty.
    pub initial: Json,
    /// The source of the real-time order. With `None`, both orders are judged if they contradict each other, unless
    /// the file is grouped by client or by operation.
    pub order: Option<Order>,
}

/// Where the real-time order of the entries comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Order {
    /// The order in the file.
    File,
    /// The timestamps of the entries.
    Time,
}

impl Order {
    /// Parses `file` or `time`.
    pub fn from_word(word: &str) -> Result<Order, InputError> {
        serde_json::from_value(word.into()).map_err(|_| InputError::Unreadable("expected file or time".to_owned()))
    }
}

impl Options {
    /// Sets the initial value from user input: `0`, `true`, `nil`, `null`, `:keyword`, `"text"` or a bare word.
    pub fn set_initial(&mut self, typed: &str) {
        self.initial = match typed.trim() {
            "nil" => Json::Null,
            text => serde_json::from_str(text).unwrap_or_else(|_| text.into()),
        };
    }
}
