//! A search through all states of a model, in slices.

use super::batch::Batch;
use super::breadth::Breadth;
use super::depth::Depth;
use super::model::{Model, Path, PropertyKind};
use super::replay::replay;
use super::results::{Bounds, Frontier, SearchResults, StopReason, StopWhen};
use super::visited::Visited;

/// The number of expanded states between two checks of the memory.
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
    /// The number of initial states and of steps from expanded states.
    pub generated: u64,
    /// The number of distinct states.
    pub unique: u64,
    /// The highest number of states on a path, the first and the last one included. In breadth-first order, on a
    /// shortest path.
    pub depth: u32,
    /// The number of states that wait to be expanded.
    pub waiting: u64,
    /// The memory of visited and waiting states, in bytes.
    pub bytes: u64,
    /// Why the search has stopped, if it has.
    pub ended: Option<StopReason>,
}

enum AnyFrontier<S> {
    Breadth(Breadth<S>),
    Depth(Depth<S>),
}

impl<S> AnyFrontier<S> {
    fn get(&self) -> &dyn Frontier<S> {
        match self {
            AnyFrontier::Breadth(breadth) => breadth,
            AnyFrontier::Depth(depth) => depth,
        }
    }
}

/// A search. [`Search::run`] continues it; all results are available at any time.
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
        let any = always.fold(0, |any, (index, _)| any | 1 << index);
        Self::until(model, order, bounds, StopWhen { any, all: 0 })
    }

    /// Creates a search that stops at other findings.
    pub fn until(model: M, order: Order, bounds: Bounds, stop_when: StopWhen) -> Self {
        let mut results = SearchResults::new(model.properties().len(), bounds, stop_when);
        let (mut visited, mut batch) = (Visited::default(), Batch::default());
        batch.begin(&model);
        batch.look_up(&mut visited);
        batch.judge(&model, results.states_left());
        let frontier = match order {
            Order::Breadth => {
                let mut breadth = Breadth::default();
                results.admit(&mut batch, &mut breadth);
                breadth.enter(&mut results);
                AnyFrontier::Breadth(breadth)
            }
            Order::Depth => {
                let mut depth = Depth::default();
                results.admit(&mut batch, &mut depth);
                AnyFrontier::Depth(depth)
            }
        };
        Search { model, results, visited, batch, frontier }
    }

    /// Expands up to `budget` more states.
    pub fn run(&mut self, budget: u64) -> Progress {
        let mut left = budget;
        while left > 0 && self.results.ended.is_none() {
            let Search { model, results, visited, batch, frontier, .. } = self;
            let before = left;
            while left > 0 && before - left < MEMORY_CHECK_INTERVAL && results.ended.is_none() {
                left -= match frontier {
                    AnyFrontier::Breadth(breadth) => breadth.advance(model, results, visited, batch, left),
                    AnyFrontier::Depth(depth) => depth.advance(model, results, visited, batch),
                };
            }
            self.check_memory();
        }
        self.progress()
    }

    /// Does the same as [`Search::run`], on several threads where that helps: in breadth-first order, on large levels.
    /// Counts, findings and paths are those of one thread, but a bound on memory may stop the search a little earlier
    /// or later.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn run_on(&mut self, threads: usize, budget: u64) -> Progress
    where
        M: Send + Sync,
        M::State: Send,
        M::Action: Send,
    {
        self.run_watched(threads, budget, &|_| ())
    }

    /// Does the same as [`Search::run_on`], and passes the progress to `watch` after each slice of the work.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn run_watched(&mut self, threads: usize, budget: u64, watch: &(dyn Fn(Progress) + Sync)) -> Progress
    where
        M: Send + Sync,
        M::State: Send,
        M::Action: Send,
    {
        let threads = threads.min(super::threads::MOST);
        let pool = rayon::ThreadPoolBuilder::new().num_threads(threads).build().expect("the system can start threads");
        let mut left = budget;
        pool.install(|| {
            let mut workers = super::threads::WorkerPool::new(rayon::current_num_threads());
            while left > 0 && self.results.ended.is_none() {
                let Search { model, results, visited, frontier, .. } = self;
                let shared = match frontier {
                    AnyFrontier::Breadth(breadth) => workers.round(model, results, visited, breadth, left),
                    AnyFrontier::Depth(_) => None,
                };
                left -= shared.unwrap_or_else(|| {
                    let slice = left.min(MEMORY_CHECK_INTERVAL);
                    self.run(slice);
                    slice
                });
                self.check_memory();
                watch(self.progress());
            }
        });
        self.progress()
    }

    fn check_memory(&mut self) {
        if self.visited.bytes() + self.frontier.get().bytes() > self.results.bounds.bytes {
            self.results.ended.get_or_insert(StopReason::Bytes);
        }
    }

    /// Returns the progress.
    pub fn progress(&self) -> Progress {
        let SearchResults { generated, unique, depth, ended, .. } = self.results;
        let bytes = self.visited.bytes() + self.frontier.get().bytes();
        Progress { generated, unique, depth, waiting: self.frontier.get().waiting(), bytes, ended }
    }

    /// Returns the number of distinct states at each depth that is complete. Only a breadth-first search knows it.
    pub fn levels(&self) -> &[u64] {
        &self.results.levels
    }

    /// Returns the model.
    pub fn model(&self) -> &M {
        &self.model
    }

    /// Returns the first property for which there is a counterexample.
    pub fn broken(&self) -> Option<usize> {
        let properties = self.model.properties();
        (0..properties.len()).find(|index| properties[*index].kind == PropertyKind::Always && self.found(*index))
    }

    /// Returns whether `property` is violated or seen.
    pub fn found(&self, property: usize) -> bool {
        self.results.found() >> property & 1 == 1
    }

    /// Returns, for each property, the number of distinct states that violate or show it.
    pub fn counts(&self) -> &[u64] {
        &self.results.counts
    }

    /// Returns the numbers of the steps to the first violation or sight of `property`, for [`replay`]. The first number
    /// chooses among the initial states.
    pub fn trail(&self, property: usize) -> Option<&[u32]> {
        self.results.trail(property)
    }

    /// Returns the path to the first violation or sight of `property`. In breadth-first order there is no shorter one.
    pub fn path(&self, property: usize) -> Option<Path<M>> {
        let trail = self.trail(property)?;
        Some(replay(&self.model, trail).expect("a model whose steps depend on the state alone"))
    }
}
