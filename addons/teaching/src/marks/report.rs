//! Grades homework and reports the results as JSON, for the command line and the JavaScript API.
//!
//! A submission is usually a link that encodes the student's work. It can also be a *claim* that the challenge is
//! impossible, which the model checker verifies. A *personal* assignment differs for each student ID.

use super::id_matching::ids_match;
use super::marker::Marker;
use super::marking::Marking;
use super::{AssignmentError, Class, GradeError, columns, words};
use crate::class::{CLAIM, Mark, Role, Row, Table};
use crate::homework::{Assignment, Instances, Sheet, Source, Student, instance};
use consensus_engine::learning::challenge::Solution;
use consensus_engine::learning::claim::Claim;
use consensus_engine::learning::grade::{Grade, grade, grade_claim};
use consensus_engine::learning::{Challenge, ClaimError, SolutionError};
use consensus_simulation::input::InputError;
use consensus_simulation::scenario::{Recording, link};
use serde_json::{Value, json};

/// Selects an assignment from `source`: the one with this `id`, the only one, or the one that most links in `table`
/// answer.
pub fn choose(source: &Source, id: Option<&str>, table: Option<&Table>) -> Result<Assignment, AssignmentError> {
    let assignments = &source.assignments;
    let chosen = match (id, &assignments[..], table) {
        (_, [], _) => return Err(AssignmentError::NoAssignments),
        (Some(id), ..) => assignments.iter().find(|assignment| assignment.id() == id).cloned(),
        (None, [only], _) => Some(only.clone()),
        (None, _, Some(table)) => {
            let class = Class::of(table.clone(), assignments);
            match class.likely[..] {
                [index] => Some(class.assignment(index)).filter(|likely| assignments.contains(likely)),
                _ => None,
            }
        }
        (None, _, None) => None,
    };
    chosen.ok_or_else(|| AssignmentError::Undetermined {
        ids: assignments.iter().map(|assignment| assignment.id().to_owned()).collect(),
    })
}

/// Selects the assignment as [`choose`] does, and then determines the table's answer and ID columns for it.
pub fn settle(source: &Source, id: Option<&str>, table: &mut Table) -> Result<Assignment, InputError> {
    let assignment = choose(source, id, Some(table)).map_err(|error| InputError::Rejected(error.to_string()))?;
    columns::settle(table, &assignment);
    if source.assignments.len() > 1 {
        table.notices.push(format!("the challenge {} is marked", assignment.id()));
    }
    Ok(assignment)
}

/// Returns the link of the reference solution, for the instance of `student` if the assignment is personal.
pub fn solution(assignment: &Assignment, student: Option<Student>) -> Result<String, InputError> {
    // This error is returned only if the assignment turns out to be personal.
    let student =
        student.ok_or(InputError::Rejected("each student has another solution; name one with --student ID".to_owned()));
    let challenge = match assignment {
        Assignment::Challenge(challenge) => challenge,
        Assignment::Practice(set) if set.handout => {
            return Err(InputError::Rejected(SolutionError::Handout.to_string()));
        }
        Assignment::Practice(set) => return Ok(Sheet::new(set.clone(), Some(student?)).solved().link()),
    };
    if matches!(challenge.solution, Solution::Impossible { .. }) {
        return Ok(CLAIM.to_owned());
    }
    let solved = match Instances::of(challenge) {
        Some(instances) if !challenge.handout => {
            let student = student?;
            instance(challenge, &student, instances.seed_of(&student)).solved()
        }
        _ => challenge.solved(),
    };
    let solved = solved.map_err(|error| InputError::Rejected(error.to_string()))?;
    link::try_encode(&solved).map_err(|error| InputError::Rejected(error.to_string()))
}

