//! Defines the stages of `cargo xtask test`. A stage is one named check, such as clippy or the native tests.
//!
//! `cargo xtask test` runs the suite [`SHORT`], and `cargo xtask test all` runs [`ALL`], the remaining stages that
//! every change must pass. [`SLOW`] runs once a week, and [`RELEASE`] before a release. Cheap stages generally come
//! first.

mod runner;

pub(crate) use runner::test;

use crate::page::{self, Build, PAGE_PACKAGE, WASM_TARGET};
use crate::project::{self, cargo, command, run};
use crate::tools::{self, Tool};
use crate::totals::Totals;
use crate::{browser, cli, guide, lints, packages, usual_commands};
use anyhow::{Context, Result, bail};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::SystemTime;

const NATIVE_TEST_ARGS: &[&str] = &["test", "--workspace", "--locked", "--no-fail-fast"];

struct Stage {
    name: &'static str,
    /// The approximate time without the preparation, in a fresh clone on two cores at 2 GHz, while the rest of the
    /// suite runs.
    minutes: u32,
    needs: &'static [Tool],
    preparation: Option<Preparation>,
    run: fn(&mut Totals) -> Result<()>,
}

impl Stage {
    const fn new(
        name: &'static str,
        minutes: u32,
        needs: &'static [Tool],
        run: fn(&mut Totals) -> Result<()>,
    ) -> Stage {
        Stage { name, minutes, needs, preparation: None, run }
    }

    const fn after(self, preparation: Preparation) -> Stage {
        Stage { preparation: Some(preparation), ..self }
    }
}

/// A step that holds Cargo's lock on the build folder for long. It runs before all stages, while the tools are
/// installed, so it must not need any.
struct Preparation {
    label: &'static str,
    minutes: u32,
    run: fn() -> Result<()>,
}

