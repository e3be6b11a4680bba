//! The story of the run: how many commands were committed over time, and what happened.

use crate::network::subjects::is_about_delays;
use crate::state::deliveries::delivery;
use crate::state::run;
use crate::timeline::status::PlaybackStatus;
use consensus_engine::diagnosis::Diagnosis;
use consensus_engine::protocol::{NodeId, Problem};
use consensus_engine::scenario::Scheduler;
use consensus_engine::session::Session;
use consensus_engine::simulation::{Event, EventKind, Milestone, MilestoneKind, Period, World};

/// The shortest time that the curve shows, µs. Longer runs double it, so that the curve is rarely drawn again.
const SHORTEST_US: u64 = 2_400_000;
/// The same for runs that take a few messages: towards a single decision, and by hand.
const SHORTEST_FEW_US: u64 = 150_000;
/// The largest number of steps of the curve. More could not be told apart.
const STEPS: u64 = 800;
/// The largest number of marks.
const MARKS: usize = 60;

/// Something that happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MarkKind {
    Elected,
    Crashed,
    Restarted,
    Cut,
    Healed,
    Violated,
}

/// Something that happened, and when.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mark {
    /// µs.
    pub at: u64,
    pub kind: MarkKind,
    pub node: NodeId,
}

/// A time in which the network holds up progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stretch {
    /// µs.
    pub from: u64,
    /// µs; the end of the computed part of the run if it lasts.
    pub to: u64,
    pub kind: StretchKind,
}

/// What the network does in a stretch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StretchKind {
    /// Δ does not hold: the network is unstable, or a fault such as a cut suspends the bound.
    Unstable,
    Adversary,
}

/// The story.
#[derive(Clone, Debug, PartialEq)]
pub struct Story {
    /// The time on the right end of the curve, µs. The left end is the start of the run.
    pub span: u64,
    /// The moment that the page shows, µs.
    pub now: u64,
    /// The end of the computed part of the run, µs.
    pub head: u64,
    /// When the number changed, µs, and to what.
    pub steps: Vec<(u64, u64)>,
    pub marks: Vec<Mark>,
    pub stretches: Vec<Stretch>,
    /// The end of the last unstable stretch, µs, if it has come and the run is about delays. The end of an earlier one was not GST.
    pub gst: Option<u64>,
    /// Since when nothing can be committed, µs.
    pub still_since: Option<u64>,
    /// The number at the moment that the page shows.
    pub count: u64,
    /// What is counted.
    pub problem: Problem,
}

/// The steps of the curve so far. They are kept from view to view.
#[derive(Default)]
pub struct StoryCache {
    branch: usize,
    /// The number of milestones that have been read.
    read: usize,
    steps: Vec<(u64, u64)>,
}

impl MarkKind {
    /// Whether it concerns the whole cluster, and not one node.
    pub fn concerns_all(self) -> bool {
        matches!(self, MarkKind::Cut | MarkKind::Healed | MarkKind::Violated)
    }
}

impl Story {
    /// Returns the story of the present branch up to its newest event.
    pub fn of(
        session: &Session,
        status: PlaybackStatus,
        diagnosis: Option<&Diagnosis>,
        cache: &mut StoryCache,
    ) -> Story {
        let (world, head) = (session.world(), session.head());
        let end = head.now().max(status.shown);
        let scenario = world.scenario();
        let few = scenario.protocol.problem == Problem::Consensus || scenario.network.scheduler == Scheduler::Manual;
        let shortest = if few { SHORTEST_FEW_US } else { SHORTEST_US };
        let span = (0..).map(|doubled| shortest << doubled).find(|span| *span >= end).unwrap_or(end);
        let all = cache.steps(session);
        let count = all[..all.partition_point(|(at, _)| *at <= status.shown)].last().map_or(0, |(_, count)| *count);
        // Of several steps at nearly the same time, the last one is seen.
        let mut steps: Vec<(u64, u64)> = Vec::new();
        for (at, count) in all {
            match steps.last_mut() {
                Some(last) if last.0 * STEPS / span == at * STEPS / span => last.1 = *count,
                _ => steps.push((*at, *count)),
            }
        }
        let trace = head.trace();
        let marks = trace.milestones.iter().rev().filter_map(|milestone| mark(head, milestone)).take(MARKS);
        let mut marks: Vec<Mark> = marks.collect();
        marks.reverse();
        marks.dedup_by(|next, last| (next.at, next.kind, next.node) == (last.at, last.kind, last.node));
        Story {
            span,
            now: status.shown,
            head: end,
            steps,
            marks,
            stretches: stretches(head, end),
            gst: head.gst(end).filter(|_| is_about_delays(head)),
            still_since: diagnosis.filter(|diagnosis| diagnosis.stuck).map(|_| world.progress_at()),
            count,
            problem: run::problem(world),
        }
    }
}

