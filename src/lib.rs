//! The page of the consensus playground. What it shows and says is computed by `consensus_presentation`.
//!
//! - `playback`: owns the player outside the virtual DOM, runs the loop of frames and publishes views.
//! - `state`, `actions`: the state of the root component, and what components do with it and with the run.
//! - `courses`: all lessons and challenges, with their files.
//! - `components`, `canvas`: what a person sees; canvases are drawn outside the virtual DOM.
//! - `checker`: searches, in a worker or in slices on the page.
//! - `files`: the site's own files and bundles, loaded on demand.
//! - `host`: what the page around a frame can do.
//! - `js`: the engine for the JavaScript of other pages.
//!
//! These modules exist in the browser only.

mod released;

pub use released::*;

#[cfg(target_arch = "wasm32")]
mod actions;
#[cfg(target_arch = "wasm32")]
mod address;
#[cfg(target_arch = "wasm32")]
mod app;
#[cfg(target_arch = "wasm32")]
mod canvas;
#[cfg(target_arch = "wasm32")]
pub mod checker;
#[cfg(target_arch = "wasm32")]
mod components;
#[cfg(target_arch = "wasm32")]
mod courses;
#[cfg(target_arch = "wasm32")]
mod dom;
#[cfg(target_arch = "wasm32")]
pub mod files;
#[cfg(target_arch = "wasm32")]
mod host;
#[cfg(target_arch = "wasm32")]
pub mod js;
#[cfg(target_arch = "wasm32")]
mod panic_panel;
#[cfg(target_arch = "wasm32")]
mod playback;
#[cfg(target_arch = "wasm32")]
mod results;
#[cfg(target_arch = "wasm32")]
mod single_file;
#[cfg(target_arch = "wasm32")]
mod state;

#[cfg(target_arch = "wasm32")]
pub use app::{App, AppProps, start};
