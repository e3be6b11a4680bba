//! Actions for homework: opening it for a student, and tracking which assignments a lecturer can mark against.
//!
//! A *personal* challenge has a different *instance* for each student ID. A [`Sheet`] is a practice set with one
//! student's answers. A *handout* is the students' copy of a challenge, without the solution.

use crate::browser::library::courses;
use crate::browser::navigation::error::ActionError;
use crate::browser::navigation::state::{Activity, Material, SavedDraft, Screen};
use crate::browser::platform::address::{self, HistoryEntry};
use crate::browser::platform::results;
use crate::browser::play::actions::run::Actions;
use crate::browser::shell::router::OpenScreen;
use crate::browser::teach::actions::challenge::drafted_challenges;
use consensus_engine::learning::Challenge;
use consensus_engine::learning::internal::Stamp;
use consensus_engine::learning::practice::PracticeSet;
use consensus_engine::scenario::{json, link};
use consensus_presentation::homework::{Assignment, Instances, Sheet, Source, Student, instance, student_of};
use consensus_presentation::learning::course::Attempt;
use serde_json::json;
use std::cell::RefCell;
use std::rc::Rc;

thread_local! {
    /// The assignments opened since the page loaded, most recent first.
    static OPENED: RefCell<Vec<Assignment>> = const { RefCell::new(Vec::new()) };
}

/// Returns the assignments that submissions can be marked against, in order of preference: opened files, drafts, then
/// `others`. Handouts are moved to the end.
pub fn markable_assignments(others: impl Iterator<Item = Rc<Challenge>>) -> Vec<Assignment> {
    let others = drafted_challenges()
        .chain(others)
        .filter(|challenge| !is_student_instance(challenge))
        .map(Assignment::Challenge);
    let all = OPENED.with_borrow(Vec::clone).into_iter().chain(others);
    let (handouts, mut originals): (Vec<_>, Vec<_>) = all.partition(is_handout);
    originals.extend(handouts);
    originals
}

/// Returns whether `challenge` was generated for one student from a personal challenge.
fn is_student_instance(challenge: &Challenge) -> bool {
    student_of(&challenge.scenario).is_some()
}

pub fn is_handout(assignment: &Assignment) -> bool {
    assignment.challenge().is_some_and(|challenge| challenge.handout)
}

/// Finds the challenge from which a student's instance was made: among the opened files, or else the drafts.
fn find_original_challenge(id: &str) -> Option<Rc<Challenge>> {
    let opened = OPENED
        .with_borrow(|all| all.iter().filter_map(Assignment::challenge).find(|challenge| challenge.id == id).cloned());
    opened.or_else(|| drafted_challenges().find(|draft| draft.id == id))
}

fn record_opened(assignment: Assignment) {
    OPENED.with_borrow_mut(|opened| {
        opened.retain(|earlier| *earlier != assignment);
        opened.insert(0, assignment);
    });
}

impl Actions {
    /// Makes a challenge available for marking, and returns it as `student` plays it. If it is personal and the student
    /// is unknown, switches to the screen that asks for the ID and returns `None`.
    pub fn prepare_instance(&self, challenge: Rc<Challenge>, student: Option<Student>) -> Option<Rc<Challenge>> {
        if is_student_instance(&challenge) {
            return Some(challenge);
        }
        // Trying out a draft must not make marking prefer it to the version that students have.
        if drafted_challenges().all(|draft| draft.id != challenge.id) {
            record_opened(Assignment::Challenge(challenge.clone()));
        }
        if challenge.personal.is_none() {
            return Some(challenge);
        }
        let Some(student) = student else {
            self.set_screen(Screen::Identify(challenge));
            return None;
        };
        let seed = Instances::of(&challenge)?.seed_of(&student);
        Some(Rc::new(instance(&challenge, &student, seed)))
    }

    /// Opens a student's instance of a personal challenge.
    pub fn begin_as(&self, challenge: Rc<Challenge>, student: Student) {
        if let Some(instance) = self.prepare_instance(challenge, Some(student)) {
            self.open_challenge(instance);
        }
    }

