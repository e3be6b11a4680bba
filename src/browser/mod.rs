//! The code that runs only in WebAssembly: the Yew application and the JavaScript API.
//!
//! - `app`: the root component.
//! - `address`, `sections`: the browser's URL and history, and the site's navigation.
//! - `playback`: the animation loop, which plays the simulation outside the virtual DOM.
//! - `state`, `actions`: the application state, and the operations with which components change it.
//! - `courses`, `learner`: loading of lessons and challenges, and the visitor's progress in them.
//! - `workbench`: editing and testing a protocol that the visitor writes in JavaScript.
//! - `drafts`: the teaching material that a lecturer is editing.
//! - `components`, `canvas`: the user interface. Canvases are drawn outside the virtual DOM.
//! - `checker`: runs the model checker in a web worker, or in time slices on the main thread.
//! - `files`, `storage`: on-demand loading of the site's files, and access to the browser's storage.
//! - `parts`: on-demand loading of the WebAssembly chunks.
//! - `host`, `print`: remote control by a page that embeds the playground, and the figures for printing.
//! - `js`: the JavaScript API for other pages and programs.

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
pub(crate) mod playback;
pub(crate) mod print;
pub(crate) mod results;
pub(crate) mod sections;
pub(crate) mod single_file;
pub(crate) mod state;
pub(crate) mod storage;
pub(crate) mod workbench;

pub use app::{App, AppProps, start};
