//! Everything that must pass before a change is good, cheapest first.
//!
//! `cargo xtask test` runs the stages of [`SHORT`], and `cargo xtask test all` the other ones that guard each change. Those in
//! [`SLOW`] run once a week.

use crate::browser;
use crate::lints;
use crate::packages;
use crate::page::{self, Build};
use crate::project::{self, Result, cargo, command, run};
use crate::semver;
use crate::tools::{self, Tool};
use crate::usual_commands;
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::time::{Duration, Instant, SystemTime};

const WASM: &str = "--target=wasm32-unknown-unknown";
const PAGE_PACKAGE: &str = "--package=consensus-playground";
const NATIVE: &[&str] = &["test", "--workspace", "--locked", "--no-fail-fast"];

struct Stage {
    name: &'static str,
    /// How long it takes by itself on two cores, in a fresh clone.
    takes: &'static str,
    needs: &'static [Tool],
    run: fn() -> Result<()>,
}

/// The stages that one word names.
struct Suite {
    /// Two rows that run beside each other, because a compiler often keeps only one core busy.
    beside: [&'static [Stage]; 2],
    last: &'static [Stage],
}

const SHORT: Suite = Suite {
    beside: [
        &[Stage { name: "native", takes: "11 minutes", needs: &[], run: || run(&mut cargo(NATIVE)) }],
        &[
            Stage {
                name: "tour",
                takes: "5 minutes",
                needs: &[
                    Tool::WasmTarget,
                    Tool::Node,
                    Tool::WasmBindgen,
                    Tool::NpmPackages,
                    Tool::Browser,
                    Tool::EndToEnd,
                ],
                run: || browser::tour(&page::for_tests()?),
            },
            Stage {
                name: "browser",
                takes: "3 minutes",
                needs: &[Tool::WasmTarget, Tool::WasmBindgen, Tool::WasmPack, Tool::Browser],
                run: in_browser,
            },
        ],
    ],
    last: &[],
};

const ALL: Suite = Suite {
    beside: [
        &[
            Stage { name: "format", takes: "seconds", needs: &[Tool::RustComponents], run: lints::format },
            Stage { name: "javascript", takes: "seconds", needs: &[Tool::Node, Tool::NpmPackages], run: javascript },
            Stage {
                name: "clippy",
                takes: "1 minute",
                needs: &[Tool::RustComponents],
                run: || lints::clippy(&["--workspace", "--all-targets"]),
            },
            Stage {
                name: "clippy-wasm",
                takes: "1 minute",
                needs: &[Tool::RustComponents, Tool::WasmTarget],
                run: || lints::clippy(&[PAGE_PACKAGE, WASM, "--lib", "--bins", "--tests", "--no-deps"]),
            },
            Stage { name: "doc", takes: "30 seconds", needs: &[], run: lints::documentation },
        ],
        &[
            Stage { name: "page", takes: "5 minutes", needs: Tool::FOR_PAGE, run: || page::build(Build::Release) },
            Stage { name: "workbench", takes: "3 minutes", needs: &[Tool::Node, Tool::NpmPackages], run: workbench },
        ],
    ],
    last: &[Stage {
        name: "end-to-end",
        takes: "15 minutes",
        needs: &[Tool::Node, Tool::NpmPackages, Tool::Browser, Tool::EndToEnd, Tool::Mdbook],
        run: end_to_end,
    }],
};

/// The stages that take too long for each change, or whose result changes without one. `slow` names all of them.
const SLOW: Suite = Suite {
    beside: [&[], &[]],
    last: &[
        Stage { name: "usual-commands", takes: "30 minutes", needs: usual_commands::NEEDS, run: usual_commands::check },
        Stage { name: "packages", takes: "10 minutes", needs: &[], run: packages::check },
        Stage {
            name: "other-browsers",
            takes: "some minutes",
            needs: &[Tool::Node, Tool::EndToEnd, Tool::Firefox, Tool::Geckodriver, Tool::WebKit],
            run: other_browsers,
        },
        Stage {
            name: "site-generators",
            takes: "some minutes",
            needs: &[Tool::Node, Tool::Browser, Tool::EndToEnd, Tool::Mkdocs, Tool::VitePress],
            run: site_generators,
        },
        Stage { name: "fresh-seeds", takes: "10 minutes", needs: &[], run: fresh_seeds },
        Stage {
            name: "ignored",
            takes: "up to an hour",
            needs: &[],
            // Some of them need gigabytes.
            run: || run(cargo(NATIVE).args(["--release", "--tests", "--", "--ignored", "--test-threads=1"])),
        },
        Stage { name: "mutants", takes: "up to an hour", needs: Tool::FOR_PAGE, run: mutants },
        Stage { name: "semver", takes: "some minutes", needs: &[Tool::Node, Tool::SemverChecks], run: semver::check },
        Stage { name: "deny", takes: "seconds", needs: &[Tool::CargoDeny], run: deny },
    ],
};

/// Runs the named stages and suites, or else the short suite. After a stage has failed, no other begins.
pub fn test(names: &[String]) -> Result<()> {
    let named = |wanted: &str| names.iter().any(|name| name == wanted);
    let suites = [(SHORT, names.is_empty()), (ALL, named("all")), (SLOW, named("slow"))];
    let stages = suites.iter().flat_map(|(suite, _)| suite.beside.into_iter().chain([suite.last])).flatten();
    let known: Vec<&str> = stages.map(|stage| stage.name).chain(["all", "slow"]).collect();
    if let Some(unknown) = names.iter().find(|name| !known.contains(&name.as_str())) {
        return Err(format!("there is no stage `{unknown}`, only {}", known.join(", ")));
    }
    let choose = |row: fn(&Suite) -> &'static [Stage]| -> Vec<&Stage> {
        suites.iter().flat_map(|(suite, whole)| row(suite).iter().filter(|stage| *whole || named(stage.name))).collect()
    };
    let (one, other, last) =
        (choose(|suite| suite.beside[0]), choose(|suite| suite.beside[1]), choose(|suite| suite.last));
    let needs = [&one, &other, &last].into_iter().flatten().flat_map(|stage| stage.needs);
    tools::ensure(&needs.copied().collect::<Vec<_>>())?;

