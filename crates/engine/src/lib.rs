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
    consensus_audit as audit,
    consensus_checker::{checker, swarm},
    consensus_protocols::{
        erased, fields, fingerprint, persistent_map, persistent_vec, protocol, protocols, pseudocode,
    },
    consensus_simulation::{
        catalogue, diagnosis, english, input, properties, replay, report, scenario, simulation, sorting, trace,
    },
};

pub mod comparison;
pub mod evaluation;
pub mod learning;
pub mod session;
