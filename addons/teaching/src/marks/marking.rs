//! Grades a table of submissions one row at a time, and then compares the rows to detect copying.
//!
//! Each student submits a link that encodes their work and, for personal homework, their ID. A student can also *claim*
//! that the challenge is impossible.
//!
//! A correct link with an ID other than the submitter's first gets [`Status::OtherId`]. If that ID is a classmate's,
//! the link was copied and fails. Otherwise the ID may be a typo, so the mark is flagged for the lecturer to decide.

use super::id_matching::{ids_match, is_in_name, same_name};
use super::marker::{JudgeClaim, Marker};
use super::roster::Roster;
use super::{columns, words};
use crate::class::{self, Flag, Mark, Row, Status, Table};
use crate::homework::{Assignment, Student, id_key};
use consensus_simulation::scenario::{Recording, link};
use indexmap::IndexMap;

/// Row indexes, grouped by a key that the rows share.
type Groups = IndexMap<String, Vec<usize>>;

/// The state of marking a table. Call [`Marking::advance`] until it returns false.
#[derive(Clone, Debug, PartialEq)]
pub struct Marking {
    marker: Marker,
    roster: Roster,
    marks: Vec<Mark>,
    /// The normalized run of each marked row. Empty for a claim, and for a run of another challenge.
    runs: Vec<String>,
}

impl Marking {
    pub fn new(assignment: &Assignment, table: &Table) -> Marking {
        let mut table = table.clone();
        columns::find_ids(&mut table, assignment);
        Marking { marker: Marker::new(assignment), roster: Roster::of(&table), marks: Vec::new(), runs: Vec::new() }
    }

    /// Returns the marks so far. They are final once each row has one.
    pub fn marks(&self) -> &[Mark] {
        &self.marks
    }

    /// Returns the index of the row being marked. Rows are marked in order.
    fn current_row(&self) -> usize {
        self.marks.len()
    }

    /// Marks the next row. Returns false if all rows have their marks.
    pub fn advance(&mut self, table: &Table, judge_claim: JudgeClaim<'_>) -> bool {
        let Some(row) = table.rows.get(self.current_row()) else { return false };
        let is_submitter = |student: &_| self.roster.rows_of(student).contains(&self.current_row());
        let mut mark = class::mark_row(row, &mut |link| {
            let (mut mark, belongs) = self.marker.mark(link, &is_submitter, judge_claim);
            self.reject_if_copied(&mut mark, &table.rows);
            (mark, belongs)
        });
        self.annotate_id_mismatch(&mut mark);

        let has_interventions = mark.grade.as_ref().is_ok_and(|grade| grade.interventions > 0);
        let run = if has_interventions { mark.link.as_deref().and_then(normalized_run) } else { None };
        self.runs.push(run.unwrap_or_default());
        self.marks.push(mark);
        if self.marks.len() == table.rows.len() {
            self.note_duplicates(&table.rows);
        }
        true
    }

    /// Adds a flag or a note to the current row's mark if the ID in its link is not in the table's ID column.
    fn annotate_id_mismatch(&self, mark: &mut Mark) {
        let current_row = self.current_row();
        let student = mark.student.as_deref().and_then(|id| Student::new(id).ok());
        let is_unknown = student.as_ref().is_some_and(|student| self.roster.rows_of(student).is_empty());
        let has_unmatched_score = is_unknown && mark.other_score.is_some_and(|score| score.right > 0);
        if mark.status == Status::OtherId || has_unmatched_score {
            mark.flags.push(Flag::OtherId);
        }
        if let Some(student) = &student
            && self.roster.rows_of(student).contains(&current_row)
            && self.roster.lacks(student)
        {
            mark.notes.push(words::id_in_other_column(student.id()));
        }
    }

    /// Fails the mark of the current row if its link carries a classmate's ID.
    fn reject_if_copied(&self, mark: &mut Mark, rows: &[Row]) {
        if mark.status != Status::OtherId {
            return;
        }
        let Some(Ok(student)) = mark.student.as_deref().map(Student::new) else { return };
        let index = self.current_row();
        // A student who entered their own name has not copied, even if that name is also a classmate's ID.
        if is_in_name(student.id(), &rows[index].name, self.roster.id(index)) {
            return;
        }
        let owner_rows = self.roster.rows_of(&student);
        let mut owner_names = owner_rows.iter().map(|other| rows[*other].name.as_str());
        if let Some(owner) = words::names(&mut owner_names)
            && let Ok(grade) = &mut mark.grade
        {
            grade.reasons[0].sentence = words::copied(student.id(), &owner);
            mark.status = Status::NotMet;
        }
    }

    /// Adds a note to each mark whose link has the same ID, or else the same run, as another student's link.
    fn note_duplicates(&mut self, rows: &[Row]) {
        let ids: Vec<String> = self.marks.iter().map(|mark| mark.student.clone().unwrap_or_default()).collect();
        let mut by_run = Groups::new();
        let mut by_id = Groups::new();
        for (index, id) in ids.iter().enumerate() {
            by_run.entry(self.runs[index].clone()).or_default().push(index);
            by_id.entry(id_key(id)).or_default().push(index);
        }
        for (index, id) in ids.iter().enumerate() {
            let with_same_id = members(&by_id, &id_key(id)).filter(|other| ids_match(id, &ids[*other]));
            let with_same_run = members(&by_run, &self.runs[index]);
            if let Some(names) = self.classmate_names(rows, index, with_same_id) {
                let mark = &mut self.marks[index];
                if mark.flags.contains(&Flag::OtherId) {
                    mark.flags.push(Flag::SharedId);
                }
                mark.notes.push(words::same_id(&names));
            } else if let Some(names) = self.classmate_names(rows, index, with_same_run) {
                self.marks[index].notes.push(words::same_moves(&names));
            }
        }
    }

    /// Lists the names in the rows `others`, skipping rows that belong to the same student as the row at `index`.
    fn classmate_names(&self, rows: &[Row], index: usize, others: impl Iterator<Item = usize>) -> Option<String> {
        let id = self.roster.id(index);
        let is_classmate = |other: &usize| {
            let other_id = self.roster.id(*other);
            if id.is_empty() || other_id.is_empty() {
                rows[index].name != rows[*other].name
            } else {
                !ids_match(id, other_id) || !same_name(&rows[index].name, &rows[*other].name)
            }
        };
        words::names(&mut others.filter(is_classmate).map(|other| rows[other].name.as_str()))
    }
}

/// Returns the indexes of the rows that share `key`. An empty key matches no rows.
fn members<'a>(groups: &'a Groups, key: &str) -> impl Iterator<Item = usize> + use<'a> {
    let group = if key.is_empty() { None } else { groups.get(key) };
    group.into_iter().flatten().copied()
}

/// Re-encodes a link's run without its texts and its cursor, so that copies of one run compare equal. Returns `None`
/// for a claim, because all correct claims are identical.
fn normalized_run(link: &str) -> Option<String> {
    let (mut recording, _) = link::decode(link).ok()?;
    if class::claims(link) {
        return None;
    }
    recording.scenario.title.clear();
    recording.scenario.watch.clear();
    link::encode_long(&Recording { cursor: None, left_at_us: None, ..recording }).ok()
}