    let (beginning, outcomes) = (Instant::now(), Mutex::new(Vec::new()));
    std::thread::scope(|scope| {
        scope.spawn(|| run_in_order(&other, &outcomes));
        run_in_order(&one, &outcomes);
    });
    run_in_order(&last, &outcomes);

    println!();
    let mut result = Ok(());
    for Outcome { stage, time, result: own } in outcomes.into_inner().expect("a stage does not panic") {
        println!("{}  {stage:<14} {:>9}", if own.is_ok() { "passed" } else { "FAILED" }, seconds(time));
        result = result.and(own.map_err(|sentence| format!("stage `{stage}` failed: {sentence}")));
    }
    result.inspect(|()| println!("passed  together       {:>9}", seconds(beginning.elapsed())))
}

struct Outcome {
    stage: &'static str,
    time: Duration,
    result: Result<()>,
}

/// Runs stages one after the other, while none among `outcomes` has failed.
fn run_in_order(stages: &[&Stage], outcomes: &Mutex<Vec<Outcome>>) {
    let outcomes = || outcomes.lock().expect("a stage does not panic");
    for stage in stages {
        if outcomes().iter().any(|outcome| outcome.result.is_err()) {
            return;
        }
        println!("\n── {} (by itself on two cores: {}) ──", stage.name, stage.takes);
        let started = Instant::now();
        let result = (stage.run)();
        outcomes().push(Outcome { stage: stage.name, time: started.elapsed(), result });
    }
}

fn seconds(time: Duration) -> String {
    format!("{:.1} s", time.as_secs_f64())
}

