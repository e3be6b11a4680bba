//! Expands the states of a search in batches, so that the cache misses of their hash-table lookups overlap.
//!
//! [`Batch::expand`] lists the steps from the parent states, [`Batch::look_up`] finds those that lead to new states,
//! and [`Batch::build_and_check`] builds and checks these states. *Marks* are a bit mask of the properties that a state
//! or a step violates or, for reachability properties, satisfies.

use super::model::{Model, Steps};
use super::visited::Visited;

/// A step that may lead to a new state, or that has marks.
#[derive(Clone, Copy, Debug)]
pub(super) struct Candidate {
    /// The fingerprint of the successor state.
    pub fingerprint: u64,
    /// The index of the step among those of its parent state.
    pub ordinal: u32,
    /// The number of earlier steps in the batch.
    pub steps_before: u32,
}

/// A step that has marks of its own.
#[derive(Clone, Copy, Debug)]
pub(super) struct MarkedStep {
    /// The index in [`Batch::candidates`].
    pub candidate: u32,
    pub marks: u64,
}

/// What the search records about a new state.
#[derive(Clone, Copy, Debug)]
pub(super) struct Discovery {
    /// The marks of the state.
    pub marks: u64,
    /// The memory of the state, in bytes.
    pub bytes: u32,
    /// See [`Candidate::ordinal`].
    pub ordinal: u32,
}

/// A group of states and the steps from them, in order. `S` is a state and `A` an action.
#[derive(Debug)]
pub(super) struct Batch<S, A> {
    /// The states that are expanded.
    pub parents: Vec<S>,
    /// The number of steps, including those that are not candidates.
    pub step_count: u32,
    /// The steps that do not obviously lead to a known state.
    pub candidates: Vec<Candidate>,
    /// The successor state of each candidate, if the model builds states eagerly.
    states: Vec<S>,
    /// The action of each candidate, if the model builds states only once they are known to be new.
    actions: Vec<A>,
    /// For each parent, the exclusive end of its range in `candidates`.
    pub parent_ends: Vec<u32>,
    /// The steps that have marks, in order.
    pub marked_steps: Vec<MarkedStep>,
    /// The indices of the candidates that lead to a new state.
    pub new_candidates: Vec<u32>,
    /// The new states.
    pub new_states: Vec<S>,
    /// One item for each new state.
    pub discoveries: Vec<Discovery>,
    recent: RecentFingerprints,
}

/// A direct-mapped cache of recent fingerprints. Most steps to a known state lead back to their parent or to a recent
/// successor, and so need no lookup in the large table of visited states.
#[derive(Debug)]
struct RecentFingerprints(Box<[u64; RecentFingerprints::SLOTS]>);

impl RecentFingerprints {
    /// Chosen so that the slots fit into the L1 cache.
    const BITS: u32 = 12;
    const SLOTS: usize = 1 << RecentFingerprints::BITS;

    /// Adds a fingerprint. Returns whether it was already present.
    #[inline]
    fn insert(&mut self, fingerprint: u64) -> bool {
        let slot = (fingerprint >> (u64::BITS - Self::BITS)) as usize;
        std::mem::replace(&mut self.0[slot], fingerprint) == fingerprint
    }
}

impl<S, A> Default for Batch<S, A> {
    fn default() -> Self {
        Batch {
            parents: Vec::new(),
            step_count: 0,
            candidates: Vec::new(),
            states: Vec::new(),
            actions: Vec::new(),
            parent_ends: Vec::new(),
            marked_steps: Vec::new(),
            new_candidates: Vec::new(),
            new_states: Vec::new(),
            discoveries: Vec::new(),
            recent: RecentFingerprints(Box::new([0; RecentFingerprints::SLOTS])),
        }
    }
}

impl<S: Clone, A> Batch<S, A> {
    /// Removes all states and steps.
    pub(crate) fn clear(&mut self) {
        self.parents.clear();
        self.step_count = 0;
        self.candidates.clear();
        self.states.clear();
        self.actions.clear();
        self.parent_ends.clear();
        self.marked_steps.clear();
        self.new_candidates.clear();
        self.new_states.clear();
        self.discoveries.clear();
    }

    /// Adds the initial states of a model as steps.
    pub(crate) fn add_initial_states<M: Model<State = S, Action = A>>(&mut self, model: &M) {
        let mut steps = StepCollector { model, batch: self, parent_fingerprint: 0, ordinal: 0, not_yet_found: 0 };
        for state in model.initial() {
            if steps.add(model.fingerprint(&state), 0) {
                steps.batch.states.push(state);
            }
        }
        self.parent_ends.push(self.candidates.len() as u32);
    }

