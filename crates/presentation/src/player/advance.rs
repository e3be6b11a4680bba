//! Advances a playing run by one animation frame, within a budget of real time.
//!
//! Playback normally follows the simulated clock. It can also run at full speed to a goal, follow a narration, or,
//! when an adversary schedules the events, show one delivery after another. Real time is in ms, simulated time in µs.
//!
//! `Player::shown` is the displayed simulation time, which moves smoothly between events. `Player::watch` holds the
//! conditions that a lesson or a challenge waits for, such as an election. Playback stops when they are met.

use super::pace::SLOW;
use super::{DEFAULT_SPEED_INDEX, DeliveryPause, Player, SPEEDS};
use crate::timeline::goal::{self, Goal, RunUntil};
use consensus_simulation::scenario::Scheduler;
use consensus_simulation::simulation::{EventKind, InFlight};
use consensus_views::protocols::broadcast::held_back::nodes_with_gap;
use consensus_views::state::violation::BrokenGuarantee;

/// The real time that the simulation may use per frame, ms.
const FRAME_BUDGET_MS: f64 = 4.0;
/// The budget per frame while running to a goal, ms.
const GOAL_FRAME_BUDGET_MS: f64 = 12.0;
/// The longest time that one frame advances the run by, ms. A browser may have paused the page for minutes.
const MAX_FRAME_MS: f64 = 100.0;
/// The number of events between two checks of the frame budget.
const BATCH_SIZE: u32 = 32;
/// The initial real time between two deliveries under an adversary, ms.
const DELIVERY_MS: f64 = 500.0;
/// The number of attempts to decide that are played at the initial pace.
const FULL_LENGTH_ATTEMPTS: usize = 2;
/// The factor by which each further attempt shortens the time between deliveries.
const DELIVERY_DECAY: f64 = 0.65;
/// The shortest time between deliveries, at which a viewer can still count the attempts, ms.
const MIN_DELIVERY_MS: f64 = 20.0;
/// After this many attempts, messages arrive at least twice as fast as at first.
const SLOW_ATTEMPTS: usize = 5;
/// The real time for which slow playback stands still when a node begins to hold a message back, ms. The wait itself
/// can be too short to see.
const LINGER_MS: f64 = 900.0;
/// The number of events after which the search for a goal gives up.
const MAX_GOAL_EVENTS: u32 = 40_000;
/// Under the manual scheduler, which plays slowly, a longer wait with no message in flight is skipped, µs.
const MAX_IDLE_US: f64 = 100_000.0;

impl Player {
    /// Plays the run up to `now`, the time of a frame.
    pub fn advance(&mut self, now: f64) {
        let last = self.last_frame.replace(now);
        if !self.playing {
            self.last_frame = None;
            return;
        }
        if let Some(RunUntil::Running(goal)) = self.run_until {
            return self.advance_to_goal(goal);
        }
        let Some(last) = last else { return };
        let elapsed_ms = (now - last).clamp(0.0, MAX_FRAME_MS);
        if self.narrator.is_some() {
            return self.advance_narration(elapsed_ms);
        }
        let next_caption_us = self.next_caption_us();
        self.advance_clock(elapsed_ms, next_caption_us.map_or(f64::INFINITY, |at_us| at_us as f64));
        if let Some(at_us) = next_caption_us {
            self.stop_at_caption(at_us);
        }
    }

    /// Plays for `elapsed_ms` of real time, but not beyond the simulated time `limit`, µs.
    fn advance_clock(&mut self, elapsed_ms: f64, limit: f64) {
        if self.lanes.is_some() {
            return self.advance_lanes(elapsed_ms, limit);
        }
        if self.session.world().network().adversarial() {
            return self.advance_deliveries(elapsed_ms);
        }
        if self.lingers_ms > 0.0 {
            self.lingers_ms -= elapsed_ms;
            return;
        }
        let request_in_flight = !self.ahead.requests().is_empty();
        let factor = self.pace.advance(&self.session, self.shown, elapsed_ms, self.speed, request_in_flight);
        let factor = factor.max(self.min_speedup_for_command());
        self.advance_to(limit.min(self.shown + elapsed_ms * 1000.0 * self.speed * factor));
    }

