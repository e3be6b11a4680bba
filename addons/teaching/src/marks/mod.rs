//! Grades the homework of a whole class, from a table that a learning platform such as Moodle has exported.
//!
//! Each student submits a link that encodes their work on a challenge (a goal to reach in a simulated run) or on a
//! practice set (a quiz). [`Class`] infers which assignment the links answer, [`Marking`] grades them, and
//! [`worksheet`] writes the points back into the file.
//!
//! # How columns are detected
//!
//! - **Answer:** the column with links to the assignment. Columns for the model answer, the question, a comment or a
//!   partner are ignored. So is a column with the same link in every row, if another one has the students' links. If
//!   only comments or feedback have links, the lecturer is asked. Without headings, a link can be in any column.
//! - **Name:** the columns headed as a name or an ID, except for a form's response counter in the first column,
//!   Moodle's "Participant 4710" and the word "anonymous". The fallback is a column that asks for a name, and then an
//!   e-mail address. Without headings, the name consists of the cells before the link and any numbers after it.
//! - **ID:** the column that matches the IDs in the most links. A tie between similar columns, such as the student's
//!   number and a partner's, is resolved only if one heading clearly asks for the student's own ID.
//!
//! # How IDs are matched
//!
//! The ID in a link can match a whole cell, the only number or e-mail address in the cell, or the part of an address
//! before the `@`. If the students entered names as IDs, the first and last name are treated as one cell.
//!
//! Matching ignores case, accents, Unicode forms, leading zeros and a spreadsheet's `.0`, and a student may leave out
//! spaces and punctuation: `José.M` matches `josem`, and `0012345` matches `12345`. Punctuation cannot move: `m.ali`
//! does not match `ma.li`. If an ID matches several rows, the closest spelling wins. If different IDs are equally
//! close, no row matches.
//!
//! An ID that is not in the ID column still matches if exactly one student has it in another identifying column, such
//! as *Email address*, *Login* or *ID number*. Columns for a name or a partner are ignored, as are cells with spaces
//! and numbers of up to three digits. Such a match adds a note to the mark. The lecturer should check it if students
//! fill in that column themselves, because they can enter any ID.

pub mod columns;
mod error;
mod id_matching;
mod layout;
mod lock;
mod marker;
mod marking;
mod points;
pub mod programs;
pub mod report;
mod resubmission;
mod roster;
mod status;
mod submissions;
pub mod terminal;
mod time;
pub mod words;
pub mod worksheet;

pub use error::{AssignmentError, GradeError};
pub use marker::JudgeClaim;
pub use marking::Marking;
pub use submissions::Submissions;
pub use time::Time;

use crate::class::{Table, likely_challenges, named_challenge};
use crate::homework::{Assignment, Sheet};
use consensus_engine::learning::practice::PracticeSet;
use consensus_engine::learning::{Challenge, Stamp};
use consensus_simulation::scenario::link::{self, Found};
use std::rc::Rc;

/// The maximum number of links that are decoded to infer the assignment.
const SAMPLE_LINKS: usize = 200;

/// A class's submissions, and the assignments that they can be marked against.
///
/// An assignment is identified by its index in `challenges`. The index `challenges.len()` means the practice set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Class {
    /// The submissions, one per row.
    pub table: Table,
    /// The challenges to choose from.
    pub(crate) challenges: Vec<Rc<Challenge>>,
    /// The practice set that the links answer, if any.
    pub(crate) set: Option<Rc<PracticeSet>>,
    /// The indexes of the assignments that the most rows answer. The first one is the default.
    pub(crate) likely: Vec<usize>,
    /// The original bytes of the table's file, if available, for writing points into it.
    pub file: Option<Rc<[u8]>>,
    /// Whether the practice set was decoded from the students' links, rather than supplied by the lecturer.
    set_from_links: bool,
}

impl Class {
    /// Finds which of the `offered` challenges the table most likely answers. Keeps only the first challenge with each
    /// ID.
    fn of_challenges(table: Table, offered: impl Iterator<Item = Rc<Challenge>>) -> Class {
        let mut challenges: Vec<Rc<Challenge>> = Vec::new();
        for challenge in offered {
            if challenges.iter().all(|earlier| earlier.id != challenge.id) {
                challenges.push(challenge);
            }
        }
        let likely = likely_challenges(challenges.iter(), &table.rows);
        let likely = (0..challenges.len()).filter(|index| likely.contains(&&challenges[*index])).collect();
        Class { table, challenges, set: None, likely, file: None, set_from_links: false }
    }

