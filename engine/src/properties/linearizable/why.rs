//! The sentences of a verdict. They name lines, processes and values as the file does.

use super::history::{Action, Datum, End, History, Notation, Operation, ValueId};
use super::register::RegisterHistory;
use super::stale::StaleRead;

/// The number of other operations that a sentence names.
const NAMED: usize = 3;
/// The number of characters of a string that a sentence shows.
const SHOWN: usize = 40;

/// Says that the search has given up on the register `key`.
pub(super) fn unsettled(history: &History, key: usize, steps: u64) -> String {
    let register = history.keys[key].as_ref().map_or("the register".to_owned(), |key| format!("register {key:?}"));
    format!("inconclusive: not settled within {steps} steps; {register} has too many concurrent operations")
}

/// Says why no order of `part` explains the operation `last`. `core` are the operations in conflict.
pub(super) fn conflict(part: &RegisterHistory<'_>, last: u32, core: &[u32], stale: Option<StaleRead>) -> String {
    let words = Words(part.history);
    let operation = words.operation(last);
    let key = part.history.keys[operation.key as usize].as_ref();
    let on = key.map_or(String::new(), |key| format!(" on register {key:?}"));
    let others: Vec<u32> = core.iter().copied().filter(|id| *id != last).collect();
    let reason = match stale.filter(|stale| stale.reader == last) {
        Some(StaleRead { replaced_by: Some(other), .. }) => format!(
            "but {} before this operation began, and no write of {} can have taken effect in between",
            words.told(other),
            words.observed(operation)
        ),
        Some(StaleRead { value, .. }) => match failed_write(part, value) {
            Some(write) => format!("but every write of {} had failed: {}", words.value(value), words.told(write)),
            None if matches!(operation.action, Action::Read(_)) => "which nobody had written".to_owned(),
            None => format!("but nobody had written {}", words.value(value)),
        },
        None if others.is_empty() => "and no order of the operations up to there explains it".to_owned(),
        None if matches!(operation.end, End::Fail(_)) => {
            format!("but only its effect explains that {}", words.listed(&others))
        }
        None => format!("and no order of the operations explains both this and that {}", words.listed(&others)),
    };
    format!("{}: {}{on}, {reason}", part.history.location(part.until), words.did(operation))
}

/// Returns the last operation that tried to write `value` and failed.
fn failed_write(part: &RegisterHistory<'_>, value: ValueId) -> Option<u32> {
    part.members.iter().copied().rfind(|id| {
        let Operation { action, invoked, .. } = part.history.operations[*id as usize];
        let tried = match action {
            Action::Write(new) => new == value,
            Action::Cas { old, new, .. } => new == value && old != value,
            _ => false,
        };
        tried && invoked < part.until
    })
}

/// Returns a value as the file writes it.
pub(super) fn value(history: &History, id: ValueId) -> String {
    Words(history).value(id)
}

struct Words<'a>(&'a History);

impl Words<'_> {
    fn operation(&self, id: u32) -> Operation {
        self.0.operations[id as usize]
    }

    fn value(&self, id: ValueId) -> String {
        match self.0.values.get(id as usize).unwrap_or(&Datum::Null) {
            Datum::Null if self.0.notation == Notation::Json => "null".to_owned(),
            Datum::Null => "nil".to_owned(),
            Datum::Flag(flag) => flag.to_string(),
            Datum::Integer(integer) => integer.to_string(),
            // Appended strings differ at their ends.
            Datum::Text(text) => match text.char_indices().rev().nth(SHOWN) {
                Some((cut, letter)) => format!("{:?}", format!("…{}", &text[cut + letter.len_utf8()..])),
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

    /// "process 2 read 1".
    fn did(&self, Operation { process, action, end, .. }: Operation) -> String {
        let verb = |past: &str, plain: &str| match end {
            End::Fail(_) => format!("failed to {plain}"),
            End::Ok(_) | End::Open => past.to_owned(),
        };
        let what = match action {
            Action::Read(value) | Action::ReadBlank(value) => format!("read {}", self.value(value)),
            Action::Write(value) => format!("{} {}", verb("wrote", "write"), self.value(value)),
            Action::Append(piece) => format!("{} {}", verb("appended", "append"), self.value(piece)),
            Action::Cas { old, new, took: true } => {
                format!("{} {} with {}", verb("replaced", "replace"), self.value(old), self.value(new))
            }
            Action::Cas { old, took: false, .. } => format!("found a value other than {}", self.value(old)),
        };
        format!("process {process} {what}")
    }

    /// "process 2 read 1 (line 6)".
    fn told(&self, id: u32) -> String {
        let operation = self.operation(id);
        format!("{} ({})", self.did(operation), self.0.location(operation.end.position().unwrap_or(operation.invoked)))
    }

    /// Names the last few of `ids` that took effect, and counts the others.
    fn listed(&self, ids: &[u32]) -> String {
        let completed: Vec<u32> =
            ids.iter().copied().filter(|id| matches!(self.operation(*id).end, End::Ok(_))).collect();
        let named = if completed.is_empty() { ids } else { &completed };
        let named = &named[named.len().saturating_sub(NAMED)..];
        let mut told: Vec<String> = named.iter().map(|id| self.told(*id)).collect();
        let last = told.pop().unwrap_or_default();
        let all = if told.is_empty() { last } else { format!("{} and {last}", told.join(", ")) };
        match ids.len() - named.len() {
            0 => all,
            1 => format!("{all}, given the outcome of one other operation"),
            count => format!("{all}, given the outcomes of {count} other operations"),
        }
    }
}
