//! Maps the JSON fields of a logged message to their meanings in Raft, and summarises them for reports.
//!
//! For example, `PrevLogIndex` and `prev_index` both mean [`Field::PrevLogIndex`]. A name that the user has mapped
//! takes precedence over a built-in name. A *synonym*, whose meaning is inferred from its words, only fills in a field
//! that is still missing.

use super::class::Class;
use super::json::{Json, MAX_SHOWN_CHARACTERS, Member, abbreviate, matches_name, normalize};
use super::names::{FIELD_COUNT, Field, Names};
use super::pluralize;
use super::synonyms::{self, Synonym};
use crate::json::{JsonExt, display};

/// Separates the type, the names and the values in the result of [`summary`].
pub(super) const SEPARATOR: char = '\0';
/// The maximum number of fields in a summary, apart from the term.
const MAX_SHOWN_FIELDS: usize = 12;
/// The initial capacity of a summary, in bytes.
const SUMMARY_CAPACITY: usize = 160;

/// The fields of a message, or of an entry.
pub(super) struct Fields<'a> {
    /// For each [`Field`], the precedence of the name that supplied it (the lowest wins), and its value.
    known: [Option<(usize, &'a Json<'a>)>; FIELD_COUNT],
    /// The other names, with their values. A member of an object has the form `outer.inner`.
    unknown: Vec<(String, &'a Json<'a>)>,
}

impl<'a> Fields<'a> {
    pub(crate) fn new(members: &'a [Member<'a>], names: &Names) -> Fields<'a> {
        let mut fields = Fields { known: [None; FIELD_COUNT], unknown: Vec::new() };
        for (key, value) in members {
            if names.field(key).is_none()
                && let Some(nested) = value.object()
            {
                for (name, value) in nested {
                    fields.add(&format!("{}.{}", &**key, &**name), value, names);
                }
            } else {
                fields.add(key, value, names);
            }
        }
        fields
    }

    fn add(&mut self, key: &str, value: &'a Json<'a>, names: &Names) {
        let Some((field, precedence)) = names.field(key) else {
            self.unknown.push((key.to_owned(), value));
            return;
        };
        let known = &mut self.known[field as usize];
        if known.is_none_or(|(other, _)| precedence < other) {
            *known = Some((precedence, value));
        }
    }

    /// Fills in each missing field for which exactly one unknown name is a synonym, such as `CandidateTerm` for `term`.
    /// Returns the synonyms that were used.
    pub(crate) fn add_synonyms(&mut self, class: Class, names: &Names) -> Vec<Synonym> {
        let has_answer = self.answer().is_some() || self.get(Field::Reject).is_some();
        let is_missing = |field| match field {
            Field::VoteGranted | Field::Success => !has_answer,
            _ => self.get(field).is_none(),
        };
        let candidates: Vec<_> = self
            .unknown
            .iter()
            .filter(|(name, _)| !names.is_ignored(name))
            .filter_map(|(name, value)| Some((synonyms::of_field(name, value, class)?, *value)))
            .filter(|(synonym, _)| is_missing(synonym.field))
            .collect();
        let is_unique = |field| candidates.iter().filter(|(other, _)| other.field == field).count() == 1;
        let mut added = Vec::new();
        for (synonym, value) in candidates.iter().filter(|(synonym, _)| is_unique(synonym.field)) {
            self.known[synonym.field as usize] = Some((usize::MAX, value));
            self.unknown.retain(|(name, _)| *name != synonym.name);
            added.push(synonym.clone());
        }
        added
    }

    pub(crate) fn unknown(&self) -> impl Iterator<Item = &str> {
        self.unknown.iter().map(|(name, _)| &**name)
    }

    /// Returns whether a field has an unknown name, or a value that does not fit its meaning.
    pub(crate) fn has_unread(&self) -> bool {
        let non_empty = |field| self.get(field).filter(|value| !value.is_empty());
        let mut flags = [Field::VoteGranted, Field::Success, Field::Reject].into_iter().filter_map(non_empty);
        !self.unknown.is_empty()
            || flags.any(|value| flag(value).is_none())
            || non_empty(Field::MatchIndex).is_some_and(|value| value.integer().is_none())
    }

    pub(crate) fn get(&self, field: Field) -> Option<&'a Json<'a>> {
        self.known[field as usize].map(|(_, value)| value)
    }

    pub(crate) fn number(&self, field: Field) -> Option<i64> {
        self.get(field)?.integer()
    }

    /// Returns whether a reply grants the vote or accepts the entries, or `None` if no field says so.
    pub(crate) fn answer(&self) -> Option<bool> {
        let means_no_error = |error: &Json<'_>| match error {
            Json::Str(text) => ["", "ok", "none", "nil", "success"].contains(&&*normalize(text)),
            _ => error.is_empty() || flag(error) == Some(false),
        };
        let stated = [Field::VoteGranted, Field::Success].into_iter().find_map(|field| flag(self.get(field)?));
        stated.or_else(|| self.get(Field::Error).map(means_no_error))
    }
}

/// Reads a boolean, which may also be written as 0, 1, or a string such as "yes".
pub(super) fn flag(value: &Json<'_>) -> Option<bool> {
    match value {
        Json::Bool(flag) => Some(*flag),
        Json::Number(_) => value.integer().filter(|number| matches!(number, 0 | 1)).map(|number| number == 1),
        Json::Str(text) => match &*normalize(text) {
            "true" | "yes" | "ok" => Some(true),
            "false" | "no" => Some(false),
            _ => None,
        },
        _ => None,
    }
}

/// Joins the type, and the name and abbreviated value of each field, with [`SEPARATOR`]. The term is the first field.
pub(super) fn summary(type_name: &str, members: &[Member<'_>]) -> Box<str> {
    let mut text = String::with_capacity(SUMMARY_CAPACITY);
    let mut add = |part: &str| {
        let is_short = part.len() <= MAX_SHOWN_CHARACTERS && part.bytes().all(|byte| (b' '..=b'~').contains(&byte));
        if is_short {
            text.push_str(part)
        } else {
            text.extend(abbreviate(part))
        }
        text.push(SEPARATOR);
    };
    add(type_name);

    let term_fields = members.iter().filter(|(name, _)| matches_name(name, "term")).take(MAX_SHOWN_FIELDS);
    let other_fields = members.iter().filter(|(name, _)| !matches_name(name, "term")).take(MAX_SHOWN_FIELDS);
    for (name, value) in term_fields.chain(other_fields) {
        add(name);
        match value {
            Json::Str(text) => add(text),
            Json::Array(items) => add(&(pluralize(items.len(), "entry", "entries") + &describe_terms(items))),
            Json::Null => add("none"),
            _ => add(&display(value)),
        }
    }
    // Remove the trailing separator.
    text.pop();
    text.as_str().into()
}

/// Returns " of term 2" or " of terms 1 to 3", if the items are entries with terms.
fn describe_terms(items: &[Json<'_>]) -> String {
    let term = |item: Option<&Json<'_>>| item?.member("term")?.integer();
    match term(items.first()).zip(term(items.last())) {
        Some((first, last)) if first == last => format!(" of term {first}"),
        Some((first, last)) => format!(" of terms {first} to {last}"),
        None => String::new(),
    }
}
