//! Actions for homework: opening it for a student, and tracking which assignments a lecturer can mark against.
//!
//! A *personal* challenge has a different *instance* for each student ID. A [`Sheet`] is a practice set with one
//! student's answers. A *handout* is the students' copy of a challenge, without the solution.

use crate::browser::learn::state::LearnState;
use crate::browser::library::courses;
use crate::browser::library::drafts::drafted_challenges;
use crate::browser::navigation::error::ActionError;
use crate::browser::navigation::router::{OpenScreen, save_to_history};
use crate::browser::navigation::state::{Activity, Screen, ScreenState};
use crate::browser::platform::address::{self, HistoryEntry};
use crate::browser::platform::context::AppContext;
use crate::browser::play::actions::screens::set_screen;
use consensus_engine::learning::Challenge;
use consensus_engine::learning::practice::PracticeSet;
use consensus_simulation::scenario::{json, link};
use consensus_teaching::homework::{Assignment, Instances, Sheet, Source, Student, instance, student_of};
use std::cell::RefCell;
use std::rc::Rc;

thread_local! {
    /// The assignments opened since the page loaded, most recent first.
    static OPENED: RefCell<Vec<Assignment>> = const { RefCell::new(Vec::new()) };
}

/// Returns the assignments that submissions can be marked against, in order of preference: opened files, drafts, then
/// `others`. Handouts are moved to the end.
pub(crate) fn markable_assignments(others: impl Iterator<Item = Rc<Challenge>>) -> Vec<Assignment> {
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

pub(crate) fn is_handout(assignment: &Assignment) -> bool {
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

/// Makes a challenge available for marking, and returns it as `student` plays it. If it is personal and the student
/// is unknown, switches to the screen that asks for the ID and returns `None`.
pub(crate) fn prepare_instance(
    cx: &AppContext,
    challenge: Rc<Challenge>,
    student: Option<Student>,
) -> Option<Rc<Challenge>> {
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
        set_screen(cx, Screen::Identify(challenge));
        return None;
    };
    let seed = Instances::of(&challenge)?.seed_of(&student);
    Some(Rc::new(instance(&challenge, &student, seed)))
}

/// Asks for another ID for the current challenge or practice set. The back button returns to the current work.
pub(crate) fn change_student(cx: &AppContext) {
    let screen = match &cx.get::<ScreenState>().screen {
        Screen::Sheet(sheet) => Screen::Sheet(Sheet::new(sheet.set.clone(), None)),
        Screen::Activity(Activity::Challenge(attempt)) => {
            let Some(original) = find_original_challenge(&attempt.challenge.id) else { return };
            Screen::Identify(original)
        }
        _ => return,
    };
    save_to_history(cx);
    address::write(&screen.destination().into(), HistoryEntry::New);
    set_screen(cx, screen);
    save_to_history(cx);
}

/// Opens a student's questions from a practice set, with the answers that this browser has for the student.
pub(crate) fn begin_sheet(cx: &AppContext, set: Rc<PracticeSet>, student: Student) {
    set_sheet(cx, Sheet::new(set, Some(student)));
    adopt_sheet(cx);
}

/// Saves the answers on the screen as the learner's own.
pub(crate) fn adopt_sheet(cx: &AppContext) {
    let Some(sheet) = current_sheet(cx) else { return };
    cx.update(|learn: &mut LearnState| learn.is_sheet_foreign = false);
    fill_in(cx, sheet);
}

/// Shows the updated answers to a practice set and saves them in the URL. Stores them unless they are foreign.
pub(crate) fn fill_in(cx: &AppContext, sheet: Sheet) {
    if !cx.get::<LearnState>().is_sheet_foreign {
        courses::store_sheet(&sheet);
    }
    show_answers(cx, sheet);
}

fn show_answers(cx: &AppContext, sheet: Sheet) {
    cx.update(|state: &mut ScreenState| state.screen = Screen::Sheet(sheet));
    save_to_history(cx);
}

/// Shows the stored answers, if the learner's own sheet is open and they were changed elsewhere.
pub(crate) fn follow_stored_answers(cx: &AppContext) {
    if let Screen::Sheet(shown) = &cx.get::<ScreenState>().screen
        && let Some(current) = current_sheet(cx)
        && current != *shown
    {
        show_answers(cx, current);
    }
}

/// Returns the practice set on the screen, with all answers so far. The page may not have rendered the last one
/// yet.
pub(crate) fn current_sheet(cx: &AppContext) -> Option<Sheet> {
    let Screen::Sheet(mut sheet) = cx.get::<ScreenState>().screen.clone() else { return None };
    if !cx.get::<LearnState>().is_sheet_foreign
        && let Some(answers) = courses::stored_answers(&sheet)
    {
        sheet.answers = answers;
    }
    Some(sheet)
}

/// Opens a sheet. It is *foreign* if it has answers other than the stored ones. An empty sheet gets the stored ones.
fn set_sheet(cx: &AppContext, mut sheet: Sheet) {
    sheet.student = sheet.student.or_else(address::student);
    let stored = courses::stored_answers(&sheet);
    let is_foreign = sheet.answers.iter().any(Option::is_some) && stored.as_ref() != Some(&sheet.answers);
    if !is_foreign && let Some(answers) = stored {
        sheet.answers = answers;
    }
    cx.update(|learn: &mut LearnState| learn.is_sheet_foreign = is_foreign);
    set_screen(cx, Screen::Sheet(sheet));
}

/// Opens the file of a practice set. Returns `None` if `text` is not such a file.
pub(crate) fn open_practice_set(cx: &AppContext, text: &str) -> Option<Result<(), ActionError>> {
    let json = json::parse(text.as_bytes()).ok().filter(PracticeSet::resembles)?;
    let set = match PracticeSet::read(&json) {
        Ok(set) => Rc::new(set),
        Err(error) => return Some(Err(error.into())),
    };
    record_opened(Assignment::Practice(set.clone()));
    set_sheet(cx, Sheet::new(set, None));
    Some(Ok(()))
}

/// Opens a link to a practice set. Returns `None` if `text` is not such a link.
pub(crate) fn open_sheet(cx: &AppContext, text: &str) -> Option<Result<(), ActionError>> {
    let parsed = link::best(text).as_ref().and_then(Sheet::from_link)?;
    Some(parsed.map(|sheet| set_sheet(cx, sheet)).map_err(ActionError::from))
}

/// Fetches a practice set, and returns a closure that opens it.
pub(crate) async fn load_practice_set(cx: &AppContext, file: &str) -> Result<OpenScreen, ActionError> {
    let cx = cx.clone();
    let text = courses::fetch(file).await?;
    let wrong_file_error = ActionError::NotAPracticeSet { file: file.to_owned() };
    Ok(Box::new(move || open_practice_set(&cx, &text).unwrap_or(Err(wrong_file_error))))
}

/// Reads a lecturer's file, and makes its challenges and practice sets available for marking.
pub(crate) async fn open_for_marking(text: &str) -> Result<Source, ActionError> {
    let source = courses::source(text).await?;
    source.assignments.iter().rev().cloned().for_each(record_opened);
    Ok(source)
}