/// A group of stages that can be selected together.
struct Suite {
    /// Two sequences that run in parallel, because a compiler often keeps only one core busy.
    parallel: [&'static [Stage]; 2],
    /// The stages that run when both sequences have finished.
    afterwards: &'static [Stage],
}

const SHORT: Suite = Suite {
    parallel: [
        &[Stage::new("native", 10, &[], |totals| totals.run(&mut cargo(NATIVE_TEST_ARGS))).after(Preparation {
            label: "compile",
            minutes: 9,
            run: || run(cargo(NATIVE_TEST_ARGS).arg("--no-run")),
        })],
        &[
            // While this stage runs, Cargo starts the native tests and releases its lock, which compiling the page needs.
            Stage::new("format", 1, &[Tool::RustComponents], |_| lints::format()),
            Stage::new(
                "tour",
                2,
                &[Tool::WasmTarget, Tool::Node, Tool::WasmBindgen, Tool::NpmPackages, Tool::Browser, Tool::EndToEnd],
                |totals| totals.run(&mut browser::tour(&page::build_site(Build::Quick)?)),
            ),
            Stage::new("browser", 2, &[Tool::WasmTarget, Tool::WasmBindgen, Tool::Browser], in_browser),
        ],
    ],
    afterwards: &[],
};

const ALL: Suite = Suite {
    parallel: [
        &[
            Stage::new("javascript", 1, &[Tool::Node, Tool::NpmPackages], |_| javascript()),
            Stage::new("clippy", 5, &[Tool::RustComponents], |_| lints::clippy(&["--workspace", "--all-targets"])),
            Stage::new("clippy-wasm", 3, &[Tool::RustComponents, Tool::WasmTarget], |_| {
                lints::clippy(&[PAGE_PACKAGE, WASM_TARGET, "--lib", "--bins", "--tests", "--no-deps"])
            }),
            Stage::new("doc", 2, &[], |_| lints::documentation()),
        ],
        &[
            Stage::new("page", 14, Tool::FOR_PAGE, |_| page::build(Build::Release)),
            Stage::new("workbench", 3, &[Tool::Node, Tool::NpmPackages], workbench),
        ],
    ],
    afterwards: &[Stage::new(
        "end-to-end",
        22,
        &[Tool::Node, Tool::NpmPackages, Tool::Browser, Tool::EndToEnd, Tool::Mdbook],
        end_to_end,
    )],
};

/// The stages that are too slow to run for every change, or whose result can change while the code does not.
const SLOW: Suite = Suite {
    parallel: [&[], &[]],
    afterwards: &[
        Stage::new("usual-commands", 45, usual_commands::NEEDS, |_| usual_commands::check()),
        Stage::new("packages", 6, &[], |_| packages::check()),
        Stage::new("guide", 30, &[], |_| guide::check()),
        Stage::new(
            "other-browsers",
            15,
            &[Tool::Node, Tool::EndToEnd, Tool::Firefox, Tool::Geckodriver, Tool::WebKit],
            other_browsers,
        ),
        Stage::new(
            "site-generators",
            5,
            &[Tool::Node, Tool::Browser, Tool::EndToEnd, Tool::Mkdocs, Tool::VitePress],
            site_generators,
        ),
        Stage::new("full-counts", 40, Tool::FOR_END_TO_END, full_counts),
        Stage::new("fresh-seeds", 90, &[], fresh_seeds),
        // Use one thread, because some of these tests need gigabytes of memory.
        Stage::new("ignored", 120, &[], |totals| {
            totals.run(with_full_counts().args(["--release", "--", "--ignored", "--test-threads=1"]))
        }),
        Stage::new("mutants", 120, Tool::FOR_PAGE, |_| mutants()),
        Stage::new("deny", 1, &[Tool::CargoDeny], |_| deny()),
    ],
};

/// The stages that check a release build before it is published.
const RELEASE: Suite = Suite {
    parallel: [&[], &[]],
    afterwards: &[
        Stage::new("smoke", 1, &[Tool::Node, Tool::NpmPackages, Tool::Browser, Tool::EndToEnd], smoke),
        Stage::new(
            "start-up-profile",
            3,
            &[Tool::Node, Tool::NpmPackages, Tool::Browser, Tool::EndToEnd],
            start_up_profile,
        ),
    ],
};

/// Returns the command that runs the native tests with all their random cases and their largest inputs. See
/// `tests/support/src/effort.rs`.
fn with_full_counts() -> Command {
    let mut tests = cargo(NATIVE_TEST_ARGS);
    tests.arg("--tests").env("RANDOM_TESTS", "full");
    tests
}

/// Returns the files of Node tests in a folder, in alphabetical order.
fn test_files(folder: &Path) -> Result<Vec<PathBuf>> {
    let entries = std::fs::read_dir(folder).with_context(|| folder.display().to_string())?;
    let paths = entries.flatten().map(|entry| entry.path());
    let mut tests: Vec<PathBuf> = paths.filter(|path| path.to_string_lossy().ends_with(".test.mjs")).collect();
    tests.sort();
    Ok(tests)
}

/// Runs ESLint and `tsc`. Both skip the older files that their configurations list.
fn javascript() -> Result<()> {
    run(command("node").args(["node_modules/eslint/bin/eslint.js", "--max-warnings=0"]))?;
    run(command("node").arg("node_modules/typescript/bin/tsc"))?;
    run(command("node").args(["node_modules/typescript/bin/tsc", "--project", "tests/workbench"]))?;
    run(command("node").args(["node_modules/typescript/bin/tsc", "--project", "tools/bundler"]))
}

/// Tests the workbench, which runs protocols that users write in JavaScript. Needs the built site.
fn workbench(totals: &mut Totals) -> Result<()> {
    totals
        .run(command("node").args(["--test", "--test-reporter=spec", "--test-concurrency=2"]).args(workbench_tests()?))
}

fn workbench_tests() -> Result<Vec<PathBuf>> {
    test_files(&project::root().join("tests/workbench"))
}

/// Runs the native tests with a new random seed, and fuzzes each file parser with a million inputs.
fn fresh_seeds(totals: &mut Totals) -> Result<()> {
    let seed = std::env::var("SEED").unwrap_or_else(|_| {
        SystemTime::now().duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default().as_secs().to_string()
    });
    println!("To draw the same cases again: SEED={seed} cargo xtask test fresh-seeds");
    totals.run(with_full_counts().env("PROPTEST_RNG_SEED", &seed).env("FUZZ_SEED", &seed).env("FUZZ_INPUTS", "1000000"))
}

/// Grades every mutant of the reference solutions. One that passes must be listed as harmless.
fn mutants() -> Result<()> {
    page::build(Build::Release)?;
    run(command("node").arg("tests/workbench/mutation/run.mjs"))
}

/// Checks the licences and security advisories of all dependencies.
fn deny() -> Result<()> {
    // The advisories come last: their database is fetched, and the other checks also work without it.
    run(&mut cargo(&["deny", "--workspace", "--locked", "check", "licenses", "bans", "sources"]))?;
    run(&mut cargo(&["deny", "--workspace", "--locked", "check", "advisories"]))
}

/// Tests the UI components and the engine in a real browser.
fn in_browser(totals: &mut Totals) -> Result<()> {
    browser::check_driver()?;
    let driver = browser::driver();
    let mut tests = match &driver {
        // This is what wasm-pack would run. Compiling wasm-pack takes longer than the tests.
        Some(driver) => {
            let mut tests = cargo(&["test", "--locked", WASM_TARGET]);
            tests.env("CHROMEDRIVER", driver).env("WASM_BINDGEN_TEST_ONLY_WEB", "1");
            tests
        }
        None => {
            tools::ensure(&[Tool::WasmPack])?;
            let mut tests = command("wasm-pack");
            tests.args(["test", "--headless", "--chrome", "."]);
            tests
        }
    };
    browser::configure_driver(&mut tests)?;
    // wasm-pack names the test runner by its path, which Cargo splits at spaces. The runner is also on the search path.
    let runner = "--config=target.wasm32-unknown-unknown.runner='wasm-bindgen-test-runner'";
    // The other packages have no tests for the browser, so compiling their test targets would be wasted. The
    // profile is that of the served page, whose libraries are already built.
    let outcome = totals.run(tests.args([PAGE_PACKAGE, "--test=page", "--profile=dev", runner]));
    match outcome {
        Err(failure) if driver.is_none() => bail!(
            "{failure:#}. No chromedriver is installed, so wasm-pack has to download one. If that failed, {}",
            browser::DRIVER_ADVICE
        ),
        _ => outcome,
    }
}

fn build_page_if_missing() -> Result<()> {
    if project::dist().join("index.html").is_file() { Ok(()) } else { page::build(Build::Release) }
}

/// Runs the tour on the page in `dist/`.
fn smoke(totals: &mut Totals) -> Result<()> {
    build_page_if_missing()?;
    totals.run(&mut browser::tour(&project::dist()))
}

/// Checks that the start-up profile is fresh, so that the page in `dist/` starts without waiting for its later parts.
fn start_up_profile(totals: &mut Totals) -> Result<()> {
    build_page_if_missing()?;
    totals.run(&mut browser::tests(&test_files(&project::end_to_end().join("profile"))?))
}

/// Tests the page in `dist/` when embedded in MkDocs and VitePress sites.
fn site_generators(totals: &mut Totals) -> Result<()> {
    build_page_if_missing()?;
    totals.run(browser::tests(&test_files(&project::site_generators())?).env("PYTHON", project::python()))
}

/// Tests the page in `dist/` in Firefox and WebKit.
fn other_browsers(totals: &mut Totals) -> Result<()> {
    build_page_if_missing()?;
    let mut node = command("node");
    let firefox = tools::firefox().unwrap_or_default();
    browser::share_temporary_folder(node.env("FIREFOX", &firefox), &firefox, "firefox");
    node.args(["--test", "--test-reporter=spec", "--test-timeout=1800000"]);
    totals.run(node.args(test_files(&project::end_to_end().join("other-browsers"))?))
}

/// Runs the native tests with their full counts, and the JavaScript tests that otherwise try only a sample.
fn full_counts(totals: &mut Totals) -> Result<()> {
    totals.run(&mut with_full_counts())?;
    build_page_if_missing()?;
    let mut tests = [test_files(&project::end_to_end())?, workbench_tests()?].concat();
    tests.retain(|file| std::fs::read_to_string(file).is_ok_and(|source| source.contains("/effort.mjs")));
    totals.run(end_to_end_command(&tests)?.env("RANDOM_TESTS", "full"))
}

/// Runs the end-to-end tests, which drive the built page in a browser. The tour has its own stage.
fn end_to_end(totals: &mut Totals) -> Result<()> {
    let mut tests = test_files(&project::end_to_end())?;
    tests.retain(|file| !file.ends_with(browser::TOUR_FILE));
    totals.run(&mut end_to_end_command(&tests)?)
}

/// Builds the command line, which the end-to-end tests call, and returns the command that runs these files.
fn end_to_end_command(files: &[PathBuf]) -> Result<Command> {
    let mut tests = browser::tests(files);
    tests.env("CONSENSUS", cli::build()?);
    Ok(tests)
}
