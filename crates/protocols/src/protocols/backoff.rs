//! Exponential back-off for proposers that preempt each other.

use crate::protocol::known_settings::BACKOFF_MAX_MS;
use crate::protocol::{SettingsError, Setup};

/// The limit on doublings, which keeps the factor from overflowing.
const MAX_DOUBLINGS: u64 = 20;

/// The range from which a wait is drawn. It doubles after each attempt, up to a bound.
#[derive(Clone, Copy, Debug)]
pub struct Backoff {
    /// The initial range, in microseconds.
    pub(crate) first: (u64, u64),
    /// The longest wait, in microseconds.
    longest: u64,
}

impl Backoff {
    /// Takes the initial range and the longest wait, in microseconds.
    pub fn new(first: (u64, u64), longest: u64) -> Backoff {
        Backoff { first, longest }
    }

    /// Reads the initial range from the setting named `first`, and the upper bound from `backoff_max_ms`.
    pub fn read(setup: &Setup<'_>, first: &str) -> Result<Backoff, String> {
        let backoff = Backoff::new(setup.timeout_us(first), setup.us(BACKOFF_MAX_MS));
        if backoff.longest < backoff.first.1 {
            let timeout_ms = backoff.first.1 / 1000;
            return Err(SettingsError::BackoffTooShort { timeout: first.to_owned(), timeout_ms }.to_string());
        }
        Ok(backoff)
    }

    /// Returns the range after this many doublings, in microseconds.
    pub fn wait(self, doublings: u64) -> (u64, u64) {
        let factor = 1u64 << doublings.min(MAX_DOUBLINGS);
        let (initial_low, initial_high) = self.first;
        let high = initial_high.saturating_mul(factor).min(self.longest);
        // After a doubling, the lower end is at most half the upper one, so that the wait stays random.
        let max_low = (high / 2).max(initial_low);
        let low = initial_low.saturating_mul(factor).min(max_low);
        (low, high)
    }
}
