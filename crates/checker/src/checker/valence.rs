//! Valence: which decisions can still be reached from a configuration (M. Fischer, N. Lynch, M. Paterson 1985). "Let V
//! be the set of decision values of configurations reachable from C. C is bivalent if |V| = 2. C is univalent if |V| =
//! 1, let us say 0-valent or 1-valent according to the corresponding decision value."
//!
//! A decision that a search has found can be reached, whatever the bounds. That no other decision can be reached is
//! known only if the search has seen every state within the bounds. Otherwise the valence is not settled.

use super::cluster::{ClusterModel, ClusterStep, State};
use super::model::{Model, ModelProperty, Steps};
use super::results::{Bounds, StopReason, StopWhen};
use super::search::{Order, Search};
use consensus_protocols::protocol::{Problem, Value};
use std::cell::RefCell;
use std::ops::Deref;

/// The number of expanded states between two looks at the findings.
const SLICE: u64 = 256;

/// The highest number of decisions that are distinguished.
const MOST: usize = 4;

/// The decisions that can be reached from a configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReachableDecisions {
    /// These decisions, in the order of their numbers. The search stops at two.
    pub reached: Vec<Value>,
    /// Whether the valence is settled: two decisions were reached, or every state within the bounds was seen.
    pub settled: bool,
    /// The number of distinct states.
    pub states: u64,
    /// The highest number of states on a path.
    pub depth: u32,
}

/// The valence of a configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Valence {
    /// At least two decisions can be reached.
    Bivalent,
    /// This decision can be reached, and no other within the bounds.
    Univalent(Value),
    /// No decision can be reached within the bounds.
    Undecided,
    /// There are more states than the bound allows.
    NotSettled,
}

impl Valence {
    /// Returns the valence in one or two words.
    pub fn word(self) -> &'static str {
        match self {
            Valence::Bivalent => "bivalent",
            Valence::Univalent(_) => "univalent",
            Valence::Undecided => "undecided",
            Valence::NotSettled => "not settled",
        }
    }
}

impl ReachableDecisions {
    /// Returns the valence.
    pub fn valence(&self) -> Valence {
        match self.reached[..] {
            [_, _, ..] => Valence::Bivalent,
            _ if !self.settled => Valence::NotSettled,
            [value] => Valence::Univalent(value),
            [] => Valence::Undecided,
        }
    }
}

/// Returns the index whose decision is open: the only one, or the first free one in a log.
pub fn place(model: &ClusterModel, start: &State) -> usize {
    let cache = model.cache();
    if cache.checked.problem == Problem::Replication { cache.history(start.history).places() } else { 0 }
}

/// A cluster model up to its decisions. Steps after a decision change nothing.
struct UntilDecision<S> {
    model: S,
    start: State,
    index: usize,
    /// The decisions, in the order in which they were found.
    values: RefCell<Vec<Value>>,
}

impl<S: Deref<Target = ClusterModel>> UntilDecision<S> {
    fn decided(&self, state: &State) -> Option<Value> {
        Some(self.model.cache().history(state.history).decision(self.index)?.value)
    }
}

impl<S: Deref<Target = ClusterModel>> Model for UntilDecision<S> {
    type State = State;
    type Action = ClusterStep;

    fn initial(&self) -> Vec<State> {
        vec![self.start.clone()]
    }

    fn successors(&self, state: &State, steps: &mut impl Steps<Self>) {
        if self.decided(state).is_none() {
            for (step, after, _) in self.model.steps(state) {
                steps.step(step, after);
            }
        }
    }

    fn properties(&self) -> Vec<ModelProperty> {
        vec![ModelProperty::sometimes("a value is decided"); MOST]
    }

    fn judge(&self, state: &State) -> u64 {
        let Some(value) = self.decided(state) else { return 0 };
        let mut values = self.values.borrow_mut();
        let at = values.iter().position(|known| *known == value).unwrap_or_else(|| {
            values.push(value);
            values.len() - 1
        });
        if at < MOST { 1 << at } else { 0 }
    }

    fn fingerprint(&self, state: &State) -> u64 {
        state.print
    }

    fn bytes(&self, state: &State) -> usize {
        size_of::<State>() + 4 * state.in_flight.len()
    }
}

/// The search for a valence, in slices.
pub struct ValenceSearch<S: Deref<Target = ClusterModel>> {
    search: Search<UntilDecision<S>>,
    /// Decisions that are known to be reachable.
    known: Vec<Value>,
    /// The search stops at this number of decisions.
    enough: usize,
}

impl<S: Deref<Target = ClusterModel>> ValenceSearch<S> {
    /// Creates the search for the decisions at `index` that can be reached from `start`, through at most `states`
    /// distinct states. Some decisions may be `known` to be reachable.
    pub fn new(model: S, start: &State, index: usize, known: Vec<Value>, states: u64) -> Self {
        let model = UntilDecision { model, start: start.clone(), index, values: RefCell::default() };
        let bounds = Bounds { states, ..Bounds::NONE };
        let search = Search::until(model, Order::Breadth, bounds, StopWhen { any: 0, all: 0 });
        ValenceSearch { search, known, enough: 2 }
    }

    /// Stops at the first decision, because there is at most one.
    pub fn for_one(mut self) -> Self {
        self.enough = 1;
        self
    }

    /// Expands up to `budget` more states. Returns the result when the search is complete.
    pub fn run(&mut self, budget: u64) -> Option<ReachableDecisions> {
        let mut left = budget;
        loop {
            let mut reached = self.known.clone();
            reached.extend(self.search.model().values.borrow().iter());
            reached.sort();
            reached.dedup();
            let progress = self.search.progress();
            let enough = reached.len() >= self.enough;
            if enough || progress.ended.is_some() {
                let settled = enough || progress.ended == Some(StopReason::Exhausted);
                return Some(ReachableDecisions { reached, settled, states: progress.unique, depth: progress.depth });
            }
            if left == 0 {
                return None;
            }
            self.search.run(SLICE.min(left));
            left -= SLICE.min(left);
        }
    }
}

/// Returns the decisions that can be reached from `start` through at most `states` distinct states.
pub fn of(model: &ClusterModel, start: &State, states: u64) -> ReachableDecisions {
    let mut search = ValenceSearch::new(model, start, place(model, start), Vec::new(), states);
    loop {
        if let Some(valence) = search.run(u64::MAX) {
            return valence;
        }
    }
}
