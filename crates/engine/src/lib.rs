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

// One recording must give one trace on every machine, so the engine uses no floating-point arithmetic.
#![deny(clippy::float_arithmetic)]

pub mod comparison;
pub mod evaluation;
pub mod learning;
pub mod missing_progress;
pub mod session;
pub mod steps;
pub mod unmet_goal;

pub use consensus_checker::swarm;
pub use consensus_protocols::protocol::{self, NodeId, Protocol};
pub use consensus_protocols::protocols::{self, registry};
pub use consensus_protocols::{fields, pseudocode};
pub use consensus_simulation::catalogue;
pub use consensus_simulation::diagnosis::Diagnosis;
pub use consensus_simulation::input::InputError;
pub use consensus_simulation::report::Report;
pub use scenario::{Recording, Scenario, Verb};
pub use session::Session;

/// Searches all runs of a small cluster.
pub mod checker {
    pub use consensus_checker::checker::{Bounds, Order, Progress, StopReason, StopWhen, answer};

    /// Describes what to search for.
    pub mod cluster {
        pub use consensus_checker::checker::cluster::{Channels, ClusterBounds, Counterexample, Goal, Question};
    }
}

/// Makes a protocol usable in a scenario.
pub mod erased {
    pub use consensus_protocols::erased::AnyProtocol;
}

/// Checks the guarantees of a run, or of a history from another system.
pub mod properties {
    pub use consensus_simulation::properties::{Property, Status, linearizable};
}

/// Defines a run: its protocol, its network and its script of faults.
pub mod scenario {
    pub use consensus_simulation::scenario::{
        Action, Clients, Condition, Count, Disk, FixedDelay, Intervention, Lateness, Links, Model, Network, Pattern,
        Recording, RecordingError, Scenario, ScenarioError, Scheduler, StateMachine, Step, Stop, Verb,
        default_scenario, library, link,
    };
}

/// Holds the state and the trace of a run.
pub mod simulation {
    pub use consensus_simulation::simulation::{EndReason, Event, EventKind, Options, Trace, World};
}
