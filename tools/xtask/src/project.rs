//! The project's paths, and helpers that find and run external programs.

use anyhow::{Context, Result, ensure};
use std::env;
use std::ffi::{OsStr, OsString};
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Stdio};

/// Returns the project's root folder. It is looked up at run time, because a shared target folder may hold an xtask
/// binary that another clone has built.
pub(crate) fn root() -> PathBuf {
    let manifest = env::var_os("CARGO_MANIFEST_DIR").unwrap_or(env!("CARGO_MANIFEST_DIR").into());
    Path::new(&manifest).ancestors().nth(2).expect("xtask is in tools/xtask").to_path_buf()
}

/// Returns the folder in which tools are installed. Several clones may share it.
pub(crate) fn tools() -> PathBuf {
    match env::var_os("PLAYGROUND_TOOLS") {
        Some(folder) => root().join(folder),
        None => root().join(".tools"),
    }
}

/// Returns Cargo's target folder, which is two levels above this executable.
pub(crate) fn target() -> PathBuf {
    let program = env::current_exe().expect("the system knows where xtask is");
    program.ancestors().nth(2).expect("Cargo has built xtask").to_path_buf()
}

/// Returns the folder of the built site.
pub(crate) fn dist() -> PathBuf {
    root().join("dist")
}

/// Returns the folder of the end-to-end tests.
pub(crate) fn end_to_end() -> PathBuf {
    root().join("tests/e2e")
}

/// Returns the folder of the tests that embed the playground in MkDocs and VitePress sites.
pub(crate) fn site_generators() -> PathBuf {
    end_to_end().join("site-generators")
}

/// Returns the Python interpreter of the virtual environment in the tools folder.
pub(crate) fn python() -> PathBuf {
    tools().join(if cfg!(windows) { "python/Scripts/python.exe" } else { "python/bin/python" })
}

/// Returns `PATH` with the project's tool folders prepended.
pub(crate) fn search_path() -> OsString {
    let tool_folders = [tools().join("bin"), tools().join("npm/node_modules/.bin")];
    let inherited = env::var_os("PATH").unwrap_or_default();
    env::join_paths(tool_folders.into_iter().chain(env::split_paths(&inherited)))
        .expect("no folder of the search path contains its separator")
}

/// The extensions of executables on Windows, where npm installs `x.cmd` next to a shell script `x` that cannot run.
const WINDOWS_EXTENSIONS: &[&str] = &[".exe", ".cmd", ".bat"];
const EXTENSIONS: &[&str] = if cfg!(windows) { WINDOWS_EXTENSIONS } else { &[""] };

/// Returns the first program with this name on the [`search_path`].
pub(crate) fn find(program: &str) -> Option<PathBuf> {
    find_in(&search_path(), program, EXTENSIONS)
}

/// Returns the first program of this name that is not one of our own tools.
pub(crate) fn find_in_system(program: &str) -> Option<PathBuf> {
    find_in(&env::var_os("PATH")?, program, EXTENSIONS)
}

fn find_in(search_path: &OsStr, program: &str, extensions: &[&str]) -> Option<PathBuf> {
    let candidates =
        |folder: PathBuf| extensions.iter().map(move |extension| folder.join(format!("{program}{extension}")));
    env::split_paths(search_path).flat_map(candidates).find(|file| file.is_file())
}

/// Returns a command that runs in the project's root, with the [`search_path`] and without standard input.
pub(crate) fn command(program: &str) -> Command {
    let mut command = Command::new(find(program).unwrap_or(program.into()));
    command.current_dir(root()).env("PATH", search_path()).stdin(Stdio::null());
    command
}

/// Returns a command for the same Cargo that started this program.
pub(crate) fn cargo(arguments: &[&str]) -> Command {
    let cargo = env::var("CARGO").unwrap_or("cargo".into());
    let mut command = command(&cargo);
    command.args(arguments);
    command
}

/// Returns a command that runs `script` with Node.
pub(crate) fn node_script(script: &Path) -> Command {
    let mut command = command("node");
    command.arg(script);
    command
}

/// Runs a command to completion. If it fails, the error includes the command line.
pub(crate) fn run(command: &mut Command) -> Result<()> {
    let status = command.status().with_context(|| format!("`{}` could not be started", describe(command)))?;
    check_status(command, status)
}

/// Fails unless `command` has ended successfully.
pub(crate) fn check_status(command: &Command, status: ExitStatus) -> Result<()> {
    ensure!(status.success(), "`{}` ended with {status}", describe(command));
    Ok(())
}

/// Runs a command and returns its trimmed standard output, or `None` if it fails.
pub(crate) fn output(command: &mut Command) -> Option<String> {
    let output = command.stderr(Stdio::null()).output().ok()?;
    let text = String::from_utf8_lossy(&output.stdout).trim().to_owned();
    output.status.success().then_some(text)
}

/// Formats a command line for messages.
pub(crate) fn describe(command: &Command) -> String {
    let program = Path::new(command.get_program());
    let name = program.file_name().unwrap_or(program.as_os_str());
    std::iter::once(name)
        .chain(command.get_args())
        .map(|argument| argument.to_string_lossy())
        .collect::<Vec<_>>()
        .join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn on_windows_a_program_is_found_by_its_ending() {
        let folder = env::temp_dir().join(format!("xtask-find-{}", std::process::id()));
        std::fs::create_dir_all(&folder).unwrap();
        for file in ["npm", "npm.cmd", "node.exe"] {
            std::fs::write(folder.join(file), "").unwrap();
        }
        let found = ["npm", "node", "trunk"].map(|program| find_in(folder.as_os_str(), program, WINDOWS_EXTENSIONS));
        std::fs::remove_dir_all(&folder).unwrap();
        assert_eq!(found, [Some(folder.join("npm.cmd")), Some(folder.join("node.exe")), None]);
    }
}
