//! Building the page.

use crate::project::{self, Result, cargo, command, node_script, run};
use crate::tools::{self, Tool};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread::sleep;
use std::time::{Duration, SystemTime};

/// The sources of the page, for `--watch`.
const SOURCES: &[&str] =
    &["src", "crates", "www", "tools/bundler", "docs", "book.toml", "index.html", "Trunk.toml", "Cargo.toml"];

/// The program, and the target for which it is compiled.
const PROGRAM: &str = "consensus-playground";
const TARGET: &str = "wasm32-unknown-unknown";

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Build {
    /// The small page for a host: the profile `page`, through Trunk.
    Release,
    /// The profile `quick`, with the fewest tools. It has the manual only if mdBook is installed.
    Quick,
}

/// Builds the page into `dist/`, after installing what that needs.
pub fn build(build: Build) -> Result<()> {
    tools::ensure(match build {
        Build::Release => Tool::FOR_PAGE,
        Build::Quick => Tool::FOR_QUICK_PAGE,
    })?;
    println!(
        "{}",
        match build {
            Build::Release => "Building the release page. On two cores, the first build takes about 5 minutes.",
            Build::Quick =>
                "Building the page. On two cores, the first build takes about 3 minutes, and later ones 25 seconds.",
        }
    );
    compile(build)
}

fn compile(build: Build) -> Result<()> {
    match build {
        Build::Release => run(trunk().args(["build", "--release"])),
        Build::Quick => {
            let (site, dist) = (quick()?, project::dist());
            let _ = fs::remove_dir_all(&dist);
            fs::rename(&site, &dist).map_err(|error| format!("{}: {error}", dist.display()))
        }
    }
}

/// Returns the command that starts Trunk.
pub fn trunk() -> Command {
    let mut trunk = command("trunk");
    // Trunk reads this common variable as one of its options and refuses the value.
    trunk.env_remove("NO_COLOR");
    trunk
}

/// Builds the page with the profile `quick`, and returns the folder of the site.
fn quick() -> Result<PathBuf> {
    run(&mut cargo(&["build", "--locked", "--profile", "quick", "--target", TARGET, "--bin", PROGRAM]))?;
    bundle("quick")
}

/// Builds the page with the command of `wasm-pack test`, which then has nothing to compile. Returns the folder of the site.
pub fn for_tests() -> Result<PathBuf> {
    run(&mut cargo(&["build", "--locked", "--tests", "--target", TARGET]))?;
    bundle("debug")
}

/// Takes the remaining steps of `trunk build` without Trunk, which takes longer to compile than the page.
fn bundle(profile_folder: &str) -> Result<PathBuf> {
    let program = project::target().join(TARGET).join(profile_folder).join(format!("{PROGRAM}.wasm"));
    let site = project::root().join("target").join("quick-site");
    let _ = fs::remove_dir_all(&site);
    run(command("wasm-bindgen").args(["--target", "web", "--out-dir"]).arg(&site).arg(program))?;
    // The types of the program's own exports are no part of the site.
    let _ = fs::remove_file(site.join(format!("{PROGRAM}_bg.wasm.d.ts")));
    run(node_script(&project::root().join("tools/bundler/build.mjs")).arg(&site).env("TRUNK_PROFILE", "debug"))?;
    Ok(site)
}

/// Builds the page again whenever one of its sources has changed.
pub fn rebuild_on_change(build: Build) {
    let mut built = newest_source();
    loop {
        sleep(Duration::from_millis(500));
        let changed = newest_source();
        if changed > built {
            built = changed;
            match compile(build) {
                Ok(()) => println!("Built again; reload the page."),
                Err(sentence) => eprintln!("xtask: {sentence}"),
            }
        }
    }
}

fn newest_source() -> Option<SystemTime> {
    fn newest(path: &Path) -> Option<SystemTime> {
        if !path.is_dir() {
            return fs::metadata(path).ok()?.modified().ok();
        }
        let entries = fs::read_dir(path).ok()?.flatten();
        entries.filter_map(|entry| newest(&entry.path())).max()
    }
    SOURCES.iter().filter_map(|source| newest(&project::root().join(source))).max()
}
