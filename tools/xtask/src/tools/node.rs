//! Detects and installs sufficiently recent versions of Node.js and npm.

use super::{apt, version_output};
use crate::project::{self, find_in_system, run};
use anyhow::{Context, Result, bail};
use std::env;
use std::process::{Command, Stdio};

/// The oldest major version that the project supports. Debian has an older one.
pub(super) const MIN_VERSION: u32 = 26;
/// The names of the Debian packages.
pub(super) const PACKAGES: &[&str] = &["nodejs", "npm"];

/// The version to install if the system's Node is unusable.
const FALLBACK_NODE_VERSION: &str = "26.15.1";
const FALLBACK_NPM_VERSION: &str = "12.2.3";

/// Returns whether Node is recent, and npm runs under it.
pub(super) fn is_usable() -> bool {
    version_output("node", "v")
        .and_then(|printed| parse_version(&printed))
        .is_some_and(|version| version >= MIN_VERSION)
        && version_output("npm", "").is_some()
}

/// Parses the major version from text such as `v26.1.0`.
fn parse_version(printed: &str) -> Option<u32> {
    printed.strip_prefix('v')?.split('.').next()?.parse().ok()
}

/// Installs Node and npm as system packages. If those are unusable on Linux, installs newer ones into the project's
/// tools folder.
pub(super) fn install() -> Result<()> {
    if find_in_system("node").is_none() || find_in_system("npm").is_none() {
        apt::install(PACKAGES)?;
    }
    if is_usable() {
        return Ok(());
    }
    if !cfg!(target_os = "linux") {
        bail!("the installed one is too old");
    }
    let architecture = match env::consts::ARCH {
        "aarch64" => "arm64",
        _ => "x64",
    };
    // Debian's npm finds its modules only under Debian's Node, so the newer Node needs an npm of its own.
    let packages =
        [format!("node-linux-{architecture}@{FALLBACK_NODE_VERSION}"), format!("npm@{FALLBACK_NPM_VERSION}")];
    let mut npm = system_npm().context("there is no npm on the search path")?;
    npm.args(["install", "--no-audit", "--no-fund", "--save-exact", "--prefix"]).arg(project::tools().join("npm"));
    run(npm.args(packages))
}

/// Returns a command for the system's npm, with its folder first on `PATH`, so that it runs under the matching Node.
fn system_npm() -> Option<Command> {
    let program = find_in_system("npm")?;
    let inherited = env::var_os("PATH")?;
    let folders = std::iter::once(program.parent()?.to_path_buf()).chain(env::split_paths(&inherited));
    let mut npm = Command::new(&program);
    npm.env("PATH", env::join_paths(folders).ok()?).current_dir(project::root()).stdin(Stdio::null());
    Some(npm)
}
