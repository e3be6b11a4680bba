//! Defines and runs the stages of `cargo xtask test`. A stage is one named check, such as clippy or the native tests.
//!
//! `cargo xtask test` runs the suite [`SHORT`], and `cargo xtask test all` runs [`ALL`], the remaining stages that
//! every change must pass. [`SLOW`] runs once a week. Cheap stages generally come first.

use crate::browser;
use crate::lints;
use crate::packages;
use crate::page::{self, Build};
use crate::project::{self, cargo, command, run};
use crate::semver;
use crate::tools::{self, Tool};
use crate::usual_commands;
use anyhow::{Context, Result, bail};
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::time::{Duration, Instant, SystemTime};

const WASM_TARGET: &str = "--target=wasm32-unknown-unknown";
const PAGE_PACKAGE: &str = "--package=consensus-playground";
const NATIVE_TEST_ARGS: &[&str] = &["test", "--workspace", "--locked", "--no-fail-fast"];

struct Stage {
    name: &'static str,
    /// The approximate time that the stage takes alone, on two cores and in a fresh clone.
    duration: &'static str,
    needs: &'static [Tool],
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
        &[Stage { name: "native", duration: "10 minutes", needs: &[], run: || run(&mut cargo(NATIVE_TEST_ARGS)) }],
        &[
            Stage {
                name: "tour",
                duration: "5 minutes",
                needs: &[
                    Tool::WasmTarget,
                    Tool::Node,
                    Tool::WasmBindgen,
                    Tool::NpmPackages,
                    Tool::Browser,
                    Tool::EndToEnd,
                ],
                run: || browser::tour(&page::build_for_tests()?),
            },
            Stage {
                name: "browser",
                duration: "3 minutes",
                needs: &[Tool::WasmTarget, Tool::WasmBindgen, Tool::WasmPack, Tool::Browser],
                run: in_browser,
            },
        ],
    ],
    afterwards: &[],
};

const ALL: Suite = Suite {
    parallel: [
        &[
            Stage { name: "format", duration: "seconds", needs: &[Tool::RustComponents], run: lints::format },
            Stage { name: "javascript", duration: "seconds", needs: &[Tool::Node, Tool::NpmPackages], run: javascript },
            Stage {
                name: "clippy",
                duration: "1 minute",
                needs: &[Tool::RustComponents],
                run: || lints::clippy(&["--workspace", "--all-targets"]),
            },
            Stage {
                name: "clippy-wasm",
                duration: "1 minute",
                needs: &[Tool::RustComponents, Tool::WasmTarget],
                run: || lints::clippy(&[PAGE_PACKAGE, WASM_TARGET, "--lib", "--bins", "--tests", "--no-deps"]),
            },
            Stage { name: "doc", duration: "30 seconds", needs: &[], run: lints::documentation },
        ],
        &[
            Stage { name: "page", duration: "5 minutes", needs: Tool::FOR_PAGE, run: || page::build(Build::Release) },
            Stage { name: "workbench", duration: "3 minutes", needs: &[Tool::Node, Tool::NpmPackages], run: workbench },
        ],
    ],
    afterwards: &[Stage {
        name: "end-to-end",
        duration: "15 minutes",
        needs: &[Tool::Node, Tool::NpmPackages, Tool::Browser, Tool::EndToEnd, Tool::Mdbook],
        run: end_to_end,
    }],
};

