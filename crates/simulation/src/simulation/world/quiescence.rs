//! Detects that a run is *quiescent* and can end: commands are no longer delivered, and only heartbeats, failed
//! elections or unanswered retries continue.

use super::World;
use crate::simulation::network::InFlight;

/// The time without progress after which a run is quiescent if all clients have their replies, in µs.
const IDLE_WINDOW_US: u64 = 5_000_000;
/// The time without progress after which a run is quiescent if a client waits for a reply, in µs.
const STUCK_WINDOW_US: u64 = 30_000_000;
/// How many consecutive message delays or timeouts to allow for before giving up on another delivery.
const MAX_WAITS_PER_DELIVERY: u64 = 4;

/// The cached result of the last check for quiescence.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct QuiescenceCheck {
    /// The time of the last activity when the check was made, in µs.
    since: u64,
    /// The earliest time at which the run can be quiescent without further activity, in µs.
    earliest: u64,
}

impl World {
    /// Returns whether the run is quiescent, given that its next event is due at `at`. It is if nothing was delivered
    /// and no leader was elected for a long time, relative to the current delays and timeouts.
    pub(super) fn is_quiescent(&mut self, at: u64) -> bool {
        let gst = self.network.config().gst_us;
        let since = self.progress.last_progress_at.max(self.disturbances.last_input_at).max(gst);
        if self.now < gst || at < since + IDLE_WINDOW_US || !self.script.done(&self.scenario) {
            return false;
        }
        let is_too_early = self.quiescence_check.since == since && at < self.quiescence_check.earliest;
        if is_too_early || self.clients.is_any_thinking() {
            return false;
        }
        let window = if self.clients.all_answered() { IDLE_WINDOW_US } else { STUCK_WINDOW_US };
        // Cache the result, because `longest_wait` scans every message and timer.
        let earliest = since + window + MAX_WAITS_PER_DELIVERY * self.longest_wait();
        self.quiescence_check = QuiescenceCheck { since, earliest };
        at >= earliest
    }

    /// Returns the longest delay of a message in flight, an armed timer or the timeout of a client, in µs.
    fn longest_wait(&self) -> u64 {
        let will_arrive = |&InFlight { from, to, held, .. }: &InFlight| {
            self.nodes[to].is_running() && !held && !self.network.blocked(from, to)
        };
        let in_flight = self.in_flight().filter(|(_, flight)| will_arrive(flight));
        let delays = in_flight.map(|(_, flight)| flight.arrives_at.saturating_sub(flight.sent_at));
        // Under a manual scheduler, timers never fire on their own.
        let timed_nodes = self.nodes.iter().filter(|node| node.is_running() && !self.network.manual());
        let armed_timers = timed_nodes.flat_map(|node| &node.timers).filter(|timer| timer.is_armed);
        let timeouts = armed_timers.map(|timer| timer.at - timer.since);
        delays.chain(timeouts).chain(self.clients.longest_timeout()).max().unwrap_or(0)
    }
}
