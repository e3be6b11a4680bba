//! A run, told in beats.

mod beat;

pub use beat::{Beat, BeatMessage, Fate};
