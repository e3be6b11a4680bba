//! Computes the timeline's [`ProgressChart`]: the number of committed commands over time, with markers for
//! elections and faults, and the intervals in which the network was unstable. All times are in µs.
//!
//! The chart is built from the trace's *milestones*: its elections, commits, faults and violations. It extends to the
//! *head*, the newest simulated state, which is later than the displayed state if the user has stepped back.

use crate::timeline::status::PlaybackStatus;
use consensus_engine::session::Session;
use consensus_protocols::protocol::{NodeId, Problem};
use consensus_simulation::diagnosis::Diagnosis;
use consensus_simulation::scenario::Scheduler;
use consensus_simulation::simulation::{Event, EventKind, Milestone, MilestoneKind, Period, World};
use consensus_simulation::sorting::CompactSort;
use consensus_views::network::subjects::is_about_delays;
use consensus_views::state::deliveries::delivery;
use consensus_views::state::run;

/// The minimum length of the time axis. It doubles as the run grows, so that the chart is rarely rescaled.
const MIN_SPAN_US: u64 = 2_400_000;
/// The minimum length for runs with few messages: single-value consensus, manual delivery, and an early stop.
const MIN_SHORT_RUN_SPAN_US: u64 = 150_000;
/// The resolution of the time axis. Finer steps would not be visible.
const TIME_BUCKETS: u64 = 800;
/// The maximum number of markers, and of intervals caused by faults. The most recent ones are kept.
const MAX_MARKS: usize = 60;

/// The kind of event that a marker shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    Elected,
    Crashed,
    Restarted,
    Cut,
    Healed,
    Violated,
}

/// A marker for a notable event on the time axis.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mark {
    /// The time of the event.
    pub at: u64,
    pub kind: MarkKind,
    pub node: NodeId,
}

/// An interval in which the network can prevent progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Disruption {
    pub from: u64,
    /// The end of the interval, or the latest simulated time if it is still open.
    pub to: u64,
    pub kind: DisruptionKind,
}

/// Why the network can prevent progress in an interval.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DisruptionKind {
    /// The delay bound Δ does not hold: the network is unstable, or a fault such as a cut suspends the bound.
    Unstable,
    /// An adversary schedules the messages.
    Adversary,
}

/// The data of the progress chart.
#[derive(Clone, Debug, PartialEq)]
pub struct ProgressChart {
    /// The time on the right end of the curve, in µs. The left end is the start of the run.
    pub span: u64,
    /// The moment that the page shows, in µs.
    pub now: u64,
    /// The time up to which the run has been simulated.
    pub head: u64,
    /// The points of the step curve, as (time, number of committed commands).
    pub steps: Vec<(u64, u64)>,
    pub marks: Vec<Mark>,
    pub disruptions: Vec<Disruption>,
    /// The global stabilisation time: the end of the last unstable interval. It is `None` while that interval lasts,
    /// and in runs that are not about message delays.
    pub gst: Option<u64>,
    /// The time of the last progress, if the run is stalled.
    pub still_since: Option<u64>,
    /// The value of the curve at `now`.
    pub count: u64,
    /// Determines whether the curve counts commits, deliveries or decisions.
    pub problem: Problem,
}

/// The points of the curve so far, cached between frames.
#[derive(Default)]
pub struct StoryCache {
    branch: usize,
    milestones_read: usize,
    steps: Vec<(u64, u64)>,
}

impl MarkKind {
    /// Returns whether the event affects the whole cluster rather than one node.
    fn concerns_all(self) -> bool {
        matches!(self, MarkKind::Cut | MarkKind::Healed | MarkKind::Violated)
    }
}

impl ProgressChart {
    /// Computes the chart of the current branch up to its newest event.
    pub fn of(
        session: &Session,
        status: PlaybackStatus,
        diagnosis: Option<&Diagnosis>,
        cache: &mut StoryCache,
    ) -> ProgressChart {
        let world = session.world();
        let head = session.head();
        let end = head.now().max(status.shown);
        let scenario = world.scenario();
        let stops_early = scenario.stop.at_us.is_some_and(|at_us| at_us < MIN_SPAN_US);
        let is_short_run = stops_early
            || scenario.protocol.problem == Problem::Consensus
            || scenario.network.scheduler == Scheduler::Manual;
        let min_span = if is_short_run { MIN_SHORT_RUN_SPAN_US } else { MIN_SPAN_US };
        let span = (0..).map(|doublings| min_span << doublings).find(|span| *span >= end).unwrap_or(end);
        let steps = cache.steps(session);
        let elapsed_steps = &steps[..steps.partition_point(|(at, _)| *at <= status.shown)];
        let count = elapsed_steps.last().map_or(0, |(_, count)| *count);
        let is_stalled = diagnosis.is_some_and(|diagnosis| diagnosis.stuck);
        ProgressChart {
            span,
            now: status.shown,
            head: end,
            steps: downsample(steps, span),
            marks: recent_marks(head),
            disruptions: disrupted_intervals(head, end),
            gst: match head.gst(end) {
                Some(gst) if is_about_delays(head) => Some(gst),
                _ => None,
            },
            still_since: is_stalled.then(|| world.progress_at()),
            count,
            problem: run::problem(world),
        }
    }

