//! What a message is for and what it carries, in words that all protocols share. The page draws messages by it.

use super::Command;

/// The purpose of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Purpose {
    /// "Write this down": the message carries commands that its receiver has to store.
    Store,
    /// "I have it."
    Stored,
    /// "May I lead?" Also a call for another leader.
    AskToLead,
    /// "Yes": a vote for a leader, or for the value that the message carries.
    Support,
    /// "No."
    Refuse,
    /// "It is confirmed." The message exists for this news.
    Confirm,
    /// "I am here": a heartbeat or its answer. [`Contents::confirmed`] may still be news to the receiver.
    Alive,
    /// State for a node that has missed something, the request for it, and the answer to it.
    CatchUp,
}

/// The contents of a message. A message that carries a whole log has as many commands, so call
/// [`Message::contents`](super::Message::contents) once for each message and not once for each frame.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contents {
    /// What the message is for.
    pub purpose: Purpose,
    /// The epoch (term, ballot, view, round) in which it was sent; 0 if it does not name it.
    pub epoch: u64,
    /// The commands that it carries, each with its position; position 0 if the message does not name it.
    pub commands: Vec<(u64, Command)>,
    /// The last position that its sender says it has stored; 0 if it says nothing about that.
    pub stored: u64,
    /// The position up to which its sender says that commands are confirmed; 0 if it says nothing about that.
    pub confirmed: u64,
}

impl Contents {
    /// Creates the contents of a message that carries nothing.
    pub fn new(purpose: Purpose) -> Self {
        Contents { purpose, epoch: 0, commands: Vec::new(), stored: 0, confirmed: 0 }
    }

    /// Sets [`Contents::epoch`].
    pub fn epoch(self, epoch: impl Into<u64>) -> Self {
        Contents { epoch: epoch.into(), ..self }
    }

    /// Sets [`Contents::commands`].
    pub fn commands(self, commands: impl IntoIterator<Item = (u64, Command)>) -> Self {
        Contents { commands: commands.into_iter().collect(), ..self }
    }

    /// Sets [`Contents::stored`].
    pub fn stored(self, position: impl Into<u64>) -> Self {
        Contents { stored: position.into(), ..self }
    }

    /// Sets [`Contents::confirmed`].
    pub fn confirmed(self, position: impl Into<u64>) -> Self {
        Contents { confirmed: position.into(), ..self }
    }
}
