//! Guesses which column of a table of homework submissions contains the students' IDs.
//!
//! In personalised homework, each submitted link records the ID that the student typed in. A table can have several
//! candidate columns, such as a student number, an e-mail address and a lab partner's number. They are ranked by their
//! headings, and the links show which kind of ID the class has used. Links never decide between two columns of the same
//! kind, because a student could submit another person's link.
//!
//! For example, if the links record `s123`, "Student number" wins over "E-mail" by its matches, and over "Partner's
//! number" by its heading alone. A *label* is the text of a cell that could be a name or an ID.

use super::column::{Column, Selection, indices};
use super::meaning::Meaning;
use super::row::{Row, id_within};
use consensus_simulation::sorting::CompactSort;
use indexmap::{IndexMap, IndexSet};
use std::cmp::Reverse;

/// A callback that takes a row index and the text of a cell. If a link in that row was made for the ID in the text, it
/// returns that ID in canonical form.
pub type Fits<'a> = &'a dyn Fn(usize, &str) -> Option<String>;

/// Columns are compared in this many rows.
const SAMPLE_ROWS: usize = 2_000;

/// At most this many columns are considered.
const MAX_CANDIDATES: usize = 30;

/// How clearly a column is meant for the student's own ID.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    /// Names, groups, a counter or other text.
    Weak,
    /// Numbers, logins or addresses under an unknown heading.
    UnknownHeading,
    /// The heading has a word for an ID among others.
    MentionsId,
    /// The heading asks for an ID and nothing else.
    ExactHeading,
}

impl Rank {
    /// Returns whether neither rank is more reliable. Unrecognised words next to "ID" could mean "of my partner", and
    /// an unrecognised heading could mean "my number", so those two ranks tie.
    fn ties_with(self, other: Rank) -> bool {
        self == other || [self, other].iter().all(|rank| matches!(rank, Rank::UnknownHeading | Rank::MentionsId))
    }
}

/// A possible source of the student IDs, with the evidence for it.
struct Candidate<'a> {
    /// One column, or those of a first and a last name.
    columns: Vec<&'a Column>,
    rank: Rank,
    /// The ID in each row of the sample, in lower case and without the host of an address.
    values: Vec<String>,
    /// The most common [`pattern`] of the IDs.
    pattern: Option<String>,
    /// Whether the values are Moodle's internal numbers, such as "Participant 4710", which students do not know.
    is_participant_number: bool,
    /// The canonical ID by row index, for the rows whose link was made for the ID in this column.
    matches: IndexMap<usize, String>,
    /// The number of distinct IDs in `matches`.
    matched_ids: usize,
    /// The number of distinct pairs of ID and student name in `matches`.
    matched_students: usize,
}

/// The criteria for choosing among candidates, most important first. The greatest value wins.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Preference {
    matched_ids: usize,
    /// The fewer students share the matched IDs, the better the IDs distinguish them.
    matched_students: Reverse<usize>,
    rank: Rank,
    describes_person: bool,
    is_not_email: bool,
    /// A full name is better than a part of it.
    column_count: usize,
}

/// Selects the ID column, or lists the candidates as ambiguous.
///
/// First discards the columns that describe other people, then picks the best of the rest, and finally checks whether
/// an equally plausible column would give different marks.
pub(super) fn find(columns: &[Column], rows: &[Row], fits: Fits<'_>) -> Selection {
    let candidates = candidates(columns, rows, fits);
    let is_outranked = |candidate: &Candidate<'_>| {
        candidate.columns[0].meaning == Meaning::OtherPerson || candidates.iter().any(|other| other.outranks(candidate))
    };
    let (outranked, mut remaining): (Vec<&Candidate<'_>>, Vec<_>) =
        candidates.iter().partition(|candidate| is_outranked(candidate));

    // If there is a proper ID column, a weak candidate needs far more matches to stay in.
    let id_columns = remaining.iter().filter(|candidate| candidate.rank > Rank::Weak);
    if let Some(max_matches) = id_columns.map(|candidate| candidate.matched_ids).max() {
        remaining.retain(|candidate| candidate.rank > Rank::Weak || candidate.beats_id_column(max_matches));
    }

    // Reversing makes the earliest candidate win a tie.
    let Some(best) = remaining.iter().rev().max_by_key(|candidate| candidate.preference()) else {
        return Selection::default();
    };

    let mut rivals: Vec<_> = remaining.iter().filter(|other| best.is_ambiguous_with(other)).collect();
    // If an outranked column matches several links and the best one matches none, the headings may be misleading.
    if best.matched_ids == 0 {
        rivals.extend(outranked.iter().filter(|other| other.matched_ids > 1));
    }

    let mut ambiguous = indices(rivals.iter().map(|rival| rival.columns[0]));
    if ambiguous.is_empty() {
        return Selection::of(indices(best.columns.iter().copied()));
    }
    ambiguous.push(best.columns[0].index);
    ambiguous.compact_sort();
    ambiguous.dedup();
    Selection { ambiguous, ..Selection::default() }
}

