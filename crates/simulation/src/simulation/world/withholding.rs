//! An adversary that prevents progress only by delaying messages, as far as the network model allows. It loses no
//! message and crashes no node. The script steps `start-adversary` and `stop-adversary` control it.
//!
//! - If the protocol needs timeouts for progress, the adversary withholds all messages from a leader, all requests to
//!   store a value, and their acknowledgements, until the receiver has entered a later epoch (term, ballot or view).
//!   The messages are then stale, so every leader appears to have crashed and every ballot is superseded.
//! - Other protocols have no epoch change to wait for, so all their messages get the same fixed delay.
//!
//! | model | a withheld message arrives at the latest |
//! |---|---|
//! | synchronous | Δ after it was sent |
//! | partially synchronous | Δ after it was sent or after GST, whichever is later |
//! | asynchronous | after many times the longest timeout, so that every delay is finite |
//!
//! No message arrives before its [own arrival](super::own_arrivals): the time that the network has given it.
//!
//! Unlike the `adversary` scheduler, this adversary does not search future states, so it can start and stop at any
//! point of a run with clients.

use super::World;
use super::own_arrivals::OwnArrivals;
use crate::scenario::Model;
use crate::simulation::network::InFlight;
use crate::simulation::trace::EventKind;
use crate::simulation::types::Period;
use consensus_protocols::protocol::{MAX_NODES, NodeId, Purpose, TimingModel};
use std::collections::VecDeque;

/// The shortest time after which the adversary decides whether to go on withholding a message, in µs.
const REVIEW_US: u64 = 10_000_000;
/// The number of timeouts after which the adversary stops waiting for a receiver to change its epoch.
const MAX_AWAITED_TIMEOUTS: u64 = 8;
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
    slot: u32,
    to: NodeId,
    /// It is released when its receiver is in a later epoch than this one.
    epoch: u64,
    /// The time at which it arrives unless the adversary extends its delay, in µs.
    until: u64,
}

/// The state of the adversary of a `start-adversary` step.
#[derive(Clone, Debug, Default)]
pub(super) struct Withholding {
    active: bool,
    periods: Vec<Period>,
    /// The withheld messages, sorted by id.
    messages: VecDeque<Withheld>,
    pub own_arrivals: OwnArrivals,
    /// The time at which it has first let a message arrive that it was free to withhold for longer, in µs.
    gave_up_at: Option<u64>,
    /// By receiver: a lower bound on the epochs of its withheld messages. It spares most events a search of them.
    min_epochs: [u64; MAX_NODES],
    /// The time until which the delays were last extended, in µs.
    next_review_at: u64,
    /// Whether the adversary has moved GST, which then comes when the adversary stops.
    pub has_moved_gst: bool,
}

impl Withholding {
    pub(crate) fn is_active(&self) -> bool {
        self.active
    }

    fn start(&mut self, now: u64) {
        if !self.active {
            self.periods.push(Period { from: now, to: None });
        }
        self.active = true;
        self.next_review_at = 0;
        self.gave_up_at = None;
        self.messages.clear();
    }

    pub(super) fn stop(&mut self, now: u64) {
        self.active = false;
        self.has_moved_gst = false;
        self.messages.clear();
        if let Some(period) = self.periods.last_mut() {
            period.to.get_or_insert(now);
        }
    }

    /// Returns the time until which message `id` is withheld, in µs, or `None` if it is not withheld at `now`.
    pub(crate) fn until(&self, id: u32, now: u64) -> Option<u64> {
        Some(self.find(id)?.until).filter(|until| *until > now)
    }

    fn find(&self, id: u32) -> Option<Withheld> {
        let index = self.messages.binary_search_by_key(&id, |message| message.id).ok()?;
        Some(self.messages[index])
    }

    fn add(&mut self, message: Withheld, now: u64) {
        while self.messages.front().is_some_and(|oldest| oldest.until < now) {
            self.messages.pop_front();
        }
        let min_epoch = &mut self.min_epochs[message.to.index()];
        *min_epoch = message.epoch.min(*min_epoch);
        self.messages.push_back(message);
    }

    /// Withholds no message beyond `deadline`, in µs.
    pub(crate) fn limit_to(&mut self, deadline: u64) {
        for message in &mut self.messages {
            message.until = message.until.min(deadline);
        }
    }

