//! Judges a history in two parts: the verdict, in slices, and then its explanation.

use super::history::History;
use super::register::{ExplanationBudget, FIRST_WRITE, RegisterHistory};
use super::search::{Found, RegisterSearch};
use super::{Conflict, Verdict, Witness, conventions, sources, why};
use std::borrow::Borrow;

/// One search for an explanation may take this many times the steps in which the verdict was found, and at least
/// `ATTEMPT_STEPS`.
const ATTEMPT_FACTOR: u64 = 4;
const ATTEMPT_STEPS: u64 = 1_000_000;
/// All searches for an explanation may take the steps of this many attempts, and at most `EXPLANATION_STEPS`.
const ATTEMPTS: u64 = 20;
const EXPLANATION_STEPS: u64 = 200_000_000;

/// How far a [`Judge`] has come.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Progress {
    /// The number of operations in the history.
    pub operations: u32,
    /// The number of operations that the search has got past.
    pub passed: u32,
    /// The steps so far.
    pub steps: u64,
    /// The steps after which the search is inconclusive.
    pub most_steps: u64,
}

/// A register without a linearization. Before the position `from` it has one, and at `hint` it probably has none.
#[derive(Clone, Copy)]
struct Refuted {
    key: usize,
    from: u32,
    hint: u32,
}

/// The search for the verdict on a history, which it owns or borrows.
pub struct Judge<H> {
    history: H,
    /// The operations on each register.
    members: Vec<Vec<u32>>,
    /// The registers without a linearization so far. The last one is searched next.
    waiting: Vec<usize>,
    search: Option<RegisterSearch>,
    orders: Vec<Vec<u32>>,
    refuted: Option<Refuted>,
    progress: Progress,
}

impl<H: Borrow<History>> Judge<H> {
    /// Prepares a search of at most `steps` steps. A stale read is found at once.
    pub fn new(history: H, steps: u64) -> Self {
        let History { operations, keys, .. } = history.borrow();
        let mut members = vec![Vec::new(); keys.len()];
        for (id, operation) in (0..).zip(operations) {
            members[operation.key as usize].push(id);
        }
        // Small registers first, so that a hard one leaves only harder ones unsettled.
        let mut waiting: Vec<usize> = (0..keys.len()).collect();
        waiting.sort_by_key(|key| std::cmp::Reverse((members[*key].len(), *key)));
        let progress = Progress { operations: operations.len() as u32, most_steps: steps, ..Progress::default() };
        let mut judge = Judge { history, members, waiting, search: None, orders: Vec::new(), refuted: None, progress };
        let stale = |key| Some(Refuted { key, from: 0, hint: judge.register(key, u32::MAX).stale_read()?.returned });
        judge.refuted = (0..judge.members.len()).filter_map(stale).min_by_key(|refuted| refuted.hint);
        judge
    }

    /// Returns the history.
    pub fn history(&self) -> &History {
        self.history.borrow()
    }

    /// Searches for about `steps` more steps. Returns whether there is more to do before the verdict is known.
    pub fn run(&mut self, steps: u64) -> bool {
        let mut slice = steps.max(1).min(self.progress.most_steps - self.progress.steps);
        while let (Some(&key), None, 1..) = (self.waiting.last(), self.refuted, slice) {
            let mut search = self.search.take().unwrap_or_else(|| {
                RegisterSearch::new(&self.register(key, u32::MAX).calls(&[]), self.history().values.clone())
            });
            let before = slice;
            match search.run(&mut slice) {
                Found::Order(mut order) => {
                    order.retain(|id| *id != FIRST_WRITE);
                    self.orders.push(order);
                    self.progress.passed += self.members[key].len() as u32;
                    self.waiting.pop();
                }
                Found::Nothing { from, hint } => self.refuted = Some(Refuted { key, from, hint }),
                Found::Unsettled => self.search = Some(search),
            }
            self.progress.steps += before - slice;
        }
        self.linearizable().is_none() && self.progress.steps < self.progress.most_steps
    }

    /// Returns how far the search has come.
    pub fn progress(&self) -> Progress {
        let within = self.search.as_ref().zip(self.waiting.last()).map_or(0, |(search, key)| {
            let invoked = |id: &u32| self.history().operations[*id as usize].invoked;
            self.members[*key].partition_point(|id| invoked(id) < search.deepest())
        });
        Progress { passed: self.progress.passed + within as u32, ..self.progress }
    }

    /// Returns whether the history is linearizable, or `None` if that is not known.
    pub fn linearizable(&self) -> Option<bool> {
        if self.refuted.is_some() { Some(false) } else { self.waiting.is_empty().then_some(true) }
    }

