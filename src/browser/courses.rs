//! The course that the page shows: the shipped one, or a lecturer's.

mod fetching;
mod items;
mod kept;
pub mod store;

pub use fetching::fetch;
pub use items::{as_edited, find_challenge, find_lesson, find_shipped_lesson, site_has_challenge, site_has_lesson};
pub use kept::{Opened, keep_course, keep_file, keep_sheet, kept_course, kept_file, kept_sheet};

use crate::route::{Destination, Route};
use crate::workbench::catalogue::{CATALOGUE, Listed};
use crate::{address, files, learner, storage};
use consensus_engine::learning::deck::Run;
use consensus_engine::learning::internal::{DeckEntry, DeckFile, Slide};
use consensus_engine::learning::lesson::Exercise;
use consensus_engine::learning::practice::PracticeSet;
use consensus_engine::learning::{Challenge, Collection, Lesson};
use consensus_engine::scenario::json;
use consensus_presentation::authoring::internal::{Fields, Header};
use consensus_presentation::collection::{Part, Shipped};
use consensus_presentation::deck;
use consensus_presentation::deck::internal::{AnySlide, Deck};
use consensus_presentation::homework::Source;
use consensus_presentation::outline;
use fetching::{Fetched, Folder, escape, gather};
use serde_json::Value;
use std::rc::Rc;

/// The collection that comes with the playground.
pub const SHIPPED: &str = "lessons/collection.json";

/// The folder of the ready plans.
const PLANS: &str = "courses/";

/// What an address puts before the number of a deck, or the id of an exercise, that the course holds.
pub const IN_COURSE: &str = "course:";

/// The contents of a collection.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Course {
    pub title: String,
    /// The language of the lecturer's own texts, if it declares one.
    pub language: Option<String>,
    /// The ids of the items that it takes from the playground. These are in English.
    shipped: Vec<String>,
    /// Why the host's file could not be loaded, if this is the copy from an earlier visit.
    pub fault: Option<String>,
    /// The title of each group, and its lessons.
    pub lessons: Vec<(String, Vec<Rc<Lesson>>)>,
    /// The title of each group, and its challenges.
    pub challenges: Vec<(String, Vec<Rc<Challenge>>)>,
    /// The shipped challenges that its lessons offer, but that it does not list.
    offered: Vec<Rc<Challenge>>,
    /// Its deck, if it lists scenarios.
    pub scenarios: Option<Rc<Deck>>,
    pub practice: Vec<Rc<PracticeSet>>,
    pub exercises: Vec<ListedExercise>,
    pub decks: Vec<Rc<Deck>>,
}

/// An exercise of a course.
#[derive(Clone, Debug, PartialEq)]
pub struct ListedExercise {
    /// Its name in the workbench.
    pub key: String,
    pub title: String,
    pub summary: String,
    /// The content of its file, unless it is shipped.
    file: Option<String>,
}

impl Course {
    /// Returns all lessons in their order.
    pub fn all_lessons(&self) -> impl Iterator<Item = &Rc<Lesson>> {
        self.lessons.iter().flat_map(|(_, lessons)| lessons)
    }

    /// Returns the challenges that it lists, in their order.
    pub fn listed_challenges(&self) -> impl Iterator<Item = &Rc<Challenge>> {
        self.challenges.iter().flat_map(|(_, challenges)| challenges)
    }

    /// Returns the challenges that it lists, and those that only its lessons offer.
    pub fn all_challenges(&self) -> impl Iterator<Item = &Rc<Challenge>> {
        self.listed_challenges().chain(&self.offered)
    }

    /// Returns the language of the lesson, the challenge or the practice set with this id, if it is the lecturer's own.
    pub fn language_of(&self, id: &str) -> Option<String> {
        let is_listed = self.all_lessons().any(|own| own.id == id)
            || self.listed_challenges().any(|own| own.id == id)
            || self.practice.iter().any(|own| own.id == id);
        self.language.clone().filter(|_| is_listed && !self.shipped.iter().any(|name| name == id))
    }

