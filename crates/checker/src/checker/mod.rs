//! The checker: all runs within bounds, instead of one.
//!
//! The search knows nothing of clusters:
//! - [`model`]: states, steps and properties of a model; `two_phase`: a published specification, to measure the speed;
//! - [`search`]: the search, in slices; `breadth` and `depth` are its two orders, `results` what it finds; `threads`
//!   continue a breadth-first search together;
//! - `batch`: steps that are looked up together in the `visited` states; `lineage`, `queue` and `pages` keep the paths
//!   and the waiting states in little memory;
//! - [`replay()`]: a path from the numbers of its steps; `minimize`: a counterexample without unnecessary steps.
//!
//! [`cluster`] is the model of a cluster that runs a protocol. These modules search it:
//! - [`answer`], `answer_report`: the answer to a question about a scenario; `request`: the question as JSON;
//! - `valence`: the decisions that can still be reached; `lookahead`: the same, and the effect of each next step;
//! - `adversary`: the scheduler that keeps a run undecided; `decision_rounds`: the rounds until Ben-Or's protocol
//!   decides.
//!
//! [`walks`] take the same steps at random, where there are too many states for a search. `observer` finds the acts that
//! local rules judge, and `shrinker` is the loop that makes every kind of failure smaller.

#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod adversary;
pub mod answer;
#[doc(hidden)]
pub mod answer_report;
mod batch;
mod breadth;
pub mod cluster;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod decision_rounds;
mod depth;
mod lineage;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod lookahead;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod minimize;
pub mod model;
mod observer;
mod pages;
mod queue;
mod replay;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod request;
mod results;
pub mod search;
pub(crate) mod shrinker;
#[cfg(not(target_arch = "wasm32"))]
mod threads;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod two_phase;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod valence;
mod visited;
pub mod walks;

pub use model::{Model, ModelProperty, Path, PropertyKind, Steps};
pub use replay::replay;
pub use results::{Bounds, StopReason, StopWhen};
pub use search::{Order, Progress, Search};

/// What the workbench shares with the checker. It is not offered to programs.
#[doc(hidden)]
pub mod internal {
    pub use super::observer::{Observer, States, Step};
    pub use super::shrinker::{Pass, Shrinker, halvings};
    pub use super::walks::built_in_rule::BuiltInRule;
    pub use consensus_simulation::properties::local_rules::{Acceptances, Act, Entry, Rule};
}