    /// Finds the challenge or the practice set that the table most likely answers. Links contain their set, so it need
    /// not be `offered`.
    pub fn of(table: Table, offered: &[Assignment]) -> Class {
        let mut class = Class::of_challenges(table, offered.iter().filter_map(Assignment::challenge).cloned());
        let links: Vec<_> = class.table.rows.iter().flat_map(|row| row.links()).take(SAMPLE_LINKS).collect();
        let sheets: Vec<Sheet> = links.iter().filter_map(|link| Sheet::from_link(link)?.ok()).collect();
        let votes = |sheet: &&Sheet| sheets.iter().filter(|other| other.set == sheet.set).count();
        let Some(most_common) = sheets.iter().rev().max_by_key(votes) else { return class };

        // Prefer the lecturer's copy of the set, because a student can edit the copy in a link.
        let offered_set = offered.iter().find_map(|assignment| match assignment {
            Assignment::Practice(set) if sheets.iter().any(|sheet| sheet.belongs_to(set)) => Some(set),
            _ => None,
        });
        let most_links_are_sheets = sheets.len() * 2 > links.len();
        if class.likely.is_empty() || most_links_are_sheets {
            class.likely = vec![class.challenges.len()];
        }
        class.set = Some(offered_set.unwrap_or(&most_common.set).clone());
        class.set_from_links = offered_set.is_none();
        class
    }

    /// Returns the number of assignments to choose from.
    pub fn choices(&self) -> usize {
        self.challenges.len() + usize::from(self.set.is_some())
    }

    /// Returns the assignment at `index`, which must be less than [`Class::choices`].
    pub fn assignment(&self, index: usize) -> Assignment {
        match &self.set {
            Some(set) if index == self.challenges.len() => Assignment::Practice(set.clone()),
            _ => Assignment::Challenge(self.challenges[index].clone()),
        }
    }

    /// Returns an intact link that names the most frequently named challenge, preferably one that includes the title.
    fn typical_link(&self) -> Option<&Found> {
        let links = self.table.rows.iter().flat_map(|row| row.links()).filter(|link| link.intact);
        let named: Vec<(&Found, Option<String>)> = links
            .take(SAMPLE_LINKS)
            .map(|link| (link, named_challenge(link).or_else(|| challenge_title(link))))
            .collect();
        let votes = |name: &Option<String>| named.iter().filter(|(_, other)| other == name).count();
        let (link, name) = named.iter().max_by_key(|(link, name)| (votes(name), challenge_title(link).is_some()))?;
        name.is_some().then_some(*link)
    }

    /// Returns the challenge that a link names by its id, or else by its title.
    fn named_by(&self, link: &Found) -> Option<&Rc<Challenge>> {
        if let Some(id) = named_challenge(link) {
            return self.challenges.iter().find(|challenge| challenge.id == id);
        }
        let title = challenge_title(link)?;
        self.challenges.iter().find(|challenge| challenge.title == title)
    }

    /// Returns the index of the assignment to preselect. Returns `None` if the links name an unavailable challenge,
    /// because another challenge with the same scenario would give wrong marks.
    pub fn first_choice(&self) -> Option<usize> {
        let is_missing = self.typical_link().is_some_and(|link| self.named_by(link).is_none());
        let index = *self.likely.first()?;
        let is_practice_set = index == self.challenges.len();
        if is_missing && !is_practice_set { None } else { Some(index) }
    }

    /// Returns a message that asks the lecturer to open the file of the challenge that the links name.
    fn missing_file_message(&self) -> Option<String> {
        let link = self.typical_link()?;
        Some(match (self.named_by(link), challenge_title(link)) {
            (Some(known), _) => words::other_version(&known.title),
            (None, Some(title)) => words::missing_task(&format!("“{title}”")),
            (None, None) => {
                let (recording, _) = link::decode(&link.run).ok()?;
                words::missing_task(&words::untitled_challenge(&recording.scenario))
            }
        })
    }

    /// Returns a warning for the lecturer unless the links clearly belong to the `chosen` assignment.
    pub fn doubt(&self, chosen: Option<usize>) -> Option<String> {
        let other_indexes = self.likely.iter().filter(|index| Some(**index) != chosen);
        let other_assignments: Vec<Assignment> = other_indexes.map(|index| self.assignment(*index)).collect();
        let other_titles: Vec<&str> = other_assignments.iter().map(Assignment::title).collect();
        match chosen {
            None => Some(self.missing_file_message().unwrap_or_else(|| words::CHOOSE.to_owned())),
            Some(chosen) if self.set_from_links && chosen == self.challenges.len() => {
                self.set.as_ref().map(|set| words::set_from_links(set.pass, set.questions.len()))
            }
            Some(_) if other_titles.is_empty() => None,
            Some(chosen) if self.likely.contains(&chosen) => Some(words::fits_too(&other_titles)),
            Some(_) => Some(words::fits_better(&other_titles)),
        }
    }
}

/// Returns the title of the challenge for which a link was made, if the link has it.
fn challenge_title(link: &Found) -> Option<String> {
    Stamp::read(link).map(|stamp| stamp.title).filter(|title| !title.is_empty())
}
