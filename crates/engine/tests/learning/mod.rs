//! Lessons, challenges and the grader.

mod challenges;
mod claims;
mod costs;
mod durations;
mod errors;
mod grades;
mod lessons;
mod refusals;
mod rescues;
mod statements;

use consensus_engine::learning::Challenge;
use std::path::{Path, PathBuf};

/// The files of a folder in `www`, in the order of their names.
fn files(folder: &str) -> Vec<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../www").join(folder);
    let files = std::fs::read_dir(folder).expect("a folder").map(|entry| entry.expect("an entry").path());
    let mut files: Vec<_> = files.filter(|path| path.extension().is_some_and(|ending| ending == "json")).collect();
    files.sort();
    files
}

fn text(path: &Path) -> String {
    std::fs::read_to_string(path).expect("a text")
}

/// All challenges that come with the playground.
fn challenges() -> Vec<Challenge> {
    let read = |path: PathBuf| {
        let challenge = Challenge::from_json(&text(&path)).unwrap_or_else(|why| panic!("{}: {why}", path.display()));
        assert_eq!(Some(challenge.id.as_str()), path.file_stem().and_then(|stem| stem.to_str()), "the id is the name");
        challenge
    };
    files("challenges").into_iter().map(read).collect()
}

/// The challenge of `www/challenges` with this id.
fn challenge(id: &str) -> Challenge {
    challenges().into_iter().find(|challenge| challenge.id == id).expect("a challenge")
}
