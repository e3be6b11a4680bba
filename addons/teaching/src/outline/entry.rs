//! The items in the course editor. An [`Entry`] is an item that the course contains, such as a lesson or a challenge.
//! An [`Offer`] is an item that ships with the playground, and that a lecturer can add to the course.

use super::{EntryError, words};
use crate::authoring::{Draft, Fields, Header, Kind, SetFile};
use crate::collection::{Name, Part};
use consensus_engine::learning::deck::Run;
use consensus_simulation::scenario::{library, link};
use serde_json::Value;

/// An item that ships with the playground, as the course editor lists it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer {
    /// The kind of item, such as a lesson or a scenario.
    pub part: Part,
    /// The name by which a course file refers to the item.
    pub name: String,
    pub title: String,
    /// A one-line description that distinguishes the item from similar ones.
    pub about: String,
}

impl Offer {
    pub fn new(part: Part, name: &str, title: &str, about: &str) -> Offer {
        Offer { part, name: name.to_owned(), title: title.to_owned(), about: about.to_owned() }
    }

    /// Returns the shipped scenarios.
    pub fn scenarios() -> impl Iterator<Item = Offer> {
        library::all().chain(library::BUGS).filter_map(|shipped| {
            let scenario = shipped.try_scenario().ok()?;
            Some(Offer::new(Part::Scenario, shipped.stem, &scenario.title, scenario.protocol.title))
        })
    }

    /// Returns whether every word of `filter` occurs in the item's kind, name, title or description, ignoring case.
    pub fn matches(&self, filter: &str) -> bool {
        let text = [self.part.noun(), &self.name, &self.title, &self.about].join(" ").to_lowercase();
        filter.to_lowercase().split_whitespace().all(|word| text.contains(word))
    }

    /// Returns a course entry that refers to this item by name.
    pub fn entry(&self) -> Entry {
        Entry::new(self.part, self.name.as_str().into())
    }
}

/// An item of a course.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    /// The kind of item, such as a lesson or a scenario.
    pub part: Part,
    /// The item as it appears in the course file: a name or a link as a string, or the whole item as an object.
    pub item: Value,
    /// The key of the linked draft, if any. Changes to that draft are copied into this entry.
    pub draft: Option<u32>,
}

/// The kinds of draft that can be added to a course, each with the kind of item that it becomes.
const EDITABLE_KINDS: [(Kind, Part); 3] =
    [(Kind::Lesson, Part::Lesson), (Kind::Challenge, Part::Challenge), (Kind::Slides, Part::Deck)];

impl Entry {
    pub fn new(part: Part, item: Value) -> Entry {
        Entry { part, item, draft: None }
    }

    /// Returns an entry that is linked to `draft`, or `None` if the draft is itself a course.
    pub fn of_draft(key: u32, draft: &Draft) -> Option<Entry> {
        let (_, part) = EDITABLE_KINDS.into_iter().find(|(kind, _)| *kind == draft.kind)?;
        Some(Entry { part, item: draft.file.clone(), draft: Some(key) })
    }

    /// Returns a draft with the entry's content, or `None` if no editor can open it.
    pub fn to_draft(&self) -> Option<Draft> {
        let (kind, _) = EDITABLE_KINDS.into_iter().find(|(_, part)| *part == self.part)?;
        if !self.item.is_object() || self.is_handout() {
            return None;
        }
        Some(Draft::new(kind, self.item.clone()))
    }

    /// Returns the id that identifies the item in URLs and in a learner's progress.
    pub fn id(&self) -> Option<&str> {
        self.item.as_str().or(self.item["id"].as_str())
    }

    /// Returns whether the item is a handout: a challenge whose solution has been removed.
    pub fn is_handout(&self) -> bool {
        Header::read(&self.item).handout
    }

    /// Returns the shipped item that this entry refers to, if any.
    pub fn offer<'a>(&self, offers: &'a [Offer]) -> Option<&'a Offer> {
        offers.iter().find(|offer| offer.part == self.part && self.item == *offer.name)
    }

    /// Returns the title under which the editor lists the entry.
    pub fn title(&self, offers: &[Offer]) -> String {
        if let Some(offer) = self.offer(offers) {
            return offer.title.clone();
        }
        match &self.item {
            Value::String(text) if link::in_file(text) => {
                let (title, _description) = words::run(&Run::Link(text.clone()));
                title
            }
            Value::String(name) => name.clone(),
            item => {
                let Header { title, caption, .. } = Header::read(item);
                [title, caption].into_iter().find(|text| !text.trim().is_empty()).unwrap_or(words::UNTITLED.to_owned())
            }
        }
    }

    /// Returns whether this entry is another version of `earlier`. Entries linked to different drafts never are.
    pub(super) fn replaces(&self, earlier: &Entry) -> bool {
        if self.draft.is_some() && earlier.draft.is_some() {
            return self.draft == earlier.draft;
        }
        let has_same_id = self.id().is_some() && self.id() == earlier.id();
        self.part == earlier.part && (self.item == earlier.item || has_same_id)
    }

    /// Checks that the entry can be saved.
    pub(super) fn check(&self, offers: &[Offer]) -> Result<(), EntryError> {
        let is_reference = Name::of(self.part, &self.item).is_some();
        if is_reference {
            // The browser can resolve only the names of shipped items.
            return if self.offer(offers).is_some() { Ok(()) } else { Err(EntryError::FileMissing) };
        }
        match self.part {
            // Scenarios and exercises have no editor, and were validated when their files were opened.
            Part::Scenario | Part::Exercise => Ok(()),
            Part::Practice if SetFile::read(&self.item).questions.is_empty() => Err(EntryError::NoQuestions),
            _ => self.part.check(&self.item).map_err(|cause| EntryError::Unfinished { cause }),
        }
    }
}
