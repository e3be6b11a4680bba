//! The writes whose values the operations of a conflict have seen. The outcome of such a write need not matter, as when it is
//! still pending, but the conflict cannot be understood without it.

use super::history::{Action, End, NULL, Operation, ValueId};
use super::register::{ExplanationBudget, FIRST_WRITE, RegisterHistory};
use super::search::Found;
use indexmap::IndexMap;

/// An operation, and a write whose effect it has seen.
#[derive(Clone, Copy)]
pub(super) struct Source {
    pub reader: u32,
    pub write: u32,
}

/// Returns the sources of `core`, the ascending operations in conflict. `last` is the one that no order explains.
pub(super) fn of(part: &RegisterHistory<'_>, last: u32, core: &[u32], steps: &mut ExplanationBudget) -> Vec<Source> {
    let has_seen = |id: &u32| {
        let Operation { action, end, .. } = part.history.operations[*id as usize];
        matches!(end, End::Ok(_)) && matches!(action, Action::Read(_) | Action::ReadBlank(_) | Action::Cas { .. })
    };
    let earlier: Vec<u32> = core.iter().copied().filter(|id| *id != last).filter(has_seen).collect();
    let ordered = if earlier.is_empty() { None } else { in_an_order(part, &earlier, steps) };
    let unordered = core.iter().copied().filter(has_seen).filter(|id| *id == last || ordered.is_none());
    let by_value: Vec<Source> = unordered.filter_map(|reader| by_value(part, core, reader)).collect();
    [ordered.unwrap_or_default(), by_value].concat()
}

/// Returns the sources of `readers` in a linearization of `part` without its last entry, or `None` if the search gives up.
fn in_an_order(part: &RegisterHistory<'_>, readers: &[u32], steps: &mut ExplanationBudget) -> Option<Vec<Source>> {
    let before = RegisterHistory { until: part.until - 1, ..*part };
    let Found::Order(order) = before.search(&[], steps) else { return None };
    let calls: IndexMap<u32, _> = before.calls(&[]).into_iter().map(|call| (call.id, call)).collect();
    // The value of the register, which is not followed through appends, and the operations that have made it.
    let (mut value, mut writes, mut sources) = (Some(NULL), Vec::new(), Vec::new());
    for id in order {
        let call = &calls[&id];
        if readers.binary_search(&id).is_ok() {
            // A long string has many appends. Those that had returned before the read began go without saying.
            let matters = |write: &&u32| writes.len() == 1 || calls[*write].returned.is_none_or(|at| at > call.invoked);
            sources.extend(writes.iter().filter(matters).map(|write| Source { reader: id, write: *write }));
        }
        match call.action {
            Action::Write(new) => (value, writes) = (Some(new), Vec::from_iter((id != FIRST_WRITE).then_some(id))),
            Action::Cas { old, new, took: true } if old != new && value.is_none_or(|value| value == old) => {
                (value, writes) = (Some(new), vec![id]);
            }
            Action::Append(_) => {
                value = None;
                writes.push(id);
            }
            Action::Read(_) | Action::ReadBlank(_) | Action::Cas { .. } => {}
        }
    }
    Some(sources)
}

/// Returns a write of the value that `reader` has seen: one in `core`, or else the last one that began in time.
fn by_value(part: &RegisterHistory<'_>, core: &[u32], reader: u32) -> Option<Source> {
    let Operation { action, end, .. } = part.history.operations[reader as usize];
    let (value, returned) = (observed(action)?, end.position()?);
    let is_source = |id: &u32| {
        let Operation { action, invoked, .. } = part.history.operations[*id as usize];
        let writes = matches!(action, Action::Write(new) | Action::Cas { new, took: true, .. } if new == value);
        writes && *id != reader && invoked < returned && !part.has_failed(*id)
    };
    let write = core.iter().copied().rfind(is_source).or_else(|| part.members.iter().copied().rfind(is_source))?;
    Some(Source { reader, write })
}

/// Returns the value that an action has found in its register.
pub(super) fn observed(action: Action) -> Option<ValueId> {
    match action {
        Action::Read(value) | Action::ReadBlank(value) | Action::Cas { old: value, took: true, .. } => Some(value),
        Action::Write(_) | Action::Append(_) | Action::Cas { .. } => None,
    }
}
