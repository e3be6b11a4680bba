//! Selects stages by name, runs them, and reports their outcomes.

use super::{ALL, RELEASE, SHORT, SLOW, Stage};
use crate::tools::{self, Tool};
use crate::totals::Totals;
use anyhow::{Result, bail};
use std::sync::{Mutex, MutexGuard};
use std::time::{Duration, Instant};

/// Runs the named stages and suites, or the short suite if `names` is empty. No stage starts after one has failed.
pub(crate) fn test(names: &[String]) -> Result<()> {
    validate_names(names)?;
    let is_named = |wanted: &str| names.iter().any(|name| name == wanted);
    let mut foreground = Vec::new();
    let mut background = Vec::new();
    let mut afterwards = Vec::new();
    let suites =
        [(SHORT, names.is_empty()), (ALL, is_named("all")), (SLOW, is_named("slow")), (RELEASE, is_named("release"))];
    for (suite, is_suite_selected) in suites {
        let is_selected = |stage: &&Stage| is_suite_selected || is_named(stage.name);
        foreground.extend(suite.parallel[0].iter().filter(is_selected));
        background.extend(suite.parallel[1].iter().filter(is_selected));
        afterwards.extend(suite.afterwards.iter().filter(is_selected));
    }
    let selected = [&foreground[..], &background, &afterwards].concat();
    let needed_tools: Vec<Tool> = selected.iter().flat_map(|stage| stage.needs).copied().collect();

    println!("The estimates are for a fresh clone on two cores of a 2 GHz processor.");
    let started = Instant::now();
    let runner = Runner::default();
    tools::ensure_during(&needed_tools, || runner.prepare(&selected))?;
    std::thread::scope(|scope| {
        scope.spawn(|| runner.run(&background));
        runner.run(&foreground);
    });
    runner.run(&afterwards);
    runner.report(started.elapsed())
}

/// Fails if one of `names` is neither a stage nor a suite.
fn validate_names(names: &[String]) -> Result<()> {
    let mut known = Vec::new();
    for suite in [SHORT, ALL, SLOW, RELEASE] {
        let stages = suite.parallel.into_iter().flatten().chain(suite.afterwards);
        known.extend(stages.map(|stage| stage.name));
    }
    known.extend(["all", "slow", "release"]);
    if let Some(unknown) = names.iter().find(|name| !known.contains(&name.as_str())) {
        bail!("there is no stage `{unknown}`, only {}", known.join(", "));
    }
    Ok(())
}

/// The result of a stage, or of its preparation.
struct Outcome {
    label: String,
    time: Duration,
    totals: Totals,
    result: Result<()>,
}

/// Collects the outcomes of all threads.
#[derive(Default)]
struct Runner(Mutex<Vec<Outcome>>);

impl Runner {
    fn outcomes(&self) -> MutexGuard<'_, Vec<Outcome>> {
        self.0.lock().expect("a stage does not panic")
    }

    fn prepare(&self, stages: &[&Stage]) {
        for stage in stages {
            if let Some(step) = &stage.preparation {
                self.run_step(format!("{}: {}", stage.name, step.label), step.minutes, |_| (step.run)());
            }
        }
    }

    fn run(&self, stages: &[&Stage]) {
        for stage in stages {
            self.run_step(stage.name.to_owned(), stage.minutes, stage.run);
        }
    }

    /// Runs `step`, unless another one has failed on any thread.
    fn run_step(&self, label: String, minutes: u32, step: impl FnOnce(&mut Totals) -> Result<()>) {
        if self.outcomes().iter().any(|outcome| outcome.result.is_err()) {
            return;
        }
        println!("\n── {label} (about {minutes} min) ──");
        let started = Instant::now();
        let mut totals = Totals::default();
        let result = step(&mut totals);
        self.outcomes().push(Outcome { label, time: started.elapsed(), totals, result });
    }

    /// Prints one line per outcome, and ends with the totals. After a failure, the returned error holds the totals.
    fn report(&self, elapsed: Duration) -> Result<()> {
        let outcomes = self.outcomes();
        let mut sum = Totals::default();
        println!();
        for Outcome { label, time, totals, result } in outcomes.iter() {
            let status = if result.is_ok() { "passed" } else { "FAILED" };
            println!("{status}  {label:<30} {:>7.1} s", time.as_secs_f64());
            if let Err(error) = result {
                eprintln!("        {error:#}");
            }
            sum += *totals;
        }
        let time = format!("{} min {} s", elapsed.as_secs() / 60, elapsed.as_secs() % 60);
        let tests = if sum == Totals::default() { String::new() } else { format!(" Tests: {sum}.") };
        if let Some(failure) = outcomes.iter().find(|outcome| outcome.result.is_err()) {
            bail!("stage `{}` failed after {time}.{tests}", failure.label);
        }
        println!("All stages passed in {time}.{tests}");
        Ok(())
    }
}