    /// Returns the verdict with its witness. For a conflict, this takes further searches.
    pub fn explain(&self) -> Verdict {
        let witness = match (self.refuted, self.waiting.last()) {
            (Some(refuted), _) => Witness::Conflict(self.conflict(refuted)),
            (None, None) => Witness::Linearization(self.merged_orders()),
            (None, Some(&key)) => {
                Witness::Unsettled { unsettled: why::unsettled(self.history(), key, self.progress.steps) }
            }
        };
        Verdict { linearizable: self.linearizable(), operations: self.progress.operations, witness }
    }

    /// Returns the operations on the register of `conflict` in an order that explains all of them but the last one. The
    /// order is empty if the search for it takes too long.
    pub fn best_order(&self, conflict: &Conflict) -> Vec<u32> {
        let Some((part, last)) = self.prefix(conflict) else { return Vec::new() };
        let before = RegisterHistory { until: part.until - 1, ..part };
        let Found::Order(mut order) = before.search(&[], &mut self.explanation_budget()) else { return Vec::new() };
        order.retain(|id| *id != last && *id != FIRST_WRITE);
        order.push(last);
        order
    }

    /// Returns the operations of `conflict` without those that are pending at the end of its prefix.
    #[doc(hidden)]
    pub fn completed(&self, conflict: &Conflict) -> Vec<u32> {
        let Some((part, _)) = self.prefix(conflict) else { return Vec::new() };
        conflict.operations.iter().copied().filter(|id| part.ends_at(*id).is_some()).collect()
    }

    /// Returns the register of `conflict` up to the end of its prefix, and the operation that completes there.
    fn prefix(&self, conflict: &Conflict) -> Option<(RegisterHistory<'_>, u32)> {
        let history = self.history();
        let ends = conventions::ends_on_last_line(history, conflict);
        let parts = ends.iter().map(|&(at, id)| (self.register(history.operations[id as usize].key as usize, at), id));
        // Several entries can share a line.
        let mut steps = self.explanation_budget();
        let mut earlier = parts.clone().take(ends.len().saturating_sub(1));
        earlier.find(|(part, _)| part.conflicts(&[], &mut steps)).or_else(|| parts.clone().next_back())
    }

    fn register(&self, key: usize, until: u32) -> RegisterHistory<'_> {
        RegisterHistory { history: self.history(), members: &self.members[key], until }
    }

    fn explanation_budget(&self) -> ExplanationBudget {
        // Even a history without any concurrency takes some steps for each operation.
        let steps = self.progress.steps.max(16 * u64::from(self.progress.operations));
        let attempt = steps.saturating_mul(ATTEMPT_FACTOR).max(ATTEMPT_STEPS);
        ExplanationBudget { attempt, left: attempt.saturating_mul(ATTEMPTS).min(EXPLANATION_STEPS) }
    }

    fn conflict(&self, Refuted { mut key, from, hint }: Refuted) -> Conflict {
        let mut steps = self.explanation_budget();
        let (mut last, mut position) = self.register(key, u32::MAX).shortest_prefix(from, hint, &mut steps);
        // Another register conflicts first only if it does so in a shorter prefix.
        for &other in self.waiting.iter().rev() {
            let part = self.register(other, position - 1);
            if other != key
                && let Found::Nothing { from, hint } = part.search(&[], &mut steps)
            {
                (key, (last, position)) = (other, part.shortest_prefix(from, hint, &mut steps));
            }
        }
        let (history, part) = (self.history(), self.register(key, position));
        let stale = part.stale_read();
        let core = part.core(last, stale, &mut self.explanation_budget());
        let sources = sources::of(&part, last, &core, &mut self.explanation_budget());
        let mut why = why::conflict(&part, last, &core, &sources, stale);
        why.extend(conventions::first_value(&part, &self.members, &core, &sources, &mut self.explanation_budget()));
        let mut operations: Vec<u32> = core.into_iter().chain(sources.iter().map(|source| source.write)).collect();
        operations.sort_unstable();
        operations.dedup();
        Conflict { prefix: history.line(position), key: history.keys[key].clone(), operations, why }
    }

    /// Merges the orders of all registers into one that respects real time. An operation takes effect as soon as it is
    /// invoked and the operations before it on its register have taken effect, which is before it returns.
    fn merged_orders(&self) -> Vec<u32> {
        let mut instants: Vec<(u32, u32)> = Vec::new();
        for order in &self.orders {
            let mut now = 0;
            for &id in order {
                now = now.max(self.history().operations[id as usize].invoked);
                instants.push((now, id));
            }
        }
        // Two operations with the same instant are on one register, and stay in its order.
        instants.sort_by_key(|(instant, _)| *instant);
        instants.into_iter().map(|(_, id)| id).collect()
    }
}
