//! The protocol's settings and metadata.

use super::variant::{Broken, VARIANTS};
use crate::protocol::{
    LivenessCondition, MAX_NODES, Problem, ProtocolInfo, Setting, SettingsError, Setup, TimingModel, descriptions,
};
use crate::protocols::flooding::{self, ROUND_MS};

/// The validated settings of a cluster.
#[derive(Clone, Debug)]
pub struct Config {
    /// The number of nodes in the cluster.
    pub(crate) n: u8,
    /// The number of rounds after which a node decides.
    pub rounds: u32,
    /// How long a round lasts, in microseconds.
    pub round_us: u64,
    /// The broken variant, or `None` for the correct protocol.
    pub(crate) broken: Option<Broken>,
}

impl Config {
    /// Reads the settings. Fails if the variant is unknown, or if `f` is too large for the cluster.
    pub fn read(setup: &Setup<'_>) -> Result<Config, String> {
        let broken = setup.broken(&VARIANTS)?;
        let f = INFO.faults(setup.nodes, setup.given).unwrap_or(0);
        if f >= setup.nodes {
            return Err(SettingsError::NoCorrectNode { setting: "f", nodes: setup.nodes }.to_string());
        }
        let rounds = match broken {
            Some(Broken::OneRoundLess) => f.max(1),
            _ => f + 1,
        };
        Ok(Config { n: setup.nodes as u8, rounds: rounds as u32, round_us: flooding::round_us(setup), broken })
    }
}

const SETTINGS: &[Setting] = &[
    Setting::integer("f", 0, 0..=MAX_NODES as u64 - 1).about(
        "Number of crashes that the protocol tolerates. A decision takes f + 1 rounds. 0 means the largest number \
         below half of the nodes.",
    ),
    ROUND_MS,
];

/// The protocol's name, model, guarantees, variants and settings.
pub const INFO: &ProtocolInfo = &ProtocolInfo {
    id: "floodset",
    title: "FloodSet",
    about: "Synchronous consensus: the nodes exchange all known values for f + 1 rounds and then decide the smallest \
            one.",
    problem: Problem::Consensus,
    timing: TimingModel::Synchronous,
    values: &[],
    liveness_condition: LivenessCondition::SenderAndReceiver,
    epoch_word: Some("round"),
    position_word: "decision",
    leader_word: None,
    fifo_channels: false,
    promises: &["Validity", "Integrity", "Agreement", "Termination"],
    variants: &descriptions(&VARIANTS),
    settings: SETTINGS,
    restarts: false,
    liveness_bound: (3000, 120),
};
