//! Personal challenges and practice sets in the hands of a student, and the files that a lecturer has opened.

use super::Actions;
use super::challenge::drafted;
use super::navigation::Opening;
use crate::address::{self, Entry};
use crate::drafts::Key;
use crate::state::{Activity, Material, Screen};
use crate::{courses, results};
use consensus_engine::learning::Challenge;
use consensus_engine::learning::internal::Stamp;
use consensus_engine::learning::practice::PracticeSet;
use consensus_engine::scenario::{json, link};
use consensus_presentation::homework::{Assignment, Instances, Sheet, Source, Student, instance, student_of, words};
use consensus_presentation::learning::course::Attempt;
use serde_json::json;
use std::cell::RefCell;
use std::rc::Rc;

thread_local! {
    /// What has been opened in this visit, the latest first.
    static OPENED: RefCell<Vec<Assignment>> = const { RefCell::new(Vec::new()) };
}

/// Returns what a class can be marked against: what has been opened, then `others`, and handouts last.
pub(super) fn markable(others: &mut dyn Iterator<Item = Rc<Challenge>>) -> Vec<Assignment> {
    let others = drafted()
        .chain(others)
        .filter(|challenge| student_of(&challenge.scenario).is_none())
        .map(Assignment::Challenge);
    let all = OPENED.with_borrow(Vec::clone).into_iter().chain(others);
    let (handouts, mut full): (Vec<_>, Vec<_>) =
        all.partition(|assignment| matches!(assignment, Assignment::Challenge(assignment) if assignment.handout));
    full.extend(handouts);
    full
}

fn note_opened(assignment: Assignment) {
    OPENED.with_borrow_mut(|opened| {
        opened.retain(|earlier| *earlier != assignment);
        opened.insert(0, assignment);
    });
}

impl Actions {
    /// Returns the challenge as `student` plays it. If it is personal and the student is unknown, asks for the ID instead.
    pub(super) fn instance_for(&self, challenge: Rc<Challenge>, student: Option<Student>) -> Option<Rc<Challenge>> {
        if student_of(&challenge.scenario).is_some() {
            return Some(challenge);
        }
        // A draft that is only being tried must not take the place of the version that students have.
        if drafted().all(|draft| draft.id != challenge.id) {
            note_opened(Assignment::Challenge(challenge.clone()));
        }
        if challenge.personal.is_none() {
            return Some(challenge);
        }
        let Some(student) = student else {
            self.set_screen(Screen::Identify(challenge));
            return None;
        };
        Some(Rc::new(instance(&challenge, &student, Instances::of(&challenge)?.seed_of(&student))))
    }

    /// Opens a student's instance of a personal challenge.
    pub fn begin_as(&self, challenge: Rc<Challenge>, student: Student) {
        self.instance_for(challenge, Some(student)).into_iter().for_each(|instance| self.open_challenge(instance));
    }

    /// Asks for another ID for the present challenge or practice set. The back button returns to the present work.
    pub fn change_student(&self) {
        let original = |id: &str| {
            OPENED.with_borrow(|all| all.iter().filter_map(Assignment::challenge).find(|own| own.id == id).cloned())
        };
        let screen = match &self.state().screen {
            Screen::Sheet(sheet) => Some(Screen::Sheet(Sheet::new(sheet.set.clone(), None))),
            Screen::Activity(Activity::Challenge(attempt)) => {
                let id = &attempt.challenge.id;
                original(id).or_else(|| drafted().find(|draft| draft.id == *id)).map(Screen::Identify)
            }
            _ => None,
        };
        let Some(screen) = screen else { return };
        self.remember();
        address::write(&screen.destination().into(), Entry::New);
        self.set_screen(screen);
        self.remember();
    }

    /// Claims that a handout's challenge is impossible. Only the full file can judge that.
    pub fn claim_unjudged(&self, attempt: &Attempt) {
        self.playback.pause();
        let solved = self.link().ok().map(|link| Stamp::of(&attempt.challenge).claim(&link));
        self.attempt(Attempt { solved: solved.clone(), grade: None, ..attempt.clone() });
        self.remember();
        results::announce(&json!({"kind": "claim", "id": attempt.challenge.id, "link": solved}));
    }

    /// Shows other answers of a practice set, and keeps them in the address.
    pub fn fill_in(&self, sheet: Sheet) {
        courses::keep_sheet(&sheet);
        self.set_sheet(sheet);
        self.remember();
    }

    /// Returns the practice set on the screen, with all answers so far. The page may not have rendered the last one yet.
    pub fn sheet(&self) -> Option<Sheet> {
        match &self.state().screen {
            Screen::Sheet(sheet) => Some(sheet.clone()),
            _ => None,
        }
    }

    fn set_sheet(&self, mut sheet: Sheet) {
        sheet.student = sheet.student.or_else(address::student);
        self.set_screen(Screen::Sheet(sheet));
    }

    /// Opens the file of a practice set. Returns `None` if it is another file.
    pub(super) fn open_set(&self, text: &str) -> Option<Result<(), String>> {
        let json = json::parse(text.as_bytes()).ok().filter(PracticeSet::resembles)?;
        Some(PracticeSet::read(&json).map(Rc::new).map(|set| {
            note_opened(Assignment::Practice(set.clone()));
            self.set_sheet(Sheet::new(set, None));
        }))
    }

    /// Opens the link of a practice set. Returns `None` if it is another link.
    pub(super) fn open_sheet(&self, text: &str) -> Option<Result<(), String>> {
        Some(link::best(text).as_ref().and_then(Sheet::from_link)?.map(|sheet| self.set_sheet(sheet)))
    }

    /// Loads the file of a practice set.
    pub(super) async fn find_set(&self, file: &str) -> Result<Opening, String> {
        let (actions, text, other) = (self.clone(), courses::fetch(file).await?, words::no_set(file));
        Ok(Box::new(move || actions.open_set(&text).unwrap_or(Err(other))))
    }

    /// Shows the forms in which a file can be handed out. An error is one sentence.
    pub(super) async fn prepare(&self, text: &str, draft: Option<(Key, String)>, hints: bool) -> Result<(), String> {
        let (file, source) = (json::parse(text.as_bytes())?, open_for_marking(text).await?);
        self.visit_screen(Screen::Handout(Rc::new(Material { file, source, draft, hints })));
        Ok(())
    }
}

/// Reads a lecturer's file, and offers its challenges and practice sets for marking. An error is one sentence.
pub(super) async fn open_for_marking(text: &str) -> Result<Source, String> {
    let source = courses::source(text).await?;
    source.assignments.iter().rev().cloned().for_each(note_opened);
    Ok(source)
}
