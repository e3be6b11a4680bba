//! Methods that earlier releases published with `String` errors. Each wraps the typed method with the prefix `try_`.

use crate::figure::{Figure, Options, Request, Slides};
use consensus_engine::session::Session;

impl<'a> Figure<'a> {
    /// Like [`Self::try_of`], but returns the error as text.
    pub fn of(session: &'a Session, shown: u64, request: &Request) -> Result<Figure<'a>, String> {
        Self::try_of(session, shown, request).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_with`], but returns the error as text.
    pub fn with(session: &'a Session, shown: u64, request: &Request, options: &Options) -> Result<Figure<'a>, String> {
        Self::try_with(session, shown, request, options).map_err(|error| error.to_string())
    }

    /// Like [`Self::try_mermaid`], but returns the error as text.
    pub fn mermaid(&self) -> Result<String, String> {
        self.try_mermaid().map_err(|error| error.to_string())
    }
}

impl Slides {
    /// Like [`Self::try_of`], but returns the error as text.
    pub fn of(session: &Session, shown: u64, request: &Request, options: &Options) -> Result<Slides, String> {
        Self::try_of(session, shown, request, options).map_err(|error| error.to_string())
    }
}
