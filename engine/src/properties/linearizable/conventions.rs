//! The conventions on which a verdict rests. A file does not state them, and the system under test may have others.

use super::history::{Action, End, History, NULL, Operation, ValueId};
use super::register::{ExplanationBudget, RegisterHistory};
use super::search::Found;
use super::{Witness, why};
use indexmap::IndexSet;

/// The number of other first values that are tried for a conflict.
const FIRST_VALUES: usize = 4;

/// Returns a sentence for each convention without which the verdict with this witness could be another. The reason of a
/// conflict itself says whether it rests on the first value of its register.
pub fn notes(history: &History, witness: &Witness) -> Vec<String> {
    let mut notes: Vec<String> = history.order_notice.iter().cloned().collect();
    notes.extend(history.readings.iter().map(|reading| (*reading).to_owned()));
    notes.extend(history.ignored_fields.clone());
    if history.initial != NULL {
        notes.push(format!("every register is assumed to start with {}", why::value(history, history.initial)));
    }
    let among = |ids: &[u32], test: fn(&Operation) -> bool| {
        ids.iter().filter_map(|id| history.operations.get(*id as usize)).any(test)
    };
    let conventions: &[(bool, &str)] = match witness {
        Witness::Linearization(order) => &[
            (
                history.initial == NULL && among(order, |operation| matches!(operation.action, Action::ReadBlank(_))),
                "a get that returns \"\" is assumed to match a key that was never written",
            ),
            (
                among(order, |operation| operation.end == End::Open),
                "an operation whose outcome is unknown may take effect at any time after its invocation",
            ),
            (
                history
                    .operations
                    .iter()
                    .any(|operation| matches!((operation.action, operation.end), (Action::Cas { .. }, End::Fail(_)))),
                "a cas that fails is assumed to say nothing about the value of its register",
            ),
        ],
        Witness::Conflict(conflict) => &[(
            among(&conflict.operations, |operation| matches!(operation.end, End::Fail(_))),
            "an operation that fails is assumed to have had no effect; one that timed out needs the type info",
        )],
        Witness::Unsettled { .. } => &[],
    };
    notes.extend(conventions.iter().filter(|(applies, _)| *applies).map(|(_, sentence)| (*sentence).to_owned()));
    notes
}

/// Returns the end of the reason for a conflict in `part`, if another first value of the register would resolve it or may
/// do so. `core` are the operations in conflict.
pub(super) fn first_value(part: &RegisterHistory<'_>, core: &[u32], steps: &mut ExplanationBudget) -> Option<String> {
    let history = part.history;
    let start = match history.initial {
        NULL => "registers are assumed to start empty".to_owned(),
        initial => format!("registers are assumed to start with {}", why::value(history, initial)),
    };
    let actions = core.iter().map(|id| history.operations[*id as usize].action);
    let mut values: IndexSet<ValueId> = actions.clone().filter_map(observed).collect();
    values.shift_remove(&history.initial);
    let mut may_matter =
        actions.clone().any(|action| matches!(action, Action::Cas { old, took: false, .. } if old == history.initial))
            && core.len() == 1;
    for value in values.into_iter().take(FIRST_VALUES) {
        match part.search_from(value, &[], steps) {
            Found::Order(_) => {
                let value = why::value(history, value);
                return Some(format!("; {start}, and a first value of {value} would explain the history up to there"));
            }
            Found::Unsettled => may_matter = true,
            Found::Nothing { .. } => {}
        }
    }
    may_matter.then(|| format!("; {start}"))
}

fn observed(action: Action) -> Option<ValueId> {
    match action {
        Action::Read(value) | Action::ReadBlank(value) | Action::Cas { old: value, took: true, .. } => Some(value),
        Action::Write(_) | Action::Append(_) | Action::Cas { .. } => None,
    }
}
