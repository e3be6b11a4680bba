//! Finds the *sources* of a linearizability conflict: the writes whose values the conflicting operations observed.
//!
//! Such a write need not be part of the conflict itself, for example if it is still pending, but the explanation would
//! be hard to follow without it.

use super::history::{Action, End, NULL, Operation, ValueId};
use super::register::{ExplanationBudget, INITIAL_WRITE, RegisterHistory};
use super::search::SearchResult;
use indexmap::IndexMap;

/// An operation, and a write whose effect it has seen.
#[derive(Clone, Copy)]
pub(super) struct Source {
    pub reader: u32,
    pub write: u32,
}

/// Returns the sources of `core`, the sorted ids of the conflicting operations. `last` is the operation that cannot be
/// linearized.
pub(super) fn find(
    register: &RegisterHistory<'_>,
    last: u32,
    core: &[u32],
    budget: &mut ExplanationBudget,
) -> Vec<Source> {
    let is_reader = |id: &u32| {
        let Operation { action, end, .. } = register.history.operations[*id as usize];
        matches!(end, End::Ok(_)) && matches!(action, Action::Read(_) | Action::ReadBlank(_) | Action::Cas { .. })
    };
    let earlier: Vec<u32> = core.iter().copied().filter(|id| *id != last).filter(is_reader).collect();
    let linearized = if earlier.is_empty() { None } else { find_in_linearization(register, &earlier, budget) };

    // Readers that no linearization covers are matched to a write by value. `last` is never covered.
    let covers_earlier = linearized.is_some();
    let mut sources = linearized.unwrap_or_default();
    for reader in core.iter().copied().filter(is_reader) {
        if reader == last || !covers_earlier {
            sources.extend(find_by_value(register, core, reader));
        }
    }
    sources
}

/// Returns the sources of `readers` in a linearization of `register` without its last entry, or `None` if the search
/// gives up.
fn find_in_linearization(
    register: &RegisterHistory<'_>,
    readers: &[u32],
    budget: &mut ExplanationBudget,
) -> Option<Vec<Source>> {
    let before = RegisterHistory { until: register.until - 1, ..*register };
    let SearchResult::Order(order) = before.search(&[], budget) else { return None };
    let calls: IndexMap<u32, _> = before.calls(&[]).into_iter().map(|call| (call.id, call)).collect();
    // The register's value, or `None` after an append, whose result is not tracked.
    let mut value = Some(NULL);
    // The operations that produced that value.
    let mut writes: Vec<u32> = Vec::new();
    let mut sources = Vec::new();
    for id in order {
        let call = &calls[&id];
        if readers.binary_search(&id).is_ok() {
            // A long string has many appends. Omit those that returned before the read began, as it must see them.
            for &write in &writes {
                let is_concurrent = calls[&write].returned.is_none_or(|returned| returned > call.invoked);
                if writes.len() == 1 || is_concurrent {
                    sources.push(Source { reader: id, write });
                }
            }
        }
        match call.action {
            Action::Write(new) => {
                value = Some(new);
                writes = if id == INITIAL_WRITE { Vec::new() } else { vec![id] };
            }
            Action::Cas { old, new, swapped: true } if old != new && value.is_none_or(|value| value == old) => {
                value = Some(new);
                writes = vec![id];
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

/// Returns the last write of the value that `reader` observed, among those invoked before `reader` returned. Writes in
/// `core` are preferred.
fn find_by_value(register: &RegisterHistory<'_>, core: &[u32], reader: u32) -> Option<Source> {
    let Operation { action, end, .. } = register.history.operations[reader as usize];
    let value = observed(action)?;
    let returned = end.position()?;
    let is_source = |id: &u32| {
        let Operation { action, invoked, .. } = register.history.operations[*id as usize];
        let writes = matches!(action, Action::Write(new) | Action::Cas { new, swapped: true, .. } if new == value);
        writes && *id != reader && invoked < returned && !register.has_failed(*id)
    };
    let write =
        core.iter().copied().rfind(is_source).or_else(|| register.operation_ids.iter().copied().rfind(is_source))?;
    Some(Source { reader, write })
}

/// Returns the value that an action has found in its register.
pub(super) fn observed(action: Action) -> Option<ValueId> {
    match action {
        Action::Read(value) | Action::ReadBlank(value) | Action::Cas { old: value, swapped: true, .. } => Some(value),
        Action::Write(_) | Action::Append(_) | Action::Cas { .. } => None,
    }
}
