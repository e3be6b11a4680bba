//! Tests the features that help learners find content: topics, glossary examples, search and saved progress.

mod record;
mod search;
mod topics;

use consensus_engine::learning::{Challenge, Lesson};
use std::rc::Rc;

/// Returns the texts of the files in a folder of `www`, in the order of their names.
fn files(folder: &str) -> Vec<String> {
    let entries = std::fs::read_dir(format!("{}/../../www/{folder}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    let mut paths: Vec<_> = entries.map(|entry| entry.unwrap().path()).collect();
    paths.retain(|path| !path.ends_with("collection.json"));
    paths.sort();
    paths.iter().map(|path| std::fs::read_to_string(path).unwrap()).collect()
}

fn lessons() -> Vec<Rc<Lesson>> {
    files("lessons").iter().map(|text| Rc::new(Lesson::from_json(text).unwrap())).collect()
}

fn challenges() -> Vec<Challenge> {
    files("challenges").iter().map(|text| Challenge::from_json(text).unwrap()).collect()
}
