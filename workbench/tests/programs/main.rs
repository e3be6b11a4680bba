//! Programs without JavaScript: a fake interpreter answers with Rust functions.

mod chaos;
mod exercises;
mod failures;
mod fake;
mod links;
mod trials;
