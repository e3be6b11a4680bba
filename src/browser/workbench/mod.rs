//! The editor in which a visitor writes a protocol in JavaScript and tests it.

pub(super) mod actions;
mod editor;
mod error;
pub(super) mod model;
mod reports;
pub(super) mod screen;
pub(super) mod state;
mod summary;
pub(super) mod task;
mod trials;
mod words;
