//! Draws simulation runs: the web page's space–time diagram, and figures for print and slides.
//!
//! # Where to start
//!
//! 1. [`drawing`] is the display list that the canvas paints, and from which SVG and PDF are written.
//! 2. [`spacetime`] lays out the space–time diagram, which the page labels **Diagram**.
//! 3. [`figure::Figure`] makes a figure of a run: its nodes at one moment, a diagram or a storyboard.
//!
//! This crate is internal and can change in any release. Programs use `consensus-presentation`.

// `wasm-pack test` builds the tests of every package. This crate's tests are native only, so that build is left empty.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod drawing;
pub mod figure;
pub mod spacetime;
pub mod thumbnail;
