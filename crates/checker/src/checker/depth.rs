//! Depth-first order: the newest state first. Only states next to a single path wait, not a whole level.

use super::batch::Batch;
use super::model::Model;
use super::results::{Frontier, SearchResults, StopReason};
use super::visited::Visited;

/// A waiting state.
#[derive(Debug)]
struct Waiting<S> {
    state: S,
    depth: u32,
    /// The number of the step that led to it.
    ordinal: u32,
}

/// The size of a [`Waiting`] without its state.
const WAITING_BYTES: u64 = 8;

/// The frontier of a depth-first search.
#[derive(Debug)]
pub struct Depth<S> {
    stack: Vec<Waiting<S>>,
    stacked_bytes: u64,
    /// The numbers of the steps to the current state.
    trail: Vec<u32>,
    /// Whether a state was left out because it is too deep.
    cut: bool,
}

impl<S> Default for Depth<S> {
    fn default() -> Self {
        Depth { stack: Vec::new(), stacked_bytes: 0, trail: Vec::new(), cut: false }
    }
}

impl<S: Clone> Depth<S> {
    /// Expands one state. Returns the number of expanded states.
    pub fn advance<M: Model<State = S>>(
        &mut self,
        model: &M,
        results: &mut SearchResults,
        visited: &mut Visited,
        batch: &mut Batch<S, M::Action>,
    ) -> u64 {
        let Some(Waiting { state, depth, ordinal }) = self.stack.pop() else {
            results.ended = Some(if self.cut { StopReason::Depth } else { StopReason::Exhausted });
            return 0;
        };
        self.stacked_bytes -= model.bytes(&state) as u64 + WAITING_BYTES;
        if depth >= results.bounds.depth {
            self.cut = true;
            return 0;
        }
        self.trail.truncate(depth as usize - 1);
        self.trail.push(ordinal);
        batch.clear();
        batch.parents.push(state);
        batch.expand(model, results.wanted());
        batch.look_up(visited);
        batch.judge(model, results.states_left());
        results.admit(batch, self);
        1
    }
}

impl<S> Frontier<S> for Depth<S> {
    #[inline]
    fn discover(&mut self, ordinal: u32, state: S, bytes: usize) -> u32 {
        let depth = self.trail.len() as u32 + 1;
        self.stack.push(Waiting { state, depth, ordinal });
        self.stacked_bytes += bytes as u64 + WAITING_BYTES;
        depth
    }

    fn close(&mut self) {}

    fn trail(&self, ordinal: u32) -> Vec<u32> {
        self.trail.iter().copied().chain([ordinal]).collect()
    }

    fn waiting(&self) -> u64 {
        self.stack.len() as u64
    }

    fn bytes(&self) -> u64 {
        self.stacked_bytes + self.trail.capacity() as u64 * 4
    }
}
