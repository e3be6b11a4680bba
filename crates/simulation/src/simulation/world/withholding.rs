//! The adversary of the steps `start-adversary` and `stop-adversary`. It chooses delays and does nothing else: it loses no
//! message and crashes no node, which the asynchronous model allows.
//!
//! - Against a protocol that needs timeouts for progress, it withholds every message of a leader, every request to
//!   store a value, and its acknowledgement, until the receiver has moved on to a later epoch. The message then arrives and is
//!   out of date. So each leader looks crashed, and each ballot is overtaken.
//! - Other protocols have no epoch that it could wait for. It delays all their messages by the same time.
//!
//! Every delay is finite. Unlike the scheduler `adversary`, it does not look ahead, so it can start and stop at any moment
//! of a run with clients. A node that never gives up its epoch gets the message in the end, and the run goes on.

use super::World;
use crate::simulation::network::InFlight;
use crate::simulation::trace::EventKind;
use crate::simulation::types::Period;
use consensus_protocols::protocol::{NodeId, Purpose, TimingModel};

/// The longest time for which a message waits for a later epoch, µs. It exceeds every default timeout and backoff.
const UNTIL_OUTDATED_US: u64 = 10_000_000;
/// The delay of every message of a protocol without such epochs, µs.
const DELAY_US: u64 = 1_000_000;
/// The same for a log, which takes several steps for each command. It exceeds every default election timeout.
const LOG_DELAY_US: u64 = 400_000;

/// A message that the adversary withholds.
#[derive(Clone, Copy, Debug)]
struct Withheld {
    id: u32,
    to: NodeId,
    /// It is released when its receiver is in a later epoch than this one.
    epoch: u64,
    /// The time at which it arrives in any case, µs.
    until: u64,
}

/// The state of the adversary of a `start-adversary` step.
#[derive(Clone, Debug, Default)]
pub(super) struct Withholding {
    active: bool,
    periods: Vec<Period>,
    /// In the order of their ids.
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

    /// Returns the time until which message `id` is withheld, µs, or `None` if it is not withheld at `now`.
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
    /// Returns whether an adversary holds up progress: that of a `start-adversary` step, or the scheduler `adversary`.
    pub fn is_held_up(&self) -> bool {
        self.withholding.active || self.network.adversarial()
    }

    /// Returns the periods between `start-adversary` and `stop-adversary`, the oldest first.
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
        self.fault(EventKind::StartAdversary, NodeId(0), NodeId(0), 0);
        self.withholding.start(self.now);
        let slots: Vec<u32> = self.oldest_first(|flight| !flight.held).map(|(slot, _)| slot).collect();
        for slot in slots {
            self.consider(slot);
        }
        self.hasten(None);
    }

    /// Executes a `stop-adversary` step.
    pub(super) fn stop_adversary(&mut self) {
        if self.withholding.active {
            self.fault(EventKind::StopAdversary, NodeId(0), NodeId(0), 0);
            self.withholding.stop(self.now);
            self.hasten(None);
        }
    }

    /// Withholds the message that was just sent, if it could lead to progress.
    pub(super) fn withhold(&mut self, slot: u32) {
        if let Some(until) = self.consider(slot) {
            let InFlight { from, to, .. } = self.traffic[slot];
            let at = self.network.in_turn(from, to, until);
            self.schedule(slot, at);
        }
    }

    /// Adds a message to the withheld ones if it could lead to progress. Returns when it arrives at the latest.
    fn consider(&mut self, slot: u32) -> Option<u64> {
        let InFlight { id, from, to, .. } = self.traffic[slot];
        if from == to || self.network.blocked(from, to) {
            return None;
        }
        let (epoch, delay) = match self.scenario.protocol.timing {
            TimingModel::PartiallySynchronous => (self.epoch_to_outlast(slot)?, UNTIL_OUTDATED_US),
            _ if self.scenario.protocol.is_leaderless_log() => (u64::MAX, LOG_DELAY_US),
            TimingModel::Synchronous | TimingModel::Asynchronous => (u64::MAX, DELAY_US),
        };
        let until = self.now + delay;
        self.withholding.messages.push(Withheld { id, to, epoch, until });
        Some(until)
    }

    /// Returns the epoch of a message that can lead to progress in that epoch.
    fn epoch_to_outlast(&self, slot: u32) -> Option<u64> {
        let InFlight { from, to, .. } = self.traffic[slot];
        let (sender, receiver) = (self.cluster.summary(from)?, self.cluster.summary(to)?);
        let contents = self.message_contents(slot);
        let epoch = if contents.epoch > 0 { contents.epoch } else { sender.epoch };
        // A new leader can take over entries from a follower, which then acknowledges them without having been sent any.
        let acknowledges = contents.purpose == Purpose::Stored && sender.last > self.progress.frontier;
        ((sender.leads || contents.purpose == Purpose::Store || acknowledges) && receiver.epoch <= epoch)
            .then_some(epoch)
    }

    /// Releases the messages to `node` that are out of date after its last step.
    pub(super) fn release_outdated(&mut self, node: NodeId) {
        let Some(summary) = self.cluster.summary(node) else { return };
        if self.withholding.release(node, summary.epoch, self.now) {
            self.hasten(Some(node));
        }
    }
}
