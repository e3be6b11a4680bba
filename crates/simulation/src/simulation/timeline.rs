//! Moves backwards and forwards through a run by restoring a checkpoint and replaying from it.
//!
//! The *cursor* is the event being viewed, and the *head* is the latest state computed. An *intervention* is a user's
//! action, such as crashing a node. Intervening in the past starts a new branch.

mod checkpoints;
mod memory;
mod recent;

pub use memory::within_memory_limit;

use super::budget::{self, SharedWork, Work};
use super::types::Options;
use super::world::{Adversary, Judge, World};
use crate::scenario::{Action, Intervention, Scenario, bounds};
use checkpoints::Checkpoints;
use consensus_protocols::protocol::SettingsError;
use memory::Saving;
use recent::RecentWorlds;
use std::rc::Rc;
use std::sync::Arc;

/// The number of events after which a seek asks again whether its [budget] allows it to continue.
const BUDGET_INTERVAL: u32 = 2048;
/// The number of events in one step of an interrupted seek.
const EVENTS_PER_STEP: u32 = 64;

/// How far a seek computes a run.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Target {
    /// Until it has this many events.
    Event(u32),
    /// Until the next event is due after this time, in µs.
    Time(u64),
}

/// A seek that its budget has interrupted, or whose result is [lent](Timeline::lend).
struct Seek {
    branch: Branch,
    target: Target,
}

impl Seek {
    /// Returns the events of this seek that lead `branch` to `target`, unless they would save it little work.
    fn shortcut(&self, branch: &Branch, target: Target) -> Option<Branch> {
        let head = &self.branch.head;
        // A seek to the same target may also have found the end of the run.
        let is_whole = target == self.target;
        let events = match target {
            _ if is_whole => head.events(),
            Target::Event(event) => event.min(head.events()),
            Target::Time(at) => events_until(head, at),
        };
        if events < branch.head.events() + BUDGET_INTERVAL || !self.branch.has_run_of(branch) {
            return None;
        }
        let shortcut = if is_whole { self.branch.clone() } else { self.branch.up_to(events) };
        Some(Branch { parent: branch.parent, ..shortcut })
    }
}

/// Returns the number of events in the trace of `world` up to the time `at`, in µs.
fn events_until(world: &World, at: u64) -> u32 {
    world.trace().events.partition_point(|event| event.at <= at) as u32
}

impl Work for Seek {
    fn step(&mut self) -> bool {
        // The FLP scheduler can take milliseconds for one event.
        let events = if self.branch.head.network().adversarial() { 1 } else { EVENTS_PER_STEP };
        (0..events).all(|_| self.branch.step_towards(self.target))
    }

    fn events(&self) -> u32 {
        self.branch.head.events()
    }

    fn total_events(&self) -> Option<u32> {
        match self.target {
            Target::Event(event) if u64::from(event) <= bounds::EVENTS => Some(event),
            _ => None,
        }
    }
}

/// One version of a run, determined by its interventions.
#[derive(Clone)]
pub struct Branch {
    /// The branch from which it forked, and the event at which it did.
    pub parent: Option<(usize, u32)>,
    interventions: Arc<Vec<Intervention>>,
    checkpoints: Checkpoints,
    /// Further checkpoints, near the moments that were last replayed.
    recent: RecentWorlds,
    /// The newest world that was computed.
    head: World,
}

impl Branch {
    fn new(world: World, parent: Option<(usize, u32)>, interventions: Arc<Vec<Intervention>>) -> Self {
        Branch {
            parent,
            interventions,
            checkpoints: Checkpoints::new(world.clone()),
            recent: RecentWorlds::default(),
            head: world,
        }
    }

    /// Returns the newest world that was computed.
    pub fn head(&self) -> &World {
        &self.head
    }

    /// Returns all interventions, from the start of the run.
    pub fn interventions(&self) -> &[Intervention] {
        &self.interventions
    }

    /// Returns whether `other` has the same events, as far as both have been computed.
    fn has_run_of(&self, other: &Branch) -> bool {
        self.head.options() == other.head.options()
            && self.head.scenario == other.head.scenario
            && self.interventions == other.interventions
    }

    /// Computes the next event. Returns false if the run has ended.
    #[inline]
    fn step_head(&mut self) -> bool {
        let megabytes_before = memory::megabytes();
        self.checkpoints.follow(&self.head);
        let has_stepped = self.head.step();
        if memory::megabytes() > megabytes_before {
            self.save_memory(memory::megabytes());
        }
        has_stepped
    }

