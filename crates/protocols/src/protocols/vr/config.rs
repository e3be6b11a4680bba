//! The protocol's settings and metadata.

use super::variant::{Broken, VARIANTS};
use crate::protocol::liars::{FIRST_LIAR, LIARS, LIE_FROM_MS, SECOND_FACE};
use crate::protocol::{
    LivenessCondition, Problem, ProtocolInfo, Setting, Setup, TimingModel, descriptions, growing_timeouts,
};
use crate::protocols::log_promises;

/// The longest view-change timeout, as a multiple of the initial one.
pub(super) const MAX_TIMEOUT_FACTOR: u32 = 4;

/// The configuration that all nodes of a cluster share.
#[derive(Clone, Debug)]
pub struct Config {
    /// The number of nodes in the cluster.
    pub(crate) nodes: u8,
    /// The broken variant to run, or `None` for the correct protocol.
    pub(crate) broken: Option<Broken>,
    /// The range of the time that a backup waits to hear from the primary, in microseconds of the local clock.
    pub(crate) view_change: (u64, u64),
    /// The interval between two COMMIT messages of an idle primary, in microseconds of the local clock.
    pub(crate) commit: u64,
    /// The interval at which unanswered messages are retransmitted, in microseconds of the local clock.
    pub(crate) resend: u64,
}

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
    growing_timeouts::SETTING,
];

/// The protocol's metadata: its name, model, properties, variants and settings.
pub(super) const INFO: &ProtocolInfo = &ProtocolInfo {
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
    // This bound assumes the default timeouts. With three of seven replicas down, three view changes in a row may fail,
    // each after a longer wait, which takes six seconds. The bound also allows for recoveries and client retries.
    liveness_bound: (20_000, 40),
};

impl Config {
    /// Reads and validates the settings.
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

    /// Returns whether the view-number is written to the disk before DOVIEWCHANGE is sent.
    ///
    /// [`Broken::OneExchange`] omits the write too, because with it a single exchange of messages would be safe (§8.2).
    pub(crate) fn keeps_view_number(&self) -> bool {
        !matches!(self.broken, Some(Broken::AsPublished | Broken::OneExchange))
    }

    /// Returns whether a replica that learns of a later view enters it before it has the log of that view (§5.2).
    pub(crate) fn goes_ahead(&self) -> bool {
        matches!(self.broken, Some(Broken::AsPublished | Broken::TruncateOnGetState))
    }

    /// Returns the longest view-change timeout, in local microseconds.
    pub(super) fn longest_view_change(&self) -> u64 {
        self.view_change.1 * u64::from(MAX_TIMEOUT_FACTOR)
    }

    /// Returns the size of a majority, which is f + 1 of 2f + 1. Majorities also intersect in a group of even size.
    pub fn quorum(&self) -> usize {
        crate::protocol::majority(usize::from(self.nodes))
    }
}
