//! Personal challenges and practice sets in the hands of a student, and the files that a lecturer has opened.

use super::{Actions, with_collection};
use crate::state::{Action, Homework, Screen};
use crate::{address, courses, dom, results};
use consensus_engine::learning::Challenge;
use consensus_engine::learning::class::CLAIM;
use consensus_engine::learning::practice::PracticeSet;
use consensus_engine::scenario::{json, link};
use consensus_presentation::homework::{Assignment, Instances, Sheet, Source, Student, instance, student_of, words};
use consensus_presentation::learning::course::{Attempt, Course};
use serde_json::json;
use std::cell::RefCell;
use std::rc::Rc;

thread_local! {
    /// What has been opened in this visit, the latest first.
    static OPENED: RefCell<Vec<Assignment>> = const { RefCell::new(Vec::new()) };
}

/// Returns what a class can be marked against: what has been opened, then `others`, and handouts last.
pub fn markable(others: &mut dyn Iterator<Item = Rc<Challenge>>) -> Vec<Assignment> {
    let others = others.filter(|challenge| student_of(&challenge.scenario).is_none()).map(Assignment::Challenge);
    let all = OPENED.with_borrow(Vec::clone).into_iter().chain(others);
    let (handouts, mut full): (Vec<_>, Vec<_>) =
        all.partition(|it| matches!(it, Assignment::Challenge(it) if it.handout));
    full.extend(handouts);
    full
}

fn note_opened(assignment: Assignment) {
    OPENED.with_borrow_mut(|opened| {
        opened.retain(|earlier| *earlier != assignment);
        opened.insert(0, assignment);
    });
}

/// Returns the student whom the address names. A learning platform knows the ID, so the page does not ask.
pub fn named_student() -> Option<Student> {
    Student::new(&dom::parameter("student")?).ok()
}

impl Actions {
    fn show_homework(&self, homework: Homework) {
        self.playback.pause();
        self.dispatch(Action::Course(None));
        self.dispatch(Action::Notice(None));
        self.dispatch(Action::Homework(homework));
        self.dispatch(Action::Screen(Screen::Homework));
    }

    /// Returns the challenge as `student` plays it. If it is personal and the student is unknown, asks for the ID instead.
    pub fn instance_for(&self, challenge: Rc<Challenge>, student: Option<Student>) -> Option<Rc<Challenge>> {
        if student_of(&challenge.scenario).is_some() {
            return Some(challenge);
        }
        note_opened(Assignment::Challenge(challenge.clone()));
        if challenge.personal.is_none() {
            return Some(challenge);
        }
        let Some(student) = student else {
            self.show_homework(Homework::Challenge(challenge));
            return None;
        };
        // The student can come back to change the ID.
        self.dispatch(Action::Homework(Homework::Challenge(challenge.clone())));
        Some(Rc::new(instance(&challenge, &student, Instances::of(&challenge)?.seed_of(&student))))
    }

    /// Claims that a handout's challenge is impossible. Only the full file can judge that.
    pub fn claim_unjudged(&self, attempt: &Attempt) {
        self.playback.pause();
        let solved = address::link(&self.playback).ok().map(|link| format!("{link}&{CLAIM}"));
        solved.iter().for_each(|link| address::replace(link));
        results::announce(&json!({"kind": "claim", "id": attempt.challenge.id, "link": solved}));
        self.dispatch(Action::Course(Some(Course::Challenge(Attempt { solved, grade: None, ..attempt.clone() }))));
    }

    /// Shows a practice set, and keeps its answers in the address.
    pub fn show_sheet(&self, mut sheet: Sheet) {
        // A set has its own entry in the browser's history, so the back button returns to its answers.
        let has_entry = dom::parameter("set").is_some() || dom::hash() == sheet.link();
        sheet.student = sheet.student.or_else(named_student);
        let address = with_collection(&format!("set={}{}", sheet.set.id, sheet.link()));
        let keep = if has_entry { dom::replace_address } else { dom::push_address };
        keep(&address);
        self.show_homework(Homework::Sheet(sheet));
    }

    /// Opens the file of a practice set. Returns false if it is another file. An error is one sentence.
    pub fn open_set(&self, text: &str) -> Result<bool, String> {
        let Some(json) = json::parse(text.as_bytes()).ok().filter(PracticeSet::resembles) else { return Ok(false) };
        let set = Rc::new(PracticeSet::read(&json)?);
        note_opened(Assignment::Practice(set.clone()));
        self.show_sheet(Sheet::new(set, None));
        Ok(true)
    }

    /// Opens the link of a practice set. Returns false if it is another link.
    pub(super) fn open_sheet(&self, text: &str) -> bool {
        let Some(sheet) = link::best(text).as_ref().and_then(Sheet::from_link) else { return false };
        match sheet {
            Ok(sheet) => self.show_sheet(sheet),
            Err(sentence) => self.refuse(sentence),
        }
        true
    }

    /// Opens the practice set that the address holds, or whose file it names. Returns false if there is none.
    pub(super) fn open_named_set(&self) -> bool {
        let (Some(file), true) = (dom::parameter("set"), dom::hash().len() <= 1) else {
            return self.open_sheet(&dom::hash());
        };
        let actions = self.clone();
        yew::platform::spawn_local(async move {
            match courses::fetch(&file).await.and_then(|text| actions.open_set(&text)) {
                Ok(true) => {}
                Ok(false) => actions.refuse(words::no_set(&file)),
                Err(sentence) => actions.refuse(sentence),
            }
        });
        true
    }

    /// Asks a lecturer for a file.
    pub fn choose_source(&self) {
        // The link for students begins with the page's address, which may still name a challenge.
        dom::replace_address(&with_collection(""));
        self.show_homework(Homework::Choice);
    }

    /// Shows what a lecturer can make from a file. An error is one sentence.
    pub async fn prepare(&self, text: &str) -> Result<(), String> {
        let mut files = Vec::new();
        for path in Source::named_files(text) {
            let text = courses::fetch(&format!("lessons/{path}")).await.map_err(|_| words::not_on_the_site(&path))?;
            files.push((text, path));
        }
        let load =
            |path: &str| Ok(files.iter().find(|(_, own)| own == path).map(|it| it.0.clone()).unwrap_or_default());
        let source = Source::read(text, &load)?;
        source.assignments.iter().rev().cloned().for_each(note_opened);
        self.show_homework(Homework::Source(Rc::new(source)));
        Ok(())
    }
}
