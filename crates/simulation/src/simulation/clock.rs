//! A node's local clock, which can be offset from the simulation's true time and drift against it.

/// Maps true time to local time. The clock reads `local_base` at the true time `true_base`, and drifts by `ppm` parts
/// per million from there. All times are in µs.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Clock {
    true_base: u64,
    local_base: u64,
    ppm: i32,
}

const MILLION: u64 = 1_000_000;

impl Clock {
    /// Creates a clock that starts at `offset` and gains `ppm` microseconds per second.
    pub(super) fn new(offset: u64, ppm: i32) -> Self {
        debug_assert!(ppm.unsigned_abs() < 1_000_000);
        Clock { true_base: 0, local_base: offset, ppm }
    }

    /// Returns the drift, in microseconds gained per second.
    pub(crate) fn ppm(self) -> i32 {
        self.ppm
    }

    /// Returns the number of local microseconds per true second.
    fn rate(self) -> u64 {
        (MILLION as i64 + i64::from(self.ppm)) as u64
    }

    /// Returns the local time at `now`, in µs.
    #[inline]
    pub(crate) fn local(self, now: u64) -> u64 {
        let elapsed = now - self.true_base;
        if self.ppm == 0 {
            return self.local_base + elapsed;
        }
        // elapsed · rate / 10⁶, rounded down, without an overflow.
        self.local_base + elapsed / MILLION * self.rate() + elapsed % MILLION * self.rate() / MILLION
    }

    /// Returns the earliest true time, not before `now`, at which the clock reads at least `local`.
    pub(crate) fn true_time_at(self, local: u64, now: u64) -> u64 {
        if local <= self.local_base {
            return now;
        }
        let ahead = local - self.local_base;
        let elapsed = if self.ppm == 0 {
            ahead
        } else {
            // ahead · 10⁶ / rate, rounded up, without an overflow.
            ahead / self.rate() * MILLION + (ahead % self.rate() * MILLION).div_ceil(self.rate())
        };
        (self.true_base + elapsed).max(now)
    }

    /// Shifts the clock by `offset_us`, but not below zero, and sets its drift to `ppm`.
    pub(crate) fn skew(&mut self, now: u64, offset_us: i64, ppm: i32) {
        let reading = self.local(now);
        self.local_base = reading.saturating_add_signed(offset_us);
        self.true_base = now;
        self.ppm = ppm;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn true_time_at_is_the_first_instant_that_reaches_the_deadline() {
        for ppm in [-200_000, -200, 0, 1, 200, 100_000] {
            let mut clock = Clock::new(17, ppm);
            clock.skew(1_000, 5_000, ppm);
            for ahead in [1, 2, 999, 150_000, 86_400_000_000] {
                let deadline = clock.local(2_000) + ahead;
                let at = clock.true_time_at(deadline, 2_000);
                assert!(clock.local(at) >= deadline, "ppm {ppm}, ahead {ahead}");
                assert!(clock.local(at - 1) < deadline, "ppm {ppm}, ahead {ahead}: a microsecond earlier is too early");
            }
        }
    }

    #[test]
    fn conversions_match_128_bit_arithmetic() {
        for ppm in [-999_999, -200_000, -200, 1, 100_000, 999_999] {
            let clock = Clock::new(0, ppm);
            for time in [0, 1, 999_999, 1_000_000, 1_000_001, 123_456_789_012, 3_600_000_000_000] {
                let (wide, rate) = (u128::from(time), u128::from(clock.rate()));
                assert_eq!(u128::from(clock.local(time)), wide * rate / 1_000_000, "ppm {ppm}, {time}");
                assert_eq!(
                    u128::from(clock.true_time_at(time, 0)),
                    (wide * 1_000_000).div_ceil(rate),
                    "ppm {ppm}, {time}"
                );
            }
        }
    }
}