    /// Asks for another ID for the current challenge or practice set. The back button returns to the current work.
    pub fn change_student(&self) {
        let screen = match &self.state().screen {
            Screen::Sheet(sheet) => Screen::Sheet(Sheet::new(sheet.set.clone(), None)),
            Screen::Activity(Activity::Challenge(attempt)) => {
                let Some(original) = find_original_challenge(&attempt.challenge.id) else { return };
                Screen::Identify(original)
            }
            _ => return,
        };
        self.save_to_history();
        address::write(&screen.destination().into(), HistoryEntry::New);
        self.set_screen(screen);
        self.save_to_history();
    }

    /// Records the student's claim that a challenge is impossible, without grading it. A handout has no solution, so
    /// only the lecturer's copy can grade the claim.
    pub fn claim_unjudged(&self, attempt: &Attempt) {
        self.playback.pause();
        // `solved` is the link to hand in. The stamp adds the claim and the challenge's version to it.
        let solved = self.link().ok().map(|link| Stamp::of(&attempt.challenge).claim(&link));
        self.set_attempt(Attempt { solved: solved.clone(), grade: None, ..attempt.clone() });
        self.save_to_history();
        results::announce(&json!({"kind": "claim", "id": attempt.challenge.id, "link": solved}));
    }

    /// Shows the updated answers to a practice set, and saves them in the URL and with the course's progress.
    pub fn fill_in(&self, sheet: Sheet) {
        courses::store_sheet(&sheet);
        self.set_sheet(sheet);
        self.save_to_history();
    }

    /// Returns the practice set on the screen, with all answers so far. The page may not have rendered the last one
    /// yet.
    pub fn sheet(&self) -> Option<Sheet> {
        match &self.state().screen {
            Screen::Sheet(sheet) => Some(sheet.clone()),
            _ => None,
        }
    }

    pub fn set_sheet(&self, mut sheet: Sheet) {
        sheet.student = sheet.student.or_else(address::student);
        self.set_screen(Screen::Sheet(sheet));
    }

    /// Opens the file of a practice set. Returns `None` if `text` is not such a file.
    pub fn open_practice_set(&self, text: &str) -> Option<Result<(), ActionError>> {
        let json = json::try_parse(text.as_bytes()).ok().filter(PracticeSet::resembles)?;
        let set = match PracticeSet::try_read(&json) {
            Ok(set) => Rc::new(set),
            Err(error) => return Some(Err(error.into())),
        };
        record_opened(Assignment::Practice(set.clone()));
        self.set_sheet(Sheet::new(set, None));
        Some(Ok(()))
    }

    /// Opens a link to a practice set. Returns `None` if `text` is not such a link.
    pub fn open_sheet(&self, text: &str) -> Option<Result<(), ActionError>> {
        let parsed = link::best(text).as_ref().and_then(Sheet::try_from_link)?;
        Some(parsed.map(|sheet| self.set_sheet(sheet)).map_err(ActionError::from))
    }

    /// Fetches a practice set, and returns a closure that opens it.
    pub async fn load_practice_set(&self, file: &str) -> Result<OpenScreen, ActionError> {
        let actions = self.clone();
        let text = courses::fetch(file).await?;
        let wrong_file_error = ActionError::NotAPracticeSet { file: file.to_owned() };
        Ok(Box::new(move || actions.open_practice_set(&text).unwrap_or(Err(wrong_file_error))))
    }

    /// Opens the screen that exports the students' copy of a file.
    pub async fn open_handout_screen(&self, text: &str) -> Result<(), ActionError> {
        let hints_by_default = false;
        self.show_handout(text, None, hints_by_default).await
    }

    /// Works like [`Self::open_handout_screen`], for a file that may come from a draft.
    pub async fn show_handout(
        &self,
        text: &str,
        draft: Option<SavedDraft>,
        hints_by_default: bool,
    ) -> Result<(), ActionError> {
        let file = json::try_parse(text.as_bytes())?;
        let source = open_for_marking(text).await?;
        self.visit_screen(Screen::Handout(Rc::new(Material { file, source, draft, hints_by_default })));
        Ok(())
    }
}

/// Reads a lecturer's file, and makes its challenges and practice sets available for marking.
pub async fn open_for_marking(text: &str) -> Result<Source, ActionError> {
    let source = courses::source(text).await?;
    source.assignments.iter().rev().cloned().for_each(record_opened);
    Ok(source)
}
