//! Finds the shipped scenarios, and writes the list of those in `bugs`. `src/scenario/library.rs` includes both.

use std::path::{Path, PathBuf};
use std::{env, fs};

fn main() {
    let scenarios = scenarios();
    println!("cargo::rustc-env=SHIPPED_SCENARIOS={}", scenarios.display());
    let folder = scenarios.join("bugs");
    println!("cargo::rerun-if-changed={}", folder.display());
    let mut files: Vec<_> = fs::read_dir(&folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    // A file manager may add files of its own, such as `.DS_Store`.
    files.retain(|file| file.extension() == Some("json".as_ref()));
    files.sort();
    let item = |file: &PathBuf| {
        let stem = file.file_stem().unwrap().to_str().unwrap();
        format!("Shipped {{ stem: {stem:?}, json: include_str!({file:?}) }},\n")
    };
    let list: String = files.iter().map(item).collect();
    fs::write(Path::new(&env::var("OUT_DIR").unwrap()).join("bugs.rs"), format!("&[{list}]")).unwrap();
}

/// Returns the folder of the scenarios. In a checkout, `scenarios` is a symbolic link to `www/scenarios`, which
/// `cargo package` replaces with a copy. Git on Windows may check the link out as a plain file.
fn scenarios() -> PathBuf {
    let package = PathBuf::from(env::var_os("CARGO_MANIFEST_DIR").unwrap());
    let own = package.join("scenarios");
    if own.is_dir() { own } else { package.join("../../www/scenarios") }
}
