//! Tests how xtask handles other versions of Rust and Node. Each test runs it in a minimal temporary project.
#![cfg(target_os = "linux")]

use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use std::{env, fs};

struct TempProject(PathBuf);

impl TempProject {
    /// Creates a project with this `rust-version`, whose documentation has a broken link.
    fn new(name: &str, rust_version: &str) -> TempProject {
        let folder = env::temp_dir().join(format!("xtask-{name}-{}", std::process::id()));
        fs::create_dir_all(folder.join("src")).unwrap();
        let manifest = format!("[package]\nname = \"tiny\"\nedition = \"2024\"\nrust-version = \"{rust_version}\"\n");
        fs::write(folder.join("Cargo.toml"), manifest).unwrap();
        let lock = "version = 4\n\n[[package]]\nname = \"tiny\"\nversion = \"0.0.0\"\n";
        fs::write(folder.join("Cargo.lock"), lock).unwrap();
        fs::write(folder.join("src/lib.rs"), "//! See [`Missing`].\n").unwrap();
        fs::write(folder.join("package-lock.json"), "{}").unwrap();
        TempProject(folder)
    }

    /// Returns the command that runs `xtask test <name>` in this project.
    fn stage_command(&self, name: &str) -> Command {
        let mut xtask = Command::new(env!("CARGO_BIN_EXE_xtask"));
        xtask.args(["test", name]).env("CARGO_MANIFEST_DIR", self.0.join("tools/xtask"));
        xtask.env("CARGO_TARGET_DIR", self.0.join("target")).env_remove("PLAYGROUND_TOOLS");
        xtask
    }

    /// Runs the `javascript` stage with mocks of Debian 12's outdated Node and npm.
    fn javascript_on_debian(&self) -> Output {
        let debian = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/debian");
        self.stage_command("javascript").env("PATH", format!("{}:/usr/bin:/bin", debian.display())).output().unwrap()
    }
}

impl Drop for TempProject {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

fn errors(output: &Output) -> String {
    String::from_utf8_lossy(&output.stderr).into_owned()
}

#[test]
fn a_lint_is_an_error_under_the_declared_rust_version() {
    let printed = String::from_utf8(Command::new("rustc").arg("--version").output().unwrap().stdout).unwrap();
    let version: Vec<&str> = printed.split([' ', '.']).skip(1).take(2).collect();
    let output = TempProject::new("named", &version.join(".")).stage_command("doc").output().unwrap();
    assert!(!output.status.success());
    assert!(errors(&output).contains("unresolved link"), "{}", errors(&output));
}

#[test]
fn a_lint_is_a_warning_under_a_newer_rust() {
    let output = TempProject::new("newer", "1.85").stage_command("doc").output().unwrap();
    assert!(output.status.success(), "{}", errors(&output));
    assert!(errors(&output).contains("unresolved link"), "{}", errors(&output));
}

#[test]
fn a_newer_node_gets_an_npm_of_its_own() {
    let project = TempProject::new("node", "1.85");
    let output = project.javascript_on_debian();
    assert!(output.status.success(), "{}", errors(&output));

    // If an interrupted installation has left Node without npm, the next run repairs it.
    let npm = project.0.join(".tools/npm/node_modules/.bin/npm");
    fs::remove_file(&npm).unwrap();
    let output = project.javascript_on_debian();
    assert!(output.status.success() && npm.exists(), "{}", errors(&output));
}
