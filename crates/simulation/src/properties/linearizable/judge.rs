//! Runs the linearizability check of a history, one register at a time.
//!
//! The search for the verdict is incremental, so that a caller can show progress. Explaining a negative verdict takes
//! further searches, which have their own budget.
//!
//! A *position* is the number of an invocation or completion in real-time order. A *conflict* is a set of operations
//! that no order explains, and its *prefix* is the history up to the point at which it stops being linearizable.

use super::history::{End, History, OrderDoubt};
use super::register::{Completion, END_OF_HISTORY, ExplanationBudget, INITIAL_WRITE, RegisterHistory};
use super::search::{RegisterSearch, SearchResult};
use super::{Conflict, Verdict, Witness, conventions, explanation, sources};
use std::borrow::Borrow;
use std::sync::Arc;

/// One search for an explanation may take this many times the steps that the verdict took.
const ATTEMPT_FACTOR: u64 = 4;
const MIN_ATTEMPT_STEPS: u64 = 1_000_000;
/// An explanation budget covers this many full-length searches, up to `MAX_EXPLANATION_STEPS`.
const ATTEMPTS: u64 = 20;
const MAX_EXPLANATION_STEPS: u64 = 200_000_000;
/// Even a history without any concurrency takes some steps for each operation.
const MIN_STEPS_PER_OPERATION: u64 = 16;

/// The progress of a [`Judge`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Progress {
    /// The number of operations in the history.
    pub operations: u32,
    /// The number of operations that the search has covered.
    pub passed: u32,
    /// The number of steps taken so far.
    pub steps: u64,
    /// The step limit, at which the search gives up.
    pub max_steps: u64,
}

/// A register that is not linearizable. Its history is linearizable before position `from`, and probably stops being so
/// at position `hint`.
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
    operation_ids: Vec<Vec<u32>>,
    /// The registers that have not been linearized yet. The last one is searched next.
    waiting: Vec<usize>,
    /// The suspended search of the last register in `waiting`.
    search: Option<RegisterSearch>,
    /// The linearizations of the finished registers.
    orders: Vec<Vec<u32>>,
    refuted: Option<Refuted>,
    progress: Progress,
    /// The search in the order of the timestamps, if they contradict the file. It has its own step limit.
    by_time: Option<Box<Judge<Arc<History>>>>,
    has_successful_operation: bool,
}

impl<H: Borrow<History>> Judge<H> {
    /// Prepares a search of at most `steps` steps. A stale read is found at once.
    pub fn new(history: H, steps: u64) -> Self {
        let History { operations, keys, order_doubt, .. } = history.borrow();
        let mut operation_ids = vec![Vec::new(); keys.len()];
        for (id, operation) in (0..).zip(operations) {
            operation_ids[operation.key as usize].push(id);
        }

        // Search the smallest registers first, before a large one can use up the step limit.
        let mut waiting: Vec<usize> = (0..keys.len()).collect();
        waiting.sort_by_key(|key| std::cmp::Reverse((operation_ids[*key].len(), *key)));
        let progress = Progress { operations: operations.len() as u32, max_steps: steps, ..Progress::default() };
        let by_time = match order_doubt {
            Some(OrderDoubt::Sorted(sorted)) => Some(Box::new(Judge::new(sorted.clone(), steps))),
            Some(OrderDoubt::Unusable(_)) | None => None,
        };
        let has_successful_operation = operations.iter().any(|operation| matches!(operation.end, End::Ok(_)));
        let mut judge = Judge {
            history,
            operation_ids,
            waiting,
            search: None,
            orders: Vec::new(),
            refuted: None,
            progress,
            by_time,
            has_successful_operation,
        };
        judge.refuted = judge.earliest_stale_read();
        judge
    }

