//! Lapses: the periods in which a fault suspends the bounds of a model on delays, steps and clocks.
//!
//! A synchronous run with a lapse is not synchronous. Partial synchrony promises the bounds only from GST on (Dwork, Lynch and
//! Stockmeyer 1988), so there a lapse shows that GST had not come. A crash is no lapse, and the asynchronous model has no
//! bounds to suspend. Lapses are only recorded: they change no event.
//!
//! | fault | the lapse begins | it ends |
//! |---|---|---|
//! | partition, or a cut in one direction | at once | when no link is cut |
//! | pause | at once | when the node resumes or crashes |
//! | slowdown | at once if every message of a link then takes longer than Δ; otherwise with the first message that does | when it is removed, and the slow messages are at most Δ from their arrival |
//! | delayed message | as soon as it is due later than Δ allows | when it arrives |
//! | held message | once it has waited for longer than Δ | when it arrives |
//! | dropped message between two nodes that are up | when it was sent | when it is dropped |
//! | change of a clock | at once | at once after a jump; after a change of rate, when the drift is within its bound again |

use super::World;
use crate::scenario::Model;
use crate::simulation::network::InFlight;
use crate::simulation::types::{Lapse, LapseCause};
use consensus_protocols::persistent_vec::PersistentVec;
use consensus_protocols::protocol::NodeId;

/// The lapses of a run, the oldest first. Only the last one can be open.
#[derive(Clone, Default)]
pub(super) struct Lapses {
    list: PersistentVec<Lapse>,
}

impl Lapses {
    pub fn is_empty(&self) -> bool {
        self.list.is_empty()
    }

    fn is_open(&self) -> bool {
        self.list.last().is_some_and(|lapse| lapse.to.is_none())
    }

    /// Returns the end of the last lapse, µs, or `None` if it is open or there is none.
    fn last_end(&self) -> Option<u64> {
        self.list.last()?.to
    }

    /// Adds an open lapse. If it overlaps the last one, opens that one again instead.
    fn join(&mut self, lapse: Lapse) {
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
    /// Returns the lapses up to the time `at`, µs, the oldest first. A time before the last event counts as the time of that
    /// event. A message counts as soon as it is due too late, and a held one as soon as it has waited too long.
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

    /// Returns what suspends the bounds at the time `at`, µs, if a lapse lasts.
    pub fn lapse_cause(&self, at: u64) -> Option<LapseCause> {
        self.lasting_fault().or_else(|| Some(self.lapse_of(self.overdue_message(at)?).cause))
    }

    /// Returns GST as far as the run tells by the time `at`, µs: the end of the last unstable period or lapse. `None` while one of
    /// them lasts, if there never was one, in the other models, and under a manual scheduler, which keeps no bound.
    pub fn gst(&self, at: u64) -> Option<u64> {
        let bounded = self.network.config.model == Model::PartiallySynchronous && !self.network.manual();
        if !bounded || self.is_unstable() || self.lapse_cause(at).is_some() {
            return None;
        }
        self.stabilized_at().max(self.lapses.last_end())
    }

    /// Begins or ends a lapse after a step has changed the links, the nodes or their clocks.
    pub(super) fn review_lapse(&mut self) {
        match (self.lasting_fault(), self.lapses.is_open()) {
            (Some(cause), false) => {
                self.lapses.list.push(Lapse { cause, event: self.events.saturating_sub(1), from: self.now, to: None });
            }
            (None, true) => self.lapses.end(self.now),
            _ => {}
        }
    }

    /// Records a message that took longer than the model allows, if it reached its receiver at the time `reached`, µs.
    pub(super) fn note_late(&mut self, flight: &InFlight, reached: u64) {
        if reached > self.deadline(flight) {
            self.note_lapse(self.lapse_of(flight));
        }
    }

    /// Records a message that is overdue by now, before a crash excuses it.
    pub(super) fn note_overdue(&mut self) {
        if let Some(flight) = self.overdue_message(self.now).copied() {
            self.note_late(&flight, self.now);
        }
    }

    /// Records a message that is dropped.
    pub(super) fn note_dropped(&mut self, flight: &InFlight) {
        if self.is_owed(flight) && !self.is_before_gst() {
            self.note_lapse(Lapse { cause: LapseCause::LostMessage, ..self.lapse_of(flight) });
        }
    }

    /// Records a fault of the last event that takes no time.
    pub(super) fn note_momentary(&mut self, cause: LapseCause) {
        self.note_lapse(Lapse { cause, event: self.events.saturating_sub(1), from: self.now, to: None });
    }

    /// Records a lapse that lasts at least until now.
    fn note_lapse(&mut self, lapse: Lapse) {
        if self.network.config.model == Model::Asynchronous {
            return;
        }
        self.lapses.join(lapse);
        self.review_lapse();
    }

    /// Returns a fault that suspends the bounds until a step ends it.
    fn lasting_fault(&self) -> Option<LapseCause> {
        let config = &self.network.config;
        if config.model == Model::Asynchronous {
            return None;
        }
        let nodes = NodeId::all(self.nodes.len());
        // A slowdown that leaves some messages on time counts from the first one that is late.
        let tolerated = if self.lapses.is_open() { 0 } else { config.delta_us.saturating_sub(config.min_us) };
        let is_slow = |from| nodes.clone().any(|to| from != to && self.network.slowness(from, to) > tolerated);
        let drifts = |node: &NodeId| self.nodes[*node].clock.ppm().unsigned_abs() > config.drift_ppm;
        (!self.network.whole())
            .then_some(LapseCause::Cut)
            .or_else(|| nodes.clone().find(|node| self.paused(*node)).map(LapseCause::Pause))
            .or_else(|| nodes.clone().any(is_slow).then_some(LapseCause::Slowdown))
            .or_else(|| nodes.clone().find(drifts).map(LapseCause::Clock))
    }

    /// Returns the oldest message in flight that misses its deadline, as far as that is known at the time `at`, µs.
    fn overdue_message(&self, at: u64) -> Option<&InFlight> {
        if self.network.config.model == Model::Asynchronous {
            return None;
        }
        // Under a manual scheduler, time passes only in events.
        let now = if self.network.manual() { self.now } else { at.max(self.now) };
        let misses = |flight: &&InFlight| {
            self.is_owed(flight) && self.deadline(flight) < if flight.held { now } else { flight.arrives_at }
        };
        self.in_flight().map(|(_, flight)| flight).filter(misses).min_by_key(|flight| flight.id)
    }

    /// Returns the time by which a message must arrive, µs: Δ after it was sent, or after the bounds began to hold again.
    fn deadline(&self, flight: &InFlight) -> u64 {
        let timely_since = self.lapses.last_end().unwrap_or(0);
        flight.sent_at.max(self.network.config.gst_us).max(timely_since) + self.network.config.delta_us
    }

    /// Returns whether a message is between two nodes that are up. The models promise nothing about other messages.
    fn is_owed(&self, flight: &InFlight) -> bool {
        flight.from != flight.to && self.nodes[flight.from].up && self.nodes[flight.to].up
    }

    /// Returns the lapse that a late message begins.
    fn lapse_of(&self, flight: &InFlight) -> Lapse {
        let slowed = self.network.slowness(flight.from, flight.to) > 0;
        let cause = if slowed { LapseCause::Slowdown } else { LapseCause::LateMessage };
        Lapse { cause, event: flight.sent, from: flight.sent_at, to: None }
    }
}
