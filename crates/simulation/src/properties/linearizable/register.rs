//! Restricts a history to one register, and narrows a linearizability violation down to the operations that cause it.
//!
//! A *position* is the number of an invocation or completion in real-time order. To *relax* an operation is to treat
//! its outcome as unknown, which can only add linearizations.

use super::history::{Action, End, History, NULL, Operation, ValueId};
use super::search::{Call, RegisterSearch, SearchResult};
use super::stale::{self, StaleRead};

/// The cost of setting up a search, in steps per operation.
const SETUP_STEPS_PER_CALL: u64 = 16;

/// The id of the synthetic write that sets the initial value before all operations of the history.
pub(super) const INITIAL_WRITE: u32 = u32::MAX;

/// A position after every entry.
pub(super) const END_OF_HISTORY: u32 = u32::MAX;

/// The completion of the operation `id`. Completions sort in real-time order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Completion {
    pub position: u32,
    pub id: u32,
}

/// Limits the search steps spent on explaining a conflict.
pub(super) struct ExplanationBudget {
    /// The limit for a single search.
    pub attempt: u64,
    /// The steps remaining for all searches together.
    pub remaining: u64,
}

/// The operations on one register up to the position `until`.
#[derive(Clone, Copy)]
pub(super) struct RegisterHistory<'a> {
    pub history: &'a History,
    pub operation_ids: &'a [u32],
    pub until: u32,
}

