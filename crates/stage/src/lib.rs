//! Plays a run, and describes each of its moments as plain data that the page paints. It needs no browser.
//!
//! # Where to start
//!
//! 1. [`player`] plays, pauses and seeks, and returns a [`view`] for each frame.
//! 2. [`state`] reads the facts of a moment from the simulation, and [`protocols`] adds each protocol's terminology
//!    and visualisation.
//! 3. [`headline`] builds the text above the nodes from [`claims`], which are testable statements about the run.
//!    [`beats`] divides the run into narrated steps.
//! 4. [`stage`] lays out the main picture: the nodes, their logs and the moving messages.
//!
//! Most other modules provide the data of one panel or dialog. Each is named after its UI component, and keeps its
//! user-facing text in a `words` submodule.
//!
//! This crate is internal and can change in any release. Use `consensus-presentation`, which re-exports its stable
//! items.

// `wasm-pack test` builds the tests of every package. This crate's tests are native only, so it is empty in that build.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod algorithm;
pub mod beats;
pub mod blame;
pub mod check;
pub mod claims;
pub mod clients;
pub mod colour;
pub mod command;
pub mod compare;
pub mod controls;
pub mod details;
#[doc(hidden)]
pub mod dials;
pub mod english;
pub mod events;
pub mod geometry;
pub mod glossary;
pub mod headline;
pub mod interventions;
pub mod labels;
pub mod map;
pub mod moment;
pub mod network;
pub mod perspective;
pub mod player;
pub mod protocols;
pub mod setup;
pub mod stage;
pub mod state;
pub mod text;
pub mod timeline;
pub mod view;

mod assignment;
mod released;
