//! The released way to word a verdict, which has only the text of the verdict to find the property in.

use crate::details::words::guarantee;
use crate::english::upper;

/// Returns the verdict of a report as a sentence. Prefer [`verdict_on`](crate::check::words::verdict_on).
pub fn verdict(verdict: &str) -> String {
    match verdict.split_once(" is violated") {
        Some((name, rest)) => format!("{} is violated{rest}.", guarantee(name)),
        None => format!("{}.", upper(verdict)),
    }
}
