//! Runs a model checker search in short time slices, so that the browser can handle events in between.

use super::search::{self, Search};
use super::{Job, Update};
use gloo::events::EventListener;
use js_sys::Date;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use web_sys::MessageChannel;
use yew::Callback;

/// The initial budget is small, because one state of a JavaScript protocol can take many interpreter calls.
const INITIAL_BUDGET: u32 = 1;
const MAX_BUDGET: u32 = 1 << 20;
/// The budget adapts so that the number of clock checks per slice stays between these bounds.
const MIN_CLOCK_CHECKS: f64 = 4.0;
const MAX_CLOCK_CHECKS: f64 = 16.0;

/// A handle to a time-sliced search. Dropping it cancels the search.
pub(super) struct Slices(Rc<RefCell<SearchState>>);

struct SearchState {
    job: Job,
    /// `None` until the first slice creates the search.
    search: Option<Box<dyn Search>>,
    on_update: Callback<Update>,
    slice_ms: f64,
    /// The number of states to examine between two clock checks.
    budget: u32,
    /// The total duration of the slices so far.
    spent_ms: f64,
    complete: bool,
    /// The listener that will run the next slice, or `None` while the search is paused.
    next_slice: Option<EventListener>,
}

impl Slices {
    /// Starts a search whose slices take about `slice_ms`. Each slice ends with an update.
    pub(super) fn start(job: Job, slice_ms: f64, on_update: Callback<Update>) -> Slices {
        let state = Rc::new(RefCell::new(SearchState {
            job,
            search: None,
            on_update,
            slice_ms,
            budget: INITIAL_BUDGET,
            spent_ms: 0.0,
            complete: false,
            next_slice: None,
        }));
        schedule(&state);
        Slices(state)
    }

    /// Pauses or resumes the search.
    pub(super) fn set_paused(&self, paused: bool) {
        let complete = self.0.borrow().complete;
        let scheduled = self.0.borrow().next_slice.is_some();
        if paused {
            self.0.borrow_mut().next_slice = None;
        } else if !complete && !scheduled {
            schedule(&self.0);
        }
    }
}

impl Drop for Slices {
    fn drop(&mut self) {
        self.0.borrow_mut().next_slice = None;
    }
}

/// Schedules the next slice, which in turn schedules another until the search is complete.
fn schedule(state: &Rc<RefCell<SearchState>>) {
    let shared = state.clone();
    state.borrow_mut().next_slice = Some(after_events(move || {
        let updates = shared.borrow_mut().run_slice();
        if updates.iter().all(|update| !update.complete) {
            schedule(&shared);
        }
        let on_update = shared.borrow().on_update.clone();
        for update in updates {
            on_update.emit(update);
        }
    }));
}

/// Calls `callback` after the pending events, unless the listener is dropped. Uses a message channel because
/// `setTimeout` would add a delay of 4 ms.
fn after_events(callback: impl FnOnce() + 'static) -> EventListener {
    let channel = MessageChannel::new().expect("a channel");
    let listener = EventListener::once(&channel.port1(), "message", move |_| callback());
    channel.port1().start();
    let _ = channel.port2().post_message(&JsValue::NULL);
    listener
}

/// Doubles the budget after a batch of states that was too quick, and halves it after one that was too slow.
fn adjusted_budget(budget: u32, batch_ms: f64, slice_ms: f64) -> u32 {
    if batch_ms < slice_ms / MAX_CLOCK_CHECKS {
        (budget * 2).min(MAX_BUDGET)
    } else if batch_ms > slice_ms / MIN_CLOCK_CHECKS {
        (budget / 2).max(1)
    } else {
        budget
    }
}

impl SearchState {
    /// Runs one slice. Returns a progress update, followed by the answer if the search has finished.
    fn run_slice(&mut self) -> Vec<Update> {
        let search = match &mut self.search {
            Some(search) => search,
            slot => match search::for_job(&self.job) {
                Ok(search) => slot.insert(search),
                Err(error) => {
                    self.complete = true;
                    return vec![Update { finding: Err(error.to_string()), complete: true }];
                }
            },
        };
        let start = Date::now();
        let mut elapsed = 0.0;
        let mut has_more = true;
        while has_more && elapsed < self.slice_ms {
            has_more = search.run(self.budget);
            let batch_start = elapsed;
            elapsed = Date::now() - start;
            self.budget = adjusted_budget(self.budget, elapsed - batch_start, self.slice_ms);
            if search.must_report() {
                break;
            }
        }
        self.spent_ms += elapsed;
        self.complete = !has_more;
        let mut updates = vec![Update { finding: Ok(search.progress(self.spent_ms)), complete: false }];
        if !has_more {
            updates.push(Update { finding: Ok(search.answer()), complete: true });
        }
        updates
    }
}
