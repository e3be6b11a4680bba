//! Tracks when one run of a comparison commits, and records each long interval without a commit as a stall.

use super::stalls::{STALL_THRESHOLD_US, Stall, StallObserver};
use consensus_protocols::protocol::{Command, LeaderModel, NodeId};
use consensus_simulation::simulation::World;
use std::collections::BTreeSet;

/// The stall threshold of a leaderless protocol under an adversary, which slows it down without stopping it.
const SLOWED_STALL_THRESHOLD_US: u64 = 8_000_000;
/// The stall threshold of a leaderless log, which commits only at the end of each epoch.
const EPOCH_STALL_THRESHOLD_US: u64 = 1_000_000;
/// The number of message delays that a command may take. A bounded adversary stretches each of them to Δ.
const MAX_DELAYS_PER_COMMAND: u64 = 8;

/// The run that is being simulated. Times are in µs.
pub(super) struct ActiveRun {
    /// The index of the run's bar in the comparison chart.
    pub bar: usize,
    pub world: World,
    pub first_commit_at: Option<u64>,
    last_commit_at: u64,
    /// The highest log index committed so far.
    pub committed: u64,
    /// The entries that any node has delivered, with their indexes. After a fork, one index has several.
    entries: BTreeSet<(u64, Command)>,
    /// For each node, how many of its deliveries have been added to `entries`.
    seen_deliveries: Vec<usize>,
    /// The start and end of each stall.
    pub gaps: Vec<(u64, u64)>,
    /// The longest interval without a commit that is not a stall.
    pub max_pause_us: u64,
    /// The index of the script's next step, as of the last call of [`ActiveRun::note_faults`].
    next_step: usize,
    /// Whether the protocol has lacked the nodes that it needs at some time since the last commit.
    has_lacked_quorum: bool,
    /// Records the reasons for stalls. `None` if the run is not drawn.
    pub observer: Option<StallObserver>,
}

impl ActiveRun {
    pub(super) fn new(bar: usize, world: World, observer: Option<StallObserver>) -> ActiveRun {
        ActiveRun {
            bar,
            entries: BTreeSet::new(),
            seen_deliveries: vec![0; world.scenario().nodes.into()],
            world,
            first_commit_at: None,
            last_commit_at: 0,
            committed: 0,
            gaps: Vec::new(),
            max_pause_us: 0,
            next_step: 0,
            has_lacked_quorum: false,
            observer,
        }
    }

    /// Returns whether the last event has committed a new entry, on any branch of the log.
    pub(crate) fn poll_commit(&mut self) -> bool {
        let known = self.entries.len();
        for (node, seen) in NodeId::all(self.seen_deliveries.len()).zip(&mut self.seen_deliveries) {
            let delivered = &self.world.application(node).delivered;
            // A restart can shorten the list.
            if delivered.len() > *seen {
                self.entries.extend(delivered.from(*seen).map(|delivery| (delivery.position, delivery.command)));
            }
            *seen = delivered.len();
        }
        self.entries.len() > known || self.world.max_delivered_index() > self.committed
    }

    /// Checks for a quorum if the last event was a step of the script.
    pub(crate) fn note_faults(&mut self) {
        if self.next_step != self.world.next_step() {
            self.next_step = self.world.next_step();
            self.has_lacked_quorum |= !self.world.can_progress();
        }
    }

    /// Ends the interval since the last commit, at a new commit (`recovers`) or at the end of the run. Records a long
    /// interval as a gap, and returns it as a stall if the run is drawn.
    pub(crate) fn close_interval(&mut self, now: u64, recovers: bool) -> Option<Stall> {
        let committed = self.world.max_delivered_index();
        // The time before the first commit is start-up rather than a stall, unless the run never commits.
        let is_start_up = self.first_commit_at.is_none() && committed > 0;
        self.first_commit_at.get_or_insert(now);

        let mut stall = None;
        let pause_us = if is_start_up { 0 } else { now - self.last_commit_at };
        if pause_us > self.stall_threshold() {
            let gap = (self.last_commit_at, now);
            self.gaps.push(gap);
            stall = self.observer.as_mut().map(|observer| observer.finish_stall(gap, &self.world, recovers));
        } else {
            self.max_pause_us = self.max_pause_us.max(pause_us);
        }
        self.has_lacked_quorum = self.has_lacked_quorum && !self.world.can_progress();
        self.last_commit_at = now;
        self.committed = committed;
        if let Some(observer) = &mut self.observer {
            observer.restart(now);
        }
        stall
    }

    fn stall_threshold(&self) -> u64 {
        if self.has_lacked_quorum {
            return STALL_THRESHOLD_US;
        }
        let world = &self.world;
        let protocol = world.scenario().protocol;
        if !world.has_active_adversary() {
            return if protocol.is_leaderless_log() { EPOCH_STALL_THRESHOLD_US } else { STALL_THRESHOLD_US };
        }
        if protocol.model().leadership == LeaderModel::None {
            return SLOWED_STALL_THRESHOLD_US;
        }
        let delay_us = if world.has_unbounded_adversary() { 0 } else { world.network().config().delta_us };
        STALL_THRESHOLD_US + MAX_DELAYS_PER_COMMAND * delay_us
    }
}
