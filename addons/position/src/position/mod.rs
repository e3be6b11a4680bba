//! The data types of a *position*: a cluster state that a user enters, with one row per node, numbered from 0. A
//! position may be unreachable in its protocol, but it respects the size limits defined here.

mod acceptors;
mod diagram;
mod logs;

pub use acceptors::{Acceptor, AcceptorState, Acceptors, Ballot, Promised, Proposal, Request};
pub(crate) use acceptors::{MAX_HISTORY, MAX_PROPOSER, MAX_ROUND, MAX_VALUES};
pub use diagram::{Diagram, Event, Process};
pub(crate) use diagram::{MAX_EVENTS, MAX_MESSAGES};
pub(crate) use logs::MAX_TERMS;
pub use logs::{Entry, Leader, Logs, MAX_ENTRIES, MAX_TERM, Server, Term};

use serde::{Deserialize, Serialize};

/// The maximum number of rows. A position has at least one.
pub const MAX_NODES: usize = 7;

/// The maximum number of characters in a name, a value or a command. No two rows have the same name.
pub const MAX_WORD: usize = 20;

/// The maximum number of characters in the text of a position.
pub(crate) const MAX_TEXT: usize = 10_000;

/// The protocol of a position.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Kind {
    Raft,
    Paxos,
    Broadcast,
}

/// The state of a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Position {
    Raft(Logs),
    Paxos(Acceptors),
    Broadcast(Diagram),
}

impl Position {
    pub fn kind(&self) -> Kind {
        match self {
            Position::Raft(_) => Kind::Raft,
            Position::Paxos(_) => Kind::Paxos,
            Position::Broadcast(_) => Kind::Broadcast,
        }
    }

    /// Returns the name of each row, as it was given. In a run, row `i` is the node `ni`.
    pub fn names(&self) -> Vec<&str> {
        match self {
            Position::Raft(logs) => logs.nodes.iter().map(|node| node.name.as_str()).collect(),
            Position::Paxos(acceptors) => acceptors.nodes.iter().map(|node| node.name.as_str()).collect(),
            Position::Broadcast(diagram) => diagram.nodes.iter().map(|node| node.name.as_str()).collect(),
        }
    }
}
