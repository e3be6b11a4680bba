//! The parse error for the text of a position (a cluster state that a user enters), with its location and advice.

use super::Reading;

/// The reason why a text is invalid or ambiguous. Lines and columns count from 1, in characters.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("line {line}, column {column}: {message}{}\n\n{hint}{}", list_readings(.readings), list_examples(.examples))]
pub struct Mistake {
    pub line: usize,
    pub column: usize,
    pub message: String,
    /// How to retype the text in the standard notation.
    pub hint: String,
    pub examples: &'static [Example],
    /// What an ambiguous text may mean.
    pub readings: Vec<Reading>,
}

/// A position in the standard notation, with the rule that it shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Example {
    pub rule: &'static str,
    pub text: &'static str,
}

fn list_examples(examples: &[Example]) -> String {
    examples.iter().map(|Example { rule, text }| format!("\n\n{rule}\n{text}")).collect()
}

fn list_readings(readings: &[Reading]) -> String {
    let paragraph = |reading: &Reading| {
        format!("\n\n{} If you mean this, type:\n{}", reading.assumptions.join(" "), reading.position)
    };
    readings.iter().map(paragraph).collect()
}

pub(super) type Result<T> = std::result::Result<T, Mistake>;

/// A location in a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Location {
    pub line: usize,
    pub column: usize,
}

impl Location {
    pub(super) const START: Location = Location { line: 1, column: 1 };

    /// Returns a mistake at this location.
    pub(crate) fn mistake(self, message: impl Into<String>) -> Mistake {
        let Location { line, column } = self;
        Mistake { line, column, message: message.into(), hint: String::new(), examples: &[], readings: Vec::new() }
    }

    /// Fails with a mistake at this location.
    pub(crate) fn fail<T>(self, message: impl Into<String>) -> Result<T> {
        Err(self.mistake(message))
    }
}
