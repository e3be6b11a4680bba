//! Computes the timeline's [`ProgressChart`]: the number of committed commands over time, with markers for
//! elections and faults, and the intervals in which the network was unstable. All times are in µs.
//!
//! The chart is built from the run's [account](consensus_simulation::account). It extends to the
//! *head*, the newest simulated state, which is later than the displayed state if the user has stepped back.

use crate::timeline::status::PlaybackStatus;
use consensus_engine::session::Session;
use consensus_protocols::protocol::{NodeId, Problem};
use consensus_simulation::scenario::Scheduler;
use consensus_simulation::simulation::{EventKind, Period, World};
use consensus_simulation::sorting::CompactSort;
use consensus_views::network::subjects::is_about_delays;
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
    /// The value of the curve at `now`.
    pub count: u64,
    /// The number of further committed entries that only repeat a command.
    pub repeats: u64,
    /// Determines whether the curve counts commits, deliveries or decisions.
    pub problem: Problem,
}

impl MarkKind {
    /// Returns whether the event affects the whole cluster rather than one node.
    fn concerns_all(self) -> bool {
        matches!(self, MarkKind::Cut | MarkKind::Healed | MarkKind::Violated)
    }
}

impl ProgressChart {
    /// Computes the chart of the current branch up to its newest event.
    pub fn of(session: &Session, status: PlaybackStatus) -> ProgressChart {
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
        let last_commit = head.account().commit_by(status.shown);
        ProgressChart {
            span,
            now: status.shown,
            head: end,
            steps: downsample(commit_steps(head), span),
            marks: recent_marks(head),
            disruptions: disrupted_intervals(head, end),
            gst: match head.gst(end) {
                Some(gst) if is_about_delays(head) => Some(gst),
                _ => None,
            },
            count: last_commit.map_or(0, |commit| commit.commands.into()),
            repeats: last_commit.map_or(0, |commit| commit.repeats.into()),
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

/// Returns the time of each commit, and the number of commands by then.
pub(crate) fn commit_steps(world: &World) -> impl Iterator<Item = (u64, u64)> {
    world.account().commits().iter().map(|commit| (commit.first.at, commit.commands.into()))
}

/// Returns the most recent markers, oldest first.
fn recent_marks(world: &World) -> Vec<Mark> {
    let account = world.account();
    let fault_kind = |kind| match kind {
        EventKind::Crash => Some(MarkKind::Crashed),
        EventKind::Start => Some(MarkKind::Restarted),
        EventKind::Heal | EventKind::Join => Some(MarkKind::Healed),
        EventKind::Partition | EventKind::Cut => Some(MarkKind::Cut),
        _ => None,
    };
    let faults = account.faults().rev().filter_map(|(event, fault)| Some((event, fault.node, fault_kind(fault.kind)?)));
    let mut marked = Vec::from_iter(faults.take(MAX_MARKS));
    // Single-value consensus has only short-lived proposers, which are not worth a marker.
    if run::problem(world) != Problem::Consensus {
        let victories = account.victories().iter().rev().take(MAX_MARKS);
        marked.extend(victories.map(|victory| (victory.event, victory.node, MarkKind::Elected)));
    }
    marked.extend(account.violation().map(|(event, _)| (event, NodeId(0), MarkKind::Violated)));
    marked.compact_sort_by_key(|(event, ..)| *event);
    let newest = marked.into_iter().rev().take(MAX_MARKS).rev();
    let mut marks = Vec::from_iter(newest.map(|(event, node, kind)| Mark {
        at: world.trace().events[event as usize].at,
        kind,
        node,
    }));
    marks.dedup();
    marks
}

/// Merges the points in each time bucket into one, which has the last count.
fn downsample(steps: impl Iterator<Item = (u64, u64)>, span: u64) -> Vec<(u64, u64)> {
    let bucket = |at: u64| at * TIME_BUCKETS / span;
    let mut merged: Vec<(u64, u64)> = Vec::new();
    for (at, count) in steps {
        match merged.last_mut() {
            Some((last_at, last_count)) if bucket(*last_at) == bucket(at) => *last_count = count,
            _ => merged.push((at, count)),
        }
    }
    merged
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

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_simulation::scenario::{Model, Scenario, Verb, library};
    use consensus_views::setup;

    fn story(session: &Session, shown: u64) -> ProgressChart {
        let status = PlaybackStatus::paused(shown);
        ProgressChart::of(session, status)
    }

    #[test]
    fn commands_that_were_confirmed_twice_count_once() {
        let replicated = |scenario: &Scenario| scenario.protocol.problem == Problem::Replication;
        let mut repeats = 0;
        for scenario in library::all().filter_map(|shipped| shipped.try_scenario().ok()).filter(replicated) {
            let title = scenario.title.clone();
            let mut session = Session::try_new(scenario).unwrap();
            session.run();
            let count = story(&session, session.world().now()).count;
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
        for until in [300_000, 700_000, 1_500_000, 4_000_000] {
            session.play(until, 100_000);
            let story = story(&session, session.world().now());
            let applied = NodeId::all(5).map(|node| session.world().application(node).applied).max().unwrap();
            assert_eq!(story.count, applied);
            assert!(story.steps.is_sorted());
            assert!(story.span >= story.now);
        }
    }

    #[test]
    fn another_branch_has_another_story() {
        let mut session = Session::try_new(setup::opening()).unwrap();
        session.play(1_500_000, 100_000);
        let before = story(&session, 1_500_000);
        session.seek_time(600_000);
        let leader = before.marks.iter().find(|mark| mark.kind == MarkKind::Elected).unwrap().node;
        session.perform(Verb::Crash { node: leader });
        let after = story(&session, session.world().now());
        assert!(after.count < before.count);
        assert_eq!(after.marks.last().map(|mark| (mark.kind, mark.node)), Some((MarkKind::Crashed, leader)));
    }

    /// A restarted node has forgotten its deliveries, including which of them were no-ops.
    #[test]
    fn a_restart_does_not_change_the_count() {
        let mut session = Session::try_new(setup::opening()).unwrap();
        let leader = NodeId(2);
        session.play(1_500_000, 100_000);
        let before = story(&session, 1_500_000).count;
        assert!(session.perform(Verb::Crash { node: leader }));
        assert!(session.perform(Verb::Restart { node: leader, disk_lost: false }));
        assert_eq!(story(&session, 1_500_000).count, before);
    }

    #[test]
    fn gst_is_the_end_of_the_last_unstable_interval() {
        let mut session = Session::try_new(setup::with_model(&setup::opening(), Model::PartiallySynchronous)).unwrap();
        let seen = |session: &mut Session, at| {
            session.advance(at);
            let story = story(session, at);
            (story.disruptions.iter().map(|period| (period.from, period.to)).collect::<Vec<_>>(), story.gst)
        };
        assert_eq!(seen(&mut session, 2_000_000), (vec![], None));
        assert_eq!(seen(&mut session, 3_000_000), (vec![(2_200_000, 3_000_000)], None));
        assert_eq!(seen(&mut session, 4_000_000), (vec![(2_200_000, 3_200_000)], Some(3_200_000)));
        assert!(session.perform(setup::destabilize(session.world()).unwrap()));
        let (disruptions, gst) = seen(&mut session, 5_000_000);
        assert_eq!((disruptions.len(), gst), (2, None));
    }
}
