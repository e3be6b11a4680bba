//! The styles in which the stage shows a command, in a log or in a node's open work.

/// The style of a command. In a log, it follows from the status of the entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Look {
    /// It will never be committed at this index, because another entry is.
    Replaced,
    /// It is stored, and not chosen.
    Waiting,
    /// It is chosen or committed, and this node does not know that yet.
    Unheard,
    /// It is committed, and this node knows.
    Confirmed,
}
