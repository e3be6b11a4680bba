//! What a search finds, in either order: counts, the reason to stop, and the path to each finding.

use super::batch::Batch;

/// The bounds at which a search stops although there are more states.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Bounds {
    /// The highest number of states on a path. Exact in breadth-first order. In depth-first order, a state that was
    /// first reached by a long path is not expanded again when a shorter one is found.
    pub depth: u32,
    /// The highest number of distinct states.
    pub states: u64,
    /// The highest number of bytes, as [`super::Progress::bytes`] counts them. Checked every few hundred states.
    pub bytes: u64,
}

impl Bounds {
    /// No bound.
    pub const NONE: Bounds = Bounds { depth: u32::MAX, states: u64::MAX, bytes: u64::MAX };
}

/// The findings after which a search stops. Both are sets of properties, one bit each.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StopWhen {
    /// It stops as soon as one of these is violated or seen.
    pub any: u64,
    /// It stops as soon as all of these are violated or seen, unless the set is empty.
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
    /// It has found what it searched for.
    Found,
    /// There are longer paths than the bound allows.
    Depth,
    /// There are more states than the bound allows.
    States,
    /// It needs more memory than the bound allows.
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
pub trait Frontier<S> {
    /// Adds the new state to which step number `ordinal` of the current state leads. Returns its depth.
    fn discover(&mut self, ordinal: u32, state: S, bytes: usize) -> u32;

    /// Ends the steps of the current state.
    fn close(&mut self);

    /// Returns the numbers of the steps to the current state, followed by `ordinal`.
    fn trail(&self, ordinal: u32) -> Vec<u32>;

    /// Returns the number of waiting states.
    fn waiting(&self) -> u64;

    /// Returns the memory that it takes, in bytes.
    fn bytes(&self) -> u64;
}

/// The findings of a search.
#[derive(Debug)]
pub struct SearchResults {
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
    /// The bounds of the search.
    pub bounds: Bounds,
    /// For each property, the number of distinct states that violate or show it.
    pub counts: Vec<u64>,
    stop_when: StopWhen,
    found: u64,
    trails: Vec<Option<Vec<u32>>>,
}

impl SearchResults {
    /// Creates the findings for this number of properties.
    pub fn new(properties: usize, bounds: Bounds, stop_when: StopWhen) -> Self {
        assert!(properties <= 64, "at most 64 properties");
        let (counts, trails) = (vec![0; properties], vec![None; properties]);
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

    /// Returns the properties that are violated or seen.
    pub fn found(&self) -> u64 {
        self.found
    }

    /// Returns the other properties.
    pub fn wanted(&self) -> u64 {
        !self.found
    }

    /// Returns the numbers of the steps to the first violation or sight of a property.
    pub fn trail(&self, property: usize) -> Option<&[u32]> {
        self.trails.get(property)?.as_deref()
    }

    /// Counts a new state with these marks.
    #[inline]
    pub fn count(&mut self, mut marks: u64) {
        while marks != 0 {
            self.counts[marks.trailing_zeros() as usize] += 1;
            marks &= marks - 1;
        }
    }

    /// Returns how many more states the bound allows.
    pub fn states_left(&self) -> u64 {
        self.bounds.states - self.unique
    }

    /// Admits a batch that was judged, step by step. A search that stops within a batch stops at the same step,
    /// whatever the size of the batch.
    pub fn admit<S, A>(&mut self, batch: &mut Batch<S, A>, frontier: &mut impl Frontier<S>) {
        let Batch { steps, candidates, ends, fresh, marks, new, discoveries, .. } = batch;
        let mut states = new.drain(..).zip(&*discoveries);
        let before = self.generated;
        self.generated += u64::from(*steps);
        let (mut fresh, mut marks) = (fresh.iter().copied(), marks.iter().copied());
        let (mut new, mut marked) = (fresh.next(), marks.next());
        for &end in &*ends {
            loop {
                let next = new.unwrap_or(end).min(marked.map_or(end, |(at, _)| at));
                if next >= end {
                    break;
                }
                let candidate = candidates[next as usize];
                let ordinal = candidate.ordinal;
                let generated = before + u64::from(candidate.before);
                let mut news = 0;
                if new == Some(next) {
                    if self.states_left() == 0 {
                        self.generated = generated;
                        self.ended = Some(StopReason::States);
                        return;
                    }
                    new = fresh.next();
                    self.unique += 1;
                    let (state, discovery) = states.next().expect("every new state within the bound");
                    news = discovery.marks;
                    self.count(news);
                    self.depth = self.depth.max(frontier.discover(ordinal, state, discovery.bytes as usize));
                }
                if let Some((_, bits)) = marked.filter(|(at, _)| *at == next) {
                    marked = marks.next();
                    news |= bits;
                }
                if news & self.wanted() != 0 {
                    self.record(news, || frontier.trail(ordinal));
                    if self.ended.is_some() {
                        self.generated = generated + 1;
                        return;
                    }
                }
            }
            frontier.close();
        }
    }

    /// Records the path to the first mark of each property in `marks`.
    #[cold]
    fn record(&mut self, marks: u64, trail: impl Fn() -> Vec<u32>) {
        let news = marks & self.wanted();
        self.found |= news;
        for (property, slot) in self.trails.iter_mut().enumerate() {
            if news >> property & 1 == 1 {
                *slot = Some(trail());
            }
        }
        if self.stop_when.is_met(self.found) {
            self.ended = Some(StopReason::Found);
        }
    }
}
