//! Installs wasm-bindgen and its test runner, from their official release or else from source.

use super::{crates, has_version};
use crate::project::{self, command, find, run};
use anyhow::{Context, Result, ensure};
use sha2::{Digest, Sha256};
use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::fs;
use std::path::Path;
use std::process::Command;

const PACKAGE: &str = "wasm-bindgen-cli";
const PROGRAMS: [&str; 2] = ["wasm-bindgen", "wasm-bindgen-test-runner"];
const RELEASES: &str = "https://github.com/wasm-bindgen/wasm-bindgen/releases/download";

/// The version of [`ARCHIVES`]. The release publishes the checksum of each archive in a `.sha256sum` file.
const PREBUILT_VERSION: &str = "0.2.130";
const ARCHIVES: [Archive; 5] = [
    Archive {
        os: "linux",
        arch: "x86_64",
        target: "x86_64-unknown-linux-musl",
        sha256: "9687f3bb551b9f66f37ed32a40d7913a00f7962db653054e56857bc306c3227f",
    },
    Archive {
        os: "linux",
        arch: "aarch64",
        target: "aarch64-unknown-linux-musl",
        sha256: "99ffc93ce80081b91632e2b539b782821a8f3439ab0fddc645287462b2f55d3d",
    },
    Archive {
        os: "macos",
        arch: "x86_64",
        target: "x86_64-apple-darwin",
        sha256: "eb209c115b7cb95832423c1aa3f4d06d6c53f63ef74fc4b6fb79ef0b2eea5f10",
    },
    Archive {
        os: "macos",
        arch: "aarch64",
        target: "aarch64-apple-darwin",
        sha256: "b90ddb9357f584b1af897d58ad77e4cce2b48fc17e2a967bc249a87f72809444",
    },
    Archive {
        os: "windows",
        arch: "x86_64",
        target: "x86_64-pc-windows-msvc",
        sha256: "844d23f1b56097549b936dd2e0d561fadebc1e8c9e985d5068b6b919654104ad",
    },
];

/// Optimises the crates that read and write WebAssembly, because every build passes a very large program through them.
const OPTIMISATIONS: &[&str] =
    &["--config=profile.release.package.walrus.opt-level=1", "--config=profile.release.package.wasmparser.opt-level=1"];

/// The prebuilt programs for one platform.
struct Archive {
    os: &'static str,
    arch: &'static str,
    target: &'static str,
    sha256: &'static str,
}

/// Returns the version of wasm-bindgen in the lock file, which the command-line tool must match exactly.
pub(super) fn version() -> String {
    let lock = fs::read_to_string(project::root().join("Cargo.lock")).unwrap_or_default();
    let mut lines = lock.lines().skip_while(|line| *line != "name = \"wasm-bindgen\"");
    let version = lines.nth(1).and_then(|line| line.strip_prefix("version = \""));
    version.and_then(|rest| rest.strip_suffix('"')).unwrap_or("(not in Cargo.lock)").to_owned()
}

pub(super) fn is_installed() -> bool {
    has_version("wasm-bindgen", &version()) && PROGRAMS.iter().all(|program| find(program).is_some())
}

/// Returns the command that compiles and installs the programs. It omits TLS, which is the slowest part to build: the
/// test runner only connects to local browsers.
pub(super) fn from_source() -> Command {
    crates::from_source(PACKAGE, &version(), &[&["--no-default-features"], OPTIMISATIONS].concat())
}

/// Tries the official release first, and then the source with its locked dependencies. The last attempt resolves the
/// dependencies afresh, because a registry mirror may lack a locked version.
pub(super) fn install() -> Result<()> {
    let Err(error) = install_prebuilt() else { return Ok(()) };
    println!("The prebuilt wasm-bindgen is unavailable ({error:#}). Compiling it, which takes a few minutes …");
    let Err(error) = run(&mut from_source()) else { return Ok(()) };
    println!("{error:#}. Trying it without its lock file …");
    install_unlocked()
}

