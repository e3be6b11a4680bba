//! Checks that the crates can be published, and that the command line works once it is installed.
//!
//! Nothing is uploaded. Everything is built without optimisation, in one folder for all steps.

use crate::project::{self, Result, cargo, command, output, run};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const COMMAND_LINE: &str = "consensus-cli";

/// Packages the crates, and installs the command line from the packages and from the last commit.
pub fn check() -> Result<()> {
    // Outside the checkout, Cargo finds neither the workspace nor its configuration.
    let outside = std::env::temp_dir().join(format!("consensus-packages-{}", std::process::id()));
    fs::create_dir(&outside).map_err(|error| format!("{}: {error}", outside.display()))?;
    let outcome = package().and_then(|()| from_packages(&outside)).and_then(|()| from_git(&outside));
    let _ = fs::remove_dir_all(&outside);
    outcome
}

/// Returns the names of the packages in `crates/`.
fn packages() -> Result<Vec<String>> {
    let folders = fs::read_dir(project::root().join("crates")).map_err(|error| format!("crates: {error}"))?;
    let folders = folders.flatten().filter(|entry| entry.path().is_dir());
    Ok(folders.map(|folder| format!("consensus-{}", folder.file_name().display())).collect())
}

fn build_folder() -> PathBuf {
    project::root().join("target/packages")
}

fn unoptimised(arguments: &[&str]) -> Command {
    let mut cargo = cargo(arguments);
    cargo.env("CARGO_TARGET_DIR", build_folder()).env("CARGO_INCREMENTAL", "0");
    cargo.env("CARGO_PROFILE_DEV_OPT_LEVEL", "0").env("CARGO_PROFILE_DEV_DEBUG", "false");
    cargo
}

fn package() -> Result<()> {
    let _ = fs::remove_dir_all(build_folder().join("package"));
    let packages = packages()?.into_iter().map(|name| format!("--package={name}"));
    // Cargo's own check would use its cached copies of an earlier run, which have the same version numbers.
    // `from_packages` builds every package.
    run(unoptimised(&["package", "--locked", "--allow-dirty", "--no-verify"]).args(packages))
}

fn from_packages(outside: &Path) -> Result<()> {
    let root = outside.join("from-packages");
    let mut install = unoptimised(&["install", "--debug", "--path"]);
    install.arg(unpack(COMMAND_LINE, outside)?).arg("--root").arg(&root).current_dir(outside);
    for library in packages()?.iter().filter(|name| *name != COMMAND_LINE) {
        install.arg(format!("--config=patch.crates-io.{library}.path={:?}", unpack(library, outside)?));
    }
    run(&mut install)?;
    runs_a_shipped_scenario(&root)
}

/// Unpacks the package of the crate `name` into a new folder in `outside`, and returns that folder.
fn unpack(name: &str, outside: &Path) -> Result<PathBuf> {
    let files = fs::read_dir(build_folder().join("package")).map_err(|error| error.to_string())?;
    let is_package = |file: &str| file.starts_with(name) && file.ends_with(".crate");
    let package = files.flatten().find(|file| is_package(&file.file_name().to_string_lossy()));
    let package = package.ok_or_else(|| format!("{name} was not packaged"))?;
    let folder = outside.join(name);
    fs::create_dir(&folder).map_err(|error| error.to_string())?;
    run(command("tar").args(["--strip-components=1", "-xzf"]).arg(package.path()).current_dir(&folder))?;
    Ok(folder)
}

fn from_git(outside: &Path) -> Result<()> {
    let commit = output(command("git").args(["rev-parse", "HEAD"])).ok_or("this is not a git checkout")?;
    // A checkout in CI is shallow, so Cargo gets a complete repository with the files of the commit.
    let repository = outside.join("repository");
    let archive = outside.join("commit.tar");
    run(command("git").args(["archive", &commit, "--output"]).arg(&archive))?;
    run(command("git").args(["init", "--quiet"]).arg(&repository))?;
    run(command("tar").arg("-xf").arg(&archive).current_dir(&repository))?;
    run(command("git").args(["add", "--all"]).current_dir(&repository))?;
    let identity = ["-c", "user.name=xtask", "-c", "user.email=xtask@localhost", "-c", "commit.gpgsign=false"];
    run(command("git").args(identity).args(["commit", "--quiet", "--message", &commit]).current_dir(&repository))?;

    let root = outside.join("from-git");
    let url = format!("file://{}", repository.display());
    let mut install = unoptimised(&["install", "--debug", "--locked", "--git", &url, COMMAND_LINE, "--root"]);
    run(install.arg(&root).current_dir(outside))?;
    runs_a_shipped_scenario(&root)
}

fn runs_a_shipped_scenario(root: &Path) -> Result<()> {
    for name in ["consensus", "headless"] {
        let program = root.join("bin").join(name);
        let report = output(Command::new(&program).args(["run", "raft-split-brain", "--brief"]).current_dir(root));
        if !report.is_some_and(|report| report.contains("\"protocol\": \"raft\"")) {
            return Err(format!("{} does not run the scenario raft-split-brain", program.display()));
        }
    }
    Ok(())
}
