//! The logs of a Raft cluster, as a user enters them. They can be incomplete or violate Raft's rules.

use serde::{Deserialize, Serialize};

/// A term, from 1 to [`MAX_TERM`]. A node that has seen no election is in term 0.
pub type Term = u8;

/// The highest term that the input may contain.
pub const MAX_TERM: Term = 99;

/// The maximum number of different terms among the entries.
pub(crate) const MAX_TERMS: usize = 10;

/// The maximum length of a log.
pub const MAX_ENTRIES: usize = 16;

/// The logs of a whole cluster, with its leader and latest term if they are known.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Logs {
    pub nodes: Vec<Server>,
    pub leader: Option<Leader>,
    /// The highest current term of any node.
    pub latest_term: Option<Term>,
}

/// One Raft node, which is one row of the input.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Server {
    pub name: String,
    /// The log, if it is known. `None` in it is a hole, which is never last.
    pub log: Option<Vec<Option<Entry>>>,
    /// Its currentTerm, if that is known.
    pub term: Option<Term>,
    pub down: bool,
}

/// An entry of a log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    pub term: Term,
    /// The command, if it was given.
    pub command: Option<String>,
}

/// A node that leads, or that led when it crashed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Leader {
    pub node: usize,
    pub term: Option<Term>,
}

impl Entry {
    /// Returns an entry of which only the term is known.
    pub fn of(term: Term) -> Entry {
        Entry { term, command: None }
    }
}
