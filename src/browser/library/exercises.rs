//! The index of built-in programming exercises and code templates for the workbench, the editor for user-written
//! protocols.

use serde::Deserialize;
use std::sync::LazyLock;

/// The index, embedded at compile time. The files that it lists are loaded on demand.
pub(crate) static CATALOGUE: LazyLock<Catalogue> =
    LazyLock::new(|| serde_json::from_str(include_str!("../../../www/exercises/index.json")).expect("a valid index"));

#[derive(Deserialize)]
pub(crate) struct Catalogue {
    pub exercises: Vec<CatalogueEntry>,
    pub templates: Vec<CatalogueEntry>,
}

/// The index entry of an exercise or a template.
#[derive(Deserialize)]
pub(crate) struct CatalogueEntry {
    /// The ID of an exercise. Empty for a template.
    #[serde(default)]
    pub id: String,
    pub title: String,
    #[serde(alias = "about")]
    pub summary: String,
    /// The path of the file, relative to `www/exercises/`.
    pub file: String,
}
