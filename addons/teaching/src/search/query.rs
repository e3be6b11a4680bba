//! Runs a search query: matches its words against the vocabulary, ranks the items, and highlights the matches.
//!
//! The *vocabulary* maps each word stem to its occurrences in the *items*, such as lessons and glossary terms. A *form*
//! is a normalised word before stemming, and a *topic* is a word in some item's name or keywords.
//!
//! A match scores the weight of its location (name, keywords or text) times its quality (exact, prefix or typo). Items
//! are sorted by [`Tier`], then by their average score plus bonuses for their kind and name.

use super::item::{Item, Kind, Target, Tier};
use super::{Index, MAX_TEXT_WEIGHT, Word, tokens, words};
use consensus_simulation::sorting::CompactSort;
use std::cmp::Reverse;
use std::ops::Range;

/// The maximum number of hits of one kind. The pages for contributors count as a separate kind.
const MAX_HITS_PER_KIND: usize = 6;
/// Any further words of a query are ignored.
const MAX_QUERY_WORDS: usize = 8;

/// The quality of a match between two words, in tenths.
const EXACT: u32 = 10;
const PREFIX: u32 = 8;
const BASE_FORM: u32 = 8;
const TYPO: u32 = 7;
/// Replaces [`PREFIX`] if the query word is itself a name or keyword, and so probably complete: "term" is only a weak
/// match for "termination".
const INCIDENTAL_PREFIX: u32 = 4;
/// A complete word of at most this many bytes does not match longer words: "lab" is unrelated to "label".
const SHORT_WORD_BYTES: usize = 3;
/// A word with fewer occurrences than this may be a typo, if it has at least [`MIN_TYPO_BYTES`] bytes.
const RARE_WORD_THRESHOLD: usize = 3;
const MIN_TYPO_BYTES: usize = 4;

/// The bonus for an item whose name or alias equals the query.
const EXACT_NAME_BONUS: u32 = 1000;
/// The bonus for matching every word of an item's name. A partial match earns a proportional share.
const NAME_COVERAGE_BONUS: u32 = 200;

/// The length of an excerpt, and of its part before the first match, in bytes.
const EXCERPT_BYTES: usize = 170;
const LEAD_BYTES: usize = 50;

/// A search result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hit {
    pub kind: Kind,
    pub title: Marked,
    /// Where the result belongs, such as "Raft", "Step 3" or a page of the manual. May be empty.
    pub context: String,
    pub excerpt: Marked,
    pub target: Target,
}

/// A text in which the words that match a query are highlighted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Marked {
    pub text: String,
    /// Ranges of bytes, ascending and disjoint.
    pub(crate) marks: Vec<Range<usize>>,
}

impl Marked {
    /// Splits the text into pieces, each paired with whether it is highlighted.
    pub fn pieces(&self) -> Vec<(&str, bool)> {
        let mut pieces = Vec::new();
        let mut consumed = 0;
        for mark in &self.marks {
            pieces.extend([(&self.text[consumed..mark.start], false), (&self.text[mark.clone()], true)]);
            consumed = mark.end;
        }
        pieces.push((&self.text[consumed..], false));
        pieces.retain(|(piece, _)| !piece.is_empty());
        pieces
    }
}

/// A vocabulary word that matches a word of the query.
struct WordMatch {
    vocabulary_index: usize,
    quality: u32,
}

/// A match around which an excerpt can be built. The rarest word sorts first, because it is the most informative.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct ExcerptAnchor {
    /// The number of items that contain the word.
    frequency: usize,
    /// The word's byte offset in the item's text.
    offset: usize,
}

/// How one item matches a query.
#[derive(Clone, Copy, Default)]
struct ItemMatch {
    /// The score of each word of the query; 0 if the item lacks it.
    scores: [u32; MAX_QUERY_WORDS],
    anchor: Option<ExcerptAnchor>,
    /// The quality of the best word match.
    quality: u32,
}

impl ItemMatch {
    /// Returns whether the query matches only within longer words, as "exam" does in "example".
    fn is_incidental(&self) -> bool {
        self.quality <= INCIDENTAL_PREFIX
    }

    fn matched_word_count(&self) -> usize {
        self.scores.iter().filter(|score| **score > 0).count()
    }
}

/// The sort key of a matching item. Fields are compared in order, and the best item sorts first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Rank {
    tier: Tier,
    score: Reverse<u32>,
    item_index: usize,
}

/// How the whole index matches a query.
struct Matches<'a> {
    index: &'a Index,
    /// One element per item of the index.
    by_item: Vec<ItemMatch>,
    /// For each word of the vocabulary, whether the query matches it.
    by_word: Vec<bool>,
}

