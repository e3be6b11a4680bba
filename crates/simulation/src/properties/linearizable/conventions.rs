//! The conventions on which a verdict rests. A file does not state them, and the system under test may have others.

use super::history::{Action, Datum, End, History, NULL, Operation, ValueId};
use super::register::{ExplanationBudget, RegisterHistory};
use super::search::Found;
use super::sources::{Source, observed};
use super::{Conflict, Witness, why};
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
            rests_on_failure(history, conflict),
            "an operation that fails is assumed to have had no effect; one that timed out needs the type info",
        )],
        Witness::Unsettled { .. } => &[],
    };
    notes.extend(conventions.iter().filter(|(applies, _)| *applies).map(|(_, sentence)| (*sentence).to_owned()));
    notes
}

/// Returns the completions of the operations of `conflict` on the last line of its prefix, as ascending (position, operation).
pub(super) fn ends_on_last_line(history: &History, conflict: &Conflict) -> Vec<(u32, u32)> {
    let end = |id: &u32| Some((history.operations.get(*id as usize)?.end.position()?, *id));
    let mut ends: Vec<_> =
        conflict.operations.iter().filter_map(end).filter(|(at, _)| history.line(*at) == conflict.prefix).collect();
    ends.sort_unstable();
    ends
}

/// Returns whether an operation of `conflict` fails within its prefix. A later failure has no part in it.
fn rests_on_failure(history: &History, conflict: &Conflict) -> bool {
    let until = ends_on_last_line(history, conflict).last().map_or(0, |(at, _)| *at);
    let mut operations = conflict.operations.iter().filter_map(|id| history.operations.get(*id as usize));
    operations.any(|operation| matches!(operation.end, End::Fail(at) if at <= until))
}

/// Returns the end of the reason for a conflict in `part`, if it rests on the first value of the registers or may do so.
/// `registers` has the operations on each register, and `core` those in conflict. Another first value is suggested only if
/// the rest of the history is not known to contradict it.
pub(super) fn first_value(
    part: &RegisterHistory<'_>,
    registers: &[Vec<u32>],
    core: &[u32],
    sources: &[Source],
    steps: &mut ExplanationBudget,
) -> Option<String> {
    let history = part.history;
    let start = match history.initial {
        NULL => "registers are assumed to start empty".to_owned(),
        initial => format!("registers are assumed to start with {}", why::value(history, initial)),
    };
    let mut may_matter = matches!(core, [only] if matches!(history.operations[*only as usize].action,
        Action::Cas { old, took: false, .. } if old == history.initial));
    let mut refuted = None;
    for value in plausible_first_values(part, core, sources).into_iter().take(FIRST_VALUES) {
        match part.search_from(value, &[], steps) {
            Found::Order(_) => {}
            Found::Unsettled => {
                may_matter = true;
                continue;
            }
            Found::Nothing { .. } => continue,
        }
        let shown = why::value(history, value);
        let mut is_linearizable = |until| {
            let mut is_settled = true;
            for members in registers {
                match (RegisterHistory { history, members, until }).search_from(value, &[], steps) {
                    Found::Order(_) => {}
                    Found::Unsettled => is_settled = false,
                    Found::Nothing { .. } => return Some(false),
                }
            }
            is_settled.then_some(true)
        };
        match (is_linearizable(part.until), is_linearizable(u32::MAX)) {
            (Some(false), _) | (_, Some(false)) => refuted = refuted.or(Some(shown)),
            (None, None) => may_matter = true,
            _ => return Some(format!("; {start}, and a first value of {shown} would explain the history up to there")),
        }
    }
    let futile =
        refuted.map(|value| format!("; even if registers start with {value}, the history is not linearizable"));
    may_matter.then(|| format!("; {start}")).or(futile)
}

/// Returns the values that `core` has seen and that a register may have had from the start: those that no write explains, and
/// the usual defaults.
fn plausible_first_values(part: &RegisterHistory<'_>, core: &[u32], sources: &[Source]) -> IndexSet<ValueId> {
    let history = part.history;
    let is_default = |value: ValueId| {
        history.is_blank(value) || matches!(history.values[value as usize], Datum::Integer(0) | Datum::Flag(false))
    };
    let plausible = |id: &u32| {
        let value = observed(history.operations[*id as usize].action)?;
        let is_written = sources.iter().any(|source| source.reader == *id && !part.has_failed(source.write));
        (value != history.initial && (!is_written || is_default(value))).then_some(value)
    };
    core.iter().filter_map(plausible).collect()
}
