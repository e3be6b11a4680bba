//! Adds up the results that Rust's and Node's test runners print.

use crate::project::{check_status, describe};
use anyhow::{Context, Result};
use std::fmt;
use std::io::{self, BufRead, BufReader, Write};
use std::ops::AddAssign;
use std::process::{Command, Stdio};

/// Numbers of tests, by result.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Totals {
    passed: u32,
    failed: u32,
    skipped: u32,
}

impl Totals {
    /// Runs a test command to completion, passes its output on, and counts its tests.
    pub(crate) fn run(&mut self, tests: &mut Command) -> Result<()> {
        let spawned = tests.stdout(Stdio::piped()).spawn();
        let mut child = spawned.with_context(|| format!("`{}` could not be started", describe(tests)))?;
        let output = BufReader::new(child.stdout.take().expect("the output is piped"));
        for line in output.split(b'\n') {
            let line = line?;
            let line = String::from_utf8_lossy(&line);
            writeln!(io::stdout(), "{line}")?;
            self.count(line.trim_end());
        }
        check_status(tests, child.wait()?)
    }

    /// Adds the numbers in `line`, if it is part of a test runner's summary.
    fn count(&mut self, line: &str) {
        if let Some(summary) = line.strip_prefix("test result: ") {
            for clause in summary.split(['.', ';']) {
                if let Some((number, result)) = clause.trim().split_once(' ') {
                    self.add(result, number);
                }
            }
        } else if let Some((result, number)) = line.strip_prefix("ℹ ").and_then(|summary| summary.split_once(' ')) {
            self.add(result, number);
        }
    }

    fn add(&mut self, result: &str, number: &str) {
        let Ok(number) = number.parse::<u32>() else { return };
        match result {
            "passed" | "pass" => self.passed += number,
            "failed" | "fail" | "cancelled" => self.failed += number,
            "ignored" | "skipped" => self.skipped += number,
            _ => {}
        }
    }
}

impl AddAssign for Totals {
    fn add_assign(&mut self, other: Totals) {
        self.passed += other.passed;
        self.failed += other.failed;
        self.skipped += other.skipped;
    }
}

impl fmt::Display for Totals {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} passed, {} failed, {} skipped", self.passed, self.failed, self.skipped)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_summaries_of_the_runners_are_counted() {
        let output = [
            "test raft::votes ... ok",
            "3 passed",
            "test result: FAILED. 535 passed; 3 failed; 2 ignored; 0 measured; 9 filtered out; finished in 17.65s",
            "ℹ tests 14",
            "ℹ pass 10",
            "ℹ fail 1",
            "ℹ cancelled 2",
            "ℹ skipped 1",
        ];
        let mut totals = Totals::default();
        output.into_iter().for_each(|line| totals.count(line));
        assert_eq!(totals, Totals { passed: 545, failed: 6, skipped: 3 });
    }
}
