//! Tests how the workbench runs users' protocols. A fake interpreter, written in Rust, replaces JavaScript.
#![cfg(not(target_arch = "wasm32"))]

mod chaos;
mod exercises;
mod failures;
mod fake;
mod links;
mod trials;
