//! Implements [`Model`] for a cluster: lists the steps that are enabled in a state, and checks the state's properties.
//!
//! States refer to *members* (a node's state, disk and timers) and *envelopes* (addressed messages) by their ids in a
//! shared `TransitionCache`. *Marks* are a bit mask of the properties that a state or a step violates, followed by the
//! coverage conditions that it meets.
//!
//! A *coverage condition*, such as "A value is decided", shows that a search is not vacuous. A *print* is a state's
//! fingerprint, and its *history* holds the past events that the safety properties read.

use super::enabled_step::EnabledStep;
use super::possible_events::{self, PossibleEvent};
use super::state::State;
use super::symmetry;
use super::transition_cache::{NodeEvent, Transition, TransitionCache};
use crate::checker::model::{Model, ModelProperty, Steps};
use consensus_protocols::erased::program::NO_FAILURE;
use consensus_protocols::protocol::*;
#[cfg(not(target_arch = "wasm32"))]
use crossbeam_utils::sync::{
    ShardedLock as CacheLock, ShardedLockReadGuard as CacheReadGuard, ShardedLockWriteGuard as CacheWriteGuard,
};
use std::cell::Cell;
use std::hint;
use std::sync::PoisonError;
use std::sync::atomic::{AtomicU32, Ordering};
#[cfg(target_arch = "wasm32")]
use std::sync::{RwLock as CacheLock, RwLockReadGuard as CacheReadGuard, RwLockWriteGuard as CacheWriteGuard};

/// A step: an event at a node, and which of its transitions follows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ClusterStep {
    /// The node that takes the step.
    pub node: NodeId,
    /// The event that the node handles.
    pub event: NodeEvent,
    /// The index among the event's possible transitions, which differ in random choices and crash points.
    pub(crate) transition: u16,
}

thread_local! {
    /// An empty list that is reused for the events of each state.
    static EVENT_BUFFER: Cell<Vec<PossibleEvent>> = const { Cell::new(Vec::new()) };
}

/// How often a thread tries to lock the cache before it blocks. The lock is held only for microseconds, which is less
/// than it takes to wake a thread.
const MAX_SPINS: usize = 1_000;

/// The bounded state space of a cluster.
///
/// The results of handlers are shared by all threads and all searches of the model.
pub struct ClusterModel {
    /// Read-locked for every state. The lock is sharded, because threads would contend on a single reader count.
    cache: CacheLock<TransitionCache>,
    /// The number of threads that wait for the write lock. Readers yield to them, or writers would starve.
    writers: AtomicU32,
    /// The mark of a state that violates Log Matching; 0 if that property is not checked.
    log_mismatch_mark: u64,
    /// The mark of a state in which a handler has failed; 0 if handlers cannot fail.
    pub(super) failure_mark: u64,
    /// See [`TransitionCache::timers`].
    timer_kinds: u8,
    starts: Vec<State>,
    /// The marks of the steps that led to the initial states. Every state inherits them.
    start_marks: u64,
}

impl ClusterModel {
    /// Creates a model with the initial states `starts`, and computes their fingerprints.
    pub fn new(cache: TransitionCache, mut starts: Vec<State>) -> Self {
        for start in &mut starts {
            start.print = start.prints(&cache).into_iter().min().unwrap_or(0);
        }
        let log_mismatch_mark = cache.checked.mark(consensus_simulation::properties::Name::LogMatching);
        // The failure bit follows the bits of the checked properties and the coverage conditions.
        let failure_bit = cache.checked.judged.len() + COVERAGE_CONDITIONS;
        let failure_mark = if cache.handlers.can_fail() { 1 << failure_bit } else { 0 };
        ClusterModel {
            failure_mark,
            timer_kinds: cache.timers(),
            cache: CacheLock::new(cache),
            writers: AtomicU32::new(0),
            log_mismatch_mark,
            starts,
            start_marks: 0,
        }
    }

    /// Sets the marks of the steps that led to the initial states.
    pub(super) fn with_start_marks(self, start_marks: u64) -> Self {
        ClusterModel { start_marks, ..self }
    }

