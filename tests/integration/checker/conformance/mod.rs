//! Checks that runs of Paxos, Multi-Paxos and Raft are sequences of steps of their published specifications. See
//! `docs/conformance.md`.
//!
//! `trace` reads a run. `paxos`, `multi_paxos` and `raft` map it to the actions in `paxos_tla`, `paxos_widened` and
//! `raft_tla`. The tests are in `runs` and `searches`.

mod multi_paxos;
mod paxos;
mod paxos_widened;
mod raft;
mod raft_search;
mod raft_tla;
mod random;
mod runs;
mod searches;
mod trace;
