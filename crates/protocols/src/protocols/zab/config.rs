//! The protocol's settings and metadata.

use super::variant::{Broken, VARIANTS};
use crate::protocol::liars::{FIRST_LIAR, LIARS, LIE_FROM_MS, SECOND_FACE};
use crate::protocol::{
    LivenessCondition, Problem, ProtocolInfo, Setting, Setup, TimingModel, descriptions, growing_timeouts,
};
use crate::protocols::log_promises;

/// The configuration that all nodes of a cluster share.
#[derive(Clone, Debug)]
pub struct Config {
    /// The number of nodes in the cluster.
    pub(crate) nodes: u8,
    /// The broken variant to run, or `None` for the correct protocol.
    pub(crate) broken: Option<Broken>,
    /// The range of the interval at which a LOOKING node repeats its vote, in microseconds of the local clock.
    pub(crate) election: (u64, u64),
    /// How long a node waits for a better vote after a quorum agrees, in microseconds of the local clock.
    pub(crate) finalize: u64,
    /// The interval between two PINGs, in microseconds of the local clock.
    pub(crate) tick: u64,
    /// The range of the time that a follower waits to hear from its leader, in microseconds of the local clock. A
    /// leader must hear from a quorum within the upper end.
    pub(crate) sync_timeout: (u64, u64),
    /// How long a leader may take to complete Discovery and Synchronization, in microseconds of the local clock.
    pub(crate) init_timeout: u64,
    /// The maximum number of transactions to send as a difference. A follower that lacks more gets the whole history.
    pub(crate) max_diff: u32,
}

const SETTINGS: &[Setting] = &[
    Setting::timeout("election_ms", (100, 200), 1..=60_000).about("Time after which a LOOKING node repeats its vote."),
    Setting::integer("finalize_ms", 60, 0..=60_000).about(
        "Time that an election waits for a better vote after a quorum has agreed on a leader, unless all nodes have \
         voted.",
    ),
    Setting::integer("tick_ms", 50, 1..=60_000).about(
        "Interval at which a leader sends PING, and a follower without an answer repeats CEPOCH. It must be shorter \
         than every sync_timeout_ms.",
    ),
    Setting::timeout("sync_timeout_ms", (250, 500), 1..=600_000).about(
        "Time without a message from its leader after which a follower returns to LOOKING. A leader returns to \
         LOOKING if it does not hear from a quorum for the longest of these times.",
    ),
    Setting::integer("init_timeout_ms", 1500, 1..=600_000)
        .about("Time after which a leader returns to LOOKING if it has not completed Discovery and Synchronization."),
    Setting::integer("max_diff", 500, 1..=1_000_000).about(
        "Maximum number of transactions that a leader sends as a difference. A follower that lacks more gets the \
         whole history.",
    ),
    LIARS,
    FIRST_LIAR,
    SECOND_FACE,
    LIE_FROM_MS,
    growing_timeouts::SETTING,
];

/// The protocol's metadata: its name, model, properties, variants and settings.
pub(super) const INFO: &ProtocolInfo = &ProtocolInfo {
    id: "zab",
    title: "Zab",
    about: "A primary brings the histories of its followers up to date and then broadcasts state changes in order.",
    problem: Problem::Replication,
    timing: TimingModel::PartiallySynchronous,
    values: &[],
    liveness_condition: LivenessCondition::Majority,
    epoch_word: Some("epoch"),
    position_word: "position",
    leader_word: Some("leader"),
    fifo_channels: true,
    promises: log_promises![
        "Leadership",
        "Prefix consistency",
        "Local primary order",
        "Global primary order",
        "Primary integrity"
    ],
    variants: &descriptions(&VARIANTS),
    settings: SETTINGS,
    restarts: true,
    // This bound assumes the default timeouts and a message delay Δ well below them. With Δ up to 50 ms, 1,600 clusters
    // of up to 25 nodes elected a first leader within 0.32 s, and the next one within 1.2 s of its crash. The bound
    // also allows for a failed synchronisation, which takes the whole `init_timeout_ms`, and for client retries.
    liveness_bound: (10_000, 40),
};

impl Config {
    /// Reads and validates the settings.
    pub fn read(setup: &Setup<'_>) -> Result<Config, String> {
        Ok(Config {
            nodes: setup.nodes as u8,
            broken: setup.broken(&VARIANTS)?,
            election: setup.timeout_us("election_ms"),
            finalize: setup.us("finalize_ms"),
            tick: setup.shorter_us("tick_ms", "sync_timeout_ms", "followers abandon a healthy leader")?,
            sync_timeout: setup.timeout_us("sync_timeout_ms"),
            init_timeout: setup.us("init_timeout_ms"),
            max_diff: setup.integer("max_diff") as u32,
        })
    }

    /// Returns the size of a quorum, which is a majority.
    pub(crate) fn quorum(&self) -> usize {
        crate::protocol::majority(usize::from(self.nodes))
    }
}
