//! Guesses which columns of a table of homework submissions contain the students' answers.
//!
//! An answer is a link to a recorded run, or the claim that the task is impossible. Other columns can contain links
//! too: to the task, to the teacher's solution, or in a remark. If the evidence is unclear, the result lists the
//! candidates as ambiguous, so that the teacher can choose.
//!
//! The rule is to start with every column that has answers, and to eliminate those that students probably did not fill
//! in. Two kinds of evidence count: the heading (its [`Meaning`]), and the cells, since students submit different links
//! while a teacher repeats one. Of "Link to the task", "Your answer" and "Model solution", only the second remains.

use super::column::{Column, Selection, indices};
use super::meaning::Meaning;
use super::row::Row;

/// If at least this many rows all have the same link in a column, the teacher has probably put it there.
const MIN_TEACHER_LINK_ROWS: usize = 3;

/// Returns whether the links of a column look like the teacher's.
pub(crate) fn has_teacher_links(column: &Column) -> bool {
    column.meaning == Meaning::AnswerKey || (column.has_same_link && column.link_count >= MIN_TEACHER_LINK_ROWS)
}

/// Selects the answer columns of a table without a heading row. Different rows may use different columns.
pub(crate) fn find_without_heading(columns: &[Column], rows: &[Row]) -> Selection {
    let mut candidates: Vec<&Column> =
        columns.iter().filter(|column| column.link_count + column.claim_count > 0).collect();
    if candidates.is_empty() {
        candidates.extend(columns.iter().filter(|column| column.other_url_count > 0));
    }

    // Ask the teacher only if the teacher's own link could be marked in place of a student's.
    let includes_teacher_links = candidates.iter().any(|column| has_teacher_links(column));
    let link_columns = candidates.iter().filter(|column| !is_mostly_remarks(column)).count();
    let is_ambiguous = includes_teacher_links && link_columns > 1 && have_conflicting_links(&candidates, rows);
    select(&candidates, is_ambiguous)
}

/// Selects the answer columns of a table whose heading row covers the first `heading_width` columns.
pub(crate) fn find_with_heading(columns: &[Column], heading_width: usize, rows: &[Row]) -> Selection {
    let has_answers =
        |column: &&Column| column.link_count > 0 || (column.meaning == Meaning::Answer && column.claim_count > 0);
    let mut candidates: Vec<&Column> = columns[..heading_width].iter().filter(has_answers).collect();
    if candidates.is_empty() {
        return Selection::of(find_without_heading(columns, rows).taken);
    }

    // If links appear only under headings such as "Question", perhaps no student has filled in the answer column.
    if candidates.iter().all(|column| column.meaning.is_irrelevant()) {
        let empty =
            indices(columns.iter().filter(|column| column.meaning == Meaning::Answer && column.plain_text_count == 0));
        if !empty.is_empty() {
            return Selection::of(empty);
        }
    }

    retain_if_any_match(&mut candidates, |column| column.meaning != Meaning::AnswerKey);
    if candidates[0].meaning == Meaning::AnswerKey {
        // Only the answer key has links, and it must not be marked as the students' work.
        let others = columns.iter().filter(|column| matches!(column.meaning, Meaning::Answer | Meaning::AnswerKey));
        return Selection { ambiguous: indices(others), ..Selection::default() };
    }

    select_student_columns(candidates, columns, rows)
}

/// Selects the `candidates` that students filled in. The result is ambiguous if all links may be the teacher's.
fn select_student_columns(mut candidates: Vec<&Column>, columns: &[Column], rows: &[Row]) -> Selection {
    // A link in a comment column may be the teacher's solution.
    if candidates.iter().all(|column| column.has_comments) {
        let ambiguous = indices(columns.iter().filter(|column| may_have_answers(column)));
        if ambiguous.len() > candidates.len() {
            return Selection { ambiguous, ..Selection::default() };
        }
    } else if candidates.iter().any(|column| is_from_students(column)) {
        candidates.retain(|column| !column.has_comments);
    }

    retain_if_any_match(&mut candidates, |column| !column.meaning.is_irrelevant());
    if let [only] = candidates[..]
        && only.meaning == Meaning::Unknown
        && has_teacher_links(only)
    {
        // This may be the teacher's link under an unrecognised heading, in a class where nobody submitted a link.
        let may_answer =
            |column: &&Column| matches!(column.meaning, Meaning::Answer | Meaning::Unknown) && !column.has_ids;
        let ambiguous = indices(columns.iter().filter(may_answer));
        if ambiguous.len() > 1 {
            return Selection { ambiguous, ..Selection::default() };
        }
    }

    if have_conflicting_links(&candidates, rows) {
        drop_unlikely(&mut candidates);
    }
    select(&candidates, have_conflicting_links(&candidates, rows))
}

