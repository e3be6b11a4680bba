//! Installs Python packages into a virtual environment in the project's tools folder. Python itself must already be
//! installed.

use crate::project::{self, command, find, run};
use anyhow::Result;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

fn environment() -> PathBuf {
    project::tools().join("python")
}

/// Returns the path of a copy of the last installed requirements file, which is used to detect changes.
fn installed_requirements() -> PathBuf {
    environment().join("requirements.txt")
}

/// Returns the commands that install the packages of a requirements file.
pub(super) fn install_instructions(requirements: &Path) -> String {
    format!("python3 -m venv {}, then pip install -r {}", environment().display(), requirements.display())
}

/// Returns whether the packages of a requirements file are installed.
pub(super) fn is_installed(requirements: &Path) -> bool {
    fs::read(installed_requirements())
        .is_ok_and(|installed| fs::read(requirements).is_ok_and(|wanted| wanted == installed))
}

/// Makes a new environment with the packages of a requirements file.
pub(super) fn install(requirements: &Path) -> Result<()> {
    let python = if find("python3").is_some() { "python3" } else { "python" };
    run(command(python).args(["-m", "venv", "--clear"]).arg(environment()))?;
    let pip = ["-m", "pip", "install", "--quiet", "--no-compile", "--requirement"];
    run(Command::new(project::python()).args(pip).arg(requirements))?;
    fs::copy(requirements, installed_requirements())?;
    Ok(())
}