/// Returns the candidates, highest rank first. Students may have typed their full name as their ID, so the name columns
/// together are a candidate too.
fn candidates<'a>(columns: &'a [Column], rows: &[Row], fits: Fits<'_>) -> Vec<Candidate<'a>> {
    let students = rows.iter().map(|row| &row.name).collect::<IndexSet<_>>().len();
    let mut ranked: Vec<(Vec<&Column>, Rank)> =
        columns.iter().filter_map(|column| Some((vec![column], rank(column, students)?))).collect();

    let has_heading = columns.iter().any(|column| !column.heading.is_empty());
    let is_name = |column: &&Column| {
        let has_name_heading = column.label_count > 0 && column.meaning == Meaning::Name;
        let is_mostly_words = !column.has_ids && column.label_count * 2 > rows.len();
        has_name_heading || (!has_heading && is_mostly_words)
    };
    let names: Vec<&Column> = columns.iter().filter(is_name).collect();
    if names.len() > 1 {
        ranked.push((names, Rank::Weak));
    }

    ranked.compact_sort_by_key(|(_, rank)| Reverse(*rank));
    ranked.into_iter().take(MAX_CANDIDATES).map(|(columns, rank)| Candidate::new(columns, rank, rows, fits)).collect()
}

/// Ranks a column, or returns `None` if it cannot contain student IDs.
fn rank(column: &Column, students: usize) -> Option<Rank> {
    match column.meaning {
        _ if column.label_count == 0 => None,
        Meaning::AnswerKey => None,
        Meaning::OtherPerson => Some(Rank::Weak),
        _ if column.is_counter => Some(Rank::Weak),
        // A single ID shared by more than two students identifies the form, not a student.
        Meaning::Id if column.distinct_labels == 1 && column.label_count > 2 && students > 2 => None,
        Meaning::Id | Meaning::Email => {
            Some(if column.asks_only_for_identity { Rank::ExactHeading } else { Rank::MentionsId })
        }
        Meaning::Name | Meaning::Group => Some(Rank::Weak),
        Meaning::Answer if column.link_count > 0 => Some(Rank::Weak),
        // A column with few distinct values, such as a course number, does not distinguish students.
        _ if column.distinct_labels * 2 <= students && !column.heading.is_empty() => None,
        Meaning::Unrelated => column.has_ids.then_some(Rank::Weak),
        _ => Some(if column.has_ids { Rank::UnknownHeading } else { Rank::Weak }),
    }
}

impl<'a> Candidate<'a> {
    fn new(columns: Vec<&'a Column>, rank: Rank, rows: &[Row], fits: Fits<'_>) -> Self {
        let column_indices = indices(columns.iter().copied());
        let texts: Vec<String> = rows.iter().map(|row| row.joined_labels(&column_indices)).collect();
        let matches: IndexMap<usize, String> =
            texts.iter().enumerate().filter_map(|(row, text)| Some((row, fits(row, text)?))).collect();
        let matched_ids = matches.values().collect::<IndexSet<_>>().len();
        let matched_students = matches.iter().map(|(row, id)| (id, &rows[*row].name)).collect::<IndexSet<_>>().len();

        let ids_in_texts = texts.iter().take(SAMPLE_ROWS).map(|text| id_within(text).unwrap_or(text));
        let mut pattern_counts: IndexMap<String, usize> = IndexMap::new();
        for pattern in ids_in_texts.clone().filter_map(pattern) {
            *pattern_counts.entry(pattern).or_default() += 1;
        }
        let pattern = pattern_counts.into_iter().max_by_key(|(_, count)| *count).map(|(pattern, _)| pattern);

        let values = ids_in_texts.map(|id| login(id).to_lowercase()).collect();
        let is_participant_number =
            column_indices == [0] && columns[0].meaning == Meaning::Id && share_prefix_word(&texts);
        Candidate { columns, rank, values, pattern, is_participant_number, matches, matched_ids, matched_students }
    }

