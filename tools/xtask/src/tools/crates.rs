//! Installs tools that are written in Rust into the project's tools folder, as prebuilt binaries or from source.

use super::version_output;
use crate::project::{self, cargo, command, find, run};
use anyhow::{Result, bail};
use std::fs;
use std::path::PathBuf;
use std::process::Command;

/// C flags that disable the AVX-512 code in the libdeflate version that Trunk pins, which GCC 16 cannot compile.
/// See <https://github.com/trunk-rs/trunk/issues/1080>.
const WITHOUT_AVX512: &str =
    "-DLIBDEFLATE_ASSEMBLER_DOES_NOT_SUPPORT_AVX512VNNI -DLIBDEFLATE_ASSEMBLER_DOES_NOT_SUPPORT_VPCLMULQDQ";

/// Returns the command that compiles and installs a program.
pub(super) fn from_source(package: &str, version: &str, options: &[&str]) -> Command {
    install_command(&[&[package, "--version", version], options].concat())
}

/// Returns `cargo install` with these arguments, set up for the project's tools folder.
pub(super) fn install_command(arguments: &[&str]) -> Command {
    let mut install = cargo(&["install"]);
    install
        .args(arguments)
        .arg("--root")
        .arg(project::tools())
        // The tools run only briefly, so a fast build matters more than optimised code.
        .env("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0")
        .env("CARGO_PROFILE_RELEASE_LTO", "off")
        .env("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16")
        .env("CARGO_TARGET_DIR", build_folder())
        .env("CFLAGS", format!("{} {WITHOUT_AVX512}", std::env::var("CFLAGS").unwrap_or_default()));
    install
}

/// Returns the temporary folder in which tools are built.
pub(super) fn build_folder() -> PathBuf {
    project::tools().join("build")
}

/// Installs a prebuilt binary with `cargo binstall` or `micromamba` if possible, and otherwise compiles from source.
pub(super) fn install(package: &str, version: &str, options: &[&str]) -> Result<()> {
    if find("cargo-binstall").is_some() {
        let wanted = format!("{package}@{version}");
        let mut binstall = cargo(&["binstall", "--no-confirm", "--root"]);
        if run(binstall.arg(project::tools()).arg(wanted)).is_ok() {
            return Ok(());
        }
    }
    if find("micromamba").is_some() && install_from_conda_forge(package, version).is_ok() {
        return Ok(());
    }
    run(&mut from_source(package, version, options))
}

fn install_from_conda_forge(package: &str, version: &str) -> Result<()> {
    let environment = build_folder().join("conda").join(package);
    let mut create = command("micromamba");
    create.args(["create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge", "--prefix"]);
    run(create.arg(&environment).arg(format!("{package}={version}")))?;
    let folder = project::tools().join("bin");
    fs::create_dir_all(&folder)?;
    let program = format!("{package}{}", std::env::consts::EXE_SUFFIX);
    let copy = folder.join(&program);
    fs::copy(environment.join("bin").join(program), &copy)?;
    // Check that the copy runs, because it may need a shared library from its conda environment.
    if version_output(package, version).is_none() {
        let _ = fs::remove_file(copy);
        bail!("{package} from conda-forge does not run here");
    }
    Ok(())
}
