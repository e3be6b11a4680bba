//! Generates the table of lessons, challenges, slide decks and exercises that are embedded in the program, so that a
//! lecturer's course file can refer to them by name. `src/input.rs` includes the table.

use std::path::{Path, PathBuf};
use std::{env, fs};

fn main() {
    let mut list = String::new();
    for name in ["challenges", "decks", "exercises", "lessons"] {
        let folder = content_folder(name);
        println!("cargo::rerun-if-changed={}", folder.display());
        let mut files: Vec<_> = fs::read_dir(&folder).unwrap().map(|entry| entry.unwrap().path()).collect();
        files.sort();
        // A file manager may add files of its own, such as `.DS_Store`.
        for file in files.iter().filter(|file| file.extension() == Some("json".as_ref())) {
            let path = format!("{name}/{}", file.file_name().unwrap().to_str().unwrap());
            list += &format!("({path:?}, include_str!({file:?})),\n");
        }
    }
    fs::write(Path::new(&env::var("OUT_DIR").unwrap()).join("shipped.rs"), format!("&[{list}]")).unwrap();
}

/// Returns the path of the content folder `name`.
///
/// In a checkout, `shipped` holds symbolic links into `www`, which `cargo package` replaces with copies. Git on Windows
/// may check a link out as a plain file, in which case `www` is read directly.
fn content_folder(name: &str) -> PathBuf {
    let package = PathBuf::from(env::var_os("CARGO_MANIFEST_DIR").unwrap());
    let packaged = package.join("shipped").join(name);
    if packaged.is_dir() { packaged } else { package.join("../../www").join(name) }
}
