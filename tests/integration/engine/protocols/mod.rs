//! Tests the protocols in full simulations and in the model checker. `tests/integration/protocols` tests their
//! handlers.

mod ben_or;
mod broadcast;
mod byzantine;
mod byzantine_judged;
mod example;
mod floodset;
mod inspection;
mod lamport;
mod leaderless_logs;
mod paxos_owners;
mod pbft_repair;
mod pseudocode;
mod replication;
mod retries;
mod runs;
mod swarm;
mod transcripts;
mod vr_checked;
mod vr_failures;
mod zab;
mod zab_walks;
