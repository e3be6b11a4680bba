//! The properties of a run: what they say, how they are judged, and how they stand.
//!
//! - `name`: the names of all properties, what they say and where that is written;
//! - `observation`: what a run reports;
//! - `history`: the history of a run as the rules read it, and `run_history`: the one that grows with a run;
//! - `rules`: the safety properties, one file each; `local_rules`: the rules that fail at the faulty step;
//! - `monitor`: judges a run, observation by observation, at a cost per observation that does not grow with the run;
//! - [`linearizable`]: judges a complete history of clients;
//! - `assumptions`: what a run has broken of the assumptions of its model and its protocol.
//!
//! The checker judges every step of a search by the same rules.

mod assumptions;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod history;
pub mod linearizable;
#[doc(hidden)]
pub mod local_rules;
mod monitor;
mod name;
mod newcomers;
mod observation;
mod reference_machine;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod rules;
mod run_history;
#[doc(hidden)]
pub mod sentence;
mod status;

pub use assumptions::{Assumption, AssumptionLedger, BrokenAssumption};
pub use monitor::Monitor;
pub use name::{Name, NameSet};
pub use newcomers::Newcomers;
pub use observation::{Action, Conditions, Moment, Observation, Operation, Reply};
#[doc(hidden)]
pub use run_history::ballots::Proposal;
pub use run_history::primaries::PrimaryVariables;
pub use run_history::snapshot::HistorySnapshot;
pub use sentence::{Part, Sentence, Words};
pub use status::{Property, Status, Violation};