    /// Adds the steps from all parents. Only the marks in `not_yet_found` are recorded.
    pub(crate) fn expand<M: Model<State = S, Action = A>>(&mut self, model: &M, not_yet_found: u64) {
        let parents = std::mem::take(&mut self.parents);
        for state in &parents {
            let parent_fingerprint = nonzero(model.fingerprint(state));
            model.successors(
                state,
                &mut StepCollector { model, batch: self, parent_fingerprint, ordinal: 0, not_yet_found },
            );
            self.parent_ends.push(self.candidates.len() as u32);
        }
        self.parents = parents;
    }

    /// Looks up all candidates, and adds the new ones to `visited`.
    pub(crate) fn look_up(&mut self, visited: &mut Visited) {
        // Prefetch the table slots. `black_box` keeps the compiler from removing the reads.
        let checksum = self.candidates.iter().fold(0, |all, candidate| all ^ visited.prefetch(candidate.fingerprint));
        std::hint::black_box(checksum);
        for (index, candidate) in self.candidates.iter().enumerate() {
            if visited.insert(candidate.fingerprint) {
                self.new_candidates.push(index as u32);
            }
        }
    }

    /// Builds at most `states_left` of the new states, and checks their properties.
    pub(crate) fn build_and_check<M: Model<State = S, Action = A>>(&mut self, model: &M, states_left: u64) {
        assert!(self.states.is_empty() || self.actions.is_empty(), "a model defers all of its steps or none");
        let count = states_left.min(self.new_candidates.len() as u64) as usize;
        let new_candidates = &self.new_candidates[..count];
        self.new_states.reserve_exact(new_candidates.len());
        let mut parent = 0;
        for &index in new_candidates {
            let Candidate { fingerprint, ordinal, .. } = self.candidates[index as usize];
            let state = if let Some(action) = self.actions.get(index as usize) {
                while self.parent_ends[parent] <= index {
                    parent += 1;
                }
                model.build(&self.parents[parent], action, fingerprint)
            } else {
                self.states[index as usize].clone()
            };
            self.discoveries.push(Discovery { marks: model.judge(&state), bytes: model.bytes(&state) as u32, ordinal });
            self.new_states.push(state);
        }
        // Free these states now, in the phase that threads run in parallel.
        self.parents.clear();
        self.states.clear();
    }
}

/// Maps the fingerprint 0 to 1, because the hash tables use 0 for an empty slot.
#[inline]
fn nonzero(fingerprint: u64) -> u64 {
    fingerprint.max(1)
}

/// Adds the steps of one state to a batch.
struct StepCollector<'a, M: Model> {
    model: &'a M,
    batch: &'a mut Batch<M::State, M::Action>,
    parent_fingerprint: u64,
    /// The index of the parent's next step.
    ordinal: u32,
    /// The marks that the search has not found yet.
    not_yet_found: u64,
}

impl<M: Model> StepCollector<'_, M> {
    /// Adds a step. Returns whether it is a candidate.
    #[inline]
    fn add(&mut self, fingerprint: u64, marks: u64) -> bool {
        let ordinal = self.ordinal;
        self.ordinal += 1;
        let batch = &mut *self.batch;
        let steps_before = batch.step_count;
        batch.step_count += 1;

        let fingerprint = nonzero(fingerprint);
        let known = fingerprint == self.parent_fingerprint || batch.recent.insert(fingerprint);
        let new_marks = marks & self.not_yet_found;
        if new_marks != 0 {
            batch.marked_steps.push(MarkedStep { candidate: batch.candidates.len() as u32, marks: new_marks });
        } else if known {
            return false;
        }
        batch.candidates.push(Candidate { fingerprint, ordinal, steps_before });
        true
    }
}

impl<M: Model> Steps<M> for StepCollector<'_, M> {
    #[inline]
    fn marked(&mut self, _action: M::Action, state: M::State, marks: u64) {
        if self.add(self.model.fingerprint(&state), marks) {
            self.batch.states.push(state);
        }
    }

    #[inline]
    fn deferred(&mut self, action: M::Action, fingerprint: u64, marks: u64, _state: impl FnOnce() -> M::State) {
        if self.add(fingerprint, marks) {
            self.batch.actions.push(action);
        }
    }
}
