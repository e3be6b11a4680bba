//! Checks whether a complete client history, from a simulated run or from another system, is linearizable.
//!
//! A history is linearizable if each operation appears to take effect at one instant between its invocation and its
//! response (Herlihy and Wing, *Linearizability: A Correctness Condition for Concurrent Objects*, 1990). [`parse`]
//! reads a history file, and [`check`] returns the [`Verdict`]. A [`Judge`] runs the same check incrementally. Since
//! linearizability is a local property (their theorem 1), each register is checked separately and the linearizations
//! are merged. The search is in `search.rs`.
//!
//! An operation that ended in `info`, or not at all, is *open*: it may take effect at any time after its invocation, or
//! never. One that ended in `fail` never took effect.
//!
//! The history of a simulated run contains only the replies that its clients received. An append to a log is modelled
//! as a `cas` that changes the log's length from n − 1 to n. An append that received no length stays open or ends with
//! `info`. Such appends are assigned the lengths that no client received, in invocation order.

mod conventions;
mod error;
mod explanation;
mod history;
mod judge;
mod memo;
pub(super) mod online;
mod options;
mod order;
mod process;
mod quote;
mod read;
mod record;
mod register;
mod relevance;
mod search;
mod sources;
mod stale;
mod states;
mod time;

pub use conventions::notes;
pub use error::{EdnError, EntryError, HistoryError, Location};
pub use history::{Entry, Function, History, Kind, MAX_BYTES, MAX_LINE_BYTES, MAX_LINES, MAX_OPERATIONS, Notation};
pub use judge::{Judge, Progress};
pub use options::{Options, Order};
pub use process::Process;
pub use read::{entries, parse, parse_with};
pub use record::{Effect, Record};

use serde::Serialize;

/// The step limit of [`check`], which corresponds to a few seconds.
pub const DEFAULT_STEPS: u64 = 200_000_000;

/// Whether a history is linearizable, and why.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Verdict {
    /// `None` if the check is inconclusive: no operation has succeeded, the verdict depends on the order of the entries,
    /// or the search reached its step limit. The problem is NP-complete (Gibbons and Korach 1997).
    pub linearizable: Option<bool>,
    /// The number of operations in the history, failed and open ones included.
    pub operations: u32,
    /// The evidence for the verdict.
    pub witness: Witness,
}

/// The evidence for a verdict. Operations are numbered from 0 in invocation order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum Witness {
    /// A linearization: all operations that completed as `ok`, and the open ones that took effect.
    Linearization(Vec<u32>),
    /// The reason why no linearization exists.
    Conflict(Conflict),
    /// The check is inconclusive.
    Unsettled {
        /// A message that says why.
        unsettled: String,
    },
}

/// The shortest prefix of the history without a linearization, and the operations in conflict.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Conflict {
    /// The line on which the last entry of the prefix begins. Without that entry, the prefix is linearizable, or too
    /// hard to judge.
    pub prefix: u32,
    /// The key of the register that is not linearizable, if it has one.
    pub key: Option<String>,
    /// The operations whose outcomes alone exclude a linearization of the prefix, and the writes whose values they have
    /// seen, in ascending order. Such a write can be pending at the end of the prefix. (There may be more operations
    /// than necessary, since the search for fewer is bounded.)
    pub operations: Vec<u32>,
    /// A one-sentence explanation of the conflict.
    pub why: String,
}

/// Checks a history within [`DEFAULT_STEPS`] search steps.
pub fn check(history: &History) -> Verdict {
    check_within(history, DEFAULT_STEPS)
}

/// Checks a history within `steps` search steps, each of which takes about ten nanoseconds.
pub fn check_within(history: &History, steps: u64) -> Verdict {
    let mut judge = Judge::new(history, steps);
    judge.run(steps);
    judge.explain()
}
