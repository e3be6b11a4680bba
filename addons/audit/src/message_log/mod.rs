//! The model of the log viewer, in which users open the message log of their own Raft implementation. This module
//! parses the log files and audits them, that is, checks them against Raft's rules.
//!
//! [`Selection`] filters the events, and [`Diagram`] lays them out. Time runs downwards, with one row per event, as in
//! the log itself.

mod diagram;
mod opening;
mod selection;
pub mod words;

pub use diagram::{Arrow, Diagram, HEAD, short_names};
pub use opening::Opening;
pub use selection::{PAGE, Scope, Selection};

use crate::{Finding, Log, NoMessagesError, ReadError, Report, UnknownMeaningError, UnknownName};
use std::rc::Rc;

/// The file name and contents of an example log, in which a node votes twice in one term.
pub const EXAMPLE: (&str, &str) = ("raft-two-votes.log", include_str!("../../logs/raft-two-votes.log"));
/// The maximum total size of the files that are opened together, in bytes.
pub const MAX_BYTES: usize = 128 << 20;
/// The maximum number of message types that the filter offers.
const MAX_MESSAGE_TYPES: usize = 24;

/// The name and contents of each file.
type Files = Vec<(String, Vec<u8>)>;

/// A name in the log that the audit does not recognise, and the standard name to which the user has mapped it, if any.
pub type Naming = (UnknownName, Option<&'static str>);

/// The reason why log files cannot be opened. It displays as a message for the user.
#[derive(Debug, thiserror::Error)]
pub enum OpenError {
    /// A name is mapped to something that is not a standard name.
    #[error(transparent)]
    UnknownMeaning(#[from] UnknownMeaningError),
    /// A file cannot be read.
    #[error(transparent)]
    Read(#[from] ReadError),
    /// The files contain no messages.
    #[error(transparent)]
    NoMessages(#[from] NoMessagesError),
}

/// A parsed log with its audit report.
pub struct Opened {
    pub log: Log,
    pub report: Report,
    /// The types of its messages, in the order in which they first appear.
    pub types: Vec<String>,
    /// The file names.
    pub(crate) files: Vec<String>,
    /// The unrecognised names, with the user's mappings.
    pub names: Vec<Naming>,
    /// The original files, for parsing them again when a mapping changes. Empty if all names are recognised.
    sources: Rc<Files>,
}

impl Opened {
    /// Reads the example.
    pub fn example() -> Result<Opened, OpenError> {
        Opening::new(vec![(EXAMPLE.0.to_owned(), EXAMPLE.1.into())]).finish()
    }

    /// Returns the finding to show first: the proven rule violation, or else the first suspected one.
    pub fn focus(&self) -> Option<&Finding> {
        self.report.audit.finding.as_ref().or(self.report.suspicions.first().map(|suspicion| &suspicion.finding))
    }
}
