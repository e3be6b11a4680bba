//! Reports the conventions that a linearizability verdict depends on, such as "registers start empty".
//!
//! A history file does not state its conventions, and the system under test may follow different ones.
//!
//! A *witness* is the evidence for a verdict: a linearization, or a *conflict*, which is a set of operations that no
//! order explains. A conflict's *prefix* is the history up to the line at which it stops being linearizable. A
//! [`Source`] pairs an operation with the write whose value it observed.

use super::history::{Action, Datum, End, History, NULL, Operation, ValueId};
use super::register::{Completion, END_OF_HISTORY, ExplanationBudget, RegisterHistory};
use super::search::SearchResult;
use super::sources::{Source, observed};
use super::{Conflict, Witness, explanation};
use indexmap::IndexSet;

/// The maximum number of alternative initial values that are tried for a conflict.
const MAX_INITIAL_VALUES: usize = 4;

/// Returns a note for each convention that may have affected the verdict with this witness. Whether a conflict depends
/// on the register's initial value is stated in the conflict's own explanation instead.
pub fn notes(history: &History, witness: &Witness) -> Vec<String> {
    let mut notes: Vec<String> = history.order_notice.iter().cloned().collect();
    notes.extend(history.conventions.iter().map(|convention| (*convention).to_owned()));
    notes.extend(history.ignored_fields.clone());
    if history.initial != NULL {
        notes.push(format!("every register is assumed to start with {}", explanation::value(history, history.initial)));
    }
    match witness {
        Witness::Linearization(order) => {
            notes.extend(linearization_notes(history, order).into_iter().map(str::to_owned))
        }
        Witness::Conflict(conflict) => notes.extend(conflict_notes(history, conflict).into_iter().map(str::to_owned)),
        Witness::Unsettled { .. } => {}
    }
    notes
}

/// Returns the conventions that `conflict` relies on.
fn conflict_notes(history: &History, conflict: &Conflict) -> Vec<&'static str> {
    let mut notes = Vec::new();
    if depends_on_failure(history, conflict) {
        notes.push("an operation that fails is assumed to have had no effect; one that timed out needs the type info");
    }
    let mut operations = conflict.operations.iter().filter_map(|id| history.operations.get(*id as usize));
    if operations.any(|operation| matches!(operation.action, Action::Read(NULL))) {
        notes.push("a read of nil or null is assumed to have found the register empty; Knossos accepts it at any time");
    }
    notes
}

/// Returns the conventions that the linearization `order` relies on.
fn linearization_notes(history: &History, order: &[u32]) -> Vec<&'static str> {
    let linearized = || order.iter().filter_map(|id| history.operations.get(*id as usize));
    let mut notes = Vec::new();
    if history.initial == NULL && linearized().any(|operation| matches!(operation.action, Action::ReadBlank(_))) {
        notes.push("a get that returns \"\" is assumed to match a key that was never written");
    }
    if linearized().any(|operation| operation.end == End::Open) {
        notes.push("an operation whose outcome is unknown may take effect at any time after its invocation");
    }
    let is_failed_cas =
        |operation: &Operation| matches!((operation.action, operation.end), (Action::Cas { .. }, End::Fail(_)));
    if history.operations.iter().any(is_failed_cas) {
        notes.push("a cas that fails is assumed to say nothing about the value of its register");
    }
    notes
}

/// Returns the completions of the operations of `conflict` on the last line of its prefix, in real-time order.
pub(super) fn ends_on_last_line(history: &History, conflict: &Conflict) -> Vec<Completion> {
    let mut completions = Vec::new();
    for &id in &conflict.operations {
        if let Some(operation) = history.operations.get(id as usize)
            && let Some(position) = operation.end.position()
            && history.line(position) == conflict.prefix
        {
            completions.push(Completion { position, id });
        }
    }
    completions.sort_unstable();
    completions
}

/// Returns whether an operation of `conflict` fails within its prefix. Later failures cannot affect the conflict.
fn depends_on_failure(history: &History, conflict: &Conflict) -> bool {
    let until = ends_on_last_line(history, conflict).last().map_or(0, |completion| completion.position);
    let mut operations = conflict.operations.iter().filter_map(|id| history.operations.get(*id as usize));
    operations.any(|operation| matches!(operation.end, End::Fail(position) if position <= until))
}

