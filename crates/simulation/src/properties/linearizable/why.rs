//! The sentences of a verdict. They name lines, processes and values as the file does.

use super::history::{Action, Datum, End, History, Notation, Operation, ValueId};
use super::register::{RegisterHistory, reopened};
use super::sources::{Source, observed};
use super::stale::StaleRead;
use crate::english;
use indexmap::IndexSet;

/// The number of other operations that a sentence names.
const NAMED: usize = 3;
/// The number of characters of a string that a sentence shows.
const SHOWN: usize = 40;

/// Says that the search has given up on the register `key`.
pub(super) fn unsettled(history: &History, key: usize, steps: u64) -> String {
    let register = history.keys[key].as_ref().map_or("the register".to_owned(), |key| format!("register {key:?}"));
    format!("inconclusive: not settled within {steps} steps; {register} has too many concurrent operations")
}

/// Says why no order of `part` explains the operation `last`. `core` are the operations in conflict, and
/// `sources` the writes that they have seen.
pub(super) fn conflict(
    part: &RegisterHistory<'_>,
    last: u32,
    core: &[u32],
    sources: &[Source],
    stale: Option<StaleRead>,
) -> String {
    let words = Words(part.history);
    let operation = words.operation(last);
    let key = part.history.keys[operation.key as usize].as_ref();
    let on = key.map_or(String::new(), |key| format!(" on register {key:?}"));
    let others: Vec<u32> = core.iter().copied().filter(|id| *id != last).collect();
    let head = format!("{}: {}{on}", part.history.location(part.until), words.did(operation));
    if let Some((old, Source { reader, write })) = inversion(part.history, last, &others, sources) {
        let (read, newer, older) = (words.told(reader), words.began(write), words.told(old));
        return format!(
            "{head}, but {read} before this operation began, and that value is newer: {newer} after {older}"
        );
    }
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
    let pending: IndexSet<u32> =
        sources.iter().map(|source| source.write).filter(|write| part.ends_at(*write).is_none()).collect();
    let pending: Vec<String> = pending.iter().take(NAMED).map(|write| words.began(*write)).collect();
    let pending = if pending.is_empty() { String::new() } else { format!("; {}", pending.join(", and ")) };
    format!("{head}, {reason}{pending}")
}

/// Finds the conflict in which `last` reads an old value after another read has returned a newer one, and `others` are that read
/// and the old write. Returns the old write, and the earlier read with its write.
fn inversion(history: &History, last: u32, others: &[u32], sources: &[Source]) -> Option<(u32, Source)> {
    let operation = |id: u32| history.operations[id as usize];
    let precedes = |one, other| matches!(operation(one).end, End::Ok(at) if at < operation(other).invoked);
    let old = sources.iter().find(|source| source.reader == last)?.write;
    let new = *sources.iter().find(|source| others == [old, source.reader] || others == [source.reader, old])?;
    let Action::Read(value) = operation(new.reader).action else { return None };
    let differs = observed(operation(last).action) != Some(value);
    (differs && precedes(old, new.write) && precedes(new.reader, last)).then_some((old, new))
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
    fn did(&self, operation: Operation) -> String {
        self.clause(operation, |past, plain| match operation.end {
            End::Fail(_) => format!("failed to {plain}"),
            End::Ok(_) | End::Open => past.to_owned(),
        })
    }

    /// "process 2 began to write 1 (line 5)".
    fn began(&self, id: u32) -> String {
        let operation = self.operation(id);
        let clause = self.clause(Operation { action: reopened(operation.action), ..operation }, |_, plain| {
            format!("began to {plain}")
        });
        format!("{clause} ({})", self.0.location(operation.invoked))
    }

    /// Says what a process did. `verb` gets the past tense and the infinitive.
    fn clause(&self, Operation { process, action, .. }: Operation, verb: impl Fn(&str, &str) -> String) -> String {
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
        let all = english::and(named.iter().map(|id| self.told(*id)));
        match ids.len() - named.len() {
            0 => all,
            1 => format!("{all}, given the outcome of one other operation"),
            count => format!("{all}, given the outcomes of {count} other operations"),
        }
    }
}
