//! Runs a breadth-first search of the same model with this project's model checker and with Stateright, to compare
//! their speed.

use consensus_checker::checker::{Bounds, Model, Order, Search, Steps};
use stateright::{Checker, Model as _, Property};
use std::fmt::Debug;
use std::hash::Hash;

/// Searches with this project's checker, and returns the number of generated states.
pub fn with_playground<M: Model<State: Send, Action: Send> + Send + Sync>(model: M, threads: usize) -> u64 {
    Search::new(model, Order::Breadth, Bounds::NONE).run_on(threads, u64::MAX).generated
}

/// Searches with Stateright, and returns the number of generated states.
pub fn with_stateright<M>(model: M) -> u64
where
    M: Model + Send + Sync + 'static,
    M::State: Debug + PartialEq + Hash + Send + Sync + 'static,
{
    StaterightAdapter(model).checker().spawn_bfs().join().state_count() as u64
}

/// Implements Stateright's `Model` for one of our models. An action is represented by its successor state, so that both
/// checkers compute each successor only once.
struct StaterightAdapter<M>(M);

/// Collects successor states, and discards their actions.
struct Successors<'a, S>(&'a mut Vec<S>);

impl<M: Model> Steps<M> for Successors<'_, M::State> {
    fn marked(&mut self, _action: M::Action, state: M::State, _marks: u64) {
        self.0.push(state);
    }
}

impl<M: Model> stateright::Model for StaterightAdapter<M>
where
    M::State: Debug + PartialEq,
{
    type State = M::State;
    type Action = M::State;

    fn init_states(&self) -> Vec<M::State> {
        self.0.initial()
    }

    fn actions(&self, state: &M::State, actions: &mut Vec<M::State>) {
        self.0.successors(state, &mut Successors(actions));
    }

    fn next_state(&self, _last: &M::State, action: M::State) -> Option<M::State> {
        Some(action)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        // `judge` returns a bit mask of the properties that the state violates.
        vec![Property::always("the first property", |model, state| model.0.judge(state) & 1 == 0)]
    }
}
