//! Finds the *outages* of a replicated log: the long intervals in which nothing is committed, while a client waits or
//! the leader is missing. All times are in µs.
//!
//! An outage begins with the wait or the vacancy that first lasts long enough. That depends only on the past, so the
//! start stays where it is while the run goes on.

use consensus_simulation::scenario::Scheduler;
use consensus_simulation::simulation::World;
use consensus_simulation::sorting::CompactSort;
use consensus_views::english::short_seconds;
use consensus_views::state::run;
use consensus_views::state::violation::fork_time;

/// The shortest interval without a leader that is an outage although no client waits.
const MIN_VACANCY_US: u64 = 100_000;
/// The shortest wait that is an outage once a new leader is elected, and the shortest one otherwise.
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
pub struct Outage {
    /// The loss of the leader or the request of a client, but no earlier than the last commit.
    pub from: u64,
    /// The next commit or, if no client waits, the next election. At most the latest simulated time.
    pub to: u64,
    /// Whether it began with the loss of the leader.
    lacks_leader: bool,
}

impl Outage {
    /// Says what the outage is.
    pub fn description(self) -> String {
        let [from, to, duration] = [self.from, self.to, self.to - self.from].map(short_seconds);
        let cause = if self.lacks_leader { "after the leader was lost" } else { "while a client was waiting" };
        format!("An outage: nothing was committed for {duration}, from {from} to {to}, {cause}.")
    }

    /// Returns its labels, the longest first. The last is a bare duration.
    pub fn labels(self) -> [String; 3] {
        let duration = short_seconds(self.to - self.from);
        [format!("no commit for {duration}"), format!("{duration} outage"), duration]
    }

    /// Returns a label that distinguishes the newest outage from earlier ones.
    pub fn last_label(self) -> String {
        format!("last outage: {}", short_seconds(self.to - self.from))
    }

    /// Returns a shorter form of [`Outage::last_label`].
    pub fn short_last_label(self) -> String {
        format!("last: {}", short_seconds(self.to - self.from))
    }
}

/// An interval in which a client waits, or no node leads.
#[derive(Clone, Copy)]
struct Wait {
    from: u64,
    to: u64,
    /// The time at which it becomes an outage, if it lasts until then.
    noticed_at: u64,
    is_vacancy: bool,
}

/// Returns the outages up to `end`, the newest first. `steps` has the time of each commit, and the count by then.
pub(crate) fn find(world: &World, steps: &[(u64, u64)], end: u64) -> Vec<Outage> {
    if !run::is_log(world) || world.scenario().network.scheduler != Scheduler::Random {
        return Vec::new();
    }
    let commits = steps.iter().rev().map(|(at, _)| *at);
    let mut next = end;
    let outages = commits.chain([0]).flat_map(|commit| between(world, commit, std::mem::replace(&mut next, commit)));
    // After a fork, `steps` lacks the commits on the shorter branch.
    let forked_at = fork_time(world).unwrap_or(u64::MAX);
    outages.filter(|outage| outage.to <= forked_at).take(MAX_OUTAGES).collect()
}

/// Returns the outages between a commit and the next one at `to`, the newest first.
pub(crate) fn between(world: &World, commit: u64, to: u64) -> Vec<Outage> {
    let mut waits = if commit == 0 { Vec::new() } else { vacancies(world, commit, to) };
    let elected_at = election_after(world, commit).filter(|at| commit > 0 && *at <= to);
    if waits.is_empty() && elected_at.is_none() && to < commit + MIN_OUTAGE_US {
        return Vec::new();
    }
    waits.extend(client_waits(world, commit, to, elected_at));
    waits.compact_sort_by_key(|wait| wait.from);

    // Waits that overlap belong to one outage.
    let mut outages = Vec::new();
    let mut rest = waits.into_iter().peekable();
    while let Some(first) = rest.next() {
        let mut group = vec![first];
        let mut end = first.to;
        while let Some(wait) = rest.next_if(|wait| wait.from <= end) {
            end = end.max(wait.to);
            group.push(wait);
        }
        let earliest = group.iter().filter(|wait| wait.noticed_at <= wait.to).min_by_key(|wait| wait.noticed_at);
        outages.extend(earliest.map(|wait| Outage { from: wait.from, to: end, lacks_leader: wait.is_vacancy }));
    }
    outages.reverse();
    outages
}

fn election_after(world: &World, time: u64) -> Option<u64> {
    let leaderships = world.leaderships();
    Some(leaderships.get(leaderships.partition_point(|leadership| leadership.from <= time))?.from)
}

/// Returns the intervals without a leader between two commits.
fn vacancies(world: &World, commit: u64, to: u64) -> Vec<Wait> {
    let leaderships = world.leaderships();
    let elected_before = leaderships.partition_point(|leadership| leadership.from <= commit);
    // A leader can outlast its successor, such as when late votes have elected that one.
    let earlier = (elected_before.saturating_sub(2)..elected_before).map(|index| leaderships[index].to.unwrap_or(to));
    let mut led_until = earlier.fold(commit, u64::max);
    let later = leaderships.from(elected_before).take_while(|leadership| leadership.from <= to);
    let mut vacancies = Vec::new();
    for (elected_at, ended_at) in later.map(|leadership| (leadership.from, leadership.to)).chain([(to, None)]) {
        if elected_at > led_until && !leaderships.is_empty() {
            vacancies.push(Wait {
                from: led_until,
                to: elected_at,
                noticed_at: led_until + MIN_VACANCY_US,
                is_vacancy: true,
            });
        }
        led_until = led_until.max(ended_at.unwrap_or(to));
    }
    vacancies
}

/// Returns the waits of the clients between two commits. `elected_at` is the time of the first election in between.
fn client_waits(world: &World, commit: u64, to: u64, elected_at: Option<u64>) -> Vec<Wait> {
    let min_us = if commit == 0 {
        START_UP_US
    } else if world.scenario().protocol.is_leaderless_log() {
        MIN_LEADERLESS_OUTAGE_US
    } else {
        MIN_OUTAGE_US
    };
    let history = world.clients().history();
    let earlier = 0..history.partition_point(|operation| operation.invoked.0 < to);
    let mut waits = Vec::new();
    for operation in earlier.rev().take(MAX_SEARCHED_OPERATIONS).map(|index| &history[index]) {
        let from = operation.invoked.0.max(commit);
        let until = operation.answered.map_or(to, |(at, ..)| at.min(to));
        // A client that gives up does not wait.
        if from < until && world.clients().retries(operation.command.client) {
            let after_election = elected_at.map_or(u64::MAX, |at| at.max(from + MIN_FAILOVER_US));
            waits.push(Wait { from, to: until, noticed_at: after_election.min(from + min_us), is_vacancy: false });
        }
    }
    waits
}
