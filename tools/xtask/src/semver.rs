//! Compares the public items of the libraries with those of the last release, which must be in the clone's history.

use crate::project::{self, Result, cargo, command, node_script, run};
use std::fs;
use std::path::{Path, PathBuf};

const RELEASE: &str = "84872921";
/// The crates that are offered to programs.
const LIBRARIES: [&str; 4] =
    ["consensus_engine", "consensus_presentation", "consensus_workbench", "consensus_playground"];
const AS_JSON: &str =
    "-Zunstable-options --output-format=json --document-private-items --document-hidden-items --cap-lints=allow";

/// Runs `cargo-semver-checks` on each library, including the items that it re-exports from the other crates.
pub fn check() -> Result<()> {
    let folder = project::target().join("semver");
    let released = document(&check_out_release(&folder)?, &folder.join("released"))?;
    let current = document(&project::root(), &folder.join("current"))?;
    for library in LIBRARIES {
        // Before version 1, the tool would let a new minor version break programs. The project never does.
        let mut check = cargo(&["semver-checks", "--release-type=minor"]);
        check.arg("--baseline-rustdoc").arg(merge(&released, library)?);
        check.arg("--current-rustdoc").arg(merge(&current, library)?);
        run(&mut check)?;
    }
    Ok(())
}

/// Unpacks the release into `folder`, and returns its root.
fn check_out_release(folder: &Path) -> Result<PathBuf> {
    let (root, archive) = (folder.join(RELEASE), folder.join("release.tar"));
    fs::create_dir_all(&root).map_err(|error| format!("{}: {error}", root.display()))?;
    run(command("git").args(["archive", RELEASE, "--output"]).arg(&archive))?;
    run(command("tar").arg("-xf").arg(&archive).current_dir(&root))?;
    Ok(root)
}

/// Writes rustdoc's JSON for the libraries of a workspace and for its internal crates. Returns the folder of the files.
fn document(workspace: &Path, target: &Path) -> Result<PathBuf> {
    let mut doc = cargo(&["doc", "--workspace", "--exclude=consensus-cli", "--lib", "--no-deps", "--all-features"]);
    // The JSON output is unstable, so a stable compiler needs this variable.
    doc.env("RUSTC_BOOTSTRAP", "1").env("RUSTDOCFLAGS", AS_JSON);
    run(doc.arg("--target-dir").arg(target).current_dir(workspace))?;
    Ok(target.join("doc"))
}

/// Merges the files in `folder` into the one of `library`, and returns the new file.
fn merge(folder: &Path, library: &str) -> Result<PathBuf> {
    let merged = folder.with_file_name("merged.json");
    run(node_script(&project::root().join("tools/semver/merge.mjs")).arg(folder).arg(library).arg(&merged))?;
    Ok(merged)
}
