//! Checks the status of log entries against the definitions in the papers.
#![cfg(not(target_arch = "wasm32"))]

mod entries;