/// Returns a clause to append to the explanation of a conflict, if the conflict may depend on the initial value.
///
/// `registers` lists the operations on each register, and `core` those in conflict. A different initial value is
/// suggested only if the rest of the history is not known to contradict it.
pub(super) fn initial_value_clause(
    register: &RegisterHistory<'_>,
    registers: &[Vec<u32>],
    core: &[u32],
    sources: &[Source],
    budget: &mut ExplanationBudget,
) -> Option<String> {
    let history = register.history;
    let assumption = match history.initial {
        NULL => "registers are assumed to start empty".to_owned(),
        initial => format!("registers are assumed to start with {}", explanation::value(history, initial)),
    };

    let mut may_matter = is_lone_failed_cas(history, core);
    let mut refuted = None;
    for value in plausible_initial_values(register, core, sources).into_iter().take(MAX_INITIAL_VALUES) {
        let value_text = explanation::value(history, value);
        match try_initial_value(register, registers, value, budget) {
            Trial::ConflictRemains => {}
            Trial::Inconclusive => may_matter = true,
            Trial::ConflictsElsewhere => refuted = refuted.or(Some(value_text)),
            Trial::Resolves => {
                return Some(format!(
                    "; {assumption}, and a first value of {value_text} would explain the history up to there"
                ));
            }
        }
    }

    if may_matter {
        return Some(format!("; {assumption}"));
    }
    refuted.map(|value| format!("; even if registers start with {value}, the history is not linearizable"))
}

/// Returns whether the conflict is a single `cas` that did not find the initial value. Any other initial value may
/// resolve such a conflict.
fn is_lone_failed_cas(history: &History, core: &[u32]) -> bool {
    let [id] = core else { return false };
    let action = history.operations[*id as usize].action;
    matches!(action, Action::Cas { old, swapped: false, .. } if old == history.initial)
}

/// What happens to a conflict if the registers start with another value.
enum Trial {
    ConflictRemains,
    /// The conflict disappears, but there is another one, later or on another register.
    ConflictsElsewhere,
    /// The history becomes linearizable at least up to the end of the conflict.
    Resolves,
    Inconclusive,
}

/// Checks the history again with another initial value: first the conflicting `register`, then all `registers`.
fn try_initial_value(
    register: &RegisterHistory<'_>,
    registers: &[Vec<u32>],
    initial: ValueId,
    budget: &mut ExplanationBudget,
) -> Trial {
    match register.search_from(initial, &[], budget) {
        SearchResult::Order(_) => {}
        SearchResult::Inconclusive => return Trial::Inconclusive,
        SearchResult::NotLinearizable { .. } => return Trial::ConflictRemains,
    }

    let prefix_verdict = is_linearizable_from(register.history, registers, initial, register.until, budget);
    let full_verdict = is_linearizable_from(register.history, registers, initial, END_OF_HISTORY, budget);
    match (prefix_verdict, full_verdict) {
        (Some(false), _) | (_, Some(false)) => Trial::ConflictsElsewhere,
        (None, None) => Trial::Inconclusive,
        _ => Trial::Resolves,
    }
}

/// Returns whether the history up to position `until` is linearizable if every register starts with `initial`, or
/// `None` if the budget runs out.
fn is_linearizable_from(
    history: &History,
    registers: &[Vec<u32>],
    initial: ValueId,
    until: u32,
    budget: &mut ExplanationBudget,
) -> Option<bool> {
    let mut verdict = Some(true);
    for operation_ids in registers {
        let register = RegisterHistory { history, operation_ids, until };
        match register.search_from(initial, &[], budget) {
            SearchResult::Order(_) => {}
            SearchResult::Inconclusive => verdict = None,
            SearchResult::NotLinearizable { .. } => return Some(false),
        }
    }
    verdict
}

/// Returns the candidates for the initial value: each value observed in `core` that no write explains or that is a
/// common default (`""`, 0 or `false`).
fn plausible_initial_values(register: &RegisterHistory<'_>, core: &[u32], sources: &[Source]) -> IndexSet<ValueId> {
    let history = register.history;
    let mut candidates = IndexSet::new();
    for &id in core {
        let Some(value) = observed(history.operations[id as usize].action) else { continue };
        if value == history.initial {
            continue;
        }

        let is_written = sources.iter().any(|source| source.reader == id && !register.has_failed(source.write));
        if !is_written || is_common_default(history, value) {
            candidates.insert(value);
        }
    }
    candidates
}

fn is_common_default(history: &History, value: ValueId) -> bool {
    history.is_blank(value) || matches!(history.values[value as usize], Datum::Integer(0) | Datum::Bool(false))
}
