//! Methods that were released with `String` errors. Each wraps a method that returns a typed error.

use crate::exercise::Exercise;
use crate::trial::{Trial, TrialOptions};

impl Exercise {
    /// Like [`Self::try_from_json`], but returns the error as text.
    pub fn from_json(text: impl AsRef<[u8]>) -> Result<Exercise, String> {
        Self::try_from_json(text).map_err(|error| error.to_string())
    }
}

impl Trial {
    /// Like [`Self::try_new`], but returns the error as text.
    pub fn new(code: &str, options: TrialOptions<'_>) -> Result<Trial, String> {
        Self::try_new(code, options).map_err(|error| error.to_string())
    }
}
