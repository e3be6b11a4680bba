//! Finds the *outages* of a replicated log: the long intervals in which no new command is committed, while a client
//! waits or the leader is missing. All times are in µs. This module is internal to the page.

use crate::english::short_seconds;
use crate::state::run;
use consensus_engine::scenario::Scheduler;
use consensus_engine::simulation::World;

/// The shortest interval without a leader that is an outage although no client waits.
const MIN_VACANCY_US: u64 = 100_000;
/// The shortest outage around a change of leader, and the shortest one otherwise.
const MIN_FAILOVER_US: u64 = 150_000;
const MIN_OUTAGE_US: u64 = 500_000;
/// A protocol without a leader commits a batch at a time, so its normal pauses are longer.
const MIN_LEADERLESS_OUTAGE_US: u64 = 1_000_000;
/// The time that a run may take for its first commit.
const START_UP_US: u64 = 2_000_000;
/// The number of most recent outages that are reported.
const MAX_OUTAGES: usize = 60;
/// The number of client operations that are searched for those that waited.
const MAX_SEARCHED_OPERATIONS: usize = 64;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Outage {
    /// The last commit before it or, if the clients were idle for long, the next request or the loss of the leader.
    pub from: u64,
    /// The next commit or, if the clients are idle, the next election. At most the latest simulated time.
    pub to: u64,
}

impl Outage {
    /// Returns its labels, the longest first. The last is a bare duration.
    pub fn labels(self) -> [String; 3] {
        let duration = short_seconds(self.to - self.from);
        [format!("no commit for {duration}"), format!("{duration} outage"), duration]
    }

    /// Returns a label that distinguishes the newest outage from earlier ones.
    pub fn last_label(self) -> String {
        format!("last outage: {}", short_seconds(self.to - self.from))
    }
}

/// Returns the outages up to `end`, the newest first. `steps` has the time of each commit, and the count by then.
pub(crate) fn find(world: &World, steps: &[(u64, u64)], end: u64) -> Vec<Outage> {
    if !run::is_log(world) || world.scenario().network.scheduler != Scheduler::Random {
        return Vec::new();
    }
    // No-ops and duplicates leave the count unchanged.
    let new_commands = steps.chunk_by(|(_, one), (_, other)| one == other).map(|equal| equal[0]);
    let commits = new_commands.rev().filter(|(_, count)| *count > 0).map(|(at, _)| at);
    let mut next = end;
    let outages = commits.chain([0]).flat_map(|commit| between(world, commit, std::mem::replace(&mut next, commit)));
    outages.take(MAX_OUTAGES).collect()
}

/// Returns the outages between two commits, the newest first.
fn between(world: &World, commit: u64, to: u64) -> Vec<Outage> {
    let mut outages = Vec::from_iter(long_wait(world, commit, to));
    if commit == 0 {
        return outages;
    }
    // Go back through the leaders, and add the interval between each one and its successor.
    let leaderships = world.leaderships();
    let elected = leaderships.partition_point(|leadership| leadership.from <= to);
    let mut next_election = to;
    for index in (0..elected).rev().take(MAX_OUTAGES) {
        let leader = &leaderships[index];
        let ended = leader.to.unwrap_or(to);
        // The previous leader can stay in office for longer, such as when late votes elected this one.
        if index > 0 && leaderships[index - 1].to.unwrap_or(to).min(to) > ended {
            continue;
        }
        let from = ended.max(commit);
        if next_election >= from + MIN_VACANCY_US {
            match outages.last_mut() {
                Some(later) if later.from <= next_election => later.from = later.from.min(from),
                _ => outages.push(Outage { from, to: next_election }),
            }
        }
        if leader.from <= commit {
            break;
        }
        next_election = leader.from;
    }
    outages
}

/// Returns the outage that ends at `to`, if a client has waited long enough by then.
fn long_wait(world: &World, commit: u64, to: u64) -> Option<Outage> {
    let min_us = if commit == 0 {
        START_UP_US
    } else if world.scenario().protocol.is_leaderless_log() {
        MIN_LEADERLESS_OUTAGE_US
    } else if has_leader_change(world, commit, to) {
        MIN_FAILOVER_US
    } else {
        MIN_OUTAGE_US
    };
    if to < commit + min_us {
        return None;
    }
    let history = world.clients().history();
    let earlier = 0..history.partition_point(|operation| operation.invoked.0 < to);
    let recent = earlier.rev().take(MAX_SEARCHED_OPERATIONS).map(|index| &history[index]);
    let waiting = recent.filter(|operation| operation.answered.is_none_or(|(at, ..)| at >= to));
    let requested = waiting.map(|operation| operation.invoked.0).min()?;
    let was_idle = requested > u64::midpoint(commit, to).min(commit + MIN_OUTAGE_US);
    let from = if was_idle { requested } else { commit };
    (to >= from + min_us).then_some(Outage { from, to })
}

/// Returns whether a leader was elected in the interval, or the newest one has lost office in it.
fn has_leader_change(world: &World, from: u64, to: u64) -> bool {
    let leaderships = world.leaderships();
    let elected = leaderships.partition_point(|leadership| leadership.from <= to);
    let newest = elected.checked_sub(1).map(|index| &leaderships[index]);
    newest.is_some_and(|newest| newest.from > from || newest.to.is_some_and(|ended| ended <= to))
}
