//! Defines the glossary of distributed systems terms, and finds those terms in a text so that the page can link them to
//! their definitions.

mod entries;
mod examples;
pub mod words;

pub use entries::ENTRIES;
pub use examples::{Example, Tool};
use std::ops::Range;

/// A part of the glossary.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Section {
    Networks,
    Protocols,
    Logs,
    OneValue,
    Broadcast,
    Properties,
    Runs,
    Testing,
}

impl Section {
    /// All sections, in the order in which they are shown.
    pub const ALL: [Section; 8] = [
        Section::Networks,
        Section::Protocols,
        Section::Logs,
        Section::OneValue,
        Section::Broadcast,
        Section::Properties,
        Section::Runs,
        Section::Testing,
    ];

    /// Returns the entries of the section.
    pub fn entries(self) -> impl Iterator<Item = &'static Entry> {
        ENTRIES.iter().filter(move |entry| entry.section == self)
    }
}

/// A term and its meaning.
#[derive(Debug, PartialEq, Eq)]
pub struct Entry {
    pub section: Section,
    pub id: &'static str,
    pub term: &'static str,
    pub meaning: &'static str,
    /// The title and file name of a page in `docs/` with more detail.
    pub page: Option<(&'static str, &'static str)>,
    /// The spellings that are linked to this entry in a text. Empty for very common terms such as "node".
    forms: &'static [&'static str],
    /// Context words for a term that also has an everyday meaning. It is linked only if the text contains one of them.
    near: &'static [&'static str],
    /// For a related technique that the playground does not simulate: the paper that describes it.
    reading: Option<&'static str>,
}

impl Entry {
    const fn new(section: Section, id: &'static str, term: &'static str, meaning: &'static str) -> Entry {
        Entry { section, id, term, meaning, page: None, forms: &[], near: &[], reading: None }
    }

    const fn forms(self, forms: &'static [&'static str]) -> Entry {
        Entry { forms, ..self }
    }

    const fn only_near(self, near: &'static [&'static str]) -> Entry {
        Entry { near, ..self }
    }

    const fn page(self, title: &'static str, file: &'static str) -> Entry {
        Entry { page: Some((title, file)), ..self }
    }

    const fn not_simulated(self, reading: &'static str) -> Entry {
        Entry { reading: Some(reading), ..self }
    }

    /// Returns a note that cites the technique's paper if the playground does not simulate it.
    pub fn further_reading(&self) -> Option<String> {
        self.reading.map(words::not_simulated)
    }

    /// Returns the run that shows the term, and its lesson.
    pub fn example(&self) -> Example {
        examples::of(self.id).expect("every entry has a row in glossary/examples.rs")
    }

    /// Returns the term's alternative spellings and synonyms.
    pub fn other_names(&self) -> impl Iterator<Item = &'static str> {
        self.forms.iter().copied().chain(words::synonyms(self.id).split_terminator(", "))
    }

    /// Returns whether the term or one of its other names contains `query`, ignoring case.
    pub fn is_called(&self, query: &str) -> bool {
        let query = query.trim().to_lowercase();
        self.other_names().chain([self.term]).any(|name| name.to_lowercase().contains(&query))
    }
}

/// Groups the entries by heading. The techniques that are not simulated form a separate, final group.
pub fn chapters() -> Vec<(&'static str, Vec<&'static Entry>)> {
    let is_related = |entry: &&Entry| entry.reading.is_some();
    let chapter =
        |section: Section| (words::section(section), section.entries().filter(|entry| !is_related(entry)).collect());
    let related = (words::RELATED, ENTRIES.iter().filter(is_related).collect());
    Section::ALL.into_iter().map(chapter).chain([related]).collect()
}

/// Returns the entry with this id.
pub fn find(id: &str) -> Option<&'static Entry> {
    ENTRIES.iter().find(|entry| entry.id == id)
}

/// A part of a sentence: a term with its entry, or the text between two terms.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Piece<'a> {
    pub text: &'a str,
    pub entry: Option<&'static Entry>,
}

