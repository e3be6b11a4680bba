//! Implements [`Model`] for a cluster: lists the steps that are enabled in a state, and checks the state's properties.
//!
//! States refer to *members* (a node's state, disk and timers) and *envelopes* (addressed messages) by their ids in a
//! shared `TransitionCache`. *Marks* are a bit mask of the properties that a state or a step violates, followed by the
//! coverage conditions that it meets.

use super::bounds::Channels;
use super::enabled_step::EnabledStep;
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
    pub transition: u16,
}

/// An event that may happen.
#[derive(Clone, Copy)]
struct PossibleEvent {
    /// The member id of the node before the event.
    member: u32,
    event: NodeEvent,
    /// The id of the event's transitions; 0 until they are looked up.
    transitions: u32,
}

impl PossibleEvent {
    fn new(member: u32, event: NodeEvent) -> Self {
        PossibleEvent { member, event, transitions: 0 }
    }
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
    pub(super) failure: u64,
    /// See [`TransitionCache::timers`].
    timers: u8,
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
        ClusterModel {
            // This bit comes after those of the checked properties and the coverage conditions.
            failure: u64::from(cache.handlers.can_fail()) << (cache.checked.judged.len() + COVERAGE_CONDITIONS),
            timers: cache.timers(),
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
        let writers = || self.writers.load(Ordering::Relaxed);
        let cache = spin_for_lock(|| if writers() == 0 { self.cache.try_read().ok() } else { None });
        cache.unwrap_or_else(|| self.cache.read().unwrap_or_else(PoisonError::into_inner))
    }

