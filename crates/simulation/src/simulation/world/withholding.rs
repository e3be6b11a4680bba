//! An adversary that prevents progress only by delaying messages, as the asynchronous model allows. It loses no message
//! and crashes no node. The script steps `start-adversary` and `stop-adversary` control it.
//!
//! - If the protocol needs timeouts for progress, the adversary withholds all messages from a leader, all requests to
//!   store a value, and their acknowledgements, until the receiver has entered a later epoch (term, ballot or view).
//!   The messages are then stale, so every leader appears to have crashed and every ballot is superseded.
//! - Other protocols have no epoch change to wait for, so all their messages get the same fixed delay.
//!
//! Every delay is finite: a node that stays in its epoch eventually receives the message. Unlike the `adversary`
//! scheduler, this adversary does not search future states, so it can start and stop at any point of a run with
//! clients.

use super::World;
use crate::simulation::network::InFlight;
use crate::simulation::trace::EventKind;
use crate::simulation::types::Period;
use consensus_protocols::protocol::{NodeId, Purpose, TimingModel};

/// The longest time for which a message waits for a later epoch, in µs. It exceeds every default timeout and backoff.
const MAX_WITHHOLD_US: u64 = 10_000_000;
/// The delay of every message of a protocol without such epochs, in µs.
const FIXED_DELAY_US: u64 = 1_000_000;
/// The fixed delay for a leaderless log, which needs several steps per command, in µs. It exceeds every default
/// election timeout.
const LOG_DELAY_US: u64 = 400_000;
/// An epoch that no receiver ever leaves, so that only the end of the delay releases the message.
const FINAL_EPOCH: u64 = u64::MAX;

/// A message that the adversary withholds.
#[derive(Clone, Copy, Debug)]
struct Withheld {
    id: u32,
    to: NodeId,
    /// It is released when its receiver is in a later epoch than this one.
    epoch: u64,
    /// The time at which it arrives in any case, in µs.
    until: u64,
}

/// The state of the adversary of a `start-adversary` step.
#[derive(Clone, Debug, Default)]
pub(super) struct Withholding {
    active: bool,
    periods: Vec<Period>,
    /// The withheld messages, sorted by id.
    messages: Vec<Withheld>,
}

impl Withholding {
    pub fn is_active(&self) -> bool {
        self.active
    }

    fn start(&mut self, now: u64) {
        self.active = true;
        self.periods.push(Period { from: now, to: None });
    }

    pub fn stop(&mut self, now: u64) {
        self.active = false;
        self.messages.clear();
        if let Some(period) = self.periods.last_mut() {
            period.to.get_or_insert(now);
        }
    }

    /// Returns the time until which message `id` is withheld, in µs, or `None` if it is not withheld at `now`.
    pub fn until(&self, id: u32, now: u64) -> Option<u64> {
        let index = self.messages.binary_search_by_key(&id, |message| message.id).ok()?;
        Some(self.messages[index].until).filter(|until| *until > now)
    }

    /// Releases the messages to `node` from before `epoch`, and returns whether there were any.
    fn release(&mut self, node: NodeId, epoch: u64, now: u64) -> bool {
        self.messages.retain(|message| message.until > now);
        let before = self.messages.len();
        self.messages.retain(|message| message.to != node || message.epoch >= epoch);
        self.messages.len() < before
    }
}

impl World {
    /// Returns whether an adversary is active, either from a `start-adversary` step or as the scheduler.
    pub fn has_active_adversary(&self) -> bool {
        self.withholding.active || self.network.adversarial()
    }

    /// Returns the periods between `start-adversary` and `stop-adversary`, oldest first.
    pub fn adversary_periods(&self) -> &[Period] {
        &self.withholding.periods
    }

    /// Returns whether the adversary withholds message `id` at present.
    pub fn is_withheld(&self, id: u32) -> bool {
        self.withholding.until(id, self.now).is_some()
    }

    /// Executes a `start-adversary` step.
    pub(super) fn start_adversary(&mut self) {
        if self.withholding.active {
            return;
        }
        self.record_network_fault(EventKind::StartAdversary, 0);
        self.withholding.start(self.now);
        let slots: Vec<u32> = self.oldest_first(|flight| !flight.held).map(|(slot, _)| slot).collect();
        for slot in slots {
            self.try_withhold(slot);
        }
        self.reschedule_arrivals(None);
    }

    /// Executes a `stop-adversary` step.
    pub(super) fn stop_adversary(&mut self) {
        if self.withholding.active {
            self.record_network_fault(EventKind::StopAdversary, 0);
            self.withholding.stop(self.now);
            self.reschedule_arrivals(None);
        }
    }

    /// Withholds the message that was just sent, if it could lead to progress.
    pub(super) fn withhold(&mut self, slot: u32) {
        if let Some(until) = self.try_withhold(slot) {
            let InFlight { from, to, .. } = self.traffic[slot];
            let at = self.network.enforce_fifo(from, to, until);
            self.schedule_arrival(slot, at);
        }
    }

    /// Adds a message to the withheld ones if it could lead to progress. Returns when it arrives at the latest.
    fn try_withhold(&mut self, slot: u32) -> Option<u64> {
        let InFlight { id, from, to, .. } = self.traffic[slot];
        if from == to || self.network.blocked(from, to) {
            return None;
        }
        let (epoch, delay) = match self.scenario.protocol.timing {
            TimingModel::PartiallySynchronous => (self.epoch_to_outlast(slot)?, MAX_WITHHOLD_US),
            _ if self.scenario.protocol.is_leaderless_log() => (FINAL_EPOCH, LOG_DELAY_US),
            TimingModel::Synchronous | TimingModel::Asynchronous => (FINAL_EPOCH, FIXED_DELAY_US),
        };
        let until = self.now + delay;
        self.withholding.messages.push(Withheld { id, to, epoch, until });
        Some(until)
    }

    /// Returns the epoch that the receiver must leave before it gets the message in `slot`, or `None` if the message
    /// cannot lead to progress.
    fn epoch_to_outlast(&self, slot: u32) -> Option<u64> {
        let InFlight { from, to, .. } = self.traffic[slot];
        let sender = self.cluster.summary(from)?;
        let receiver = self.cluster.summary(to)?;
        let contents = self.message_contents(slot);
        let epoch = if contents.epoch > 0 { contents.epoch } else { sender.epoch };
        // A new leader can take over entries from a follower, which then acknowledges them without having been sent
        // any.
        let acknowledges = contents.purpose == Purpose::Stored && sender.last > self.progress.frontier;
        let helps_progress = sender.leads || contents.purpose == Purpose::Store || acknowledges;
        let is_current = receiver.epoch <= epoch;
        (helps_progress && is_current).then_some(epoch)
    }

    /// Releases the messages to `node` that are out of date after its last step.
    pub(super) fn release_outdated(&mut self, node: NodeId) {
        let Some(summary) = self.cluster.summary(node) else { return };
        if self.withholding.release(node, summary.epoch, self.now) {
            self.reschedule_arrivals(Some(node));
        }
    }
}
