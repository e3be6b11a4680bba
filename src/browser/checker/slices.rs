//! Runs a search in slices, between which the browser handles events.

use super::search::{self, Search};
use super::{Job, Update};
use gloo::events::EventListener;
use js_sys::Date;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use web_sys::MessageChannel;
use yew::Callback;

/// States that are examined before the first look at the clock, and the most between two looks. One state of a
/// protocol in JavaScript can take many calls of the interpreter.
const FIRST_BUDGET: u32 = 1;
const LARGEST_BUDGET: u32 = 1 << 20;

/// A search in slices. Dropping it ends the search.
pub struct Slices(Rc<RefCell<Running>>);

struct Running {
    job: Job,
    /// The search; none before the first slice.
    search: Option<Box<dyn Search>>,
    on_update: Callback<Update>,
    slice_ms: f64,
    budget: u32,
    /// Time spent so far, ms.
    spent_ms: f64,
    complete: bool,
    /// Waits for the next slice; none while the search is paused.
    next: Option<EventListener>,
}

impl Slices {
    /// Starts a search whose slices take about `slice_ms`. Each slice ends with an update.
    pub fn start(job: Job, slice_ms: f64, on_update: Callback<Update>) -> Slices {
        let running = Rc::new(RefCell::new(Running {
            job,
            search: None,
            on_update,
            slice_ms,
            budget: FIRST_BUDGET,
            spent_ms: 0.0,
            complete: false,
            next: None,
        }));
        schedule(&running);
        Slices(running)
    }

    /// Pauses the search, or lets it go on.
    pub fn set_paused(&self, paused: bool) {
        let (complete, scheduled) = (self.0.borrow().complete, self.0.borrow().next.is_some());
        if paused {
            self.0.borrow_mut().next = None;
        } else if !complete && !scheduled {
            schedule(&self.0);
        }
    }
}

impl Drop for Slices {
    fn drop(&mut self) {
        self.0.borrow_mut().next = None;
    }
}

fn schedule(running: &Rc<RefCell<Running>>) {
    let next = running.clone();
    running.borrow_mut().next = Some(after_events(move || {
        let updates = next.borrow_mut().run_slice();
        if updates.iter().all(|update| !update.complete) {
            schedule(&next);
        }
        let on_update = next.borrow().on_update.clone();
        updates.into_iter().for_each(|update| on_update.emit(update));
    }));
}

/// Calls `then` after the events that wait now, unless the listener is dropped. A timeout would wait for 4 ms more.
fn after_events(then: impl FnOnce() + 'static) -> EventListener {
    let channel = MessageChannel::new().expect("a channel");
    let listener = EventListener::once(&channel.port1(), "message", move |_| then());
    channel.port1().start();
    let _ = channel.port2().post_message(&JsValue::NULL);
    listener
}

impl Running {
    /// Returns the progress, and then the answer of a search that has ended.
    fn run_slice(&mut self) -> Vec<Update> {
        let search = match &mut self.search {
            Some(search) => search,
            none => match search::of(&self.job) {
                Ok(search) => none.insert(search),
                Err(sentence) => {
                    self.complete = true;
                    return vec![Update { finding: Err(sentence), complete: true }];
                }
            },
        };
        let start = Date::now();
        let mut elapsed = 0.0;
        let mut more = true;
        while more && elapsed < self.slice_ms {
            more = search.run(self.budget);
            let before = std::mem::replace(&mut elapsed, Date::now() - start);
            // Several looks at the clock in each slice, but not thousands.
            if elapsed - before < self.slice_ms / 16.0 {
                self.budget = (self.budget * 2).min(LARGEST_BUDGET);
            } else if elapsed - before > self.slice_ms / 4.0 {
                self.budget = (self.budget / 2).max(1);
            }
            if search.has_news() {
                break;
            }
        }
        self.spent_ms += elapsed;
        self.complete = !more;
        let mut updates = vec![Update { finding: Ok(search.progress(self.spent_ms)), complete: false }];
        if !more {
            updates.push(Update { finding: Ok(search.answer()), complete: true });
        }
        updates
    }
}
