//! What happens after the opening of a step.

use super::super::opening::Opening;
use consensus_engine::evaluation;
use consensus_engine::scenario::{Condition, Scheduler};
use consensus_engine::session::Session;
use consensus_engine::simulation::{Event, EventKind, Random, World};
use consensus_stage::english;
use serde_json::{Value, json};

/// The periods that a question about a lasting outcome asks for, ms, and the time that they leave after the last fault, µs.
const HORIZONS_MS: [u64; 3] = [2000, 5000, 9000];
const SETTLING_US: u64 = 1_000_000;

/// The run of a step, computed to its end.
pub(super) struct Future<'a> {
    pub opening: &'a Opening,
    whole: Session,
}

/// A period from the opening on.
pub(super) struct Period {
    /// Holds at its end.
    pub until: Value,
    /// "in the next 2 s", for a question.
    pub ahead: String,
    /// "After 2 s", for a reply.
    pub after: String,
    /// The run at its end.
    pub world: World,
}

impl<'a> Future<'a> {
    /// Returns `None` if no event follows the opening.
    pub fn of(opening: &'a Opening) -> Option<Future<'a>> {
        let mut whole = Session::new(opening.session.scenario().clone()).ok()?;
        whole.run();
        (whole.world().events() > opening.world().events()).then_some(Future { opening, whole })
    }

    /// Returns the run at the opening.
    pub fn now(&self) -> &World {
        self.opening.world()
    }

    /// Returns the run at its end.
    pub fn end(&self) -> &World {
        self.whole.head()
    }

    /// Returns the run after an event.
    pub fn after(&self, event: u32) -> World {
        self.whole.at(event + 1)
    }

    /// Returns the events after the opening.
    pub fn events(&self) -> impl Iterator<Item = &Event> {
        (self.now().events()..self.end().events()).map(|event| &self.end().trace().events[event as usize])
    }

    /// Returns whether time means something in this run. Where a person or an adversary picks the events, it does not.
    pub fn has_time(&self) -> bool {
        self.now().scenario().network.scheduler == Scheduler::Random
    }

    /// Returns the last event of an event's instant. Only the simulation puts one of these events first, so a question must
    /// not depend on their order. Under the manual scheduler, a person has chosen that order.
    pub fn last_of_instant(&self, event: u32) -> u32 {
        let at = |event: u32| self.end().trace().events[event as usize].at;
        let is_tied = |later: &u32| !self.now().network().manual() && at(*later) == at(event);
        (event + 1..self.end().events()).take_while(is_tied).last().unwrap_or(event)
    }

    /// Returns whether an event only finishes a disk write that began before the opening. The stage may show its outcome already.
    pub fn is_under_way(&self, event: u32) -> bool {
        let event = self.end().trace().events[event as usize];
        event.kind == EventKind::Write && event.cause < self.now().events()
    }

    /// Returns " after 230 ms" for an event, or nothing in a run without time.
    pub fn delay(&self, event: u32) -> String {
        let us = self.end().trace().events[event as usize].at.saturating_sub(self.opening.at_us);
        if self.has_time() && us >= 1000 { format!(" after {}", english::short_seconds(us)) } else { String::new() }
    }

    /// Returns the next `ms` milliseconds, if the run goes on for that long.
    pub fn period(&self, ms: u64) -> Option<Period> {
        let until = json!({ "at_ms": self.opening.at_us.div_ceil(1000) + ms });
        let mut world = self.has_time().then(|| self.now().clone())?;
        let is_reached = evaluation::run_until(Condition::from_json(&until.to_string(), 1).ok()?, &mut world);
        if !is_reached || world.ended().is_some() {
            return None;
        }
        let length = if ms < 1000 { format!("{ms} ms") } else { format!("{} s", ms / 1000) };
        Some(Period { until, ahead: format!("in the next {length}"), after: format!("After {length}"), world })
    }

    /// Returns the rest of the run.
    pub fn rest(&self) -> Period {
        let last = self.end().events() - 1;
        Period {
            until: until_event(last),
            ahead: "in the rest of this run".to_owned(),
            after: "At the end of the run".to_owned(),
            world: self.after(last),
        }
    }

    /// Returns a period in which the faults that are still to come have their effect.
    pub fn horizon(&self) -> Period {
        let last_fault = self.events().filter(|event| super::situation::announce(event).is_some()).last();
        let needed = last_fault.map_or(0, |event| event.at + SETTLING_US);
        let mut periods = HORIZONS_MS.into_iter().filter(|ms| self.opening.at_us + ms * 1000 >= needed);
        periods.next().and_then(|ms| self.period(ms)).unwrap_or_else(|| self.rest())
    }

    /// Draws a number below `bound` that depends on the run and on the purpose.
    pub fn draw(&self, purpose: &str, bound: usize) -> usize {
        Random::stream(self.now().trace().hash(), purpose.bytes().map(u64::from).sum()).below(bound as u64) as usize
    }
}

/// Returns the condition that holds from an event on.
pub(super) fn until_event(event: u32) -> Value {
    json!({ "events": { "at_least": event + 1 } })
}
