//! Tests the searches, and compares Raft and Paxos with their TLA+ specifications.
#![cfg(not(target_arch = "wasm32"))]

mod checker;
mod conformance;