    /// Releases the messages to `node` from before `epoch`, and returns whether there were any.
    fn release(&mut self, node: NodeId, epoch: u64, now: u64) -> bool {
        if epoch <= self.min_epochs[node.index()] {
            return false;
        }
        self.min_epochs[node.index()] = epoch;
        self.messages.retain(|message| message.until >= now);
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

    /// Returns whether an adversary is active and Δ does not limit it: in the asynchronous model, or before GST.
    pub fn has_unbounded_adversary(&self) -> bool {
        self.has_active_adversary() && (self.network.config.model == Model::Asynchronous || self.is_before_gst())
    }

    /// Returns the periods between `start-adversary` and `stop-adversary`, oldest first.
    pub fn adversary_periods(&self) -> &[Period] {
        &self.withholding.periods
    }

    /// Returns when the present adversary has first given up waiting for a receiver to change its epoch, in µs.
    pub fn adversary_gave_up_at(&self) -> Option<u64> {
        self.withholding.gave_up_at.filter(|_| self.withholding.active)
    }

    /// Returns whether the adversary withholds message `id` at present.
    pub fn is_withheld(&self, id: u32) -> bool {
        self.withholding.until(id, self.now).is_some()
    }

    /// Executes a `start-adversary` step.
    pub(super) fn start_adversary(&mut self) {
        let moves_gst = self.network.config.model == Model::PartiallySynchronous && !self.is_unstable();
        if self.withholding.active && !moves_gst {
            return;
        }
        self.record_network_fault(EventKind::StartAdversary, 0);
        if moves_gst {
            self.postpone_gst();
        }
        self.begin_withholding(moves_gst);
    }

    /// Activates the adversary, which also withholds the messages in flight.
    pub(super) fn begin_withholding(&mut self, has_moved_gst: bool) {
        self.withholding.has_moved_gst = has_moved_gst;
        self.withholding.start(self.now);
        let slots: Vec<u32> = self.oldest_first(|flight| !flight.held).map(|(slot, _)| slot).collect();
        for slot in slots {
            let InFlight { id, arrives_at, .. } = self.traffic[slot];
            self.withholding.own_arrivals.set(id, arrives_at, self.now);
            self.try_withhold(slot);
        }
        self.reschedule_arrivals(None);
    }

    /// Executes a `stop-adversary` step.
    pub(super) fn stop_adversary(&mut self) {
        if self.withholding.active {
            self.record_network_fault(EventKind::StopAdversary, 0);
            if self.withholding.has_moved_gst && self.is_unstable() && self.network.lateness.is_none() {
                self.set_gst(self.now);
            }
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

    /// Adds a message to the withheld ones if it could lead to progress. Returns when it is due.
    fn try_withhold(&mut self, slot: u32) -> Option<u64> {
        let flight @ InFlight { id, from, to, .. } = self.traffic[slot];
        if from == to || self.network.blocked(from, to) {
            return None;
        }
        let (epoch, delay) = match self.scenario.protocol.timing {
            TimingModel::PartiallySynchronous => {
                (self.epoch_to_outlast(slot)?, REVIEW_US.max(self.withholding.next_review_at.saturating_sub(self.now)))
            }
            _ if self.scenario.protocol.is_leaderless_log() => (FINAL_EPOCH, LOG_DELAY_US),
            TimingModel::Synchronous | TimingModel::Asynchronous => (FINAL_EPOCH, FIXED_DELAY_US),
        };
        let deadline = self.model_deadline(&flight);
        // Another fault has already delayed the message for longer than the adversary may.
        if flight.arrives_at > deadline {
            return None;
        }
        let until = deadline.min(self.now + delay).max(self.withholding.own_arrivals.get(id));
        self.withholding.add(Withheld { id, slot, to, epoch, until }, self.now);
        Some(until)
    }

    /// Returns the latest arrival that the network model allows for a message, in µs.
    fn model_deadline(&self, flight: &InFlight) -> u64 {
        let config = &self.network.config;
        match config.model {
            Model::Synchronous => flight.sent_at + config.delta_us,
            Model::PartiallySynchronous => flight.sent_at.max(config.gst_us) + config.delta_us,
            Model::Asynchronous => u64::MAX,
        }
    }

    /// Returns whether the adversary goes on withholding the message in `slot`, which is due now. If so, extends the
    /// delays of all withheld messages, by more the older this one is, so that reviews become rarer as messages pile up.
    pub(super) fn extend_withholding(&mut self, slot: u32) -> bool {
        let Some(due) = self.withholding.find(self.traffic[slot].id) else { return false };
        // The user, or a connection that resumes, has brought the message forward.
        if due.until != self.now {
            return false;
        }
        let max_delay_us = MAX_AWAITED_TIMEOUTS.saturating_mul(self.longest_wait_us());
        let next_review_at = self.now + REVIEW_US.max((self.now - self.traffic[slot].sent_at) / 2);
        if self.extended_delay(due, max_delay_us, next_review_at).is_none() {
            if self.extended_delay(due, u64::MAX, next_review_at).is_some() {
                self.withholding.gave_up_at.get_or_insert(self.now);
            }
            return false;
        }
        self.withholding.next_review_at = next_review_at;
        for index in 0..self.withholding.messages.len() {
            if let Some(until) = self.extended_delay(self.withholding.messages[index], max_delay_us, next_review_at) {
                self.withholding.messages[index].until = until;
            }
        }
        self.reschedule(None, self.now, |_, flight| flight.arrives_at);
        true
    }

    /// Returns the time until which `message` can be withheld next, or `None` if it has to arrive when it is due.
    fn extended_delay(&self, message: Withheld, max_delay_us: u64, next_review_at: u64) -> Option<u64> {
        if message.epoch == FINAL_EPOCH || message.until < self.now || !self.traffic.contains(message.id, message.slot)
        {
            return None;
        }
        let flight = &self.traffic[message.slot];
        let can_arrive = self.nodes[flight.to].up && !self.network.blocked(flight.from, flight.to);
        let until = self.model_deadline(flight).min(next_review_at);
        (can_arrive && self.now - flight.sent_at < max_delay_us && until > self.now).then_some(until)
    }

    /// Returns the longest time for which a node or a client may wait before it tries again, in µs.
    fn longest_wait_us(&self) -> u64 {
        let client_us = self.scenario.clients.map_or(0, |clients| clients.timeout_us);
        self.longest_timer_us().max(client_us)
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
