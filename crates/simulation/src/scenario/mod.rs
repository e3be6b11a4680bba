//!
//! Scenarios, recordings and links: everything that defines a run.
//!
//! - [`format`](mod@format): a scenario in memory.
//! - [`condition`]: what a run must have reached.
//! - [`preset`]: one word for several settings.
//! - [`recording`]: a scenario with the interventions of a person.
//! - [`link`]: a recording as a link.
//! - [`program`]: a scenario with the code of its protocol.
//! - `fields`: reads JSON objects, with one sentence for each mistake.
//! - [`library`]: the scenarios that come with the playground.

pub mod bounds;
mod clause;
pub mod condition;
#[doc(hidden)]
pub mod condition_words;
mod defaults;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod fields;
pub mod format;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod json;
mod json_mistakes;
pub mod library;
pub mod link;
#[doc(hidden)]
pub mod link_text;
mod link_v1;
mod loader;
mod names;
mod node_name;
#[doc(hidden)]
pub mod parse;
pub mod preset;
pub mod program;
pub mod recording;
mod script;
mod write;

pub use condition::Condition;
pub use defaults::{default_clients, default_model, default_network, default_scenario};
pub use format::{
    Clients, Count, Disk, FOLLOWER, LEADER, Lateness, Links, Model, Network, Pattern, Scenario, Scheduler,
    StateMachine, Step, Stop, Verb,
};
pub use names::Names;
pub use recording::{Action, ENGINE, Intervention, Recording};
pub use write::interventions_to_json;
