//! Searches for runs that violate a property, with the same handlers that the simulation runs.
//!
//! # Where to start
//!
//! 1. [`checker::answer::try_ask`] searches all runs of a small cluster; [`checker`] lists the parts of that search.
//! 2. [`checker::walks`] takes random walks through a cluster that is too large for an exhaustive search.
//! 3. [`swarm`] simulates random scenarios, and minimises those that fail.
//!
//! This crate is internal and can change in any release. Programs use `consensus-engine`.

// `wasm-pack test` builds the tests of every package. This crate's tests are native only, so it is empty in that build.
#![cfg(not(all(test, target_arch = "wasm32")))]
// Runs must be reproducible on every machine, so floating-point arithmetic is forbidden.
#![deny(clippy::float_arithmetic)]

pub mod checker;
pub mod swarm;
