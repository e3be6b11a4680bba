//! A queue of states that wait to be expanded.

use std::collections::VecDeque;
use std::vec::IntoIter;

/// The queue. It keeps the states in the lists in which they were appended, and frees their memory list by list.
#[derive(Debug)]
pub struct StateQueue<S> {
    lists: VecDeque<IntoIter<S>>,
    len: u64,
}

impl<S> Default for StateQueue<S> {
    fn default() -> Self {
        StateQueue { lists: VecDeque::new(), len: 0 }
    }
}

impl<S> StateQueue<S> {
    /// Returns the number of states.
    pub fn waiting(&self) -> u64 {
        self.len
    }

    /// Appends states.
    pub fn append(&mut self, states: Vec<S>) {
        self.len += states.len() as u64;
        self.lists.push_back(states.into_iter());
    }

    /// Moves the first `count` states to the end of `out`. Panics if there are fewer.
    pub fn move_into(&mut self, out: &mut Vec<S>, count: usize) {
        let full = out.len() + count;
        while out.len() < full {
            out.extend(self.lists[0].by_ref().take(full - out.len()));
            self.lists.pop_front_if(|list| list.len() == 0);
        }
        self.len -= count as u64;
    }
}
