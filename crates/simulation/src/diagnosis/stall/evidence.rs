//! Measures what is going on in a run: its round trips, the timeout in force, and the outcome of its elections.

use super::leaders;
use super::trial::{Trial, median};
use crate::diagnosis::{newest_leader, timeouts};
use crate::simulation::{Arrival, Expiry, Measurements, World};
use consensus_protocols::protocol::known_settings::BACKOFF_MAX_MS;
use consensus_protocols::protocol::{LeaderModel, NodeId, NodeSet, TimerPurpose};

/// Elections are described once a run has committed nothing for this many timeouts.
const MIN_OBSERVED_TIMEOUTS: u64 = 4;
/// Requests count as rejected if at least this percentage of the replies are rejections.
const MIN_REJECTED_PERCENT: usize = 90;
/// A timeout of this many round trips cannot be too short.
const AMPLE_ROUND_TRIPS: u64 = 10;
/// Winners are rare if there are more epochs than this for each.
const MAX_EPOCHS_PER_WINNER: u64 = 20;

/// What was measured while a run continued unchanged. Durations are in µs.
#[derive(Clone, Debug, Default)]
pub(super) struct Evidence {
    /// The typical time in which a node can get answers from a quorum.
    pub round_trip_us: Option<u64>,
    /// The timeout after which nodes give up on a leader or an election, if they keep doing so.
    pub timeout: Option<Timeout>,
    /// The median time from a command to its reply.
    pub latency_us: Option<u64>,
    /// Whether every command takes about that long.
    pub has_even_latency: bool,
    /// The node that leads throughout.
    pub steady_leader: Option<NodeId>,
    /// Whether nothing commits, and nearly all replies are rejections.
    pub are_requests_rejected: bool,
    /// Whether several further leaders are elected.
    pub has_leader_changes: bool,
    /// Whether the copy ends with a leader that reaches a quorum and has nothing left to commit.
    pub has_idle_leader: bool,
    /// Whether an adversary will give up waiting before the next commit, although the model would let it go on.
    pub outlasts_adversary: bool,
}

impl Evidence {
    /// Returns whether the timeout can expire before a round trip has ended.
    pub(crate) fn has_too_short_timeout(&self, world: &World) -> bool {
        let timeout_us = self.timeout.map(|timeout| timeout.in_force_us(world).0);
        timeout_us.zip(self.round_trip_us).is_some_and(|(timeout, round_trip)| timeout < round_trip)
    }

    /// Evaluates `forecast`, the unchanged continuation of `world`.
    pub(super) fn of(world: &World, forecast: &mut Trial) -> Evidence {
        let Measurements { arrivals, expiries } = forecast.world.take_measurements();
        let elections = forecast.world.leaderships().len() - world.leaderships().len();
        let last_leader = newest_leader(&forecast.world).map(|(_, leader)| leader);
        let steady_leader = if elections > 0 { None } else { last_leader };
        let replies = || arrivals.iter().filter(|arrival| arrival.is_reply);
        let rejections = replies().filter(|reply| reply.is_rejection).count();
        let are_timeouts_harmless = steady_leader.is_some() && forecast.keeps_committing();
        let gave_up_at = forecast.world.adversary_gave_up_at().filter(|at| *at >= world.now());
        Evidence {
            round_trip_us: round_trip_us(world, &arrivals, steady_leader.map_or(world.running(), NodeSet::of)),
            timeout: if are_timeouts_harmless { None } else { Timeout::of(world, &expiries) },
            latency_us: forecast.latency_us(),
            has_even_latency: forecast.has_even_latency(),
            steady_leader,
            has_leader_changes: elections > 1,
            has_idle_leader: elections <= 1 && last_leader.is_some_and(|leader| is_idle(&forecast.world, leader)),
            outlasts_adversary: gave_up_at.zip(forecast.first_commit_at).is_some_and(|(at, commit_at)| at <= commit_at),
            are_requests_rejected: forecast.first_commit_at.is_none()
                && 100 * rejections > MIN_REJECTED_PERCENT * replies().count(),
        }
    }

    /// Keeps the `earlier` figures that differ by less than a quarter, so that the text stays steady.
    pub(crate) fn keep_similar(&mut self, earlier: &Evidence) {
        for (new, old) in [(&mut self.round_trip_us, earlier.round_trip_us), (&mut self.latency_us, earlier.latency_us)]
        {
            if new.zip(old).is_some_and(|(new, old)| new.abs_diff(old) < old / 4) {
                *new = old;
            }
        }
    }
}

/// Returns whether growing timeouts have become far longer than the present round trips need.
pub(super) fn has_overgrown_timeouts(world: &World, evidence: &Evidence) -> bool {
    let Some((min_us, max_us)) = evidence.timeout.map(|timeout| timeout.measured_us) else { return false };
    let has_grown = world.max_timeout_growth() > 1 && max_us > timeouts::longest_us(world);
    has_grown && evidence.round_trip_us.is_some_and(|us| min_us > AMPLE_ROUND_TRIPS * us)
}

fn is_idle(world: &World, leader: NodeId) -> bool {
    let has_committed_all = world.cluster().summary(leader).is_some_and(|summary| summary.committed == summary.last);
    has_committed_all && leaders::available(world).contains(leader)
}

