//! Models that can be searched: states, and the steps between them.

use consensus_protocols::fingerprint;
use std::fmt::Debug;
use std::hash::Hash;

/// A system that can be searched.
///
/// The search knows a state by [`Model::fingerprint`] and a path by the numbers of its steps. So all methods must
/// depend on the model and the state alone, the order of steps included. Then counts, counterexamples and their order
/// are the same on every machine.
pub trait Model: Sized {
    /// A configuration of the system. The smaller it is, the faster the search.
    type State: Clone + Hash;
    /// A step from one state to the next. Every step creates one, so it should be small.
    type Action: Clone + Debug;

    /// Returns the initial states.
    fn initial(&self) -> Vec<Self::State>;

    /// Passes every step from `state` to `steps`, in an order that the state determines.
    fn successors(&self, state: &Self::State, steps: &mut impl Steps<Self>);

    /// Returns the state after a step that was passed to [`Steps::deferred`]. Other models need not implement it.
    fn build(&self, _before: &Self::State, _action: &Self::Action, _fingerprint: u64) -> Self::State {
        unreachable!("a model that defers its states must implement `build`")
    }

    /// Returns the properties that are judged, at most 64. Each is known by its index.
    fn properties(&self) -> Vec<ModelProperty>;

    /// Returns the marks of a state, one bit per property: set if an [`PropertyKind::Always`] property is violated or a
    /// [`PropertyKind::Sometimes`] property is seen. Called once for each distinct state.
    fn judge(&self, state: &Self::State) -> u64;

    /// Returns the fingerprint of a state: equal for states that count as one (under a symmetry, the fingerprint of a
    /// common representative), different for others. See `fingerprint`.
    fn fingerprint(&self, state: &Self::State) -> u64 {
        fingerprint::of(state)
    }

    /// Estimates the memory of a waiting state in bytes.
    fn bytes(&self, _state: &Self::State) -> usize {
        size_of::<Self::State>()
    }
}

/// Receives the steps from a state.
pub trait Steps<M: Model> {
    /// Receives the step `action` to `state`.
    fn step(&mut self, action: M::Action, state: M::State) {
        self.marked(action, state, 0);
    }

    /// Receives the step `action` to `state`. The step itself has marks, like a state in [`Model::judge`]: for what the
    /// step shows and the state after it does not. They count even if that state is known already.
    fn marked(&mut self, action: M::Action, state: M::State, marks: u64);

    /// Receives a step whose state costs more than its [`Model::fingerprint`]. A search ignores `state`, and calls
    /// [`Model::build`] later if the fingerprint is new. A model defers either all of its steps or none.
    fn deferred(&mut self, action: M::Action, _fingerprint: u64, marks: u64, state: impl FnOnce() -> M::State) {
        self.marked(action, state(), marks);
    }
}

/// A property of a model.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ModelProperty {
    /// Its name.
    pub name: &'static str,
    /// What the search checks.
    pub kind: PropertyKind,
}

impl ModelProperty {
    /// Creates a property that must hold in every state and step.
    pub const fn always(name: &'static str) -> Self {
        ModelProperty { name, kind: PropertyKind::Always }
    }

    /// Creates a property that some state or step must show.
    pub const fn sometimes(name: &'static str) -> Self {
        ModelProperty { name, kind: PropertyKind::Sometimes }
    }
}

/// What a search checks of a property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PropertyKind {
    /// It holds in every reachable state and step. One that violates it is a counterexample.
    Always,
    /// Some reachable state or step shows it. Without such properties, a model in which nothing happens would pass.
    Sometimes,
}

/// A path of a model: its first state, and its steps, each with the state after it.
#[derive(Clone, Debug)]
pub struct Path<M: Model> {
    /// The first state.
    pub start: M::State,
    /// The steps.
    pub steps: Vec<(M::Action, M::State)>,
}

impl<M: Model> Path<M> {
    /// Returns the last state.
    pub fn end(&self) -> &M::State {
        self.steps.last().map_or(&self.start, |(_, state)| state)
    }

    /// Returns its depth: the number of its states, the first one included.
    pub fn depth(&self) -> u32 {
        self.steps.len() as u32 + 1
    }
}
