//! Build script for the shipped scenarios. It sets `SHIPPED_SCENARIOS` to their folder, and generates `bugs.rs`, which
//! lists the files in the subfolder `bugs`. `src/scenario/library.rs` uses both to embed the scenarios.

use std::path::{Path, PathBuf};
use std::{env, fs};

fn main() {
    let scenarios = scenarios_folder();
    println!("cargo::rustc-env=SHIPPED_SCENARIOS={}", scenarios.display());
    let bugs_folder = scenarios.join("bugs");
    println!("cargo::rerun-if-changed={}", bugs_folder.display());
    let mut files: Vec<_> = fs::read_dir(&bugs_folder).unwrap().map(|entry| entry.unwrap().path()).collect();
    // A file manager may add files of its own, such as `.DS_Store`.
    files.retain(|file| file.extension() == Some("json".as_ref()));
    files.sort();
    let list_entry = |file: &PathBuf| {
        let stem = file.file_stem().unwrap().to_str().unwrap();
        format!("Shipped {{ stem: {stem:?}, json: include_str!({file:?}) }},\n")
    };
    let list: String = files.iter().map(list_entry).collect();
    fs::write(Path::new(&env::var("OUT_DIR").unwrap()).join("bugs.rs"), format!("&[{list}]")).unwrap();
}

/// Returns the folder of the scenarios. In a checkout, `scenarios` is a symbolic link to `www/scenarios`, which
/// `cargo package` replaces with a copy. Git on Windows may check the link out as a plain file.
fn scenarios_folder() -> PathBuf {
    let package = PathBuf::from(env::var_os("CARGO_MANIFEST_DIR").unwrap());
    let packaged = package.join("scenarios");
    if packaged.is_dir() { packaged } else { package.join("../../www/scenarios") }
}
