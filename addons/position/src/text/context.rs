//! Records the parser's assumptions, and enumerates the interpretations (*readings*) of an ambiguous text by parsing it
//! once for each combination of choices.

use super::mistake::{Location, Mistake, Result};
use crate::position::Position;
use std::collections::BTreeSet;

/// A parsed cluster state, with the assumptions that the parser made.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reading {
    pub position: Position,
    /// Sentences to show next to the answer.
    pub assumptions: Vec<String>,
}

/// The state of one pass over a text. An ambiguity is identified by its message, and is resolved alike in all rows.
#[derive(Clone, Default)]
pub(super) struct Context {
    /// The ambiguities for which this pass takes the second option.
    alternatives: BTreeSet<&'static str>,
    /// The ambiguities that this pass has met.
    ambiguities: Vec<&'static str>,
    /// The first reason why the user must confirm this reading.
    doubt: Option<Mistake>,
    assumptions: Vec<String>,
}

impl Context {
    /// Records an assumption, which is shown next to the answer.
    pub(crate) fn assume(&mut self, assumption: impl Into<String>) {
        let assumption = assumption.into();
        if !self.assumptions.contains(&assumption) {
            self.assumptions.push(assumption);
        }
    }

    /// Records an assumption that the user must confirm before there is an answer.
    pub(crate) fn confirm(&mut self, location: Location, message: impl Into<String>, assumption: impl Into<String>) {
        self.doubt.get_or_insert_with(|| location.mistake(message));
        self.assume(assumption);
    }

    /// Returns whether this pass takes the first of two options. Another pass takes the other one.
    pub(crate) fn choose(&mut self, location: Location, message: &'static str, [first, second]: [&str; 2]) -> bool {
        let takes_first = !self.alternatives.contains(message);
        self.ambiguities.push(message);
        self.confirm(location, message, if takes_first { first } else { second });
        takes_first
    }
}

/// Calls `read` for each combination of options until a reading needs no confirmation. Otherwise fails with an error
/// that lists the possible readings.
pub(crate) fn only_reading(text: &str, read: impl Fn(&mut Context) -> Result<Position>) -> Result<Reading> {
    let mut passes = vec![BTreeSet::new()];
    let mut readings: Vec<Reading> = Vec::new();
    let mut first_doubt = None;
    let mut last_error = None;
    let mut next_pass = 0;
    while let Some(alternatives) = passes.get(next_pass).cloned() {
        next_pass += 1;
        let mut context = Context { alternatives, ..Context::default() };
        match read(&mut context) {
            Err(mistake) => last_error = Some(mistake),
            Ok(position) if is_standard(text, &position) => return Ok(Reading { position, assumptions: Vec::new() }),
            Ok(position) if context.doubt.is_none() => {
                return Ok(Reading { position, assumptions: context.assumptions });
            }
            Ok(position) => {
                first_doubt = first_doubt.or(context.doubt);
                if readings.iter().all(|reading| reading.position != position) {
                    readings.push(Reading { position, assumptions: context.assumptions });
                }
            }
        }
        for ambiguity in context.ambiguities {
            let mut alternatives = context.alternatives.clone();
            alternatives.insert(ambiguity);
            if !passes.contains(&alternatives) {
                passes.push(alternatives);
            }
        }
    }
    let mistake = first_doubt.or(last_error).expect("the first pass has ended with a doubt or an error");
    Err(Mistake { readings, ..mistake })
}

/// Returns whether a text is the standard notation of a position.
fn is_standard(text: &str, position: &Position) -> bool {
    let lines = text.trim_start_matches('\u{feff}').lines().map(str::trim);
    lines.filter(|line| !line.is_empty() && !line.starts_with('#')).eq(position.to_string().lines())
}
