//! The steps from some states. A batch is filled, then its fingerprints are looked up together, and then the new states
//! are built and judged.

use super::model::{Model, Steps};
use super::visited::Visited;

/// A step that may lead to a new state, or that has marks.
#[derive(Clone, Copy, Debug)]
pub struct Candidate {
    /// The fingerprint of the state after it.
    pub print: u64,
    /// Its number among the steps of the same state, from 0.
    pub ordinal: u32,
    /// Its number among the steps of the batch, from 0.
    pub before: u32,
}

/// A candidate that leads to a new state.
#[derive(Clone, Copy, Debug)]
pub struct Discovery {
    /// The marks of the state.
    pub marks: u64,
    /// The memory of the state, in bytes.
    pub bytes: u32,
    /// See [`Candidate::ordinal`].
    pub ordinal: u32,
}

/// The steps from some states, in their order. `S` is a state and `A` an action.
#[derive(Debug)]
pub struct Batch<S, A> {
    /// The states that are expanded.
    pub parents: Vec<S>,
    /// The number of steps.
    pub steps: u32,
    /// The steps that do not obviously lead to a known state.
    pub candidates: Vec<Candidate>,
    /// The state after each candidate, unless the model defers them.
    states: Vec<S>,
    /// The action of each candidate, if the model defers the states.
    actions: Vec<A>,
    /// For each expanded state, the number of candidates up to its last one.
    pub ends: Vec<u32>,
    /// The candidates whose steps have marks, in order.
    pub marks: Vec<(u32, u64)>,
    /// The candidates that lead to a new state.
    pub fresh: Vec<u32>,
    /// The new states.
    pub new: Vec<S>,
    /// One item for each new state.
    pub discoveries: Vec<Discovery>,
    recent: Recent,
}

/// Fingerprints of recent candidates, the last one in each slot. Most steps to a known state lead back to their own
/// state or to the state of a recent step. They need no lookup in the large tables.
#[derive(Debug)]
struct Recent(Box<[u64; Recent::PLACES]>);

impl Recent {
    /// As many as fit into the nearest cache.
    const BITS: u32 = 12;
    const PLACES: usize = 1 << Recent::BITS;

    /// Adds a fingerprint. Returns whether it was there.
    #[inline]
    fn insert(&mut self, print: u64) -> bool {
        std::mem::replace(&mut self.0[(print >> (64 - Recent::BITS)) as usize], print) == print
    }
}

impl<S, A> Default for Batch<S, A> {
    fn default() -> Self {
        Batch {
            parents: Vec::new(),
            steps: 0,
            candidates: Vec::new(),
            states: Vec::new(),
            actions: Vec::new(),
            ends: Vec::new(),
            marks: Vec::new(),
            fresh: Vec::new(),
            new: Vec::new(),
            discoveries: Vec::new(),
            recent: Recent(Box::new([0; Recent::PLACES])),
        }
    }
}

impl<S: Clone, A> Batch<S, A> {
    /// Removes all states and steps.
    pub fn clear(&mut self) {
        self.parents.clear();
        self.steps = 0;
        self.candidates.clear();
        self.states.clear();
        self.actions.clear();
        self.ends.clear();
        self.marks.clear();
        self.fresh.clear();
        self.new.clear();
        self.discoveries.clear();
    }

    /// Adds the initial states of a model as steps.
    pub fn begin<M: Model<State = S, Action = A>>(&mut self, model: &M) {
        let mut steps = BatchSteps { model, batch: self, own: 0, ordinal: 0, wanted: 0 };
        for state in model.initial() {
            if steps.add(model.fingerprint(&state), 0) {
                steps.batch.states.push(state);
            }
        }
        self.ends.push(self.candidates.len() as u32);
    }

    /// Adds the steps from all parents. `wanted` are the properties that are neither violated nor seen so far.
    pub fn expand<M: Model<State = S, Action = A>>(&mut self, model: &M, wanted: u64) {
        let parents = std::mem::take(&mut self.parents);
        for state in &parents {
            let own = occupied(model.fingerprint(state));
            model.successors(state, &mut BatchSteps { model, batch: self, own, ordinal: 0, wanted });
            self.ends.push(self.candidates.len() as u32);
        }
        self.parents = parents;
    }

    /// Looks up all candidates, and adds the new ones to `visited`.
    pub fn look_up(&mut self, visited: &mut Visited) {
        let touched = self.candidates.iter().fold(0, |all, candidate| all ^ visited.touch(candidate.print));
        std::hint::black_box(touched);
        for (at, candidate) in self.candidates.iter().enumerate() {
            if visited.insert(candidate.print) {
                self.fresh.push(at as u32);
            }
        }
    }

    /// Builds and judges the new states, at most `states_left` of them.
    pub fn judge<M: Model<State = S, Action = A>>(&mut self, model: &M, states_left: u64) {
        assert!(self.states.is_empty() || self.actions.is_empty(), "a model defers all of its steps or none");
        let fresh = &self.fresh[..states_left.min(self.fresh.len() as u64) as usize];
        self.new.reserve_exact(fresh.len());
        let mut parent = 0;
        for &at in fresh {
            let Candidate { print, ordinal, .. } = self.candidates[at as usize];
            let state = if let Some(action) = self.actions.get(at as usize) {
                while self.ends[parent] <= at {
                    parent += 1;
                }
                model.build(&self.parents[parent], action, print)
            } else {
                self.states[at as usize].clone()
            };
            self.discoveries.push(Discovery { marks: model.judge(&state), bytes: model.bytes(&state) as u32, ordinal });
            self.new.push(state);
        }
        // Here several threads can free them at the same time.
        self.parents.clear();
        self.states.clear();
    }
}

/// Returns the fingerprint as the tables hold it: 0 marks an empty slot there.
#[inline]
fn occupied(fingerprint: u64) -> u64 {
    fingerprint.max(1)
}

/// Adds the steps of one state to a batch.
struct BatchSteps<'a, M: Model> {
    model: &'a M,
    batch: &'a mut Batch<M::State, M::Action>,
    /// The fingerprint of that state.
    own: u64,
    ordinal: u32,
    wanted: u64,
}

impl<M: Model> BatchSteps<'_, M> {
    /// Adds a step. Returns whether it is a candidate.
    #[inline]
    fn add(&mut self, fingerprint: u64, marks: u64) -> bool {
        let ordinal = self.ordinal;
        self.ordinal += 1;
        let batch = &mut *self.batch;
        let before = batch.steps;
        batch.steps += 1;
        let print = occupied(fingerprint);
        let known = print == self.own || batch.recent.insert(print);
        if marks & self.wanted != 0 {
            batch.marks.push((batch.candidates.len() as u32, marks & self.wanted));
        } else if known {
            return false;
        }
        batch.candidates.push(Candidate { print, ordinal, before });
        true
    }
}

impl<M: Model> Steps<M> for BatchSteps<'_, M> {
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
