//! Opens a visitor's file by what it holds.

use super::Actions;
use super::course::own_assignments;
use super::homework::{markable, open_for_marking};
use crate::courses::{self, Opened};
use crate::drafts::{self, Key};
use crate::route::{Destination, Page};
use crate::state::Screen;
use crate::workbench::task::Task;
use crate::{learner, places, single_file};
use consensus_engine::input;
use consensus_engine::learning::Document;
use consensus_engine::learning::class::Table;
use consensus_engine::learning::practice::PracticeSet;
use consensus_engine::scenario::{Scenario, bounds, json, link, program};
use consensus_presentation::authoring::internal::{Fields, Header};
use consensus_presentation::authoring::{Draft, Kind};
use consensus_presentation::collection::Part;
use consensus_presentation::homework::Assignment;
use consensus_presentation::labels;
use consensus_presentation::marks::{self, Class};
use consensus_presentation::outline::{self, Outline};
use consensus_presentation::record::{self, Record};
use std::rc::Rc;

/// Returns the JSON in a file. That of a saved page or folder is its course, or its item if it was made from one item.
async fn json_in(bytes: &[u8]) -> Result<Option<String>, String> {
    let is_page = bytes.get(..14).is_some_and(|start| start.eq_ignore_ascii_case(b"<!doctype html"));
    if !is_page && !bytes.starts_with(b"PK") {
        return Ok(input::text(bytes).ok().filter(|text| json::resembles(text)).map(|text| text.into_owned()));
    }
    let Some(text) = single_file::course_in(bytes).await? else {
        // A zip file can also be a spreadsheet, which the reader of tables explains.
        return if is_page { Err(outline::words::NO_COURSE.to_owned()) } else { Ok(None) };
    };
    let all = drafts::all();
    let (file, course) = (json::parse(text.as_bytes())?, outline::reopen(&text, &all)?);
    let items: Vec<_> = Part::ALL.into_iter().flat_map(|part| part.items(&file)).collect();
    Ok(Some(match items[..] {
        [item] if item["title"] == file["title"] && outline::on_desk(&course, &all).is_none() => item.to_string(),
        _ => text,
    }))
}

/// Returns the draft from which the handout of a challenge was made. The draft may have changed since.
fn draft_of(handout: &str) -> Option<Key> {
    let all = drafts::all();
    let outline = Outline::read(&outline::reopen(handout, &all).ok()?);
    let entry = outline.entries().next()?;
    let gave = |key: &Key| drafts::handed_out(*key).is_some_and(|given| given.file["id"] == entry.item["id"]);
    entry.draft.or_else(|| all.into_iter().map(|(key, _)| key).find(gave))
}

impl Actions {
    /// Does work that waits for files, and shows the reason if it fails.
    pub fn spawn(&self, work: impl AsyncFnOnce(&Actions) -> Result<(), String> + 'static) {
        let actions = self.clone();
        yew::platform::spawn_local(async move { actions.report(work(&actions).await) });
    }

    /// Opens a scenario file or a file with a link. If that is not possible, the screen stays, and the error is one sentence.
    pub fn open_run_file(&self, text: &str) -> Result<(), String> {
        if link::in_file(text) || program::peek(text).is_some() {
            return self.visit(|| self.open_link(text, Screen::Run));
        }
        self.start(Scenario::from_json(text)?)
    }

    /// Opens any file for a lecturer: in its editor if it has one, and under *Marking* for marking. An error is one sentence.
    pub async fn open_file(&self, bytes: &[u8]) -> Result<(), String> {
        let Some(text) = json_in(bytes).await? else { return self.open_course_file(bytes).await };
        input::check_size(text.len() as u64, bounds::FILE_BYTES)?;
        let (file, screen) = (json::parse(text.as_bytes())?, self.state().screen.clone());
        let part = Part::of(&file);
        match part {
            Some(Part::Scenario) => return self.open_run_file(&text),
            Some(Part::Exercise) => {
                return Task::store(text.as_bytes()).map(|key| self.go(Destination::Workbench(key)));
            }
            None if file.get("title").is_none() => return self.open_course_file(bytes).await,
            _ => {}
        }
        if screen.destination() == Destination::Page(Page::Marking)
            && let source = open_for_marking(&text).await?
            && !source.assignments.is_empty()
        {
            if let Screen::Marks(class) = screen
                && let Some(table) = &class.file
            {
                return self.open_course_file(table).await;
            }
            self.notify(places::words::open_for_marking(source.title()));
        } else if let Some(key) = Header::read(&file).handout.then(|| draft_of(&text)).flatten() {
            self.go(Page::Draft(key.to_string()));
        } else if Header::read(&file).handout || part == Some(Part::Practice) {
            self.prepare(&text, None, false).await?;
        } else {
            match Draft::from_file(&text)? {
                draft if draft.kind == Kind::Course => self.edit_course(&text)?,
                draft => self.open_draft(draft),
            }
        }
        Ok(())
    }

