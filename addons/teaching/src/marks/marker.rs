//! Grades a single submitted link, and checks that it was made by the student who submitted it.
//!
//! A link encodes either a run that should solve a challenge, or a sheet of answers to a practice set. For personal
//! homework it also carries the student's ID, which determines their *instance*: the random seed of their run.

use super::words;
use crate::class::{self, Flag, Mark, Score, Status};
use crate::homework::{Assignment, Instances, Sheet, Student, instance, student_of};
use consensus_engine::learning::practice::PracticeSet;
use consensus_engine::learning::{Challenge, Grade, Reason};
use consensus_simulation::scenario::link::{self, Found};

/// A callback that grades the claim that the challenge is impossible. It may run the model checker.
pub type JudgeClaim<'a> = &'a mut dyn FnMut() -> Result<Grade, String>;

/// Marks the answers to one assignment.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Marker {
    assignment: Assignment,
    instances: Option<Instances>,
}

impl Marker {
    pub(super) fn new(assignment: &Assignment) -> Marker {
        Marker { assignment: assignment.clone(), instances: assignment.challenge().and_then(Instances::of) }
    }

    /// Marks `link`, or the claim that the challenge is impossible if `link` is `None`. `is_submitter` tests whether
    /// an ID belongs to the submitter.
    ///
    /// Returns the mark, and whether the link was made for this assignment and this student.
    pub(crate) fn mark(
        &self,
        link: Option<&Found>,
        is_submitter: &dyn Fn(&Student) -> bool,
        judge_claim: JudgeClaim<'_>,
    ) -> (Mark, bool) {
        let (mut mark, belongs) = match (&self.assignment, link) {
            (Assignment::Challenge(challenge), Some(link)) => self.mark_run(challenge, link, judge_claim),
            (Assignment::Challenge(_), None) => (Mark::graded(judge_claim()), true),
            (Assignment::Practice(set), Some(link)) => mark_sheet(set, link),
            (Assignment::Practice(_), None) => (foreign_mark(words::NO_SHEET.to_owned()), false),
        };

        // A link that carries another person's ID does not count, even if it is correct.
        let author = mark.student.as_deref().and_then(|id| Student::new(id).ok());
        let Some(other) = author.filter(|student| !is_submitter(student)) else { return (mark, belongs) };
        let is_correct = mark.status == Status::Met;
        reject(&mut mark, words::other_id(other.id(), is_correct));
        if is_correct {
            mark.status = Status::OtherId;
        }
        // Move the score out of its usual field, so that a spreadsheet does not credit it to the wrong student.
        mark.other_score = mark.score.take();
        mark.notes.extend(mark.other_score.map(|score| words::score_for(score, other.id())));
        (mark, false)
    }

    /// Marks a link against a challenge. Also returns whether the link was made for that challenge.
    fn mark_run(&self, challenge: &Challenge, link: &Found, judge_claim: JudgeClaim<'_>) -> (Mark, bool) {
        let Ok((recording, _)) = link::decode(&link.run) else {
            return match Sheet::from_link(link) {
                Some(_) => (foreign_mark(words::NO_RUN.to_owned()), false),
                None => class::mark_link(challenge, link, judge_claim),
            };
        };
        let student = student_of(&recording.scenario);
        let seed = recording.scenario.seed;

        // If the challenge is not personal, an ID in the link only gets a note.
        let Some(instances) = &self.instances else {
            let (mut mark, belongs) = class::mark_link(challenge, link, judge_claim);
            mark.notes.extend(student.map(|student| words::not_personal(student.id())));
            return (mark, belongs);
        };

        // A personal challenge requires an ID.
        let Some(student) = student else {
            let (mut mark, belongs) = class::mark_link(challenge, link, judge_claim);
            if belongs {
                reject(&mut mark, words::WITHOUT_ID.to_owned());
                mark.is_foreign = true;
            }
            return (mark, false);
        };

        // Accept any seed that the student could have been given, for example by an earlier version of the file.
        let expected = instances.seed_of(&student);
        let accepted = if seed != expected && instances.could_be(&student, seed) { seed } else { expected };
        let (mut mark, belongs) = class::mark_link(&instance(challenge, &student, accepted), link, judge_claim);
        // Students on a class list who would share an instance get later, spare seeds. Those need no warning.
        let is_spare = accepted == seed && seed > expected && instances.is_usable_seed(seed);
        if seed != expected && !is_spare {
            mark.notes.push(words::other_seed(seed, expected));
        }
        mark.student = Some(student.id().to_owned());
        (mark, belongs)
    }
}

/// Marks a link against a practice set. Also returns whether a student made the link for that set.
fn mark_sheet(set: &PracticeSet, link: &Found) -> (Mark, bool) {
    let sheet = match Sheet::from_link(link) {
        Some(Ok(sheet)) => sheet,
        Some(Err(error)) => return (Mark::ungraded(Status::Unreadable, error.to_string()), false),
        None => {
            let mark = match link::decode(&link.run) {
                Ok(_) => foreign_mark(words::NO_SHEET.to_owned()),
                Err(error) => Mark::ungraded(Status::Unreadable, error.to_string()),
            };
            return (mark, false);
        }
    };
    let (mut mark, belongs) = match &sheet.student {
        _ if !sheet.belongs_to(set) => (foreign_mark(words::other_set(&set.title)), false),
        None => (foreign_mark(words::WITHOUT_ID.to_owned()), false),
        Some(student) => (score_sheet(set, &sheet, student), true),
    };
    if sheet.set.id == set.id && !sheet.belongs_to(set) {
        mark.flag(Flag::Changed, words::SET_CHANGED);
    }
    mark.link = Some(link.fragment());
    (mark, belongs)
}

/// Counts the correct answers on a sheet, and compares them with the set's pass mark.
fn score_sheet(set: &PracticeSet, sheet: &Sheet, student: &Student) -> Mark {
    let wrong = sheet.wrong();
    let total = set.questions.len();
    let score = Score { right: total - wrong.len(), of: total };
    let mut mark = Mark::graded(Ok(Grade { met: true, reasons: Vec::new(), interventions: 0 }));
    if score.right < set.pass {
        reject(&mut mark, words::too_few(set.pass, &wrong));
    } else if !wrong.is_empty() {
        mark.notes.push(words::wrong_answers(&wrong));
    }
    mark.score = Some(score);
    mark.student = Some(student.id().to_owned());
    mark
}

/// Returns the failing mark for an answer that was made for different homework.
fn foreign_mark(sentence: String) -> Mark {
    let mut mark =
        Mark::graded(Ok(Grade { met: false, reasons: vec![Reason { sentence, event: None }], interventions: 0 }));
    mark.is_foreign = true;
    mark
}

/// Changes a graded mark to a fail, with `sentence` as its first reason.
fn reject(mark: &mut Mark, sentence: String) {
    if let Ok(grade) = &mut mark.grade {
        grade.met = false;
        grade.reasons.insert(0, Reason { sentence, event: None });
        mark.status = Status::NotMet;
    }
}
