//! Tests the teaching features, and the rules that the sources of all crates must follow.
#![cfg(not(target_arch = "wasm32"))]

mod announcements;
mod broadcast_diagram;
mod challenges;
mod core_path;
mod course;
mod durations;
mod errors;
mod evidence;
mod example;
mod finding;
mod forms;
mod glossary;
mod imports;
mod learning;
mod notes;
mod plans;
mod position_editor;
mod position_runs;
mod practice;
mod protocol_names;
mod released_questions;
mod steps;
mod vocabulary;

use std::path::{Path, PathBuf};

/// Returns the folder `src` of the page and of every crate.
fn source_folders() -> Vec<PathBuf> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let crates = std::fs::read_dir(root.join("crates")).unwrap().map(|entry| entry.unwrap().path());
    crates.chain([root]).map(|folder| folder.join("src")).filter(|folder| folder.is_dir()).collect()
}
