//! Builds the messages that explain a linearizability verdict, with lines, processes and values as the history file has
//! them.

use super::error::HistoryError;
use super::history::{Action, Datum, End, History, Notation, Operation, ValueId};
use super::register::{RegisterHistory, without_result};
use super::sources::{Source, observed};
use super::stale::StaleRead;
use crate::english;
use indexmap::IndexSet;

/// The maximum number of other operations that a message lists.
const MAX_LISTED_OPERATIONS: usize = 3;
/// The maximum number of characters of a string that a message shows.
const MAX_SHOWN_CHARS: usize = 40;

/// Returns the message for a search that gave up on the register `key`.
pub(super) fn unsettled(history: &History, key: usize, steps: u64) -> String {
    let register = history.keys[key].as_ref().map_or("the register".to_owned(), |key| format!("register {key:?}"));
    format!("inconclusive: not settled within {steps} steps; {register} has too many concurrent operations")
}

pub(super) const NOTHING_SUCCEEDED: &str = "inconclusive: no operation completed with ok, so there is nothing to check";

const CHOOSE_ORDER: &str = "choose the order of the entries (--order file or --order time)";

/// Returns the message for a history whose verdict in the order of the file is not confirmed by its timestamps.
pub(super) fn order_matters(by_file: bool, by_time: Option<bool>) -> String {
    let verdict = if by_file { "linearizable" } else { "not linearizable" };
    let other = match by_time {
        Some(true) => "it is linearizable",
        Some(false) => "it is not",
        None => "the search gave up",
    };
    format!(
        "inconclusive: the history is {verdict} in the order of the file, but in the order of its times {other}; \
         {CHOOSE_ORDER}"
    )
}

/// Returns the message for a history whose timestamps cast doubt on the order of the file, but give no other order.
pub(super) fn unusable_times(cause: &HistoryError) -> String {
    format!("inconclusive: {cause}; correct the times, or take the entries in the order of the file (--order file)")
}

/// Explains why the operation `last` cannot be linearized. `core` lists the conflicting operations, and `sources` the
/// writes that they observed.
pub(super) fn conflict(
    register: &RegisterHistory<'_>,
    last: u32,
    core: &[u32],
    sources: &[Source],
    stale: Option<StaleRead>,
) -> String {
    let describer = Describer { history: register.history };
    let operation = describer.operation(last);
    let key = register.history.keys[operation.key as usize].as_ref();
    let on_register = key.map_or(String::new(), |key| format!(" on register {key:?}"));
    let others: Vec<u32> = core.iter().copied().filter(|id| *id != last).collect();
    let location = register.history.location(register.until);
    let outcome = format!("{location}: {}{on_register}", describer.outcome(operation));

    if let Some(inversion) = find_inversion(register.history, last, &others, sources) {
        let read = describer.located_outcome(inversion.earlier_read);
        let newer = describer.invocation(inversion.new_write);
        let older = describer.located_outcome(inversion.old_write);
        return format!(
            "{outcome}, but {read} before this operation began, and that value is newer: {newer} after {older}"
        );
    }

    let reason = match stale {
        Some(stale) if stale.reader == last => stale_read_clause(register, stale),
        _ if others.is_empty() => "and no order of the operations up to there explains it".to_owned(),
        _ if matches!(operation.end, End::Fail(_)) => {
            format!("but only its effect explains that {}", describer.list(&others))
        }
        _ => format!("and no order of the operations explains both this and that {}", describer.list(&others)),
    };
    format!("{outcome}, {reason}{}", pending_writes_clause(register, sources))
}

/// Explains why the register cannot have held the value that a stale read observed.
fn stale_read_clause(register: &RegisterHistory<'_>, stale: StaleRead) -> String {
    let describer = Describer { history: register.history };
    let reader = describer.operation(stale.reader);
    if let Some(other) = stale.replaced_by {
        return format!(
            "but {} before this operation began, and no write of {} can have taken effect in between",
            describer.located_outcome(other),
            describer.observed(reader)
        );
    }

    let value = describer.value(stale.value);
    match failed_write(register, stale.value) {
        Some(write) => format!("but every write of {value} had failed: {}", describer.located_outcome(write)),
        None if matches!(reader.action, Action::Read(_)) => "which nobody had written".to_owned(),
        None => format!("but nobody had written {value}"),
    }
}

/// Lists the observed writes that had not completed yet. Returns an empty string if there are none.
fn pending_writes_clause(register: &RegisterHistory<'_>, sources: &[Source]) -> String {
    let writes = sources.iter().map(|source| source.write);
    let pending: IndexSet<u32> = writes.filter(|write| register.ends_at(*write).is_none()).collect();
    if pending.is_empty() {
        return String::new();
    }

    let describer = Describer { history: register.history };
    let clauses: Vec<String> =
        pending.iter().take(MAX_LISTED_OPERATIONS).map(|write| describer.invocation(*write)).collect();
    format!("; {}", clauses.join(", and "))
}

/// A new/old inversion: an operation observes `old_write`, although `earlier_read` has already observed `new_write`.
///
/// For example, a write of 1 completes before a write of 2 begins. One read returns 2, and a later read returns 1.
struct Inversion {
    old_write: u32,
    new_write: u32,
    earlier_read: u32,
}

