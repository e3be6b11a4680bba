//! An exhaustive search of a model's states. It runs incrementally, so that the caller can show progress or cancel.
//!
//! To *expand* a state is to generate its successors. A property is *found* when an `Always` property is violated or a
//! `Sometimes` property is satisfied.

use super::batch::Batch;
use super::breadth::BreadthFirstFrontier;
use super::depth::DepthFirstFrontier;
use super::model::{Model, Path, PropertyKind};
use super::replay::replay;
use super::results::{Bounds, Frontier, SearchResults, StopReason, StopWhen};
use super::visited::Visited;

/// The number of states to expand between checks of the memory bound.
const MEMORY_CHECK_INTERVAL: u64 = 256;

/// The order in which states are expanded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Order {
    /// Breadth first: level by level, so that the first path to a state is a shortest one.
    Breadth,
    /// Depth first: the newest state first. It needs less memory, but paths are not the shortest.
    Depth,
}

/// The progress of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    /// The number of states generated, including duplicates: the initial states plus one per step.
    pub generated: u64,
    /// The number of distinct states.
    pub unique: u64,
    /// The number of states on the longest path so far, including both ends. In breadth-first order, only shortest
    /// paths count.
    pub depth: u32,
    /// The number of states that wait to be expanded.
    pub waiting: u64,
    /// The memory of visited and waiting states, in bytes.
    pub bytes: u64,
    /// Why the search has stopped, if it has.
    pub ended: Option<StopReason>,
}

enum AnyFrontier<S> {
    Breadth(BreadthFirstFrontier<S>),
    Depth(DepthFirstFrontier<S>),
}

impl<S> AnyFrontier<S> {
    fn get(&self) -> &dyn Frontier<S> {
        match self {
            AnyFrontier::Breadth(breadth) => breadth,
            AnyFrontier::Depth(depth) => depth,
        }
    }
}

/// A resumable search. [`Search::run`] advances it, and the results so far can be read at any time.
pub struct Search<M: Model> {
    model: M,
    results: SearchResults,
    visited: Visited,
    batch: Batch<M::State, M::Action>,
    frontier: AnyFrontier<M::State>,
}

impl<M: Model> Search<M> {
    /// Creates a search that stops at the first counterexample to an [`PropertyKind::Always`] property.
    pub fn new(model: M, order: Order, bounds: Bounds) -> Self {
        let properties = model.properties();
        let always = properties.iter().enumerate().filter(|(_, property)| property.kind == PropertyKind::Always);
        let any = always.fold(0, |mask, (index, _)| mask | (1 << index));
        Self::until(model, order, bounds, StopWhen { any, all: 0 })
    }

    /// Creates a search with a custom stop condition.
    pub fn until(model: M, order: Order, bounds: Bounds, stop_when: StopWhen) -> Self {
        let mut results = SearchResults::new(model.properties().len(), bounds, stop_when);
        let mut visited = Visited::default();
        let mut batch = Batch::default();
        batch.add_initial_states(&model);
        batch.look_up(&mut visited);
        batch.build_and_check(&model, results.states_left());
        let frontier = match order {
            Order::Breadth => {
                let mut breadth = BreadthFirstFrontier::default();
                results.merge_batch(&mut batch, &mut breadth);
                breadth.advance_level(&mut results);
                AnyFrontier::Breadth(breadth)
            }
            Order::Depth => {
                let mut depth = DepthFirstFrontier::default();
                results.merge_batch(&mut batch, &mut depth);
                AnyFrontier::Depth(depth)
            }
        };
        Search { model, results, visited, batch, frontier }
    }

    /// Expands up to `budget` more states.
    pub fn run(&mut self, budget: u64) -> Progress {
        let mut remaining = budget;
        while remaining > 0 && self.results.ended.is_none() {
            remaining -= self.expand_until_memory_check(remaining);
            self.check_memory();
        }
        self.progress()
    }

