//! Late messages: the steps `destabilize` and `stabilize`, and what a run tells about delays and clocks.
//!
//! Partial synchrony promises one time, GST, from which every message arrives within Δ. A run that becomes unstable again
//! has not reached that time yet. So `destabilize` makes GST unknown, `stabilize` sets it to the present, and everything
//! that depends on GST follows: losses, the ledger of assumptions, the bound on liveness, and quiescence.

use super::World;
use crate::scenario::{Lateness, Model, Step, Verb};
use crate::simulation::network::InFlight;
use crate::simulation::trace::{EventKind, MessageStatus};
use crate::simulation::types::Period;
use consensus_protocols::protocol::NodeId;

/// Stands for a time that is not known yet. Delays can be added to it without an overflow.
pub(super) const UNKNOWN: u64 = u64::MAX / 2;

impl World {
    /// Executes a `destabilize` step.
    pub(super) fn destabilize(&mut self, lateness: Lateness) {
        if self.network.lateness == Some(lateness) {
            return;
        }
        self.network.lateness = Some(lateness);
        if self.network.config.model == Model::Asynchronous {
            // Late messages are what this model is about, so they are no fault.
            self.event(EventKind::Destabilize, NodeId(0), NodeId(0), 0, lateness.share_ppm, self.events);
            return;
        }
        self.fault(EventKind::Destabilize, NodeId(0), NodeId(0), lateness.share_ppm);
        if !self.is_unstable() {
            self.network.unstable.push((self.now, UNKNOWN));
        }
        self.set_gst(UNKNOWN);
    }

    /// Executes a `stabilize` step.
    pub(super) fn stabilize(&mut self) {
        if self.network.lateness.take().is_none() && !self.is_unstable() {
            return;
        }
        self.fault(EventKind::Stabilize, NodeId(0), NodeId(0), 0);
        if self.is_unstable() {
            self.set_gst(self.now);
        }
        self.hasten(None);
    }

    fn set_gst(&mut self, at: u64) {
        self.network.config.gst_us = at;
        if let Some((_, to)) = self.network.unstable.last_mut() {
            *to = at;
        }
    }

    /// Lets the messages in flight, or only those to `receiver`, arrive within the usual delay, unless the adversary
    /// withholds them. Links that keep the order of messages still do.
    pub(super) fn hasten(&mut self, receiver: Option<NodeId>) {
        let now = self.now;
        let travels = |flight: &InFlight| {
            let waits = flight.held || self.network.breaks_at(flight.from, flight.to).is_some();
            !waits && flight.arrives_at > now && receiver.is_none_or(|receiver| receiver == flight.to)
        };
        let messages: Vec<(u32, InFlight)> = self.oldest_first(travels).map(|(slot, flight)| (slot, *flight)).collect();
        // Also on empty links: a late message that was lost must not hold up those after it.
        let nodes = self.nodes.len();
        for to in NodeId::all(nodes).filter(|to| receiver.is_none_or(|receiver| receiver == *to)) {
            NodeId::all(nodes).for_each(|from| self.network.forget_arrivals(from, to));
        }
        for (slot, InFlight { id, from, to, arrives_at, .. }) in messages {
            let at = self.withholding.until(id, self.now).unwrap_or_else(|| {
                let (least, most) = (self.network.config.min_us, self.network.usual_delay());
                arrives_at.min(now + self.network.random.within(least, most) + self.network.slowness(from, to))
            });
            let at = self.network.in_turn(from, to, at);
            self.schedule(slot, at);
        }
    }

    /// Whether timers of the asynchronous model run for the time that their protocol gives. They do while a step chooses
    /// the delays, so that late messages are the only cause of a timeout.
    pub(super) fn has_steady_timers(&self) -> bool {
        // Nodes arm their first timers before the first step runs.
        let first = self.scenario.script.first();
        let at_start = self.script.next == 0
            && matches!(first, Some(Step { at_us: None | Some(0), verb: Verb::Destabilize(_), .. }));
        at_start || self.network.lateness.is_some()
    }

    /// Returns whether Δ does not bound delays at present: before GST, or after a `destabilize` step. The asynchronous
    /// model has no Δ, and is never called unstable.
    pub fn is_unstable(&self) -> bool {
        self.now < self.network.config.gst_us
    }

    /// Returns the periods in which the network was unstable, the oldest first.
    pub fn unstable_periods(&self) -> impl DoubleEndedIterator<Item = Period> {
        self.network.unstable.iter().map(|&(from, to)| Period { from, to: (to <= self.now).then_some(to) })
    }

    /// Returns GST, µs: the end of the last unstable period. `None` if the network is unstable, or has never been.
    pub fn stabilized_at(&self) -> Option<u64> {
        self.unstable_periods().next_back()?.to
    }

    /// Returns when the scenario ends the present unstable period, µs. `None` if the network is stable, or stays unstable
    /// until a person stabilizes it.
    pub fn stabilizes_at(&self) -> Option<u64> {
        if !self.is_unstable() {
            return None;
        }
        let mut gst = self.network.config.gst_us;
        let mut at = self.now;
        for step in &self.scenario.script[self.script.next..] {
            at = step.at_us.unwrap_or(at).max(at);
            match step.verb {
                _ if at > gst => break,
                Verb::Destabilize(_) if !self.is_overridden(&step.verb) => gst = UNKNOWN,
                Verb::Stabilize if !self.is_overridden(&step.verb) => return Some(at),
                _ => {}
            }
        }
        (gst != UNKNOWN).then_some(gst)
    }

    /// Returns whether a message in flight is due later than [`late_after`](crate::simulation::Network::late_after) allows. It may not have been in flight
    /// for that long yet. Under a manual scheduler no message is late.
    pub fn is_late(&self, flight: &InFlight) -> bool {
        let arrives_at = if flight.held { self.now } else { flight.arrives_at };
        !self.network.manual() && arrives_at.saturating_sub(flight.sent_at) > self.network.late_after()
    }

    /// Returns whether message `id` has been in flight for longer than [`late_after`](crate::simulation::Network::late_after), up to its arrival or up to
    /// now. The time in which it waited for a paused node counts. It needs the trace.
    pub fn was_late(&self, id: u32) -> bool {
        let Some(message) = self.trace.messages.get(id as usize) else { return false };
        let time = |event: u32| self.trace.events[event as usize].at;
        let until = match message.status {
            MessageStatus::InFlight => self.now,
            MessageStatus::Arrived => time(message.ended),
            MessageStatus::Lost | MessageStatus::LostAtOnce => return false,
        };
        !self.network.manual() && message.from != message.to && until - time(message.sent) > self.network.late_after()
    }

    /// Returns what the clock of `node` shows at the time `at`, µs, and by how many parts per million it runs fast. `None` in
    /// the asynchronous model, which has no clocks. A time before the last event counts as the time of that event.
    pub fn clock(&self, node: NodeId, at: u64) -> Option<(u64, i32)> {
        let clock = self.nodes[node].clock;
        (self.network.config.model != Model::Asynchronous).then(|| (clock.local(at.max(self.now)), clock.ppm()))
    }
}
