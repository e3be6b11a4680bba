//! The states in which the stage shows a command, in a log or in a node's open work.

/// What a node knows about a command in its log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Look {
    /// It is not committed, and never will be in this position: another command is.
    Replaced,
    /// It is not committed.
    Waiting,
    /// It is committed, but this node has not heard of that yet.
    Unheard,
    /// It is committed, and this node knows.
    Confirmed,
}