    /// Expands up to `budget` more states, using several threads for the large levels of a breadth-first search.
    /// Counts, findings and paths equal those of [`Search::run`], but the memory bound may stop the search slightly
    /// earlier or later.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn run_on(&mut self, threads: usize, budget: u64) -> Progress
    where
        M: Send + Sync,
        M::State: Send,
        M::Action: Send,
    {
        self.run_watched(threads, budget, &|_| ())
    }

    /// Runs like [`Search::run_on`], and periodically reports the progress to `watch`.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn run_watched(&mut self, threads: usize, budget: u64, watch: &(dyn Fn(Progress) + Sync)) -> Progress
    where
        M: Send + Sync,
        M::State: Send,
        M::Action: Send,
    {
        let threads = threads.min(super::threads::MAX_THREADS);
        let pool = rayon::ThreadPoolBuilder::new().num_threads(threads).build().expect("the system can start threads");
        let mut remaining = budget;
        pool.install(|| {
            let mut workers = super::threads::WorkerPool::new(rayon::current_num_threads());
            while remaining > 0 && self.results.ended.is_none() {
                let Search { model, results, visited, frontier, .. } = self;
                let expanded_in_parallel = match frontier {
                    AnyFrontier::Breadth(breadth) => workers.run_round(model, results, visited, breadth, remaining),
                    AnyFrontier::Depth(_) => None,
                };
                if let Some(expanded) = expanded_in_parallel {
                    remaining -= expanded;
                } else {
                    let sequential_budget = remaining.min(MEMORY_CHECK_INTERVAL);
                    self.run(sequential_budget);
                    remaining -= sequential_budget;
                }
                self.check_memory();
                watch(self.progress());
            }
        });
        self.progress()
    }

    /// Expands up to `budget` states, but stops when the next memory check is due. Returns how many it expanded.
    fn expand_until_memory_check(&mut self, budget: u64) -> u64 {
        let Search { model, results, visited, batch, frontier } = self;
        let mut expanded = 0;
        while expanded < budget.min(MEMORY_CHECK_INTERVAL) && results.ended.is_none() {
            expanded += match frontier {
                AnyFrontier::Breadth(breadth) => breadth.advance(model, results, visited, batch, budget - expanded),
                AnyFrontier::Depth(depth) => depth.advance(model, results, visited, batch),
            };
        }
        expanded
    }

    fn check_memory(&mut self) {
        if self.visited.bytes() + self.frontier.get().bytes() > self.results.bounds.bytes {
            self.results.ended.get_or_insert(StopReason::Bytes);
        }
    }

    /// Returns the current counters, and the reason for stopping if the search has ended.
    pub fn progress(&self) -> Progress {
        let SearchResults { generated, unique, depth, ended, .. } = self.results;
        let bytes = self.visited.bytes() + self.frontier.get().bytes();
        Progress { generated, unique, depth, waiting: self.frontier.get().waiting(), bytes, ended }
    }

    /// Returns the number of distinct states in each complete level. Empty for a depth-first search.
    pub fn levels(&self) -> &[u64] {
        &self.results.levels
    }

    /// Returns the model that is being searched.
    pub fn model(&self) -> &M {
        &self.model
    }

    /// Returns the index of the first property that has a counterexample.
    pub fn broken(&self) -> Option<usize> {
        let properties = self.model.properties();
        (0..properties.len()).find(|index| properties[*index].kind == PropertyKind::Always && self.found(*index))
    }

    /// Returns whether `property` has been violated (for `Always`) or satisfied (for `Sometimes`).
    pub fn found(&self, property: usize) -> bool {
        (self.results.found() >> property) & 1 == 1
    }

    /// Returns, for each property, the number of distinct states in which it was found.
    pub fn counts(&self) -> &[u64] {
        &self.results.counts
    }

    /// Returns the step indices that lead to where `property` was first found, as input for `replay`. The first index
    /// selects an initial state.
    pub fn trail(&self, property: usize) -> Option<&[u32]> {
        self.results.trail(property)
    }

    /// Returns the path to where `property` was first found. In breadth-first order, it is a shortest path.
    pub fn path(&self, property: usize) -> Option<Path<M>> {
        let trail = self.trail(property)?;
        Some(replay(&self.model, trail).expect("a model whose steps depend on the state alone"))
    }
}
