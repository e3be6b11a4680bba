//! Runs a cluster deterministically: nodes, disks, clocks, network and clients, one event at a time.
//!
//! # Where to start
//!
//! 1. [`scenario`] reads a file or a link that names a protocol, a network and a script of faults.
//! 2. [`simulation::World::step`] executes one event.
//! 3. [`properties`] checks safety and liveness while the run goes on.
//! 4. [`account`] says what has happened, [`diagnosis`] why a run stalls, and [`report`] summarises it.
//!
//! This crate is internal and can change in any release. Programs use `consensus-engine`.

// `wasm-pack test` builds the tests of every package. This crate's tests are native, so it compiles to nothing there.
#![cfg(not(all(test, target_arch = "wasm32")))]
// One recording must give one trace on every machine.
#![deny(clippy::float_arithmetic)]

pub mod account;
pub mod catalogue;
pub mod diagnosis;
pub mod english;
pub mod input;
pub mod properties;
pub mod replay;
pub mod report;
#[allow(clippy::float_arithmetic, reason = "JSON has fractions; they become integers when they are read")]
pub mod scenario;
pub mod simulation;
pub mod sorting;
pub mod trace;