/// The stages that are too slow to run for every change, or whose result can change while the code does not.
const SLOW: Suite = Suite {
    parallel: [&[], &[]],
    afterwards: &[
        Stage {
            name: "usual-commands",
            duration: "25 minutes",
            needs: usual_commands::NEEDS,
            run: usual_commands::check,
        },
        Stage { name: "packages", duration: "3 minutes", needs: &[], run: packages::check },
        Stage {
            name: "other-browsers",
            duration: "some minutes",
            needs: &[Tool::Node, Tool::EndToEnd, Tool::Firefox, Tool::Geckodriver, Tool::WebKit],
            run: other_browsers,
        },
        Stage {
            name: "site-generators",
            duration: "some minutes",
            needs: &[Tool::Node, Tool::Browser, Tool::EndToEnd, Tool::Mkdocs, Tool::VitePress],
            run: site_generators,
        },
        Stage { name: "fresh-seeds", duration: "10 minutes", needs: &[], run: fresh_seeds },
        Stage {
            name: "ignored",
            duration: "up to an hour",
            needs: &[],
            // Use one thread, because some of these tests need gigabytes of memory.
            run: || run(cargo(NATIVE_TEST_ARGS).args(["--release", "--tests", "--", "--ignored", "--test-threads=1"])),
        },
        Stage { name: "mutants", duration: "up to an hour", needs: Tool::FOR_PAGE, run: mutants },
        Stage {
            name: "semver",
            duration: "some minutes",
            needs: &[Tool::Node, Tool::SemverChecks],
            run: semver::check,
        },
        Stage { name: "deny", duration: "seconds", needs: &[Tool::CargoDeny], run: deny },
    ],
};

/// Runs the named stages and suites, or the short suite if `names` is empty. No stage starts after one has failed.
pub fn test(names: &[String]) -> Result<()> {
    validate_names(names)?;
    let is_named = |wanted: &str| names.iter().any(|name| name == wanted);
    let mut foreground = Vec::new();
    let mut background = Vec::new();
    let mut afterwards = Vec::new();
    for (suite, is_suite_selected) in [(SHORT, names.is_empty()), (ALL, is_named("all")), (SLOW, is_named("slow"))] {
        let is_selected = |stage: &&Stage| is_suite_selected || is_named(stage.name);
        foreground.extend(suite.parallel[0].iter().filter(is_selected));
        background.extend(suite.parallel[1].iter().filter(is_selected));
        afterwards.extend(suite.afterwards.iter().filter(is_selected));
    }
    let selected = foreground.iter().chain(&background).chain(&afterwards);
    let needed_tools: Vec<Tool> = selected.flat_map(|stage| stage.needs).copied().collect();
    tools::ensure(&needed_tools)?;

    let started = Instant::now();
    let outcomes = Mutex::new(Vec::new());
    std::thread::scope(|scope| {
        scope.spawn(|| run_in_order(&background, &outcomes));
        run_in_order(&foreground, &outcomes);
    });
    run_in_order(&afterwards, &outcomes);

    report_outcomes(outcomes.into_inner().expect("a stage does not panic"))?;
    println!("passed  together       {:>9}", format_seconds(started.elapsed()));
    Ok(())
}

/// Fails if one of `names` is neither a stage nor a suite.
fn validate_names(names: &[String]) -> Result<()> {
    let mut known = Vec::new();
    for suite in [SHORT, ALL, SLOW] {
        let stages = suite.parallel.into_iter().flatten().chain(suite.afterwards);
        known.extend(stages.map(|stage| stage.name));
    }
    known.extend(["all", "slow"]);
    if let Some(unknown) = names.iter().find(|name| !known.contains(&name.as_str())) {
        bail!("there is no stage `{unknown}`, only {}", known.join(", "));
    }
    Ok(())
}

/// Prints one line per stage, and returns the first failure.
fn report_outcomes(outcomes: Vec<Outcome>) -> Result<()> {
    println!();
    for Outcome { stage, time, result } in &outcomes {
        let status = if result.is_ok() { "passed" } else { "FAILED" };
        println!("{status}  {stage:<14} {:>9}", format_seconds(*time));
    }
    for Outcome { stage, result, .. } in outcomes {
        result.with_context(|| format!("stage `{stage}` failed"))?;
    }
    Ok(())
}

struct Outcome {
    stage: &'static str,
    time: Duration,
    result: Result<()>,
}

