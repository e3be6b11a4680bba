//! The settings and the description.

use super::variant::{Broken, VARIANTS};
use crate::protocol::{LivenessCondition, MAX_NODES, Problem, ProtocolInfo, Setting, Setup, TimingModel, descriptions};

/// Cluster size, thresholds, and which rule is left out.
#[derive(Clone, Debug)]
pub struct Config {
    /// Nodes in the cluster.
    pub n: u8,
    /// How many of them may be down.
    pub f: usize,
    /// How many are waited for: n − f.
    pub need: usize,
    /// The wait before something is said again, in microseconds.
    pub retry: (u64, u64),
    /// One coin for all.
    pub global_coin: bool,
    /// The rule that is left out.
    pub broken: Option<Broken>,
}

impl Config {
    /// Reads the settings.
    pub fn read(setup: &Setup<'_>) -> Result<Config, String> {
        let broken = setup.broken(&VARIANTS)?;
        let mut f = INFO.faults(setup.nodes, setup.given).unwrap_or(0);
        if 2 * f >= setup.nodes {
            return Err(format!("f must be below half the number of nodes, which is {}", setup.nodes));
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

/// The settings.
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

/// The description.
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
