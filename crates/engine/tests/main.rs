//! All integration tests of the engine. They share one test binary to save compile and link time.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../../../tests/support/effort.rs"]
mod effort;

#[path = "../../../tests/support/generated.rs"]
mod generated;

#[path = "../../simulation/tests/common/mod.rs"]
mod common;

#[path = "../../protocols/tests/support/mod.rs"]
#[expect(dead_code, unused_imports, reason = "the tests of the protocols use the rest")]
mod support;

mod files;
mod learning;
mod library;
mod protocols;
mod released;