/// Runs stages in sequence and appends to `outcomes`. Stops once any stage has failed, including on another thread.
fn run_in_order(stages: &[&Stage], outcomes: &Mutex<Vec<Outcome>>) {
    let outcomes = || outcomes.lock().expect("a stage does not panic");
    for stage in stages {
        if outcomes().iter().any(|outcome| outcome.result.is_err()) {
            return;
        }
        println!("\n── {} (by itself on two cores: {}) ──", stage.name, stage.duration);
        let started = Instant::now();
        let result = (stage.run)();
        outcomes().push(Outcome { stage: stage.name, time: started.elapsed(), result });
    }
}

fn format_seconds(time: Duration) -> String {
    format!("{:.1} s", time.as_secs_f64())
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
fn workbench() -> Result<()> {
    let tests = test_files(&project::root().join("tests/workbench"))?;
    run(command("node").args(["--test", "--test-reporter=spec", "--test-concurrency=2"]).args(tests))
}

/// Runs the native tests with a new random seed, and fuzzes each file parser with a million inputs.
fn fresh_seeds() -> Result<()> {
    let seed = std::env::var("SEED").unwrap_or_else(|_| {
        SystemTime::now().duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default().as_secs().to_string()
    });
    println!("To draw the same cases again: SEED={seed} cargo xtask test fresh-seeds");
    run(cargo(NATIVE_TEST_ARGS)
        .arg("--tests")
        .env("PROPTEST_RNG_SEED", &seed)
        .env("FUZZ_SEED", &seed)
        .env("FUZZ_INPUTS", "1000000"))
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
fn in_browser() -> Result<()> {
    browser::check_driver()?;
    let mut wasm_pack = command("wasm-pack");
    browser::configure_driver(&mut wasm_pack)?;
    // wasm-pack names the test runner by its path, which Cargo splits at spaces. The runner is also on the search path.
    let runner = "--config=target.wasm32-unknown-unknown.runner='wasm-bindgen-test-runner'";
    let outcome = run(wasm_pack.args(["test", "--headless", "--chrome", ".", runner]));
    match outcome {
        Err(failure) if browser::driver().is_none() => bail!(
            "{failure:#}. No chromedriver is installed, so wasm-pack has to download one. If that failed, {}",
            browser::DRIVER_ADVICE
        ),
        _ => outcome,
    }
}

fn build_page_if_missing() -> Result<()> {
    if project::dist().join("index.html").is_file() { Ok(()) } else { page::build(Build::Release) }
}

/// Tests the page in `dist/` when embedded in MkDocs and VitePress sites.
fn site_generators() -> Result<()> {
    build_page_if_missing()?;
    run(browser::tests(&test_files(&project::site_generators())?).env("PYTHON", project::python()))
}

/// Tests the page in `dist/` in Firefox and WebKit.
fn other_browsers() -> Result<()> {
    build_page_if_missing()?;
    let mut node = command("node");
    let firefox = tools::firefox().unwrap_or_default();
    browser::share_temporary_folder(node.env("FIREFOX", &firefox), &firefox, "firefox");
    node.args(["--test", "--test-reporter=spec", "--test-timeout=1800000"]);
    run(node.args(test_files(&project::end_to_end().join("other-browsers"))?))
}

/// Runs the end-to-end tests, which drive the built page in a browser.
fn end_to_end() -> Result<()> {
    let mut tests = test_files(&project::end_to_end())?;
    // Start with the slowest file, which is last in alphabetical order.
    tests.reverse();
    // Including a test target enables the same features as the native tests do, so nothing is built twice.
    run(&mut cargo(&["build", "--workspace", "--locked", "--bin=consensus", "--test=cli"]))?;
    let program = project::target().join("debug").join(format!("consensus{}", std::env::consts::EXE_SUFFIX));
    run(browser::tests(&tests).env("HEADLESS", program))
}