    fn preference(&self) -> Preference {
        let column = self.columns[0];
        Preference {
            matched_ids: self.matched_ids,
            matched_students: Reverse(self.matched_students),
            rank: self.rank,
            describes_person: !column.is_counter && !matches!(column.meaning, Meaning::Group | Meaning::Unrelated),
            is_not_email: column.meaning != Meaning::Email,
            column_count: self.columns.len(),
        }
    }

    /// Returns whether both have the same kind of ID, but of different people.
    fn has_similar_ids_of_others(&self, other: &Candidate<'_>) -> bool {
        if self.columns[0].is_counter || other.columns[0].is_counter {
            return false;
        }
        let pairs = self.values.iter().zip(&other.values);
        let filled = pairs.clone().filter(|(ours, theirs)| !ours.is_empty() && !theirs.is_empty());
        let equal_count = filled.clone().filter(|(ours, theirs)| ours == theirs).count();
        // Columns that mostly agree describe the same person.
        if equal_count * 2 > filled.count() {
            return false;
        }
        let same_pattern = self.pattern.is_some() && self.pattern == other.pattern;
        let both_emails = self.columns[0].meaning == Meaning::Email && other.columns[0].meaning == Meaning::Email;
        if same_pattern || both_emails {
            return true;
        }
        // A partner's ID also appears in this column, in the partner's own row.
        let our_ids: IndexSet<&String> = self.values.iter().filter(|value| !value.is_empty()).collect();
        pairs.clone().any(|(ours, theirs)| ours != theirs && our_ids.contains(theirs))
    }

    /// Returns whether the headings show that `self` has the students' IDs, and `other` has other people's.
    fn outranks(&self, other: &Candidate<'_>) -> bool {
        let has_shorter_heading = self.rank == other.rank
            && self.rank < Rank::ExactHeading
            && other.columns[0].extends_heading_of(self.columns[0]);
        let has_higher_rank = self.rank > other.rank && !self.rank.ties_with(other.rank);
        let has_better_heading = has_higher_rank || has_shorter_heading;
        has_better_heading && !self.is_participant_number && self.has_similar_ids_of_others(other)
    }

    /// Returns whether this weak candidate, such as a name column, matches over twice as many IDs as the best ID
    /// column. A single match that contains a digit is not enough: one student may have typed an ID into the name
    /// field.
    fn beats_id_column(&self, id_column_matches: usize) -> bool {
        let has_number = self.matches.values().any(|id| id.contains(|character: char| character.is_ascii_digit()));
        self.matched_ids > 2 * id_column_matches && (self.matched_ids > 1 || !has_number)
    }

    /// Returns whether `other` could be meant as well, and would give other marks.
    fn is_ambiguous_with(&self, other: &Candidate<'_>) -> bool {
        if !self.rank.ties_with(other.rank) {
            return false;
        }
        if other.matches_row_missed_by(self) {
            let matches_equally_well =
                self.matched_ids == other.matched_ids && self.matched_students == other.matched_students;
            return matches_equally_well || self.has_similar_ids_of_others(other);
        }

        // Forms usually ask for the student's own ID first, so an earlier column is plausible even with fewer matches.
        let order_favours_other = other.columns[0].index < self.columns[0].index && self.rank < Rank::ExactHeading;
        order_favours_other && self.matches_row_missed_by(other) && self.has_similar_ids_of_others(other)
    }

    fn matches_row_missed_by(&self, other: &Candidate<'_>) -> bool {
        self.matches.keys().any(|row| !other.matches.contains_key(row))
    }
}

/// Returns whether all texts are one shared word followed by a number, as in "Participant 4710". The prefix of a login
/// such as `s1001` does not count as a word.
fn share_prefix_word(texts: &[String]) -> bool {
    let words: IndexSet<&str> =
        texts.iter().map(|text| text.trim_end_matches(|character: char| character.is_ascii_digit())).collect();
    words.len() == 1 && words[0].contains(|character: char| !character.is_ascii() || " /".contains(character))
}

/// Returns the part of an e-mail address before the `@`, or any other ID unchanged.
fn login(id: &str) -> &str {
    id.split_once('@').map_or(id, |(login, _)| login)
}

/// Returns the pattern of a number or an address: `a999` for `s123` and for `xy456@example.org`.
fn pattern(id: &str) -> Option<String> {
    let mut pattern = String::new();
    for character in login(id).chars().filter(|character| character.is_alphanumeric()) {
        if character.is_ascii_digit() {
            pattern.push('9');
        } else if !pattern.ends_with('a') {
            pattern.push('a');
        }
    }
    (pattern.contains('9') || id.contains('@')).then_some(pattern)
}
