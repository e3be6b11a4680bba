//! The editor in which a visitor writes a protocol in JavaScript and tests it.

mod actions;
mod editor;
mod error;
pub mod model;
mod reports;
pub mod screen;
mod summary;
pub mod task;
mod trials;
mod words;