    /// Opens a lesson, a challenge, a practice set, a collection, saved progress, or the table of a class.
    pub async fn open_course_file(&self, bytes: &[u8]) -> Result<(), String> {
        let text = input::text(bytes)?;
        self.notice(None);
        if !json::resembles(&text) {
            let table = Table::read(bytes)?;
            // A challenge that was opened from its file is enough for marking.
            let course = courses::as_edited(self.course().await.unwrap_or_default()).await;
            let mut offered = markable(&mut course.all_challenges().cloned());
            // What was opened in this visit stays first, and a draft comes before a handout.
            let is_later = |assignment: &Assignment| {
                assignment.challenge().is_some_and(|own| own.handout || courses::site_has_challenge(own))
            };
            let at = offered.iter().position(is_later).unwrap_or(offered.len());
            let (handouts, own): (Vec<_>, Vec<_>) = own_assignments()
                .into_iter()
                .partition(|assignment| assignment.challenge().is_some_and(|own| own.handout));
            offered.splice(at..at, own);
            offered.extend(handouts);
            offered.extend(course.practice.iter().cloned().map(Assignment::Practice));
            let mut class = Class::of(table, &offered);
            class.file = Some(bytes.into());
            self.visit_screen(Screen::Marks(Rc::new(class)));
            return Ok(());
        }
        match self.open_exercise(&text)? {
            Some(Document::Collection(_)) => {
                let file = json::parse(text.as_bytes())?;
                let is_deck = Part::ALL.iter().all(|part| *part == Part::Scenario || file.get(part.field()).is_none());
                if !is_deck {
                    let opened = Opened { text: text.into_owned(), draft: None };
                    return self.show_course(opened, Destination::Page(Page::Lessons)).await;
                }
                if let Some(deck) = courses::read_deck(&text, "").await? {
                    self.keep_deck(&text);
                    self.open_deck(deck);
                }
            }
            Some(Document::Progress(_)) => {
                let added = learner::update(|record| record.merge(&Record::from_json(&text)));
                self.go(Page::Lessons);
                if !learner::lasts() {
                    return Err(marks::words::NOT_STORED.to_owned());
                }
                self.notify(record::words::merged(added));
            }
            _ => {}
        }
        Ok(())
    }

    /// Opens the file that the page around a frame has given. In a frame, no run plays by itself.
    pub fn open_embedded_file(&self, bytes: &[u8]) -> Result<(), String> {
        input::check_size(bytes.len() as u64, bounds::FILE_BYTES)?;
        let text = input::text(bytes)?;
        // The reader of scenarios also reports what is no JSON at all.
        let fields = ["protocol", "nodes", "script"];
        if json::parse(text.as_bytes()).ok().is_none_or(|json| fields.iter().any(|field| json.get(field).is_some())) {
            return self.open_run_file(&text).map(|()| self.playback.pause());
        }
        self.open_exercise(&text)?.map_or(Ok(()), |_| Err(labels::host::OTHER_FILE.to_owned()))
    }

    /// Opens a lesson, a challenge or a practice set. Returns any other document.
    fn open_exercise(&self, text: &str) -> Result<Option<Document>, String> {
        if json::parse(text.as_bytes()).is_ok_and(|json| PracticeSet::resembles(&json)) {
            return self.visit(|| self.open_set(text).unwrap_or(Ok(()))).map(|()| None);
        }
        match Document::from_json(text)? {
            Document::Lesson(lesson) => self.visit(|| self.begin_lesson(Rc::new(*lesson), Some(0)))?,
            Document::Challenge(challenge) => self.visit(|| self.set_challenge(Rc::new(*challenge)))?,
            other => return Ok(Some(other)),
        }
        courses::keep_file(text);
        Ok(None)
    }
}
