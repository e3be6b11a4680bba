//! Records *lapses*: periods in which a fault violates the network model's bounds on message delay (Δ), processing time
//! or clock drift. Recording them never changes an event.
//!
//! A lapse violates the synchronous model. Partial synchrony guarantees the bounds only from the global stabilisation
//! time (GST) on (Dwork, Lynch and Stockmeyer 1988), so there a lapse shows that GST had not been reached. A crash is
//! not a lapse, and the asynchronous model has no bounds to violate.
//!
//! | fault | the lapse begins | it ends |
//! |---|---|---|
//! | partition, or a cut in one direction | immediately | when no link is cut |
//! | pause | immediately | when the node resumes or crashes |
//! | delayed message | as soon as it is due later than Δ allows | when it arrives |
//! | message held for manual delivery | once it has waited for longer than Δ | when it arrives |
//! | dropped message between two nodes that are up | when it was sent | when it is dropped |
//! | clock jump | immediately | immediately |
//! | excessive clock drift | immediately | when the drift is within its bound again |
//!
//! A slowdown begins a lapse immediately if every message of a link then takes longer than Δ, and otherwise with the
//! first message that does. The lapse ends once the slowdown is removed and the slowed messages are due within Δ.

use super::World;
use crate::scenario::Model;
use crate::simulation::network::InFlight;
use crate::simulation::types::{Lapse, LapseCause};
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::NodeId;

/// The lapses of a run, oldest first. Only the last one can be open.
#[derive(Clone, Default)]
pub(super) struct Lapses {
    list: PersistentVec<Lapse>,
}

impl Lapses {
    pub(super) fn is_empty(&self) -> bool {
        self.list.is_empty()
    }

    fn is_open(&self) -> bool {
        self.list.last().is_some_and(|lapse| lapse.to.is_none())
    }

    /// Returns the end of the last lapse, in µs, or `None` if it is open or there is none.
    fn last_end(&self) -> Option<u64> {
        self.list.last()?.to
    }

    /// Adds an open lapse. If it overlaps the last one, opens that one again instead.
    fn open_or_extend(&mut self, lapse: Lapse) {
        match self.list.last_mut().filter(|last| last.to.is_none_or(|to| lapse.from <= to)) {
            Some(last) => last.to = None,
            None => self.list.push(lapse),
        }
    }

    fn end(&mut self, now: u64) {
        if let Some(last) = self.list.last_mut() {
            last.to = Some(now);
        }
    }
}

impl World {
    /// Returns the lapses up to the time `at`, in µs, oldest first. An `at` before the last event is treated as the
    /// time of that event. Messages still in flight count if they are already known to miss their deadline.
    pub fn lapses(&self, at: u64) -> Vec<Lapse> {
        let mut lapses: Vec<Lapse> = self.lapses.list.iter().copied().collect();
        if let Some(flight) = self.overdue_message(at) {
            match lapses.last_mut().filter(|last| last.to.is_none_or(|to| flight.sent_at <= to)) {
                Some(last) => last.to = None,
                None => lapses.push(self.lapse_of(flight)),
            }
        }
        lapses
    }

    /// Returns the cause of the lapse in progress at the time `at`, in µs, if there is one.
    pub fn lapse_cause(&self, at: u64) -> Option<LapseCause> {
        if let Some(cause) = self.active_fault() {
            return Some(cause);
        }
        let flight = self.overdue_message(at)?;
        Some(self.lapse_of(flight).cause)
    }

    /// Returns GST as known at the time `at`, in µs: the end of the last unstable period or lapse.
    ///
    /// Returns `None` if one is in progress or none has occurred, if the model is not partially synchronous, or if the
    /// scheduler is manual and therefore respects no bound.
    pub fn gst(&self, at: u64) -> Option<u64> {
        let bounded = self.network.config.model == Model::PartiallySynchronous && !self.network.manual();
        if !bounded || self.is_unstable() || self.lapse_cause(at).is_some() {
            return None;
        }
        self.stabilized_at().max(self.lapses.last_end())
    }

    /// Begins or ends a lapse after a step has changed the links, the nodes or their clocks.
    pub(super) fn update_lapse(&mut self) {
        match (self.active_fault(), self.lapses.is_open()) {
            (Some(cause), false) => {
                self.lapses.list.push(Lapse { cause, event: self.last_event(), from: self.now, to: None });
            }
            (None, true) => self.lapses.end(self.now),
            _ => {}
        }
    }

