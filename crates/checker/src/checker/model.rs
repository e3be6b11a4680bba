//! The interface between the model checker and the system that it checks: states, steps and properties.

use consensus_protocols::fingerprint;
use std::fmt::Debug;
use std::hash::Hash;

/// A system that can be searched.
///
/// The search identifies a state by its [`Model::fingerprint`], and a path by the indices of its steps. All methods
/// must therefore be deterministic, including the order of the steps. This makes counts and counterexamples the same on
/// every machine.
pub trait Model: Sized {
    /// A configuration of the system. The smaller it is, the faster the search.
    type State: Clone + Hash;
    /// A step from one state to the next. Every step creates one, so it should be small.
    type Action: Clone + Debug;

    /// Returns the initial states.
    fn initial(&self) -> Vec<Self::State>;

    /// Passes every step that is enabled in `state` to `steps`, in a deterministic order.
    fn successors(&self, state: &Self::State, steps: &mut impl Steps<Self>);

    /// Builds the state after a step that was passed to [`Steps::deferred`]. Only models that defer steps need this.
    fn build(&self, _before: &Self::State, _action: &Self::Action, _fingerprint: u64) -> Self::State {
        unreachable!("a model that defers its states must implement `build`")
    }

    /// Returns the properties to check, at most 64. A property is identified by its index in this list.
    fn properties(&self) -> Vec<ModelProperty>;

    /// Checks a state and returns its *marks*: a bit mask in which bit `i` is set if the state violates property `i`
    /// ([`PropertyKind::Always`]) or satisfies it ([`PropertyKind::Sometimes`]). Called once per distinct state.
    fn judge(&self, state: &Self::State) -> u64;

    /// Returns a hash that identifies the state. States with equal fingerprints are treated as one state, so a model
    /// can reduce symmetry by hashing a canonical representative.
    fn fingerprint(&self, state: &Self::State) -> u64 {
        fingerprint::of(state)
    }

    /// Estimates the memory that a queued state uses, in bytes.
    fn bytes(&self, _state: &Self::State) -> usize {
        size_of::<Self::State>()
    }
}

/// A sink for the steps that [`Model::successors`] generates.
pub trait Steps<M: Model> {
    /// Adds a step that takes `action` and leads to `state`.
    fn step(&mut self, action: M::Action, state: M::State) {
        self.marked(action, state, 0);
    }

    /// Adds a step with its own marks (see [`Model::judge`]), for properties that depend on the transition and cannot
    /// be read from `state`. These marks count even if `state` has already been visited.
    fn marked(&mut self, action: M::Action, state: M::State, marks: u64);

    /// Adds a step whose state is more expensive to build than its [`Model::fingerprint`]. A search ignores `state`,
    /// and calls [`Model::build`] later if the fingerprint is new. A model must defer all of its steps or none.
    fn deferred(&mut self, action: M::Action, _fingerprint: u64, marks: u64, state: impl FnOnce() -> M::State) {
        self.marked(action, state(), marks);
    }
}

/// An invariant or a reachability condition that the search checks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ModelProperty {
    /// The name shown in reports.
    pub name: &'static str,
    /// Whether the property must hold always or at least once.
    pub kind: PropertyKind,
}

impl ModelProperty {
    /// Creates a property that must hold in every state and step.
    pub const fn always(name: &'static str) -> Self {
        ModelProperty { name, kind: PropertyKind::Always }
    }

    /// Creates a property that at least one state or step must satisfy.
    pub const fn sometimes(name: &'static str) -> Self {
        ModelProperty { name, kind: PropertyKind::Sometimes }
    }
}

/// Whether a property is an invariant or a reachability condition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PropertyKind {
    /// The property must hold in every reachable state and step. A path to a violation is a counterexample.
    Always,
    /// Some reachable state or step must satisfy the property. This catches models in which nothing happens.
    Sometimes,
}

/// An execution of a model.
#[derive(Clone, Debug)]
pub struct Path<M: Model> {
    /// The initial state from which the path starts.
    pub(crate) start: M::State,
    /// Each action, with the state that it leads to.
    pub steps: Vec<(M::Action, M::State)>,
}

impl<M: Model> Path<M> {
    /// Returns the last state.
    pub fn end(&self) -> &M::State {
        self.steps.last().map_or(&self.start, |(_, state)| state)
    }

    /// Returns the number of states on the path, including the initial one.
    pub fn depth(&self) -> u32 {
        self.steps.len() as u32 + 1
    }
}
