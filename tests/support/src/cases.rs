//! Gives each protocol its own seeds, so that adding a protocol does not change the random cases of the others.

use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::protocols::registry;
use consensus_simulation::scenario::Model;

/// Consecutive seeds go to these protocols in turn. Do not extend the list: any other protocol in the registry is
/// tested with the seeds of the first one.
const SEED_ORDER: [&str; 16] = [
    "best-effort",
    "reliable",
    "fifo",
    "causal",
    "sequencer",
    "floodset",
    "ben-or",
    "paxos",
    "multi-paxos",
    "raft",
    "zab",
    "vr",
    "lamport",
    "floodset-log",
    "ben-or-log",
    "pbft",
];

/// The number of consecutive seeds that give each protocol one case.
pub const CYCLE: u64 = SEED_ORDER.len() as u64;

const MODELS: [Model; 3] = [Model::Synchronous, Model::PartiallySynchronous, Model::Asynchronous];

/// One case of a random test that covers all protocols.
#[derive(Clone, Copy)]
pub struct Case {
    pub protocol: &'static AnyProtocol,
    pub model: Model,
    pub seed: u64,
}

impl Case {
    /// Returns a fixed case, such as one that has exposed a bug.
    pub fn fixed(protocol: &str, model: Model, seed: u64) -> Case {
        Case { protocol: registry::find(protocol).expect(protocol), model, seed }
    }

    /// Returns the number of complete cycles before this case's seed.
    pub fn cycle(self) -> usize {
        (self.seed / CYCLE) as usize
    }
}

/// Returns the cases with these seeds. The network model changes with each [`CYCLE`].
pub fn cases(seeds: impl IntoIterator<Item = u64>) -> impl Iterator<Item = Case> {
    seeds.into_iter().flat_map(|seed| {
        let model = MODELS[(seed / CYCLE) as usize % MODELS.len()];
        let protocols = registry::ALL.iter().filter(move |protocol| first_seed(protocol) == seed % CYCLE);
        protocols.map(move |&protocol| Case { protocol, model, seed })
    })
}

fn first_seed(protocol: &AnyProtocol) -> u64 {
    SEED_ORDER.iter().position(|id| *id == protocol.id).unwrap_or(0) as u64
}
