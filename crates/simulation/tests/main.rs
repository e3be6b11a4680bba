//! Tests the scenario reader, the simulation and the properties.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../../../tests/support/cases.rs"]
mod cases;

#[path = "../../../tests/support/effort.rs"]
mod effort;

mod common;
mod errors;
mod properties;
mod scenario;
mod simulation;
