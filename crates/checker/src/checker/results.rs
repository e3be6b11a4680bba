//! The bookkeeping that breadth-first and depth-first search share: state counts, stop conditions and paths to
//! findings.
//!
//! A property is *found* when an `Always` property is violated or a `Sometimes` property is satisfied. The *marks* of a
//! state or step are a bit mask of the properties found there. A step's *ordinal* is its index among the steps of its
//! state, and a *trail* is a path written as ordinals.

use super::batch::{Batch, Discovery};

/// Resource limits that stop a search before it has explored every state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bounds {
    /// The maximum number of states on a path. Exact in breadth-first order. In depth-first order, a state that was
    /// first reached by a long path is not expanded again when a shorter one is found.
    pub depth: u32,
    /// The maximum number of distinct states.
    pub states: u64,
    /// The maximum memory usage, as counted by [`super::Progress::bytes`]. Checked every few hundred states.
    pub bytes: u64,
}

impl Bounds {
    /// Bounds that never stop a search.
    pub const NONE: Bounds = Bounds { depth: u32::MAX, states: u64::MAX, bytes: u64::MAX };
}

/// The findings that stop a search. Both fields are bit masks of properties.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StopWhen {
    /// Stop as soon as one of these properties is found.
    pub any: u64,
    /// Stop as soon as all of these properties are found. Ignored if it is 0.
    pub all: u64,
}

impl StopWhen {
    fn is_met(self, found: u64) -> bool {
        found & self.any != 0 || (self.all != 0 && found & self.all == self.all)
    }
}

/// Why a search has stopped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StopReason {
    /// Every state was expanded.
    Exhausted,
    /// The [`StopWhen`] condition was met.
    Found,
    /// There are longer paths than the bound allows.
    Depth,
    /// There are more states than the bound allows.
    States,
    /// The search needs more memory than the bound allows.
    Bytes,
}

impl StopReason {
    /// Names the bound that was reached.
    pub fn bound(self) -> &'static str {
        match self {
            StopReason::Depth => "the bound on depth",
            StopReason::States => "the bound on states",
            StopReason::Bytes => "the bound on memory",
            StopReason::Exhausted | StopReason::Found => "no bound",
        }
    }
}

/// The discovered states that wait to be expanded, in the order of the search.
pub(super) trait Frontier<S> {
    /// Adds a new state, reached from the current state by the step `ordinal`. Returns the new state's depth.
    fn discover(&mut self, ordinal: u32, state: S, bytes: usize) -> u32;

    /// Marks the current state as fully expanded.
    fn finish_parent(&mut self);

    /// Returns the trail to the current state, followed by `ordinal`.
    fn trail(&self, ordinal: u32) -> Vec<u32>;

    /// Returns the number of waiting states.
    fn waiting(&self) -> u64;

    /// Returns the memory usage in bytes.
    fn bytes(&self) -> u64;
}

/// The counters and findings of a search so far.
#[derive(Debug)]
pub(super) struct SearchResults {
    /// See [`super::Progress::generated`].
    pub generated: u64,
    /// The number of distinct states.
    pub unique: u64,
    /// See [`super::Progress::depth`].
    pub depth: u32,
    /// In breadth-first order: the number of distinct states at each depth that is complete.
    pub levels: Vec<u64>,
    /// Why the search has stopped, if it has.
    pub ended: Option<StopReason>,
    pub bounds: Bounds,
    /// For each property, the number of distinct states in which it was found.
    pub counts: Vec<u64>,
    stop_when: StopWhen,
    found: u64,
    trails: Vec<Option<Vec<u32>>>,
}

impl SearchResults {
    /// Creates empty results for a model with the given number of properties.
    pub(super) fn new(properties: usize, bounds: Bounds, stop_when: StopWhen) -> Self {
        assert!(properties <= 64, "at most 64 properties");
        let counts = vec![0; properties];
        let trails = vec![None; properties];
        SearchResults {
            generated: 0,
            unique: 0,
            depth: 0,
            levels: Vec::new(),
            ended: None,
            bounds,
            counts,
            stop_when,
            found: 0,
            trails,
        }
    }

    /// Returns the bit mask of the properties found so far.
    pub(super) fn found(&self) -> u64 {
        self.found
    }

    /// Returns the bit mask of the properties not yet found.
    pub(super) fn not_yet_found(&self) -> u64 {
        !self.found
    }

    /// Returns the trail to the state or step where `property` was first found.
    pub(super) fn trail(&self, property: usize) -> Option<&[u32]> {
        self.trails.get(property)?.as_deref()
    }

    /// Increments the count of each property in the `marks` of a new state.
    #[inline]
    pub(super) fn count(&mut self, mut marks: u64) {
        while marks != 0 {
            self.counts[marks.trailing_zeros() as usize] += 1;
            // Clear the lowest set bit.
            marks &= marks - 1;
        }
    }

    /// Returns how many more states the bound allows.
    pub(super) fn states_left(&self) -> u64 {
        self.bounds.states - self.unique
    }

    /// Merges a checked batch into the results, and moves its new states to `frontier`. Steps are processed in order,
    /// so the step at which a search stops does not depend on the batch size.
    pub(super) fn merge_batch<S, A>(&mut self, batch: &mut Batch<S, A>, frontier: &mut impl Frontier<S>) {
        let generated_before_batch = self.generated;
        let mut new_states = batch.new_states.drain(..).zip(&batch.discoveries);
        // Both lists are sorted by candidate index, so they are consumed as the loop reaches their items.
        let mut new_candidates = batch.new_candidates.iter().copied().peekable();
        let mut marked_steps = batch.marked_steps.iter().peekable();

        let mut parent_start = 0;
        for &parent_end in &batch.parent_ends {
            for index in parent_start..parent_end {
                let candidate = batch.candidates[index as usize];
                self.generated = generated_before_batch + u64::from(candidate.steps_before);

                let mut marks = marked_steps.next_if(|step| step.candidate == index).map_or(0, |step| step.marks);
                if new_candidates.next_if_eq(&index).is_some() {
                    if self.states_left() == 0 {
                        self.ended = Some(StopReason::States);
                        return;
                    }
                    let (state, discovery) = new_states.next().expect("every new state within the bound");
                    self.add_state(state, discovery, frontier);
                    marks |= discovery.marks;
                }
                self.generated += 1;

                if marks & self.not_yet_found() != 0 {
                    self.record(marks, || frontier.trail(candidate.ordinal));
                    if self.ended.is_some() {
                        return;
                    }
                }
            }
            frontier.finish_parent();
            parent_start = parent_end;
        }
        self.generated = generated_before_batch + u64::from(batch.step_count);
    }

    /// Counts a new state, and moves it to `frontier`.
    #[inline]
    fn add_state<S>(&mut self, state: S, discovery: &Discovery, frontier: &mut impl Frontier<S>) {
        self.unique += 1;
        self.count(discovery.marks);
        let depth = frontier.discover(discovery.ordinal, state, discovery.bytes as usize);
        self.depth = self.depth.max(depth);
    }

    /// Stores the trail for each property in `marks` that is found for the first time, and checks the stop condition.
    #[cold]
    fn record(&mut self, marks: u64, trail: impl Fn() -> Vec<u32>) {
        let newly_found = marks & self.not_yet_found();
        self.found |= newly_found;
        for (property, slot) in self.trails.iter_mut().enumerate() {
            if (newly_found >> property) & 1 == 1 {
                *slot = Some(trail());
            }
        }
        if self.stop_when.is_met(self.found) {
            self.ended = Some(StopReason::Found);
        }
    }
}
