//! Tests the searches, and compares Raft and Paxos with their TLA+ specifications.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../../../tests/support/effort.rs"]
mod effort;

#[path = "../../../tests/support/generated.rs"]
mod generated;

mod checker;
mod conformance;
