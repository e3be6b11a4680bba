//! Maps simulated time to the axis of the clients' timeline. Idle periods, in which no client waits for a response, are
//! shortened so that the operations fill most of the width. Times are in µs.

use consensus_simulation::simulation::ClientOperation;

/// The minimum length of the time axis, in µs.
const MIN_SPAN_US: u64 = 5_000;
/// The lower bound on the mean latency that scales the time axis, in µs.
const MIN_LATENCY_US: u64 = 1_000;
/// A pending operation counts as idle time, which the axis shortens, after this multiple of the mean latency.
const IDLE_AFTER_LATENCIES: u64 = 8;

pub(super) struct TimeAxis {
    /// The mean time from invocation to response. Idle periods are shortened to this length.
    pub mean_latency: u64,
    skips: Vec<Skip>,
}

/// An interval of simulated time that the axis omits.
struct Skip {
    end: u64,
    /// The combined length of this skip and all earlier ones.
    total_skipped: u64,
}

impl TimeAxis {
    /// Builds the axis for `operations`, which must be in order of invocation.
    pub(super) fn new(operations: &[&ClientOperation], now: u64) -> TimeAxis {
        let mut axis = TimeAxis { mean_latency: mean_latency(operations).max(MIN_LATENCY_US), skips: Vec::new() };
        let mut busy_until = 0;
        for operation in operations {
            let (invoked_at, _) = operation.invoked;
            axis.shorten_idle_period(busy_until, invoked_at);

            let end = match operation.answered {
                Some((answered_at, ..)) => answered_at,
                // Without a cap, one unanswered request would prevent all later shortening.
                None => now.min(invoked_at + IDLE_AFTER_LATENCIES * axis.mean_latency),
            };
            busy_until = busy_until.max(end);
        }
        axis.shorten_idle_period(busy_until, now);
        axis
    }

    fn shorten_idle_period(&mut self, start: u64, end: u64) {
        let excess = end.saturating_sub(start + self.mean_latency);
        if excess > 0 {
            let skipped_before = self.skips.last().map_or(0, |skip| skip.total_skipped);
            self.skips.push(Skip { end, total_skipped: skipped_before + excess });
        }
    }

    /// Converts a simulated time to an axis time. All times in a skipped interval map to the end of that interval.
    pub(super) fn convert(&self, at: u64) -> u64 {
        let (earlier, later) = self.skips.split_at(self.skips.partition_point(|skip| skip.end <= at));
        let axis_time = at - earlier.last().map_or(0, |skip| skip.total_skipped);
        match later.first() {
            Some(next) => axis_time.min(next.end - next.total_skipped),
            None => axis_time,
        }
    }

    /// Returns an axis length that covers `duration` with a margin, and has room for `capacity` average operations.
    /// The length grows in steps of 50%, so that the scale rarely changes.
    pub(crate) fn span(&self, duration: u64, capacity: usize) -> u64 {
        let margin = self.mean_latency / 2;
        let needed = (duration + margin).max(self.mean_latency * capacity as u64);
        let mut span = MIN_SPAN_US;
        while span < needed {
            span = span / 2 * 3;
        }
        span
    }
}

/// Returns the mean latency of the answered operations, or 0 if there are none.
fn mean_latency(operations: &[&ClientOperation]) -> u64 {
    let mut total = 0;
    let mut count: u64 = 0;
    for operation in operations {
        let (invoked_at, _) = operation.invoked;
        if let Some((answered_at, ..)) = operation.answered {
            total += answered_at - invoked_at;
            count += 1;
        }
    }
    total / count.max(1)
}
