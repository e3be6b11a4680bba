//! Adds a location, such as a file name or an option, to an error.
//!
//! Commands return [`anyhow::Result`], and the program prints only the outermost error, on one line. It does not print
//! the chain of sources, because the libraries' messages already include their causes. Therefore, use
//! [`PrefixError::prefix_error`] on a `Result`: `anyhow::Context` would hide the original message.

use std::fmt::Display;

/// An error and where it occurred.
#[derive(Debug, thiserror::Error)]
#[error("{location}: {cause}")]
struct LocatedError {
    location: String,
    cause: anyhow::Error,
}

pub(crate) trait PrefixError<T> {
    /// Wraps the error, so that it displays as `location: message`.
    fn prefix_error(self, location: impl Display) -> anyhow::Result<T>;
}

impl<T, E: Into<anyhow::Error>> PrefixError<T> for Result<T, E> {
    fn prefix_error(self, location: impl Display) -> anyhow::Result<T> {
        self.map_err(|error| LocatedError { location: location.to_string(), cause: error.into() }.into())
    }
}
