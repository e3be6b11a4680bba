//! Raft's settings and metadata.

use super::variant::{Broken, VARIANTS};
use crate::protocol::known_settings::{CHECK_QUORUM, CLOCK_DRIFT_PPM, INITIAL_MEMBERS, LEASE_READS, PRE_VOTE};
use crate::protocol::liars::{FIRST_LIAR, LIARS, LIE_FROM_MS, SECOND_FACE};
use crate::protocol::{
    LivenessCondition, NodeSet, Preset, Problem, ProtocolInfo, Setting, SettingValue, SettingsError, Setup,
    TimingModel, descriptions, growing_timeouts,
};
use crate::protocols::log_promises;

/// The configuration that all nodes of a cluster share.
#[derive(Clone, Debug)]
pub struct Config {
    /// The cluster size.
    pub(crate) nodes: u8,
    /// The rule that a broken variant omits, or `None` for correct Raft.
    pub(crate) broken: Option<Broken>,
    /// The range of the election timeout, in microseconds of local time.
    pub(crate) election: (u64, u64),
    /// The heartbeat interval, in microseconds of local time.
    pub(crate) heartbeat: u64,
    /// Whether a node checks that it could win before it starts an election (thesis §9.6).
    pub(crate) pre_vote: bool,
    /// Whether a leader steps down when it loses contact with a majority, and nodes with a live leader reject vote
    /// requests (thesis §6.2, §4.2.3).
    pub(crate) check_quorum: bool,
    /// Whether a new leader appends a no-op (§8).
    pub(crate) no_op: bool,
    /// The maximum number of entries per AppendEntries.
    pub(crate) max_batch: u32,
    /// The maximum number of unacknowledged, non-empty AppendEntries per follower.
    pub(crate) max_in_flight: u32,
    /// The number of entries after which a node takes a snapshot; 0 for never.
    pub(crate) snapshot_every: u32,
    /// The members before any change.
    pub(crate) initial: NodeSet,
    /// The lease duration in microseconds of the leader's local time, or `None` if all reads go through the log.
    pub(crate) lease: Option<u64>,
}

/// The settings as a scenario names them.
const SETTINGS: &[Setting] = &[
    Setting::timeout("election_timeout_ms", (150, 300), 1..=600_000)
        .about("Time without a message from a leader after which a follower starts an election."),
    Setting::integer("heartbeat_ms", 50, 1..=60_000).about(
        "Interval at which a leader sends heartbeats and repeats lost entries. It must be shorter than every election \
         timeout.",
    ),
    Setting::flag(PRE_VOTE, true).about(
        "Before an election, a node asks the others whether it could win. It starts the election only if a majority \
         agrees.",
    ),
    Setting::flag(CHECK_QUORUM, true).for_partial_cuts().about(
        "A leader steps down if it does not hear from a majority during the longest election timeout. Nodes that hear \
         from a leader ignore candidates.",
    ),
    Setting::flag("no_op", true)
        .about("A new leader appends an empty entry, so that it can commit the entries of earlier leaders."),
    Setting::integer("max_batch", 64, 1..=1024).about("Maximum number of entries in one AppendEntries."),
    Setting::integer("max_in_flight", 64, 1..=1024).about(
        "Maximum number of AppendEntries with entries that a leader sends to a follower before it gets an answer.",
    ),
    Setting::integer("snapshot_every", 0, 0..=1_000_000)
        .about("Number of committed entries after which a node replaces its log by a snapshot. 0 means never."),
    Setting::integer(INITIAL_MEMBERS, 25, 1..=25).about(
        "Number of nodes, starting with n0, that are members of the cluster at first: by default all of them. The commands \
         `add n3` and `remove n3` change the members, one node at a time.",
    ),
    Setting::flag(LEASE_READS, false)
        .about("A leader answers reads without a log entry while a majority has recently acknowledged its heartbeats."),
    Setting::integer(CLOCK_DRIFT_PPM, 1000, 0..=500_000)
        .about("Largest clock drift that leases tolerate, in parts per million."),
    LIARS,
    FIRST_LIAR,
    SECOND_FACE,
    LIE_FROM_MS,
    growing_timeouts::SETTING,
];

pub(super) const INFO: &ProtocolInfo = &ProtocolInfo {
    id: "raft",
    title: "Raft",
    about: "A majority elects a leader for each term. The leader orders the clients' commands and replicates its log.",
    problem: Problem::Replication,
    timing: TimingModel::PartiallySynchronous,
    values: &[],
    liveness_condition: LivenessCondition::Majority,
    epoch_word: Some("term"),
    position_word: "index",
    leader_word: Some("leader"),
    fifo_channels: false,
    promises: log_promises!["Election Safety", "Leader Append-Only", "Log Matching", "Leader Completeness"],
    variants: &descriptions(&VARIANTS),
    settings: SETTINGS,
    restarts: true,
    // Assumes the default timeouts, with Δ well below them (§5.6). The first election usually ends within 0.3 s, and
    // ended within 1.7 s in all of 800 clusters of up to 25 nodes with Δ = 50 ms. The bound also allows for client
    // retries and log repair.
    liveness_bound: (10_000, 40),
};

impl Config {
    /// Reads the settings.
    pub fn read(setup: &Setup<'_>) -> Result<Config, String> {
        let broken = setup.broken(&VARIANTS)?;
        let is_disruptive = broken == Some(Broken::NoPreVote);
        let check_quorum = setup.flag(CHECK_QUORUM) && !is_disruptive;
        let lease = setup.flag(LEASE_READS).then(|| lease_duration(setup, broken));
        if lease.is_some() && !check_quorum {
            return Err(SettingsError::LeaseWithoutCheckQuorum.to_string());
        }
        let consequence = "followers start elections against a healthy leader";
        Ok(Config {
            nodes: setup.nodes as u8,
            broken,
            election: setup.timeout_us("election_timeout_ms"),
            heartbeat: setup.shorter_us("heartbeat_ms", "election_timeout_ms", consequence)?,
            pre_vote: setup.flag(PRE_VOTE) && !is_disruptive,
            check_quorum,
            no_op: setup.flag("no_op"),
            max_batch: setup.integer("max_batch") as u32,
            max_in_flight: setup.integer("max_in_flight") as u32,
            snapshot_every: setup.integer("snapshot_every") as u32,
            initial: NodeSet::all(setup.nodes.min(setup.integer(INITIAL_MEMBERS) as usize)),
            lease,
        })
    }
}

/// Returns the lease duration in microseconds. The lease must expire on the leader's clock, which may be slow, before
/// the minimum election timeout elapses on a follower's clock, which may be fast. Leases therefore need a bound on
/// clock drift (thesis §6.4.1).
fn lease_duration(setup: &Setup<'_>, broken: Option<Broken>) -> u64 {
    let (min_timeout, _) = setup.timeout_us("election_timeout_ms");
    if broken == Some(Broken::LeaseIgnoresDrift) {
        return min_timeout;
    }
    let drift = setup.integer(CLOCK_DRIFT_PPM);
    min_timeout * (1_000_000 - drift) / (1_000_000 + drift)
}

const OFF: SettingValue = SettingValue::Flag(false);

pub(super) const FIGURE_2: Preset = Preset {
    protocol: INFO.id,
    id: "figure-2",
    title: "as in Figure 2 of the paper",
    about: "Figure 2 has no pre-vote, no quorum check and no empty entry after an election. A node adopts every newer term.",
    settings: &[(PRE_VOTE, OFF), (CHECK_QUORUM, OFF), ("no_op", OFF), (LEASE_READS, OFF)],
};
