//! Simulates the run of a lesson step from its opening (the point at which students see it paused) to its end, so that
//! the question generators can look up what will happen.

use super::super::opening::Opening;
use consensus_engine::evaluation;
use consensus_engine::session::Session;
use consensus_simulation::scenario::{Condition, Scheduler};
use consensus_simulation::simulation::{Event, EventKind, Random, World};
use consensus_views::english;
use serde_json::{Value, json};

/// The periods after which a question can ask about a lasting outcome.
const HORIZONS_MS: [u64; 3] = [2000, 5000, 9000];
/// The minimum time that such a period leaves for the cluster to settle after the last fault.
const SETTLING_US: u64 = 1_000_000;

/// The run of a lesson step from its opening to its end.
pub(super) struct Continuation<'a> {
    pub opening: &'a Opening,
    finished: Session,
}

/// An interval that starts at the opening.
pub(super) struct Period {
    /// The JSON condition that becomes true at the end of the period.
    pub until: Value,
    /// A phrase such as "in the next 2 s".
    pub during_phrase: String,
    /// A phrase such as "After 2 s".
    pub after_phrase: String,
    /// The state at the end of the period.
    pub world: World,
}

impl<'a> Continuation<'a> {
    /// Simulates the whole run. Returns `None` if no event follows the opening.
    pub(super) fn of(opening: &'a Opening) -> Option<Continuation<'a>> {
        let mut finished = Session::try_new(opening.session.scenario().clone()).ok()?;
        finished.run();
        (finished.world().events() > opening.world().events()).then_some(Continuation { opening, finished })
    }

    /// Returns the state at the opening.
    pub(super) fn start(&self) -> &World {
        self.opening.world()
    }

    /// Returns the state at the end of the run.
    pub(super) fn end(&self) -> &World {
        self.finished.head()
    }

    /// Returns the state just after `event`.
    pub(crate) fn world_after(&self, event: u32) -> World {
        self.finished.at(event + 1)
    }

    /// Returns the events after the opening.
    pub(super) fn events(&self) -> impl Iterator<Item = &Event> {
        (self.start().events()..self.end().events()).map(|event| &self.end().trace().events[event as usize])
    }

    /// Returns whether times are meaningful in this run. They are not if a person or an adversary picks the events.
    fn is_timed(&self) -> bool {
        self.start().scenario().network.scheduler == Scheduler::Random
    }

    /// Returns the last event with the same timestamp as `event`. The order of such events is arbitrary, so a question
    /// must not depend on it. Under the manual scheduler the order is deliberate, and this returns `event` itself.
    pub(crate) fn last_of_instant(&self, event: u32) -> u32 {
        let at = |event: u32| self.end().trace().events[event as usize].at;
        let is_tied = |later: &u32| !self.start().network().manual() && at(*later) == at(event);
        (event + 1..self.end().events()).take_while(is_tied).last().unwrap_or(event)
    }

    /// Returns whether `event` completes a disk write that began before the opening. The page may already show its
    /// outcome.
    pub(crate) fn completes_earlier_write(&self, event: u32) -> bool {
        let event = self.end().trace().events[event as usize];
        event.kind == EventKind::Write && event.cause < self.start().events()
    }

    /// Returns the time from the opening to `event` as a phrase such as " after 230 ms". The phrase is empty below 1
    /// ms, or if times are not meaningful.
    pub(crate) fn delay_phrase(&self, event: u32) -> String {
        let us = self.end().trace().events[event as usize].at.saturating_sub(self.opening.at_us);
        if self.is_timed() && us >= 1000 { format!(" after {}", english::short_seconds(us)) } else { String::new() }
    }

    /// Returns the next `ms` milliseconds, if the run goes on for that long.
    pub(crate) fn period(&self, ms: u64) -> Option<Period> {
        if !self.is_timed() {
            return None;
        }
        let until = json!({ "at_ms": self.opening.at_us.div_ceil(1000) + ms });
        let mut world = self.start().clone();
        let is_reached = evaluation::run_until(Condition::from_json(&until.to_string(), 1).ok()?, &mut world);
        if !is_reached || world.ended().is_some() {
            return None;
        }
        let length = if ms < 1000 { format!("{ms} ms") } else { format!("{} s", ms / 1000) };
        Some(Period {
            until,
            during_phrase: format!("in the next {length}"),
            after_phrase: format!("After {length}"),
            world,
        })
    }

    /// Returns the rest of the run.
    pub(super) fn rest(&self) -> Period {
        let last = self.end().events() - 1;
        Period {
            until: until_event(last),
            during_phrase: "in the rest of this run".to_owned(),
            after_phrase: "At the end of the run".to_owned(),
            world: self.world_after(last),
        }
    }

    /// Returns a period that is long enough for all upcoming faults to take effect.
    pub(crate) fn settling_period(&self) -> Period {
        let last_fault = self.events().filter(|event| super::situation::describe_fault(event).is_some()).last();
        let settled_at_us = last_fault.map_or(0, |event| event.at + SETTLING_US);
        let mut periods = HORIZONS_MS.into_iter().filter(|ms| self.opening.at_us + ms * 1000 >= settled_at_us);
        periods.next().and_then(|ms| self.period(ms)).unwrap_or_else(|| self.rest())
    }

    /// Returns a pseudorandom number below `bound`, determined by the run and by `purpose`.
    pub(crate) fn random_below(&self, purpose: &str, bound: usize) -> usize {
        let stream: u64 = purpose.bytes().map(u64::from).sum();
        Random::stream(self.start().trace().hash(), stream).below(bound as u64) as usize
    }
}

/// Returns the JSON condition that becomes true once `event` has been executed.
pub(super) fn until_event(event: u32) -> Value {
    json!({ "events": { "at_least": event + 1 } })
}
