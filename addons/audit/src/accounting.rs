//! Accounts for every line of an audited log file: it is either used, or counted under one reason why it is not.
//!
//! An unused line is *unread* if it may hold an event that Raft's rules need. The report says how to fix such lines.

use super::pluralize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fmt;

/// The maximum number of characters in an example.
const MAX_EXAMPLE_LENGTH: usize = 120;

/// Why a line is not used. If several reasons apply to a line, it is counted under the one that is declared first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Reason {
    Damaged,
    UnknownKind,
    MissingKind,
    Incomplete,
    InvalidFields,
    GenericType,
    UnknownMessage,
    IrrelevantEvent,
    OtherOutput,
    Blank,
}

impl Reason {
    /// Returns its name in the JSON report, and the label that follows a number of lines.
    fn id_and_label(self) -> (&'static str, &'static str) {
        match self {
            Reason::Damaged => ("damaged", "with cut-off or invalid JSON"),
            Reason::UnknownKind => ("unknown_kind", "with an unknown kind of event"),
            Reason::MissingKind => ("missing_kind", "with an event that has no kind"),
            Reason::Incomplete => ("incomplete", "with an incomplete event"),
            Reason::InvalidFields => ("invalid_fields", "with a message whose fields are not a JSON object"),
            Reason::GenericType => ("generic_type", "with a type that does not identify the message"),
            Reason::UnknownMessage => ("unknown_message", "with a message whose type or term is unknown"),
            Reason::IrrelevantEvent => ("irrelevant_event", "with an event that no rule needs"),
            Reason::OtherOutput => ("other_output", "of other output"),
            Reason::Blank => ("blank", "without content"),
        }
    }

    /// Returns how to make such lines readable, or `None` if the audit does not need them.
    fn remedy(self) -> Option<&'static str> {
        Some(match self {
            Reason::Damaged => {
                "Print each event as one line of JSON, in one call. Killing a process can also cut a line off; if so, \
                 repeat the run."
            }
            Reason::UnknownKind => {
                "Use the kinds send, receive, start, restart, crash, commit and members, or say what yours mean."
            }
            Reason::MissingKind => r#"Add a kind, such as "kind":"send" or "kind":"receive"."#,
            Reason::Incomplete => {
                r#"A message needs "from", "to" and "type", any other event "node", and a commit also "index"."#
            }
            Reason::InvalidFields => r#"Print them as in "fields":{"term":1}, not as a string or a list."#,
            Reason::GenericType => r#"Print the name of each message, such as "type":"RequestVote"."#,
            Reason::UnknownMessage => {
                r#"Say what the unknown names mean, and print "fields" as an object with a numeric term."#
            }
            Reason::IrrelevantEvent | Reason::OtherOutput | Reason::Blank => return None,
        })
    }

    /// Returns whether such a line may hold an event that the rules need.
    pub(crate) fn is_unread(self) -> bool {
        self.remedy().is_some()
    }
}

/// The index of a file, and a line number in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Location {
    pub file: u32,
    pub line: u32,
}

/// The lines that are unused for the same reason.
#[derive(Debug)]
struct Group {
    lines: usize,
    first: Location,
    example: String,
}

/// The number and the first of the lines that may hold events, but were not understood.
#[derive(Clone, Copy, Debug)]
pub(super) struct UnreadLines {
    pub lines: usize,
    pub first: Location,
}

/// Counts the lines of all files, and groups the unused ones by reason.
#[derive(Debug, Default)]
pub(super) struct Accounting {
    total: usize,
    unused: BTreeMap<Reason, Group>,
    /// See [`Accounting::last_gap`].
    last_gap: Option<Location>,
    /// The damaged line that follows the latest event of the current file, and so may be its cut-off ending.
    damaged_ending: Option<Location>,
}

impl Accounting {
    /// Counts `lines` lines that begin at `location` as unused.
    pub(crate) fn skip(&mut self, reason: Reason, location: Location, lines: usize, text: &str) {
        let new_group = || Group { lines: 0, first: location, example: excerpt(text) };
        let group = self.unused.entry(reason).or_insert_with(new_group);
        group.lines += lines;

        if reason.is_unread() {
            self.continue_file();
            let last = Location { line: location.line + lines.saturating_sub(1) as u32, ..location };
            if reason == Reason::Damaged {
                self.damaged_ending = Some(last);
            } else {
                self.last_gap = self.last_gap.max(Some(last));
            }
        }
    }

