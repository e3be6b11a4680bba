//! Executes the script steps `destabilize` and `stabilize`, which start and end a period of late messages, and answers
//! queries about delays and clocks.
//!
//! Under partial synchrony, every message arrives within the bound Δ from the global stabilisation time (GST) on. A
//! network that becomes unstable again has therefore not reached GST yet. `destabilize` makes GST unknown, and
//! `stabilize` sets it to the current time. Message loss, broken assumptions, the liveness deadline and the end of an
//! inactive run all use the updated GST.

use super::World;
use crate::scenario::{Lateness, Model, Step, Verb};
use crate::simulation::network::InFlight;
use crate::simulation::queue::Due;
use crate::simulation::trace::{EventKind, MessageStatus};
use crate::simulation::types::Period;
use consensus_protocols::protocol::NodeId;

/// A placeholder for a future time that is not known yet. Delays can be added to it without overflow.
pub(super) const UNKNOWN_TIME: u64 = u64::MAX / 2;

impl World {
    /// Executes a `destabilize` step.
    pub(super) fn destabilize(&mut self, lateness: Lateness) {
        self.network.fixed_delays.clear();
        if self.network.lateness == Some(lateness) {
            return;
        }
        self.network.lateness = Some(lateness);
        if self.network.config.model == Model::Asynchronous {
            // This model allows any delay, so record an ordinary event rather than a fault.
            self.record_event(EventKind::Destabilize, NodeId(0), NodeId(0), 0, lateness.share_ppm, self.events);
            return;
        }
        self.record_network_fault(EventKind::Destabilize, lateness.share_ppm);
        self.postpone_gst();
    }

    /// Makes GST unknown. Begins an unstable period, unless one is in progress.
    pub(super) fn postpone_gst(&mut self) {
        if !self.is_unstable() {
            self.network.unstable.push((self.now, UNKNOWN_TIME));
        }
        self.set_gst(UNKNOWN_TIME);
    }

    /// Executes a `stabilize` step.
    pub(super) fn stabilize(&mut self) {
        self.network.fixed_delays.clear();
        let was_destabilized = self.network.lateness.take().is_some();
        if !was_destabilized && !self.is_unstable() {
            return;
        }
        self.record_network_fault(EventKind::Stabilize, 0);
        if self.is_unstable() {
            self.set_gst(self.now);
            self.withholding.limit_to(self.now + self.network.config.delta_us);
        }
        let withheld = self.oldest_first(|flight| self.is_withheld(flight.id));
        for InFlight { id, from, to, .. } in withheld.map(|(_, flight)| *flight).collect::<Vec<_>>() {
            let shortest_delay = self.network.config.min_us + self.network.slowness(from, to);
            self.withholding.own_arrivals.bring_forward(id, self.now + shortest_delay);
        }
        self.reschedule(None, self.now + 1, |world, flight| {
            let at = world.draw_timely_arrival(flight);
            world.withholding.own_arrivals.bring_forward(flight.id, at);
            at
        });
    }

    pub(super) fn set_gst(&mut self, at: u64) {
        self.network.config.gst_us = at;
        if let Some((_, to)) = self.network.unstable.last_mut() {
            *to = at;
        }
    }

    /// Reschedules the messages in flight, or only those to `receiver`, after the adversary has started, stopped
    /// or released some. Those that it does not withhold arrive within the usual delay, unless they are late anyway.
    pub(super) fn reschedule_arrivals(&mut self, receiver: Option<NodeId>) {
        self.reschedule(receiver, self.now + 1, World::draw_timely_arrival);
    }

    /// Reschedules the messages that are due at `due_from` or later. `arrival` gives the time of one that is not
    /// withheld. FIFO links keep their order.
    pub(super) fn reschedule(
        &mut self,
        receiver: Option<NodeId>,
        due_from: u64,
        arrival: fn(&mut World, &InFlight) -> u64,
    ) {
        let now = self.now;
        let is_under_way = |flight: &InFlight| {
            let waits = flight.held || self.network.breaks_at(flight.from, flight.to).is_some();
            !waits && flight.arrives_at >= due_from && receiver.is_none_or(|receiver| receiver == flight.to)
        };
        let messages: Vec<(u32, InFlight)> =
            self.oldest_first(is_under_way).map(|(slot, flight)| (slot, *flight)).collect();

        // Reset empty links too: a late message that was lost must not delay later ones.
        let nodes = self.nodes.len();
        for to in NodeId::all(nodes).filter(|to| receiver.is_none_or(|receiver| receiver == *to)) {
            for from in NodeId::all(nodes) {
                self.network.reset_fifo(from, to);
            }
        }

        for (slot, flight) in messages {
            let at = match self.withholding.until(flight.id, now) {
                Some(release_at) => release_at,
                None => arrival(self, &flight),
            };
            let at = at.max(self.withholding.own_arrivals.get(flight.id));
            let at = self.network.enforce_fifo(flight.from, flight.to, at);
            self.schedule_arrival(slot, at);
        }

        // Each message has left a cancelled entry in the queue.
        let traffic = &self.traffic;
        self.queue.prune(2 * traffic.slots(), |entry| match entry.due {
            Due::Arrival { slot } => traffic.arrives_with(slot, entry.seq),
            _ => true,
        });
    }

