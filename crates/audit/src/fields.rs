//! Sorts the fields of a message by their meaning, and describes them.

use super::class::Class;
use super::count;
use super::json::{Json, MAX_SHOWN_CHARACTERS, Member, plain, short, spells};
use super::names::{FIELD_COUNT, Field, Names};
use super::synonyms::{self, Synonym};

/// Separates the type, the names and the values in the result of [`text`].
pub(super) const SEPARATOR: char = '\0';
const MOST_FIELDS: usize = 12;

/// The fields of a message, or of an entry.
pub(super) struct Fields<'a> {
    /// For each meaning, the precedence of its name, and its value.
    known: [Option<(usize, &'a Json<'a>)>; FIELD_COUNT],
    /// The other names, with their values. A member of an object has the form `outer.inner`.
    unknown: Vec<(String, &'a Json<'a>)>,
}

impl<'a> Fields<'a> {
    pub fn new(members: &'a [Member<'a>], names: &Names) -> Fields<'a> {
        let mut fields = Fields { known: [None; FIELD_COUNT], unknown: Vec::new() };
        for (key, value) in members {
            match value.object().filter(|_| names.field(key).is_none()) {
                Some(inner) => {
                    inner.iter().for_each(|(name, value)| fields.add(&format!("{key}.{name}"), value, names));
                }
                None => fields.add(key, value, names),
            }
        }
        fields
    }

    fn add(&mut self, key: &str, value: &'a Json<'a>, names: &Names) {
        let Some((field, precedence)) = names.field(key) else { return self.unknown.push((key.to_owned(), value)) };
        let known = &mut self.known[field as usize];
        if known.is_none_or(|(other, _)| precedence < other) {
            *known = Some((precedence, value));
        }
    }

    /// Gives each meaning that is still missing to the one unknown name whose words have it, and returns those names.
    pub fn add_synonyms(&mut self, class: Class, names: &Names) -> Vec<Synonym> {
        let has_answer = self.answer().is_some() || self.get(Field::Reject).is_some();
        let is_missing = |field| match field {
            Field::VoteGranted | Field::Success => !has_answer,
            _ => self.get(field).is_none(),
        };
        let open = self.unknown.iter().filter(|(name, _)| !names.is_ignored(name));
        let read = open.filter_map(|(name, value)| Some((synonyms::of_field(name, value, class)?, *value)));
        let all = Vec::from_iter(read.filter(|(synonym, _)| is_missing(synonym.field)));
        let is_unique = |field| all.iter().filter(|(other, _)| other.field == field).count() == 1;
        let mut added = Vec::new();
        for (synonym, value) in all.iter().filter(|(synonym, _)| is_unique(synonym.field)) {
            self.known[synonym.field as usize] = Some((usize::MAX, value));
            self.unknown.retain(|(name, _)| *name != synonym.name);
            added.push(synonym.clone());
        }
        added
    }

    pub fn unknown(&self) -> impl Iterator<Item = &str> {
        self.unknown.iter().map(|(name, _)| &**name)
    }

    /// Returns whether a field has an unknown name, or a value that does not fit its meaning.
    pub fn has_unread(&self) -> bool {
        let given = |field| self.get(field).filter(|value| !value.is_empty());
        let mut flags = [Field::VoteGranted, Field::Success, Field::Reject].into_iter().filter_map(given);
        !self.unknown.is_empty()
            || flags.any(|value| flag(value).is_none())
            || given(Field::MatchIndex).is_some_and(|value| value.integer().is_none())
    }

    pub fn get(&self, field: Field) -> Option<&'a Json<'a>> {
        self.known[field as usize].map(|(_, value)| value)
    }

    pub fn number(&self, field: Field) -> Option<i64> {
        self.get(field)?.integer()
    }

    /// Returns whether a reply grants or accepts.
    pub fn answer(&self) -> Option<bool> {
        let is_fine = |error: &Json<'_>| match error {
            Json::Text(text) => ["", "ok", "none", "nil", "success"].contains(&&*plain(text)),
            _ => error.is_empty() || flag(error) == Some(false),
        };
        let stated = [Field::VoteGranted, Field::Success].into_iter().find_map(|field| flag(self.get(field)?));
        stated.or_else(|| self.get(Field::Error).map(is_fine))
    }
}

/// Reads a truth value, as it is written with or without the type `bool`.
pub(super) fn flag(value: &Json<'_>) -> Option<bool> {
    match value {
        Json::Bool(flag) => Some(*flag),
        Json::Integer(number @ (0 | 1)) => Some(*number == 1),
        Json::Text(text) => match &*plain(text) {
            "true" | "yes" | "ok" => Some(true),
            "false" | "no" => Some(false),
            _ => None,
        },
        _ => None,
    }
}

/// Returns whether a field of a vote, such as `IsPreElection: true` or `phase: "pre-vote"`, says that the vote is a trial.
pub(super) fn marks_pre_vote((name, value): &Member<'_>) -> bool {
    let word = plain(if *value == Json::Bool(true) { name } else { value.text().unwrap_or_default() });
    ["pre", "dry", "trial", "probe"].iter().any(|start| word.trim_start_matches("is").starts_with(start))
}

/// Returns whether an entry has a word with which programs name a change of the members.
pub(super) fn names_members(entry: &Json<'_>) -> bool {
    const WORDS: [&str; 8] =
        ["confchange", "config", "member", "voter", "addn", "removen", "addserver", "removeserver"];
    let is_named = |text: &str| {
        let text = plain(text);
        WORDS.iter().any(|word| text.contains(word))
    };
    match entry {
        Json::Text(text) => text.len() <= MAX_SHOWN_CHARACTERS && is_named(text),
        Json::Object(members) => members.iter().any(|(key, value)| {
            !value.is_empty() && !spells(key, "term") && !spells(key, "command") && is_named(key)
                || names_members(value)
        }),
        _ => false,
    }
}

/// Returns the type, and then the name and the short value of each field.
pub(super) fn text(type_name: &str, members: &[Member<'_>]) -> Box<str> {
    let mut text = String::with_capacity(160);
    let mut add = |part: &str| {
        let is_short = part.len() <= MAX_SHOWN_CHARACTERS && part.bytes().all(|byte| (b' '..=b'~').contains(&byte));
        if is_short {
            text.push_str(part)
        } else {
            text.extend(short(part))
        }
        text.push(SEPARATOR);
    };
    add(type_name);
    for is_term in [true, false] {
        for (name, value) in members.iter().filter(|(name, _)| spells(name, "term") == is_term).take(MOST_FIELDS) {
            add(name);
            match value {
                Json::Text(text) => add(text),
                Json::List(items) => add(&(count(items.len(), "entry", "entries") + &of_terms(items))),
                Json::Null => add("none"),
                _ => add(&value.to_string()),
            }
        }
    }
    text.pop();
    text.as_str().into()
}

/// Returns " of term 2" or " of terms 1 to 3", if the items are entries with terms.
fn of_terms(items: &[Json<'_>]) -> String {
    let term = |item: Option<&Json<'_>>| item?.get("term")?.integer();
    match term(items.first()).zip(term(items.last())) {
        Some((first, last)) if first == last => format!(" of term {first}"),
        Some((first, last)) => format!(" of terms {first} to {last}"),
        None => String::new(),
    }
}