impl Matches<'_> {
    /// Records `word_matches` as matches for the query words whose indexes are in `query_words`.
    fn record(&mut self, word_matches: Vec<WordMatch>, query_words: Range<usize>) {
        for WordMatch { vocabulary_index, quality } in word_matches {
            self.by_word[vocabulary_index] = true;
            let occurrences = &self.index.vocabulary[vocabulary_index].occurrences;
            for occurrence in occurrences {
                let found = &mut self.by_item[occurrence.item];
                found.quality = found.quality.max(quality);
                let score = occurrence.weight * quality / EXACT;
                for best in &mut found.scores[query_words.clone()] {
                    *best = score.max(*best);
                }
                if let Some(offset) = occurrence.offset {
                    let anchor = ExcerptAnchor { frequency: occurrences.len(), offset };
                    found.anchor = Some(found.anchor.map_or(anchor, |best| best.min(anchor)));
                }
            }
        }
    }

    fn contains_stem(&self, stem: &str) -> bool {
        self.index.vocabulary.get_index_of(stem).is_some_and(|word| self.by_word[word])
    }

    /// Returns the bonus for how well the query matches an item's name. `joined_query` is its concatenated stems.
    fn name_bonus(&self, Item { stems, aliases, .. }: &Item, joined_query: &str) -> u32 {
        let joined_name = stems.concat();
        let matched_stems = if self.contains_stem(&joined_name) {
            stems.len()
        } else {
            stems.iter().filter(|stem| self.contains_stem(stem)).count()
        };
        let coverage_bonus = NAME_COVERAGE_BONUS * matched_stems as u32 / stems.len().max(1) as u32;
        let is_exact = joined_name == joined_query || aliases.iter().any(|alias| alias == joined_query);
        if is_exact { coverage_bonus + EXACT_NAME_BONUS } else { coverage_bonus }
    }

    /// Returns the indexes of the matching items, best first.
    fn rank(&self, query: &str) -> Vec<usize> {
        let max_matched = self.by_item.iter().map(ItemMatch::matched_word_count).max().unwrap_or(0).max(1);
        let query_stems = tokens::stems(query);
        let joined_query = query_stems.concat();
        let mut ranked = Vec::new();
        for (item_index, found) in self.by_item.iter().enumerate() {
            let matched = found.matched_word_count();
            // Skip an item that matches fewer than half as many query words as the best item.
            if 2 * matched < max_matched {
                continue;
            }
            let item = &self.index.items[item_index];
            // "Set homework" should find the page "Homework", even if that page lacks the word "set".
            let query_has_name = !item.stems.is_empty() && item.stems.iter().all(|stem| query_stems.contains(stem));
            if matched == max_matched || query_has_name {
                let weight = found.scores.iter().sum::<u32>() / max_matched as u32;
                let score = weight + item.kind.bonus() + self.name_bonus(item, &joined_query);
                // Only a match in the name or the keywords can weigh more than any match in the text.
                let is_about_query = weight > MAX_TEXT_WEIGHT;
                let tier = item.tier(is_about_query, found.is_incidental());
                ranked.push(Rank { tier, score: Reverse(score), item_index });
            }
        }
        ranked.compact_sort();
        ranked.into_iter().map(|rank| rank.item_index).collect()
    }

    /// Picks the items to show from `ranked`, without duplicates and with a limit for each kind.
    fn select(&self, ranked: Vec<usize>, query_word_count: usize) -> Vec<usize> {
        let items = &self.index.items;
        let mut selected: Vec<usize> = Vec::new();
        for item_index in ranked {
            let item = &items[item_index];
            let is_same_kind =
                |other: &&Item| other.kind == item.kind && other.for_contributors == item.for_contributors;
            let mut same_kind = selected.iter().map(|&other| &items[other]).filter(is_same_kind);
            let same_kind_count = same_kind.clone().count();
            if same_kind_count >= MAX_HITS_PER_KIND || same_kind.any(|other| item.duplicates(other)) {
                continue;
            }
            let found = &self.by_item[item_index];
            let is_lesson_on_topic = item.kind == Kind::Lesson
                && !found.is_incidental()
                && found.scores[..query_word_count].iter().all(|score| *score > MAX_TEXT_WEIGHT);
            if is_lesson_on_topic && same_kind_count == 0 {
                // The best lesson on a topic ranks at least second, however many terms and scenarios share its name.
                selected.insert(selected.len().min(1), item_index);
            } else {
                selected.push(item_index);
            }
        }
        selected
    }

    fn hit(&self, item_index: usize) -> Hit {
        let item = &self.index.items[item_index];
        let offset = self.by_item[item_index].anchor.map_or(0, |anchor| anchor.offset);
        Hit {
            kind: item.kind,
            title: self.highlight(item.title.clone()),
            context: item.context.clone(),
            excerpt: self.highlight(excerpt(&item.text, offset)),
            target: item.target.clone(),
        }
    }

    /// Highlights the words of `text` that the query matches.
    fn highlight(&self, text: String) -> Marked {
        // Tokens can overlap, so flag single bytes first, and then merge adjacent flags into ranges.
        let mut marked = vec![false; text.len()];
        for token in tokens::with_compounds(&text) {
            if self.contains_stem(&tokens::stem(&token.form)) {
                marked[token.range].fill(true);
            }
        }

        let mut marks = Vec::new();
        let mut start = 0;
        for run in marked.chunk_by(bool::eq) {
            if run[0] {
                marks.push(start..start + run.len());
            }
            start += run.len();
        }
        Marked { text, marks }
    }
}