    /// Finds the register with the earliest stale read, which takes no search.
    fn earliest_stale_read(&self) -> Option<Refuted> {
        let refuted = (0..self.operation_ids.len()).filter_map(|key| {
            let stale = self.register(key, END_OF_HISTORY).stale_read()?;
            Some(Refuted { key, from: 0, hint: stale.returned })
        });
        refuted.min_by_key(|register| register.hint)
    }

    /// Returns the history that is being checked.
    pub fn history(&self) -> &History {
        self.history.borrow()
    }

    /// Searches for about `steps` more steps. Returns whether there is more to do before the verdict is known.
    pub fn run(&mut self, steps: u64) -> bool {
        if self.search_registers(steps) {
            return true;
        }
        self.search_verdict().is_some() && self.by_time.as_mut().is_some_and(|by_time| by_time.run(steps))
    }

    /// Continues the search in the history's own order. Returns whether there is more to do.
    fn search_registers(&mut self, steps: u64) -> bool {
        let mut steps_left = steps.max(1).min(self.progress.max_steps - self.progress.steps);
        while steps_left > 0 && self.refuted.is_none() {
            let Some(&key) = self.waiting.last() else { break };
            let mut search = self.search.take().unwrap_or_else(|| {
                RegisterSearch::new(&self.register(key, END_OF_HISTORY).calls(&[]), self.history().values.clone())
            });
            let before = steps_left;
            match search.run(&mut steps_left) {
                SearchResult::Order(mut order) => {
                    order.retain(|id| *id != INITIAL_WRITE);
                    self.orders.push(order);
                    self.progress.passed += self.operation_ids[key].len() as u32;
                    self.waiting.pop();
                }
                SearchResult::NotLinearizable { from, hint } => self.refuted = Some(Refuted { key, from, hint }),
                SearchResult::Inconclusive => self.search = Some(search),
            }
            self.progress.steps += before - steps_left;
        }
        self.search_verdict().is_none() && self.progress.steps < self.progress.max_steps
    }

    /// Returns how far the search has come.
    pub fn progress(&self) -> Progress {
        if let Some(by_time) = &self.by_time
            && self.search_verdict().is_some()
        {
            return by_time.progress();
        }
        let mut progress = self.progress;
        if let Some(search) = &self.search
            && let Some(&key) = self.waiting.last()
        {
            let is_covered = |id: &u32| self.history().operations[*id as usize].invoked < search.deepest();
            progress.passed += self.operation_ids[key].partition_point(is_covered) as u32;
        }
        progress
    }

    /// Returns whether the history is linearizable, or `None` if that is not known.
    pub fn linearizable(&self) -> Option<bool> {
        self.outcome().ok()
    }

    /// Returns the verdict, or the message that says why there is none.
    fn outcome(&self) -> Result<bool, String> {
        if !self.has_successful_operation {
            return Err(explanation::NOTHING_SUCCEEDED.to_owned());
        }
        if let Some(OrderDoubt::Unusable(cause)) = &self.history().order_doubt {
            return Err(explanation::unusable_times(cause));
        }
        if self.refuted.is_none()
            && let Some(&key) = self.waiting.last()
        {
            return Err(explanation::unsettled(self.history(), key, self.progress.steps));
        }
        let verdict = self.refuted.is_none();
        match self.by_time.as_ref().map(|by_time| by_time.search_verdict()) {
            Some(by_time) if by_time != Some(verdict) => Err(explanation::order_matters(verdict, by_time)),
            _ => Ok(verdict),
        }
    }

    /// Returns the result of the search in the history's own order.
    fn search_verdict(&self) -> Option<bool> {
        if self.refuted.is_some() { Some(false) } else { self.waiting.is_empty().then_some(true) }
    }

    /// Returns the verdict with its witness. For a conflict, this takes further searches.
    pub fn explain(&self) -> Verdict {
        let witness = match (self.outcome(), self.refuted) {
            (Err(unsettled), _) => Witness::Unsettled { unsettled },
            (Ok(_), Some(refuted)) => Witness::Conflict(self.conflict(refuted)),
            (Ok(_), None) => Witness::Linearization(self.merged_orders()),
        };
        Verdict { linearizable: self.linearizable(), operations: self.progress.operations, witness }
    }

