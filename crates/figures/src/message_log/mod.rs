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

use consensus_engine::internal::audit::{Finding, Log, Names, Reader, Report, UnknownName};
use std::rc::Rc;

/// A log with one mistake.
pub const EXAMPLE: (&str, &str) = ("raft-two-votes.log", include_str!("../../logs/raft-two-votes.log"));
/// The most bytes of all files that the page reads together.
pub const MOST_BYTES: usize = 128 << 20;
/// The most types of message that can be filtered.
const MOST_TYPES: usize = 24;

/// The names and the bytes of some files.
type Files = Vec<(String, Vec<u8>)>;

/// A name of the visitor's program, and the meaning that the visitor has given to it.
pub type Naming = (UnknownName, Option<&'static str>);

/// A log that has been read and judged.
pub struct Opened {
    pub log: Log,
    pub report: Report,
    /// The types of its messages, in the order in which they first appear.
    pub types: Vec<String>,
    pub files: Vec<String>,
    /// The names that the audit does not know by itself.
    pub names: Vec<Naming>,
    /// The files, if they may have to be read again with other names.
    sources: Rc<Files>,
}

impl Opened {
    /// Reads files with their names. An error is one sentence.
    pub fn read(files: Files) -> Result<Opened, String> {
        Opened::read_with(Rc::new(files), Vec::new())
    }

    /// Reads the files again, with these meanings of their names.
    pub fn renamed(&self, names: Vec<Naming>) -> Result<Opened, String> {
        Opened::read_with(self.sources.clone(), names)
    }

    fn read_with(sources: Rc<Files>, mut names: Vec<Naming>) -> Result<Opened, String> {
        let mut known = Names::default();
        for (unknown, meaning) in &names {
            meaning.map_or(Ok(()), |meaning| known.add(&unknown.name, meaning))?;
        }
        let mut reader = Reader::with_names(known);
        for (name, bytes) in sources.iter() {
            reader.read(name, bytes)?;
        }
        let log = reader.finish()?;
        let mut types: Vec<String> = Vec::new();
        for name in (0..log.len()).map(|event| log.message_type(event)) {
            if !name.is_empty() && types.len() < MOST_TYPES && !types.iter().any(|own| own == name) {
                types.push(name.to_owned());
            }
        }
        let report = log.report();
        for unknown in &report.unknown_names {
            if !names.iter().any(|(own, _)| own.name == unknown.name && own.meanings() == unknown.meanings()) {
                names.push((unknown.clone(), None));
            }
        }
        let files = sources.iter().map(|(name, _)| name.clone()).collect();
        let sources = if names.is_empty() { Rc::default() } else { sources };
        Ok(Opened { log, report, types, files, names, sources })
    }

    /// Reads the example.
    pub fn example() -> Result<Opened, String> {
        Opened::read(vec![(EXAMPLE.0.to_owned(), EXAMPLE.1.into())])
    }

    /// Returns what the page opens at: the finding, or else the first suspicion.
    pub fn focus(&self) -> Option<&Finding> {
        self.report.audit.finding.as_ref().or(self.report.suspicions.first().map(|suspicion| &suspicion.finding))
    }
}
