//! Resolves the file references in a *collection*, the JSON file that lists the items of a course.
//!
//! An item is either written inline or referred to by name. A name is looked up in the collection's folder first, and
//! then among the *shipped* files, which come with the playground.

use super::{ItemError, Part};
use consensus_engine::learning::deck::Run;
use consensus_simulation::scenario::json;
use consensus_simulation::sorting::CompactSort;
use serde_json::Value;
use std::collections::BTreeMap;
use thiserror::Error;

/// A location at which a referenced file may exist.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct FileLocation {
    /// Whether `path` is relative to the playground's site. Otherwise it is relative to the collection's folder.
    pub shipped: bool,
    pub path: String,
}

/// A callback that reads the file at a location. It returns `None` if the file does not exist.
pub type Find<'a> = &'a dyn Fn(&FileLocation) -> Result<Option<String>, String>;

/// Why a file reference in a collection cannot be resolved.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum LookupError {
    /// The [`Find`] callback failed.
    #[error("{message}")]
    Callback { message: String },
    /// The file at `path` is invalid.
    #[error("{path}: {cause}")]
    Invalid { path: String, cause: Box<ItemError> },
    /// The file is not in the collection's folder, which is its only possible location.
    #[error("{path} is not in the folder of the collection")]
    NotInFolder { path: String },
    /// The file is neither in the collection's folder nor among the shipped files.
    #[error("{path} is not in the folder of the collection, and no such {} is shipped", .kind.noun())]
    NotInFolderOrShipped { path: String, kind: Part },
}

/// A reference by name from a collection to the file of an item.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Name {
    pub(crate) part: Part,
    pub name: String,
}

/// The validated file that a [`Name`] refers to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Found {
    pub location: FileLocation,
    /// The JSON that can replace the name in the collection.
    pub item: Value,
}

impl Name {
    pub fn new(part: Part, name: String) -> Name {
        Name { part, name }
    }

    /// Returns `item` as a file reference, or `None` if it is an inline item, a shipped scenario or a link.
    pub fn of(part: Part, item: &Value) -> Option<Name> {
        let name = item.as_str().filter(|name| part != Part::Scenario || name.ends_with(".json"))?;
        Some(Name { part, name: name.to_owned() })
    }

    /// Returns the possible locations of the file, in lookup order.
    pub fn locations(&self) -> Vec<FileLocation> {
        let local = |folder: &str| FileLocation { shipped: false, path: format!("{folder}{}.json", self.name) };
        let shipped = |folder: &str| FileLocation { shipped: true, ..local(folder) };
        match self.part {
            Part::Scenario => vec![FileLocation { shipped: false, path: self.name.clone() }],
            Part::Lesson => vec![local(""), shipped("lessons/")],
            Part::Challenge => vec![local(""), local("../challenges/"), shipped("challenges/")],
            Part::Practice => vec![local("")],
            Part::Exercise => vec![local(""), shipped("exercises/")],
            Part::Deck => vec![local(""), shipped("decks/")],
        }
    }

    /// Finds and validates the file. Skips files of another kind, because a lesson and a challenge may share a name.
    pub fn find(&self, find: Find<'_>) -> Result<Found, LookupError> {
        let mut first_error = None;
        for location in self.locations() {
            let contents = find(&location).map_err(|message| LookupError::Callback { message })?;
            let Some(text) = contents else { continue };
            let parsed = self
                .parse_item(&text)
                .map_err(|cause| LookupError::Invalid { path: location.path.clone(), cause: Box::new(cause) });
            if self.has_expected_kind(&text) {
                return parsed.map(|item| Found { location, item });
            }
            // Some servers answer every unknown URL with an HTML page. Treat that as a missing file.
            if !text.trim_start().starts_with('<') {
                first_error = first_error.or(parsed.err());
            }
        }
        Err(first_error.unwrap_or_else(|| self.not_found_error()))
    }

    /// Returns whether `text` looks like the right kind of item, even if it is invalid.
    fn has_expected_kind(&self, text: &str) -> bool {
        if self.part == Part::Scenario {
            return true;
        }
        match json::parse(text.as_bytes()) {
            Ok(file) => Part::of(&file) == Some(self.part),
            Err(_) => json::resembles(text),
        }
    }

