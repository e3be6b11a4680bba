//! The glossary: the field's terms with their meanings, and where a sentence uses them.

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
    /// The title and the file of the page in `docs/` that says more.
    pub page: Option<(&'static str, &'static str)>,
    /// The words that are marked in a sentence. Everyday words such as "node" have none.
    forms: &'static [&'static str],
    /// For a term that is an everyday word, too: it is marked only if the text contains one of these.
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

    const fn near(self, near: &'static [&'static str]) -> Entry {
        Entry { near, ..self }
    }

    const fn page(self, title: &'static str, file: &'static str) -> Entry {
        Entry { page: Some((title, file)), ..self }
    }

    const fn not_simulated(self, reading: &'static str) -> Entry {
        Entry { reading: Some(reading), ..self }
    }

    /// Returns, for a technique that the playground does not simulate, the sentences that say so and name its paper.
    pub fn further_reading(&self) -> Option<String> {
        self.reading.map(words::not_simulated)
    }

    /// Returns the run that shows the term, and its lesson.
    pub fn example(&self) -> Example {
        examples::of(self.id).expect("every entry has an example")
    }

    /// Returns the other words under which the term is known.
    #[doc(hidden)]
    pub fn other_names(&self) -> impl Iterator<Item = &'static str> {
        self.forms.iter().copied().chain(words::synonyms(self.id).split_terminator(", "))
    }

    /// Returns whether the term or one of its other names contains `query`, in any case.
    pub fn is_called(&self, query: &str) -> bool {
        let query = query.trim().to_lowercase();
        self.other_names().chain([self.term]).any(|name| name.to_lowercase().contains(&query))
    }
}

/// What the page needs. It is not offered to programs, and can change in any release.
#[doc(hidden)]
pub mod internal {
    use super::{ENTRIES, Entry, Section, words};

    /// Returns all entries under their headings. The techniques that are not simulated come last, under their own.
    pub fn chapters() -> Vec<(&'static str, Vec<&'static Entry>)> {
        let is_related = |entry: &&Entry| entry.reading.is_some();
        let chapter =
            |section: Section| (words::section(section), section.entries().filter(|own| !is_related(own)).collect());
        let related = (words::RELATED, ENTRIES.iter().filter(is_related).collect());
        Section::ALL.into_iter().map(chapter).chain([related]).collect()
    }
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

/// Splits `text` at the first appearance of each term. Terms that appear in `before`, the text that the reader has just
/// read, are left unmarked. The pieces add up to `text`.
pub fn mark<'a>(text: &'a str, before: &str) -> Vec<Piece<'a>> {
    let mut seen: Vec<&Entry> = appearances(before, before).into_iter().map(|(_, entry)| entry).collect();
    let (mut pieces, mut done) = (Vec::new(), 0);
    for (range, entry) in appearances(text, &format!("{before} {text}")) {
        if !seen.contains(&entry) {
            seen.push(entry);
            pieces.push(Piece { text: &text[done..range.start], entry: None });
            done = range.end;
            pieces.push(Piece { text: &text[range], entry: Some(entry) });
        }
    }
    pieces.push(Piece { text: &text[done..], entry: None });
    pieces.retain(|piece| !piece.text.is_empty());
    pieces
}

/// Returns the entries of the terms in `text`, in the order of their first appearance.
pub fn terms(text: &str) -> Vec<&'static Entry> {
    mark(text, "").into_iter().filter_map(|piece| piece.entry).collect()
}

/// Returns where `text` has terms. Of two that begin with the same word, the longer one counts.
fn appearances(text: &str, context: &str) -> Vec<(Range<usize>, &'static Entry)> {
    let context = context.to_lowercase();
    let fits = |entry: &Entry| entry.near.is_empty() || entry.near.iter().any(|word| context.contains(word));
    let mut found: Vec<(Range<usize>, &'static Entry)> = Vec::new();
    for (start, _) in text.char_indices() {
        if text[..start].ends_with(is_in_word) || found.last().is_some_and(|(last, _)| start < last.end) {
            continue;
        }
        let forms = ENTRIES.iter().flat_map(|entry| entry.forms.iter().map(move |form| (*form, entry)));
        let here = forms.filter(|(form, entry)| begins_with(&text[start..], form) && fits(entry));
        if let Some((form, entry)) = here.max_by_key(|(form, _)| form.len()) {
            found.push((start..start + form.len(), entry));
        }
    }
    found
}

/// Hyphens and underscores join words: neither `commit-older-term` nor `check_quorum` contains a term.
fn is_in_word(letter: char) -> bool {
    letter.is_alphanumeric() || matches!(letter, '-' | '_')
}

/// Returns whether `text` begins with the whole words of `form`. Only the case of the first letter may differ, so that
/// "cap" is not CAP and the message COMMIT is not "commit".
fn begins_with(text: &str, form: &str) -> bool {
    let Some((head, rest)) = text.split_at_checked(form.len()) else { return false };
    head.eq_ignore_ascii_case(form) && head.as_bytes()[1..] == form.as_bytes()[1..] && !rest.starts_with(is_in_word)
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
                assert_eq!(appearances(form, context), [(0..form.len(), entry)], "{form}");
            }
        }
    }
}
