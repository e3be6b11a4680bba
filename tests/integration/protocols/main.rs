//! Tests each protocol against the rules of its paper, in a cluster that the test drives step by step.
#![cfg(not(target_arch = "wasm32"))]

mod backoff;
mod ballot;
mod ben_or;
mod ben_or_log;
mod broadcast;
mod floodset;
mod floodset_log;
mod lamport;
mod models;
mod multi_paxos;
mod paxos;
mod pbft;
mod persistent_map;
mod persistent_vec;
mod raft;
mod settings;
mod vr;
mod zab;