/// Returns whether nothing suggests that the links of a column come from the teacher or another person.
fn is_from_students(column: &Column) -> bool {
    !column.has_comments && !has_teacher_links(column) && column.meaning != Meaning::OtherPerson
}

/// Returns whether to offer a column to the teacher when all the links are in comments.
fn may_have_answers(column: &Column) -> bool {
    if column.has_comments {
        return column.link_count > 0;
    }
    match column.meaning {
        Meaning::Answer => true,
        Meaning::Unknown | Meaning::Unrelated => {
            let has_free_text = column.plain_text_count > 0 && column.label_count > 0;
            !column.has_ids && (has_free_text || column.other_url_count > 0)
        }
        _ => false,
    }
}

/// Drops the candidates that are unlikely to contain answers. If the headings favour one column and the cells favour
/// another, both are kept.
fn drop_unlikely(candidates: &mut Vec<&Column>) {
    let original = candidates.clone();
    let mut student_columns = candidates.clone();
    student_columns.retain(|column| !has_teacher_links(column) && !is_mostly_remarks(column));

    // Drop the teacher's links if a column of students' links has a heading that is at least as good.
    if student_columns.iter().any(|column| has_answer_heading(column)) {
        retain_if_any_match(candidates, |column| !has_teacher_links(column));
    } else if !student_columns.is_empty() {
        retain_if_any_match(candidates, |column| !has_teacher_links(column) || has_answer_heading(column));
    }

    // Trust a heading such as "Answer", unless its column repeats one link while another column's links vary.
    let some_links_vary = student_columns.iter().any(|column| !column.has_same_link);
    let is_suspect = |column: &Column| column.has_same_link && some_links_vary;
    if candidates.iter().any(|column| has_answer_heading(column) && !is_suspect(column)) {
        retain_if_any_match(candidates, has_answer_heading);
    }

    if !student_columns.is_empty() {
        retain_if_any_match(candidates, |column| !is_mostly_remarks(column));
    }

    // Of two headings such as "Run" and "Run from last week", prefer the shorter one.
    let extends_another_heading = |column: &Column| original.iter().any(|other| column.extends_heading_of(other));
    retain_if_any_match(candidates, |column| has_answer_heading(column) || !extends_another_heading(column));
}

fn has_answer_heading(column: &Column) -> bool {
    column.meaning == Meaning::Answer
}

/// Keeps the candidates that pass the test, unless none does.
fn retain_if_any_match(candidates: &mut Vec<&Column>, test: impl Fn(&Column) -> bool) {
    if candidates.iter().any(|column| test(column)) {
        candidates.retain(|column| test(column));
    }
}

/// Returns whether a column looks like free text with an occasional link, and is not headed as the answer.
fn is_mostly_remarks(column: &Column) -> bool {
    column.meaning != Meaning::Answer && column.plain_text_count >= column.link_count
}

/// Returns whether the choice between the columns matters: they differ, and some row has links in two of them.
fn have_conflicting_links(candidates: &[&Column], rows: &[Row]) -> bool {
    let mut overlap = false;
    let mut differ = false;
    for row in rows {
        let runs: Vec<Option<&str>> = candidates.iter().map(|column| row.source.get(column.index)?.run()).collect();
        overlap |= runs.iter().flatten().count() > 1;
        differ |= runs.iter().any(|run| *run != runs[0]);
    }
    overlap && differ
}

fn select(candidates: &[&Column], is_ambiguous: bool) -> Selection {
    let taken = indices(candidates.iter().copied());
    Selection { ambiguous: if is_ambiguous { taken.clone() } else { Vec::new() }, ..Selection::of(taken) }
}
