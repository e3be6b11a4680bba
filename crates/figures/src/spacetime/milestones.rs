//! Converts a trace's *milestones* (faults, elections, commits and violations) into the contents of a space–time
//! diagram: *marks* for single events, and *spans* for periods such as a leadership or a downtime. This needs no replay
//! of the run, and the marks are cached between animation frames.

use super::commits::Commits;
use super::content::{Mark, MarkKind, Span, State};
use super::{leaderless, words};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::report::describe;
use consensus_simulation::simulation::{EventKind, MilestoneKind, Trace, World};
use consensus_views::english::short_seconds;
use consensus_views::state::run;
use std::ops::Range;

/// A period in which a node is down, from the event of its crash to that of its restart, if any.
struct Downtime {
    node: NodeId,
    from: u32,
    to: Option<u32>,
}

/// What has been collected from a run's milestones so far.
#[derive(Default)]
pub(crate) struct Milestones {
    marks: Vec<Mark>,
    downtimes: Vec<Downtime>,
    commits: Commits,
    milestones_read: usize,
}

impl Milestones {
    /// Processes the milestones that were added since the last call.
    pub(crate) fn read(&mut self, world: &World) {
        let trace = world.trace();
        for milestone in trace.milestones.from(self.milestones_read.min(trace.milestones.len())) {
            let Some(event) = trace.events.get(milestone.event as usize) else { continue };
            let kind = match (milestone.kind, event.kind) {
                (MilestoneKind::Delivered { .. }, _) => continue,
                (MilestoneKind::Elected { .. }, _) if world.account().victory_in(milestone.event).is_none() => continue,
                (MilestoneKind::Elected { .. }, _) => MarkKind::Elected,
                (MilestoneKind::Violated { .. }, _) => MarkKind::Violation,
                (_, EventKind::Crash) => MarkKind::Crash,
                (_, EventKind::Start) => MarkKind::Restart,
                (_, EventKind::Drop | EventKind::Delay | EventKind::Rule | EventKind::TakeOver) => MarkKind::Scheduling,
                (_, kind) if kind.local() => MarkKind::NodeFault,
                _ => MarkKind::Network,
            };
            let (node, text) = match milestone.kind {
                MilestoneKind::Elected { epoch } => (milestone.node, words::elected(world.scenario().protocol, epoch)),
                MilestoneKind::Violated { property } => (event.node, words::violated(property)),
                _ => (event.node, (describe(world, event) + &run::detail(world, milestone.event)).into()),
            };
            let ongoing_downtime =
                self.downtimes.iter_mut().rfind(|downtime| downtime.node == node).filter(|last| last.to.is_none());
            match (kind, ongoing_downtime) {
                (MarkKind::Crash, None) => self.downtimes.push(Downtime { node, from: milestone.event, to: None }),
                (MarkKind::Restart, Some(downtime)) => downtime.to = Some(milestone.event),
                _ => {}
            }
            self.marks.push(Mark::new(milestone.event, node, kind, text));
        }
        self.milestones_read = trace.milestones.len();
        self.commits.read(world.account());
    }

    /// Returns the marks of `events`.
    pub(crate) fn marks(&self, events: Range<u32>) -> &[Mark] {
        let [first, end] =
            [events.start, events.end].map(|event| self.marks.partition_point(|mark| mark.event < event));
        &self.marks[first..end.max(first)]
    }