    /// Locks the cache of handler results for reading.
    #[inline]
    pub fn cache(&self) -> CacheReadGuard<'_, TransitionCache> {
        let cache = spin_for_lock(|| {
            if self.writers.load(Ordering::Relaxed) > 0 {
                return None;
            }
            self.cache.try_read().ok()
        });
        cache.unwrap_or_else(|| self.cache.read().unwrap_or_else(PoisonError::into_inner))
    }

    fn cache_mut(&self) -> CacheWriteGuard<'_, TransitionCache> {
        self.writers.fetch_add(1, Ordering::Relaxed);
        let cache = spin_for_lock(|| self.cache.try_write().ok());
        let cache = cache.unwrap_or_else(|| self.cache.write().unwrap_or_else(PoisonError::into_inner));
        self.writers.fetch_sub(1, Ordering::Relaxed);
        cache
    }

    /// Fills in the transitions of `events`. If a transition or its resulting history is not cached yet, takes the
    /// write lock to compute it. Returns a read lock again.
    fn resolve_transitions<'a>(
        &'a self,
        cache: CacheReadGuard<'a, TransitionCache>,
        state: &State,
        events: &mut [PossibleEvent],
    ) -> CacheReadGuard<'a, TransitionCache> {
        if look_up_transitions(&cache, state, events) {
            return cache;
        }

        drop(cache);
        let mut cache = self.cache_mut();
        for possible in events {
            possible.transitions = cache.find(possible.member, possible.event);
            for index in 0..cache.transitions(possible.transitions).len() {
                let history_events = cache.transitions(possible.transitions)[index].history_events;
                cache.record(state.history, history_events);
            }
        }
        drop(cache);
        self.cache()
    }

    /// Calls `visit` with every step that is enabled in `state`, and with the fingerprint of its successor state.
    fn for_each_step(&self, state: &State, mut visit: impl FnMut(ClusterStep, &EnabledStep<'_>, u64)) {
        let mut events = EVENT_BUFFER.take();
        let cache = self.cache();
        possible_events::list(&cache, state, self.timer_kinds, &mut events);
        let cache = self.resolve_transitions(cache, state, &mut events);

        // A state has one fingerprint per permutation of its nodes. Each step derives its own from these sums.
        let prints = &mut [0; symmetry::MAX_PERMUTATIONS][..cache.permutations()];
        let scratch = &mut [0; symmetry::MAX_PERMUTATIONS][..cache.permutations()];
        state.summed_prints(&cache, prints);
        for &PossibleEvent { member, event, transitions } in &events {
            for (index, transition) in cache.transitions(transitions).iter().enumerate() {
                let node = cache.member(member).node;
                let Some(step) = EnabledStep::new(&cache, state, node.index(), event, transition) else { continue };
                if !step.is_idle() {
                    visit(ClusterStep { node, event, transition: index as u16 }, &step, step.print(prints, scratch));
                }
            }
        }
        events.clear();
        EVENT_BUFFER.set(events);
    }

    /// Takes `step` from `state`. Returns the state after it and its marks, or `None` if it cannot be taken.
    pub fn apply(&self, state: &State, step: ClusterStep) -> Option<(State, u64)> {
        let taken = self.steps(state).into_iter().find(|(other, ..)| *other == step);
        taken.map(|(_, after, marks)| (after, marks))
    }

    /// Returns every step from `state`, with the state after it and its marks.
    pub fn steps(&self, state: &State) -> Vec<(ClusterStep, State, u64)> {
        let mut steps = Vec::new();
        self.for_each_step(state, |step, enabled, fingerprint| {
            steps.push((step, enabled.build(fingerprint), enabled.marks))
        });
        steps
    }

    /// Returns whether `step` delivers a message that only informs learners.
    pub(crate) fn serves_learning_only(&self, step: ClusterStep) -> bool {
        let cache = self.cache();
        let NodeEvent::Deliver(envelope) = step.event else { return false };
        cache.handlers.serves_learning_only(cache.envelope(envelope).message)
    }

    /// Returns the initial states.
    pub fn starts(&self) -> &[State] {
        &self.starts
    }

    /// Returns the marks of the state itself, without those of the step that led to it.
    pub(crate) fn marks(&self, state: &State) -> u64 {
        let cached = self.cached_marks(&self.cache(), state);
        let mut marks = self.start_marks | cached.unwrap_or_else(|| self.compute_marks(state));
        if self.failure_mark != 0 && self.has_failed(state) {
            marks |= self.failure_mark;
        }
        marks
    }

    /// Compares the nodes' logs under the write lock, and returns the marks for Log Matching and coverage.
    fn compute_marks(&self, state: &State) -> u64 {
        let mut cache = self.cache_mut();
        let logs_match = all_pairs(&state.members, |a, b| cache.find_match(a, b));
        let mismatch = if logs_match { 0 } else { self.log_mismatch_mark };
        cache.history(state.history).seen(&cache.checked) | mismatch
    }

    fn has_failed(&self, state: &State) -> bool {
        let cache = self.cache();
        state.members.iter().filter_map(|id| cache.member(*id).state).any(|state| cache.handlers.has_failed(state))
    }

    /// Returns the coverage marks of a state, or `None` if Log Matching still has to be checked.
    #[inline]
    fn cached_marks(&self, cache: &TransitionCache, state: &State) -> Option<u64> {
        let logs_match =
            self.log_mismatch_mark == 0 || all_pairs(&state.members, |a, b| cache.matched(a, b) == Some(true));
        logs_match.then(|| cache.history(state.history).seen(&cache.checked))
    }
}

