//! Finds the project's Rust sources.

use std::path::{Path, PathBuf};

/// Returns the root of the repository.
pub fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// Returns the folders of the packages in `parent`, which is `crates` or `addons`.
pub fn packages(parent: &str) -> impl Iterator<Item = PathBuf> + use<> {
    let entries = std::fs::read_dir(root().join(parent)).expect(parent);
    entries.map(|entry| entry.unwrap().path()).filter(|path| path.is_dir())
}

/// Returns the folder `src` of the page and of every package.
pub fn folders() -> Vec<PathBuf> {
    packages("crates").chain(packages("addons")).chain([root()]).map(|package| package.join("src")).collect()
}
