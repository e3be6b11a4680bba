//! How fast time passes: slowly while something new is on its way, and faster while there is nothing to follow.

use crate::moment;
use crate::network;
use crate::state::{flights, run};
use consensus_engine::session::Session;

/// The highest speed, in virtual seconds per second, at which quiet stretches are shortened.
pub const SLOW: f64 = 0.1;
/// While nothing new is on its way, time passes this many times faster; less so while no node leads, since the remaining
/// timeouts are a race that is worth watching.
const QUIET: f64 = 10.0;
const LEADERLESS: f64 = 4.0;
/// While the page says what a scenario is about, so that there is time to read it.
const READING: f64 = 2.0;
/// The introduction takes this time, µs, and passes more slowly, so that its words can be read.
const INTRODUCTION_US: f64 = 110_000.0;
const INTRODUCTION: f64 = 0.625;
/// The time constant with which the factor changes, ms: an abrupt change looks like a mistake of the page.
const EASE_MS: f64 = 140.0;

/// The factor by which time passes faster or slower than at the chosen speed.
#[derive(Clone, Copy, Debug)]
pub struct Pace {
    factor: f64,
    /// The number of events that were examined, and whether something new was on its way after them.
    examined: u32,
    busy: bool,
    /// The least factor after that event: late messages would take too long at the chosen speed.
    least: f64,
    /// Until when the run is introduced, µs: words follow its first command.
    introduced_until: f64,
}

impl Default for Pace {
    fn default() -> Pace {
        Pace { factor: 1.0, examined: u32::MAX, busy: true, least: 0.0, introduced_until: 0.0 }
    }
}

impl Pace {
    /// Introduces the run from the moment `shown` on, µs.
    pub fn introduce(&mut self, shown: f64) {
        self.introduced_until = shown + INTRODUCTION_US;
    }

    /// Returns whether the run is being introduced. A change of the run ends the introduction.
    pub fn introduces(&self, session: &Session, shown: f64) -> bool {
        shown < self.introduced_until && session.interventions().is_empty()
    }

    /// Returns whether time passes faster because nothing new is on its way.
    pub fn quiet(&self) -> bool {
        self.factor > 2.0
    }

    /// Returns the factor after `passed` ms on the screen. `requested`: a client's command is on its way.
    pub fn advance(&mut self, session: &Session, shown: f64, passed: f64, speed: f64, requested: bool) -> f64 {
        let world = session.world();
        if self.examined != world.events() {
            (self.examined, self.busy) = (world.events(), flights::busy(world));
            self.least = network::least_pace(world);
        }
        let calm = !self.busy && !requested && !world.network().manual();
        let led = run::recent_leaderships(world).any(|leadership| leadership.to.is_none());
        let wanted = match (calm, led) {
            (false, _) if self.introduces(session, shown) => INTRODUCTION,
            _ if !calm || speed > SLOW => 1.0,
            _ if moment::lasts(session, shown as u64) => READING,
            (_, true) => QUIET,
            (_, false) => LEADERLESS,
        };
        let wanted = if speed > SLOW { wanted } else { wanted.max(self.least) };
        let rest = (-passed / EASE_MS).exp();
        self.factor = (wanted.ln() + (self.factor.ln() - wanted.ln()) * rest).exp();
        self.factor
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::setup;
    use consensus_engine::scenario::{Scheduler, library};

    #[test]
    fn quiet_stretches_pass_faster_and_the_introduction_more_slowly() {
        let mut session = Session::new(setup::opening()).unwrap();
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
    const READ: f64 = 4.0;

    #[test]
    fn there_is_time_to_read_what_a_scenario_is_about() {
        let mut hasty = Vec::new();
        for shipped in library::all() {
            let mut session = Session::new(shipped.scenario().unwrap()).unwrap();
            moment::open(&mut session);
            let scenario = session.scenario().clone();
            let speed = match scenario.network.scheduler {
                Scheduler::Random => 0.02,
                Scheduler::Manual => 0.002,
                // There is no end to it.
                Scheduler::Adversary => continue,
            };
            let (mut pace, mut shown, mut seconds) = (Pace::default(), scenario.opens_at_us.unwrap() as f64, 0.0);
            while moment::lasts(&session, shown as u64) {
                let factor = pace.advance(&session, shown, 16.0, speed, false);
                shown += 16_000.0 * speed * factor;
                seconds += 0.016;
                session.advance(shown as u64);
            }
            let words = scenario.title.split(' ').chain(scenario.watch.split(' ')).count();
            if seconds < words as f64 / READ {
                hasty.push(format!("{}: {words} words in {seconds:.0} s", shipped.stem));
            }
        }
        assert!(hasty.is_empty(), "{hasty:#?}");
    }
}
