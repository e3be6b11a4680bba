//! The frontier of a depth-first search: a stack of states that have been discovered but not yet expanded.
//!
//! It holds only the successors along one path, whereas a breadth-first search holds a whole level.

use super::batch::Batch;
use super::model::Model;
use super::results::{Frontier, SearchResults, StopReason};
use super::visited::Visited;

/// A state that waits to be expanded.
#[derive(Debug)]
struct StackEntry<S> {
    state: S,
    depth: u32,
    /// The index of the step that led to this state, among the steps of its parent.
    ordinal: u32,
}

/// The size of a [`StackEntry`] without its state.
const ENTRY_OVERHEAD_BYTES: u64 = 8;

/// The frontier of a depth-first search.
#[derive(Debug)]
pub(crate) struct DepthFirstFrontier<S> {
    stack: Vec<StackEntry<S>>,
    stacked_bytes: u64,
    /// The path to the state that is being expanded, as the ordinal of each step.
    trail: Vec<u32>,
    /// Whether a state was skipped because of the bound on depth.
    hit_depth_bound: bool,
}

impl<S> Default for DepthFirstFrontier<S> {
    fn default() -> Self {
        DepthFirstFrontier { stack: Vec::new(), stacked_bytes: 0, trail: Vec::new(), hit_depth_bound: false }
    }
}

impl<S: Clone> DepthFirstFrontier<S> {
    /// Expands the state on top of the stack and returns 1. Returns 0 if that state is too deep or the stack is empty.
    pub(super) fn advance<M: Model<State = S>>(
        &mut self,
        model: &M,
        results: &mut SearchResults,
        visited: &mut Visited,
        batch: &mut Batch<S, M::Action>,
    ) -> u64 {
        let Some(StackEntry { state, depth, ordinal }) = self.stack.pop() else {
            results.ended = Some(if self.hit_depth_bound { StopReason::Depth } else { StopReason::Exhausted });
            return 0;
        };
        self.stacked_bytes -= model.bytes(&state) as u64 + ENTRY_OVERHEAD_BYTES;
        if depth >= results.bounds.depth {
            self.hit_depth_bound = true;
            return 0;
        }
        self.trail.truncate(depth as usize - 1);
        self.trail.push(ordinal);
        batch.clear();
        batch.parents.push(state);
        batch.expand(model, results.not_yet_found());
        batch.look_up(visited);
        batch.build_and_check(model, results.states_left());
        results.merge_batch(batch, self);
        1
    }
}

impl<S> Frontier<S> for DepthFirstFrontier<S> {
    #[inline]
    fn discover(&mut self, ordinal: u32, state: S, bytes: usize) -> u32 {
        let depth = self.trail.len() as u32 + 1;
        self.stack.push(StackEntry { state, depth, ordinal });
        self.stacked_bytes += bytes as u64 + ENTRY_OVERHEAD_BYTES;
        depth
    }

    fn finish_parent(&mut self) {}

    fn trail(&self, ordinal: u32) -> Vec<u32> {
        self.trail.iter().copied().chain([ordinal]).collect()
    }

    fn waiting(&self) -> u64 {
        self.stack.len() as u64
    }

    fn bytes(&self) -> u64 {
        self.stacked_bytes + self.trail.capacity() as u64 * size_of::<u32>() as u64
    }
}
