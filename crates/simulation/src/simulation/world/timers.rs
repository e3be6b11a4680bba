//! Arms, queues and fires the nodes' timers. All times are in µs.
//!
//! Timers are re-armed far more often than they fire. Re-arming for a later time therefore leaves the old entry in the
//! event queue, and the timer is queued again only when that entry becomes due. Sequence numbers (`seq`) tell current
//! entries from stale ones; a `queued_seq` of 0 means that the timer has no entry.

use super::World;
use crate::scenario::Model;
use crate::simulation::nodes::{TimeoutChange, TimerState};
use crate::simulation::queue::{Due, Entry};
use crate::simulation::trace::EventKind;
use consensus_protocols::erased::cluster::Input;
use consensus_protocols::protocol::{NodeId, TimerPurpose};

/// How many times the asynchronous model can double a timeout.
const MAX_TIMEOUT_DOUBLINGS: u32 = 4;

impl World {
    /// Arms a timer for a random duration within `min..=max`. `cause` is the event that arms it.
    pub(super) fn set_timer(&mut self, node: NodeId, timer: u8, min: u64, max: u64, cause: u32) {
        self.record_timeout(node, timer, (min, max));
        let duration = self.timer_random.within(min, max);
        let (local_deadline, true_deadline) = if self.network.config().model == Model::Asynchronous {
            // This model has no local clocks.
            let deadline = self.now + self.draw_asynchronous_timeout(duration);
            (deadline, deadline)
        } else {
            let clock = self.nodes[node].clock;
            let local_deadline = clock.local(self.now) + duration;
            (local_deadline, clock.true_time_at(local_deadline, self.now))
        };

        let seq = self.queue.reserve_seq();
        let timer_state = &mut self.nodes[node].timers[usize::from(timer)];
        *timer_state = TimerState {
            is_armed: true,
            local: local_deadline,
            at: true_deadline,
            since: self.now,
            range: (min, max),
            seq,
            cause,
            ..*timer_state
        };
        self.enqueue_timer(node, timer);
    }

    /// Adds to the [`World::timeout_changes`] if `timer` detects failures.
    #[inline]
    fn record_timeout(&mut self, node: NodeId, timer: u8, range_us: (u64, u64)) {
        if !self.options.trace || self.nodes[node].timeout_us == range_us {
            return;
        }
        if self.nodes.election_timer.is_none() && self.cluster.timer_purpose(node, timer) == TimerPurpose::Election {
            self.nodes.election_timer = Some(timer);
        }
        if self.nodes.election_timer == Some(timer) {
            self.nodes[node].timeout_us = range_us;
            self.nodes.timeout_changes.push(TimeoutChange { at: self.now, node, range_us });
        }
    }

    /// Returns how the nodes' timeouts have changed, oldest first. It is empty if the run records no trace.
    pub fn timeout_changes(&self) -> impl DoubleEndedIterator<Item = &TimeoutChange> {
        self.nodes.timeout_changes.iter()
    }

    pub(super) fn is_armed(&self, node: NodeId, timer: u8) -> bool {
        self.nodes[node].timers.get(usize::from(timer)).is_some_and(|state| state.is_armed)
    }

    /// Returns the longest time that any timer could have run for when it was last armed.
    pub(super) fn longest_timer_us(&self) -> u64 {
        let timers = NodeId::all(self.nodes.len()).flat_map(|node| &self.nodes[node].timers);
        let requested_us = timers.map(|timer| timer.range.1).max().unwrap_or(0);
        let is_scaled = self.network.config().model == Model::Asynchronous && !self.has_exact_timers();
        if is_scaled { requested_us.saturating_mul(1 << MAX_TIMEOUT_DOUBLINGS) } else { requested_us }
    }

    /// Scales `duration` by a random factor from 1/8 to 16, because timeouts carry no information in the asynchronous
    /// model.
    fn draw_asynchronous_timeout(&mut self, duration: u64) -> u64 {
        if self.has_exact_timers() {
            return duration;
        }
        let eighths = self.timer_random.within(1, 8);
        let power_of_two = self.timer_random.doubling(MAX_TIMEOUT_DOUBLINGS);
        (duration * eighths / 8).saturating_mul(power_of_two)
    }

    /// Returns whether `entry` should fire its timer. If the timer was re-armed for a later time, queues it again.
    pub(super) fn timer_due(&mut self, entry: Entry, node: u8, timer: u8) -> bool {
        let timer_state = &mut self.nodes[NodeId(node)].timers[usize::from(timer)];
        if timer_state.queued_seq != entry.seq {
            return false;
        }
        // A clock that was set back or slowed down makes the timer fire later.
        if timer_state.is_armed && timer_state.seq == entry.seq && timer_state.at <= entry.at {
            return true;
        }
        timer_state.queued_seq = 0;
        if timer_state.is_armed {
            self.enqueue_timer(NodeId(node), timer);
        }
        false
    }

    /// Adds an entry for the timer to the queue, unless an earlier one is there.
    #[inline(always)]
    pub(super) fn enqueue_timer(&mut self, node: NodeId, timer: u8) {
        if self.network.manual() {
            return;
        }
        let timer_state = &mut self.nodes[node].timers[usize::from(timer)];
        if timer_state.queued_seq == 0 || timer_state.queued_at > timer_state.at {
            timer_state.queued_seq = timer_state.seq;
            timer_state.queued_at = timer_state.at;
            self.queue.push(timer_state.at, timer_state.seq, Due::Timer { node: node.0, timer });
        }
    }

    /// Fires a timer of a running node.
    pub(super) fn fire(&mut self, node: NodeId, timer: u8) {
        let timer_state = &mut self.nodes[node].timers[usize::from(timer)];
        debug_assert!(timer_state.is_armed);
        timer_state.is_armed = false;
        timer_state.queued_seq = 0;
        let cause = timer_state.cause;
        let event = self.record_event(EventKind::Fire, node, node, timer, 0, cause);
        self.run_handler(node, Input::Timer(timer), event);
    }
}
