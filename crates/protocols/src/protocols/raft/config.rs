//! The settings and the description.

use super::variant::{Broken, VARIANTS};
use crate::protocol::known_settings::{CHECK_QUORUM, CLOCK_DRIFT_PPM, INITIAL_MEMBERS, LEASE_READS, PRE_VOTE};
use crate::protocol::liars::{FIRST_LIAR, LIARS, LIE_FROM_MS, SECOND_FACE};
use crate::protocol::{LivenessCondition, NodeSet, Problem, ProtocolInfo, Setting, Setup, TimingModel, descriptions};
use crate::protocol::{Preset, SettingValue};
use crate::protocols::log_promises;

/// What one cluster runs with.
#[derive(Clone, Debug)]
pub struct Config {
    /// Nodes in the cluster.
    pub nodes: u8,
    /// The rule that is left out, if one is.
    pub broken: Option<Broken>,
    /// The election timeout's range, local microseconds.
    pub election: (u64, u64),
    /// Between two heartbeats, local microseconds.
    pub heartbeat: u64,
    /// Ask before an election whether it could be won (thesis §9.6).
    pub pre_vote: bool,
    /// A leader that hears no majority steps down, and nodes that hear a leader refuse votes (thesis §6.2, §4.2.3).
    pub check_quorum: bool,
    /// A leader's first entry is a no-op (§8).
    pub no_op: bool,
    /// Entries per AppendEntries, at most.
    pub max_batch: u32,
    /// AppendEntries with entries that wait for an answer of one follower, at most.
    pub max_in_flight: u32,
    /// The number of entries after which a node takes a snapshot; 0 for never.
    pub snapshot_every: u32,
    /// The members before any change.
    pub initial: NodeSet,
    /// How long a lease lasts by the leader's own clock, microseconds; `None` when every read is ordered.
    pub lease: Option<u64>,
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
];

/// The description.
pub const INFO: &ProtocolInfo = &ProtocolInfo {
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
    // For the default timeouts, with Δ well below them (§5.6): a first leader comes within 0.3 s as a rule and came
    // within 1.7 s in all of 800 clusters of up to 25 nodes with Δ = 50 ms; clients' retries and repairs come on top.
    liveness_bound: (10_000, 40),
};

impl Config {
    /// Reads the settings.
    pub fn read(setup: &Setup<'_>) -> Result<Config, String> {
        let broken = setup.broken(&VARIANTS)?;
        let disturbs = broken == Some(Broken::NoPreVote);
        let check_quorum = setup.flag(CHECK_QUORUM) && !disturbs;
        let lease = setup.flag(LEASE_READS).then(|| lease(setup, broken));
        if lease.is_some() && !check_quorum {
            return Err(
                "lease_reads needs check_quorum: without it nodes that hear a leader vote for another".to_string()
            );
        }
        let harm = "followers start elections against a healthy leader";
        Ok(Config {
            nodes: setup.nodes as u8,
            broken,
            election: setup.timeout_us("election_timeout_ms"),
            heartbeat: setup.shorter_us("heartbeat_ms", "election_timeout_ms", harm)?,
            pre_vote: setup.flag(PRE_VOTE) && !disturbs,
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

/// How long a lease may last: by the leader's clock, which may be slow, no longer than the shortest election timeout by
/// another's, which may be fast. So leases need a bound on clock drift (thesis §6.4.1).
fn lease(setup: &Setup<'_>, broken: Option<Broken>) -> u64 {
    let (shortest, _) = setup.timeout_us("election_timeout_ms");
    if broken == Some(Broken::LeaseIgnoresDrift) {
        return shortest;
    }
    let drift = setup.integer(CLOCK_DRIFT_PPM);
    shortest * (1_000_000 - drift) / (1_000_000 + drift)
}

const OFF: SettingValue = SettingValue::Flag(false);

pub(super) const FIGURE_2: Preset = Preset {
    protocol: INFO.id,
    id: "figure-2",
    title: "as in Figure 2 of the paper",
    about: "Figure 2 has no pre-vote, no quorum check and no empty entry after an election. A node adopts every newer term.",
    settings: &[(PRE_VOTE, OFF), (CHECK_QUORUM, OFF), ("no_op", OFF), (LEASE_READS, OFF)],
};