    /// Returns the language of an exercise, if it is the lecturer's own.
    pub fn language_of_exercise(&self, exercise: &ListedExercise) -> Option<String> {
        self.language.clone().filter(|_| exercise.file.is_some())
    }

    /// Returns the route of its only item, where the learner has left it, or `None` if it has several.
    pub fn only_task(&self) -> Option<Route> {
        let decks = || self.scenarios.iter().chain(&self.decks);
        let others = self.practice.len() + self.exercises.len() + decks().count();
        if self.all_lessons().count() + self.listed_challenges().count() + others != 1 {
            return None;
        }
        let lesson = |own: &Rc<Lesson>| Destination::Lesson(own.id.clone(), learner::record().stop(own).unwrap_or(0));
        let destination = (self.all_lessons().next().map(lesson))
            .or(self.listed_challenges().next().map(|own| Destination::Challenge(own.id.clone())))
            .or(self.exercises.first().map(|own| Destination::Workbench(own.key.clone())))
            .or(decks().next().map(|own| Destination::Deck(own.source.clone(), 0)));
        destination.map(Route::from).or(self.practice.first().map(sheet_route))
    }
}

/// Returns the route of a practice set, with the answers that were last given in this browser.
pub fn sheet_route(set: &Rc<PracticeSet>) -> Route {
    Route { run: Some(kept_sheet(set).link()), ..Destination::Set(set.id.clone()).into() }
}

impl ListedExercise {
    fn of(item: &Value) -> Option<ListedExercise> {
        if let Some(id) = item.as_str() {
            let Listed { title, summary, .. } = CATALOGUE.exercises.iter().find(|listed| listed.id == id)?;
            return Some(ListedExercise { key: id.into(), title: title.clone(), summary: summary.clone(), file: None });
        }
        let Header { id, title, .. } = Header::read(item);
        Some(ListedExercise {
            key: format!("{IN_COURSE}{}", id?),
            title,
            summary: String::new(),
            file: Some(item.to_string()),
        })
    }
}

/// Returns whether the page shows a lecturer's course, which has a front page.
pub fn is_own() -> bool {
    address::course().is_some() || kept_course().is_some()
}

/// Returns the address of the collection that the page opens with.
pub fn site_address() -> String {
    address::course().unwrap_or_else(|| SHIPPED.to_owned())
}

/// Returns the address of the ready plan with this name.
pub fn plan(name: &str) -> String {
    format!("{PLANS}{}.json", escape(name))
}

fn folder_of(address: &str) -> Folder<'_> {
    match address {
        "" | SHIPPED | address::PACKED_COURSE => Folder::Shipped,
        _ if address.starts_with(PLANS) && address::parameter("lessons").as_deref() != Some(address) => Folder::Shipped,
        _ => Folder::Own(&address[..address.rfind('/').map_or(0, |slash| slash + 1)]),
    }
}

/// Loads the course of this tab, or of the address, or else the shipped one. An error is one sentence.
pub async fn load() -> Result<Course, String> {
    if let Some(opened) = kept_course() {
        return read(&opened.text, "").await;
    }
    let course = match address::parameter("lessons") {
        Some(address) => load_hosted(address).await?,
        None if is_own() => load_from(&site_address()).await?,
        None => load_shipped().await?,
    };
    items::note_on_site(&course);
    yew::platform::spawn_local(store_workbench(course.exercises.clone()));
    Ok(course)
}

/// Loads the shipped course with two requests, for its lists. It lacks what the host's owner has edited in a lesson or a
/// challenge, which [`find_lesson`] and [`find_challenge`] do have.
pub async fn load_shipped() -> Result<Course, String> {
    let course = read_in(Folder::Copies, &fetch(SHIPPED).await?, SHIPPED).await;
    course.map_err(|sentence| format!("{SHIPPED}: {sentence}"))
}

