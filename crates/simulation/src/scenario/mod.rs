//! The input that defines a simulated run, and its file and link formats.
//!
//! - `format`: the types of a *scenario*: protocol, network, workload and a script of faults.
//! - [`condition`]: predicates on a run, such as "n1 is the leader".
//! - [`preset`]: named groups of protocol settings.
//! - [`recording`]: a scenario plus the actions that the user took during the run.
//! - [`side_by_side`]: the lanes that repeat a recording's faults.
//! - [`link`]: encodes a recording as a shareable URL fragment.
//! - [`program`]: scenarios that embed the JavaScript source of their protocol.
//! - `fields`: helpers that validate JSON objects and produce readable errors.
//! - [`library`]: the scenarios that come with the playground.

pub mod bounds;
mod clause;
pub mod condition;
pub mod condition_words;
mod defaults;
mod error;
mod field_error;
pub mod fields;
pub(crate) mod format;
mod hidden_variant;
pub mod json;
mod json_mistakes;
pub mod library;
pub mod link;
pub mod link_text;
mod link_v1;
mod loader;
mod names;
pub mod narration;
mod node_name;
pub mod parse;
pub mod preset;
pub mod program;
pub mod recording;
mod script;
pub mod side_by_side;
mod write;

pub use condition::Condition;
pub use defaults::{default_clients, default_model, default_network, default_scenario};
pub use error::{RecordingError, ScenarioError};
pub use field_error::{FieldError, FieldProblem};
pub use format::{
    Clients, Count, Disk, FOLLOWER, FixedDelay, LEADER, Lateness, Links, Model, Network, Pattern, Scenario, Scheduler,
    StateMachine, Step, Stop, Verb,
};
pub use json_mistakes::JsonError;
pub use names::Names;
pub use recording::{Action, ENGINE, Intervention, Recording};
pub(crate) use write::interventions_to_json;
