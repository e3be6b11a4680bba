//! Builds the web app (the *page*): compiles it to WebAssembly, and bundles it with its static files.

use crate::project::{self, cargo, command, node_script, run};
use crate::tools::{self, Tool};
use anyhow::{Context, Result};
use std::fs;
use std::path::{Path, PathBuf};
use std::thread::sleep;
use std::time::{Duration, SystemTime};

/// The sources of the page, for `--watch`.
const SOURCES: &[&str] =
    &["src", "crates", "addons", "www", "tools/bundler", "docs", "examples/mdbook/src", "index.html", "Cargo.toml"];

/// The name of the web app's binary.
const PROGRAM: &str = "consensus-playground";
const TARGET: &str = "wasm32-unknown-unknown";

/// Cargo's option for the web app's package.
pub(crate) const PAGE_PACKAGE: &str = "--package=consensus-playground";
/// Cargo's option to compile for the browser.
pub(crate) const WASM_TARGET: &str = "--target=wasm32-unknown-unknown";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Build {
    /// A size-optimised build for deployment, made with the Cargo profile `page`.
    Release,
    /// A development build that the browser tests share.
    Quick,
}

/// Builds the page into `dist/`, and installs what that needs.
pub(crate) fn build(build: Build) -> Result<()> {
    println!(
        "{}",
        match build {
            Build::Release => "Building the release page. On two slow cores, the first build takes about 15 minutes.",
            Build::Quick =>
                "Building the page. On two slow cores, the first build takes about 5 minutes, and later ones up to one.",
        }
    );
    // The page's crates form a chain, which leaves a core free for the tools.
    let mut compiled = Ok(());
    tools::ensure_during(Tool::FOR_PAGE, || compiled = compile(build))?;
    compiled?;
    build_dist(build)
}

fn build_dist(build: Build) -> Result<()> {
    let site = build_site(build)?;
    let dist = project::dist();
    let _ = fs::remove_dir_all(&dist);
    fs::rename(&site, &dist).with_context(|| dist.display().to_string())
}

/// Compiles the program to WebAssembly, unless it is up to date.
fn compile(build: Build) -> Result<()> {
    let option = match build {
        Build::Release => "--profile=page",
        // The package has no examples. Asking for them enables the features of its dev-dependencies, as `wasm-pack test`
        // does, so that the two commands share all compiled libraries.
        Build::Quick => "--examples",
    };
    run(&mut cargo(&["build", "--locked", PAGE_PACKAGE, WASM_TARGET, "--bins", option]))
}

/// Compiles the program, and writes it with its JavaScript bindings into `folder`. Returns the path of the program.
pub(crate) fn build_program(build: Build, folder: &Path) -> Result<PathBuf> {
    compile(build)?;
    let profile_folder = match build {
        Build::Release => "page",
        Build::Quick => "debug",
    };
    let compiled = project::target().join(TARGET).join(profile_folder).join(format!("{PROGRAM}.wasm"));
    let _ = fs::remove_dir_all(folder);
    run(command("wasm-bindgen").args(["--target", "web", "--out-dir"]).arg(folder).arg(compiled))?;
    // The site does not need the type declarations of the raw WebAssembly exports.
    let _ = fs::remove_file(folder.join(format!("{PROGRAM}_bg.wasm.d.ts")));
    Ok(folder.join(format!("{PROGRAM}_bg.wasm")))
}

/// Compiles and bundles the page as `trunk build` would, and returns the folder of the site. This avoids installing
/// Trunk, which takes minutes to compile.
pub(crate) fn build_site(build: Build) -> Result<PathBuf> {
    let trunk_profile = match build {
        Build::Release => "release",
        Build::Quick => "debug",
    };
    let site = project::root().join("target").join(format!("{trunk_profile}-site"));
    build_program(build, &site)?;
    run(node_script(&project::root().join("tools/bundler/build.mjs")).arg(&site).env("TRUNK_PROFILE", trunk_profile))?;
    Ok(site)
}

/// Builds the page again whenever one of its sources has changed.
pub(crate) fn rebuild_on_change(build: Build) {
    let mut built_at = latest_source_change();
    loop {
        sleep(Duration::from_millis(500));
        let changed_at = latest_source_change();
        if changed_at > built_at {
            built_at = changed_at;
            match build_dist(build) {
                Ok(()) => println!("Built again; reload the page."),
                Err(error) => eprintln!("xtask: {error:#}"),
            }
        }
    }
}

fn latest_source_change() -> Option<SystemTime> {
    fn latest_change(path: &Path) -> Option<SystemTime> {
        if !path.is_dir() {
            return fs::metadata(path).ok()?.modified().ok();
        }
        let entries = fs::read_dir(path).ok()?.flatten();
        entries.filter_map(|entry| latest_change(&entry.path())).max()
    }
    SOURCES.iter().filter_map(|source| latest_change(&project::root().join(source))).max()
}
