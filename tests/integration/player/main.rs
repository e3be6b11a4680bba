//! Tests the controls, the replays and the comparisons of a run.
#![cfg(not(target_arch = "wasm32"))]

mod controls;
mod dials;
mod networks;
mod planning;
mod preludes;
mod replays;
mod roles;
mod stories;
mod take_over;