impl StoryCache {
    /// Returns the steps up to the newest event of the present branch.
    fn steps(&mut self, session: &Session) -> &[(u64, u64)] {
        let head = session.head();
        let milestones = &head.trace().milestones;
        if self.branch != session.branch() || self.read > milestones.len() {
            *self = StoryCache { branch: session.branch(), ..StoryCache::default() };
        }
        for milestone in milestones.from(self.read) {
            let MilestoneKind::Delivered { position } = milestone.kind else { continue };
            let Some(event) = head.trace().events.get(milestone.event as usize) else { continue };
            let count = self.steps.last().map_or(0, |(_, count)| *count) + u64::from(!idle(head, position));
            self.steps.push((event.at, count));
        }
        self.read = milestones.len();
        &self.steps
    }
}

/// Returns the stretches of a run that is computed up to the time `end`, µs.
fn stretches(head: &World, end: u64) -> Vec<Stretch> {
    let stretch = |kind| move |period: Period| Stretch { from: period.from, to: period.to.unwrap_or(end), kind };
    let adversary = head.adversary_periods().iter().copied().map(stretch(StretchKind::Adversary));
    let lapses = head.lapses(end).into_iter().rev().take(MARKS).map(|lapse| Period { from: lapse.from, to: lapse.to });
    let mut unstable: Vec<Stretch> =
        head.unstable_periods().chain(lapses).map(stretch(StretchKind::Unstable)).collect();
    unstable.sort_by_key(|stretch| stretch.from);
    unstable.dedup_by(|next, last| {
        let overlaps = next.from <= last.to;
        if overlaps {
            last.to = last.to.max(next.to);
        }
        overlaps
    });
    unstable.into_iter().chain(adversary).collect()
}

/// Returns whether the command at a position has no effect, or had it before. Nodes that have restarted may not know it.
fn idle(world: &World, position: u64) -> bool {
    run::nodes(world).find_map(|node| delivery(world, node, position)).is_some_and(|delivery| !delivery.applied)
}

fn mark(world: &World, milestone: &Milestone) -> Option<Mark> {
    let Event { at, kind, node, .. } = *world.trace().events.get(milestone.event as usize)?;
    let (node, kind) = match (milestone.kind, kind) {
        // Proposers of one value come and go.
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
    use crate::setup;
    use consensus_engine::scenario::{Model, Scenario, Verb, library};

    fn story(session: &Session, shown: u64, cache: &mut StoryCache) -> Story {
        let status = PlaybackStatus::paused(shown);
        Story::of(session, status, session.diagnosis().as_ref(), cache)
    }

    #[test]
    fn commands_that_were_confirmed_twice_count_once() {
        let replicated = |scenario: &Scenario| scenario.protocol.problem == Problem::Replication;
        let mut repeats = 0;
        for scenario in library::all().filter_map(|shipped| shipped.scenario().ok()).filter(replicated) {
            let title = scenario.title.clone();
            let mut session = Session::new(scenario).unwrap();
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
        let mut session = Session::new(setup::opening()).unwrap();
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
        let mut session = Session::new(setup::opening()).unwrap();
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

    /// A node that has restarted has forgotten what it delivered, an empty command among them.
    #[test]
    fn a_restart_changes_no_number() {
        let mut session = Session::new(setup::opening()).unwrap();
        let (mut cache, leader) = (StoryCache::default(), NodeId(2));
        session.play(1_500_000, 100_000);
        let before = story(&session, 1_500_000, &mut cache).count;
        assert!(session.perform(Verb::Crash { node: leader }));
        assert!(session.perform(Verb::Restart { node: leader, disk_lost: false }));
        assert_eq!(story(&session, 1_500_000, &mut StoryCache::default()).count, before);
    }

    #[test]
    fn gst_is_the_end_of_the_last_unstable_stretch() {
        let mut session = Session::new(setup::with_model(&setup::opening(), Model::PartiallySynchronous)).unwrap();
        let seen = |session: &mut Session, at| {
            session.advance(at);
            let story = story(session, at, &mut StoryCache::default());
            (story.stretches.iter().map(|period| (period.from, period.to)).collect::<Vec<_>>(), story.gst)
        };
        assert_eq!(seen(&mut session, 2_000_000), (vec![], None));
        assert_eq!(seen(&mut session, 3_000_000), (vec![(2_200_000, 3_000_000)], None));
        assert_eq!(seen(&mut session, 4_000_000), (vec![(2_200_000, 3_200_000)], Some(3_200_000)));
        assert!(session.perform(setup::destabilize(session.world()).unwrap()));
        let (stretches, gst) = seen(&mut session, 5_000_000);
        assert_eq!((stretches.len(), gst), (2, None));
    }

    #[test]
    fn a_stall_begins_with_the_last_progress() {
        let mut session = Session::new(library::shipped("raft-no-quorum").unwrap().scenario().unwrap()).unwrap();
        session.run();
        let story = story(&session, session.world().now(), &mut StoryCache::default());
        assert!(story.still_since.is_some_and(|since| since < story.now));
    }
}
