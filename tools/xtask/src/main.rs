//! The project's build and test tasks: `cargo xtask <task>`. Each task installs the tools that it needs.
//!
//! * [`project`]: project paths, and helpers for running commands;
//! * [`tools`]: detects and installs external tools;
//! * [`browser`]: finds the browser for the tests;
//! * [`cli`]: builds and runs the command line;
//! * [`lints`]: runs rustfmt, clippy and rustdoc;
//! * [`page`]: builds the web app, which is called the page;
//! * [`download`]: builds the release downloads;
//! * [`packages`]: checks that the crates can be packaged and installed;
//! * [`guide`]: follows the guide to adding a protocol;
//! * [`usual_commands`]: checks that plain Cargo, Trunk and wasm-pack commands work in a fresh clone;
//! * [`stages`]: defines and runs the test stages;
//! * [`totals`]: counts the tests that the stages run.
#![allow(clippy::disallowed_types, reason = "tasks run on the real clock; the ban is for the engine")]

mod browser;
mod cli;
mod download;
mod guide;
mod lints;
mod packages;
mod page;
mod project;
mod stages;
mod tools;
mod totals;
mod usual_commands;

use anyhow::{Context, Result, bail};
use page::Build;
use project::{node_script, run};
use std::net::TcpListener;
use std::process::{ExitCode, Stdio};
use tools::Tool;

const HELP: &str = "\
Usage: cargo xtask <task>

  serve [--port 8080] [--watch] [--release]
                  build the page quickly and serve it at http://127.0.0.1:8080/; --release builds the
                  small page that `build` makes
  build [--no-opt]
                  build the release page into dist/, ready for any static host; --no-opt builds the
                  quick page, which is several times as large
  package [--no-build] [--address URL]
                  pack the release page, or the one in dist/, into target/download/: the site as an
                  archive, as one HTML file whose links lead to URL, and as an npm package
  test            run the stages for each commit: native, format, tour and browser
  test all        run all other stages that guard a change: javascript, clippy, clippy-wasm, doc, page,
                  workbench and end-to-end
  test slow       run the weekly stages usual-commands, packages, guide, other-browsers,
                  site-generators, full-counts, fresh-seeds, ignored, mutants and deny
  test release    run the stages that check the page in dist/ before it is published: smoke and
                  start-up-profile
  test STAGE…     run the named stages
  consensus ARGUMENT…
                  run the command line, from the same build as the tests
  update [--slow] write every generated file again: recorded traces, search counts, tables in the
                  documents; --slow includes the table of large searches, which takes minutes
  bench           measure the engine beside its peers, and the page
  lighthouse [--no-build]
                  Lighthouse's scores of the release page, or of the one in dist/
  profile         record which functions a start of the page executes, so that they are loaded first
  pictures        take the pictures of the manual, and record the film of the README
  deny            check licences and advisories of all dependencies
  tools           install everything that `test` and `test all` need

Missing tools are installed into .tools/ (or $PLAYGROUND_TOOLS); what is already there in the
right version is used. $PLAYGROUND_BROWSER names the Chromium or Chrome for the tests.
RANDOM_TESTS=full makes the random tests try all their cases.";

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match dispatch(&arguments) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("xtask: {error:#}");
            ExitCode::FAILURE
        }
    }
}

fn dispatch(arguments: &[String]) -> Result<()> {
    let Some((task, rest)) = arguments.split_first() else {
        println!("{HELP}");
        bail!("which task?");
    };
    match task.as_str() {
        "serve" => serve(rest),
        "build" => build(rest),
        "package" => package(rest),
        "test" => stages::test(rest),
        "consensus" => cli::run(rest),
        "update" => update(rest),
        "bench" => expect_no_arguments(rest).and_then(|()| bench()),
        "lighthouse" => lighthouse(rest),
        "pictures" => expect_no_arguments(rest).and_then(|()| pictures()),
        "profile" => expect_no_arguments(rest).and_then(|()| profile()),
        "deny" => expect_no_arguments(rest).and_then(|()| stages::test(&["deny".into()])),
        "tools" => expect_no_arguments(rest).and_then(|()| tools::ensure(Tool::ALL)),
        "help" | "--help" | "-h" => {
            println!("{HELP}");
            Ok(())
        }
        unknown => {
            println!("{HELP}");
            bail!("there is no task `{unknown}`")
        }
    }
}

