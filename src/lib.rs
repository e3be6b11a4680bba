//! The page of the consensus playground. What it shows and says is computed by `consensus_presentation`.
//!
//! - `route`, `address`: the address of each screen, and the address bar; `places`: the ways to the screens.
//! - `playback`: owns the player outside the virtual DOM, runs the loop of frames and publishes views.
//! - `state`, `actions`: the state of the root component, and what components do with it and with the run.
//! - `courses`: all lessons and challenges, with their files; `learner`: what the visitor has done in them.
//! - `workbench`: the visitor's code and its tests; `drafts`: a lecturer's drafts.
//! - `components`, `canvas`: what a person sees; canvases are drawn outside the virtual DOM.
//! - `checker`: searches, in a worker or in slices on the page.
//! - `files`, `storage`: the site's own files and bundles, loaded on demand; what the browser keeps.
//! - `host`: what the page around a frame can do.
//! - `js`: the engine for the JavaScript of other pages.
//!
//! All but `route` exist in the browser only.

mod released;
#[cfg(any(test, target_arch = "wasm32"))]
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
mod route;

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
mod download;
#[cfg(target_arch = "wasm32")]
mod drafts;
#[cfg(target_arch = "wasm32")]
pub mod files;
#[cfg(target_arch = "wasm32")]
mod host;
#[cfg(target_arch = "wasm32")]
pub mod js;
#[cfg(target_arch = "wasm32")]
mod learner;
#[cfg(target_arch = "wasm32")]
mod panic_panel;
#[cfg(target_arch = "wasm32")]
mod places;
#[cfg(target_arch = "wasm32")]
mod playback;
#[cfg(target_arch = "wasm32")]
mod results;
#[cfg(target_arch = "wasm32")]
mod single_file;
#[cfg(target_arch = "wasm32")]
mod state;
#[cfg(target_arch = "wasm32")]
mod storage;
#[cfg(target_arch = "wasm32")]
mod workbench;

#[cfg(target_arch = "wasm32")]
pub use app::{App, AppProps, start};