/// `cargo install` always obeys a package's lock file, so this installs a package that only calls the library.
fn install_unlocked() -> Result<()> {
    let package = crates::build_folder().join("unlocked");
    fs::create_dir_all(package.join("src/bin"))?;
    let version = version();
    let manifest = format!(
        "[workspace]\n[package]\nname = '{PACKAGE}'\nversion = '{version}'\nedition = '2024'\n\
         [dependencies]\ncli = {{ package = '{PACKAGE}', version = '={version}', default-features = false }}\n"
    );
    fs::write(package.join("Cargo.toml"), manifest)?;
    for program in PROGRAMS {
        let call = format!("cli::{}::run_cli_with_args(std::env::args_os())", program.replace('-', "_"));
        let main = format!("fn main() -> Result<(), impl std::fmt::Debug> {{ {call} }}\n");
        fs::write(package.join(format!("src/bin/{program}.rs")), main)?;
    }
    run(crates::install_command(OPTIMISATIONS).arg("--force").arg("--path").arg(package))
}

fn install_prebuilt() -> Result<()> {
    let archive = ARCHIVES.iter().find(|archive| archive.os == OS && archive.arch == ARCH);
    let archive = archive.with_context(|| format!("there is none for {OS} on {ARCH}"))?;
    let url = format!("{RELEASES}/{PREBUILT_VERSION}/wasm-bindgen-{PREBUILT_VERSION}-{}.tar.gz", archive.target);
    let unpacked = crates::build_folder().join("wasm-bindgen");
    download_and_unpack(&url, archive.sha256, &unpacked)?;
    let folder = project::tools().join("bin");
    fs::create_dir_all(&folder)?;
    // Install the programs only if they run here, because `cargo install` would not overwrite them.
    let printed = project::output(Command::new(unpacked.join("wasm-bindgen")).arg("--version"));
    ensure!(printed.is_some_and(|printed| printed.contains(&version())), "it does not run here as {}", version());
    for program in PROGRAMS.map(|program| format!("{program}{EXE_SUFFIX}")) {
        fs::copy(unpacked.join(&program), folder.join(&program)).with_context(|| program.clone())?;
    }
    Ok(())
}

/// Downloads a `.tar.gz` file, verifies its checksum, and unpacks the contents of its top folder into `folder`.
fn download_and_unpack(url: &str, sha256: &str, folder: &Path) -> Result<()> {
    const FILE: &str = "download.tar.gz";
    fs::create_dir_all(folder).with_context(|| folder.display().to_string())?;
    let mut curl = command("curl");
    curl.args(["--fail", "--silent", "--show-error", "--location", "--connect-timeout", "15", "--max-time", "180"]);
    run(curl.args(["--output", FILE, url]).current_dir(folder))?;
    let digest = Sha256::digest(fs::read(folder.join(FILE))?);
    let actual: String = digest.iter().map(|byte| format!("{byte:02x}")).collect();
    ensure!(actual == sha256, "the checksum of {url} is {actual}, but should be {sha256}");
    run(command("tar").args(["--strip-components=1", "-xzf", FILE]).current_dir(folder))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_checksums_are_those_of_the_locked_version() {
        assert_eq!(PREBUILT_VERSION, version(), "copy the checksums of the new release into ARCHIVES");
    }

    #[test]
    #[cfg(target_os = "linux")]
    fn an_archive_is_unpacked_only_if_its_checksum_matches() {
        let folder = std::env::temp_dir().join(format!("xtask-download-{}", std::process::id()));
        fs::create_dir_all(folder.join("release")).unwrap();
        fs::write(folder.join("release/program"), "contents").unwrap();
        run(command("tar").args(["-czf", "release.tar.gz", "release"]).current_dir(&folder)).unwrap();
        let sum = project::output(command("sha256sum").arg("release.tar.gz").current_dir(&folder)).unwrap();
        let url = format!("file://{}/release.tar.gz", folder.display());
        let unpacked = folder.join("unpacked");

        let error = download_and_unpack(&url, ARCHIVES[0].sha256, &unpacked).unwrap_err();
        assert!(error.to_string().contains("checksum"), "{error}");
        assert!(!unpacked.join("program").exists());

        download_and_unpack(&url, &sum[..64], &unpacked).unwrap();
        assert_eq!(fs::read_to_string(unpacked.join("program")).unwrap(), "contents");
        fs::remove_dir_all(&folder).unwrap();
    }
}
