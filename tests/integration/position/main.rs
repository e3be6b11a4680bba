//! Tests the parser and the solvers for *positions*: cluster states that a user types, such as the logs from an exam.

// `wasm-pack test` builds the tests of every package. These are native ones, so it gets an empty binary.
#![cfg(not(target_arch = "wasm32"))]

mod broadcast;
mod broadcast_diagram;
mod editor;
mod figures;
mod moment;
mod notations;
mod paxos;
mod raft;
mod runs;
mod script;
mod text;
