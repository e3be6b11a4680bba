//! Decides how many cases a random test tries, and how large the largest inputs are. The environment variable
//! `RANDOM_TESTS` chooses:
//!
//! * `quick`, the default: as many as take a few seconds;
//! * `full`: the full count, which the stage `full-counts` runs;
//! * a whole number: that multiple of the full count.

use std::fmt::Debug;
use std::ops::Range;

/// The number of cases of one test.
#[derive(Clone, Copy)]
pub struct TestEffort {
    pub count: u64,
    full: u64,
}

impl TestEffort {
    /// Chooses between a test's two counts.
    pub fn new(quick: u64, full: u64) -> TestEffort {
        let count = match std::env::var("RANDOM_TESTS").as_deref().unwrap_or("quick") {
            "quick" | "" => quick,
            "full" => full,
            other => match other.parse::<u64>() {
                Ok(factor @ 1..) => factor * full,
                _ => panic!("RANDOM_TESTS must be `quick`, `full` or a whole number from 1, not `{other}`"),
            },
        };
        TestEffort { count, full }
    }

    /// Uses the exact count in the environment variable `name`, if that is set.
    pub fn overridden_by(self, name: &str) -> TestEffort {
        TestEffort { count: env_number(name).unwrap_or(self.count), ..self }
    }

    /// Returns the count as the size of one input. A multiple does not raise it, because inputs have limits.
    pub fn size(self) -> u64 {
        self.count.min(self.full)
    }

    /// Returns one seed for each case, starting at 0.
    pub fn seeds(self) -> Range<u64> {
        0..self.count
    }

    /// Returns one seed for each case, starting at the number in the environment variable `name`, or at `default`.
    pub fn seeds_from(self, name: &str, default: u64) -> Range<u64> {
        let first = env_number(name).unwrap_or(default);
        first..first + self.count
    }

    /// Scales a total that is expected of the full count to the chosen count, rounding up.
    pub fn scaled<T: TryFrom<u64, Error: Debug> + TryInto<u64, Error: Debug>>(self, total: T) -> T {
        let total: u64 = total.try_into().expect("a total is not negative");
        T::try_from((total * self.count).div_ceil(self.full)).expect("the scaled total fits its type")
    }
}

/// Returns the number in an environment variable, or `None` if the variable is not set.
pub fn env_number(name: &str) -> Option<u64> {
    let text = std::env::var(name).ok()?;
    Some(text.parse().unwrap_or_else(|_| panic!("{name} must be a whole number, not `{text}`")))
}