/// Loads a lecturer's collection from the host, and keeps a copy. That copy stands in if a later version cannot be loaded.
async fn load_hosted(address: String) -> Result<Course, String> {
    let name = store::name("course");
    match load_from(&address).await {
        Ok(course) => {
            yew::platform::spawn_local(async move {
                whole_file(&address).await.iter().for_each(|text| storage::write(&name, text));
            });
            Ok(course)
        }
        Err(fault) => match read(&storage::read(&name).unwrap_or_default(), "").await {
            Ok(copy) => Ok(Course { fault: Some(fault), ..copy }),
            Err(_) => Err(fault),
        },
    }
}

/// Loads the collection at `address`. An error is one sentence.
pub async fn load_from(address: &str) -> Result<Course, String> {
    read(&fetch(address).await?, address).await.map_err(|sentence| format!("{address}: {sentence}"))
}

/// Returns the text of the collection at `address`, with the lecturer's own files in it. An error is one sentence.
pub async fn whole_file(address: &str) -> Result<String, String> {
    let mut file = json::parse(fetch(address).await?.as_bytes())?;
    gather(&mut file, folder_of(address), Shipped::Keep).await?;
    Ok(file.to_string())
}

/// Reads a file from the visitor's disk for handing it out, with the site's files that it names. An error is one sentence.
pub async fn source(text: &str) -> Result<Source, String> {
    let found = Fetched::for_names(&json::parse(text.as_bytes())?, Folder::Shipped).await?;
    found.read(|find| Source::find(text, find))
}

/// Reads a collection, and loads the files that it names. `source` is its address, and empty if it has none.
pub async fn read(text: &str, source: &str) -> Result<Course, String> {
    read_in(folder_of(source), text, source).await
}

async fn read_in(folder: Folder<'_>, text: &str, source: &str) -> Result<Course, String> {
    let title = Collection::from_json(text)?.title;
    let mut file = json::parse(text.as_bytes())?;
    let (language, mut decks) = (language_in(&file), Vec::new());
    let scenarios = read_deck(text, source).await?;
    let scenarios = scenarios.map(|deck| if source.is_empty() { in_course(deck, 0, &language) } else { deck });
    file[Part::Scenario.field()] = Value::Null;
    let shipped = gather(&mut file, folder, Shipped::Replace).await?;
    for (number, deck) in (1..).zip(Part::Deck.items(&file)) {
        decks.extend(read_deck(&deck.to_string(), "").await?.map(|deck| in_course(deck, number, &language)));
    }
    let set = |item| PracticeSet::read(item).map(Rc::new);
    let mut course = Course {
        title,
        language,
        shipped,
        fault: None,
        lessons: groups(&file, Part::Lesson, Lesson::from_json)?,
        challenges: groups(&file, Part::Challenge, Challenge::from_json)?,
        offered: Vec::new(),
        scenarios,
        practice: Part::Practice.items(&file).into_iter().map(set).collect::<Result<_, _>>()?,
        exercises: Part::Exercise.items(&file).into_iter().filter_map(ListedExercise::of).collect(),
        decks,
    };
    if source != SHIPPED {
        course.offered = offered(&course).await;
    }
    Ok(course)
}

fn language_in(collection: &Value) -> Option<String> {
    collection["language"].as_str().map(str::to_owned)
}

/// Gives a deck its address in the course, and the `language` of the course unless it declares its own.
fn in_course(mut deck: Rc<Deck>, number: usize, language: &Option<String>) -> Rc<Deck> {
    let own = Rc::get_mut(&mut deck).expect("a deck that has just been read");
    own.source = format!("{IN_COURSE}{number}");
    own.language = own.language.take().or(language.clone());
    deck
}

/// The title of a group, and its lessons or challenges.
type Group<T> = (String, Vec<Rc<T>>);

/// Reads the groups of a collection that holds all its files.
fn groups<T>(file: &Value, part: Part, parse: fn(&str) -> Result<T, String>) -> Result<Vec<Group<T>>, String> {
    let group = |group: &Value| {
        let items = group[part.field_in_group().unwrap_or_default()].as_array().into_iter().flatten();
        let items = items.map(|item| parse(&item.to_string()).map(Rc::new)).collect::<Result<_, _>>()?;
        Ok((Header::read(group).title, items))
    };
    file[part.field()].as_array().into_iter().flatten().map(group).collect()
}

