//! Remembers when the messages in flight would arrive without the adversary, which may delay a message but must never
//! bring it forward.

use super::World;
use crate::simulation::network::InFlight;
use std::collections::BTreeMap;

/// By message id: the time at which the message would arrive without the adversary, in µs. Past times can be missing.
#[derive(Clone, Debug, Default)]
pub(super) struct OwnArrivals(BTreeMap<u32, u64>);

impl OwnArrivals {
    /// Returns the time before which the adversary must not let message `id` arrive, in µs.
    pub(super) fn get(&self, id: u32) -> u64 {
        self.0.get(&id).copied().unwrap_or(0)
    }

    pub(super) fn set(&mut self, id: u32, at: u64, now: u64) {
        while self.0.first_key_value().is_some_and(|(_, at)| *at < now) {
            self.0.pop_first();
        }
        self.0.insert(id, at);
    }

    /// Records that a fault delays message `id` by `delay_us`.
    pub(crate) fn postpone(&mut self, id: u32, delay_us: u64, now: u64) {
        self.set(id, self.get(id).max(now) + delay_us, now);
    }

    /// Records that the network itself lets message `id` arrive by `at`.
    pub(crate) fn bring_forward(&mut self, id: u32, at: u64) {
        self.0.entry(id).and_modify(|own| *own = at.min(*own));
    }
}

impl World {
    /// Records the arrival that the network has drawn for the message in `slot`, if an adversary is active.
    pub(super) fn note_own_arrival(&mut self, slot: u32, drawn: u64) {
        if !self.withholding.is_active() {
            return;
        }
        let InFlight { id, from, to, .. } = self.traffic[slot];
        // If the network is unstable only because of the adversary, then Δ would hold without it.
        let latest = if self.withholding.has_moved_gst && self.network.lateness.is_none() {
            self.now + self.network.config.delta_us + self.network.slowness(from, to)
        } else {
            u64::MAX
        };
        self.withholding.own_arrivals.set(id, drawn.min(latest), self.now);
    }
}
