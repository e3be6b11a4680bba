//! Measures what a setting of the dials achieves, and what it costs. All times are in µs.

use crate::timeline::curve::commit_steps;
use consensus_engine::session::Session;
use consensus_simulation::account::outages;
use consensus_simulation::scenario::{Action, LEADER, Scenario, Verb};
use consensus_simulation::simulation::{EventKind, LeadershipInterval, World};
use consensus_views::setup::steps_with_times;

/// How far a replaced run is continued, so that the comparison goes on while its replay plays.
const CONTINUATION_US: u64 = 30_000_000;
const MAX_CONTINUATION_EVENTS: u32 = 10_000;
/// The number of commands whose latencies are averaged.
const RECENT_COMMANDS: usize = 6;

/// The course of a run that a replay has replaced.
#[derive(Clone, Debug, PartialEq)]
pub struct Baseline {
    /// The time of each commit, and the number of commands by then.
    pub steps: Vec<(u64, u64)>,
    end: u64,
    pub(super) scenario: Scenario,
    pub failover: Option<Failover>,
    /// Whether the visitor had acted on single messages.
    pub(crate) had_message_faults: bool,
    /// The time of the crash to which the failover belongs.
    crashed_at: Option<u64>,
}

impl Baseline {
    pub(crate) fn of(session: &Session, shown: u64) -> Baseline {
        let mut continued = session.clone();
        continued.play(shown + CONTINUATION_US, MAX_CONTINUATION_EVENTS);
        Baseline {
            steps: commit_steps(continued.head()).collect(),
            scenario: session.scenario().clone(),
            end: continued.world().now().max(shown),
            failover: Failover::of(continued.world()),
            had_message_faults: session
                .interventions()
                .iter()
                .any(|intervention| !matches!(intervention.action, Action::Step(_))),
            crashed_at: last_leader_crash(continued.world()),
        }
    }

    /// Returns whether the last failover of `replay` follows the same crash as the last one of this run.
    pub fn has_same_crash(&self, replay: &World) -> bool {
        // A replay can repeat a step 1 µs later.
        self.crashed_at.zip(last_leader_crash(replay)).is_some_and(|(before, now)| before.abs_diff(now) <= 1)
    }

    /// Returns the time up to which `replay` can be compared with this run: at most up to its first new intervention.
    pub fn comparable_until(&self, replay: &World, shown: u64) -> u64 {
        let intervention = replay.interventions().first();
        let changed = intervention.and_then(|intervention| replay.trace().events.get(intervention.event as usize));
        changed.map_or(shown, |event| event.at).min(self.end)
    }

    /// Returns how many commands `replay` and this run have committed by the time `at`.
    pub(super) fn counts(&self, replay: &Session, at: u64) -> [u64; 2] {
        let count = |steps: &[(u64, u64)]| steps.iter().rfind(|(time, _)| *time <= at).map_or(0, |(_, count)| *count);
        [replay.head().account().commit_by(at).map_or(0, |commit| commit.commands.into()), count(&self.steps)]
    }
}

/// Returns the mean time from request to reply of the last commands that were sent under the present delays.
pub(super) fn recent_latency(world: &World) -> Option<u64> {
    let trace = world.trace();
    let mut faults = world.account().faults().rev().map(|(_, fault)| fault);
    let stabilized = faults.find(|event| matches!(event.kind, EventKind::Stabilize | EventKind::Destabilize));
    // In the asynchronous model, a new delay is no milestone.
    let intervened =
        world.interventions().last().and_then(|intervention| trace.events.get(intervention.event as usize));
    let since = stabilized.into_iter().chain(intervened.copied()).map(|event| event.at).max().unwrap_or(0);
    let operations = world.clients().history().iter().rev().take_while(|operation| operation.invoked.0 >= since);
    let latencies = operations.filter_map(|operation| Some(operation.answered?.0 - operation.invoked.0));
    let latencies: Vec<u64> = latencies.take(RECENT_COMMANDS).collect();
    latencies.iter().sum::<u64>().checked_div(latencies.len() as u64)
}

/// What followed the last crash of a leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failover {
    /// The outage that followed the crash lasted this long.
    Took(u64),
    /// The outage that began at this time has not ended.
    PendingSince(u64),
    /// The script wanted to crash the leader at this time, but there was none.
    Skipped(u64),
}

impl Failover {
    pub fn of(world: &World) -> Option<Failover> {
        let crashed_at = last_leader_crash(world);
        let past_steps = steps_with_times(&world.scenario().script[..world.next_step()]);
        if let Some((due_at, _)) = past_steps.filter(|(_, step)| step.verb == Verb::Crash { node: LEADER }).last()
            && crashed_at.is_none_or(|at| at < due_at)
        {
            return Some(Failover::Skipped(due_at));
        }
        let crashed_at = crashed_at?;
        let successor = world.leaderships().iter().find(|leadership| leadership.to.is_none_or(|to| to > crashed_at));
        let elected_at = successor.map_or(world.now(), |successor| successor.from.max(crashed_at));
        let next_commit = successor.and_then(|_| first_commit(world, elected_at));
        let until = next_commit.unwrap_or(world.now());
        // The timeline does not mark a very short failover.
        let outage = outages(world, world.now())
            .take_while(|outage| outage.to >= elected_at)
            .last()
            .filter(|outage| outage.from <= until);
        let (from, to) = outage.map_or((crashed_at, until), |outage| (outage.from.max(crashed_at), outage.to));
        let has_ended = next_commit.is_some() || to < until;
        Some(if has_ended { Failover::Took(to - from) } else { Failover::PendingSince(from) })
    }
}

fn last_leader_crash(world: &World) -> Option<u64> {
    world.leaderships().iter().rev().find_map(|leadership| crash_time(world, leadership))
}

/// Returns when a leadership ended, if a crash ended it before a successor was elected.
fn crash_time(world: &World, leadership: &LeadershipInterval) -> Option<u64> {
    let ended_at = leadership.to?;
    let is_successor = |other: &LeadershipInterval| other.epoch > leadership.epoch && other.from < ended_at;
    let events = &world.trace().events;
    let first = events.partition_point(|event| event.at < ended_at);
    let mut simultaneous = events.from(first).take_while(|event| event.at == ended_at);
    let has_crashed = simultaneous.any(|event| event.kind == EventKind::Crash && event.node == leadership.node);
    (has_crashed && !world.leaderships().iter().any(is_successor)).then_some(ended_at)
}

/// Returns the time of the first commit at or after `from`.
pub(super) fn first_commit(world: &World, from: u64) -> Option<u64> {
    world.account().commit_from(from).map(|commit| commit.first.at)
}
