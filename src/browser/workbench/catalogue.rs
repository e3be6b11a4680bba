//! The exercises and templates that come with the playground.

use serde::Deserialize;
use std::sync::LazyLock;

/// What comes with the playground. The files themselves are loaded on demand.
pub static CATALOGUE: LazyLock<Catalogue> =
    LazyLock::new(|| serde_json::from_str(include_str!("../../../www/exercises/index.json")).expect("a valid index"));

#[derive(Deserialize)]
pub struct Catalogue {
    pub exercises: Vec<Listed>,
    pub templates: Vec<Listed>,
}

/// An exercise or a template.
#[derive(Deserialize)]
pub struct Listed {
    /// A template has none.
    #[serde(default)]
    pub id: String,
    pub title: String,
    #[serde(alias = "about")]
    pub summary: String,
    pub(super) file: String,
}
