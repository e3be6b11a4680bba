//! Tests of lessons, challenges and the grader, with helpers that load the built-in ones.

mod challenges;
mod claims;
mod costs;
mod durations;
mod errors;
mod grades;
mod lessons;
mod rejections;
mod rescues;
mod statements;

use consensus_engine::learning::Challenge;
use std::path::{Path, PathBuf};

/// Returns the JSON files in a subfolder of `www`, sorted by name.
fn files(folder: &str) -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../www").join(folder);
    let files = std::fs::read_dir(folder).expect("a folder").map(|entry| entry.expect("an entry").path());
    let mut files: Vec<_> =
        files.filter(|path| path.extension().is_some_and(|extension| extension == "json")).collect();
    files.sort();
    files
}

fn text(path: &Path) -> String {
    std::fs::read_to_string(path).expect("a text")
}

/// Loads all built-in challenges.
fn challenges() -> Vec<Challenge> {
    let read = |path: PathBuf| {
        let challenge = Challenge::from_json(&text(&path)).unwrap_or_else(|why| panic!("{}: {why}", path.display()));
        assert_eq!(Some(challenge.id.as_str()), path.file_stem().and_then(|stem| stem.to_str()), "the id is the name");
        challenge
    };
    files("challenges").into_iter().map(read).collect()
}

/// Loads the built-in challenge with this id.
fn challenge(id: &str) -> Challenge {
    challenges().into_iter().find(|challenge| challenge.id == id).expect("a challenge")
}