    /// Draws an arrival time within the usual delay from now, but no later than the message is already due.
    fn draw_timely_arrival(&mut self, flight: &InFlight) -> u64 {
        let max_delay = self.network.usual_delay();
        let delay = self.network.random.within(self.network.config.min_us, max_delay);
        flight.arrives_at.min(self.now + delay + self.network.slowness(flight.from, flight.to))
    }

    /// Returns whether timers in the asynchronous model run for the requested duration, instead of a randomly scaled
    /// one. They do while a `destabilize` step is in effect, so that only late messages cause timeouts.
    pub(crate) fn has_exact_timers(&self) -> bool {
        // Nodes arm their first timers before the first step runs.
        let first = self.scenario.script.first();
        let at_start = self.script.next == 0
            && matches!(first, Some(Step { at_us: None | Some(0), verb: Verb::Destabilize(_), .. }));
        at_start || self.network.lateness.is_some()
    }

    /// Returns the step that ends the late messages, or `None` if the network has its usual delays.
    pub fn step_to_usual_delays(&self) -> Option<Verb> {
        let usual = self.scenario.usual_delays();
        let present = self.network.lateness.map_or(Verb::Stabilize, Verb::Destabilize);
        (!self.network.manual() && (self.is_unstable() || present != usual)).then_some(usual)
    }

    /// Returns whether Δ does not bound delays at present: before GST, or after a `destabilize` step. The asynchronous
    /// model has no Δ, and is never called unstable.
    pub fn is_unstable(&self) -> bool {
        self.now < self.network.config.gst_us
    }

    /// Returns the periods in which the network was unstable, oldest first.
    pub fn unstable_periods(&self) -> impl DoubleEndedIterator<Item = Period> {
        self.network.unstable.iter().map(|&(from, to)| Period { from, to: (to <= self.now).then_some(to) })
    }

    /// Returns GST, in µs: the end of the last unstable period. `None` if the network is unstable, or has never been.
    pub fn stabilized_at(&self) -> Option<u64> {
        self.unstable_periods().next_back()?.to
    }

    /// Returns when the scenario ends the current unstable period, in µs. `None` if the network is stable, or stays
    /// unstable until the user stabilizes it.
    pub fn stabilizes_at(&self) -> Option<u64> {
        if !self.is_unstable() {
            return None;
        }
        let mut gst = self.network.config.gst_us;
        let mut at = self.now;
        let mut ends_with_adversary = self.withholding.has_moved_gst && self.network.lateness.is_none();
        for step in &self.scenario.script[self.script.next..] {
            at = step.at_us.unwrap_or(at).max(at);
            match step.verb {
                _ if at > gst => break,
                _ if self.is_overridden(&step.verb) => {}
                Verb::Destabilize(_) => {
                    gst = UNKNOWN_TIME;
                    ends_with_adversary = false;
                }
                Verb::Stabilize => return Some(at),
                Verb::StopAdversary if ends_with_adversary => return Some(at),
                _ => {}
            }
        }
        (gst != UNKNOWN_TIME).then_some(gst)
    }

    /// Returns whether a message in flight is due later than
    /// [`max_timely_delay_us`](crate::simulation::Network::max_timely_delay_us) allows. It may not have been in flight
    /// for that long yet. Under a manual scheduler no message is late.
    pub fn is_late(&self, flight: &InFlight) -> bool {
        let arrives_at = if flight.held { self.now } else { flight.arrives_at };
        !self.network.manual() && arrives_at.saturating_sub(flight.sent_at) > self.network.max_timely_delay_us()
    }

    /// Returns whether message `id` took, or has so far taken, longer than
    /// [`max_timely_delay_us`](crate::simulation::Network::max_timely_delay_us). Time spent waiting for a paused node
    /// counts. Returns false if the run records no trace.
    pub fn was_late(&self, id: u32) -> bool {
        let Some(message) = self.trace.messages.get(id as usize) else { return false };
        let time = |event: u32| self.trace.events[event as usize].at;
        let until = match message.status {
            MessageStatus::InFlight => self.now,
            MessageStatus::Arrived => time(message.ended),
            MessageStatus::Lost | MessageStatus::LostAtOnce => return false,
        };
        !self.network.manual()
            && message.from != message.to
            && until - time(message.sent) > self.network.max_timely_delay_us()
    }

    /// Returns the clock reading of `node` at the time `at`, both in µs, and its drift in parts per million. Returns
    /// `None` in the asynchronous model, which has no clocks. An `at` before the last event is treated as the time of
    /// that event.
    pub fn clock(&self, node: NodeId, at: u64) -> Option<(u64, i32)> {
        let clock = self.nodes[node].clock;
        if self.network.config.model == Model::Asynchronous {
            return None;
        }
        Some((clock.local(at.max(self.now)), clock.ppm()))
    }
}
