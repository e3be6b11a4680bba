//! The settings and the description.

use super::ballot::Ballot;
use super::owners::Owners;
use super::variant::{Broken, VARIANTS};
use crate::protocol::known_settings::BACKOFF_MAX_MS;
use crate::protocol::{
    LivenessCondition, MAX_NODES, Problem, ProtocolInfo, Setting, Setup, TimingModel, descriptions, majority,
};
use crate::protocols::backoff::Backoff;

/// Cluster size, timeouts, which nodes learn, and the rule that is left out.
#[derive(Clone, Debug)]
pub struct Config {
    /// Nodes in the cluster.
    pub n: u8,
    /// How many make a majority.
    pub quorum: usize,
    /// How long before something is sent again.
    retry: Backoff,
    /// The proposer of each ballot.
    pub(super) owners: Owners,
    /// Acceptors tell the proposer alone, which tells the others.
    pub distinguished_learner: bool,
    /// The rule that is left out.
    pub broken: Option<Broken>,
}

impl Config {
    /// Reads the settings.
    pub fn read(setup: &Setup<'_>) -> Result<Config, String> {
        if !(1..=MAX_NODES).contains(&setup.nodes) {
            return Err(format!("nodes must be 1 to {MAX_NODES}, not {}", setup.nodes));
        }
        let broken = setup.broken(&VARIANTS)?;
        Ok(Config {
            n: setup.nodes as u8,
            quorum: majority(setup.nodes),
            retry: Backoff::read(setup, "retry_ms")?,
            owners: Owners::read(setup)?,
            distinguished_learner: setup.flag("distinguished_learner"),
            broken,
        })
    }

    /// The wait, from and to in microseconds, of a proposer with a ballot under way when `ballot` is the highest it
    /// knows of: doubled in every round of ballots, up to the bound. Rounds rise by duels alone, so the number itself
    /// remembers how much contention there was, on every node alike and across restarts.
    pub fn active_wait(&self, ballot: Ballot) -> (u64, u64) {
        self.retry.wait(self.owners.round(ballot).saturating_sub(1))
    }

    /// The wait of a node that lets another proposer go first: one doubling longer.
    pub fn standby_wait(&self, ballot: Ballot) -> (u64, u64) {
        self.retry.wait(self.owners.round(ballot).max(1))
    }

    /// The longest wait.
    pub fn longest_wait(&self) -> (u64, u64) {
        self.retry.wait(u64::MAX)
    }
}

/// The settings.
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

/// The description.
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
