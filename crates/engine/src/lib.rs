//! Consensus and broadcast protocols in one deterministic simulation.
//!
//! A [`Scenario`] names a protocol, a network and a script of faults. A [`Session`] runs it, and a [`Report`] says what
//! happened and which properties held. The same scenario gives the same run on every machine.
//!
//! ```
//! use consensus_engine::{Scenario, Session};
//!
//! let scenario = Scenario::try_from_json(
//!     r#"{
//!         "version": 1, "protocol": "raft", "nodes": 5, "seed": 1,
//!         "network": { "model": "partially-synchronous" },
//!         "clients": { "count": 1, "operations": 20 },
//!         "script": [{ "at_ms": 1000, "do": "crash", "node": "leader" }],
//!         "stop": { "at_ms": 10000 }
//!     }"#,
//! )?;
//! let mut session = Session::try_new(scenario)?;
//! session.run();
//!
//! let report = session.report();
//! assert!(!report.violated());
//! assert!(report.leaders.len() >= 2, "another node takes over");
//! for node in report.nodes.iter().filter(|node| node.up) {
//!     assert_eq!(node.delivered.len(), 20);
//! }
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! # Where to start
//!
//! | to | use |
//! |---|---|
//! | run a scenario, step through it, and act in it | [`Session`], and the [`simulation`] inside it |
//! | write a protocol | [`Protocol`]; its author needs only the module [`protocol`] |
//! | list the built-in protocols | [`registry`], or [`catalogue`] for JSON |
//! | search all runs of a small cluster | [`checker::answer::try_ask`] |
//! | try random scenarios, and minimise those that fail | [`swarm`] |
//! | check a history from another system | [`properties::linearizable::check`] |
//! | read lessons, and grade challenges | [`learning`] |
//!
//! The reference leaves out the modules that only the playground needs; `cargo doc --features internals` shows them
//! too.

// One recording must give one trace on every machine, so the engine uses no floating-point arithmetic.
#![deny(clippy::float_arithmetic)]

#[doc(inline)]
pub use input::InputError;
pub use protocol::{NodeId, Protocol};
#[doc(inline)]
pub use protocols::registry;
pub use report::Report;
pub use scenario::{Recording, Scenario, Verb};
pub use session::Session;

#[doc(inline)]
pub use {
    consensus_checker::{checker, swarm},
    consensus_protocols::{erased, fields, protocol, pseudocode},
    consensus_simulation::{catalogue, properties, report, scenario, simulation},
};

pub mod learning;
pub mod session;

mod released;

/// Internal API for the playground's other crates. It can change in any release.
#[doc(hidden)]
pub mod internal {
    pub use consensus_protocols::protocols::paxos::owners::Owners as BallotOwners;
    pub use consensus_simulation::scenario::control::{Control, FixedDelay};
    pub use consensus_simulation::simulation::step_failure::{StepError, StepFailure};
    pub use consensus_simulation::sorting::CompactSort;
    pub use consensus_simulation::{english, replay};

    use consensus_protocols::protocol::ClientId;
    use consensus_simulation::scenario::{Step, program};
    use consensus_simulation::simulation::World;

    /// Returns the script step whose failure ended the run, if any.
    pub fn failed_step(world: &World) -> Option<&StepFailure> {
        world.failed_step()
    }

    /// Returns whether an action can still change a run.
    pub fn accepts_actions(world: &World) -> bool {
        world.accepts_actions()
    }

    /// Appends a step to the script of a run in progress. If the step is later than all events so far, replaying the
    /// extended script from the start gives the same run.
    pub fn append_step(world: &mut World, step: Step) {
        world.append_step(step);
    }

    /// Returns the display name of a client, such as "client b".
    pub fn client_name(world: &World, client: ClientId) -> String {
        world.client_name(client)
    }

    /// Returns the id of the protocol that a link or a scenario file names, without running any of that protocol's
    /// code.
    pub fn protocol_id(text: &str) -> Option<String> {
        let recording = program::recording(text).ok()?;
        recording["scenario"]["protocol"].as_str().map(str::to_owned)
    }

    pub mod audit {
        pub use consensus_audit::*;
    }

    pub mod stall {
        pub use consensus_simulation::diagnosis::stall::*;

        /// Returns the cached experiments on the run of `session`.
        pub fn watch(session: &crate::Session) -> std::cell::RefMut<'_, StallWatch> {
            session.stall_watch.borrow_mut()
        }
    }

    pub mod trace {
        pub use consensus_simulation::trace::*;
    }
}

// The modules below are released, but only the playground needs them. The feature `internals` shows them to
// `cargo-semver-checks`, which skips hidden items.

#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod comparison;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub mod evaluation;
#[cfg_attr(not(feature = "internals"), doc(hidden))]
pub use {
    consensus_protocols::{fingerprint, persistent_map, persistent_vec, protocols},
    consensus_simulation::{diagnosis, input},
};
