//! All that exists in the browser only.
//!
//! - `app`: the root component; `address`: the address bar; `places`: the ways to the screens.
//! - `playback`: owns the player outside the virtual DOM, runs the loop of frames and publishes views.
//! - `state`, `actions`: the state of the root component, and what components do with it and with the run.
//! - `courses`: all lessons and challenges, with their files; `learner`: what the visitor has done in them.
//! - `workbench`: the visitor's code and its tests; `drafts`: a lecturer's drafts.
//! - `components`, `canvas`: what a person sees; canvases are drawn outside the virtual DOM.
//! - `checker`: searches, in a worker or in slices on the page.
//! - `files`, `storage`: the site's own files and bundles, loaded on demand; what the browser keeps.
//! - `parts`: the parts in which a hosted page loads the program.
//! - `host`: what the page around a frame can do; `print`: the figure that it prints.
//! - `js`: the engine for the JavaScript of other pages.

pub(crate) mod actions;
pub(crate) mod address;
pub(crate) mod app;
pub(crate) mod canvas;
pub mod checker;
pub(crate) mod components;
pub(crate) mod courses;
pub(crate) mod dom;
pub(crate) mod download;
pub(crate) mod drafts;
pub mod files;
pub(crate) mod host;
pub mod js;
pub(crate) mod learner;
pub(crate) mod panic_panel;
pub(crate) mod parts;
pub(crate) mod places;
pub(crate) mod playback;
pub(crate) mod print;
pub(crate) mod results;
pub(crate) mod single_file;
pub(crate) mod state;
pub(crate) mod storage;
pub(crate) mod workbench;

pub use app::{App, AppProps, start};
