//! Inspects the lines of a log that hold no readable entry, so that a damaged entry is rejected instead of skipped.
//!
//! A lost completion is the dangerous case, because an operation without an outcome fits into any order. While a client
//! is *waiting* for its completion, even a fragment of an entry therefore counts.

use super::super::error::{EntryError, HistoryError};
use super::super::history::Kind;
use super::super::process::Process;
use super::{Fields, parse_function, parse_kind, parse_process, quoted};
use indexmap::IndexMap;

#[derive(Clone, Copy)]
struct Line<'a> {
    number: usize,
    text: &'a str,
}

impl Line<'_> {
    fn error(self) -> HistoryError {
        EntryError::DamagedEntry { found: quoted(self.text.trim()) }.at_line(self.number)
    }
}

#[derive(Default)]
pub(super) struct SkippedLines<'a> {
    /// For each waiting client, the first line that may be a fragment of its completion.
    waiting: IndexMap<Process, Option<Line<'a>>>,
    /// The first line that looks like a whole entry.
    first_entry: Option<Line<'a>>,
    /// The number of braces that earlier lines have left open. Jepsen's analysis quotes entries in such a map.
    open_braces: usize,
}

impl<'a> SkippedLines<'a> {
    pub(crate) fn is_waiting(&self, process: &Process) -> bool {
        self.waiting.contains_key(process)
    }

    /// Records an entry that has been read.
    pub(crate) fn track(&mut self, fields: &Fields) {
        self.open_braces = 0;
        let Some(process) = fields.parsed_process().filter(|_| !fields.is_nemesis()) else { return };
        if fields.parsed_kind() == Some(Kind::Invoke) {
            self.waiting.insert(process, None);
        } else {
            self.waiting.swap_remove(&process);
        }
    }

    /// Records a line in which no entry was found.
    pub(crate) fn add(&mut self, number: usize, text: &'a str) {
        let is_within_map = self.open_braces > 0 && text.starts_with(char::is_whitespace);
        let opened = text.matches('{').count() + if is_within_map { self.open_braces } else { 0 };
        self.open_braces = opened.saturating_sub(text.matches('}').count());
        if is_within_map {
            return;
        }

        let line = Line { number, text };
        if has_entry_as_map(text) {
            self.first_entry.get_or_insert(line);
        }
        self.inspect_words(line);
        let columns: Vec<&str> = text.split_whitespace().collect();
        for (index, column) in columns.iter().enumerate() {
            if let Some(process) = parse_process(column.trim_start_matches(['[', '(']))
                && let Some(fragment) = self.waiting.get_mut(&process)
                && (index == 0 || may_follow_process(&columns[index + 1..]))
            {
                fragment.get_or_insert(line);
            }
        }
    }

    /// Fails if a line so far looks like a whole entry.
    pub(crate) fn check_for_entries(&self) -> Result<(), HistoryError> {
        self.first_entry.map_or(Ok(()), |line| Err(line.error()))
    }

    /// Fails if a line looks like a whole entry, or like a fragment of a completion that never came.
    pub(super) fn finish(self) -> Result<(), HistoryError> {
        self.check_for_entries()?;
        self.waiting.into_values().flatten().min_by_key(|line| line.number).map_or(Ok(()), |line| Err(line.error()))
    }

    /// Looks for a type and a function in any case and with any punctuation, as in `3,OK,read,1`.
    fn inspect_words(&mut self, line: Line<'a>) {
        let text = line.text.to_lowercase();
        let mut pairs = words(&text).zip(words(&text).skip(1));
        // `INFO` is also a log level, and a lost `info` changes nothing.
        let is_entry =
            |(kind, f): &(&str, &str)| matches!(*kind, "invoke" | "ok" | "fail") && parse_function(f).is_some();
        let Some((kind, _)) = pairs.find(is_entry) else { return };
        if kind == "invoke" || text.contains(&format!(":{kind}")) {
            self.first_entry.get_or_insert(line);
        }
        // Prose can have "ok, read" too, so it needs the process as well, unless it is the second half of a split line.
        let lacks_process = text.trim_start().starts_with(kind);
        for (process, fragment) in &mut self.waiting {
            let name = match process {
                Process::Number(number) => number.to_string(),
                Process::Name(name) => name.to_lowercase(),
            };
            if lacks_process || text.contains(&name) {
                fragment.get_or_insert(line);
            }
        }
    }
}

/// Returns whether a record is a structured logger's message without any field or word of an operation.
pub(super) fn is_other_output(record: &str, fields: &Fields) -> bool {
    let Fields { process, kind, f, client, .. } = fields;
    if ![process, kind, f, client].iter().all(|field| field.is_null()) || fields.value.is_some() {
        return false;
    }
    let text = record.to_lowercase();
    let describes_operation = |word| matches!(word, "invoke" | "ok" | "fail") || parse_function(word).is_some();
    words(&text).any(|word| matches!(word, "msg" | "message")) && !words(&text).any(describes_operation)
}

fn words(text: &str) -> impl Iterator<Item = &str> + Clone {
    text.split(|character: char| !character.is_alphanumeric()).filter(|word| !word.is_empty())
}

/// Returns whether the outermost map of `text` has the fields of an entry.
fn has_entry_as_map(text: &str) -> bool {
    let outermost = text.match_indices('{').nth(1).map_or(text, |(inner, _)| &text[..inner]);
    let has = |name: &str| words(outermost).any(|word| word == name);
    let has_type = words(outermost)
        .zip(words(outermost).skip(1))
        .any(|(name, value)| name == "type" && parse_kind(value).is_some_and(|kind| kind != Kind::Info));
    (has("process") && has_type) || (has("ClientId") && has("Input"))
}

/// Returns whether `columns` may be what remains of a completion after its process.
fn may_follow_process(columns: &[&str]) -> bool {
    let Some(first) = columns.first() else { return true };
    let is_function = |column: &&str| parse_function(column.trim_start_matches(':')).is_some();
    first.starts_with(':')
        || "ok".starts_with(first)
        || "fail".starts_with(first)
        || columns.iter().take(2).any(is_function)
}
