//! The purpose and payload of a message in protocol-independent terms, which the page uses to draw it.

use super::Command;
use std::sync::Arc;

/// The purpose of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Purpose {
    /// Carries commands for the receiver to store.
    Store,
    /// Acknowledges that commands are stored.
    Stored,
    /// Requests support for the sender as leader, or calls for a change of leader.
    AskToLead,
    /// Votes for a leader, or for the value that the message carries.
    Support,
    /// Rejects a request.
    Refuse,
    /// Serves only to announce that commands are committed.
    Confirm,
    /// A heartbeat or its response. [`Contents::confirmed`] may still advance the receiver's commit index.
    Alive,
    /// A state transfer to a lagging node, including its request and its acknowledgement.
    CatchUp,
}

/// The contents of a message. They can be as large as a whole log, so call
/// [`Message::contents`](super::Message::contents) once for each message and not once for each frame.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contents {
    pub purpose: Purpose,
    /// The epoch (term, ballot, view, round) in which the message was sent, or 0 if it carries none.
    pub epoch: u64,
    /// The commands in the message, each with its log index, or with 0 if the message gives none. Clones share
    /// them.
    pub commands: Arc<[(u64, Command)]>,
    /// The last index that the sender reports as stored, or 0 if it reports none.
    pub stored: u64,
    /// The last index that the sender reports as committed, or 0 if it reports none.
    pub confirmed: u64,
}

impl Contents {
    /// Creates the contents of a message that carries nothing.
    pub fn new(purpose: Purpose) -> Self {
        Contents { purpose, epoch: 0, commands: Arc::default(), stored: 0, confirmed: 0 }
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