    /// Removes what `viewer` cannot know: the events of other nodes, and the state of the network.
    pub(crate) fn restrict_to(&mut self, viewer: NodeId) {
        self.marks.retain(|mark| mark.node == viewer && !mark.kind.concerns_all());
        self.disruptions.clear();
        self.gst = None;
    }
}

impl StoryCache {
    /// Updates the cache, and returns the points up to the newest event of the current branch.
    pub(crate) fn steps(&mut self, session: &Session) -> &[(u64, u64)] {
        let head = session.head();
        let milestones = &head.trace().milestones;
        if self.branch != session.branch() || self.milestones_read > milestones.len() {
            *self = StoryCache { branch: session.branch(), ..StoryCache::default() };
        }
        for milestone in milestones.from(self.milestones_read) {
            let MilestoneKind::Delivered { position } = milestone.kind else { continue };
            let Some(event) = head.trace().events.get(milestone.event as usize) else { continue };
            let mut count = self.steps.last().map_or(0, |(_, count)| *count);
            if !is_noop_or_duplicate(head, position) {
                count += 1;
            }
            self.steps.push((event.at, count));
        }
        self.milestones_read = milestones.len();
        &self.steps
    }
}

/// Merges the points in each time bucket into one, which has the last count.
fn downsample(steps: &[(u64, u64)], span: u64) -> Vec<(u64, u64)> {
    let bucket = |at: u64| at * TIME_BUCKETS / span;
    let mut merged: Vec<(u64, u64)> = Vec::new();
    for &(at, count) in steps {
        match merged.last_mut() {
            Some((last_at, last_count)) if bucket(*last_at) == bucket(at) => *last_count = count,
            _ => merged.push((at, count)),
        }
    }
    merged
}

/// Returns the most recent markers, oldest first.
fn recent_marks(world: &World) -> Vec<Mark> {
    let newest_first = world.trace().milestones.iter().rev().filter_map(|milestone| mark(world, milestone));
    let mut marks: Vec<Mark> = newest_first.take(MAX_MARKS).collect();
    marks.reverse();
    marks.dedup();
    marks
}

/// Returns the unstable intervals up to the time `end`, with overlaps merged, followed by the adversary's intervals.
fn disrupted_intervals(world: &World, end: u64) -> Vec<Disruption> {
    let interval = |period: Period, kind| Disruption { from: period.from, to: period.to.unwrap_or(end), kind };

    // A lapse is a period in which a fault suspends the delay bound.
    let mut unstable: Vec<Period> = world.unstable_periods().collect();
    for lapse in world.lapses(end).into_iter().rev().take(MAX_MARKS) {
        unstable.push(Period { from: lapse.from, to: lapse.to });
    }
    unstable.compact_sort_by_key(|period| period.from);

    let mut intervals: Vec<Disruption> = Vec::new();
    for period in unstable {
        let next = interval(period, DisruptionKind::Unstable);
        match intervals.last_mut() {
            Some(last) if next.from <= last.to => last.to = last.to.max(next.to),
            _ => intervals.push(next),
        }
    }
    intervals.extend(world.adversary_periods().iter().map(|period| interval(*period, DisruptionKind::Adversary)));
    intervals
}

/// Returns whether the command at `position` is a no-op or a duplicate. It checks all nodes, because a restarted node
/// has forgotten its deliveries.
fn is_noop_or_duplicate(world: &World, position: u64) -> bool {
    run::nodes(world).find_map(|node| delivery(world, node, position)).is_some_and(|delivery| !delivery.applied)
}