    fn parse_item(&self, text: &str) -> Result<Value, ItemError> {
        if self.part == Part::Scenario {
            return Ok(match Run::from_file(text)? {
                Run::Scenario(scenario) => scenario.to_value(),
                Run::Link(link) => link.trim().into(),
            });
        }
        let mut file = json::parse(text.as_bytes())?;
        self.part.check(&file)?;
        if let (Part::Deck, Some(fields)) = (self.part, file.as_object_mut()) {
            // A whole collection can serve as a deck. Keep only its slides, or its solutions would reach the students.
            fields.retain(|field, _| ["version", "title", "scenarios"].contains(&field.as_str()));
        }
        Ok(file)
    }

    fn not_found_error(&self) -> LookupError {
        let locations = self.locations();
        let path = locations[0].path.clone();
        if locations.iter().any(|location| location.shipped) {
            LookupError::NotInFolderOrShipped { path, kind: self.part }
        } else {
            LookupError::NotInFolder { path }
        }
    }
}

/// Returns all file references in a collection and its inline decks, in file order.
pub fn names(collection: &Value) -> Vec<Name> {
    let fields = collection.as_object().into_iter().flat_map(|fields| fields.keys());
    let parts = fields.filter_map(|field| Part::ALL.into_iter().find(|part| part.field() == field));
    let mut references = Vec::new();
    for part in parts {
        for item in part.items(collection) {
            if let Some(name) = Name::of(part, item) {
                references.push(name);
            } else if part == Part::Deck {
                references.extend(names(item));
            }
        }
    }
    references
}

/// What [`gather`] does with the name of a shipped file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shipped {
    /// Leaves the name in the collection.
    Keep,
    /// Inlines the file. An exercise keeps its name, because the workbench trusts shipped starter code by that name.
    Replace,
}

/// Replaces the file references in a collection with the contents of the files.
pub fn gather(collection: &mut Value, shipped: Shipped, find: Find<'_>) -> Result<(), LookupError> {
    for part in Part::ALL {
        for item in part.items_mut(collection) {
            if let Some(name) = Name::of(part, item) {
                let found = name.find(find)?;
                let inlines_shipped = shipped == Shipped::Replace && part != Part::Exercise;
                if !found.location.shipped || inlines_shipped {
                    *item = found.item;
                }
            }
            if part == Part::Deck {
                gather(item, shipped, find)?;
            }
        }
    }
    Ok(())
}

/// A cache of prefetched files, for callers that load asynchronously and so cannot block inside [`gather`].
#[derive(Clone, Debug, Default)]
pub struct Files {
    fetched: BTreeMap<FileLocation, Option<String>>,
    /// Whether to try the shipped files before the collection's folder.
    shipped_first: bool,
}

impl Files {
    /// Creates an empty cache. Set `shipped_first` to save requests if the collection's folder is known not to override
    /// any shipped file.
    pub fn new(shipped_first: bool) -> Files {
        Files { fetched: BTreeMap::new(), shipped_first }
    }

    /// Returns the locations to fetch next, which can be fetched in parallel. The list is empty when all lookups are
    /// done.
    pub fn wanted(&self, collection: &Value) -> Vec<FileLocation> {
        let mut wanted: Vec<FileLocation> = names(collection).iter().flat_map(|name| self.wanted_for(name)).collect();
        wanted.compact_sort();
        wanted.dedup();
        wanted
    }

    fn wanted_for(&self, name: &Name) -> Vec<FileLocation> {
        let mut locations = name.locations();
        if self.shipped_first {
            locations.reverse();
        }
        for location in locations {
            match self.fetched.get(&location) {
                None => return vec![location],
                Some(Some(text)) if name.has_expected_kind(text) => {
                    // Only a deck can refer to further files.
                    if name.part != Part::Deck {
                        return Vec::new();
                    }
                    return name.parse_item(text).map(|deck| self.wanted(&deck)).unwrap_or_default();
                }
                Some(_) => {}
            }
        }
        Vec::new()
    }

    /// Stores the result of a fetch. `None` means that the file does not exist.
    pub fn insert(&mut self, location: FileLocation, text: Option<String>) {
        self.fetched.insert(location, text);
    }

    /// Returns the text of a file, if it has been fetched and exists.
    pub fn get(&self, location: &FileLocation) -> Option<String> {
        self.fetched.get(location).cloned().flatten()
    }
}
