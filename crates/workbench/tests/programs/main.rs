//! Tests how the workbench runs users' protocols. A fake interpreter, written in Rust, replaces JavaScript.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../../../../tests/support/effort.rs"]
mod effort;

mod chaos;
mod exercises;
mod failures;
mod fake;
mod links;
mod trials;
