//! The entries of the legend.

use crate::stage::signs::Glyph;

/// What an entry shows before its words. The order is that of the legend.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Sample {
    /// The name of what the picture shows.
    Caption,
    Committed,
    Unheard,
    Uncommitted,
    Replaced,
    NoOp,
    Again,
    Sign(Glyph),
    Lost,
    /// Words without a sample. They are left out where they would need a further line.
    Hint,
}

/// An entry of the legend.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub struct Entry {
    pub sample: Sample,
    pub words: String,
}
