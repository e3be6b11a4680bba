//! Identifies the clients of a history.

use super::quote::quoted;
use serde::Deserialize;
use std::fmt;

/// A client, which Jepsen calls a process. It displays as `3` or `"c1"`.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Deserialize)]
#[serde(untagged)]
pub enum Process {
    Number(u64),
    Name(Box<str>),
}

impl Process {
    /// Parses a number such as `3` or `3.0`, or a name such as `c1` or `:alice`. Returns `None` for an empty name.
    pub(super) fn from_text(text: &str) -> Option<Process> {
        let name = text.trim().trim_start_matches(':');
        match name.strip_suffix(".0").unwrap_or(name).parse() {
            Ok(number) => Some(Process::Number(number)),
            Err(_) if name.is_empty() => None,
            Err(_) => Some(Process::Name(name.into())),
        }
    }
}

impl fmt::Display for Process {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Process::Number(number) => number.fmt(f),
            Process::Name(name) => f.write_str(&quoted(name)),
        }
    }
}
