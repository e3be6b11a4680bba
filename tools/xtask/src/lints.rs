//! Runs rustfmt, clippy and rustdoc on the project.
//!
//! Each Rust release adds lints, so they are errors only under the `rust-version` in `Cargo.toml`, which CI installs.
//! Under other versions, they are warnings.

use crate::project::{self, cargo, command, output, run};
use anyhow::{Context, Result};
use std::fs;

/// Checks the formatting of the workspace and of `tools/peers`, which is separate so that its dependencies stay out of
/// our lock file.
pub(crate) fn format() -> Result<()> {
    let strict = is_strict()?;
    let workspace = run(&mut cargo(&["fmt", "--all", "--check"]));
    let peers = run(cargo(&["fmt", "--check"]).current_dir(project::root().join("tools/peers")));
    if strict { workspace.and(peers) } else { Ok(()) }
}

/// Runs clippy on the packages and targets that `selection` names.
pub(crate) fn clippy(selection: &[&str]) -> Result<()> {
    run(cargo(&["clippy", "--locked"]).args(selection).args(["--", lint_level_flag()?]))
}

/// Checks that the documentation of the libraries builds, and that its links resolve.
pub(crate) fn documentation() -> Result<()> {
    run(cargo(&["doc", "--workspace", "--lib", "--no-deps", "--locked", "--all-features"])
        .env("RUSTDOCFLAGS", lint_level_flag()?))
}

/// Returns the compiler flag that sets the lint level. `--cap-lints` also covers new lints that are errors by default.
fn lint_level_flag() -> Result<&'static str> {
    Ok(if is_strict()? { "--deny=warnings" } else { "--cap-lints=warn" })
}

/// Returns whether the compiler matches the project's `rust-version`. Prints a note if it does not.
fn is_strict() -> Result<bool> {
    let manifest = fs::read_to_string(project::root().join("Cargo.toml"))?;
    let rust_version = manifest.lines().find_map(|line| line.strip_prefix("rust-version = \"")?.strip_suffix('"'));
    let rust_version = rust_version.context("Cargo.toml has no rust-version")?;
    let compiler = output(command("rustc").arg("--version")).context("`rustc --version` failed")?;
    let strict = compiler.starts_with(&format!("rustc {rust_version}."));
    if !strict {
        println!(
            "This is {compiler}. Lints and formatting fail a stage only under Rust {rust_version}, which CI uses."
        );
    }
    Ok(strict)
}
