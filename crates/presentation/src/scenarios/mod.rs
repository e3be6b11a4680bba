//! Support for the list of built-in scenarios: their thumbnails, the time at which each opens, and the UI text.

pub mod words;
