//! Linearizability of a complete client history, from a run of the playground or from another system.
//!
//! Herlihy and Wing, *Linearizability: A Correctness Condition for Concurrent Objects* (1990): each operation seems to
//! take effect at one instant between its invocation and its response. [`parse`] reads a history file, [`check`] gives
//! the [`Verdict`], and a [`Judge`] does so in slices. Registers are judged one by one and the linearizations merged,
//! since linearizability is local (their theorem 1). The search is in `search.rs`.
//!
//! An operation that ended in `info`, or not at all, is *open*: it may take effect at any time after its invocation, or
//! never. One that ended in `fail` never took effect.
//!
//! A run's history rests only on what its clients were told. An append to a log is a `cas` on the log's length, from n
//! − 1 to n. An append whose client was told no length stays open, or ends with `info`. These appends get the lengths
//! that no client was told, in the order of their invocations.

mod conventions;
mod history;
mod judge;
mod memo;
pub(super) mod online;
mod options;
mod order;
mod read;
mod record;
mod register;
mod relevance;
mod search;
mod sources;
mod stale;
mod states;
mod why;

pub use conventions::notes;
pub use history::{Entry, Function, History, Kind, MAX_BYTES, MAX_LINE_BYTES, MAX_LINES, MAX_OPERATIONS, Notation};
pub use judge::{Judge, Progress};
pub use options::{Options, Order};
pub use read::{entries, parse, parse_with};
pub use record::{Effect, Record};

use serde::Serialize;

/// The highest number of steps of [`check`]: some seconds.
pub const DEFAULT_STEPS: u64 = 200_000_000;

/// Whether a history is linearizable, and why.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Verdict {
    /// `None` if the steps were not enough: the question is NP-complete (Gibbons and Korach 1997).
    pub linearizable: Option<bool>,
    /// The number of operations in the history, failed and open ones included.
    pub operations: u32,
    /// What proves it.
    pub witness: Witness,
}

/// What proves a verdict. Operations are numbered from 0 in the order of their invocations.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum Witness {
    /// A linearization: all operations that completed as `ok`, and the open ones that took effect.
    Linearization(Vec<u32>),
    /// Why there is none.
    Conflict(Conflict),
    /// What is not settled.
    Unsettled {
        /// One sentence.
        unsettled: String,
    },
}

/// The shortest prefix of the history without a linearization, and the operations in conflict.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Conflict {
    /// The line on which the last entry of the prefix begins. Without that entry, the prefix is linearizable, or too hard
    /// to judge.
    pub prefix: u32,
    /// The register.
    pub key: Option<String>,
    /// The operations whose outcomes alone exclude a linearization of the prefix, and the writes whose values they have
    /// seen, in ascending order. Such a write can be pending at the end of the prefix. (There may be more operations
    /// than necessary, since the search for fewer is bounded.)
    pub operations: Vec<u32>,
    /// One sentence.
    pub why: String,
}

/// Judges a history within [`DEFAULT_STEPS`].
pub fn check(history: &History) -> Verdict {
    check_within(history, DEFAULT_STEPS)
}

/// Judges a history within this number of steps, of about ten nanoseconds each.
pub fn check_within(history: &History, steps: u64) -> Verdict {
    let mut judge = Judge::new(history, steps);
    judge.run(steps);
    judge.explain()
}
