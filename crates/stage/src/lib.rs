//! Plays a run, and describes each of its moments as plain data that the page paints. It needs no browser.
//!
//! # Where to start
//!
//! 1. [`player`] plays, pauses and seeks, and returns a [`view`] for each frame.
//! 2. [`state`] reads the facts of a moment from the simulation, and [`protocols`] adds each protocol's terms and picture.
//! 3. [`headline`] chooses the [`claims`] that explain the moment, and [`beats`] narrates the run step by step.
//! 4. [`stage`] lays out the nodes, their logs and the moving messages.
//!
//! Most other modules are a panel or a dialog of the page. Each has the name of its component, and keeps its text in `words`.
//!
//! This crate is internal and can change in any release. Programs use `consensus-presentation`, which re-exports its stable items.

// `wasm-pack test` builds the tests of every package. These are native ones, so it gets an empty program.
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