    fn cache_mut(&self) -> CacheWriteGuard<'_, TransitionCache> {
        self.writers.fetch_add(1, Ordering::Relaxed);
        let cache = spin_for_lock(|| self.cache.try_write().ok());
        let cache = cache.unwrap_or_else(|| self.cache.write().unwrap_or_else(PoisonError::into_inner));
        self.writers.fetch_sub(1, Ordering::Relaxed);
        cache
    }

    /// Lists every event that may happen in `state`. The content of the state determines the order.
    fn list_events(&self, cache: &TransitionCache, state: &State, out: &mut Vec<PossibleEvent>) {
        let members = state.members.as_slice();
        if cache.begins_with_own_message
            && let Some(&envelope) = state.in_flight.iter().find(|envelope| cache.is_own(**envelope))
        {
            // This self-addressed message must be delivered before anything else happens.
            let member = members[cache.envelope(envelope).to.index()];
            return out.push(PossibleEvent::new(member, NodeEvent::Deliver(envelope)));
        }
        let round = RoundProgress::of(cache, state);
        let mut last = None;
        for envelope in &state.in_flight {
            let previous = last.replace(*envelope);
            let link = |envelope: u32| (cache.envelope(envelope).from, cache.envelope(envelope).to);
            // A bag offers only one of several equal messages, and a queue only its head.
            let is_skipped = match cache.channels {
                Channels::Set => false,
                Channels::Bag => previous == Some(*envelope),
                Channels::Queues => previous.is_some_and(|previous| link(previous) == link(*envelope)),
            };
            let to = cache.envelope(*envelope).to;
            if !is_skipped && round.allows_delivery(to) {
                out.push(PossibleEvent::new(members[to.index()], NodeEvent::Deliver(*envelope)));
            }
        }
        let command_count = cache.checked.commands.len() as u8;
        for (node, &member) in members.iter().enumerate() {
            if round.allows_timeout(cache, member) {
                for timer in 0..self.timers {
                    out.push(PossibleEvent::new(member, NodeEvent::Fire(timer)));
                }
            }
            for command in 0..command_count {
                if !round.allows_requests() || !self.may_request(cache, state, command) {
                    continue;
                }
                let is_retry = state.used.has_asked(command);
                if is_retry || cache.checked.at[usize::from(command)].is_none_or(|target| target.index() == node) {
                    out.push(PossibleEvent::new(member, NodeEvent::Ask(command)));
                }
            }
            let may_crash = cache.can_crash() && cache.bounds.crashes_at(NodeId(node as u8));
            if may_crash && state.used.crashes() < cache.bounds.crashes {
                out.push(PossibleEvent::new(member, NodeEvent::Crash));
            }
            if may_crash && cache.restarts() && state.used.lost_disks() < cache.bounds.lost_disks {
                out.push(PossibleEvent::new(member, NodeEvent::Wipe));
            }
            // Needed even if a crash includes its restart: the node may have been down when the search began.
            if cache.restarts() && cache.member(member).state.is_none() {
                out.push(PossibleEvent::new(member, NodeEvent::Restart));
            }
        }
    }

    /// Returns whether a client may ask for a command: for the first time, or again while it has no answer.
    #[inline]
    fn may_request(&self, cache: &TransitionCache, state: &State, command: u8) -> bool {
        let unanswered = || !cache.history(state.history).has_delivered(cache.checked.commands[usize::from(command)]);
        !state.used.has_asked(command) || state.used.retries() < cache.bounds.retries && unanswered()
    }

    /// Fills in the transitions of `events`. If a transition or its resulting history is not cached yet, takes the
    /// write lock to compute it. Returns a read lock again.
    fn resolve_transitions<'a>(
        &'a self,
        cache: CacheReadGuard<'a, TransitionCache>,
        state: &State,
        events: &mut [PossibleEvent],
    ) -> CacheReadGuard<'a, TransitionCache> {
        let has_cached_history =
            |transition: &Transition| cache.recorded(state.history, transition.history_events).is_some();
        let all_known = events.iter_mut().all(|possible| {
            let found = cache.transitions_of(possible.member, possible.event);
            possible.transitions = found.unwrap_or(0);
            found.is_some_and(|id| cache.transitions(id).iter().all(has_cached_history))
        });
        if all_known {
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
        self.list_events(&cache, state, &mut events);
        let cache = self.resolve_transitions(cache, state, &mut events);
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
    pub fn serves_learning_only(&self, step: ClusterStep) -> bool {
        let cache = self.cache();
        let NodeEvent::Deliver(envelope) = step.event else { return false };
        cache.handlers.serves_learning_only(cache.envelope(envelope).message)
    }

    /// Returns the initial states.
    pub fn starts(&self) -> &[State] {
        &self.starts
    }

    /// Returns the marks of the state itself, without those of the step that led to it.
    pub fn marks(&self, state: &State) -> u64 {
        let cached = self.cached_marks(&self.cache(), state);
        let failure = if self.failure != 0 && self.has_failed(state) { self.failure } else { 0 };
        failure | self.start_marks | cached.unwrap_or_else(|| self.compute_marks(state))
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

    /// Returns the coverage marks of a state, or `None` if its logs must match and are not yet known to.
    #[inline]
    fn cached_marks(&self, cache: &TransitionCache, state: &State) -> Option<u64> {
        let logs_match =
            self.log_mismatch_mark == 0 || all_pairs(&state.members, |a, b| cache.matched(a, b) == Some(true));
        logs_match.then(|| cache.history(state.history).seen(&cache.checked))
    }
}

/// Calls `try_lock` until it succeeds, at most [`MAX_SPINS`] times.
fn spin_for_lock<T>(try_lock: impl Fn() -> Option<T>) -> Option<T> {
    (0..MAX_SPINS).find_map(|_| {
        let locked = try_lock();
        if locked.is_none() {
            hint::spin_loop();
        }
        locked
    })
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
        if self.failure != 0 {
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

/// The progress of the nodes through the rounds of the synchronous model. All timers of a round fire at one moment,
/// then all messages of the round arrive, and then the next round begins.
#[derive(Default)]
struct RoundProgress {
    /// Whether the model is synchronous. If not, every event is allowed.
    lockstep: bool,
    /// The lowest and the highest number of timeouts at the nodes that still take rounds. A node that is done, or that
    /// has restarted and takes no part, does not delay the others.
    min_fired: u32,
    max_fired: u32,
    /// Whether some node has begun the first round.
    begun: bool,
    /// The lowest node that has a message to receive. Delivering node by node loses no behaviour, because nodes send
    /// nothing before the next round.
    receiver: Option<NodeId>,
}

impl RoundProgress {
    fn of(cache: &TransitionCache, state: &State) -> RoundProgress {
        if !cache.lockstep {
            return RoundProgress::default();
        }
        let running = || state.members.iter().map(|id| cache.member(*id)).filter(|member| member.state.is_some());
        let participants = || running().filter(|member| !member.timers.is_empty() || cache.has_exhausted_timer(member));
        let fired = || participants().map(|member| member.fired);
        let min_fired = fired().min().unwrap_or(0);
        let max_fired = fired().max().unwrap_or(0);
        let begun = running().any(|member| member.fired > 0);
        let receiver = state.in_flight.iter().map(|envelope| cache.envelope(*envelope).to).min();
        RoundProgress { lockstep: true, min_fired, max_fired, begun, receiver }
    }

    #[inline]
    fn allows_delivery(&self, to: NodeId) -> bool {
        !self.lockstep || self.min_fired == self.max_fired && self.receiver == Some(to)
    }

    #[inline]
    fn allows_timeout(&self, cache: &TransitionCache, member: u32) -> bool {
        !self.lockstep
            || cache.member(member).fired == self.min_fired
                && (self.min_fired < self.max_fired || self.receiver.is_none())
    }

    #[inline]
    fn allows_requests(&self) -> bool {
        !self.lockstep || !self.begun
    }
}

/// The number of coverage conditions. Reaching them shows that a search is not vacuous.
const COVERAGE_CONDITIONS: usize = 2;

/// The coverage condition that every search should reach, indexed by [`Problem`].
const DELIVERY_COVERAGE: [&str; 3] = ["A value is decided", "A message is delivered", "A command is committed"];

/// The coverage condition that a search with several epochs should reach.
const SECOND_LEADER_COVERAGE: &str = "A second leader is elected";
