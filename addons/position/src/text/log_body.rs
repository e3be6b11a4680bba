//! The parser's intermediate form of one Raft log, before its numbers are interpreted as terms or indexes.

use super::entries::RawEntry;
use super::mistake::{Location, Result};
use super::notes::Notes;
use super::rows::Row;
use super::tokens::Token;
use crate::position::{MAX_TERM, Term};

/// A parsed row.
pub(crate) struct Body<'a> {
    pub row: &'a Row,
    /// The tokens to which the spans of the entries refer.
    pub tokens: &'a [Token],
    /// `None` is a hole.
    pub cells: Vec<Option<RawEntry>>,
    /// Where the text marks the whole log as unknown, if it does.
    pub unknown: Option<Location>,
    pub notes: Notes,
}

impl Body<'_> {
    pub(super) fn entries(&self) -> impl Iterator<Item = &RawEntry> {
        self.cells.iter().flatten()
    }

    /// Returns each pair of successive entries, skipping holes.
    pub(crate) fn neighbours(&self) -> impl Iterator<Item = (&RawEntry, &RawEntry)> {
        self.entries().zip(self.entries().skip(1))
    }

    /// Returns the tokens between two entries.
    pub(super) fn between(&self, left: &RawEntry, right: &RawEntry) -> &[Token] {
        &self.tokens[left.span.end..right.span.start]
    }

    pub(crate) fn remove_final_holes(&mut self) {
        while self.cells.pop_if(|last| last.is_none()).is_some() {}
    }
}

/// Parses a term between `min` and [`MAX_TERM`].
pub(crate) fn parse_term(text: &str, min: Term, location: Location) -> Result<Term> {
    match text.parse() {
        Ok(term) if (min..=MAX_TERM).contains(&term) => Ok(term),
        Ok(0) => {
            location.fail("The first term is 1. Leave out a 0 that is a placeholder, or else add 1 to every term.")
        }
        _ if text.contains('.') => location.fail("A term is a whole number."),
        _ => location.fail(format!("Terms go up to {MAX_TERM}; put a space between two entries.")),
    }
}
