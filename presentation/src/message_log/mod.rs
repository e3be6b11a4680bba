//! The message log of another program: which of its events are shown, and the space–time diagram of those.
//!
//! Time runs downwards, so that each event has a row with its words, as in the log itself.

mod diagram;
mod selection;
#[cfg(test)]
mod tests;
pub mod words;

pub use diagram::{Arrow, Diagram, HEAD};
pub use selection::{PAGE, Scope, Selection};

use consensus_engine::internal::audit::{Audit, Log, Reader};

/// A log with one mistake.
pub const EXAMPLE: (&str, &str) = ("raft-two-votes.log", include_str!("../../logs/raft-two-votes.log"));
/// The most bytes of all files that the page reads together.
pub const MOST_BYTES: usize = 128 << 20;
/// The most types of message that can be filtered.
const MOST_TYPES: usize = 24;

/// A log that has been read and judged.
pub struct Opened {
    pub log: Log,
    pub audit: Audit,
    /// The types of its messages, in the order in which they first appear.
    pub types: Vec<String>,
    pub files: Vec<String>,
}

impl Opened {
    /// Reads files with their names. An error is one sentence.
    pub fn read(files: Vec<(String, Vec<u8>)>) -> Result<Opened, String> {
        let (mut reader, mut names) = (Reader::default(), Vec::new());
        for (name, bytes) in files {
            reader.read(&name, &bytes)?;
            names.push(name);
        }
        let log = reader.finish()?;
        let mut types: Vec<String> = Vec::new();
        for name in (0..log.len()).map(|event| log.message_type(event)) {
            if !name.is_empty() && types.len() < MOST_TYPES && !types.iter().any(|own| own == name) {
                types.push(name.to_owned());
            }
        }
        Ok(Opened { audit: log.audit(), log, types, files: names })
    }

    /// Reads the example.
    pub fn example() -> Result<Opened, String> {
        Opened::read(vec![(EXAMPLE.0.to_owned(), EXAMPLE.1.into())])
    }
}
