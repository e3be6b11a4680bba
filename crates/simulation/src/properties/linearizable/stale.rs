//! Reads that no order can explain, found without a search in O(n log n).
//!
//! An operation that observes a value needs a write of it. It has none if no such write was invoked before it returned. Nor
//! has it one if, after all those writes and before its own invocation, another operation ran from start to end and left
//! another value. Lost writes and stale reads are of this kind, and a search would try every order before it gave up.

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
struct Left {
    id: u32,
    invoked: u32,
    value: ValueId,
    writes: bool,
}

/// Returns the stale read that returned first. `calls` are in the order of their invocations.
pub(super) fn first(calls: &[Call], values: &[Datum]) -> Option<StaleRead> {
    let effects = Effects::of(calls, values);
    // By value: the invocation of each write, and the last return among the writes up to it.
    let mut writes: IndexMap<ValueId, Vec<(u32, u32)>> = IndexMap::from([(NULL, vec![(0, 0)])]);
    for call in calls {
        if let Some(value) = effects.written(call.action) {
            let writes = writes.entry(value).or_default();
            let last = writes.last().map_or(0, |(_, last)| *last);
            writes.push((call.invoked, call.returned.unwrap_or(u32::MAX).max(last)));
        }
    }
    let mut returns: Vec<(u32, &Call)> = calls.iter().filter_map(|call| Some((call.returned?, call))).collect();
    returns.sort_by_key(|(returned, _)| *returned);
    // Before each return: of the operations that have returned, the two with different values that were invoked last.
    let mut latest: Vec<[Option<Left>; 2]> = vec![[None; 2]];
    let mut first_readers: IndexMap<ValueId, (u32, u32)> = IndexMap::new();
    for (done, &(returned, call)) in returns.iter().enumerate() {
        latest.push(effects.left(call).map_or(latest[done], |left| with(latest[done], left)));
        let Some(value) = effects.observed(call.action) else { continue };
        let (first_seen, first_reader) = *first_readers.entry(value).or_insert((returned, call.id));
        let stale = |replaced_by| Some(StaleRead { reader: call.id, returned, value, replaced_by, first_reader });
        let writes = writes.get(&value).map_or(&[][..], Vec::as_slice);
        let written_by = match writes[..writes.partition_point(|(invoked, _)| *invoked < returned)] {
            [] => return stale(None),
            // A single write has taken effect once it was observed, even if it never returns.
            [(_, only)] => only.min(first_seen),
            [.., (_, last)] => last,
        };
        let before = returns.partition_point(|(returned, _)| *returned < call.invoked);
        let replaces = |left: &Left| left.value != value && left.invoked > written_by;
        if latest[before].iter().flatten().any(replaces) {
            let all = returns[..before].iter().filter_map(|(_, call)| effects.left(call)).filter(replaces);
            // A write explains it better than a read.
            return stale(all.max_by_key(|left| (left.writes, left.invoked)).map(|left| left.id));
        }
    }
    None
}

/// Returns the two operations with different values that were invoked last, the later one first.
fn with(two: [Option<Left>; 2], new: Left) -> [Option<Left>; 2] {
    let all = || two.into_iter().flatten().chain([new]);
    let last = all().max_by_key(|left| left.invoked).unwrap_or(new);
    [Some(last), all().filter(|left| left.value != last.value).max_by_key(|left| left.invoked)]
}

/// What actions show about the value of one register.
struct Effects<'a> {
    values: &'a [Datum],
    appends: bool,
    /// The empty string, if a read returned it for null as well. Here the two count as one value.
    blank: Option<ValueId>,
}

impl<'a> Effects<'a> {
    fn of(calls: &[Call], values: &'a [Datum]) -> Self {
        let appends = calls.iter().any(|call| matches!(call.action, Action::Append(_)));
        let blank = calls.iter().find_map(|call| if let Action::ReadBlank(id) = call.action { Some(id) } else { None });
        Effects { values, appends, blank }
    }

    fn merged(&self, value: ValueId) -> ValueId {
        if Some(value) == self.blank { NULL } else { value }
    }

    fn text(&self, value: ValueId) -> Option<&str> {
        if let Some(Datum::Text(text)) = self.values.get(value as usize) { Some(text) } else { None }
    }

    /// Returns the value that `action` found, unless appends may have produced it.
    fn observed(&self, action: Action) -> Option<ValueId> {
        let (Action::Read(value) | Action::ReadBlank(value) | Action::Cas { old: value, took: true, .. }) = action
        else {
            return None;
        };
        Some(self.merged(value)).filter(|value| !self.appends || self.text(*value).is_none())
    }

    fn written(&self, action: Action) -> Option<ValueId> {
        match action {
            Action::Write(new) => Some(self.merged(new)),
            Action::Cas { old, new, took: true } if self.merged(old) != self.merged(new) => Some(self.merged(new)),
            _ => None,
        }
    }

    fn left(&self, call: &Call) -> Option<Left> {
        let (value, writes) = match call.action {
            Action::Read(value) | Action::ReadBlank(value) => (self.merged(value), false),
            Action::Write(new) | Action::Cas { new, took: true, .. } => (self.merged(new), true),
            Action::Append(piece) if self.text(piece) != Some("") => (APPENDED, true),
            Action::Append(_) | Action::Cas { took: false, .. } => return None,
        };
        Some(Left { id: call.id, invoked: call.invoked, value, writes })
    }
}