    /// Records that the current file has another event, so that an earlier damaged line is not its ending.
    pub(crate) fn continue_file(&mut self) {
        self.last_gap = self.last_gap.max(self.damaged_ending.take());
    }

    pub(crate) fn end_file(&mut self, lines: usize) {
        self.total += lines;
        self.damaged_ending = None;
    }

    /// Returns the last unread line, apart from a damaged last event of a file, as a killed process leaves it.
    pub(crate) fn last_gap(&self) -> Option<Location> {
        self.last_gap
    }

    fn used(&self) -> usize {
        self.total - self.unused.values().map(|group| group.lines).sum::<usize>()
    }

    pub(crate) fn has(&self, reason: Reason) -> bool {
        self.unused.contains_key(&reason)
    }

    pub(crate) fn unread(&self) -> Option<UnreadLines> {
        let groups = self.unused.iter().filter(|(reason, _)| reason.is_unread()).map(|(_, group)| group);
        Some(UnreadLines {
            first: groups.clone().map(|group| group.first).min()?,
            lines: groups.map(|group| group.lines).sum(),
        })
    }

    /// Returns one notice about the used lines, and one for each reason.
    pub(crate) fn notices(&self, files: &[String]) -> Vec<String> {
        let summary = format!("Used {} of {}.", self.used(), pluralize(self.total, "line", "lines"));
        let groups = self.unused.iter().map(|(reason, group)| group.summarize(*reason, files).to_string());
        std::iter::once(summary).chain(groups).collect()
    }

    /// Returns the unread lines of the first reason that has any.
    pub(crate) fn first_unread(&self, files: &[String]) -> Option<UnusedLines> {
        let (reason, group) = self.unused.iter().find(|(reason, _)| reason.is_unread())?;
        Some(group.summarize(*reason, files))
    }

    pub(crate) fn to_json(&self, files: &[String]) -> Value {
        let groups = self.unused.iter().map(|(reason, Group { lines, first, example, .. })| {
            json!({
                "reason": reason.id_and_label().0,
                "count": lines,
                "may_hide_events": reason.is_unread(),
                "example": {"file": files[first.file as usize], "line": first.line, "text": example},
                "remedy": reason.remedy(),
            })
        });
        json!({"total": self.total, "used": self.used(), "unused": Value::from_iter(groups)})
    }
}

impl Group {
    fn summarize(&self, reason: Reason, files: &[String]) -> UnusedLines {
        UnusedLines {
            reason,
            count: self.lines,
            file: files[self.first.file as usize].clone(),
            line: self.first.line,
            example: self.example.clone(),
        }
    }
}

/// A summary of the lines that are unused for one reason. It displays that reason, and any advice.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnusedLines {
    reason: Reason,
    pub count: usize,
    /// The file of the first such line.
    pub file: String,
    /// The number of that line, counted from 1.
    pub line: u32,
    /// The beginning of that line.
    pub(crate) example: String,
}

impl fmt::Display for UnusedLines {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let lines = pluralize(self.count, "line", "lines");
        let (_, label) = self.reason.id_and_label();
        let mut example = format!("first at {}, line {}", self.file, self.line);
        if !self.example.is_empty() {
            example += &format!(": “{}”", self.example);
        }
        match self.reason.remedy() {
            Some(remedy) => write!(f, "Could not read {lines} {label}, {example}. {remedy}"),
            None => write!(f, "Skipped {lines} {label}, {example}."),
        }
    }
}

/// Returns the beginning of `text` on one line, without characters that control a terminal or the direction of text.
fn excerpt(text: &str) -> String {
    let is_separator = |character: char| {
        character.is_whitespace()
            || character.is_control()
            || matches!(character, '\u{feff}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
    };
    let words = text.split(is_separator).filter(|word| !word.is_empty());
    let mut characters = words.flat_map(|word| std::iter::once(' ').chain(word.chars())).skip(1);
    let mut excerpt: String = characters.by_ref().take(MAX_EXAMPLE_LENGTH).collect();
    excerpt.extend(characters.next().map(|_| '…'));
    excerpt
}
