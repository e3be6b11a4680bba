//! A cluster as a model that can be searched.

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
    /// The node.
    pub node: NodeId,
    /// The event.
    pub event: NodeEvent,
    /// The index of the transition.
    pub transition: u16,
}

/// An event that may happen.
#[derive(Clone, Copy)]
struct PossibleEvent {
    /// The number of the node as it is before the event.
    member: u32,
    event: NodeEvent,
    /// The number of the transitions that follow, as soon as they are looked up.
    transitions: u32,
}

impl PossibleEvent {
    fn new(member: u32, event: NodeEvent) -> Self {
        PossibleEvent { member, event, transitions: 0 }
    }
}

thread_local! {
    /// An empty list that is reused for the events of each state.
    static EVENTS: Cell<Vec<PossibleEvent>> = const { Cell::new(Vec::new()) };
}

/// How often a thread tries to lock the cache before it sleeps. Other threads hold the lock for microseconds, and it takes
/// longer to wake a thread.
const TRIES: usize = 1_000;

/// A cluster within bounds.
///
/// The results of handlers are shared by all threads and all searches of the model.
pub struct ClusterModel {
    /// Locked for every state. Each thread has a part of the lock for itself when it reads: a common counter of readers
    /// would slow the threads down.
    cache: CacheLock<TransitionCache>,
    /// The number of threads that wait to write to the cache. Readers let them go first, or it would hardly ever be free.
    writers: AtomicU32,
    /// The mark of a state in which two logs do not match; 0 if this is not judged.
    unmatched_logs: u64,
    /// The mark of a state in which a handler has failed; 0 if handlers cannot fail.
    pub(super) failure: u64,
    /// See [`TransitionCache::timers`].
    timers: u8,
    starts: Vec<State>,
    /// The marks of the steps that have led to the starts. Every state has them.
    start_marks: u64,
}

impl ClusterModel {
    /// Creates the model of everything that may happen from `starts` on. Computes their fingerprints.
    pub fn new(cache: TransitionCache, mut starts: Vec<State>) -> Self {
        for start in &mut starts {
            start.print = start.prints(&cache).into_iter().min().unwrap_or(0);
        }
        let unmatched_logs = cache.checked.mark(consensus_simulation::properties::Name::LogMatching);
        ClusterModel {
            // It follows the judged properties and the two things that a search must see.
            failure: u64::from(cache.handlers.can_fail()) << (cache.checked.judged.len() + 2),
            timers: cache.timers(),
            cache: CacheLock::new(cache),
            writers: AtomicU32::new(0),
            unmatched_logs,
            starts,
            start_marks: 0,
        }
    }

    /// Adds the marks of the steps that have led to the starts.
    pub(super) fn with_marks(self, start_marks: u64) -> Self {
        ClusterModel { start_marks, ..self }
    }

