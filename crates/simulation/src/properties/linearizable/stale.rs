//! Detects stale reads and lost writes in O(n log n), where a linearizability search would try every order.
//!
//! An operation that observes a value needs a write of that value. It cannot be linearized if:
//!
//! - no such write was invoked before it returned, or
//! - another operation left a different value in the register, and ran entirely after all those writes and before the
//!   observing operation was invoked.
//!
//! For example, `write 1`, `write 2` and a read of 1 run one after the other. The read is stale, because 2 replaced the
//! only write of 1. This check is incomplete: a history that passes it still needs the search.

use super::history::{Action, Datum, NULL, ValueId};
use super::search::Call;
use indexmap::IndexMap;

/// An operation that observed a value which the register cannot have held.
#[derive(Clone, Copy, Debug)]
pub(super) struct StaleRead {
    pub reader: u32,
    /// The position of its return.
    pub returned: u32,
    pub value: ValueId,
    /// The operation that replaced the value or saw another one; `None` if the value was never written.
    pub replaced_by: Option<u32>,
    /// The first operation that observed the value.
    pub first_reader: u32,
}

/// Stands for the value after an append: some string that is not empty.
const APPENDED: ValueId = ValueId::MAX;

/// An operation that returned, and the value of the register after it.
#[derive(Clone, Copy)]
struct Outcome {
    id: u32,
    invoked: u32,
    value: ValueId,
    writes: bool,
}

/// Returns the stale read that returned first. `calls` are in the order of their invocations.
pub(super) fn find_first(calls: &[Call], values: &[Datum]) -> Option<StaleRead> {
    let effects = Effects::new(calls, values);
    let writes = writes_by_value(calls, &effects);
    let mut completed = CompletedCalls::default();
    let mut first_readers: IndexMap<ValueId, Return<'_>> = IndexMap::new();

    let mut returns: Vec<Return<'_>> =
        calls.iter().filter_map(|call| Some(Return { position: call.returned?, call })).collect();
    returns.sort_by_key(|event| event.position);

    for &event in &returns {
        let Return { position: returned, call } = event;
        completed.push(effects.outcome(call));
        let Some(value) = effects.observed(call.action) else { continue };
        let first_read = *first_readers.entry(value).or_insert(event);
        let stale = StaleRead { reader: call.id, returned, value, replaced_by: None, first_reader: first_read.call.id };

        // Find the position by which all writes that could explain the value have taken effect.
        let writes_of_value = writes.get(&value).map(Vec::as_slice).unwrap_or_default();
        let candidate_count = writes_of_value.partition_point(|write| write.invoked < returned);
        let written_by = match &writes_of_value[..candidate_count] {
            [] => return Some(stale),
            // A single write has taken effect once it was observed, even if it never returns.
            [only] => only.latest_return.min(first_read.position),
            [.., last] => last.latest_return,
        };

        // Look for a call that left another value between that position and the reader's invocation.
        let earlier_count = returns.partition_point(|earlier| earlier.position < call.invoked);
        let replaces = |outcome: &Outcome| outcome.value != value && outcome.invoked > written_by;
        if completed.latest_among_first(earlier_count).iter().flatten().any(replaces) {
            let outcomes = returns[..earlier_count].iter().filter_map(|earlier| effects.outcome(earlier.call));
            // Report the latest write, or else the latest read. A write makes the clearer explanation.
            let replacement = outcomes.filter(replaces).max_by_key(|outcome| (outcome.writes, outcome.invoked));
            return Some(StaleRead { replaced_by: replacement.map(|outcome| outcome.id), ..stale });
        }
    }
    None
}

/// The return of a call, with its position in the history.
#[derive(Clone, Copy)]
struct Return<'a> {
    position: u32,
    call: &'a Call,
}

/// Summarises each prefix of the calls, in return order, by the two outcomes with different values that were invoked
/// last. Two are enough, because at least one of them differs from any value that is read.
#[derive(Default)]
struct CompletedCalls {
    latest: Vec<[Option<Outcome>; 2]>,
}

