//! Checks the picture of the nodes and its layout, on shipped and on random runs.
#![cfg(not(target_arch = "wasm32"))]

mod differences;
mod layout;
mod load;
mod picture;
mod ring;
mod waves;
