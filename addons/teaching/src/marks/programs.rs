//! Grades a programming exercise: tests each student's protocol implementation, and formats the results as a terminal
//! table, CSV or JSON.

use super::{report, terminal};
use crate::class::{self, Status, Table};
use crate::submission::Submission;
use consensus_simulation::input::InputError;
use consensus_workbench::{Exercise, Trial, TrialOptions, Verdict};
use serde_json::{Value, json};

/// The maximum width of the name column. Longer names overflow it.
const MAX_NAME_WIDTH: usize = 40;

/// The mark of a student's programs.
#[derive(Clone, Debug)]
pub struct ProgramMark {
    name: String,
    status: Status,
    /// Why the program failed or, if it passed, what was tested.
    reason: String,
    notes: Vec<String>,
    verdict: Option<Verdict>,
}

impl ProgramMark {
    /// Tests every program in a submission. The one that reaches the latest test stage counts, and the first wins a
    /// tie.
    fn of(exercise: &Exercise, submission: &Submission) -> Result<ProgramMark, InputError> {
        let Submission { name, codes, error, .. } = submission;
        let mut verdicts = Vec::new();
        for code in codes {
            let trial = Trial::new(code, TrialOptions { exercise: Some(exercise), ..TrialOptions::default() });
            let mut trial = trial.map_err(|error| InputError::Rejected(format!("{name}: {error}")))?;
            verdicts.extend(trial.advance(u64::MAX).cloned());
        }
        // A program without a failure ranks above all stages.
        let stage = |verdict: &Verdict| verdict.failure.as_ref().map_or(u8::MAX, |failure| failure.stage as u8);
        let verdict = verdicts.into_iter().rev().max_by_key(stage);
        let mut notes = Vec::new();
        if codes.len() > 1 {
            notes.push(format!("the best of {} programs counts", codes.len()));
        }
        if verdict.is_some() {
            notes.extend(error.clone());
        }
        let (status, reason) = match &verdict {
            None => (Status::Unreadable, error.clone().unwrap_or_default()),
            Some(verdict) => (if verdict.passed() { Status::Met } else { Status::NotMet }, verdict.sentence.clone()),
        };
        Ok(ProgramMark { name: name.clone(), status, reason, notes, verdict })
    }

    /// Joins the reason for a failure, if any, and the notes.
    fn remarks(&self) -> String {
        let mut remarks = self.notes.clone();
        if self.status != Status::Met {
            remarks.insert(0, self.reason.clone());
        }
        remarks.join("; ")
    }
}

/// Marks all submissions. This can take minutes, so it passes each line of the result table to `print` as soon as it is
/// ready, along with the number of submissions marked so far.
pub fn mark(
    exercise: &Exercise,
    submissions: &[Submission],
    print: &dyn Fn(String, usize),
) -> Result<Vec<ProgramMark>, InputError> {
    let name_width = terminal::width("name", submissions.iter().map(|submission| submission.name.as_str()));
    let widths = [name_width.min(MAX_NAME_WIDTH), Status::Unreadable.word().len()];
    print(terminal::line(widths, "name", "passed", "reason"), 0);
    let mut marks = Vec::new();
    for submission in submissions {
        let mark = ProgramMark::of(exercise, submission)?;
        print(terminal::line(widths, &mark.name, mark.status.word(), &mark.remarks()), marks.len() + 1);
        marks.push(mark);
    }
    let count = |status: Status| marks.iter().filter(|mark| mark.status == status).count();
    let passed = count(Status::Met);
    let unreadable = count(Status::Unreadable);
    let hint = if passed > 0 { "--json and --csv say what was tried for each pass.\n" } else { "" };
    print(format!("{passed} of {} passed, {unreadable} unreadable\n{hint}", marks.len()), marks.len());
    Ok(marks)
}

/// Formats the marks as CSV. Each row starts with the columns of the input `table`, or with the name if there is none.
pub fn to_csv(table: Option<&Table>, marks: &[ProgramMark]) -> String {
    // An input table already has the names, so skip that column.
    let skipped = usize::from(table.is_some());
    let cells = |ProgramMark { name, status, reason, notes, verdict }: &ProgramMark| {
        let link = verdict.as_ref().and_then(|verdict| verdict.failure.as_ref()?.link.clone()).unwrap_or_default();
        [name.clone(), status.word().to_owned(), reason.clone(), notes.join("; "), link][skipped..].to_vec()
    };
    class::csv(table, &["Name", "Solved", "Verdict", "Notes", "Failing run"][skipped..], &mut marks.iter().map(cells))
}

/// Formats the marks as a JSON array. If the submissions came from a `table`, each object includes its row.
pub fn to_json(table: Option<&Table>, marks: &[ProgramMark]) -> Value {
    let to_object = |(index, mark): (usize, &ProgramMark)| {
        let ProgramMark { name, status, reason, notes, verdict } = mark;
        let passed = *status == Status::Met;
        let mut object =
            json!({"name": name, "status": status.word(), "passed": passed, "reason": reason, "notes": notes});
        if let Some(verdict) = verdict {
            object["verdict"] = verdict.to_json();
        }
        if let Some(table) = table {
            report::add_row(&mut object, table, &table.rows[index]);
        }
        object
    };
    marks.iter().enumerate().map(to_object).collect()
}
