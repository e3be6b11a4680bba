//! The protocol's settings and metadata.

use super::ballot::Ballot;
use super::owners::Owners;
use super::variant::{Broken, VARIANTS};
use crate::protocol::known_settings::BACKOFF_MAX_MS;
use crate::protocol::{
    LivenessCondition, MAX_NODES, Problem, ProtocolInfo, Setting, SettingsError, Setup, TimingModel, descriptions,
    majority,
};
use crate::protocols::backoff::Backoff;

/// The configuration that all nodes of a cluster share.
#[derive(Clone, Debug)]
pub struct Config {
    /// The number of nodes in the cluster.
    pub(crate) n: u8,
    /// The number of nodes in a majority.
    pub(crate) quorum: usize,
    /// The timeout after which a node retransmits a message or tries a higher ballot.
    retry: Backoff,
    /// The proposer of each ballot.
    pub(super) owners: Owners,
    /// Whether acceptors send Accepted only to the proposer, which then informs the other nodes.
    pub(crate) distinguished_learner: bool,
    /// The broken variant to run, or `None` for the correct protocol.
    pub(crate) broken: Option<Broken>,
}

impl Config {
    /// Reads and validates the settings.
    pub fn read(setup: &Setup<'_>) -> Result<Config, String> {
        if !(1..=MAX_NODES).contains(&setup.nodes) {
            return Err(SettingsError::ClusterSize { nodes: setup.nodes, max_nodes: MAX_NODES }.to_string());
        }
        let broken = setup.broken(&VARIANTS)?;
        Ok(Config {
            n: setup.nodes as u8,
            quorum: majority(setup.nodes),
            retry: Backoff::read(setup, "retry_ms")?,
            owners: Owners::read(setup).map_err(|error| error.to_string())?,
            distinguished_learner: setup.flag("distinguished_learner"),
            broken,
        })
    }

    /// Returns the timeout range of a proposer with a ballot in progress, in microseconds. `ballot` is the highest
    /// ballot that the proposer has seen.
    ///
    /// The range doubles with every round of ballots, up to `backoff_max_ms`. Only competing proposers raise the round,
    /// so it is a measure of contention that is the same on every node and survives restarts.
    pub(crate) fn active_wait(&self, ballot: Ballot) -> (u64, u64) {
        self.retry.wait(self.owners.round(ballot).saturating_sub(1))
    }

    /// Returns the timeout range of a node that defers to another proposer: [`Config::active_wait`], doubled once more.
    pub(crate) fn standby_wait(&self, ballot: Ballot) -> (u64, u64) {
        self.retry.wait(self.owners.round(ballot).max(1))
    }

    /// Returns the timeout range at the maximum back-off.
    pub(crate) fn longest_wait(&self) -> (u64, u64) {
        self.retry.wait(u64::MAX)
    }
}

const SETTINGS: &[Setting] = &[
    Setting::timeout("retry_ms", (250, 500), 1..=60_000).about(
        "Time that a proposer waits for answers before it repeats a message or tries a higher ballot. It doubles when \
         ballots fail.",
    ),
    Setting::integer(BACKOFF_MAX_MS, 4000, 1..=600_000).about("Longest time that this doubling can reach."),
    Setting::flag("distinguished_learner", false).about(
        "Acceptors send Accepted only to the proposer, which informs the others. This takes n messages instead of n², \
         but one more message delay.",
    ),
];

/// The protocol's metadata: its name, model, properties, variants and settings.
pub const INFO: &ProtocolInfo = &ProtocolInfo {
    id: "paxos",
    title: "Paxos",
    about: "Chooses one of the proposed values, even if messages are lost and nodes crash and restart.",
    problem: Problem::Consensus,
    timing: TimingModel::PartiallySynchronous,
    values: &[],
    liveness_condition: LivenessCondition::Majority,
    epoch_word: Some("ballot"),
    position_word: "instance",
    leader_word: Some("proposer"),
    fifo_channels: false,
    promises: &[
        "Validity",
        "Integrity",
        "Agreement",
        "Termination",
        "P2c",
        "One value per ballot",
        "Promises never decrease",
    ],
    variants: &descriptions(&VARIANTS),
    settings: SETTINGS,
    restarts: true,
    liveness_bound: (30_000, 20),
};
