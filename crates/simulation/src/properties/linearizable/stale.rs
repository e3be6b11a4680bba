//! Detects stale reads and lost writes in O(n log n), where a linearizability search would try every order.
//!
//! An operation that observes a value needs a write of that value. It cannot be linearized if:
//!
//! - no such write was invoked before it returned, or
//! - another operation left a different value in the register, and ran entirely after all those writes and before the
//!   observing operation was invoked.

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
    let mut returns: Vec<(u32, &Call)> = calls.iter().filter_map(|call| Some((call.returned?, call))).collect();
    returns.sort_by_key(|(returned, _)| *returned);
    // `latest[i]` holds, among the first `i` operations to return, the two with different values that were invoked
    // last. Two are enough, because at least one of them differs from any value that is read.
    let mut latest: Vec<[Option<Outcome>; 2]> = vec![[None; 2]];
    // For each value, the return position and the id of the first operation that observed it.
    let mut first_readers: IndexMap<ValueId, (u32, u32)> = IndexMap::new();
    for (index, &(returned, call)) in returns.iter().enumerate() {
        latest.push(effects.outcome(call).map_or(latest[index], |outcome| latest_two(latest[index], outcome)));
        let Some(value) = effects.observed(call.action) else { continue };
        let (first_seen, first_reader) = *first_readers.entry(value).or_insert((returned, call.id));
        let stale = |replaced_by| Some(StaleRead { reader: call.id, returned, value, replaced_by, first_reader });
        let writes = writes.get(&value).map_or(&[][..], Vec::as_slice);
        // The position by which all candidate writes of the value have taken effect.
        let written_by = match writes[..writes.partition_point(|(invoked, _)| *invoked < returned)] {
            [] => return stale(None),
            // A single write has taken effect once it was observed, even if it never returns.
            [(_, only)] => only.min(first_seen),
            [.., (_, last)] => last,
        };
        let before = returns.partition_point(|(returned, _)| *returned < call.invoked);
        let replaces = |outcome: &Outcome| outcome.value != value && outcome.invoked > written_by;
        if latest[before].iter().flatten().any(replaces) {
            let all = returns[..before].iter().filter_map(|(_, call)| effects.outcome(call)).filter(replaces);
            // Prefer a write to a read, because it makes a clearer explanation.
            return stale(all.max_by_key(|outcome| (outcome.writes, outcome.invoked)).map(|outcome| outcome.id));
        }
    }
    None
}

/// Groups the writes by value. Each is a pair of its invocation and the latest return among the group's writes so far.
fn writes_by_value(calls: &[Call], effects: &Effects<'_>) -> IndexMap<ValueId, Vec<(u32, u32)>> {
    let mut writes: IndexMap<ValueId, Vec<(u32, u32)>> = IndexMap::from([(NULL, vec![(0, 0)])]);
    for call in calls {
        if let Some(value) = effects.written(call.action) {
            let group = writes.entry(value).or_default();
            let latest_return = group.last().map_or(0, |(_, returned)| *returned);
            group.push((call.invoked, call.returned.unwrap_or(u32::MAX).max(latest_return)));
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
        Some(self.normalize(value)).filter(|value| !self.has_appends || self.text(*value).is_none())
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
