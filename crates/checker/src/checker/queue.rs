//! The FIFO queue of states that a breadth-first search has discovered but not yet expanded.

use std::collections::VecDeque;
use std::vec::IntoIter;

/// A queue of chunks. Appending a chunk copies no states, and each chunk is freed as soon as it has been consumed.
#[derive(Debug)]
pub(crate) struct StateQueue<S> {
    chunks: VecDeque<IntoIter<S>>,
    len: u64,
}

impl<S> Default for StateQueue<S> {
    fn default() -> Self {
        StateQueue { chunks: VecDeque::new(), len: 0 }
    }
}

impl<S> StateQueue<S> {
    /// Returns the number of queued states.
    pub(crate) fn waiting(&self) -> u64 {
        self.len
    }

    /// Appends `states` as one chunk.
    pub(super) fn append(&mut self, states: Vec<S>) {
        self.len += states.len() as u64;
        self.chunks.push_back(states.into_iter());
    }

    /// Moves the first `count` states to the end of `out`. Panics if there are fewer.
    pub(crate) fn move_into(&mut self, out: &mut Vec<S>, count: usize) {
        let target_len = out.len() + count;
        while out.len() < target_len {
            out.extend(self.chunks[0].by_ref().take(target_len - out.len()));
            self.chunks.pop_front_if(|chunk| chunk.len() == 0);
        }
        self.len -= count as u64;
    }
}