/// Splits `text` into pieces, marking the first occurrence of each term. Terms that occur in `before`, the text that
/// the reader has just read, stay unmarked. Concatenating the pieces gives `text`.
pub fn mark<'a>(text: &'a str, before: &str) -> Vec<Piece<'a>> {
    let mut seen: Vec<&Entry> = occurrences(before, before).into_iter().map(|(_, entry)| entry).collect();
    let mut pieces = Vec::new();
    let mut consumed = 0;
    for (range, entry) in occurrences(text, &format!("{before} {text}")) {
        if !seen.contains(&entry) {
            seen.push(entry);
            pieces.push(Piece { text: &text[consumed..range.start], entry: None });
            consumed = range.end;
            pieces.push(Piece { text: &text[range], entry: Some(entry) });
        }
    }
    pieces.push(Piece { text: &text[consumed..], entry: None });
    pieces.retain(|piece| !piece.text.is_empty());
    pieces
}

/// Returns the entries of the terms in `text`, in the order of their first appearance.
pub fn terms(text: &str) -> Vec<&'static Entry> {
    mark(text, "").into_iter().filter_map(|piece| piece.entry).collect()
}

/// Returns the byte range and entry of each term in `text`, preferring the longest match. `context` is the text that is
/// searched for an entry's context words.
fn occurrences(text: &str, context: &str) -> Vec<(Range<usize>, &'static Entry)> {
    let context = context.to_lowercase();
    let fits_context = |entry: &Entry| entry.near.is_empty() || entry.near.iter().any(|word| context.contains(word));
    let mut found: Vec<(Range<usize>, &'static Entry)> = Vec::new();
    for (start, _) in text.char_indices() {
        let is_inside_word = text[..start].ends_with(is_word_char);
        let is_inside_match = found.last().is_some_and(|(last, _)| start < last.end);
        if is_inside_word || is_inside_match {
            continue;
        }
        let forms = ENTRIES.iter().flat_map(|entry| entry.forms.iter().map(move |form| (*form, entry)));
        let candidates = forms.filter(|(form, entry)| begins_with(&text[start..], form) && fits_context(entry));
        if let Some((form, entry)) = candidates.max_by_key(|(form, _)| form.len()) {
            found.push((start..start + form.len(), entry));
        }
    }
    found
}

/// Returns whether a character is part of a word. Hyphens and underscores are, so that identifiers such as
/// `commit-older-term` and `check_quorum` contain no terms.
fn is_word_char(character: char) -> bool {
    character.is_alphanumeric() || matches!(character, '-' | '_')
}

/// Returns whether `text` begins with the whole words of `form`. Only the case of the first letter may differ, so that
/// "cap" is not CAP and the message COMMIT is not "commit".
fn begins_with(text: &str, form: &str) -> bool {
    let Some((head, rest)) = text.split_at_checked(form.len()) else { return false };
    head.eq_ignore_ascii_case(form) && head.as_bytes()[1..] == form.as_bytes()[1..] && !rest.starts_with(is_word_char)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn marked(text: &str, before: &str) -> String {
        let show = |piece: &Piece<'_>| match piece.entry {
            Some(entry) => format!("[{}:{}]", piece.text, entry.id),
            None => piece.text.to_owned(),
        };
        mark(text, before).iter().map(show).collect()
    }

    #[test]
    fn a_term_is_marked_where_it_first_appears() {
        assert_eq!(
            marked("Quorums overlap. A quorum commits the leader's log.", ""),
            "[Quorums:quorum] overlap. A quorum [commits:committed] the [leader:leader]'s [log:log]."
        );
        assert_eq!(marked("The log needs a quorum.", "Five nodes, one log."), "The log needs a [quorum:quorum].");
    }

    #[test]
    fn the_longest_term_wins_and_parts_of_words_are_no_terms() {
        assert_eq!(
            marked("A partially synchronous network gives total order broadcast within Δ.", ""),
            "A [partially synchronous:partially-synchronous] network gives \
             [total order broadcast:total-order-broadcast] within [Δ:delta]."
        );
        let plain = "The blog's logic: check_quorum, commit-older-term, COMMIT, a cap, “é…”.";
        assert_eq!(marked(plain, ""), plain);
    }

    #[test]
    fn an_everyday_word_is_a_term_only_in_its_field() {
        let plain = "FloodSet promises nothing on the chosen network.";
        assert_eq!(marked(plain, ""), plain);
        assert_eq!(marked("Red is chosen.", "Ballot 3"), "Red is [chosen:chosen].");
    }

    #[test]
    fn ids_and_forms_belong_to_one_entry_each() {
        for entry in ENTRIES {
            assert_eq!(find(entry.id), Some(entry));
            for form in entry.forms {
                let context = entry.near.first().copied().unwrap_or_default();
                assert_eq!(occurrences(form, context), [(0..form.len(), entry)], "{form}");
            }
        }
    }
}
