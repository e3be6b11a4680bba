//! Analyses *positions*: cluster states that a user enters, such as the Raft logs in an exam question. This crate
//! parses a position, decides whether it can occur and what follows from it, and scripts runs that demonstrate the
//! results.
//!
//! Start with the data types in `position/`. `text/` is the parser, and `raft/`, `paxos/` and `broadcast/` are the
//! solvers. [`editor`] is the model of the page's screen, [`figure`] draws a position, and [`report`] prints an answer.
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
pub mod raft;
mod text;

pub mod address;
pub mod board;
pub mod choices;
#[allow(clippy::float_arithmetic, reason = "a picture has fractional coordinates")]
pub mod diagram;
pub mod edit;
pub mod editor;
pub mod examples;
#[allow(clippy::float_arithmetic, reason = "a picture has fractional coordinates")]
pub mod figure;
pub mod report;
pub mod runs;
pub mod words;

pub use answer::*;
pub use broadcast::Execution;
pub use capture::CaptureError;
pub use error::ScriptError;
pub use position::*;
pub use text::{Mistake, Reading};

/// Analyses a position with the solver for its protocol.
pub fn answer(position: &Position, effort: Effort) -> Answer {
    match position {
        Position::Raft(logs) => raft::answer(logs, effort),
        Position::Paxos(acceptors) => paxos::answer(acceptors, effort),
        Position::Broadcast(diagram) => broadcast::answer(diagram),
    }
}
