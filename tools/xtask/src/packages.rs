//! Checks that the crates can be published, and that the command line works once it is installed.
//!
//! Nothing is uploaded. Everything is built without optimisation, in one folder for all steps.

use crate::project::{self, cargo, command, output, run};
use anyhow::{Context, Result, bail};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const CLI_PACKAGE: &str = "consensus-cli";

/// Packages the crates, and installs the command line from the packages and from the last commit.
pub(crate) fn check() -> Result<()> {
    // Work outside the checkout, so that Cargo does not pick up the workspace or its configuration.
    let temp_dir = std::env::temp_dir().join(format!("consensus-packages-{}", std::process::id()));
    fs::create_dir(&temp_dir).with_context(|| temp_dir.display().to_string())?;
    let outcome = package().and_then(|()| install_from_packages(&temp_dir)).and_then(|()| install_from_git(&temp_dir));
    let _ = fs::remove_dir_all(&temp_dir);
    outcome
}

/// Returns the names of the packages in `crates/` and `addons/`.
fn package_names() -> Result<Vec<String>> {
    let mut names = Vec::new();
    for parent in ["crates", "addons"] {
        let folders = fs::read_dir(project::root().join(parent)).context(parent)?.flatten();
        let folders = folders.filter(|entry| entry.path().is_dir());
        names.extend(folders.map(|folder| format!("consensus-{}", folder.file_name().display())));
    }
    Ok(names)
}

fn build_folder() -> PathBuf {
    project::root().join("target/packages")
}

fn unoptimised_cargo(arguments: &[&str]) -> Command {
    let mut cargo = cargo(arguments);
    cargo.env("CARGO_TARGET_DIR", build_folder()).env("CARGO_INCREMENTAL", "0");
    cargo.env("CARGO_PROFILE_DEV_OPT_LEVEL", "0").env("CARGO_PROFILE_DEV_DEBUG", "false");
    cargo
}

fn package() -> Result<()> {
    let _ = fs::remove_dir_all(build_folder().join("package"));
    let packages = package_names()?.into_iter().map(|name| format!("--package={name}"));
    // Skip Cargo's verification, which would use stale cached packages with the same version numbers.
    // `install_from_packages` builds every package anyway.
    run(unoptimised_cargo(&["package", "--locked", "--allow-dirty", "--no-verify"]).args(packages))
}

fn install_from_packages(temp_dir: &Path) -> Result<()> {
    let root = temp_dir.join("from-packages");
    let mut install = unoptimised_cargo(&["install", "--debug", "--path"]);
    install.arg(unpack(CLI_PACKAGE, temp_dir)?).arg("--root").arg(&root).current_dir(temp_dir);
    for library in package_names()?.iter().filter(|name| *name != CLI_PACKAGE) {
        install.arg(format!("--config=patch.crates-io.{library}.path={:?}", unpack(library, temp_dir)?));
    }
    run(&mut install)?;
    smoke_test(&root)
}

/// Unpacks the package of the crate `name` into a new folder in `temp_dir`, and returns that folder.
fn unpack(name: &str, temp_dir: &Path) -> Result<PathBuf> {
    let files = fs::read_dir(build_folder().join("package"))?;
    let is_package = |file: &str| file.starts_with(name) && file.ends_with(".crate");
    let package = files.flatten().find(|file| is_package(&file.file_name().to_string_lossy()));
    let package = package.with_context(|| format!("{name} was not packaged"))?;
    let folder = temp_dir.join(name);
    fs::create_dir(&folder)?;
    run(command("tar").args(["--strip-components=1", "-xzf"]).arg(package.path()).current_dir(&folder))?;
    Ok(folder)
}

fn install_from_git(temp_dir: &Path) -> Result<()> {
    let commit = output(command("git").args(["rev-parse", "HEAD"])).context("this is not a git checkout")?;
    // CI checkouts are shallow, so create a complete repository with the files of the commit for Cargo to clone.
    let repository = temp_dir.join("repository");
    let archive = temp_dir.join("commit.tar");
    run(command("git").args(["archive", &commit, "--output"]).arg(&archive))?;
    run(command("git").args(["init", "--quiet"]).arg(&repository))?;
    run(command("tar").arg("-xf").arg(&archive).current_dir(&repository))?;
    run(command("git").args(["add", "--all"]).current_dir(&repository))?;
    let identity = ["-c", "user.name=xtask", "-c", "user.email=xtask@localhost", "-c", "commit.gpgsign=false"];
    run(command("git").args(identity).args(["commit", "--quiet", "--message", &commit]).current_dir(&repository))?;

    let root = temp_dir.join("from-git");
    let url = format!("file://{}", repository.display());
    let mut install = unoptimised_cargo(&["install", "--debug", "--locked", "--git", &url, CLI_PACKAGE, "--root"]);
    run(install.arg(&root).current_dir(temp_dir))?;
    smoke_test(&root)
}

/// Checks that the program installed under `root` can run a built-in scenario.
fn smoke_test(root: &Path) -> Result<()> {
    let program = root.join("bin").join("consensus");
    let report = output(Command::new(&program).args(["run", "raft-split-brain", "--brief"]).current_dir(root));
    if !report.is_some_and(|report| report.contains("\"protocol\": \"raft\"")) {
        bail!("{} does not run the scenario raft-split-brain", program.display());
    }
    Ok(())
}