impl CompletedCalls {
    /// Adds the next call to return. `outcome` is `None` if the call does not reveal the register's value.
    fn push(&mut self, outcome: Option<Outcome>) {
        let previous = self.latest_among_first(self.latest.len());
        self.latest.push(outcome.map_or(previous, |outcome| latest_two(previous, outcome)));
    }

    fn latest_among_first(&self, count: usize) -> [Option<Outcome>; 2] {
        if count == 0 { [None; 2] } else { self.latest[count - 1] }
    }
}

/// One of the writes of some value.
struct Write {
    invoked: u32,
    /// The latest return of this write and all earlier writes of the value, or `u32::MAX` if one never returns.
    latest_return: u32,
}

/// Groups the writes by value, in invocation order. The initial null counts as written at position 0.
fn writes_by_value(calls: &[Call], effects: &Effects<'_>) -> IndexMap<ValueId, Vec<Write>> {
    let mut writes = IndexMap::from([(NULL, vec![Write { invoked: 0, latest_return: 0 }])]);
    for call in calls {
        if let Some(value) = effects.written(call.action) {
            let group = writes.entry(value).or_default();
            let previous_return = group.last().map_or(0, |write| write.latest_return);
            let latest_return = call.returned.unwrap_or(u32::MAX).max(previous_return);
            group.push(Write { invoked: call.invoked, latest_return });
        }
    }
    writes
}

/// Returns the two operations with different values that were invoked last, the later one first.
fn latest_two(previous: [Option<Outcome>; 2], new: Outcome) -> [Option<Outcome>; 2] {
    let all = || previous.into_iter().flatten().chain([new]);
    let last = all().max_by_key(|outcome| outcome.invoked).unwrap_or(new);
    [Some(last), all().filter(|outcome| outcome.value != last.value).max_by_key(|outcome| outcome.invoked)]
}

/// Derives which values the actions on one register observe and write.
struct Effects<'a> {
    values: &'a [Datum],
    has_appends: bool,
    /// The empty string, if a read returned it for null as well. Here the two count as one value.
    blank: Option<ValueId>,
}

impl<'a> Effects<'a> {
    fn new(calls: &[Call], values: &'a [Datum]) -> Self {
        let has_appends = calls.iter().any(|call| matches!(call.action, Action::Append(_)));
        let blank = calls.iter().find_map(|call| if let Action::ReadBlank(id) = call.action { Some(id) } else { None });
        Effects { values, has_appends, blank }
    }

    fn normalize(&self, value: ValueId) -> ValueId {
        if Some(value) == self.blank { NULL } else { value }
    }

    fn text(&self, value: ValueId) -> Option<&str> {
        if let Some(Datum::Text(text)) = self.values.get(value as usize) { Some(text) } else { None }
    }

    /// Returns the value that `action` found, unless appends may have produced it.
    fn observed(&self, action: Action) -> Option<ValueId> {
        let (Action::Read(value) | Action::ReadBlank(value) | Action::Cas { old: value, swapped: true, .. }) = action
        else {
            return None;
        };
        let value = self.normalize(value);
        let may_be_appended = self.has_appends && self.text(value).is_some();
        if may_be_appended { None } else { Some(value) }
    }

    fn written(&self, action: Action) -> Option<ValueId> {
        match action {
            Action::Write(new) => Some(self.normalize(new)),
            Action::Cas { old, new, swapped: true } if self.normalize(old) != self.normalize(new) => {
                Some(self.normalize(new))
            }
            _ => None,
        }
    }

    /// Returns the value that `call` leaves in the register, if the call reveals it.
    fn outcome(&self, call: &Call) -> Option<Outcome> {
        let (value, writes) = match call.action {
            Action::Read(value) | Action::ReadBlank(value) => (self.normalize(value), false),
            Action::Write(new) | Action::Cas { new, swapped: true, .. } => (self.normalize(new), true),
            Action::Append(suffix) if self.text(suffix) != Some("") => (APPENDED, true),
            Action::Append(_) | Action::Cas { swapped: false, .. } => return None,
        };
        Some(Outcome { id: call.id, invoked: call.invoked, value, writes })
    }
}