fn mark(world: &World, milestone: &Milestone) -> Option<Mark> {
    let Event { at, kind, node, .. } = *world.trace().events.get(milestone.event as usize)?;
    let (node, kind) = match (milestone.kind, kind) {
        // Single-value consensus has only short-lived proposers, which are not worth a marker.
        (MilestoneKind::Elected { .. }, _) if run::problem(world) == Problem::Consensus => return None,
        (MilestoneKind::Elected { .. }, _) => (milestone.node, MarkKind::Elected),
        (MilestoneKind::Violated { .. }, _) => (milestone.node, MarkKind::Violated),
        (MilestoneKind::Delivered { .. }, _) => return None,
        (MilestoneKind::Fault, EventKind::Crash) => (node, MarkKind::Crashed),
        (MilestoneKind::Fault, EventKind::Start) => (node, MarkKind::Restarted),
        (MilestoneKind::Fault, EventKind::Heal | EventKind::Join) => (node, MarkKind::Healed),
        (MilestoneKind::Fault, EventKind::Partition | EventKind::Cut) => (node, MarkKind::Cut),
        (MilestoneKind::Fault, _) => return None,
    };
    Some(Mark { at, kind, node })
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_simulation::scenario::{Model, Scenario, Verb, library};
    use consensus_views::setup;

    fn story(session: &Session, shown: u64, cache: &mut StoryCache) -> ProgressChart {
        let status = PlaybackStatus::paused(shown);
        ProgressChart::of(session, status, session.diagnosis().as_ref(), cache)
    }

    #[test]
    fn commands_that_were_confirmed_twice_count_once() {
        let replicated = |scenario: &Scenario| scenario.protocol.problem == Problem::Replication;
        let mut repeats = 0;
        for scenario in library::all().filter_map(|shipped| shipped.try_scenario().ok()).filter(replicated) {
            let title = scenario.title.clone();
            let mut session = Session::try_new(scenario).unwrap();
            session.run();
            let count = story(&session, session.world().now(), &mut StoryCache::default()).count;
            let world = session.world();
            let lists = NodeId::all(world.scenario().nodes.into()).map(|node| world.application(node));
            let longest = lists.max_by_key(|application| application.position).unwrap();
            assert_eq!(count, longest.applied, "{title}");
            repeats +=
                longest.delivered.iter().filter(|delivery| !delivery.applied && !delivery.command.is_noop()).count();
        }
        assert!(repeats > 0, "some client must have asked twice");
    }

    #[test]
    fn the_curve_counts_what_the_state_machines_have_applied() {
        let mut session = Session::try_new(setup::opening()).unwrap();
        let mut cache = StoryCache::default();
        for until in [300_000, 700_000, 1_500_000, 4_000_000] {
            session.play(until, 100_000);
            let story = story(&session, session.world().now(), &mut cache);
            let applied = NodeId::all(5).map(|node| session.world().application(node).applied).max().unwrap();
            assert_eq!(story.count, applied);
            assert!(story.steps.is_sorted());
            assert!(story.span >= story.now);
        }
    }

    #[test]
    fn another_branch_has_another_story() {
        let mut session = Session::try_new(setup::opening()).unwrap();
        let mut cache = StoryCache::default();
        session.play(1_500_000, 100_000);
        let before = story(&session, 1_500_000, &mut cache);
        session.seek_time(600_000);
        let leader = before.marks.iter().find(|mark| mark.kind == MarkKind::Elected).unwrap().node;
        session.perform(Verb::Crash { node: leader });
        let after = story(&session, session.world().now(), &mut cache);
        assert!(after.count < before.count);
        assert_eq!(after.marks.last().map(|mark| (mark.kind, mark.node)), Some((MarkKind::Crashed, leader)));
    }

    /// A restarted node has forgotten its deliveries, including which of them were no-ops.
    #[test]
    fn a_restart_does_not_change_the_count() {
        let mut session = Session::try_new(setup::opening()).unwrap();
        let mut cache = StoryCache::default();
        let leader = NodeId(2);
        session.play(1_500_000, 100_000);
        let before = story(&session, 1_500_000, &mut cache).count;
        assert!(session.perform(Verb::Crash { node: leader }));
        assert!(session.perform(Verb::Restart { node: leader, disk_lost: false }));
        assert_eq!(story(&session, 1_500_000, &mut StoryCache::default()).count, before);
    }

    #[test]
    fn gst_is_the_end_of_the_last_unstable_interval() {
        let mut session = Session::try_new(setup::with_model(&setup::opening(), Model::PartiallySynchronous)).unwrap();
        let seen = |session: &mut Session, at| {
            session.advance(at);
            let story = story(session, at, &mut StoryCache::default());
            (story.disruptions.iter().map(|period| (period.from, period.to)).collect::<Vec<_>>(), story.gst)
        };
        assert_eq!(seen(&mut session, 2_000_000), (vec![], None));
        assert_eq!(seen(&mut session, 3_000_000), (vec![(2_200_000, 3_000_000)], None));
        assert_eq!(seen(&mut session, 4_000_000), (vec![(2_200_000, 3_200_000)], Some(3_200_000)));
        assert!(session.perform(setup::destabilize(session.world()).unwrap()));
        let (disruptions, gst) = seen(&mut session, 5_000_000);
        assert_eq!((disruptions.len(), gst), (2, None));
    }

    #[test]
    fn a_stall_begins_with_the_last_progress() {
        let mut session =
            Session::try_new(library::shipped("raft-no-quorum").unwrap().try_scenario().unwrap()).unwrap();
        session.run();
        let story = story(&session, session.world().now(), &mut StoryCache::default());
        assert!(story.still_since.is_some_and(|since| since < story.now));
    }
}
