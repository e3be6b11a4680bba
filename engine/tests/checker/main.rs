//! The checker: counts, counterexamples, valence and the adversary.
#![cfg(not(target_arch = "wasm32"))]

#[path = "../common/generated.rs"]
mod generated;

mod adversary;
mod broken_variants;
mod brute_force;
mod exhausted;
mod from_run;
mod goals;
mod lookahead;
mod models;
mod paxos_tla;
mod valence;
mod walks;
