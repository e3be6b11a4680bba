//! Quiescence: a run ends if nothing is delivered any more and only heartbeats, or elections and retries without
//! success, continue.

use crate::simulation::network::InFlight;

use super::World;

/// The time without progress after which a run is quiescent if all clients have their replies, µs.
const SETTLED_US: u64 = 5_000_000;
/// The time without progress after which a run is quiescent if a client waits for a reply, µs.
const STUCK_US: u64 = 30_000_000;
/// The number of messages and timeouts, one after the other, that can lead to a delivery.
const CHAIN: u64 = 4;

/// The result of a check for quiescence: without progress after `since`, the run is not quiescent before `earliest`, µs.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct QuiescenceCheck {
    since: u64,
    earliest: u64,
}

impl World {
    /// Whether the run is quiescent if its next event is due at `at`: for a long time, measured by the delays and
    /// timeouts in use, nothing was delivered and no leader elected.
    pub(super) fn quiescent(&mut self, at: u64) -> bool {
        let gst = self.network.config().gst_us;
        let since = self.progress.last_at.max(self.disturbances.last_input_at).max(gst);
        if self.now < gst || at < since + SETTLED_US || !self.script.done(&self.scenario) {
            return false;
        }
        if self.quiescence_check.since == since && at < self.quiescence_check.earliest || self.clients.any_thinks() {
            return false;
        }
        let window = if self.clients.all_answered() { SETTLED_US } else { STUCK_US };
        // The result is remembered because this check is expensive.
        let earliest = since + window + CHAIN * self.longest_wait();
        self.quiescence_check = QuiescenceCheck { since, earliest };
        at >= earliest
    }

    /// The longest delay of a message in flight, an armed timer or the timeout of a client, µs.
    fn longest_wait(&self) -> u64 {
        let arrives = |&InFlight { from, to, held, .. }: &InFlight| {
            self.nodes[to].is_running() && !held && !self.network.blocked(from, to)
        };
        let in_flight = self.in_flight().filter(|(_, flight)| arrives(flight));
        let in_flight = in_flight.map(|(_, flight)| flight.arrives_at.saturating_sub(flight.sent_at));
        let running = self.nodes.iter().filter(|node| node.is_running() && !self.network.manual());
        let timers = running.flat_map(|node| &node.timers).filter(|timer| timer.on).map(|timer| timer.at - timer.since);
        in_flight.chain(timers).chain(self.clients.longest_timeout()).max().unwrap_or(0)
    }
}
