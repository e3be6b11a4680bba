//! Raft, Paxos, Zab, Viewstamped Replication and other protocols, each written as event handlers.
//!
//! A handler changes the state of its node and adds effects to an ordered list, such as a message to send or a write
//! to the disk. This crate has no network and no clock: the simulation and the checker carry out the effects.
//!
//! # Where to start
//!
//! 1. [`protocol::Protocol`] is the trait that every protocol implements.
//! 2. [`protocols`] has a folder for each protocol, whose header names the paper and the deviations from it. Read
//!    [`protocols::paxos`] or [`protocols::raft`] first.
//! 3. [`erased`] hides a protocol's types, so that the other crates are compiled only once.
//!
//! This crate is internal and can change in any release. Programs use `consensus-engine`.

// A recording must produce the same trace on every machine.
#![deny(clippy::float_arithmetic)]

pub mod erased;
pub mod fingerprint;
pub mod json;
pub mod persistent_map;
pub mod persistent_vec;
pub mod protocol;
pub mod protocols;