    /// Returns the labelled spans that overlap `events`. `now` is the current time in µs.
    pub(crate) fn spans(&self, world: &World, events: Range<u32>, now: u64) -> Vec<Span> {
        let trace = world.trace();
        let time = |event: u32| trace.events.get(event as usize).map_or(now, |event| event.at);
        let start_us = events.start.checked_sub(1).map_or(0, time);
        let end_us = time(events.end);
        let is_visible = |from: u32, to: Option<u32>| from < events.end && to.is_none_or(|to| to >= events.start);

        let mut spans = self.leaderless_spans(world, start_us, end_us, now);
        spans.extend(self.leadership_spans(world, start_us, end_us, now));
        for &Downtime { node, from, to } in
            self.downtimes.iter().filter(|downtime| is_visible(downtime.from, downtime.to))
        {
            let words = vec![words::down_for(to.map_or(now, time).saturating_sub(time(from)))];
            spans.push(Span { state: State::Down(node), from, to, words });
        }
        // All Byzantine nodes begin to misbehave at the same time, and never stop.
        let from = trace.events.partition_point(|event| event.at < world.byzantine_config().from_us) as u32;
        let byzantine_span = |node| Span { state: State::Byzantine(node), from, to: None, words: Vec::new() };
        spans.extend(world.byzantine_nodes().iter().map(byzantine_span));
        spans.retain(|span| is_visible(span.from, span.to));
        spans
    }

    /// Returns the periods without a leader that overlap the time from `start_us` to `end_us`.
    fn leaderless_spans(&self, world: &World, start_us: u64, end_us: u64, now: u64) -> Vec<Span> {
        let trace = world.trace();
        let mut spans = Vec::new();
        for (from, to) in leaderless::from_leadership(world, 0, u64::MAX) {
            if from <= end_us && to >= start_us {
                let duration = short_seconds(to.min(now).saturating_sub(from));
                spans.push(Span {
                    state: State::Leaderless,
                    from: self.leadership_end_at(trace, from, None),
                    to: (to != u64::MAX).then(|| self.election_at(trace, to, None)),
                    words: vec![words::leaderless_for(&duration)],
                });
            }
        }
        spans
    }

    /// Returns the periods of leadership that overlap the time from `start_us` to `end_us`.
    ///
    /// The simulation records leaderships by time, but a span needs events, of which several can share one time.
    fn leadership_spans(&self, world: &World, start_us: u64, end_us: u64, now: u64) -> Vec<Span> {
        let trace = world.trace();
        let mut spans = Vec::new();
        for leadership in world.leaderships().iter() {
            if leadership.from > end_us || leadership.to.is_some_and(|to| to < start_us) {
                continue;
            }
            let mut words = vec![words::leads(leadership.node)];
            if run::is_log(world) {
                let committed = self.commits.by(leadership.node, leadership.from, leadership.to.unwrap_or(now));
                words.push(words::entries_committed(committed));
                words.push(words::WITH_NO_OPS.to_owned());
            }
            let from = self.election_at(trace, leadership.from, Some(leadership.node));
            let to = leadership.to.map(|to| self.leadership_end_at(trace, to, Some(leadership.node)).max(from));
            spans.push(Span { state: State::Leads(leadership.node), from, to, words });
        }
        spans
    }

    /// Returns the event that ends a leadership at the time `at`. Among the events at that time, it prefers a crash of
    /// `node`, then any event of `node`, then the first. `None` matches every node.
    fn leadership_end_at(&self, trace: &Trace, at: u64, node: Option<NodeId>) -> u32 {
        let mut events = events_at(trace, at);
        let first = events.start;
        let is_wanted = |other: NodeId| node.is_none_or(|node| node == other);
        let crash = self.marks(events.clone()).iter().find(|mark| mark.kind == MarkKind::Crash && is_wanted(mark.node));
        let first_of_node = || events.find(|event| is_wanted(trace.events[*event as usize].node));
        crash.map(|mark| mark.event).or_else(first_of_node).unwrap_or(first)
    }

    /// Returns the event in which `node`, or any node, is elected at the time `at`.
    fn election_at(&self, trace: &Trace, at: u64, node: Option<NodeId>) -> u32 {
        let events = events_at(trace, at);
        let is_wanted = |mark: &&Mark| mark.kind == MarkKind::Elected && node.is_none_or(|node| node == mark.node);
        self.marks(events.clone()).iter().find(is_wanted).map_or(events.start, |mark| mark.event)
    }
}

/// Returns the events at the time `at`, µs.
fn events_at(trace: &Trace, at: u64) -> Range<u32> {
    let start = trace.events.partition_point(|event| event.at < at) as u32;
    let end = trace.events.partition_point(|event| event.at <= at) as u32;
    start..end
}
