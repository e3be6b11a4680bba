//! The protocol's settings and metadata.

use super::variant::{Broken, VARIANTS};
use crate::protocol::known_settings::BACKOFF_MAX_MS;
use crate::protocol::liars::{FIRST_LIAR, LIARS, LIE_FROM_MS, SECOND_FACE};
use crate::protocol::{
    LivenessCondition, Problem, ProtocolInfo, Setting, Setup, TimingModel, descriptions, growing_timeouts, majority,
};
use crate::protocols::backoff::Backoff;
use crate::protocols::log_promises;

/// The configuration that all nodes of a cluster share.
#[derive(Clone, Debug)]
pub struct Config {
    /// The number of nodes in the cluster.
    pub(crate) n: u8,
    /// The number of nodes in a majority.
    pub(crate) quorum: usize,
    /// The election timeout. It doubles with each preemption since the node last heard from a leader.
    pub(crate) election: Backoff,
    /// The heartbeat interval, in microseconds.
    pub(crate) heartbeat: u64,
    /// The maximum number of slots in progress, counted from the first unchosen one: α in §3, WINDOW in PMMC.
    pub(crate) window: usize,
    /// The maximum number of slots in one Decision.
    pub(crate) max_batch: u64,
    /// The number of slots after which a node takes a snapshot; 0 for never.
    pub snapshot_every: u64,
    /// The broken variant to run, or `None` for the correct protocol.
    pub(crate) broken: Option<Broken>,
}

impl Config {
    /// Reads and validates the settings.
    pub fn read(setup: &Setup<'_>) -> Result<Config, String> {
        let broken = setup.broken(&VARIANTS)?;
        let consequence = "nodes try to replace a healthy leader";
        let heartbeat = setup.shorter_us("heartbeat_ms", "election_timeout_ms", consequence)?;
        Ok(Config {
            n: setup.nodes as u8,
            quorum: majority(setup.nodes),
            election: Backoff::read(setup, "election_timeout_ms")?,
            heartbeat,
            window: setup.integer("window") as usize,
            max_batch: setup.integer("max_batch"),
            snapshot_every: setup.integer("snapshot_every"),
            broken,
        })
    }
}

const SETTINGS: &[Setting] = &[
    Setting::timeout("election_timeout_ms", (150, 300), 1..=600_000).about(
        "Time without a message from a leader after which a node tries to lead. It doubles each time another node \
         preempts its ballot.",
    ),
    Setting::integer(BACKOFF_MAX_MS, 2000, 1..=600_000).about("Longest time that this doubling can reach."),
    Setting::integer("heartbeat_ms", 50, 1..=60_000).about(
        "Interval at which a leader sends heartbeats and repeats unanswered messages. It must be shorter than every \
         election timeout.",
    ),
    Setting::integer("window", 64, 1..=1024).about(
        "Maximum number of slots, counted from the first undecided one, in which a leader proposes commands. Further \
         commands wait.",
    ),
    Setting::integer("max_batch", 256, 1..=4096)
        .about("Maximum number of decided commands in one message to a node that lacks them."),
    Setting::integer("snapshot_every", 0, 0..=1_000_000)
        .about("Number of executed commands after which a node replaces its log by a snapshot. 0 means never."),
    LIARS,
    FIRST_LIAR,
    SECOND_FACE,
    LIE_FROM_MS,
    growing_timeouts::SETTING,
];

/// The protocol's metadata: its name, model, properties, variants and settings.
pub(super) const INFO: &ProtocolInfo = &ProtocolInfo {
    id: "multi-paxos",
    title: "Multi-Paxos",
    about: "Runs Paxos for every slot of a log. A leader performs the first phase once for all slots.",
    problem: Problem::Replication,
    timing: TimingModel::PartiallySynchronous,
    values: &[],
    liveness_condition: LivenessCondition::Majority,
    epoch_word: Some("ballot"),
    position_word: "slot",
    leader_word: Some("leader"),
    fifo_channels: false,
    promises: log_promises!["P2c", "One value per ballot", "Promises never decrease"],
    variants: &descriptions(&VARIANTS),
    settings: SETTINGS,
    restarts: true,
    // This bound assumes the default timeouts and a message delay Δ well below them. With Δ = 50 ms, each of 800
    // clusters of up to 25 nodes elected its first leader within 0.4 s. The bound also allows for a back-off of up to
    // two seconds, for client retries, and for a lagging replica, which receives one batch per heartbeat.
    liveness_bound: (10_000, 40),
};