    /// Plays a run whose events an adversary picks. Its simulated clock hardly moves, so deliveries set the pace.
    fn advance_deliveries(&mut self, elapsed_ms: f64) {
        let started = (self.clock)();
        self.until_delivery -= elapsed_ms * self.speed / SPEEDS[DEFAULT_SPEED_INDEX];
        while self.until_delivery <= 0.0 {
            if !self.session.step() {
                return self.stop();
            }
            if self.observe_event() || self.stops_at_violation() {
                return self.stop();
            }
            let world = self.session.world();
            let last = world.trace().events.last();
            if last.is_some_and(|event| event.kind == EventKind::Arrive && event.node != event.peer) {
                let ms = delivery_pause_ms(world.leaderships().len());
                self.until_delivery += ms;
                self.pause = DeliveryPause { from: self.pause.to, to: world.events(), ms };
            }
            if (self.clock)() - started > FRAME_BUDGET_MS {
                self.until_delivery = self.until_delivery.max(0.0);
                break;
            }
        }
        self.shown = self.session.world().now() as f64;
    }

    /// Returns whether an adversary delivers messages much faster than at first.
    pub(super) fn fast_forwards(&self) -> bool {
        let world = self.session.world();
        world.network().adversarial() && world.leaderships().len() > SLOW_ATTEMPTS
    }

    /// Returns whether playback has sped up so much for late messages that text could not be read if it kept up.
    pub fn outruns_reading(&self) -> bool {
        self.speed <= SLOW && self.narrator.is_none() && self.pace.waits_for_late_messages()
    }

    /// Executes the events up to the time `target` (µs), as far as the frame budget allows.
    fn advance_to(&mut self, target: f64) {
        let started = (self.clock)();
        loop {
            for _ in 0..self.batch_size() {
                if !self.step_towards(target) {
                    return;
                }
            }
            if (self.clock)() - started > FRAME_BUDGET_MS {
                // The machine is too slow for the chosen speed.
                self.shown = self.session.world().now() as f64;
                return;
            }
        }
    }

    /// Executes the next event if it is due by `target` (µs). Returns whether this frame may execute another.
    fn step_towards(&mut self, target: f64) -> bool {
        let Some(next_at) = self.session.next_at() else {
            self.advance_past_last_event(target);
            return false;
        };
        let next_at = next_at as f64;
        let is_due = next_at <= target;
        if !is_due {
            let world = self.session.world();
            let is_idle = world.network().manual() && world.in_flight().next().is_none();
            self.shown = if is_idle && next_at - target > MAX_IDLE_US { next_at } else { target };
            return false;
        }
        let earlier_gaps = (self.speed <= SLOW).then(|| nodes_with_gap(self.session.world()));
        if !self.session.step() {
            self.stop();
            return false;
        }
        let world = self.session.world();
        // Use the event's own time: once a run has ended, `world.now()` can be much later.
        let overshot = world.trace().events.last().is_some_and(|event| event.at as f64 > target);
        if world.network().manual() && overshot {
            // The message that the script delivers next is still in flight.
            self.session.back();
            self.shown = target;
            return false;
        }
        if self.observe_event() || self.stops_at_violation() || self.has_completed_command() {
            self.stop();
            return false;
        }
        let world = self.session.world();
        if earlier_gaps.is_some_and(|earlier| !nodes_with_gap(world).difference(earlier).is_empty()) {
            self.shown = self.shown.max(world.now() as f64);
            self.lingers_ms = LINGER_MS;
            return false;
        }
        true
    }

