//! Compares the public items of the libraries with those of the last release, which must be in the clone's history.

use crate::project::{self, cargo, command, node_script, run};
use anyhow::{Context, Result};
use std::fs;
use std::path::{Path, PathBuf};

const RELEASE_COMMIT: &str = "350084ae";
/// The crates with a stable public API.
const LIBRARIES: [&str; 4] =
    ["consensus_engine", "consensus_presentation", "consensus_workbench", "consensus_playground"];
const RUSTDOC_JSON_FLAGS: &str =
    "-Zunstable-options --output-format=json --document-private-items --document-hidden-items --cap-lints=allow";

/// Runs `cargo-semver-checks` on each library, including the items that it re-exports from the other crates.
pub fn check() -> Result<()> {
    let folder = project::target().join("semver");
    let released = generate_rustdoc_json(&check_out_release(&folder)?, &folder.join("released"))?;
    let current = generate_rustdoc_json(&project::root(), &folder.join("current"))?;
    for library in LIBRARIES {
        // Force the rules for minor releases. The tool allows breaking changes between 0.x versions; this project does
        // not.
        let mut check = cargo(&["semver-checks", "--release-type=minor"]);
        check.arg("--baseline-rustdoc").arg(merge(&released, library)?);
        check.arg("--current-rustdoc").arg(merge(&current, library)?);
        run(&mut check)?;
    }
    Ok(())
}

/// Unpacks the release into `folder`, and returns its root.
fn check_out_release(folder: &Path) -> Result<PathBuf> {
    let root = folder.join(RELEASE_COMMIT);
    let archive = folder.join("release.tar");
    fs::create_dir_all(&root).with_context(|| root.display().to_string())?;
    run(command("git").args(["archive", RELEASE_COMMIT, "--output"]).arg(&archive))?;
    run(command("tar").arg("-xf").arg(&archive).current_dir(&root))?;
    Ok(root)
}

/// Generates rustdoc's JSON for all libraries of a workspace, and returns the output folder.
fn generate_rustdoc_json(workspace: &Path, target: &Path) -> Result<PathBuf> {
    let mut doc = cargo(&["doc", "--workspace", "--exclude=consensus-cli", "--lib", "--no-deps", "--all-features"]);
    // The JSON output is unstable, so a stable compiler needs this variable.
    doc.env("RUSTC_BOOTSTRAP", "1").env("RUSTDOCFLAGS", RUSTDOC_JSON_FLAGS);
    run(doc.arg("--target-dir").arg(target).current_dir(workspace))?;
    Ok(target.join("doc"))
}

/// Merges the rustdoc JSON of the other crates in `folder` into that of `library`, so that re-exported items are
/// checked too. Returns the path of the result.
fn merge(folder: &Path, library: &str) -> Result<PathBuf> {
    let merged = folder.with_file_name("merged.json");
    run(node_script(&project::root().join("tools/semver/merge.mjs")).arg(folder).arg(library).arg(&merged))?;
    Ok(merged)
}
