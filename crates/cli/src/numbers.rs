//! Parsing and defaults for numeric command-line options.

use anyhow::{Context, Result};
use std::fmt::Display;
use std::str::FromStr;

/// Returns a clap value parser that accepts the numbers in `min..=max`.
pub(crate) fn number<T>(min: T, max: T) -> impl Fn(&str) -> Result<T> + Clone
where
    T: Copy + Display + FromStr + PartialOrd,
{
    move |text| {
        let number = text.parse().ok().filter(|number| (min..=max).contains(number));
        number.with_context(|| format!("expected a number from {min} to {max}, found {text:?}"))
    }
}

/// Returns the number of threads that a search uses by default.
pub(crate) fn default_threads() -> usize {
    std::thread::available_parallelism().map_or(1, usize::from)
}
