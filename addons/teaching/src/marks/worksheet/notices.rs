//! Lists what a lecturer should check before uploading a filled-in grading worksheet to the learning platform Moodle.
//! A *mark* is the result of checking a student's submitted link, and a *grade* is the number of points in the file.

use super::{GradeCell, Outcome, Policy, Worksheet};
use crate::class::{Flag, Mark, Status, claims};
use crate::marks::resubmission::Resubmission;
use crate::marks::words;
use indexmap::IndexMap;

impl Worksheet {
    pub(super) fn notices(&self, marks: &[Mark], outcomes: &[Outcome], policy: &Policy) -> Vec<String> {
        let mut rows = Vec::new();
        for (index, outcome) in outcomes.iter().enumerate() {
            rows.push(GradedRow { cell: &self.grades[index], mark: &marks[index], outcome });
        }

        let mut notices = Vec::new();
        if let Some(names) = names_where(&rows, GradedRow::awaits_decision) {
            notices.push(words::undecided_grades(&names));
        }
        for flag in Flag::ALL.iter().filter(|flag| !policy.accepted.contains(flag)) {
            if let Some(names) = names_where(&rows, |row| row.awaits_decision() && row.mark.flags.contains(flag)) {
                notices.push(words::flagged(*flag, &names));
            }
        }

        if let Some(names) = names_where(&rows, |row| row.is_newly_graded() && row.mark.status == Status::Missing) {
            notices.push(words::nothing_handed_in(&names));
        }
        if let Some(names) = names_where(&rows, |row| row.is_newly_graded() && row.mark.is_foreign) {
            notices.push(words::foreign_links(&names));
        }

        if let Some(names) = names_where(&rows, |row| row.cell.is_locked) {
            notices.push(words::grades_locked(&names));
        }
        if let Some(names) = names_where(&rows, GradedRow::keeps_different_grade) {
            notices.push(words::grades_kept(&names));
        }
        if let Some(names) = names_where(&rows, GradedRow::replaces_grade) {
            notices.push(words::grades_replaced(&names));
        }
        if !self.is_quiz
            && let Some(names) = names_where(&rows, GradedRow::may_be_better_resubmission)
        {
            notices.push(words::resubmission_unknown(&names));
        }

        if let Some(names) = words::names(&mut self.students_sharing_a_link(marks)) {
            notices.push(words::identical_links(&names));
        }
        if self.is_quiz {
            notices.push(words::IMPORT_QUIZ.to_owned());
        }
        notices
    }

    /// Returns the students who passed with identical links that carry no ID, so the author is unknown. Ignores claims
    /// that the challenge is impossible, because all correct claims are identical.
    fn students_sharing_a_link(&self, marks: &[Mark]) -> impl Iterator<Item = &str> {
        let mut by_link: IndexMap<&str, Vec<&str>> = IndexMap::new();
        for (cell, mark) in self.grades.iter().zip(marks) {
            if let (Status::Met, None, Some(link)) = (mark.status, &mark.student, &mark.link)
                && !claims(link)
            {
                by_link.entry(link).or_default().push(&cell.name);
            }
        }
        let names: Vec<&str> = by_link.into_values().filter(|names| names.len() > 1).flatten().collect();
        names.into_iter()
    }
}

/// Formats the names of the students whose rows satisfy `predicate`. Returns `None` if there are none.
fn names_where<'a>(rows: &[GradedRow<'a>], predicate: impl Fn(&GradedRow<'a>) -> bool) -> Option<String> {
    let mut names = rows.iter().filter(|row| predicate(row)).map(|row| row.cell.name.as_str());
    words::names(&mut names)
}

struct GradedRow<'a> {
    cell: &'a GradeCell,
    mark: &'a Mark,
    outcome: &'a Outcome,
}

impl GradedRow<'_> {
    fn awaits_decision(&self) -> bool {
        let needs_decision = self.outcome.is_open;
        needs_decision && self.outcome.earned.is_none()
    }

    /// Returns whether an empty grade is filled in automatically.
    fn is_newly_graded(&self) -> bool {
        let needs_decision = self.outcome.is_open;
        !needs_decision && !self.cell.is_locked && self.cell.existing_grade.is_none()
    }

    /// Returns whether an unlocked grade is kept although the answer earns a different number of points.
    fn keeps_different_grade(&self) -> bool {
        let Outcome { earned, own: grade, .. } = *self.outcome;
        !self.cell.is_locked && earned.is_some() && earned != grade
    }

    fn replaces_grade(&self) -> bool {
        self.cell.existing_grade.is_some() && self.cell.existing_grade != self.outcome.saved
    }

    /// Returns whether the grade would rise if the answer were known to be newer than the grade.
    fn may_be_better_resubmission(&self) -> bool {
        let Outcome { earned, own: grade, .. } = *self.outcome;
        !self.cell.is_locked && self.cell.resubmission == Resubmission::Unknown && earned > grade
    }
}
