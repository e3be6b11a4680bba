//! Builds the initial state of a linearizability search from the calls (operations) on one register.
//!
//! A call is *open* if its outcome is unknown. Open calls with the same action are interchangeable, and form a *class*.

use super::super::history::{Action, Datum};
use super::super::memo::Memo;
use super::super::relevance::{ClassesByRange, Relevance};
use super::super::states::{INITIAL, States, Transition};
use super::{Call, Class, OpenCall, RegisterSearch, Returned};
use indexmap::IndexMap;
use std::sync::Arc;

impl RegisterSearch {
    /// Creates a search over `calls`, which must be in invocation order. Their value ids index into `values`.
    pub(crate) fn new(calls: &[Call], values: Arc<Vec<Datum>>) -> Self {
        // A read without a result constrains nothing.
        let known = calls.iter().filter(|call| call.returned.is_some() || !matches!(call.action, Action::Read(_)));
        let mut search = RegisterSearch {
            calls: Vec::with_capacity(calls.len()),
            next: Vec::new(),
            previous: Vec::new(),
            classes: Vec::new(),
            ranges: ClassesByRange::default(),
            writers: IndexMap::new(),
            spent_writes: 0,
            states: States::new(values, known.clone().map(|call| call.action)),
            relevance: None,
            memo: Memo::new(),
            key: Vec::new(),
            spent_words: Vec::new(),
            stack: Vec::new(),
            state: INITIAL,
            deepest: 0,
            steps: calls.len() as u64,
        };
        search.add_calls(known.copied());
        search.compute_relevance();
        search.link_calls();
        search
    }

    /// Stores the calls that returned, and groups the open ones into classes.
    fn add_calls(&mut self, calls: impl Iterator<Item = Call>) {
        let mut class_of: IndexMap<Transition, u32> = IndexMap::new();
        for Call { id, invoked, returned, action } in calls {
            let action = self.states.translate(action);
            if let Some(returned) = returned {
                self.calls.push(Returned { id, invoked, returned, action });
            } else {
                let class = *class_of.entry(action).or_insert_with(|| self.add_class(action));
                self.classes[class as usize].calls.push(OpenCall { id, invoked });
            }
        }
    }

    /// Adds an empty class of open calls, and returns its index.
    fn add_class(&mut self, action: Transition) -> u32 {
        let class = self.classes.len() as u32;
        self.classes.push(Class { action, calls: Vec::new(), spent: 0 });
        if let Transition::Write(new) | Transition::Cas { new, .. } = action {
            self.writers.entry(new).or_default().push(class);
        }
        class
    }

    /// Determines in which part of the history each state and each class matters.
    fn compute_relevance(&mut self) {
        self.relevance = Relevance::new(
            self.states.len(),
            self.calls.iter().map(|call| (call.returned, call.action)),
            self.classes.iter().map(|class| class.action),
        );

        let mut spans = Vec::with_capacity(self.classes.len());
        for class in &self.classes {
            let until = self.relevance.as_ref().map_or(u32::MAX, |relevance| relevance.matters_until(class.action));
            spans.push(class.calls[0].invoked..=until);
        }
        let last_return = self.calls.iter().map(|call| call.returned).max().unwrap_or(0);
        self.ranges = ClassesByRange::new(&spans, last_return);
    }

    /// Links all returned calls and the sentinel into a ring.
    fn link_calls(&mut self) {
        let sentinel = self.sentinel();
        self.next = (1..=sentinel).chain([0]).collect();
        self.previous = std::iter::once(sentinel).chain(0..sentinel).collect();
    }
}
