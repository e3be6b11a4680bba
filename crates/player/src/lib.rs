//! Plays a run, and provides the data of the page's controls and other screens. It needs no browser.
//!
//! [`player`] plays, pauses and seeks, and returns a [`view`] for each frame. Most other modules provide the data of
//! one panel or dialog. Each is named after its UI component, and keeps its user-facing text in a `words` submodule.
//!
//! This crate is internal and can change in any release. Use `consensus-presentation`.

// `wasm-pack test` builds the tests of every package. This crate's tests are native only, so it is empty in that build.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod check;
pub mod clients;
pub mod compare;
pub mod controls;
pub mod glossary;
pub mod map;
pub mod network_panel;
pub mod player;
pub mod timeline;
pub mod view;
