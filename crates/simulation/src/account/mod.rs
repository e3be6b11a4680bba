//! The one account of what has happened in a run. Beats, figures, the timeline, the headline and the report all select
//! from it, so that they agree.
//!
//! | part | what it has |
//! |---|---|
//! | [`Account`] | faults and repairs, elections, commits, truncations and disagreements, recorded as they happen |
//! | [`Fault`] | the faults that are in effect |
//! | [`Outage`] | the intervals without a commit; [`Stall`](crate::diagnosis::stall::Stall) finds the cause of the last |
//! | [`Sentence`] | what can be said about all these, as values with one template each |
//!
//! An *epoch* is a term, ballot or view. Times are in µs. A run without a trace has an empty account.

mod faults;
mod outages;
mod sentence;
mod status;
mod words;

pub use crate::simulation::account::{Account, Applied, Commit, Disagreement, EpochEvent, FailedElection};
pub use faults::{Fault, Link};
pub use outages::{Outage, open_outage, outages};
pub use sentence::{Change, Experiment, Observation, Outcome, Rule, Sentence, Settings, text};
pub use status::status;
