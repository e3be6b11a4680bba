//! The editor in which a visitor writes a protocol in JavaScript and tests it.

pub mod actions;
mod editor;
mod error;
pub mod model;
mod reports;
pub mod screen;
pub mod state;
mod summary;
pub mod task;
mod trials;
mod words;
