//! The part of a history that concerns one register, and the operations that are to blame if it is not linearizable.

use super::history::{Action, End, History, NULL, Operation, ValueId};
use super::search::{Call, Found, RegisterSearch};
use super::stale::{self, StaleRead};

/// The steps that it takes to prepare a search, for each operation.
const PREPARATION: u64 = 16;

/// Stands for the write of the first value, before all operations. It is no part of the history.
pub(super) const FIRST_WRITE: u32 = u32::MAX;

/// The steps that may still be used to explain a conflict: in one search, and in all together.
pub(super) struct ExplanationBudget {
    pub attempt: u64,
    pub left: u64,
}

/// The operations on one register up to the position `until`.
#[derive(Clone, Copy)]
pub(super) struct RegisterHistory<'a> {
    pub history: &'a History,
    pub members: &'a [u32],
    pub until: u32,
}

impl RegisterHistory<'_> {
    /// Returns the calls as if the outcomes of `relaxed` (ascending) were unknown. That only adds linearizations.
    pub fn calls(&self, relaxed: &[u32]) -> Vec<Call> {
        self.calls_from(self.history.initial, relaxed)
    }

    /// Returns the calls on a register that starts with `initial`.
    pub fn calls_from(&self, initial: ValueId, relaxed: &[u32]) -> Vec<Call> {
        let mut calls = Vec::with_capacity(self.members.len() + 1);
        if initial != NULL {
            calls.push(Call { id: FIRST_WRITE, invoked: 0, returned: Some(1), action: Action::Write(initial) });
        }
        for &id in self.members {
            let Operation { action, invoked, end, .. } = self.history.operations[id as usize];
            if invoked > self.until {
                break;
            }
            let known = relaxed.binary_search(&id).is_err();
            let returned = match end {
                End::Fail(at) if at <= self.until && known => continue,
                End::Ok(at) if at <= self.until && known => Some(at),
                End::Ok(_) | End::Fail(_) | End::Open => None,
            };
            let action = if returned.is_none() { reopened(action) } else { action };
            calls.push(Call { id, invoked, returned, action });
        }
        calls
    }

    /// Returns the first read that no order can explain, as far as that shows without a search.
    pub fn stale_read(&self) -> Option<StaleRead> {
        stale::first(&self.calls(&[]), &self.history.values)
    }

    /// Searches for a linearization as if the outcomes of `relaxed` were unknown.
    pub fn search(&self, relaxed: &[u32], steps: &mut ExplanationBudget) -> Found {
        self.search_from(self.history.initial, relaxed, steps)
    }

    /// Searches as [`RegisterHistory::search`] does, on a register that starts with `initial`.
    pub fn search_from(&self, initial: ValueId, relaxed: &[u32], steps: &mut ExplanationBudget) -> Found {
        let calls = self.calls_from(initial, relaxed);
        steps.left = steps.left.saturating_sub(PREPARATION * calls.len() as u64);
        if let Some(stale) = stale::first(&calls, &self.history.values) {
            return Found::Nothing { from: 0, hint: stale.returned };
        }
        let given = steps.attempt.min(steps.left);
        let mut budget = given;
        let found = RegisterSearch::new(&calls, self.history.values.clone()).run(&mut budget);
        steps.left -= given - budget;
        found
    }

    /// Returns whether there is certainly no linearization if the outcomes of `relaxed` are unknown.
    pub fn conflicts(&self, relaxed: &[u32], steps: &mut ExplanationBudget) -> bool {
        matches!(self.search(relaxed, steps), Found::Nothing { .. })
    }

    /// Returns whether an operation is known to have failed.
    pub fn has_failed(&self, id: u32) -> bool {
        matches!(self.history.operations[id as usize].end, End::Fail(at) if at <= self.until)
    }

    /// Returns the position at which an operation completes, unless it is still pending.
    pub fn ends_at(&self, id: u32) -> Option<u32> {
        self.history.operations[id as usize].end.position().filter(|at| *at <= self.until)
    }

    /// Returns the completion after which the register is not linearizable any more, as (operation, position). Before `from`
    /// it is. Prefixes of a linearizable history are linearizable, so bisection finds it; `hint` is nearly always right.
    pub fn shortest_prefix(&self, from: u32, hint: u32, steps: &mut ExplanationBudget) -> (u32, u32) {
        let mut ends: Vec<(u32, u32)> = self
            .members
            .iter()
            .filter_map(|&id| Some((self.ends_at(id)?, id)))
            .filter(|(end, _)| *end >= from)
            .collect();
        ends.sort_unstable();
        let (mut low, mut high) = (0, ends.len() - 1);
        let hinted = ends.partition_point(|(end, _)| *end < hint).min(high);
        let mut hints = if hint > from { vec![hinted.saturating_sub(1), hinted] } else { vec![low] };
        while low < high {
            let hinted = std::iter::from_fn(|| hints.pop()).find(|guess| (low..high).contains(guess));
            let guess = hinted.unwrap_or(low + (high - low) / 2);
            if (RegisterHistory { until: ends[guess].0, ..*self }).conflicts(&[], steps) {
                high = guess;
            } else {
                low = guess + 1;
            }
        }
        let (position, id) = ends[high];
        (id, position)
    }

    /// Returns a smallest set of operations, `last` among them, whose outcomes alone exclude a linearization. It drops
    /// the outcomes of other operations chunk by chunk, as long as there is none.
    pub fn core(&self, last: u32, stale: Option<StaleRead>, steps: &mut ExplanationBudget) -> Vec<u32> {
        let known = self.members.iter().copied().filter(|&id| id != last && self.ends_at(id).is_some());
        // A stale read stays stale whatever the outcomes of the operations that it does not involve.
        let (mut kept, mut relaxed): (Vec<u32>, Vec<u32>) =
            known.partition(|&id| stale.is_none_or(|stale| self.involves(stale, id)));
        let mut chunk = kept.len();
        while chunk > 0 {
            let mut start = 0;
            while start < kept.len() && steps.left > 0 {
                let end = (start + chunk).min(kept.len());
                let mut attempt = relaxed.clone();
                attempt.extend_from_slice(&kept[start..end]);
                attempt.sort_unstable();
                if self.conflicts(&attempt, steps) {
                    relaxed = attempt;
                    kept.drain(start..end);
                } else {
                    start = end;
                }
            }
            chunk /= 2;
        }
        kept.push(last);
        kept.sort_unstable();
        kept
    }

    fn involves(&self, stale: StaleRead, id: u32) -> bool {
        let action = self.history.operations[id as usize].action;
        // A read can return the empty string for null.
        let blank = |value| self.history.is_blank(value);
        let writes_it = matches!(action, Action::Write(new) | Action::Cas { new, .. }
            if new == stale.value || stale.value == NULL && blank(new));
        writes_it
            || matches!(action, Action::Append(_))
            || id == stale.reader
            || id == stale.first_reader
            || Some(id) == stale.replaced_by
    }
}

/// Returns the action without its result.
pub(super) fn reopened(action: Action) -> Action {
    match action {
        Action::Cas { old, new, .. } => Action::Cas { old, new, took: true },
        Action::ReadBlank(_) => Action::Read(NULL),
        Action::Read(_) | Action::Write(_) | Action::Append(_) => action,
    }
}