impl RegisterHistory<'_> {
    /// Returns the operations as input for a search, with those in the sorted list `relaxed` relaxed.
    pub(super) fn calls(&self, relaxed: &[u32]) -> Vec<Call> {
        self.calls_from(self.history.initial, relaxed)
    }

    /// Returns the calls on a register that starts with `initial`.
    fn calls_from(&self, initial: ValueId, relaxed: &[u32]) -> Vec<Call> {
        let mut calls = Vec::with_capacity(self.operation_ids.len() + 1);
        if initial != NULL {
            calls.push(Call { id: INITIAL_WRITE, invoked: 0, returned: Some(1), action: Action::Write(initial) });
        }
        for &id in self.operation_ids {
            let Operation { action, invoked, end, .. } = self.history.operations[id as usize];
            if invoked > self.until {
                break;
            }
            let known = relaxed.binary_search(&id).is_err();
            let returned = match end {
                End::Fail(position) if position <= self.until && known => continue,
                End::Ok(position) if position <= self.until && known => Some(position),
                End::Ok(_) | End::Fail(_) | End::Open => None,
            };
            let action = if returned.is_none() { without_result(action) } else { action };
            calls.push(Call { id, invoked, returned, action });
        }
        calls
    }

    /// Returns the first stale read that can be detected without a search.
    pub(crate) fn stale_read(&self) -> Option<StaleRead> {
        stale::find_first(&self.calls(&[]), &self.history.values)
    }

    /// Searches for a linearization as if the outcomes of `relaxed` were unknown.
    pub(super) fn search(&self, relaxed: &[u32], budget: &mut ExplanationBudget) -> SearchResult {
        self.search_from(self.history.initial, relaxed, budget)
    }

    /// Searches as [`RegisterHistory::search`] does, on a register that starts with `initial`.
    pub(crate) fn search_from(
        &self,
        initial: ValueId,
        relaxed: &[u32],
        budget: &mut ExplanationBudget,
    ) -> SearchResult {
        let calls = self.calls_from(initial, relaxed);
        budget.remaining = budget.remaining.saturating_sub(SETUP_STEPS_PER_CALL * calls.len() as u64);
        if let Some(stale) = stale::find_first(&calls, &self.history.values) {
            return SearchResult::NotLinearizable { from: 0, hint: stale.returned };
        }
        let step_limit = budget.attempt.min(budget.remaining);
        let mut steps_left = step_limit;
        let found = RegisterSearch::new(&calls, self.history.values.clone()).run(&mut steps_left);
        budget.remaining -= step_limit - steps_left;
        found
    }

    /// Returns whether there is certainly no linearization if the outcomes of `relaxed` are unknown.
    pub(crate) fn conflicts(&self, relaxed: &[u32], budget: &mut ExplanationBudget) -> bool {
        matches!(self.search(relaxed, budget), SearchResult::NotLinearizable { .. })
    }

    /// Returns whether an operation is known to have failed.
    pub(crate) fn has_failed(&self, id: u32) -> bool {
        matches!(self.history.operations[id as usize].end, End::Fail(position) if position <= self.until)
    }

    /// Returns the position at which an operation completes, unless it is still pending.
    pub(crate) fn ends_at(&self, id: u32) -> Option<u32> {
        self.history.operations[id as usize].end.position().filter(|position| *position <= self.until)
    }

    /// Returns the first completion that makes the register non-linearizable.
    ///
    /// The history must be linearizable before position `from`. Binary search works because every prefix of a
    /// linearizable history is linearizable. It tries `hint` first, which is nearly always right.
    pub(crate) fn shortest_prefix(&self, from: u32, hint: u32, budget: &mut ExplanationBudget) -> Completion {
        let completions = self.completions_from(from);
        let mut low = 0;
        let mut high = completions.len() - 1;

        // Two probes confirm a correct hint: there is a conflict at the hint, and none just before it.
        let hinted = completions.partition_point(|completion| completion.position < hint).min(high);
        let first_probes = if hint > from { vec![hinted, hinted.saturating_sub(1)] } else { vec![low] };
        let mut first_probes = first_probes.into_iter();

        while low < high {
            let middle = low + (high - low) / 2;
            let probe = first_probes.find(|probe| (low..high).contains(probe)).unwrap_or(middle);
            let prefix = RegisterHistory { until: completions[probe].position, ..*self };
            if prefix.conflicts(&[], budget) {
                high = probe;
            } else {
                low = probe + 1;
            }
        }
        completions[high]
    }

    /// Returns the completions at or after position `from`, in real-time order.
    fn completions_from(&self, from: u32) -> Vec<Completion> {
        let mut completions = Vec::new();
        for &id in self.operation_ids {
            if let Some(position) = self.ends_at(id)
                && position >= from
            {
                completions.push(Completion { position, id });
            }
        }
        completions.sort_unstable();
        completions
    }

    /// Returns the *core* of the conflict: a set of operations, including `last`, whose outcomes alone rule out a
    /// linearization. To minimise the set, relaxes ever smaller chunks of operations as long as the conflict remains.
    pub(crate) fn core(&self, last: u32, stale: Option<StaleRead>, budget: &mut ExplanationBudget) -> Vec<u32> {
        let known = self.operation_ids.iter().copied().filter(|&id| id != last && self.ends_at(id).is_some());
        // A stale read stays stale whatever the outcomes of the operations that it does not involve.
        let (mut kept, mut relaxed): (Vec<u32>, Vec<u32>) =
            known.partition(|&id| stale.is_none_or(|stale| self.involves(stale, id)));
        let mut chunk_size = kept.len();
        while chunk_size > 0 {
            let mut start = 0;
            while start < kept.len() && budget.remaining > 0 {
                let end = (start + chunk_size).min(kept.len());
                let mut attempt = relaxed.clone();
                attempt.extend_from_slice(&kept[start..end]);
                attempt.sort_unstable();
                if self.conflicts(&attempt, budget) {
                    relaxed = attempt;
                    kept.drain(start..end);
                } else {
                    start = end;
                }
            }
            chunk_size /= 2;
        }
        kept.push(last);
        kept.sort_unstable();
        kept
    }

    /// Returns whether the outcome of operation `id` may be needed to show that the read is stale.
    fn involves(&self, stale: StaleRead, id: u32) -> bool {
        if id == stale.reader || id == stale.first_reader || Some(id) == stale.replaced_by {
            return true;
        }
        match self.history.operations[id as usize].action {
            Action::Write(new) | Action::Cas { new, .. } => {
                // A read can return the empty string for null.
                new == stale.value || (stale.value == NULL && self.history.is_blank(new))
            }
            Action::Append(_) => true,
            Action::Read(_) | Action::ReadBlank(_) => false,
        }
    }
}

/// Returns the action to assume if its result is unknown. A `cas` then counts as successful, because a search can
/// always leave the operation out.
pub(super) fn without_result(action: Action) -> Action {
    match action {
        Action::Cas { old, new, .. } => Action::Cas { old, new, swapped: true },
        Action::ReadBlank(_) => Action::Read(NULL),
        Action::Read(_) | Action::Write(_) | Action::Append(_) => action,
    }
}