    /// Computes the next event unless `target` is reached. Returns whether it has.
    fn step_towards(&mut self, target: Target) -> bool {
        let is_needed = match target {
            Target::Event(event) => self.head.events() < event,
            Target::Time(at) => self.head.next_at().is_some_and(|next| next <= at),
        };
        is_needed && self.step_head()
    }

    /// Computes the events up to `target`.
    fn extend(&mut self, target: Target) {
        while let Some(shortcut) = budget::find(|seek: &Seek| seek.shortcut(self, target)) {
            *self = shortcut;
        }
        while (0..BUDGET_INTERVAL).all(|_| self.step_towards(target)) {
            if !budget::allows(|| Seek { branch: self.clone(), target }) {
                return self.head.interrupt();
            }
        }
    }

    /// Returns a copy that has been computed only up to `event`, or to the head if that is earlier.
    fn up_to(&self, event: u32) -> Branch {
        Branch {
            parent: None,
            interventions: self.interventions.clone(),
            checkpoints: self.checkpoints.up_to(event),
            recent: self.recent.clone(),
            head: self.world_at(event),
        }
    }

    /// Drops checkpoints, or ends the run, if the program's memory has grown to too many `megabytes`.
    #[cold]
    fn save_memory(&mut self, megabytes: usize) {
        match Saving::at(megabytes, self.head.events()) {
            Some(Saving::Checkpoints(max)) => self.checkpoints.limit(max),
            Some(Saving::End) => self.head.is_out_of_memory = true,
            None => {}
        }
    }

    /// Returns the world after `event` events, or the head if it has fewer. If the run ends right after `event` events,
    /// the result is the state before that end is detected.
    fn world_at(&self, event: u32) -> World {
        if event >= self.head.events() && self.head.ended().is_none() {
            return self.head.clone();
        }
        self.replay(event, self.interventions.clone())
    }

    /// Replays up to `event` from the nearest checkpoint. `interventions` must be a prefix of this branch's.
    fn replay(&self, event: u32, interventions: Arc<Vec<Intervention>>) -> World {
        // A checkpoint precedes the interventions at its own event.
        let checkpoint = self.checkpoints.before(event);
        let recent = self.recent.before(event, &interventions).filter(|world| world.events() > checkpoint.events());
        let mut world = World::clone(recent.as_ref().unwrap_or(checkpoint));
        world.set_interventions(interventions);
        world.scenario = self.head.scenario.clone();
        if let Some(stop) = recent::worth_keeping(world.events(), event) {
            while world.events() < stop && world.step() {}
            self.recent.keep(&world);
        }
        while world.events() < event && world.step() {}
        world
    }
}

/// A run with a cursor that moves in both directions. An intervention in the past starts a new branch; the old one
/// stays.
#[derive(Clone)]
pub struct Timeline {
    branches: Vec<Branch>,
    current: usize,
    /// The world at the cursor; `None` if the cursor is at the head.
    cursor: Option<Box<World>>,
}

impl Timeline {
    /// Creates a timeline before the first event of `scenario`. Fails if the protocol rejects its settings.
    ///
    /// `adversary` picks the events if the scenario uses the adversary scheduler. `judge` evaluates the script's
    /// `expect` steps.
    pub fn new(
        scenario: Arc<Scenario>,
        interventions: Vec<Intervention>,
        options: Options,
        adversary: Option<Rc<dyn Adversary>>,
        judge: Option<Judge>,
    ) -> Result<Self, SettingsError> {
        let interventions = Arc::new(interventions);
        let mut world = World::new(scenario, interventions.clone(), options)?;
        if let Some(adversary) = adversary {
            world.set_adversary(adversary);
        }
        if let Some(judge) = judge {
            world.judge_with(judge);
        }
        Ok(Timeline { branches: vec![Branch::new(world, None, interventions)], current: 0, cursor: None })
    }

