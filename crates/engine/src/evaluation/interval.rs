//! Tracks the continuous intervals in which a condition holds, for goals such as "no leader for 500 ms".

/// A continuous interval of simulated time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Interval {
    /// The start time, in µs.
    pub from_us: u64,
    /// The end time, in µs, or the current time if the interval is still open.
    pub(crate) to_us: u64,
    /// Whether the interval is still open.
    pub(crate) goes_on: bool,
}

impl Interval {
    /// Returns the duration, in µs.
    pub fn length_us(&self) -> u64 {
        self.to_us - self.from_us
    }
}

/// The longest and the current interval in which a condition holds, clipped to the condition's time window.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Intervals {
    /// The longest interval so far, which may still be open. The earliest one wins a tie.
    pub longest: Option<Interval>,
    /// The interval that is still open, if any.
    pub present: Option<Interval>,
    /// The time since which the condition has held, µs. It can lie before the window.
    since: Option<u64>,
}

impl Intervals {
    /// Records whether the condition holds from `now` on. `from` and `to` bound the time window. All times are in µs.
    pub(super) fn record(&mut self, now: u64, holds: bool, from: u64, to: Option<u64>) {
        self.present = None;
        let since = match self.since {
            Some(since) => since,
            None if holds => now,
            None => return,
        };
        self.since = holds.then_some(since);

        let from_us = since.max(from);
        let to_us = to.map_or(now, |to| to.min(now));
        let goes_on = holds && to.is_none_or(|to| now < to);
        // Ignore an interval that lies outside the window, or that has closed with zero length.
        if from_us > to_us || (from_us == to_us && !goes_on) {
            return;
        }
        let interval = Interval { from_us, to_us, goes_on };
        if goes_on {
            self.present = Some(interval);
        }
        // An interval with the same start as the longest one is an update of it.
        if self.longest.is_none_or(|longest| longest.from_us == from_us || longest.length_us() < interval.length_us()) {
            self.longest = Some(interval);
        }
    }

    /// Returns the length, in µs, that the current interval reaches within the window if the state never changes again.
    pub(super) fn final_length_us(&self, from: u64, to: Option<u64>) -> u64 {
        self.since.map_or(0, |since| to.unwrap_or(u64::MAX).saturating_sub(since.max(from)))
    }
}