/// Loads the shipped challenges that the lessons of a course offer, and that the course does not list.
async fn offered(course: &Course) -> Vec<Rc<Challenge>> {
    let mut ids = std::collections::BTreeSet::new();
    for step in course.all_lessons().flat_map(|lesson| &lesson.steps) {
        if let Exercise::Challenges(offered) = &step.exercise {
            ids.extend(offered.iter().filter(|id| course.listed_challenges().all(|own| own.id != **id)));
        }
    }
    let requests: Vec<_> = ids.into_iter().map(|id| files::file(&format!("challenges/{id}.json"))).collect();
    let mut challenges = Vec::new();
    for request in requests {
        challenges.extend(fetching::text("", request).await.and_then(|text| Challenge::from_json(&text)).map(Rc::new));
    }
    challenges
}

/// Has the browser store what the exercises of a course need, so that they work offline after one visit.
async fn store_workbench(exercises: Vec<ListedExercise>) {
    if !exercises.is_empty() && address::is_hosted() && !address::embedded() {
        for name in ["editor.js", "interpreter.js", "interpreter.wasm"] {
            fetching::store(name).await;
        }
    }
}

/// Returns the file of the course's own exercise with this key. An error is one sentence.
pub async fn exercise(key: &str) -> Result<String, String> {
    let found = load().await?.exercises.into_iter().find(|exercise| exercise.key == key);
    found.and_then(|exercise| exercise.file).ok_or_else(|| crate::workbench::words::no_exercise(key))
}

/// Loads a deck of the course, or that of the collection at `address`. An error is one sentence.
pub async fn load_deck(address: &str) -> Result<Rc<Deck>, String> {
    if address.starts_with(IN_COURSE) {
        let Course { scenarios, decks, .. } = load().await?;
        let found = scenarios.into_iter().chain(decks).find(|deck| deck.source == address);
        return found.ok_or_else(|| outline::words::NO_DECK.to_owned());
    }
    let text = fetch(address).await?;
    whole_deck(&text, address).await.map_err(|sentence| format!("{address}: {sentence}"))
}

/// Reads the scenarios of a collection as a deck. Without scenarios, its decks follow each other as one.
async fn whole_deck(text: &str, address: &str) -> Result<Rc<Deck>, String> {
    if let Some(deck) = read_deck(text, address).await? {
        return Ok(deck);
    }
    let Course { title, decks, language, .. } = read(text, address).await?;
    let slides: Vec<AnySlide> = decks.iter().flat_map(|deck| deck.slides.iter().cloned()).collect();
    if slides.is_empty() {
        return Err(deck::words::NO_SCENARIOS.to_owned());
    }
    Ok(Rc::new(Deck { title, slides, source: address.to_owned(), language }))
}

/// Reads the deck of a collection, and loads the files that it names. `source` is the address of the collection, and empty
/// for a file that the visitor has opened.
pub async fn read_deck(collection: &str, source: &str) -> Result<Option<Rc<Deck>>, String> {
    let Some(DeckFile { title, entries }) = DeckFile::from_json(collection)? else { return Ok(None) };
    let folder = &source[..source.rfind('/').map_or(0, |slash| slash + 1)];
    let mut slides = Vec::new();
    for entry in entries {
        slides.push(match entry {
            DeckEntry::Slide(slide) => AnySlide::Run(slide),
            DeckEntry::Plain(slide) => AnySlide::Plain(slide),
            DeckEntry::File(name) if source.is_empty() => return Err(deck::words::needs_host(&name)),
            DeckEntry::File(name) => {
                let text = fetching::text(&name, files::file(&format!("{folder}{}", escape(&name)))).await?;
                AnySlide::Run(Slide::of(Run::from_file(&text).map_err(|sentence| format!("{name}: {sentence}"))?))
            }
        });
    }
    let language = language_in(&json::parse(collection.as_bytes())?);
    Ok(Some(Rc::new(Deck { title, slides, source: source.to_owned(), language })))
}
