//! The protocols, one folder each. No protocol depends on another protocol, the simulator or a property.

pub mod backoff;
pub mod ballot;
pub mod ben_or;
pub mod ben_or_log;
pub mod best_effort;
pub mod causal;
pub mod dissemination;
mod epoch_log;
pub mod fifo;
pub mod flooding;
pub mod floodset;
pub mod floodset_log;
pub mod lamport;
pub mod links;
pub mod multi_paxos;
pub mod paxos;
pub mod pbft;
pub mod raft;
pub mod registry;
pub mod reliable;
pub mod sequencer;
mod voting;
pub mod vr;
pub mod zab;

/// Lists the properties that every replicated log guarantees, followed by the invariants of one protocol's proof.
macro_rules! log_promises {
    ($($own:literal),*) => {
        &[
            "Validity", "Agreement", "No duplication", "No creation", "Total order", "State Machine Safety", "Linearizability",
            $($own),*
        ]
    };
}
use log_promises;