/// Fills in the transitions of `events` from the cache. Returns `false` at the first cache miss.
#[inline]
fn look_up_transitions(cache: &TransitionCache, state: &State, events: &mut [PossibleEvent]) -> bool {
    let has_cached_history =
        |transition: &Transition| cache.recorded(state.history, transition.history_events).is_some();
    for possible in events {
        let Some(id) = cache.transitions_of(possible.member, possible.event) else { return false };
        if !cache.transitions(id).iter().all(has_cached_history) {
            return false;
        }
        possible.transitions = id;
    }
    true
}

/// Calls `lock` until it succeeds, at most [`MAX_SPINS`] times.
fn spin_for_lock<T>(try_lock: impl Fn() -> Option<T>) -> Option<T> {
    for _ in 0..MAX_SPINS {
        if let Some(guard) = try_lock() {
            return Some(guard);
        }
        hint::spin_loop();
    }
    None
}

/// Returns whether `predicate` holds for every pair of members.
fn all_pairs(members: &[u32], mut predicate: impl FnMut(u32, u32) -> bool) -> bool {
    members.iter().enumerate().all(|(index, a)| members[index + 1..].iter().all(|b| predicate(*a, *b)))
}

impl Model for ClusterModel {
    type State = State;
    type Action = ClusterStep;

    fn initial(&self) -> Vec<State> {
        self.starts.clone()
    }

    fn successors(&self, state: &State, steps: &mut impl Steps<Self>) {
        self.for_each_step(state, |step, enabled, fingerprint| {
            steps.deferred(step, fingerprint, enabled.marks, || enabled.build(fingerprint))
        });
    }

    fn build(&self, before: &State, step: &ClusterStep, fingerprint: u64) -> State {
        let cache = self.cache();
        let node = step.node.index();
        let transitions = cache.transitions_of(before.members[node], step.event).expect("a step that was listed");
        let transition = &cache.transitions(transitions)[usize::from(step.transition)];
        EnabledStep::new(&cache, before, node, step.event, transition)
            .expect("a step that was listed")
            .build(fingerprint)
    }

    fn properties(&self) -> Vec<ModelProperty> {
        let cache = self.cache();
        let safety = cache.checked.judged.iter().map(|name| ModelProperty::always(name.text()));
        let coverage: [&str; COVERAGE_CONDITIONS] =
            [DELIVERY_COVERAGE[cache.checked.problem as usize], SECOND_LEADER_COVERAGE];
        let mut properties: Vec<ModelProperty> = safety.chain(coverage.map(ModelProperty::sometimes)).collect();
        if self.failure_mark != 0 {
            properties.push(ModelProperty::always(NO_FAILURE));
        }
        properties
    }

    fn judge(&self, state: &State) -> u64 {
        self.marks(state)
    }

    fn fingerprint(&self, state: &State) -> u64 {
        state.print
    }

    fn bytes(&self, state: &State) -> usize {
        size_of::<State>() + size_of::<u32>() * state.in_flight.len()
    }
}

/// The number of coverage conditions. Reaching them shows that a search is not vacuous.
const COVERAGE_CONDITIONS: usize = 2;

/// The coverage condition that every search should reach, indexed by [`Problem`].
const DELIVERY_COVERAGE: [&str; 3] = ["A value is decided", "A message is delivered", "A command is committed"];

/// The coverage condition that a search with several epochs should reach.
pub(crate) const SECOND_LEADER_COVERAGE: &str = "A second leader is elected";
