//! Builds the messages that explain a linearizability verdict, with lines, processes and values as the history file has
//! them.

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

/// Explains why the operation `last` cannot be linearized. `core` lists the conflicting operations, and `sources` the
/// writes that they observed.
pub(super) fn conflict(
    register: &RegisterHistory<'_>,
    last: u32,
    core: &[u32],
    sources: &[Source],
    stale: Option<StaleRead>,
) -> String {
    let describer = Describer(register.history);
    let operation = describer.operation(last);
    let key = register.history.keys[operation.key as usize].as_ref();
    let on_register = key.map_or(String::new(), |key| format!(" on register {key:?}"));
    let others: Vec<u32> = core.iter().copied().filter(|id| *id != last).collect();
    let head = format!("{}: {}{on_register}", register.history.location(register.until), describer.outcome(operation));
    if let Some((old, Source { reader, write })) = inversion(register.history, last, &others, sources) {
        let read = describer.located_outcome(reader);
        let newer = describer.invocation(write);
        let older = describer.located_outcome(old);
        return format!(
            "{head}, but {read} before this operation began, and that value is newer: {newer} after {older}"
        );
    }
    let reason = match stale.filter(|stale| stale.reader == last) {
        Some(StaleRead { replaced_by: Some(other), .. }) => format!(
            "but {} before this operation began, and no write of {} can have taken effect in between",
            describer.located_outcome(other),
            describer.observed(operation)
        ),
        Some(StaleRead { value, .. }) => match failed_write(register, value) {
            Some(write) => format!(
                "but every write of {} had failed: {}",
                describer.value(value),
                describer.located_outcome(write)
            ),
            None if matches!(operation.action, Action::Read(_)) => "which nobody had written".to_owned(),
            None => format!("but nobody had written {}", describer.value(value)),
        },
        None if others.is_empty() => "and no order of the operations up to there explains it".to_owned(),
        None if matches!(operation.end, End::Fail(_)) => {
            format!("but only its effect explains that {}", describer.list(&others))
        }
        None => format!("and no order of the operations explains both this and that {}", describer.list(&others)),
    };
    let pending: IndexSet<u32> =
        sources.iter().map(|source| source.write).filter(|write| register.ends_at(*write).is_none()).collect();
    let pending: Vec<String> =
        pending.iter().take(MAX_LISTED_OPERATIONS).map(|write| describer.invocation(*write)).collect();
    let pending = if pending.is_empty() { String::new() } else { format!("; {}", pending.join(", and ")) };
    format!("{head}, {reason}{pending}")
}

/// Detects a new/old inversion: `last` reads an old value after another read has returned a newer one, and `others`
/// consists of exactly that read and the old write. Returns the old write, and the earlier read with its source.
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
    Describer(history).value(id)
}

/// Formats the operations and values of a history.
struct Describer<'a>(&'a History);

impl Describer<'_> {
    fn operation(&self, id: u32) -> Operation {
        self.0.operations[id as usize]
    }

    fn value(&self, id: ValueId) -> String {
        match self.0.values.get(id as usize).unwrap_or(&Datum::Null) {
            Datum::Null if self.0.notation == Notation::Json => "null".to_owned(),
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
        let clause = self
            .clause(Operation { action: without_result(operation.action), ..operation }, |_, infinitive| {
                format!("began to {infinitive}")
            });
        format!("{clause} ({})", self.0.location(operation.invoked))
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
        format!("process {process} {predicate}")
    }

    /// Describes an outcome with its location: "process 2 read 1 (line 6)".
    fn located_outcome(&self, id: u32) -> String {
        let operation = self.operation(id);
        format!(
            "{} ({})",
            self.outcome(operation),
            self.0.location(operation.end.position().unwrap_or(operation.invoked))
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
