//! Reads the facts of one moment of a run, in each protocol's own terms.
//!
//! [`state`] reads them from the simulation, and [`protocols`] adds each protocol's terminology and visualisation.
//! [`setup`] builds the scenarios that the page's menus offer.
//!
//! This crate is internal and can change in any release. Use `consensus-presentation`.

// `wasm-pack test` builds the tests of every package. This crate's tests are native only, so it is empty in that build.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod assignment;
pub mod blame;
pub mod colour;
pub mod english;
pub mod geometry;
pub mod interventions;
pub mod labels;
pub mod message_actions;
pub mod network;
pub mod perspective;
pub mod protocols;
pub mod setup;
pub mod state;
pub mod text;