/// Grades one submission: a text with a link, a scenario file, or the word [`CLAIM`]. If `student` is `None`, accepts
/// whichever ID the link carries.
pub fn grade_one(
    assignment: &Assignment,
    text: &str,
    student: Option<&Student>,
    threads: usize,
) -> Result<Value, GradeError> {
    let submitted_link = if link::in_file(text) { link::best(text) } else { None };
    let mut search_summary = None;
    let mark = match assignment {
        Assignment::Challenge(challenge) if submitted_link.is_none() && !text.trim().eq_ignore_ascii_case(CLAIM) => {
            let (recording, _) = Recording::from_file(text.as_bytes())?;
            Mark::graded(Ok(grade(challenge, &recording)))
        }
        _ => {
            let is_own = |named: &Student| student.is_none_or(|student| ids_match(student.id(), named.id()));
            let mut judge_claim = || check_claim(assignment, threads, &mut search_summary);
            let (mark, _) = Marker::new(assignment).mark(submitted_link.as_ref(), &is_own, &mut judge_claim);
            mark
        }
    };
    if let Err(error) = &mark.grade {
        return Err(GradeError::UngradedMark { message: error.clone() });
    }
    let mut report = grade_json(&mark);
    if let Some(sentence) = search_summary {
        report["searched"] = sentence.into();
    }
    if !mark.notes.is_empty() {
        report["notes"] = json!(mark.notes);
    }
    Ok(report)
}

/// Marks all rows, and calls `on_progress` after each. All claims have the same grade, so the checker searches at most
/// once.
pub fn mark_table(assignment: &Assignment, table: &Table, threads: usize, on_progress: &dyn Fn()) -> Vec<Mark> {
    let mut marking = Marking::new(assignment, table);
    let mut claim_grade = None;
    let mut judge_claim = || claim_grade.get_or_insert_with(|| check_claim(assignment, threads, &mut None)).clone();
    while marking.advance(table, &mut judge_claim) {
        on_progress();
    }
    marking.marks().to_vec()
}

/// Returns an object for each row, with the fields of its grade.
pub fn rows_json(table: &Table, marks: &[Mark]) -> Value {
    let row = |(row, mark): (&Row, &Mark)| {
        let mut object = grade_json(mark);
        object["name"] = json!(row.name);
        object["status"] = json!(mark.status);
        object["notes"] = json!(mark.notes);
        object["flags"] = mark.flags.iter().map(|flag| flag.name()).collect();
        object["undecided"] = mark.is_undecided(&[]).into();
        add_row(&mut object, table, row);
        object
    };
    table.rows.iter().zip(marks).map(row).collect()
}

/// Adds the ID, the line and the cells of a row to the object of its mark.
pub(super) fn add_row(object: &mut Value, table: &Table, row: &Row) {
    object["id"] = json!(row.id);
    object["line"] = json!(row.line);
    let cells = table.columns.iter().zip(&row.cells);
    object["cells"] = cells.map(|(column, text)| json!({"column": column, "text": text})).collect();
}

/// Returns the one-based numbers of the columns used for the ID, the name and the answer.
pub fn columns_json(table: &Table) -> Value {
    let numbers = |role| table.taken(role).iter().map(|column| column + 1).collect::<Vec<_>>();
    json!({"id": numbers(Role::Id), "name": numbers(Role::Name), "answer": numbers(Role::Answer)})
}

/// Implements the [`JudgeClaim`](super::JudgeClaim) callback, whose error is text.
fn check_claim(assignment: &Assignment, threads: usize, search_summary: &mut Option<String>) -> Result<Grade, String> {
    let Assignment::Challenge(challenge) = assignment else { return Err(words::NO_SHEET.to_owned()) };
    examine_claim(challenge, threads, search_summary).map_err(|error| error.to_string())
}

/// Grades the claim that the challenge is impossible. If it holds, stores the search's bounds in `search_summary`.
fn examine_claim(
    challenge: &Challenge,
    threads: usize,
    search_summary: &mut Option<String>,
) -> Result<Grade, ClaimError> {
    let Some(claim) = Claim::of(challenge)? else { return grade_claim(challenge, threads) };
    let verdict = claim.examine(&challenge.scenario, threads)?;
    *search_summary = verdict.met.then(|| verdict.sentence.clone());
    Ok(verdict.into())
}

/// Converts a mark's grade to JSON. A grading error becomes a failing grade with the error as its only reason.
fn grade_json(mark: &Mark) -> Value {
    let mut object = match &mark.grade {
        Ok(grade) => json!(grade),
        Err(sentence) => json!({"met": false, "reasons": [{"sentence": sentence, "event": null}], "interventions": 0}),
    };
    if let Some(student) = &mark.student {
        object["student"] = json!(student);
    }
    if let Some(score) = mark.score {
        object["score"] = json!({"right": score.right, "of": score.of});
    }
    object
}
