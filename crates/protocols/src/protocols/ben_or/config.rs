//! The protocol's settings and metadata.

use super::variant::{Broken, VARIANTS};
use crate::protocol::{
    LivenessCondition, MAX_NODES, Problem, ProtocolInfo, Setting, SettingsError, Setup, TimingModel, descriptions,
};

/// The validated settings of a cluster.
#[derive(Clone, Debug)]
pub struct Config {
    /// The number of nodes in the cluster.
    pub(crate) n: u8,
    /// The number of crashes that the protocol tolerates.
    pub f: usize,
    /// The quorum size, n − f: the number of nodes that each phase waits for.
    pub need: usize,
    /// The range of the retransmission timeout, in microseconds.
    pub(crate) retry: (u64, u64),
    /// Whether all nodes share one coin.
    pub(crate) global_coin: bool,
    /// The broken variant, or `None` for the correct protocol.
    pub(crate) broken: Option<Broken>,
}

impl Config {
    /// Reads the settings. Fails if the variant is unknown, or if `f` is too large for the cluster.
    pub fn read(setup: &Setup<'_>) -> Result<Config, String> {
        let broken = setup.broken(&VARIANTS)?;
        let mut f = INFO.faults(setup.nodes, setup.given).unwrap_or(0);
        if 2 * f >= setup.nodes {
            return Err(SettingsError::NoCorrectMajority { nodes: setup.nodes }.to_string());
        }
        if broken == Some(Broken::HalfMayFail) {
            f = setup.nodes.div_ceil(2).min(setup.nodes - 1);
        }
        Ok(Config {
            n: setup.nodes as u8,
            f,
            need: setup.nodes - f,
            retry: setup.timeout_us("retry_ms"),
            global_coin: setup.flag("global_coin") || broken == Some(Broken::GlobalCoin),
            broken,
        })
    }
}

const SETTINGS: &[Setting] = &[
    Setting::integer("f", 0, 0..=(MAX_NODES as u64 - 1) / 2).about(
        "Number of crashes that the protocol tolerates, less than half of the nodes. A node waits for n − f votes. 0 \
         means the largest possible number.",
    ),
    Setting::timeout("retry_ms", (200, 400), 1..=60_000).about(
        "Time after which a node repeats its messages of the current round. It is four times as long once the node \
         has decided.",
    ),
    Setting::flag("global_coin", false).about(
        "All nodes use the same list of random bits. Decisions are usually faster, but a scheduler that knows the \
         bits can prevent one.",
    ),
];

/// The protocol's name, model, guarantees, variants and settings.
pub const INFO: &ProtocolInfo = &ProtocolInfo {
    id: "ben-or",
    title: "Ben-Or",
    about: "Consensus on 0 or 1 without clocks. If the votes are split, each node tosses a coin.",
    problem: Problem::Consensus,
    timing: TimingModel::Asynchronous,
    values: &["0", "1"],
    liveness_condition: LivenessCondition::AllButF,
    epoch_word: Some("round"),
    position_word: "decision",
    leader_word: None,
    fifo_channels: false,
    promises: &["Validity", "Integrity", "Agreement", "Termination", "At most one proposed value per round"],
    variants: &descriptions(&VARIANTS),
    settings: SETTINGS,
    restarts: true,
    liveness_bound: (30_000, 40),
};
