//! The frontier of a breadth-first state-space search. It expands states level by level, in batches, so the first path
//! that it finds to a state is a shortest one.
//!
//! A state's or step's *marks* are a bit mask of the properties that it violates (or satisfies, for reachability
//! properties). A step's *ordinal* is its index among the steps of its state, and a *trail* is a path written as
//! ordinals. A batch's *candidates* are the steps that may lead to new states.

use super::batch::{Batch, Candidate};
use super::lineage::Lineage;
use super::model::Model;
use super::queue::StateQueue;
use super::results::{Frontier, SearchResults, StopReason};
use super::visited::Visited;

/// The target size of a batch: large enough for its table lookups to overlap, and small enough for the CPU cache.
const BATCH_BYTES: u64 = 1 << 16;

/// The states that wait to be expanded, and the paths to them.
#[derive(Debug)]
pub(crate) struct BreadthFirstFrontier<S> {
    queue: StateQueue<S>,
    queued_bytes: u64,
    /// The parent of every discovered state, from which paths are reconstructed.
    lineage: Lineage,
    /// The number of waiting states of the current level. The rest of the queue is the next level.
    remaining_in_level: u64,
    /// The depth of the current level.
    depth: u32,
}

impl<S> Default for BreadthFirstFrontier<S> {
    fn default() -> Self {
        BreadthFirstFrontier {
            queue: StateQueue::default(),
            queued_bytes: 0,
            lineage: Lineage::default(),
            remaining_in_level: 0,
            depth: 0,
        }
    }
}

impl<S: Clone> BreadthFirstFrontier<S> {
    /// Returns the number of waiting states of the current level.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn remaining_in_level(&self) -> u64 {
        self.remaining_in_level
    }

    /// Estimates how many states to expand so that their successors take `bytes` of memory. `generated` is the number
    /// of steps that the search has generated so far.
    pub(crate) fn batch_size_for(&self, generated: u64, bytes: u64) -> u64 {
        let expanded_states = self.lineage.parent().max(1);
        let steps_per_state = generated / expanded_states + 1;
        let bytes_per_state = self.queued_bytes / self.queue.waiting().max(1);
        let bytes_per_step = bytes_per_state + size_of::<Candidate>() as u64;
        (bytes / bytes_per_step / steps_per_state).max(1)
    }

    /// Expands one batch of at most `budget` states. Returns how many it expanded.
    pub(super) fn advance<M: Model<State = S>>(
        &mut self,
        model: &M,
        results: &mut SearchResults,
        visited: &mut Visited,
        batch: &mut Batch<S, M::Action>,
        budget: u64,
    ) -> u64 {
        let count = self.batch_size_for(results.generated, BATCH_BYTES).min(budget).min(self.remaining_in_level);
        self.fill(model, batch, count);
        batch.expand(model, results.not_yet_found());
        batch.look_up(visited);
        batch.build_and_check(model, results.states_left());
        self.merge_batch(results, batch);
        self.advance_level(results);
        count
    }

    /// Clears a batch, and moves the next `count` states of the level into it.
    pub(super) fn fill<M: Model<State = S>>(&mut self, model: &M, batch: &mut Batch<S, M::Action>, count: u64) {
        batch.clear();
        self.queue.move_into(&mut batch.parents, count as usize);
        self.queued_bytes -= batch.parents.iter().map(|state| model.bytes(state) as u64).sum::<u64>();
        self.remaining_in_level -= count;
    }

    /// Adds the new states of a checked batch to `results` and to the queue.
    pub(crate) fn merge_batch<A>(&mut self, results: &mut SearchResults, batch: &mut Batch<S, A>) {
        let has_new_marks = batch.discoveries.iter().any(|discovery| discovery.marks & results.not_yet_found() != 0);
        let has_finding = has_new_marks || !batch.marked_steps.is_empty();
        let exceeds_state_limit = batch.new_candidates.len() as u64 > results.states_left();
        if has_finding || exceeds_state_limit {
            // The search may stop within this batch, so merge it step by step.
            return results.merge_batch(batch, self);
        }

        results.generated += u64::from(batch.step_count);
        results.unique += batch.new_states.len() as u64;
        if !batch.new_states.is_empty() {
            results.depth = self.depth + 1;
        }
        let mut next_discovery = 0;
        // Record the new states parent by parent.
        for parent_end in &batch.parent_ends {
            while batch.new_candidates.get(next_discovery).is_some_and(|candidate| candidate < parent_end) {
                let discovery = batch.discoveries[next_discovery];
                results.count(discovery.marks);
                self.lineage.push(discovery.ordinal);
                self.queued_bytes += u64::from(discovery.bytes);
                next_discovery += 1;
            }
            self.lineage.finish_parent();
        }
        self.queue.append(std::mem::take(&mut batch.new_states));
    }

    /// Goes to the next level if the current one is done. The search stops if there is none or if it is too deep.
    pub(crate) fn advance_level(&mut self, results: &mut SearchResults) {
        if self.remaining_in_level > 0 || results.ended.is_some() {
            return;
        }
        if self.queue.waiting() == 0 {
            results.ended = Some(StopReason::Exhausted);
        } else if results.depth >= results.bounds.depth {
            results.ended = Some(StopReason::Depth);
        } else {
            self.remaining_in_level = self.queue.waiting();
            self.depth = results.depth;
            results.levels.push(self.remaining_in_level);
        }
    }
}

impl<S> Frontier<S> for BreadthFirstFrontier<S> {
    fn discover(&mut self, ordinal: u32, state: S, bytes: usize) -> u32 {
        self.lineage.push(ordinal);
        self.queue.append(vec![state]);
        self.queued_bytes += bytes as u64;
        self.depth + 1
    }

    fn finish_parent(&mut self) {
        self.lineage.finish_parent();
    }

    fn trail(&self, ordinal: u32) -> Vec<u32> {
        let mut trail = self.lineage.trail(self.lineage.parent());
        trail.push(ordinal);
        trail
    }

    fn waiting(&self) -> u64 {
        self.lineage.unexpanded_count()
    }

    fn bytes(&self) -> u64 {
        self.queued_bytes + self.lineage.bytes()
    }
}