    /// Lets messages that await manual delivery finish moving to their receivers, and then stops playback.
    fn advance_past_last_event(&mut self, target: f64) {
        let is_moving = |flight: &InFlight| flight.arrives_at as f64 > self.shown;
        if self.session.world().in_flight().any(|(_, flight)| is_moving(flight)) {
            self.shown = target;
            return;
        }
        self.run_out_clock();
        self.stop();
    }

    /// Updates the cached history and the watched conditions after an event. Returns whether the event met the last
    /// condition that a lesson or a challenge was waiting for.
    pub(super) fn observe_event(&mut self) -> bool {
        self.cache.past.follow(&self.session);
        self.watch.poll(&self.session)
    }

    /// Runs out the clock after the last event, if that meets a watched condition. This ends the run, so it is not done
    /// otherwise: the visitor could no longer intervene.
    pub(super) fn run_out_clock(&mut self) {
        let is_out_of_events = self.session.next_at().is_none() && !self.session.world().network().manual();
        if is_out_of_events && self.watch.holds_at_end(&self.session) {
            self.session.step();
            self.watch.poll(&self.session);
        }
    }

    /// Returns whether playback should stop because the last event violated the displayed guarantee. It continues if a
    /// lesson waits for a later event before giving its verdict.
    fn stops_at_violation(&self) -> bool {
        let world = self.session.world();
        goal::just_violated(world)
            && (self.task.challenge.is_some() || !self.watch.is_waiting())
            && BrokenGuarantee::of(world).is_some_and(|broken| broken.event + 1 == world.events())
    }

    /// Re-evaluates the watched conditions after a seek or an intervention. A challenge must be solved in the run as it
    /// is now, whereas a lesson's conditions stay met.
    pub(super) fn reevaluate_conditions(&mut self) {
        self.watch.invalidate();
        if self.task.challenge.is_some() {
            self.watch.reset();
        }
        self.watch.poll(&self.session);
    }

    /// Runs towards `goal` for one frame. Goes back to where the search began if the goal is not reached in time.
    fn advance_to_goal(&mut self, goal: Goal) {
        let origin = self.goal_start;
        let started = (self.clock)();
        while (self.clock)() - started < GOAL_FRAME_BUDGET_MS {
            for _ in 0..self.batch_size() {
                let ended = self.session.next_at().is_none() || !self.session.step();
                self.observe_event();
                let is_exhausted = ended || self.session.world().events() > origin.event + MAX_GOAL_EVENTS;
                self.shown = self.session.world().now() as f64;
                if is_exhausted && !goal.holds(&self.session) {
                    self.session.seek(origin.event);
                    self.watch.invalidate();
                    self.watch.poll(&self.session);
                    self.shown = self.session.world().now() as f64;
                    self.run_until = Some(RunUntil::Missed(goal));
                    return self.stop();
                }
                if is_exhausted || goal.reached(&self.session, origin.last_delivered_index) {
                    self.run_until = Some(RunUntil::Reached(goal));
                    return self.stop();
                }
            }
        }
    }

    /// Returns how many events to execute before checking the frame budget again.
    fn batch_size(&self) -> u32 {
        // One event can take longer than a frame if an adversary plans ahead, or if it runs a user-written handler.
        let scenario = self.session.scenario();
        if scenario.network.scheduler == Scheduler::Adversary || scenario.protocol.source().is_some() {
            1
        } else {
            BATCH_SIZE
        }
    }

    /// Pauses the run at the last event.
    pub(super) fn stop(&mut self) {
        self.playing = false;
        self.shown = self.shown.max(self.session.world().now() as f64);
    }
}

/// Returns the real time between two deliveries under an adversary. The nodes' attempts to decide soon become
/// repetitive, so the time shrinks exponentially with their number.
fn delivery_pause_ms(attempts: usize) -> f64 {
    let shortened_attempts = attempts.saturating_sub(FULL_LENGTH_ATTEMPTS);
    (DELIVERY_MS * DELIVERY_DECAY.powi(shortened_attempts as i32)).max(MIN_DELIVERY_MS)
}
