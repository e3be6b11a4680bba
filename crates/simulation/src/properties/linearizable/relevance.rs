//! Determines which values and open calls (calls with unknown outcomes) can still affect a linearizability search.
//!
//! Once the last operation that observes a value has been linearized, it no longer matters whether the register holds
//! that value, or whether an open write of it was used. Without this pruning, every open call that had to be used would
//! double the number of configurations for the rest of the history.
//!
//! The *horizon* is the position in the history of the earliest return that has not been linearized yet.
//!
//! For example, a write of 5 times out, and the last read of 5 returns at position 40. Beyond horizon 40, the value 5
//! no longer matters. The write can then only explain why a later `cas` did not find the value that it expected.

use super::states::{INITIAL, StateId, Transition, UNSEEN};
use indexmap::IndexMap;
use std::ops::RangeInclusive;

/// The way in which an open call can still contribute to a linearization.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    /// Its specific values matter: it writes a value that may still be observed, or it is a `cas` that replaces a value
    /// which a later failed `cas` must not find.
    Specific,
    /// It can only overwrite the current value so that a later `cas` fails. All such writes are interchangeable.
    Overwrite,
    /// It cannot affect any remaining call.
    Irrelevant,
}

/// Records up to which position in the history each state of the register matters.
pub(super) struct Relevance {
    /// For each state, the return position of the last call that distinguishes it from other states.
    last_seen: Vec<u32>,
    /// For each state, the position of the last `cas` that expected it and found another value.
    last_failed_cas: Vec<u32>,
    last_failed_cas_overall: u32,
}

impl Relevance {
    /// Computes the relevance of `states` states from the calls that returned (with their positions) and the open ones.
    /// Returns `None` if strings are appended.
    pub(super) fn new(
        states: usize,
        returned: impl Iterator<Item = (u32, Transition)>,
        open: impl Iterator<Item = Transition> + Clone,
    ) -> Option<Self> {
        let mut relevance =
            Relevance { last_seen: vec![0; states], last_failed_cas: vec![0; states], last_failed_cas_overall: 0 };
        for (position, action) in returned {
            match action {
                Transition::Read(seen) | Transition::Cas { old: seen, swapped: true, .. } => {
                    raise(&mut relevance.last_seen, seen, position)
                }
                Transition::ReadBlank(seen) => {
                    raise(&mut relevance.last_seen, seen, position);
                    raise(&mut relevance.last_seen, INITIAL, position);
                }
                Transition::Cas { old, swapped: false, .. } => {
                    raise(&mut relevance.last_seen, old, position);
                    raise(&mut relevance.last_failed_cas, old, position);
                    relevance.last_failed_cas_overall = relevance.last_failed_cas_overall.max(position);
                }
                Transition::Write(_) => {}
                Transition::Append(_) => return None,
            }
        }
        if open.clone().any(|action| matches!(action, Transition::Append(_))) {
            return None;
        }
        relevance.propagate_through_cas(open);
        Some(relevance)
    }

    /// Propagates `last_seen` backwards through open `cas` calls, because the old value matters for as long as the new
    /// one does. States are processed latest first, so that each is visited once.
    fn propagate_through_cas(&mut self, open: impl Iterator<Item = Transition>) {
        let mut old_states_by_new: IndexMap<StateId, Vec<StateId>> = IndexMap::new();
        for action in open {
            if let Transition::Cas { old, new, .. } = action {
                old_states_by_new.entry(new).or_default().push(old);
            }
        }

        let mut by_position: Vec<(u32, StateId)> = self.last_seen.iter().copied().zip(0..).collect();
        by_position.sort();
        let mut visited = vec![false; self.last_seen.len()];
        let mut stack = Vec::new();
        for (_, from) in by_position.into_iter().rev() {
            stack.push(from);
            while let Some(state) = stack.pop() {
                if visited[state as usize] {
                    continue;
                }
                visited[state as usize] = true;
                self.last_seen[state as usize] = self.last_seen[from as usize];
                if let Some(old_states) = old_states_by_new.get(&state) {
                    stack.extend_from_slice(old_states);
                }
            }
        }
    }

    /// Returns `state`, or [`UNSEEN`] if no call from `horizon` on distinguishes the two.
    pub(super) fn state(&self, state: StateId, horizon: u32) -> StateId {
        if self.last_seen[state as usize] < horizon { UNSEEN } else { state }
    }

    /// Returns the last horizon at which an open call has the role [`Role::Specific`].
    pub(crate) fn matters_until(&self, action: Transition) -> u32 {
        match action {
            Transition::Write(new) => self.last_seen[new as usize],
            Transition::Cas { old, new, .. } => self.last_seen[new as usize].max(self.last_failed_cas[old as usize]),
            Transition::Read(_) | Transition::ReadBlank(_) => 0,
            Transition::Append(_) => u32::MAX,
        }
    }

    /// Returns whether a failed `cas` may remain, which could need a write with the role [`Role::Overwrite`].
    pub(crate) fn needs_overwrites(&self, horizon: u32) -> bool {
        self.last_failed_cas_overall >= horizon
    }

    /// Returns the role of an open call at `horizon`.
    pub(super) fn role(&self, action: Transition, horizon: u32) -> Role {
        match action {
            _ if self.matters_until(action) >= horizon => Role::Specific,
            Transition::Write(_) if self.needs_overwrites(horizon) => Role::Overwrite,
            _ => Role::Irrelevant,
        }
    }
}

/// For each fixed-length range of positions, the classes (groups of identical open calls) that matter in that range.
/// Without this index, each step would examine every open call so far.
#[derive(Default)]
pub(super) struct ClassesByRange {
    range_length: u32,
    classes: Vec<Vec<u32>>,
}

impl ClassesByRange {
    /// The shortest range, in positions.
    const MIN_RANGE_LENGTH: u32 = 128;
    /// The maximum number of entries in the index.
    const MAX_ENTRIES: usize = 4 << 20;

    /// Indexes classes by the first and the last position at which each matters. No horizon is beyond `end`.
    pub(super) fn new(spans: &[RangeInclusive<u32>], end: u32) -> Self {
        let class_count = spans.len().max(1);
        let max_ranges = (Self::MAX_ENTRIES / class_count).max(1) as u32;
        // Use no more ranges than classes, because most positions may belong to other registers.
        let range_count = max_ranges.min(class_count as u32);
        let range_length = (end / range_count + 1).max(Self::MIN_RANGE_LENGTH);
        let mut classes = vec![Vec::new(); (end / range_length) as usize + 1];

        for (class, span) in (0..).zip(spans) {
            let first_range = span.start() / range_length;
            let last_range = end.min(*span.end()) / range_length;
            for range in first_range..=last_range {
                classes[range as usize].push(class);
            }
        }
        ClassesByRange { range_length, classes }
    }

    /// Returns the classes that can matter at `horizon`, in ascending order.
    pub(super) fn at(&self, horizon: u32) -> &[u32] {
        &self.classes[(horizon / self.range_length) as usize]
    }
}

/// Raises the position recorded for `state` to at least `position`.
fn raise(positions: &mut [u32], state: StateId, position: u32) {
    let last = &mut positions[state as usize];
    *last = position.max(*last);
}