fn serve(arguments: &[String]) -> Result<()> {
    let mut port = 8080;
    let mut build = Build::Quick;
    let mut watch = false;
    let mut rest = arguments.iter();
    while let Some(argument) = rest.next() {
        let (flag, inline_value) = match argument.split_once('=') {
            Some((flag, value)) => (flag, Some(value)),
            None => (argument.as_str(), None),
        };
        match (flag, inline_value) {
            ("--port", value) => {
                let value = value.or_else(|| rest.next().map(String::as_str));
                port =
                    value.and_then(|digits| digits.parse().ok()).context("--port expects a number from 0 to 65535")?;
            }
            ("--no-opt", None) => build = Build::Quick,
            ("--release", None) => build = Build::Release,
            ("--watch", None) => watch = true,
            _ => {
                bail!("serve knows --port, --watch and --release, not `{argument}`");
            }
        }
    }
    // Report a port that is in use before the build, which takes minutes.
    drop(
        TcpListener::bind(("127.0.0.1", port))
            .with_context(|| format!("port {port} cannot be opened: choose another one with --port"))?,
    );
    page::build(build)?;
    if watch {
        std::thread::spawn(move || page::rebuild_on_change(build));
    }
    let mut server = project::node_script(&project::root().join("tools/bundler/serve.mjs"));
    // The server ends when this pipe closes, so it cannot outlive this process.
    let mut server = server.arg(project::dist()).arg(port.to_string()).stdin(Stdio::piped()).spawn()?;
    let _pipe = server.stdin.take();
    bail!("the server ended with {}", server.wait()?)
}

fn build(arguments: &[String]) -> Result<()> {
    match arguments {
        [] => page::build(Build::Release),
        [flag] if flag == "--no-opt" => page::build(Build::Quick),
        _ => bail!("build knows --no-opt and nothing else"),
    }
}

fn package(arguments: &[String]) -> Result<()> {
    let mut rebuild = true;
    let mut address = None;
    let mut rest = arguments.iter().map(String::as_str);
    while let Some(argument) = rest.next() {
        match argument {
            "--no-build" => rebuild = false,
            "--address" => address = Some(rest.next().context("--address expects the address of your site")?),
            _ => bail!("package knows --no-build and --address, not `{argument}`"),
        }
    }
    tools::ensure(&[Tool::Node, Tool::NpmPackages])?;
    if rebuild {
        page::build(Build::Release)?;
    }
    download::package(address)
}

/// Runs the tests that write the generated files: see `tests/support/src/generated.rs`.
fn update(arguments: &[String]) -> Result<()> {
    let extra_flags: &[&str] = match arguments {
        [] => &[],
        [flag] if flag == "--slow" => &["--include-ignored"],
        _ => bail!("update knows --slow and nothing else"),
    };
    let tests = ["test", "--workspace", "--tests", "--no-fail-fast", "--", "is_up_to_date"];
    run(project::cargo(&tests).args(extra_flags).env("PLAYGROUND_UPDATE", "1"))?;
    println!("\nAll generated files are up to date. `git diff` shows what has changed.");
    Ok(())
}

/// Records which functions the page calls at start-up, and rebuilds the page so that those load first.
fn profile() -> Result<()> {
    tools::ensure(Tool::FOR_END_TO_END)?;
    page::build(Build::Release)?;
    // Before it is bundled, the program still has its function names.
    let program = page::build_program(Build::Release, &project::target().join("named-program"))?;
    run(browser::script(&project::end_to_end().join("profile/record.mjs")).arg(program))?;
    page::build(Build::Release)
}

fn bench() -> Result<()> {
    run(project::cargo(&["run", "--release"]).current_dir(project::root().join("tools/peers")))?;
    run(&mut project::cargo(&["bench", "--package=consensus-engine", "--bench", "engine"]))?;
    run(&mut project::cargo(&["build", "--release", "--package=consensus-cli"]))?;
    tools::ensure(Tool::FOR_END_TO_END)?;
    page::build(Build::Release)?;
    run_browser_script("bench.mjs")?;
    run_browser_script("features/index.mjs")?;
    run_browser_script("startup.mjs")?;
    run(&mut node_script(&project::root().join("tests/workbench/bench.mjs")))?;
    run_browser_script("edit-to-run.mjs")?;
    if cfg!(target_os = "linux") {
        run_browser_script("chapter.mjs")?;
    }
    run_browser_script("throughput.mjs")
}

fn lighthouse(arguments: &[String]) -> Result<()> {
    let rebuild = match arguments {
        [] => true,
        [flag] if flag == "--no-build" => false,
        _ => bail!("lighthouse knows --no-build and nothing else"),
    };
    tools::ensure(&[Tool::Node, Tool::Browser, Tool::EndToEnd, Tool::Lighthouse])?;
    if rebuild {
        page::build(Build::Release)?;
    }
    run_browser_script("lighthouse.mjs")
}

fn pictures() -> Result<()> {
    tools::ensure(Tool::FOR_END_TO_END)?;
    page::build(Build::Release)?;
    run_browser_script("pictures.mjs")?;
    run_browser_script("film.mjs")
}

/// Runs a script in `tests/e2e` that drives the browser.
fn run_browser_script(name: &str) -> Result<()> {
    run(&mut browser::script(&project::end_to_end().join(name)))
}

fn expect_no_arguments(arguments: &[String]) -> Result<()> {
    match arguments {
        [] => Ok(()),
        [first, ..] => bail!("this task takes no arguments, not `{first}`"),
    }
}