    /// Records a lapse if a message that reached its receiver at the time `reached`, in µs, missed its deadline.
    pub(super) fn note_late(&mut self, flight: &InFlight, reached: u64) {
        if reached > self.deadline(flight) {
            self.note_lapse(self.lapse_of(flight));
        }
    }

    /// Records a lapse if a message in flight is already overdue. Call this before a crash, because messages to and
    /// from a crashed node have no deadline.
    pub(super) fn note_overdue(&mut self) {
        if let Some(flight) = self.overdue_message(self.now).copied() {
            self.note_late(&flight, self.now);
        }
    }

    /// Records a lapse for a dropped message, unless the model allows the loss.
    pub(super) fn note_dropped(&mut self, flight: &InFlight) {
        if self.has_deadline(flight) && !self.is_before_gst() {
            self.note_lapse(Lapse { cause: LapseCause::LostMessage, ..self.lapse_of(flight) });
        }
    }

    /// Records a lapse for an instantaneous fault in the last event.
    pub(super) fn note_momentary(&mut self, cause: LapseCause) {
        self.note_lapse(Lapse { cause, event: self.last_event(), from: self.now, to: None });
    }

    /// Records a lapse that lasts at least until now.
    fn note_lapse(&mut self, lapse: Lapse) {
        if self.network.config.model == Model::Asynchronous {
            return;
        }
        self.lapses.open_or_extend(lapse);
        self.update_lapse();
    }

    /// Returns an active fault that violates the bounds until it is repaired.
    fn active_fault(&self) -> Option<LapseCause> {
        let config = &self.network.config;
        if config.model == Model::Asynchronous {
            return None;
        }
        if !self.network.is_fully_connected() {
            return Some(LapseCause::Cut);
        }
        let nodes = || NodeId::all(self.nodes.len());
        if let Some(node) = nodes().find(|node| self.paused(*node)) {
            return Some(LapseCause::Pause(node));
        }
        // A slowdown that leaves some messages on time counts from the first one that is late.
        let tolerated = if self.lapses.is_open() { 0 } else { config.delta_us.saturating_sub(config.min_us) };
        let is_slow = |from| nodes().any(|to| from != to && self.network.slowness(from, to) > tolerated);
        if self.network.has_slowdown && nodes().any(is_slow) {
            return Some(LapseCause::Slowdown);
        }
        let drifts = |node: &NodeId| self.nodes[*node].clock.ppm().unsigned_abs() > config.drift_ppm;
        nodes().find(drifts).map(LapseCause::Clock)
    }

    /// Returns the oldest message in flight that misses its deadline, as far as that is known at the time `at`, in µs.
    fn overdue_message(&self, at: u64) -> Option<&InFlight> {
        if self.network.config.model == Model::Asynchronous {
            return None;
        }
        // Under a manual scheduler, time passes only in events.
        let now = if self.network.manual() { self.now } else { at.max(self.now) };
        let misses_deadline = |flight: &&InFlight| {
            let earliest_arrival = if flight.held { now } else { flight.arrives_at };
            self.has_deadline(flight) && self.deadline(flight) < earliest_arrival
        };
        self.in_flight().map(|(_, flight)| flight).filter(misses_deadline).min_by_key(|flight| flight.id)
    }

    /// Returns the time by which a message must arrive, in µs: Δ after it was sent, or after the bounds began to hold
    /// again.
    fn deadline(&self, flight: &InFlight) -> u64 {
        let timely_since = self.lapses.last_end().unwrap_or(0);
        let config = &self.network.config;
        // A `destabilize` step postpones GST, but the synchronous model has none.
        let gst_us = if config.model == Model::Synchronous { 0 } else { config.gst_us };
        flight.sent_at.max(gst_us).max(timely_since) + config.delta_us
    }

    /// Returns whether a message is between two nodes that are up. The models promise nothing about other messages.
    fn has_deadline(&self, flight: &InFlight) -> bool {
        flight.from != flight.to && self.nodes[flight.from].up && self.nodes[flight.to].up
    }

    /// Returns the lapse that a late message begins.
    fn lapse_of(&self, flight: &InFlight) -> Lapse {
        let slowed = self.network.slowness(flight.from, flight.to) > 0;
        let cause = if slowed { LapseCause::Slowdown } else { LapseCause::LateMessage };
        Lapse { cause, event: flight.sent, from: flight.sent_at, to: None }
    }
}
