//! Consensus and broadcast protocols in one deterministic simulation.
//!
//! A [`Scenario`] names a protocol, a network and a script of faults. A [`Session`] runs it, and a [`Report`] says what
//! happened and which properties held. The same scenario gives the same run on every machine.
//!
//! ```
//! use consensus_engine::{Scenario, Session};
//!
//! let scenario = Scenario::from_json(
//!     r#"{
//!         "version": 1, "protocol": "raft", "nodes": 5, "seed": 1,
//!         "network": { "model": "partially-synchronous" },
//!         "clients": { "count": 1, "operations": 20 },
//!         "script": [{ "at_ms": 1000, "do": "crash", "node": "leader" }],
//!         "stop": { "at_ms": 10000 }
//!     }"#,
//! )?;
//! let mut session = Session::new(scenario)?;
//! session.run();
//!
//! let report = session.report();
//! assert!(!report.violated());
//! assert!(report.leaders.len() >= 2, "another node takes over");
//! for node in report.nodes.iter().filter(|node| node.up) {
//!     assert_eq!(node.delivered.len(), 20);
//! }
//! # Ok::<(), String>(())
//! ```
//!
//! To write a protocol, implement [`Protocol`]. To search all runs of a small cluster, call [`checker::answer::ask`]. To
//! check a history from another system, call [`properties::linearizable::check`].
//!
//! # Modules
//!
//! The reference leaves out the modules that only the playground needs; `cargo doc --features internals` shows them too.
//! Each module uses only those above it in this list:
//!
//! - `persistent_vec`, `persistent_map`: containers that grow and are cheap to clone.
//! - `fingerprint`: hashes that are the same on every machine.
//! - `input`: the text of a file, in any common encoding.
//! - [`protocol`]: what a protocol is. The author of a protocol needs this module only.
//! - [`erased`]: protocols without their types, so that everything below is compiled once for all of them.
//! - `protocols`: one folder for each protocol, and the [`registry`].
//! - [`properties`]: the rules that a run must keep, checked while it happens.
//! - [`scenario`]: what defines a run: the scenario file, the recording and the link.
//! - [`simulation`]: the simulated cluster: nodes, disks, clocks, network, clients, time travel.
//! - `trace`: the annotated trace, for beats, diagrams and `headless trace`.
//! - `diagnosis`: the reason why a run makes no progress.
//! - [`report`]: the report of a run.
//! - [`checker`]: exhaustive search through all runs up to a bound.
//! - `evaluation`: whether a condition holds in a run.
//! - [`swarm`]: random scenarios, each judged and, if it fails, minimised.
//! - [`session`]: one running simulation with its past; the page and the command line both use it.
//! - `comparison`: one scenario on several protocols.
//! - [`learning`]: lessons, challenges, and the grader.
//! - [`catalogue`]: all protocols with their variants, settings and properties, as JSON.

// One recording must give one trace on every machine, so the engine uses no floating-point arithmetic and none of the
// types that `clippy.toml` lists.
#![deny(clippy::disallowed_types, clippy::float_arithmetic)]

mod audit;
pub mod catalogue;
pub mod checker;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod comparison;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod diagnosis;
pub mod erased;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod evaluation;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod fingerprint;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod input;
pub mod learning;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod persistent_map;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod persistent_vec;
pub mod properties;
pub mod protocol;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod protocols;
mod released;
pub mod report;
#[allow(clippy::float_arithmetic, reason = "JSON has fractions; they become integers when they are read")]
pub mod scenario;
pub mod session;
pub mod simulation;
pub mod swarm;
mod trace;

/// What the playground's other crates need. It is not offered to programs, and can change in any release.
#[doc(hidden)]
pub mod internal {
    pub use crate::simulation::step_failure::{StepError, StepFailure};

    /// Returns the step of the script that has ended a run, if there is one.
    pub fn failed_step(world: &crate::simulation::World) -> Option<&StepFailure> {
        world.failed_step()
    }

    /// Returns whether an action can still change a run.
    pub fn accepts_actions(world: &crate::simulation::World) -> bool {
        world.accepts_actions()
    }

    /// Returns the id of the protocol that a link or a scenario file names, without running any of that protocol's code.
    pub fn protocol_id(text: &str) -> Option<String> {
        Some(crate::scenario::program::recording(text).ok()?["scenario"]["protocol"].as_str()?.to_owned())
    }

    pub mod audit {
        pub use crate::audit::*;
    }

    pub mod trace {
        pub use crate::trace::*;
    }
}

#[doc(inline)]
pub use input::InputError;
pub use protocol::{NodeId, Protocol};
#[doc(inline)]
pub use protocols::registry;
pub use report::Report;
pub use scenario::{Recording, Scenario, Verb};
pub use session::Session;

/// The released name of `comparison`.
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod storm {
    pub use crate::comparison::{ProtocolResult as StormResult, *};
}