    /// Returns all branches. The first one is the original run.
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }

    /// Returns the index of the current branch.
    pub fn current(&self) -> usize {
        self.current
    }

    /// Returns the world at the cursor.
    pub fn world(&self) -> &World {
        self.cursor.as_deref().unwrap_or(&self.branches[self.current].head)
    }

    /// Returns the newest world of the current branch. Its trace can reach beyond the cursor.
    pub fn head(&self) -> &World {
        &self.branches[self.current].head
    }

    /// Returns the world after `event` events of the current branch, or its head if it has fewer.
    pub fn at(&self, event: u32) -> World {
        self.branches[self.current].world_at(event)
    }

    /// Returns the time of the next event, in µs; see [`World::next_at`].
    pub fn next_at(&mut self) -> Option<u64> {
        let head = &mut self.branches[self.current].head;
        match &self.cursor {
            Some(world) => head.trace().events.get(world.events() as usize).map(|event| event.at),
            None => head.next_at(),
        }
    }

    /// Moves the cursor one event forward. Returns false if the run has ended.
    pub fn step(&mut self) -> bool {
        let branch = &mut self.branches[self.current];
        let Some(world) = &mut self.cursor else { return branch.step_head() };
        let moved = world.step();
        if world.events() >= branch.head.events() {
            self.cursor = None;
        }
        moved || self.cursor.is_none()
    }

    /// Moves the cursor to the point after `event` events, and computes them if necessary. Beyond the end of the run
    /// it stops at the end.
    pub fn seek(&mut self, event: u32) {
        let branch = &mut self.branches[self.current];
        if branch.head.events() < event {
            branch.extend(Target::Event(event));
        }
        if event >= branch.head.events() {
            self.cursor = None;
            return;
        }

        // Stepping a short way forward is cheaper than replaying from a checkpoint.
        if let Some(world) = &mut self.cursor
            && world.events() <= event
            && event - world.events() < branch.checkpoints.interval()
        {
            while world.events() < event && world.step() {}
            return;
        }
        self.cursor = Some(Box::new(branch.world_at(event)));
    }

    /// Moves the cursor forward over all events that are due by the time `at`, in µs.
    pub fn advance(&mut self, at: u64) {
        if let Some(cursor) = &self.cursor {
            self.seek(events_until(self.head(), at).max(cursor.events()));
        }
        if self.cursor.is_none() {
            self.branches[self.current].extend(Target::Time(at));
        }
    }

    /// Returns the current branch as a timeline that has been computed only up to `event`, or to its head if that is
    /// earlier.
    pub fn up_to(&self, event: u32) -> Timeline {
        Timeline { branches: vec![self.branches[self.current].up_to(event)], current: 0, cursor: None }
    }

    /// Lets other timelines of the same run reuse the events of the current branch, for as long as the result exists.
    pub fn lend(&self) -> SharedWork {
        let branch = self.branches[self.current].clone();
        // No seek needs to compute this target, so none takes the whole branch, whose end may be due to the memory.
        budget::share(Seek { branch, target: Target::Event(0) })
    }

    /// Moves the cursor to the last computed event at or before the time `at`, in µs.
    pub fn seek_time(&mut self, at: u64) {
        self.seek(events_until(self.head(), at));
    }

    /// Executes `action` at the cursor. Returns false, and changes nothing, if the action has no effect.
    ///
    /// At the head, the action extends the current branch. In the past, or before later interventions, it starts a new
    /// branch. No action is accepted once a limit is reached or a user-written protocol has failed.
    pub fn act(&mut self, action: Action) -> bool {
        let event = self.world().events();
        let executed = self.world().interventions().len();
        if !self.world().accepts_actions() {
            return false;
        }
        let branch = &self.branches[self.current];
        let extends_branch = self.cursor.is_none() && executed == branch.interventions.len();
        let mut interventions = branch.interventions[..executed].to_vec();
        interventions.push(Intervention { event: u64::from(event), action: action.clone() });
        let interventions = Arc::new(interventions);

        // At the head of a run that has not ended, the action applies in place.
        if extends_branch && branch.head.ended().is_none() {
            let branch = &mut self.branches[self.current];
            let has_effect = branch.head.act(&action, &interventions);
            if has_effect {
                branch.interventions = interventions;
            }
            return has_effect;
        }

        // Otherwise it applies to a copy. An ended run continues from the state before its end was noticed.
        let mut world = self.cursor.as_deref().map_or_else(|| branch.world_at(event), World::clone);
        if !world.act(&action, &interventions) {
            return false;
        }
        self.cursor = None;
        if extends_branch {
            let branch = &mut self.branches[self.current];
            branch.head = world;
            branch.interventions = interventions;
        } else {
            self.fork(world, event, interventions);
        }
        true
    }

    /// Extends the current branch to the time `at`, in µs, if it would end earlier. Past events stay the same.
    pub fn prolong(&mut self, at: u64) {
        self.branches[self.current].head.prolong(at);
    }

    /// Forks a new branch at `event` and switches to it. `head` is the new branch's latest state.
    fn fork(&mut self, head: World, event: u32, interventions: Arc<Vec<Intervention>>) {
        let old = &self.branches[self.current];
        let checkpoints = old.checkpoints.up_to(event.saturating_sub(1));
        let parent = Some((self.current, event));
        let branch = Branch { parent, interventions, checkpoints, recent: old.recent.clone(), head };
        self.branches.push(branch);
        self.current = self.branches.len() - 1;
    }

    /// Makes another branch the current one, with the cursor at the same event or at its end. An unknown branch is
    /// ignored.
    pub fn switch(&mut self, branch: usize) {
        if branch < self.branches.len() && branch != self.current {
            let event = self.world().events();
            self.current = branch;
            self.cursor = None;
            self.seek(event.min(self.head().events()));
        }
    }

    /// Undoes the last intervention: a new branch continues without it. Returns false if there is none.
    pub fn undo(&mut self) -> bool {
        let branch = &self.branches[self.current];
        let Some((last, rest)) = branch.interventions.split_last() else { return false };
        let event = last.event.min(u64::from(u32::MAX)) as u32;
        let rest = Arc::new(rest.to_vec());
        let world = branch.replay(event, rest.clone());
        self.cursor = None;
        let event = world.events();
        self.fork(world, event, rest);
        true
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::checkpoints::MAX_STORED_MESSAGES;
    use super::*;
    use crate::scenario::Verb;
    use consensus_protocols::protocol::NodeId;

    #[test]
    fn with_few_checkpoints_the_last_events_and_the_last_fault_are_still_quick_to_replay() {
        let busy = r#"{"version": 1, "protocol": "raft", "nodes": 5, "network": {"model": "synchronous"},
            "clients": {"count": 5, "operations": 100000, "think_ms": 0}, "stop": {"at_ms": 1000000}}"#;
        let crash = Intervention { event: 71_000, action: Action::Step(Verb::Crash { node: NodeId(1) }) };
        let scenario = Arc::new(Scenario::try_from_json(busy).unwrap());
        let mut timeline = Timeline::new(scenario, vec![crash], Options::default(), None, None).unwrap();
        timeline.seek(25_000);
        timeline.branches[0].save_memory(bounds::MEMORY_MB * 4 / 5);
        timeline.seek(150_000);

        let checkpoints = &timeline.branches[0].checkpoints;
        let replayed_events = |event: u32| event - checkpoints.before(event).events();
        assert!(checkpoints.worlds.len() <= 8);
        assert!(replayed_events(149_000) < 5000 && replayed_events(70_000) < 5000);
        assert!((0..150_000).all(|event| replayed_events(event) < 50_000));
    }

    #[test]
    fn a_storm_of_messages_does_not_fill_the_memory() {
        let storm = r#"{"version": 1, "protocol": "reliable", "nodes": 25, "network": {"model": "partially-synchronous"},
            "clients": {"count": 100, "operations": 1, "think_ms": 0}, "stop": {"events": 40000}}"#;
        let scenario = Arc::new(Scenario::try_from_json(storm).unwrap());
        let mut timeline = Timeline::new(scenario, Vec::new(), Options::default(), None, None).unwrap();
        while timeline.step() {}
        let messages = |world: &Rc<World>| world.traffic.slots();
        let kept: Vec<usize> = timeline.branches[0].checkpoints.worlds.iter().map(messages).collect();
        assert!(kept.len() > 2 && kept.iter().sum::<usize>() <= MAX_STORED_MESSAGES, "{kept:?}");
        assert!(kept.iter().any(|messages| *messages > MAX_STORED_MESSAGES / 30), "{kept:?}");
        timeline.seek(20_000);
        assert_eq!(timeline.world().events(), 20_000);
    }

    #[test]
    fn a_full_memory_costs_checkpoints_and_then_ends_the_run_which_can_still_be_rewound() {
        let busy = r#"{"version": 1, "protocol": "raft", "nodes": 5, "network": {"model": "synchronous"},
            "clients": {"count": 5, "operations": 100000, "think_ms": 0}, "stop": {"at_ms": 1000000}}"#;
        let scenario = Arc::new(Scenario::try_from_json(busy).unwrap());
        let mut timeline = Timeline::new(scenario, Vec::new(), Options::default(), None, None).unwrap();
        timeline.seek(15_000);
        let earlier_hash = timeline.world().trace().hash();
        timeline.branches[0].save_memory(bounds::MEMORY_MB);
        timeline.seek(30_000);
        assert!(timeline.branches[0].checkpoints.worlds.len() > 24, "a short run is not to blame");

        timeline.branches[0].save_memory(bounds::MEMORY_MB * 4 / 5);
        assert!(timeline.branches[0].checkpoints.worlds.len() <= 8);
        assert!(timeline.step());

        timeline.branches[0].save_memory(bounds::MEMORY_MB);
        assert!(!timeline.step());
        assert_eq!(timeline.world().cut_short_by(), Some(crate::simulation::Limit::Memory));
        timeline.seek(15_000);
        assert_eq!(timeline.world().trace().hash(), earlier_hash);
    }
}
