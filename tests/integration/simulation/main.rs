//! Tests the scenario reader, the simulation and the properties.
#![cfg(not(target_arch = "wasm32"))]

mod errors;
mod properties;
mod scenario;
mod simulation;
mod sorting;
