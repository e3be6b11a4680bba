//! The entries of the legend below the nodes. Each pairs a sample of a symbol with the text that explains it.

use crate::signs::Glyph;

/// The symbol that a legend entry explains. The legend lists entries in the order of these variants.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Sample {
    /// No symbol: the entry is the caption of the whole picture.
    Caption,
    /// A log entry that its node knows to be committed.
    Committed,
    /// A log entry that is committed, although its node does not know that yet.
    Unheard,
    /// A log entry that is only stored.
    Uncommitted,
    /// A log entry that will be overwritten.
    Replaced,
    /// A log entry without a command.
    NoOp,
    /// A command that its client sent twice, and that is applied only once.
    Again,
    /// The icon of a message.
    Sign(Glyph),
    /// A lost message.
    Lost,
    /// No symbol: the entry is a hint.
    Hint,
    /// A log entry that is chosen, although no node knows that yet.
    Chosen,
    /// A link on which messages take longer than on others.
    SlowLink,
    /// A link that is cut.
    CutLink,
    /// The double bar at which messages are held back on their link.
    Held,
    /// The ring around a node that shows its timer.
    Timer,
    /// A message that its receiver holds back.
    Parked,
}

/// An entry of the legend.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Entry {
    pub sample: Sample,
    /// The explanation beside the sample.
    pub words: String,
}