/// Returns the files of Node tests in a folder, in alphabetical order.
fn test_files(folder: &Path) -> Result<Vec<PathBuf>> {
    let entries = std::fs::read_dir(folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    let paths = entries.flatten().map(|entry| entry.path());
    let mut tests: Vec<PathBuf> = paths.filter(|path| path.to_string_lossy().ends_with(".test.mjs")).collect();
    tests.sort();
    Ok(tests)
}

/// ESLint on all JavaScript, and `tsc` on all of it but the tests. Both leave out the older files that they list.
fn javascript() -> Result<()> {
    run(command("node").args(["node_modules/eslint/bin/eslint.js", "--max-warnings=0"]))?;
    run(command("node").arg("node_modules/typescript/bin/tsc"))?;
    run(command("node").args(["node_modules/typescript/bin/tsc", "--project", "tests/workbench"]))?;
    run(command("node").args(["node_modules/typescript/bin/tsc", "--project", "tools/bundler"]))
}

/// Protocols in JavaScript under Node, with the built site: the interpreter, the exercises, the guide and the npm commands.
fn workbench() -> Result<()> {
    let tests = test_files(&project::root().join("tests/workbench"))?;
    run(command("node").args(["--test", "--test-reporter=spec", "--test-concurrency=2"]).args(tests))
}

/// The native tests with random cases that no earlier run has drawn, and with a million inputs for each reader of files.
fn fresh_seeds() -> Result<()> {
    let seed = std::env::var("SEED").unwrap_or_else(|_| {
        SystemTime::now().duration_since(SystemTime::UNIX_EPOCH).unwrap_or_default().as_secs().to_string()
    });
    println!("To draw the same cases again: SEED={seed} cargo xtask test fresh-seeds");
    run(cargo(NATIVE)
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

/// The licences and advisories of all dependencies.
fn deny() -> Result<()> {
    // The advisories come last: their database is fetched, and the other checks also work without it.
    run(&mut cargo(&["deny", "--workspace", "--locked", "check", "licenses", "bans", "sources"]))?;
    run(&mut cargo(&["deny", "--workspace", "--locked", "check", "advisories"]))
}

/// Components and engine in a real browser.
fn in_browser() -> Result<()> {
    browser::check_driver()?;
    let mut wasm_pack = command("wasm-pack");
    browser::name_for_driver(&mut wasm_pack)?;
    // wasm-pack names the test runner by its path, which Cargo splits at spaces. The runner is also on the search path.
    let runner = "--config=target.wasm32-unknown-unknown.runner='wasm-bindgen-test-runner'";
    let outcome = run(wasm_pack.args(["test", "--headless", "--chrome", ".", runner]));
    match outcome {
        Err(failure) if browser::driver().is_none() => Err(format!(
            "{failure}. No chromedriver is installed, so wasm-pack has to download one. If that failed, {}",
            browser::DRIVER_ADVICE
        )),
        _ => outcome,
    }
}

fn build_page_if_missing() -> Result<()> {
    if project::dist().join("index.html").is_file() { Ok(()) } else { page::build(Build::Release) }
}

/// The page in `dist/`, embedded in notes that MkDocs and VitePress build.
fn site_generators() -> Result<()> {
    build_page_if_missing()?;
    run(browser::tests(&test_files(&project::site_generators())?).env("PYTHON", project::python()))
}

/// The page in `dist/`, in Firefox and WebKit.
fn other_browsers() -> Result<()> {
    build_page_if_missing()?;
    let mut node = command("node");
    let firefox = tools::firefox().unwrap_or_default();
    browser::share_temporary_folder(node.env("FIREFOX", &firefox), &firefox, "firefox");
    node.args(["--test", "--test-reporter=spec", "--test-timeout=1800000"]);
    run(node.args(test_files(&project::end_to_end().join("other-browsers"))?))
}

/// The built page, driven as a person would.
fn end_to_end() -> Result<()> {
    let mut tests = test_files(&project::end_to_end())?;
    // The file that takes longest is the last one in the alphabet, and begins first.
    tests.reverse();
    // With a test among the targets, the crates get the features of the native tests, so nothing is built twice.
    run(&mut cargo(&["build", "--workspace", "--locked", "--bin=consensus", "--test=cli"]))?;
    let program = project::target().join("debug").join(format!("consensus{}", std::env::consts::EXE_SUFFIX));
    run(browser::tests(&tests).env("HEADLESS", program))
}