    /// Returns the results of handlers so far.
    #[inline]
    pub fn cache(&self) -> CacheReadGuard<'_, TransitionCache> {
        let writers = || self.writers.load(Ordering::Relaxed);
        let cache = try_often(|| if writers() == 0 { self.cache.try_read().ok() } else { None });
        cache.unwrap_or_else(|| self.cache.read().unwrap_or_else(PoisonError::into_inner))
    }

    fn cache_mut(&self) -> CacheWriteGuard<'_, TransitionCache> {
        self.writers.fetch_add(1, Ordering::Relaxed);
        let cache = try_often(|| self.cache.try_write().ok());
        let cache = cache.unwrap_or_else(|| self.cache.write().unwrap_or_else(PoisonError::into_inner));
        self.writers.fetch_sub(1, Ordering::Relaxed);
        cache
    }

    /// Lists every event that may happen in `state`. The content of the state determines the order.
    fn events(&self, cache: &TransitionCache, state: &State, out: &mut Vec<PossibleEvent>) {
        let members = state.members.as_slice();
        if cache.begins_with_own_message
            && let Some(&envelope) = state.in_flight.iter().find(|envelope| cache.is_own(**envelope))
        {
            // Nothing else happens before.
            let member = members[cache.envelope(envelope).to.index()];
            return out.push(PossibleEvent::new(member, NodeEvent::Deliver(envelope)));
        }
        let round = RoundProgress::of(cache, state);
        let mut last = None;
        for envelope in &state.in_flight {
            let before = last.replace(*envelope);
            let link = |envelope: u32| (cache.envelope(envelope).from, cache.envelope(envelope).to);
            let repeated = match cache.channels {
                Channels::Set => false,
                Channels::Bag => before == Some(*envelope),
                Channels::Queues => before.is_some_and(|before| link(before) == link(*envelope)),
            };
            let to = cache.envelope(*envelope).to;
            if !repeated && round.delivers(to) {
                out.push(PossibleEvent::new(members[to.index()], NodeEvent::Deliver(*envelope)));
            }
        }
        let commands = cache.checked.commands.len() as u8;
        for (node, &member) in members.iter().enumerate() {
            if round.fires(cache, member) {
                for timer in 0..self.timers {
                    out.push(PossibleEvent::new(member, NodeEvent::Fire(timer)));
                }
            }
            for command in (0..commands).filter(|command| round.asks() && self.may_ask(cache, state, *command)) {
                if state.used.has_asked(command)
                    || cache.checked.at[usize::from(command)].is_none_or(|at| at.index() == node)
                {
                    out.push(PossibleEvent::new(member, NodeEvent::Ask(command)));
                }
            }
            let crashes = cache.can_crash() && cache.bounds.crashes_at(NodeId(node as u8));
            if crashes && state.used.crashes() < cache.bounds.crashes {
                out.push(PossibleEvent::new(member, NodeEvent::Crash));
            }
            if crashes && cache.restarts() && state.used.lost_disks() < cache.bounds.lost_disks {
                out.push(PossibleEvent::new(member, NodeEvent::Wipe));
            }
            // Also if a crash and its restart are one step: the node may have been down when the search began.
            if cache.restarts() && cache.member(member).state.is_none() {
                out.push(PossibleEvent::new(member, NodeEvent::Restart));
            }
        }
    }

    /// Returns whether a client may ask for a command: for the first time, or again while it has no answer.
    #[inline]
    fn may_ask(&self, cache: &TransitionCache, state: &State, command: u8) -> bool {
        let unanswered = || !cache.history(state.history).has_delivered(cache.checked.commands[usize::from(command)]);
        !state.used.has_asked(command) || state.used.retries() < cache.bounds.retries && unanswered()
    }

    /// Looks up the transitions of `events`. Returns the cache with them and with the histories after them.
    fn prepare<'a>(
        &'a self,
        cache: CacheReadGuard<'a, TransitionCache>,
        state: &State,
        events: &mut [PossibleEvent],
    ) -> CacheReadGuard<'a, TransitionCache> {
        let recorded = |transition: &Transition| cache.recorded(state.history, transition.history_events).is_some();
        let all_known = events.iter_mut().all(|possible| {
            let found = cache.transitions_of(possible.member, possible.event);
            possible.transitions = found.unwrap_or(0);
            found.is_some_and(|id| cache.transitions(id).iter().all(recorded))
        });
        if all_known {
            return cache;
        }
        drop(cache);
        let mut cache = self.cache_mut();
        for possible in events {
            possible.transitions = cache.find(possible.member, possible.event);
            for at in 0..cache.transitions(possible.transitions).len() {
                let history_events = cache.transitions(possible.transitions)[at].history_events;
                cache.record(state.history, history_events);
            }
        }
        drop(cache);
        self.cache()
    }

    /// Calls `act` with every step that can be taken from `state`, and with the fingerprint of the state after it.
    fn for_each_step(&self, state: &State, mut act: impl FnMut(ClusterStep, &EnabledStep<'_>, u64)) {
        let mut events = EVENTS.take();
        let cache = self.cache();
        self.events(&cache, state, &mut events);
        let cache = self.prepare(cache, state, &mut events);
        let prints = &mut [0; symmetry::MOST][..cache.permutations()];
        let sums = &mut [0; symmetry::MOST][..cache.permutations()];
        state.summed_prints(&cache, prints);
        for &PossibleEvent { member, event, transitions } in &events {
            for (number, transition) in cache.transitions(transitions).iter().enumerate() {
                let node = cache.member(member).node;
                let Some(step) = EnabledStep::new(&cache, state, node.index(), event, transition) else { continue };
                if !step.is_idle() {
                    act(ClusterStep { node, event, transition: number as u16 }, &step, step.print(prints, sums));
                }
            }
        }
        events.clear();
        EVENTS.set(events);
    }

    /// Takes `step` from `state`. Returns the state after it and its marks, or `None` if it cannot be taken.
    pub fn apply(&self, state: &State, step: ClusterStep) -> Option<(State, u64)> {
        let taken = self.steps(state).into_iter().find(|(other, ..)| *other == step);
        taken.map(|(_, after, marks)| (after, marks))
    }

    /// Returns every step from `state`, with the state after it and its marks.
    pub fn steps(&self, state: &State) -> Vec<(ClusterStep, State, u64)> {
        let mut steps = Vec::new();
        self.for_each_step(state, |step, enabled, print| steps.push((step, enabled.build(print), enabled.marks)));
        steps
    }

    /// Returns whether `step` delivers a message that serves learning only.
    pub fn serves_learning_only(&self, step: ClusterStep) -> bool {
        let cache = self.cache();
        matches!(step.event, NodeEvent::Deliver(envelope) if cache.handlers.serves_learning_only(cache.envelope(envelope).message))
    }

    /// Returns the initial states.
    pub fn starts(&self) -> &[State] {
        &self.starts
    }

    /// Returns the marks of a state, however it was reached.
    pub fn marks(&self, state: &State) -> u64 {
        let known = self.known_marks(&self.cache(), state);
        let failure = if self.failure != 0 && self.has_failed(state) { self.failure } else { 0 };
        failure
            | self.start_marks
            | known.unwrap_or_else(|| {
                let mut cache = self.cache_mut();
                let logs_match = all_pairs(&state.members, |a, b| cache.find_match(a, b));
                cache.history(state.history).seen(&cache.checked) | if logs_match { 0 } else { self.unmatched_logs }
            })
    }

    fn has_failed(&self, state: &State) -> bool {
        let cache = self.cache();
        state.members.iter().filter_map(|id| cache.member(*id).state).any(|state| cache.handlers.has_failed(state))
    }

    /// Returns the marks of a state, or `None` unless its logs were compared before and match.
    #[inline]
    fn known_marks(&self, cache: &TransitionCache, state: &State) -> Option<u64> {
        let logs_match =
            self.unmatched_logs == 0 || all_pairs(&state.members, |a, b| cache.matched(a, b) == Some(true));
        logs_match.then(|| cache.history(state.history).seen(&cache.checked))
    }
}

