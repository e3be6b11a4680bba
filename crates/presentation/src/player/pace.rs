//! Adapts the playback speed to the run. Playback keeps the chosen speed while messages with new information are in
//! flight, and speeds up during idle periods, such as those with only heartbeats.

use consensus_engine::session::Session;
use consensus_narration::moment;
use consensus_simulation::simulation::World;
use consensus_views::network;
use consensus_views::state::{flights, run};

/// The highest speed, in virtual seconds per second, at which idle periods are shortened.
pub const SLOW: f64 = 0.1;
/// The speed factor during idle periods.
const IDLE_FACTOR: f64 = 10.0;
/// The idle factor while there is no leader. It is lower because the race of the election timers is worth watching.
const LEADERLESS_FACTOR: f64 = 4.0;
/// The idle factor while the page shows a scenario's description, which leaves time to read it.
const READING_FACTOR: f64 = 2.0;
/// The duration of the introduction, in which captions explain the first command, µs.
const INTRODUCTION_US: f64 = 110_000.0;
/// The speed factor during the introduction, which leaves time to read the captions.
const INTRODUCTION_FACTOR: f64 = 0.625;
/// The factor above which playback counts as fast-forwarding.
const FAST_FORWARD_THRESHOLD: f64 = 2.0;
/// The minimum factor from which playback counts as waiting for late messages.
const ALL_LATE_THRESHOLD: f64 = 8.0;
/// The time constant for smoothing the factor, ms. An abrupt change would look like a glitch.
const EASE_MS: f64 = 140.0;

/// The factor by which time passes faster or slower than at the chosen speed.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Pace {
    factor: f64,
    /// The number of events for which `busy` and `min_factor` were computed.
    examined: u32,
    /// Whether a message with new information is in flight.
    busy: bool,
    /// The minimum factor, which keeps late messages from taking too long at the chosen speed.
    min_factor: f64,
    /// The time at which the introduction ends, µs.
    introduced_until: f64,
}

impl Default for Pace {
    fn default() -> Pace {
        Pace { factor: 1.0, examined: u32::MAX, busy: true, min_factor: 0.0, introduced_until: 0.0 }
    }
}

impl Pace {
    /// Starts the introduction at the displayed time `shown`, µs.
    pub(crate) fn introduce(&mut self, shown: f64) {
        self.introduced_until = shown + INTRODUCTION_US;
    }

    /// Returns whether the introduction is in progress. Any intervention ends it.
    pub(crate) fn introduces(&self, session: &Session, shown: f64) -> bool {
        shown < self.introduced_until && session.interventions().is_empty()
    }

    /// Returns whether playback is fast-forwarding through an idle period.
    pub(crate) fn quiet(&self) -> bool {
        self.factor > FAST_FORWARD_THRESHOLD
    }

    /// Returns whether playback is much faster than the chosen speed, because all messages that matter are late.
    pub(super) fn waits_for_late_messages(&self) -> bool {
        self.min_factor >= ALL_LATE_THRESHOLD
    }

    /// Updates the factor after `elapsed_ms` of real time, and returns it. `shown` is the displayed time in µs, and
    /// `speed` is the chosen speed.
    pub(crate) fn advance(
        &mut self,
        session: &Session,
        shown: f64,
        elapsed_ms: f64,
        speed: f64,
        request_in_flight: bool,
    ) -> f64 {
        let world = session.world();
        if self.examined != world.events() {
            self.examined = world.events();
            self.busy = flights::busy(world);
            self.min_factor = network::min_pace(world);
        }
        let is_idle = !self.busy && !request_in_flight && !world.network().manual();
        let has_leader = run::recent_leaderships(world).any(|leadership| leadership.to.is_none());
        let shows_description = || moment::lasts(session, shown as u64);
        let target = if !is_idle && self.introduces(session, shown) {
            INTRODUCTION_FACTOR
        } else if !is_idle || speed > SLOW {
            1.0
        } else if shows_description() {
            READING_FACTOR
        } else if has_leader {
            IDLE_FACTOR
        } else {
            LEADERLESS_FACTOR
        };
        let target = if speed > SLOW { target } else { target.max(self.min_factor) };
        let target = if speed > SLOW || has_leader || !run::is_log(world) {
            target
        } else {
            target * long_timeout_factor(world)
        };
        // Approach the target exponentially, on a logarithmic scale.
        let decay = (-elapsed_ms / EASE_MS).exp();
        self.factor = (target.ln() + (self.factor.ln() - target.ln()) * decay).exp();
        self.factor
    }
}

/// Returns the further speedup of an election whose timeouts are longer than any protocol's default.
fn long_timeout_factor(world: &World) -> f64 {
    const LONGEST_DEFAULT_US: f64 = 700_000.0;
    const MAX_FACTOR: f64 = 5.0;
    // One node alone can have a long timeout, such as a Zab leader that starts its epoch.
    let recent = world.timeout_changes().rev().take(2).map(|change| change.range_us.1);
    (recent.min().unwrap_or(0) as f64 / LONGEST_DEFAULT_US).clamp(1.0, MAX_FACTOR)
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_simulation::scenario::{Scheduler, library};
    use consensus_views::setup;

    #[test]
    fn idle_periods_pass_faster_and_the_introduction_more_slowly() {
        let mut session = Session::try_new(setup::opening()).unwrap();
        session.play(setup::OPENING_US, 100_000);
        let mut pace = Pace::default();
        let start = session.world().now() as f64;
        pace.introduce(start);
        let (mut slowest, mut fastest) = (1.0_f64, 1.0_f64);
        while session.world().now() < setup::OPENING_US + 500_000 {
            assert!(session.step());
            let shown = session.world().now() as f64;
            let factor = pace.advance(&session, shown, 1000.0, 0.02, false);
            (slowest, fastest) = (slowest.min(factor), fastest.max(factor));
            assert!(factor >= 0.99 || shown < start + INTRODUCTION_US + 50_000.0);
            assert_eq!(pace.quiet(), factor > 2.0);
        }
        assert!(slowest < 0.7 && fastest > 9.0, "{slowest} to {fastest}");
        assert!(pace.advance(&session, 0.0, 10_000.0, 1.0, true) < 1.01, "a fast run keeps its speed");
    }

    /// Words that a person reads in a second.
    const WORDS_PER_SECOND: f64 = 4.0;

    #[test]
    fn there_is_time_to_read_what_a_scenario_is_about() {
        let mut hasty = Vec::new();
        for shipped in library::all() {
            let mut session = Session::try_new(shipped.try_scenario().unwrap()).unwrap();
            moment::open(&mut session);
            let scenario = session.scenario().clone();
            let speed = match scenario.network.scheduler {
                Scheduler::Random => 0.02,
                Scheduler::Manual => 0.002,
                // Simulated time hardly passes, so the description never disappears.
                Scheduler::Adversary => continue,
            };
            let mut pace = Pace::default();
            let mut shown = scenario.opens_at_us.unwrap() as f64;
            let mut seconds = 0.0;
            while moment::lasts(&session, shown as u64) {
                let factor = pace.advance(&session, shown, 16.0, speed, false);
                shown += 16_000.0 * speed * factor;
                seconds += 0.016;
                session.advance(shown as u64);
            }
            let words = scenario.title.split(' ').chain(scenario.watch.split(' ')).count();
            if seconds < words as f64 / WORDS_PER_SECOND {
                hasty.push(format!("{}: {words} words in {seconds:.0} s", shipped.stem));
            }
        }
        assert!(hasty.is_empty(), "{hasty:#?}");
    }
}