/// Finds an inversion that ends with `last`, if the `others` in conflict are just the old write and the earlier read.
fn find_inversion(history: &History, last: u32, others: &[u32], sources: &[Source]) -> Option<Inversion> {
    let old_write = sources.iter().find(|source| source.reader == last)?.write;
    let earlier_read = match *others {
        [first, second] if first == old_write => second,
        [first, second] if second == old_write => first,
        _ => return None,
    };
    let new_write = sources.iter().find(|source| source.reader == earlier_read)?.write;

    let Action::Read(new_value) = history.operations[earlier_read as usize].action else { return None };
    if observed(history.operations[last as usize].action) == Some(new_value) {
        return None;
    }

    let is_inverted = precedes(history, old_write, new_write) && precedes(history, earlier_read, last);
    is_inverted.then_some(Inversion { old_write, new_write, earlier_read })
}

/// Returns whether the operation `first` succeeded before `second` was invoked.
fn precedes(history: &History, first: u32, second: u32) -> bool {
    let invoked = history.operations[second as usize].invoked;
    matches!(history.operations[first as usize].end, End::Ok(completed) if completed < invoked)
}

/// Returns the last operation that tried to write `value` and failed.
fn failed_write(register: &RegisterHistory<'_>, value: ValueId) -> Option<u32> {
    register.operation_ids.iter().copied().rfind(|id| {
        let Operation { action, invoked, .. } = register.history.operations[*id as usize];
        let tried = match action {
            Action::Write(new) => new == value,
            Action::Cas { old, new, .. } => new == value && old != value,
            _ => false,
        };
        tried && invoked < register.until
    })
}

/// Formats a value in the notation of the history file.
pub(super) fn value(history: &History, id: ValueId) -> String {
    Describer { history }.value(id)
}

/// Formats the operations and values of a history.
struct Describer<'a> {
    history: &'a History,
}

impl Describer<'_> {
    fn operation(&self, id: u32) -> Operation {
        self.history.operations[id as usize]
    }

    fn value(&self, id: ValueId) -> String {
        match self.history.values.get(id as usize).unwrap_or(&Datum::Null) {
            Datum::Null if self.history.notation == Notation::Json => "null".to_owned(),
            Datum::Null => "nil".to_owned(),
            Datum::Bool(flag) => flag.to_string(),
            Datum::Integer(integer) => integer.to_string(),
            // Keep the end of a long string, since that is where appends make strings differ.
            Datum::Text(text) => match text.char_indices().rev().nth(MAX_SHOWN_CHARS) {
                Some((cut, character)) => format!("{:?}", format!("…{}", &text[cut + character.len_utf8()..])),
                None => format!("{text:?}"),
            },
        }
    }

    fn observed(&self, operation: Operation) -> String {
        let (Action::Read(value)
        | Action::ReadBlank(value)
        | Action::Write(value)
        | Action::Append(value)
        | Action::Cas { old: value, .. }) = operation.action;
        self.value(value)
    }

    /// Describes an outcome: "process 2 read 1".
    fn outcome(&self, operation: Operation) -> String {
        self.clause(operation, |past, infinitive| match operation.end {
            End::Fail(_) => format!("failed to {infinitive}"),
            End::Ok(_) | End::Open => past.to_owned(),
        })
    }

    /// Describes an invocation: "process 2 began to write 1 (line 5)".
    fn invocation(&self, id: u32) -> String {
        let operation = self.operation(id);
        let attempt = Operation { action: without_result(operation.action), ..operation };
        let clause = self.clause(attempt, |_, infinitive| format!("began to {infinitive}"));
        format!("{clause} ({})", self.history.location(operation.invoked))
    }

    /// Describes an operation. `verb` builds the verb phrase from the past tense and the infinitive.
    fn clause(&self, Operation { process, action, .. }: Operation, verb: impl Fn(&str, &str) -> String) -> String {
        let predicate = match action {
            Action::Read(value) | Action::ReadBlank(value) => format!("read {}", self.value(value)),
            Action::Write(value) => format!("{} {}", verb("wrote", "write"), self.value(value)),
            Action::Append(suffix) => format!("{} {}", verb("appended", "append"), self.value(suffix)),
            Action::Cas { old, new, swapped: true } => {
                format!("{} {} with {}", verb("replaced", "replace"), self.value(old), self.value(new))
            }
            Action::Cas { old, swapped: false, .. } => format!("found a value other than {}", self.value(old)),
        };
        format!("process {} {predicate}", self.history.processes[process as usize])
    }

    /// Describes an outcome with its location: "process 2 read 1 (line 6)".
    fn located_outcome(&self, id: u32) -> String {
        let operation = self.operation(id);
        format!(
            "{} ({})",
            self.outcome(operation),
            self.history.location(operation.end.position().unwrap_or(operation.invoked))
        )
    }

    /// Names the last few of `ids` that took effect, and counts the others.
    fn list(&self, ids: &[u32]) -> String {
        let completed: Vec<u32> =
            ids.iter().copied().filter(|id| matches!(self.operation(*id).end, End::Ok(_))).collect();
        let named = if completed.is_empty() { ids } else { &completed };
        let named = &named[named.len().saturating_sub(MAX_LISTED_OPERATIONS)..];
        let all = english::and(named.iter().map(|id| self.located_outcome(*id)));
        match ids.len() - named.len() {
            0 => all,
            1 => format!("{all}, given the outcome of one other operation"),
            count => format!("{all}, given the outcomes of {count} other operations"),
        }
    }
}