    /// Returns a linearization of the conflicting register up to the conflict, followed by the operation that cannot be
    /// linearized. Returns an empty list if the search takes too long.
    pub fn best_order(&self, conflict: &Conflict) -> Vec<u32> {
        let Some((register, last)) = self.prefix(conflict) else { return Vec::new() };
        let before = RegisterHistory { until: register.until - 1, ..register };
        let SearchResult::Order(mut order) = before.search(&[], &mut self.explanation_budget()) else {
            return Vec::new();
        };
        order.retain(|id| *id != last && *id != INITIAL_WRITE);
        order.push(last);
        order
    }

    /// Returns the operations of `conflict` without those that are pending at the end of its prefix.
    pub fn completed(&self, conflict: &Conflict) -> Vec<u32> {
        let Some((register, _)) = self.prefix(conflict) else { return Vec::new() };
        conflict.operations.iter().copied().filter(|id| register.ends_at(*id).is_some()).collect()
    }

    /// Returns the register of `conflict` up to the end of its prefix, and the operation that completes there.
    fn prefix(&self, conflict: &Conflict) -> Option<(RegisterHistory<'_>, u32)> {
        let history = self.history();
        let completions = conventions::ends_on_last_line(history, conflict);

        // Several entries can share the last line. The prefix ends at the first of them that causes a conflict.
        let mut budget = self.explanation_budget();
        for completion in &completions {
            let key = history.operations[completion.id as usize].key as usize;
            let register = self.register(key, completion.position);
            if completions.last() == Some(completion) || register.conflicts(&[], &mut budget) {
                return Some((register, completion.id));
            }
        }
        None
    }

    fn register(&self, key: usize, until: u32) -> RegisterHistory<'_> {
        RegisterHistory { history: self.history(), operation_ids: &self.operation_ids[key], until }
    }

    fn explanation_budget(&self) -> ExplanationBudget {
        let steps = self.progress.steps.max(MIN_STEPS_PER_OPERATION * u64::from(self.progress.operations));
        let attempt = steps.saturating_mul(ATTEMPT_FACTOR).max(MIN_ATTEMPT_STEPS);
        ExplanationBudget { attempt, remaining: attempt.saturating_mul(ATTEMPTS).min(MAX_EXPLANATION_STEPS) }
    }

    /// Returns the key of the register that stops being linearizable first, and the completion at which it does.
    fn earliest_conflict(&self, Refuted { mut key, from, hint }: Refuted) -> (usize, Completion) {
        let mut budget = self.explanation_budget();
        let mut earliest = self.register(key, END_OF_HISTORY).shortest_prefix(from, hint, &mut budget);
        for &other in self.waiting.iter().rev() {
            // Only a conflict before the earliest known one is of interest.
            let register = self.register(other, earliest.position - 1);
            if other != key
                && let SearchResult::NotLinearizable { from, hint } = register.search(&[], &mut budget)
            {
                key = other;
                earliest = register.shortest_prefix(from, hint, &mut budget);
            }
        }
        (key, earliest)
    }

    /// Narrows the earliest conflict down to its core (the operations that cause it) and their sources (the writes that
    /// they observed), and describes it.
    fn conflict(&self, refuted: Refuted) -> Conflict {
        let (key, Completion { position, id: last }) = self.earliest_conflict(refuted);
        let history = self.history();
        let register = self.register(key, position);
        let stale = register.stale_read();
        let core = register.core(last, stale, &mut self.explanation_budget());
        let sources = sources::find(&register, last, &core, &mut self.explanation_budget());

        let mut why = explanation::conflict(&register, last, &core, &sources, stale);
        why.extend(conventions::initial_value_clause(
            &register,
            &self.operation_ids,
            &core,
            &sources,
            &mut self.explanation_budget(),
        ));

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