/// Tries to lock until it works, at most [`TRIES`] times.
fn try_often<T>(lock: impl Fn() -> Option<T>) -> Option<T> {
    (0..TRIES).find_map(|_| {
        let locked = lock();
        if locked.is_none() {
            hint::spin_loop();
        }
        locked
    })
}

/// Returns whether every two members fit.
fn all_pairs(members: &[u32], mut fit: impl FnMut(u32, u32) -> bool) -> bool {
    members.iter().enumerate().all(|(at, a)| members[at + 1..].iter().all(|b| fit(*a, *b)))
}

impl Model for ClusterModel {
    type State = State;
    type Action = ClusterStep;

    fn initial(&self) -> Vec<State> {
        self.starts.clone()
    }

    fn successors(&self, state: &State, steps: &mut impl Steps<Self>) {
        self.for_each_step(state, |step, enabled, print| {
            steps.deferred(step, print, enabled.marks, || enabled.build(print))
        });
    }

    fn build(&self, before: &State, step: &ClusterStep, print: u64) -> State {
        let (cache, node) = (self.cache(), step.node.index());
        let transitions = cache.transitions_of(before.members[node], step.event).expect("a step that was listed");
        let transition = &cache.transitions(transitions)[usize::from(step.transition)];
        EnabledStep::new(&cache, before, node, step.event, transition).expect("a step that was listed").build(print)
    }

    fn properties(&self) -> Vec<ModelProperty> {
        let cache = self.cache();
        let judged = cache.checked.judged.iter().map(|name| ModelProperty::always(name.text()));
        let seen = [DELIVERED[cache.checked.problem as usize], SECOND_LEADER].map(ModelProperty::sometimes);
        judged.chain(seen).chain((self.failure != 0).then_some(ModelProperty::always(NO_FAILURE))).collect()
    }

    fn judge(&self, state: &State) -> u64 {
        self.marks(state)
    }

    fn fingerprint(&self, state: &State) -> u64 {
        state.print
    }

    fn bytes(&self, state: &State) -> usize {
        size_of::<State>() + 4 * state.in_flight.len()
    }
}

/// The progress of the nodes through the rounds of the synchronous model. All timers of a round fire at one moment,
/// then all messages of the round arrive, and then the next round begins.
#[derive(Default)]
struct RoundProgress {
    lockstep: bool,
    /// The lowest and the highest number of timeouts at the nodes that still take rounds. A node that is done, or that
    /// has restarted and takes no part, does not delay the others.
    least_fired: u32,
    most_fired: u32,
    /// Whether some node has begun.
    begun: bool,
    /// The first node with a message in flight. Nodes receive their messages one node after the other. This changes
    /// nothing, since they send nothing before the next round.
    receiver: Option<NodeId>,
}

impl RoundProgress {
    fn of(cache: &TransitionCache, state: &State) -> RoundProgress {
        if !cache.lockstep {
            return RoundProgress::default();
        }
        let all = || state.members.iter().map(|id| cache.member(*id)).filter(|member| member.state.is_some());
        let up = || all().filter(|member| !member.timers.is_empty() || cache.has_exhausted_timer(member));
        let fired = || up().map(|member| member.fired);
        let (least_fired, most_fired) = (fired().min().unwrap_or(0), fired().max().unwrap_or(0));
        let begun = all().any(|member| member.fired > 0);
        let receiver = state.in_flight.iter().map(|envelope| cache.envelope(*envelope).to).min();
        RoundProgress { lockstep: true, least_fired, most_fired, begun, receiver }
    }

    #[inline]
    fn delivers(&self, to: NodeId) -> bool {
        !self.lockstep || self.least_fired == self.most_fired && self.receiver == Some(to)
    }

    #[inline]
    fn fires(&self, cache: &TransitionCache, member: u32) -> bool {
        !self.lockstep
            || cache.member(member).fired == self.least_fired
                && (self.least_fired < self.most_fired || self.receiver.is_none())
    }

    #[inline]
    fn asks(&self) -> bool {
        !self.lockstep || !self.begun
    }
}

/// By problem: what a search must see, so that it is not vacuous.
const DELIVERED: [&str; 3] = ["A value is decided", "A message is delivered", "A command is committed"];

/// What a search with several epochs should see.
const SECOND_LEADER: &str = "A second leader is elected";
