//! Says what happens in a run.
//!
//! [`headline`] builds the text above the nodes, [`beats`] divides the run into narrated steps, and [`command`] follows
//! a visitor's command. [`algorithm`], [`details`] and [`events`] provide the side panels of the same names.
//!
//! This crate is internal and can change in any release. Use `consensus-presentation`.

// `wasm-pack test` builds the tests of every package. This crate's tests are native only, so it is empty in that build.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod algorithm;
pub mod beats;
pub mod command;
pub mod details;
pub mod events;
pub mod headline;
pub mod moment;
