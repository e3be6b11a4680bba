//! Builds and runs the command line, `consensus`.

use crate::project::{self, cargo};
use anyhow::{Context, Result};
use std::path::PathBuf;
use std::process::{Command, exit};

/// Builds the command line, and returns its path.
pub(crate) fn build() -> Result<PathBuf> {
    // Use the native tests' profile, and include a test target to enable their features, so that nothing is built
    // twice.
    project::run(&mut cargo(&["build", "--workspace", "--locked", "--profile=test", "--bin=consensus", "--test=cli"]))?;
    Ok(project::target().join("debug").join(format!("consensus{}", std::env::consts::EXE_SUFFIX)))
}

/// Builds the command line, runs it in the current folder, and exits with its exit code.
pub(crate) fn run(arguments: &[String]) -> Result<()> {
    let status = Command::new(build()?).args(arguments).status().context("`consensus` could not be started")?;
    exit(status.code().with_context(|| format!("`consensus` ended with {status}"))?)
}
