//! All integration tests of the engine. They share one test binary to save compile and link time.
#![cfg(not(target_arch = "wasm32"))]

mod files;
mod learning;
mod library;
mod protocols;
mod released;
