//! Finds a parameter that is probably a misspelling of a known one. Any other unknown parameter belongs to someone else.

/// The parameters that choose content. Shorter ones, such as `q` and `set`, resemble too many other names.
const KNOWN: [&str; 17] = [
    "protocol",
    "nodes",
    "network",
    "scenario",
    "example",
    "lanes",
    "lesson",
    "lessons",
    "challenge",
    "practice",
    "workbench",
    "deck",
    "slide",
    "page",
    "view",
    "controls",
    "student",
];

/// A name of at least this length may be two edits away from a known one, and a shorter name one edit.
const LONG_NAME: usize = 7;

/// A name that the page ignores, and the known one that it resembles.
#[derive(Debug, PartialEq, thiserror::Error)]
#[error("“{name}” is not known, and has no effect. Did you mean “{known}”?")]
pub(crate) struct Misspelling {
    name: String,
    known: &'static str,
}

impl Misspelling {
    /// Returns the first of `names` that resembles a known parameter.
    pub(crate) fn among<'a>(names: impl Iterator<Item = &'a str>) -> Option<Misspelling> {
        names.filter(|name| !KNOWN.contains(name)).find_map(|name| {
            let distance = |known: &&str| strsim::osa_distance(&name.to_ascii_lowercase(), known);
            let known = KNOWN.into_iter().min_by_key(distance)?;
            let max_distance = if name.len() >= LONG_NAME { 2 } else { 1 };
            (distance(&known) <= max_distance).then(|| Misspelling { name: name.to_owned(), known })
        })
    }
}
