//! Defines the safety and liveness properties of the protocols, and checks them during a simulated run.
//!
//! - `name` lists the properties, with their definitions and sources.
//! - `observation` defines the events that the simulation reports.
//! - `run_history` records those events, and `history` has the traits for querying them.
//! - `rules` has one file for each safety property. The model checker uses the same rules.
//! - `local_rules` checks single steps of a node, to catch a bug before it violates a property.
//! - `monitor` applies the rules to each observation, at a cost that does not grow with the length of the run.
//! - [`linearizable`] checks a complete client history.
//! - `assumptions` records which assumptions of the timing model and the protocol a run has broken.

mod assumptions;
pub mod history;
pub mod linearizable;
pub mod local_rules;
mod monitor;
mod name;
mod newcomers;
mod observation;
mod reference_machine;
pub mod rules;
mod run_history;
pub mod sentence;
mod status;

pub use assumptions::{Assumption, AssumptionLedger, BrokenAssumption};
pub use monitor::Monitor;
pub use name::{Name, NameSet};
pub use newcomers::Newcomers;
pub use observation::{Action, Conditions, Moment, Observation, Operation, Reply};
pub use run_history::ballots::Proposal;
pub use run_history::primaries::PrimaryVariables;
pub use run_history::snapshot::HistorySnapshot;
pub use sentence::{Part, Sentence, Words};
pub use status::{Property, Status, Violation};
