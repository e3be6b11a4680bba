//! The settings and the description.

use super::variant::{Broken, VARIANTS};
use crate::protocol::liars::{FIRST_LIAR, LIARS, LIE_FROM_MS, SECOND_FACE};
use crate::protocol::{LivenessCondition, Problem, ProtocolInfo, Setting, Setup, TimingModel, descriptions};
use crate::protocols::log_promises;

/// The longest view-change timeout, as a multiple of the first.
pub(super) const LONGEST_WAIT: u32 = 4;

/// What one cluster runs with.
#[derive(Clone, Debug)]
pub struct Config {
    /// Nodes in the cluster.
    pub nodes: u8,
    /// The rule that is left out, if one is.
    pub broken: Option<Broken>,
    /// How long a backup waits to hear from the primary, local microseconds.
    pub view_change: (u64, u64),
    /// Between two COMMIT messages of an idle primary, local microseconds.
    pub commit: u64,
    /// Before something unanswered is sent again, local microseconds.
    pub resend: u64,
}

/// The settings as a scenario names them.
const SETTINGS: &[Setting] = &[
    Setting::timeout("view_change_timeout_ms", (300, 600), 1..=600_000).about(
        "Time without a message from the primary after which a backup starts a view change. It grows to at most four \
         times this value if view changes fail.",
    ),
    Setting::integer("commit_ms", 50, 1..=60_000).about(
        "Interval at which an idle primary sends COMMIT or repeats lost messages. It must be shorter than every \
         view-change timeout.",
    ),
    Setting::integer("resend_ms", 150, 1..=60_000).about(
        "Interval at which a node repeats unanswered messages of a view change, a recovery or a state transfer.",
    ),
    LIARS,
    FIRST_LIAR,
    SECOND_FACE,
    LIE_FROM_MS,
];

/// The description.
pub const INFO: &ProtocolInfo = &ProtocolInfo {
    id: "vr",
    title: "Viewstamped Replication",
    about: "A primary, determined by the view number, orders the clients' requests. The log is kept in memory only.",
    problem: Problem::Replication,
    liveness_condition: LivenessCondition::RecoveredMajority,
    timing: TimingModel::PartiallySynchronous,
    values: &[],
    epoch_word: Some("view"),
    position_word: "op-number",
    leader_word: Some("primary"),
    fifo_channels: false,
    promises: log_promises!["Acknowledged write not lost", "Committed logs agree", "One primary per view"],
    variants: &descriptions(&VARIANTS),
    settings: SETTINGS,
    restarts: true,
    // For the default timeouts: with three of seven replicas down, three view changes in a row may fail, each after a
    // longer wait: six seconds. Recoveries and clients' retries come on top.
    liveness_bound: (20_000, 40),
};

impl Config {
    /// Reads the settings.
    pub fn read(setup: &Setup<'_>) -> Result<Config, String> {
        Ok(Config {
            nodes: setup.nodes as u8,
            broken: setup.broken(&VARIANTS)?,
            view_change: setup.timeout_us("view_change_timeout_ms"),
            commit: setup.shorter_us(
                "commit_ms",
                "view_change_timeout_ms",
                "backups leave a view whose primary is healthy",
            )?,
            resend: setup.us("resend_ms"),
        })
    }

    /// Whether the view-number is on the disk before DOVIEWCHANGE is sent. One exchange of messages would then be enough
    /// (§8.2), so V1 also leaves this rule out: without it, V1 could do no harm.
    pub fn keeps_view_number(&self) -> bool {
        !matches!(self.broken, Some(Broken::AsPublished | Broken::OneExchange))
    }

    /// Whether a replica that hears of a later view enters it before it has the log of that view (§5.2).
    pub fn goes_ahead(&self) -> bool {
        matches!(self.broken, Some(Broken::AsPublished | Broken::TruncateOnGetState))
    }

    /// Returns the longest view-change timeout, in local microseconds.
    pub(super) fn longest_view_change(&self) -> u64 {
        self.view_change.1 * u64::from(LONGEST_WAIT)
    }

    /// f + 1 of 2f + 1 replicas; in a group of an even size as many as any two such sets need to meet.
    pub fn quorum(&self) -> usize {
        crate::protocol::majority(usize::from(self.nodes))
    }
}
