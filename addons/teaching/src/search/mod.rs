//! Full-text search over the glossary, lessons, practice questions, scenarios, settings, pseudocode and the manual.
//!
//! [`Index`] is an inverted index from word stems to items. A query is matched against this vocabulary, and an item's
//! text is read only to build the excerpt of a result.

mod content;
mod item;
mod query;
mod tokens;
pub mod words;

pub use item::{Kind, Target};
pub use query::{Hit, Marked};

use indexmap::IndexMap;
use item::Item;

/// The weight of a word, by the field of the item in which it occurs.
const NAME_WEIGHT: u32 = 1000;
const KEYWORD_WEIGHT: u32 = 700;
const TEXT_WEIGHT: u32 = 200;
/// The weight that each repetition in a text adds, up to a total of [`MAX_TEXT_WEIGHT`].
const REPETITION_BONUS: u32 = 15;
const MAX_TEXT_WEIGHT: u32 = 290;

/// The search index. [`Index::new`] indexes the compiled-in content, and the `add_…` methods add the rest.
#[derive(Clone, Debug)]
pub struct Index {
    items: Vec<Item>,
    /// The indexed words, keyed by stem.
    vocabulary: IndexMap<String, Word>,
}

/// The vocabulary entry for one stem.
#[derive(Clone, Debug, Default)]
struct Word {
    /// The longest form, which is the plural if one occurs.
    longest: String,
    /// One occurrence for each item that contains the word.
    occurrences: Vec<Occurrence>,
}

impl Word {
    /// Returns whether the word occurs in the name or the keywords of any item.
    fn is_topic(&self) -> bool {
        self.occurrences.iter().any(|occurrence| occurrence.weight >= KEYWORD_WEIGHT)
    }

    /// Records an occurrence that is spelled `form`. Repetitions within one item are merged into one occurrence.
    fn record(&mut self, form: &str, occurrence: Occurrence) {
        if form.len() > self.longest.len() {
            self.longest = form.to_owned();
        }
        match self.occurrences.last_mut() {
            Some(last) if last.item == occurrence.item => {
                let repeated_weight = (last.weight + REPETITION_BONUS).min(MAX_TEXT_WEIGHT);
                last.weight = last.weight.max(occurrence.weight).max(repeated_weight);
                last.offset = last.offset.or(occurrence.offset);
            }
            _ => self.occurrences.push(occurrence),
        }
    }
}

#[derive(Clone, Copy, Debug)]
struct Occurrence {
    /// An index into `Index::items`.
    item: usize,
    weight: u32,
    /// The byte offset of the word's first occurrence in the item's text, if any.
    offset: Option<usize>,
}

impl Index {
    fn add(&mut self, item: Item) {
        let item_index = self.items.len();
        let mut record = |form: &str, weight: u32, offset: Option<usize>| {
            let word = self.vocabulary.entry(tokens::stem(form)).or_default();
            word.record(form, Occurrence { item: item_index, weight, offset });
        };
        for token in tokens::with_compounds(&item.name) {
            // Part of a compound weighs less: for "vote", "Pre-vote" should rank below "Grant the vote?".
            record(&token.form, if token.is_in_compound { KEYWORD_WEIGHT } else { NAME_WEIGHT }, None);
        }
        // A two-word name also matches when it is typed as one word.
        if let [first, second] = &tokens::split(&item.name)[..] {
            record(&format!("{}{}", first.form, second.form), NAME_WEIGHT, None);
        }
        for token in tokens::with_compounds(&item.keywords) {
            record(&token.form, KEYWORD_WEIGHT, None);
        }
        // The context of an example only repeats its name after "Example:", so it is not indexed.
        if !matches!(item.target, Target::Example(_)) {
            tokens::with_compounds(&item.context).iter().for_each(|token| record(&token.form, TEXT_WEIGHT, None));
        }
        for token in tokens::with_compounds(&item.text) {
            record(&token.form, TEXT_WEIGHT, Some(token.range.start));
        }
        self.items.push(item);
    }
}
