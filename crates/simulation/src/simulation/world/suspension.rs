//! Lets the user take over a run, and hand it back.
//!
//! A *suspended* run uses the manual scheduler, and its clients, timers and script wait. Only disk writes and messages
//! from a node to itself continue. Time passes only with these and with the user's deliveries.

use super::World;
use crate::scenario::{Lateness, Model, Scheduler};
use crate::simulation::network::InFlight;
use crate::simulation::queue::Due;
use crate::simulation::trace::{Event, EventKind};
use consensus_protocols::protocol::NodeId;

/// What a suspended run needs in order to continue.
#[derive(Clone, Copy, Debug)]
pub(super) struct Suspension {
    /// The time at which it began, in µs.
    since: u64,
    lateness: Option<Lateness>,
    /// Whether an adversary was withholding messages, and if so, whether it had moved GST.
    adversary_moved_gst: Option<bool>,
}

impl World {
    /// Returns whether the user has suspended the clients, the timers and the script.
    #[inline]
    pub fn is_suspended(&self) -> bool {
        self.suspension.is_some()
    }

    /// Suspends the run. The synchronous model allows no message to wait, so nothing happens there.
    pub(super) fn suspend(&mut self) {
        if self.is_suspended() || self.network.config.model == Model::Synchronous {
            return;
        }
        self.record_network_fault(EventKind::TakeOver, 0);
        self.suspension = Some(Suspension {
            since: self.now,
            lateness: self.network.lateness,
            adversary_moved_gst: self.withholding.is_active().then_some(self.withholding.has_moved_gst),
        });
        self.close_connections();
        self.network.take_over();
        self.withholding.stop(self.now);
        self.script.delivering.clear();
        self.script.settling = false;
        self.traffic.hold_all(self.now);
        self.forget_link_order();
    }

    /// Lets a run that the user delivers by hand continue by itself.
    pub(super) fn hand_back(&mut self) {
        if self.network.config.scheduler != Scheduler::Manual {
            return;
        }
        self.record_network_fault(EventKind::TakeOver, Event::HANDED_BACK);
        let suspension = self.suspension.take();
        let original = self.scenario.network;
        if original.scheduler == Scheduler::Manual {
            // Its script delivers messages, which only the manual scheduler allows.
            self.script.skip_rest(self.scenario.script.len());
        }
        self.script.delivering.clear();
        self.script.settling = false;
        self.script.ignored_below = self.queue.reserve_seq();
        self.resume_clients();
        self.network.config.loss_ppm = original.loss_ppm;
        self.network.config.duplication_ppm = original.duplication_ppm;
        if original.scheduler == Scheduler::Adversary {
            self.network.config.scheduler = Scheduler::Adversary;
            return;
        }

        self.network.config.scheduler = Scheduler::Random;
        self.network.lateness = suspension.and_then(|suspension| suspension.lateness);
        self.close_connections();
        self.resume_timers(suspension.map_or(0, |suspension| suspension.since));
        self.release_held_messages();
        if let Some(has_moved_gst) = suspension.and_then(|suspension| suspension.adversary_moved_gst) {
            self.begin_withholding(has_moved_gst);
        }
    }

    /// Queues the timers again. Each has as much time left as it had at `since`, or when it was armed after that.
    fn resume_timers(&mut self, since: u64) {
        for node in NodeId::all(self.nodes.len()) {
            self.nodes[node].inbox.retain(|entry| !matches!(entry.due, Due::Timer { .. }));
            for timer in 0..self.nodes[node].timers.len() {
                let state = &mut self.nodes[node].timers[timer];
                state.queued_seq = 0;
                if state.is_armed {
                    let waited_us = self.now - state.since.max(since);
                    state.since += waited_us;
                    state.at = (state.at + waited_us).max(self.now);
                    state.local += waited_us;
                    state.seq = self.queue.reserve_seq();
                    self.enqueue_timer(node, timer as u8);
                }
            }
        }
    }

    /// Sends the waiting messages on their way, in the order of their links. All of them arrive late.
    fn release_held_messages(&mut self) {
        self.forget_link_order();
        let held: Vec<(u32, InFlight)> =
            self.oldest_first(|flight| flight.held).map(|(slot, flight)| (slot, *flight)).collect();
        for (slot, InFlight { from, to, sent_at, .. }) in held {
            let earliest_late = sent_at + self.network.max_timely_delay_us() + 1;
            let at = self.network.arrival(self.now, from, to).max(earliest_late);
            let at = self.network.enforce_fifo(from, to, at);
            self.schedule_arrival(slot, at);
        }
    }

    /// Stops new messages from waiting for arrivals that are no longer scheduled.
    fn forget_link_order(&mut self) {
        for from in NodeId::all(self.nodes.len()) {
            for to in NodeId::all(self.nodes.len()) {
                self.network.reset_fifo(from, to);
            }
        }
    }
}