impl Index {
    /// Returns the hits for `query`, best first. If no item contains all its words, returns those that contain the
    /// most.
    pub fn search(&self, query: &str) -> Vec<Hit> {
        let forms = significant_words(query);
        let mut matches = Matches {
            index: self,
            by_item: vec![ItemMatch::default(); self.items.len()],
            by_word: vec![false; self.vocabulary.len()],
        };
        for (index, form) in forms.iter().enumerate() {
            matches.record(self.fuzzy_matches(form), index..index + 1);
            // Two adjacent words may be indexed as one, as "pre vote" is.
            if let Some(next) = forms.get(index + 1) {
                matches.record(self.prefix_matches(&format!("{form}{next}")), index..index + 2);
            }
        }
        let selected = matches.select(matches.rank(query), forms.len());
        selected.into_iter().map(|item_index| matches.hit(item_index)).collect()
    }

    /// Returns the vocabulary words that match `form` exactly, by prefix, as its base form, or with one typo.
    fn fuzzy_matches(&self, form: &str) -> Vec<WordMatch> {
        let mut matches = self.prefix_matches(form);
        if self.find_topic(form).is_none() {
            let bases = tokens::base_forms(form).into_iter().filter_map(|base| self.find_topic(&base));
            matches.extend(bases.map(|vocabulary_index| WordMatch { vocabulary_index, quality: BASE_FORM }));
        }
        let count: usize = matches.iter().map(|found| self.vocabulary[found.vocabulary_index].occurrences.len()).sum();
        // Formulas are not corrected, because changing one character gives a different formula.
        if count < RARE_WORD_THRESHOLD && form.len() >= MIN_TYPO_BYTES && form.chars().all(char::is_alphanumeric) {
            let query_stem = tokens::stem(form);
            for (vocabulary_index, stem) in self.vocabulary.keys().enumerate() {
                if differ_by_one_edit(stem, &query_stem) {
                    matches.push(WordMatch { vocabulary_index, quality: TYPO });
                }
            }
        }
        matches
    }

    /// Returns the vocabulary words that have the same stem as `form`, or start with `form`.
    fn prefix_matches(&self, form: &str) -> Vec<WordMatch> {
        let query_stem = tokens::stem(form);
        let is_complete = self.vocabulary.get(&query_stem).is_some_and(Word::is_topic);
        let allows_prefix = !is_complete || form.len() > SHORT_WORD_BYTES;
        let prefix_quality = if is_complete { INCIDENTAL_PREFIX } else { PREFIX };
        let mut matches = Vec::new();
        for (vocabulary_index, (stem, word)) in self.vocabulary.iter().enumerate() {
            if *stem == query_stem {
                matches.push(WordMatch { vocabulary_index, quality: EXACT });
            } else if allows_prefix && (stem.starts_with(form) || word.longest.starts_with(form)) {
                matches.push(WordMatch { vocabulary_index, quality: prefix_quality });
            }
        }
        matches
    }

    /// Returns the vocabulary index of `form`, if it occurs in the name or the keywords of any item.
    fn find_topic(&self, form: &str) -> Option<usize> {
        let (vocabulary_index, _, word) = self.vocabulary.get_full(&tokens::stem(form))?;
        word.is_topic().then_some(vocabulary_index)
    }
}

/// Returns the normalised words of `query`. Drops stop words, unless the query has no others.
fn significant_words(query: &str) -> Vec<String> {
    let mut forms: Vec<String> = tokens::with_formulas(query).into_iter().map(|token| token.form).collect();
    let is_significant = |form: &String| !words::STOP_WORDS.contains(&form.as_str());
    if forms.iter().any(is_significant) {
        forms.retain(is_significant);
    }
    forms.truncate(MAX_QUERY_WORDS);
    forms
}

fn differ_by_one_edit(left: &str, right: &str) -> bool {
    // One edit leaves the first or the last character unchanged, which is much cheaper to test than the distance.
    left.len().abs_diff(right.len()) <= 1
        && (left.bytes().next() == right.bytes().next() || left.bytes().last() == right.bytes().last())
        && strsim::osa_distance(left, right) == 1
}

/// Returns the part of `text` around the byte `offset`, cut at word boundaries.
fn excerpt(text: &str, offset: usize) -> String {
    let bytes = text.as_bytes();
    let is_match_near_start = offset < EXCERPT_BYTES - LEAD_BYTES;
    let start = if is_match_near_start {
        0
    } else {
        let previous_space = bytes[..offset - LEAD_BYTES].iter().rposition(|byte| *byte == b' ');
        previous_space.map_or(0, |space| space + 1)
    };

    let min_end = (start + EXCERPT_BYTES).max(offset).min(text.len());
    let end = (min_end..text.len()).find(|&index| bytes[index] == b' ').unwrap_or(text.len());

    let prefix = if start > 0 { "… " } else { "" };
    let suffix = if end < text.len() { " …" } else { "" };
    format!("{prefix}{}{suffix}", &text[start..end])
}
