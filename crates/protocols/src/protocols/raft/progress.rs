//! The leader's knowledge of its followers. It is volatile, and starts afresh after each election (Fig. 2).

use super::Index;
use super::config::Config;
use super::variant::Broken;
use crate::protocol::{Command, NodeId, NodeSet, reached_by_majority};
use std::collections::VecDeque;

/// A leader's state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Leadership {
    /// The first index of the leader's own term: from here on entries commit by counting replicas.
    pub(crate) term_start: Index,
    /// The nodes that have answered in this term since the last check of the quorum.
    pub(crate) heard: NodeSet,
    /// The progress of each node. The leader's own entry is not used.
    pub(crate) peers: Vec<Progress>,
    /// A requested membership change that is not allowed yet.
    pub(crate) change: Option<Command>,
    /// The node that is being added, and the index up to which it must catch up before it becomes a member.
    pub(crate) newcomer: Option<(NodeId, Index)>,
    /// The number of the last round of heartbeats, under leases.
    pub(crate) round: u32,
    /// Rounds that no majority has acknowledged: their numbers, and when they began in microseconds of local time.
    pub(crate) rounds: VecDeque<(u32, u64)>,
    /// When the lease expires, in microseconds of local time. Until then, the leader answers reads locally.
    pub(crate) lease_until: u64,
}

/// The progress of one follower.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Progress {
    /// The highest index up to which the follower's log is known to match the leader's.
    pub(crate) match_index: Index,
    /// The index of the next entry to send. While the logs match, it advances on sending, without waiting for
    /// responses. It is above `match_index`, and at most one beyond the end of the leader's log.
    pub(crate) next_index: Index,
    /// Whether the leader still looks for the point up to which the logs match. It then sends one AppendEntries at a
    /// time.
    pub(crate) probing: bool,
    /// The last index of each unanswered message with entries, in ascending order; while probing, that of the probe.
    pub(crate) in_flight: VecDeque<Index>,
    /// The number of heartbeats since the follower last acknowledged new entries, if some are pending.
    pub(crate) overdue: u8,
    /// The number of consecutive heartbeats without a successful response.
    pub(crate) silent: u8,
    /// The latest round of heartbeats that the follower acknowledged, under leases.
    pub(crate) round: u32,
}

/// The number of heartbeats without progress after which the leader regards entries as lost.
pub(crate) const LOSS_TIMEOUT_HEARTBEATS: u8 = 2;

impl Leadership {
    /// Creates the state of a new leader whose log ends at `last`. It assumes at first that every follower has that log (§5.3).
    pub fn new(nodes: u8, last: Index) -> Self {
        let progress = Progress { next_index: last + 1, probing: true, ..Progress::default() };
        Leadership {
            term_start: last + 1,
            heard: NodeSet::default(),
            peers: std::iter::repeat_n(progress, usize::from(nodes)).collect(),
            change: None,
            newcomer: None,
            round: 0,
            rounds: VecDeque::new(),
            lease_until: 0,
        }
    }

    /// Returns whether the leader commits the entry at `index` by counting replicas: only if it is of its own term
    /// (§5.4.2). Figure 8 shows how an older entry is overwritten although a majority holds it. All entries from
    /// `term_start` on are of the leader's term.
    pub fn counts(&self, config: &Config, index: Index) -> bool {
        index >= self.term_start || config.broken == Some(Broken::CommitOlderTerm)
    }

    /// Returns the highest index that a majority of `members` has. The leader, if it is a member, has all entries up to
    /// `last`.
    pub(crate) fn majority_match(&self, me: NodeId, last: Index, members: NodeSet) -> Index {
        let matched = |node: NodeId| if node == me { last } else { self.peers[node.index()].match_index };
        reached_by_majority(members.iter().map(matched))
    }
}

impl Progress {
    /// Records that the follower's log matches the leader's up to `index`. Returns whether `match_index` advanced.
    pub(crate) fn matched(&mut self, index: Index) -> bool {
        self.silent = 0;
        if self.probing && index + 1 >= self.next_index {
            // The logs match: from now on, further entries can be sent before the answers arrive.
            self.probing = false;
            self.next_index = self.in_flight.back().map_or(index, |end| index.max(*end)) + 1;
        }
        if index <= self.match_index {
            return false;
        }
        self.match_index = index;
        self.overdue = 0;
        while self.in_flight.front().is_some_and(|end| *end <= index) {
            self.in_flight.pop_front();
        }
        self.next_index = self.next_index.max(index + 1);
        true
    }

    /// Starts again from `next`, with one AppendEntries at a time.
    pub(crate) fn probe_from(&mut self, next: Index) {
        self.probing = true;
        self.next_index = next;
        self.in_flight.clear();
        self.overdue = 0;
    }

    /// Records the only pending message of a probe. It brings the follower up to `end`.
    pub(crate) fn probe_carries(&mut self, end: Index) {
        self.in_flight.clear();
        self.in_flight.push_back(end);
    }

    /// Advances the heartbeat counters, and falls back to probing if pending entries appear to be lost. Called before
    /// each heartbeat.
    pub fn beat(&mut self) {
        self.silent = self.silent.saturating_add(1);
        if self.next_index > self.match_index + 1 {
            self.overdue = self.overdue.saturating_add(1);
        } else {
            self.overdue = 0;
        }
        if !self.probing && self.overdue >= LOSS_TIMEOUT_HEARTBEATS {
            self.probe_from(self.match_index + 1);
        }
    }
}
