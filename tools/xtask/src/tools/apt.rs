//! Installs Debian packages with `apt-get`.

use crate::project::{command, find, output, run};
use anyhow::{Result, bail};
use std::io::IsTerminal;
use std::process::Command;

/// Returns how to install `packages` manually.
pub(super) fn install_instructions(packages: &[&str]) -> String {
    match find("apt-get") {
        Some(_) => format!("apt-get install {}", packages.join(" ")),
        None => format!("your system's packages for {}", packages.join(", ")),
    }
}

pub(super) fn is_root() -> bool {
    output(command("id").arg("-u")).as_deref() == Some("0")
}

/// Updates the package lists, and installs `packages`.
pub(super) fn install(packages: &[&str]) -> Result<()> {
    // A fresh machine has empty package lists. Ignore a failed update, such as from an unreachable third-party source,
    // because the existing lists may be enough.
    let _ = run(apt_get()?.arg("update"));
    run(apt_get()?.args(["install", "--yes", "--no-install-recommends"]).args(packages))
}

/// Returns an `apt-get` command, run through sudo unless the user is root. sudo prompts only on a terminal.
fn apt_get() -> Result<Command> {
    let root = is_root();
    if find("apt-get").is_none() {
        bail!("there is no apt-get here");
    }
    if !root && find("sudo").is_none() {
        bail!("this needs root, and there is no sudo here");
    }
    let mut apt = command(if root { "apt-get" } else { "sudo" });
    if !root {
        if !std::io::stdin().is_terminal() {
            apt.arg("-n");
        }
        apt.args(["DEBIAN_FRONTEND=noninteractive", "apt-get"]);
    }
    apt.env("DEBIAN_FRONTEND", "noninteractive").args(["-qq", "-o", "Dpkg::Use-Pty=0"]);
    Ok(apt)
}
