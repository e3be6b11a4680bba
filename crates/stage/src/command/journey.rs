//! Replays the run from the visitor's last command on, and records its cost and the event that completes it.

use super::cost::{Cost, Meter};
use super::input;
use crate::state::requests::{self, RECENT_EVENTS};
use crate::state::run;
use consensus_engine::internal::trace::Tracer;
use consensus_engine::protocol::Command;
use consensus_engine::scenario::Intervention;
use consensus_engine::session::Session;
use consensus_engine::simulation::{ClientOperation, World};

/// The time after the reply at which a command counts as complete although a node lacks it, µs.
const PATIENCE_US: u64 = 500_000;

/// The way of one command through the run.
pub(super) struct Journey {
    /// The interventions of the branch that is replayed.
    interventions: Vec<Intervention>,
    /// The operation at its first request.
    request: ClientOperation,
    /// The commands that the visitor has sent at that moment.
    commands: Vec<Command>,
    /// `None` once nothing more can change.
    tracer: Option<Tracer>,
    meter: Meter,
    /// The cost after each number of events at which it has changed.
    costs: Vec<(u32, Cost)>,
    /// The number of events after which the command is complete.
    end: Option<u32>,
}

impl Journey {
    /// Returns the journey of the last command before the cursor. It continues `earlier` if that is the same one.
    pub fn update(earlier: Option<Journey>, session: &Session) -> Option<Journey> {
        let world = session.world();
        let operations = || input::sent(world).rev().filter_map(|(event, _)| requests::invoked_in(world, event));
        let request = *operations().next().filter(|last| last.command.value.membership().is_none())?;
        let is_same =
            |own: &Journey| own.request.invoked == request.invoked && own.interventions == session.interventions();
        let mut journey = earlier.filter(is_same).unwrap_or_else(|| Journey {
            interventions: session.interventions().to_vec(),
            request,
            commands: operations()
                .take_while(|own| own.invoked.0 == request.invoked.0)
                .map(|own| own.command)
                .collect(),
            tracer: Some(Tracer::new(session.at(request.invoked.1))),
            meter: Meter::new(request.command, world.scenario().protocol),
            costs: Vec::new(),
            end: None,
        });
        journey.advance(world.events());
        Some(journey)
    }

    /// Follows the run up to its cursor. Returns whether the last event has completed the command.
    pub fn ends_now(&mut self, session: &Session) -> bool {
        self.advance(session.world().events());
        self.end == Some(session.world().events())
    }

    fn advance(&mut self, cursor: u32) {
        let last = cursor.min(self.request.invoked.1 + RECENT_EVENTS);
        while let Some(tracer) = self.tracer.as_mut().filter(|tracer| tracer.world().events() < last) {
            let Some(event) = tracer.next() else { return };
            let world = tracer.world();
            self.meter.add(&event);
            if self.costs.last().is_none_or(|(_, cost)| *cost != self.meter.cost) {
                self.costs.push((world.events(), self.meter.cost));
            }
            let answered = requests::invoked_in(world, self.request.invoked.1).and_then(|own| own.answered);
            let Some((answered_at, ..)) = answered else { continue };
            // A leader can answer a read without the log.
            let has_all = |node| {
                let has = |own: &Command| world.application(node).knows(*own) || world.values().reads(own.value);
                self.commands.iter().all(has)
            };
            let is_everywhere = run::running(world).difference(world.lying()).iter().all(has_all);
            if is_everywhere && self.meter.is_settled() || world.now() > answered_at + PATIENCE_US {
                self.end.get_or_insert(world.events());
            }
            if self.end.is_some() && self.meter.is_settled() {
                self.tracer = None;
            }
        }
    }

    pub fn command(&self) -> Command {
        self.request.command
    }

    /// Returns the operation as it is in `world`.
    pub fn operation(&self, world: &World) -> ClientOperation {
        *requests::invoked_in(world, self.request.invoked.1).unwrap_or(&self.request)
    }

    /// Returns whether the command is under way in `world`, or the last event has completed it.
    pub fn is_current(&self, world: &World) -> bool {
        world.events() <= self.end.unwrap_or(self.request.invoked.1 + RECENT_EVENTS)
    }

    /// Returns whether the command is current, or is complete and no intervention has followed.
    pub fn is_shown(&self, world: &World) -> bool {
        let last = world.interventions().last().map_or(0, |last| last.event);
        self.is_current(world) || self.end.is_some_and(|end| last < end.into())
    }

    /// Returns the cost after this number of events.
    pub fn cost_at(&self, events: u32) -> Cost {
        self.costs.iter().rfind(|(after, _)| *after <= events).map_or_else(Cost::default, |(_, cost)| *cost)
    }
}