/// Returns the median over `nodes` of the round trip to the slowest member of their fastest quorum. It has no
/// Byzantine peer, because the answers of such a node may not count.
fn round_trip_us(world: &World, arrivals: &[Arrival], nodes: NodeSet) -> Option<u64> {
    let node_count = usize::from(world.scenario().nodes);
    let link = |from: NodeId, to: NodeId| from.index() * node_count + to.index();
    let mut delays = vec![Vec::new(); node_count * node_count];
    for arrival in arrivals {
        delays[link(arrival.from, arrival.to)].push(arrival.delay_us);
    }
    let medians: Vec<Option<u64>> = delays.into_iter().map(median).collect();
    let to_quorum = |node: NodeId| {
        let to_peer = |peer| Some(medians[link(node, peer)]? + medians[link(peer, node)]?);
        let mut round_trips: Vec<u64> = world.honest(world.members()).iter().filter_map(to_peer).collect();
        round_trips.sort_unstable();
        // The node itself is one member of the quorum.
        round_trips.get(world.quorum().checked_sub(2)?).copied()
    };
    median(nodes.iter().filter_map(to_quorum).collect())
}

/// A timeout that ends a round or suspects a leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Timeout {
    timer: u8,
    /// Its range when the experiment began.
    pub measured_us: (u64, u64),
}

impl Timeout {
    fn of(world: &World, expiries: &[Expiry]) -> Option<Timeout> {
        let is_timeout = |expiry: &&Expiry| matches!(expiry.purpose, TimerPurpose::Election | TimerPurpose::RoundEnd);
        let timer = expiries.iter().find(is_timeout)?.timer;
        Some(Timeout { timer, measured_us: next_range_us(world, timer, expiries)? })
    }

    /// Returns the median node's present range, because a timeout can grow long after the experiment.
    pub(crate) fn in_force_us(self, world: &World) -> (u64, u64) {
        let ranges = world.running().iter().filter_map(|node| world.last_timer_range_us(node, self.timer));
        let Some(present) = median_range(ranges.collect()) else { return self.measured_us };
        // One timer can alternate between several settings. The measured one keeps the text steady.
        let are_settings = [present, self.measured_us].iter().all(|(_, max)| setting_of(world, *max).is_some());
        if are_settings { self.measured_us } else { present }
    }
}

/// Returns the widest of the ranges that have the median upper end.
fn median_range(ranges: Vec<(u64, u64)>) -> Option<(u64, u64)> {
    let median_max = median(ranges.iter().map(|(_, max)| *max).collect())?;
    ranges.into_iter().filter(|(_, max)| *max == median_max).min()
}

/// Returns the range with which `timer` next expires, for the median node.
fn next_range_us(world: &World, timer: u8, expiries: &[Expiry]) -> Option<(u64, u64)> {
    let next_expiry = |node| {
        let mut own = expiries.iter().filter(|expiry| expiry.node == node && expiry.timer == timer);
        own.find(|expiry| expiry.purpose != TimerPurpose::QuorumCheck).map(|expiry| expiry.range_us)
    };
    let (median_min, median_max) = median_range(world.running().iter().filter_map(next_expiry).collect())?;
    if setting_of(world, median_max).is_none() {
        return Some((median_min, median_max));
    }

    // The timeout has not grown, but one timer can serve several settings. Take the one that expires most often.
    let mut all: Vec<u64> =
        expiries.iter().filter(|expiry| expiry.timer == timer).map(|expiry| expiry.range_us.1).collect();
    all.sort_unstable();
    let by_setting = all.chunk_by(u64::eq).filter(|equal| setting_of(world, equal[0]).is_some());
    let max_us = by_setting.max_by_key(|equal| equal.len())?[0];
    setting_of(world, max_us).map(|(_, min_us)| (min_us, max_us))
}

/// Returns the name and the lower end of the timeout setting whose upper end is `max_us`.
pub(super) fn setting_of(world: &World, max_us: u64) -> Option<(&'static str, u64)> {
    let names = world.deadlines().into_iter().map(|deadline| deadline.setting);
    names.filter(|name| *name != BACKOFF_MAX_MS).find_map(|name| {
        let (min_ms, max_ms) = world.setting_range_ms(name)?;
        (max_ms * 1000 == max_us).then_some((name, min_ms * 1000))
    })
}

/// What the elections since the last commit have achieved.
#[derive(Clone, Copy)]
pub(super) enum Elections {
    /// No node has begun a higher epoch (term, ballot or view), and none leads.
    NoNewEpoch,
    /// Higher epochs have begun, but no node was elected.
    NoWinner,
    /// A node was elected, but nearly all epochs have had no leader.
    RareWinners,
    /// This many nodes were elected, and have lost office again.
    LeadersDeposed(u64),
}

impl Elections {
    /// Returns the outcome so far, or `None` if it is too early to tell or a leader is in office.
    pub(super) fn of(world: &World) -> Option<Elections> {
        let since = world.last_new_delivery_at();
        let changed_at = since.max(world.faults_changed_at());
        let elects =
            matches!(world.scenario().protocol.model().leadership, LeaderModel::Elected | LeaderModel::Rotating);
        if !elects || world.now() < changed_at + MIN_OBSERVED_TIMEOUTS * timeouts::longest_us(world) {
            return None;
        }
        let elected = world.leaderships().iter().rev().take_while(|leadership| leadership.from > since);
        let deposed = elected.filter(|leadership| leadership.to.is_some()).count() as u64;
        if deposed > 0 {
            let are_rare = world.epochs_without_delivery() > MAX_EPOCHS_PER_WINNER * deposed;
            return Some(if are_rare { Elections::RareWinners } else { Elections::LeadersDeposed(deposed) });
        }
        if newest_leader(world).is_some() {
            return None;
        }
        Some(if world.epoch_began_at() > since { Elections::NoWinner } else { Elections::NoNewEpoch })
    }
}
