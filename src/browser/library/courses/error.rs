//! The errors of loading a course and its files.

use crate::browser::platform::files::JavaScriptError;
use consensus_engine::learning::DocumentError;
use consensus_simulation::input::FileError;
use consensus_simulation::scenario::JsonError;
use consensus_teaching::collection::LookupError;
use consensus_teaching::homework::{self, SourceError};
use consensus_teaching::{deck, outline};

/// The reason why a course, a slide deck or a file of the site could not be loaded.
#[derive(Clone, Debug, thiserror::Error)]
pub(crate) enum LoadError {
    /// The server returned an error status, or the download was interrupted.
    #[error("{address} could not be loaded.")]
    BadResponse { address: String },
    /// A collection refers to a file that is not among the shipped ones.
    #[error("{}", homework::words::not_on_the_site(.path))]
    NotOnSite { path: String },
    /// A local deck refers to another file, which the page cannot read.
    #[error("{}", deck::words::needs_host(.name))]
    NeedsHost { name: String },
    #[error("{}", outline::words::NO_DECK)]
    UnknownDeck,
    #[error("{}", deck::words::NO_SCENARIOS)]
    EmptyDeck,
    #[error("{address}: {cause}")]
    InFile { address: String, cause: Box<LoadError> },
    #[error(transparent)]
    JavaScript(#[from] JavaScriptError),
    #[error(transparent)]
    File(#[from] FileError),
    #[error(transparent)]
    Json(#[from] JsonError),
    #[error(transparent)]
    Document(#[from] DocumentError),
    #[error(transparent)]
    Lookup(#[from] LookupError),
    #[error(transparent)]
    Source(#[from] SourceError),
}

impl LoadError {
    /// Adds the address of the file in which `cause` occurred.
    pub(super) fn in_file(address: &str, cause: impl Into<LoadError>) -> LoadError {
        LoadError::InFile { address: address.to_owned(), cause: Box::new(cause.into()) }
    }
}
