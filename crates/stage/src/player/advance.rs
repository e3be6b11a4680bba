//! Plays the run from one frame to the next.

use super::{DeliveryPause, OPENING_SPEED, Player, SPEEDS};
use crate::state::violation::BrokenGuarantee;
use crate::timeline::goal::{self, Goal, RunUntil};
use consensus_engine::scenario::Scheduler;
use consensus_engine::simulation::{EventKind, InFlight};

/// The time for the engine in each frame, ms: at the chosen speed, and while the run is played until a goal.
const SLICE_MS: f64 = 4.0;
const GOAL_SLICE_MS: f64 = 12.0;
/// The longest time that one frame advances the run by, ms. A browser may have paused the page for minutes.
const LONGEST_FRAME_MS: f64 = 100.0;
/// The number of events between two looks at the clock.
const BATCH: u32 = 32;
/// The time between two deliveries in a run of an adversary, ms. After two attempts to decide, each further one makes it
/// shorter by this factor, down to a time in which attempts can still be counted.
const DELIVERY_MS: f64 = 500.0;
const HASTE: f64 = 0.65;
const SHORTEST_DELIVERY_MS: f64 = 20.0;
/// After these attempts, messages arrive at least twice as fast as at first.
const SLOW_ATTEMPTS: usize = 5;
/// The number of events within which a goal must lie.
const GOAL_EVENTS: u32 = 40_000;
/// The manual scheduler plays slowly, so a longer wait without any message is skipped, µs.
const IDLE_US: f64 = 100_000.0;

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
        let passed = (now - last).clamp(0.0, LONGEST_FRAME_MS);
        if self.telling.is_some() {
            return self.advance_telling(passed);
        }
        if self.session.world().network().adversarial() {
            return self.advance_deliveries(passed);
        }
        let requested = !self.ahead.requests().is_empty();
        let factor = self.pace.advance(&self.session, self.shown, passed, self.speed, requested);
        self.advance_to(self.shown + passed * 1000.0 * self.speed * factor.max(self.least_pace_for_command()));
    }

    /// Plays a run in which an adversary picks the next event. Hardly any time passes there, so deliveries set the pace.
    fn advance_deliveries(&mut self, passed: f64) {
        let started = (self.clock)();
        self.until_delivery -= passed * self.speed / SPEEDS[OPENING_SPEED];
        while self.until_delivery <= 0.0 {
            if !self.session.step() {
                return self.stop();
            }
            if self.follow() || self.has_just_broken() {
                return self.stop();
            }
            let world = self.session.world();
            let last = world.trace().events.last();
            if last.is_some_and(|event| event.kind == EventKind::Arrive && event.node != event.peer) {
                let attempts = world.leaderships().len().saturating_sub(2);
                let ms = (DELIVERY_MS * HASTE.powi(attempts as i32)).max(SHORTEST_DELIVERY_MS);
                self.until_delivery += ms;
                self.pause = DeliveryPause { from: self.pause.to, to: world.events(), ms };
            }
            if (self.clock)() - started > SLICE_MS {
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

    /// Computes the events up to `target` µs, as far as the time of a frame allows.
    fn advance_to(&mut self, target: f64) {
        let started = (self.clock)();
        loop {
            for _ in 0..self.batch() {
                match self.session.next_at() {
                    Some(at) if at as f64 <= target => {
                        if !self.session.step() {
                            return self.stop();
                        }
                        let world = self.session.world();
                        // The time of a run that has ended can lie long after its last event.
                        let is_early = world.trace().events.last().is_some_and(|event| event.at as f64 > target);
                        if world.network().manual() && is_early {
                            // The message that the script delivers next is still on its way.
                            self.session.back();
                            self.shown = target;
                            return;
                        }
                        if self.follow() || self.has_just_broken() || self.has_completed_command() {
                            return self.stop();
                        }
                    }
                    Some(at) => {
                        let world = self.session.world();
                        let is_idle = world.network().manual() && world.in_flight().next().is_none();
                        self.shown = if is_idle && at as f64 - target > IDLE_US { at as f64 } else { target };
                        return;
                    }
                    None => {
                        // With the manual scheduler, messages still travel to where they wait.
                        let travels = |flight: &InFlight| flight.arrives_at as f64 > self.shown;
                        if self.session.world().in_flight().any(|(_, flight)| travels(flight)) {
                            self.shown = target;
                            return;
                        }
                        self.wait_out();
                        return self.stop();
                    }
                }
            }
            if (self.clock)() - started > SLICE_MS {
                // The machine is too slow for the chosen speed.
                self.shown = self.session.world().now() as f64;
                return;
            }
        }
    }

    /// Looks at the last event. Returns whether a lesson or a challenge has waited for it.
    pub(super) fn follow(&mut self) -> bool {
        self.cache.past.follow(&self.session);
        self.watch.look(&self.session)
    }

    /// Lets the time after the last event pass, if that meets a watched condition. Otherwise the run stays open to interventions.
    pub(super) fn wait_out(&mut self) {
        let is_silent = self.session.next_at().is_none() && !self.session.world().network().manual();
        if is_silent && self.watch.holds_at_end(&self.session) {
            self.session.step();
            self.watch.look(&self.session);
        }
    }

    /// Returns whether the last event has broken the guarantee that the stage shows. Time stops there, unless a lesson
    /// waits for a later event: its verdict is due only then.
    fn has_just_broken(&self) -> bool {
        let world = self.session.world();
        goal::just_violated(world)
            && (self.task.challenge.is_some() || !self.watch.is_waiting())
            && BrokenGuarantee::of(world).is_some_and(|broken| broken.event + 1 == world.events())
    }

    /// Looks at the run from its start again, because the cursor has moved or the past is another one. A challenge must be
    /// solved in the run as it is now; what a learner has done in a lesson stays done.
    pub(super) fn look_again(&mut self) {
        self.watch.forget();
        if self.task.challenge.is_some() {
            self.watch.undo();
        }
        self.watch.look(&self.session);
    }

    fn advance_to_goal(&mut self, goal: Goal) {
        let (first, frontier) = self.goal_start;
        let started = (self.clock)();
        while (self.clock)() - started < GOAL_SLICE_MS {
            for _ in 0..self.batch() {
                let ended = self.session.next_at().is_none() || !self.session.step();
                self.follow();
                let last = ended || self.session.world().events() > first + GOAL_EVENTS;
                self.shown = self.session.world().now() as f64;
                if last && !goal.holds(&self.session) {
                    self.session.seek(first);
                    self.watch.forget();
                    self.watch.look(&self.session);
                    self.shown = self.session.world().now() as f64;
                    self.run_until = Some(RunUntil::Missed(goal));
                    return self.stop();
                }
                if last || goal.reached(&self.session, frontier) {
                    self.run_until = Some(RunUntil::Reached(goal));
                    return self.stop();
                }
            }
        }
    }

    fn batch(&self) -> u32 {
        // A single event can take longer than a frame if an adversary plans ahead, or if it runs a handler of a program.
        let scenario = self.session.scenario();
        if scenario.network.scheduler == Scheduler::Adversary || scenario.protocol.source().is_some() {
            1
        } else {
            BATCH
        }
    }

    /// Pauses the run at the last event.
    pub(super) fn stop(&mut self) {
        self.playing = false;
        self.shown = self.shown.max(self.session.world().now() as f64);
    }
}
