//! A cluster of nodes that run a protocol, as a model that can be searched: the same code as in a simulated run, with
//! every order of events instead of one.
//!
//! The model:
//! - [`bounds`]: how far a search goes, and which reductions it uses; [`goal`]: goals on the way;
//! - `node_step`: one step of one node, with every answer to its choices and every point at which it may crash;
//! - `event`, `transition_cache`: events and the transitions that follow, computed once per node and event;
//! - [`state`]: one configuration; `used_budget`: what it has used of the bounds;
//! - `enabled_step`: what a step changes in a configuration;
//! - `symmetry`: permutations of interchangeable nodes;
//! - [`cluster_model`]: the model; `stages`: a search by way of goals; [`start`]: the initial state.
//!
//! The properties:
//! - `checked_properties`: those that a search judges;
//! - `history_variables`: what they need to know of the past; [`history_events`]: how that is recorded and judged;
//!   `history_view`: how the rules of [`consensus_simulation::properties`] read it.
//!
//! The result:
//! - [`trace_step`]: steps that do not depend on the model; [`counterexample`]: the steps to a violation;
//! - `manual_run`, `synchronous_run`, `continued_run`: the run that takes these steps; `as_scenario`: the same as one
//!   script.
//!
//! **Steps.** A message arrives, a timer fires, a client asks, a node crashes or restarts. The handler runs, and its
//! effects happen in their order. A crash may cut them short before any write that follows another effect. A crash
//! elsewhere shows nothing that one of these does not show. There is no time: an armed timer may fire at any moment.

mod as_scenario;
pub mod bounds;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod checked_properties;
pub mod cluster_model;
mod continued_run;
pub mod counterexample;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod enabled_step;
mod event;
pub mod goal;
pub mod history_events;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod history_variables;
mod history_view;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod manual_run;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod node_step;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod pending;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod stages;
pub mod start;
pub mod state;
mod symmetry;
mod synchronous_run;
pub mod trace_step;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod transition_cache;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod used_budget;

pub use bounds::{Channels, ClusterBounds, EnabledReductions};
pub use cluster_model::{ClusterModel, ClusterStep};
pub use counterexample::Counterexample;
pub use event::{Envelope, NodeEvent};
pub use goal::Goal;
pub use start::{Origin, Question};
pub use state::State;
