//! Analyses *positions*: cluster states that a user enters, such as the Raft logs in an exam question. This crate
//! parses a position, decides whether it can occur and what follows from it, and scripts runs that demonstrate the
//! results.
//!
//! Start with the data types in `position/`. `text/` is the parser, and `raft/`, `paxos/` and `broadcast/` are the
//! solvers.
//!
//! Only the playground's own crates use it. Programs use `consensus position`, or the page's JavaScript interface.

// One position must give one answer and one run on every machine.
#![deny(clippy::float_arithmetic)]

mod answer;
mod broadcast;
mod capture;
mod error;
mod paxos;
mod player;
mod position;
mod raft;
mod text;

/// Items for the playground's own crates and tests. They are not offered to programs, and can change in any release.
#[doc(hidden)]
pub mod internal {
    pub use crate::answer::*;
    pub use crate::broadcast::Execution;
    pub use crate::capture::CaptureError;
    pub use crate::error::ScriptError;
    pub use crate::position::*;
    pub use crate::text::{Mistake, Reading};

    /// The histories of Raft, and their runs.
    pub mod raft {
        pub use crate::raft::can_occur;
        pub use crate::raft::history::{Leadership, Log, common_prefix_len as shared, last_term_and_index as end};
        pub use crate::raft::script::Script;
    }

    /// Analyses a position with the solver for its protocol.
    pub fn answer(position: &Position, effort: Effort) -> Answer {
        match position {
            Position::Raft(logs) => crate::raft::answer(logs, effort),
            Position::Paxos(acceptors) => crate::paxos::answer(acceptors, effort),
            Position::Broadcast(diagram) => crate::broadcast::answer(diagram),
        }
    }
}
