//! A hook that owns the model checker's web worker. It starts, pauses and stops a search, and collects the results.

use super::results::{Results, SearchEvent, SearchKind, WALKS};
use crate::browser::platform::checker::{Checker, Job, Question};
use consensus_simulation::scenario::Scenario;
use serde_json::json;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// A handle to the running or most recent search.
#[derive(Clone)]
pub(super) struct Search {
    scenario: Rc<Scenario>,
    pub results: UseReducerHandle<Results>,
    /// The worker, which runs until it is dropped.
    checker: UseStateHandle<Option<Rc<Checker>>>,
    pub paused: UseStateHandle<bool>,
    pub kind: UseStateHandle<SearchKind>,
    /// The seed of the last batch of random walks. Each batch gets a new seed.
    walk_seed: Rc<RefCell<u32>>,
}

/// Keeps the state of a search for as long as the calling component is mounted.
#[hook]
pub(super) fn use_search(scenario: Rc<Scenario>) -> Search {
    let results = use_reducer(Results::default);
    let checker = use_state(|| None::<Rc<Checker>>);
    let paused = use_state(|| false);
    let kind = use_state(|| SearchKind::Bounded { max_states: 0 });
    let walk_seed = use_mut_ref(|| 0_u32);

    // Drop the worker when the search ends. That is the only way to free its WebAssembly memory.
    use_effect_with(results.verdict.is_some(), {
        let checker = checker.setter();
        move |ended| {
            if *ended {
                checker.set(None);
            }
        }
    });
    Search { scenario, results, checker, paused, kind, walk_seed }
}

impl Search {
    pub(super) fn is_running(&self) -> bool {
        self.checker.is_some() && self.results.verdict.is_none()
    }

    /// Returns a click handler that calls `action` on this search.
    pub(super) fn on_click(&self, action: impl Fn(&Search) + 'static) -> Callback<MouseEvent> {
        let search = self.clone();
        Callback::from(move |_: MouseEvent| action(&search))
    }

    /// Clears the results, and runs `job` in a new worker.
    pub(super) fn start(&self, kind: SearchKind, job: Job) {
        self.kind.set(kind);
        self.results.dispatch(SearchEvent::Started);
        self.paused.set(false);

        let results = self.results.dispatcher();
        let scenario = self.scenario.clone();
        let on_update = move |update| results.dispatch(SearchEvent::Updated(scenario.clone(), update));
        let checker = Checker::new(Callback::from(on_update));
        checker.start(job);
        self.checker.set(Some(Rc::new(checker)));
    }

    pub(super) fn start_random_walks(&self) {
        *self.walk_seed.borrow_mut() += 1;
        let request = json!({ "walks": WALKS, "seed": *self.walk_seed.borrow() }).to_string();
        let job = Job { source: self.scenario.to_json(), question: Question::Check { request } };
        self.start(SearchKind::RandomWalks, job);
    }

    /// Removes the results of the last search.
    pub(super) fn clear(&self) {
        self.results.dispatch(SearchEvent::Started);
    }

    pub(super) fn stop(&self) {
        self.checker.set(None);
        self.results.dispatch(SearchEvent::Stopped);
    }

    pub(super) fn toggle_pause(&self) {
        if let Some(checker) = &*self.checker {
            checker.set_paused(!*self.paused);
        }
        self.paused.set(!*self.paused);
    }
}
