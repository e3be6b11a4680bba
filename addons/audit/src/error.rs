//! The errors of reading a message log.

use super::accounting::UnusedLines;
use consensus_simulation::input::{FileError, InputError};
use thiserror::Error;

const EXAMPLE_LINE: &str = r#"{"kind":"send","from":0,"to":1,"type":"RequestVote","fields":{"term":1}}"#;

/// A file of a log could not be read.
#[derive(Debug, Error)]
#[error("{file}: {cause}")]
pub struct ReadError {
    /// The name under which the file was given to the reader.
    pub file: String,
    pub cause: ReadErrorKind,
}

/// Why a file could not be read. The limits apply to all files of a log together.
#[derive(Debug, Error)]
pub enum ReadErrorKind {
    /// The source of the bytes failed.
    #[error(transparent)]
    Io(#[from] std::io::Error),
    /// A gzip file could not be unpacked.
    #[error(transparent)]
    Unpack(#[from] InputError),
    /// The file is not text in a supported encoding.
    #[error(transparent)]
    Decode(#[from] FileError),
    /// The unpacked files exceed [`MAX_BYTES`](crate::MAX_BYTES).
    #[error("the log has more than {limit} bytes; audit one run at a time")]
    TooManyBytes { limit: u64 },
    /// The log has more than `limit` events.
    #[error("the log has more than {limit} events; audit one run at a time")]
    TooManyEvents { limit: usize },
    /// The log exceeds [`MAX_NODES`](crate::MAX_NODES).
    #[error("the log has more than {limit} nodes; give each node one name in all lines")]
    TooManyNodes { limit: usize },
}

/// No message was found in any file. `file` is the name of the log's file, if it has exactly one.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum NoMessagesError {
    /// Some lines look like events, but have no `kind`.
    #[error(
        r#"{} does not say whether a message is sent or received; add "kind":"send" or "kind":"receive""#,
        log_name(.file)
    )]
    MissingKind { file: Option<String> },
    /// Some lines look like events, but could not be read.
    #[error("{} has no message that the audit understands. {lines}", log_name(.file))]
    Unreadable { file: Option<String>, lines: UnusedLines },
    /// No line looks like a message.
    #[error("{} has no message; print each one as a line such as {}", log_name(.file), EXAMPLE_LINE)]
    NoneLogged { file: Option<String> },
}

fn log_name(file: &Option<String>) -> &str {
    file.as_deref().unwrap_or("the log")
}
