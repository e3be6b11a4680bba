//! Tracks a command of the visitor (the page's user) by replaying the run from its request on. Records the
//! command's cost over time and the event that completes it.
//!
//! A command is complete once its client has a reply, every honest running node has applied it, and its messages and
//! writes have finished. An *intervention* is a change that the visitor makes to the run.

use super::cost::{Cost, Meter};
use super::input;
use super::reads::Reading;
use consensus_engine::session::Session;
use consensus_protocols::protocol::{Command, NodeId, NodeSet};
use consensus_simulation::scenario::Intervention;
use consensus_simulation::simulation::{ClientOperation, World};
use consensus_simulation::trace::Tracer;
use consensus_views::state::requests::{self, RECENT_EVENTS};
use consensus_views::state::{run, waiting};

/// A command counts as complete this long after its reply, even if some node has not applied it.
const COMPLETION_TIMEOUT_US: u64 = 500_000;
/// The maximum number of commands that are followed together.
const MAX_FOLLOWED_COMMANDS: usize = 8;

/// The replay state and the measurements for one command.
pub(super) struct CommandTracker {
    /// The interventions of the replayed run. If they change, the replay starts again.
    interventions: Vec<Intervention>,
    /// The client operation, as it was when tracking began.
    request: ClientOperation,
    /// All commands that the visitor sent at the same instant. Completion waits for all of them.
    commands: Vec<Command>,
    /// Replays the run. `None` once the measurements are final.
    tracer: Option<Tracer>,
    meter: Meter,
    /// Each change of the cost, as the number of events so far and the new cost.
    costs: Vec<(u32, Cost)>,
    /// The number of events after which the command is complete.
    completed_after: Option<u32>,
    /// The number of events after which the command was first in a log.
    logged_after: Option<u32>,
    /// The answer, if the command is a read.
    reading: Option<Reading>,
}

impl CommandTracker {
    /// Returns up-to-date trackers for the commands that the visitor follows, the oldest first. Reuses those of
    /// `previous` that are still valid.
    pub(crate) fn update_all(mut previous: Vec<CommandTracker>, session: &Session) -> Vec<CommandTracker> {
        let world = session.world();
        previous.retain(|tracker| tracker.interventions == session.interventions());
        let track = |request: ClientOperation| {
            let valid = previous.extract_if(.., |tracker| tracker.request.invoked == request.invoked).next();
            let mut tracker = valid.unwrap_or_else(|| CommandTracker::new(session, request));
            tracker.advance(world.events());
            tracker
        };
        followed_requests(world).into_iter().rev().map(track).collect()
    }

    fn new(session: &Session, request: ClientOperation) -> CommandTracker {
        let world = session.world();
        let (request_time, request_event) = request.invoked;
        let simultaneous = requests_newest_first(world).filter(|operation| {
            let (invoked_at, _) = operation.invoked;
            invoked_at == request_time
        });
        CommandTracker {
            interventions: session.interventions().to_vec(),
            request,
            commands: simultaneous.map(|operation| operation.command).collect(),
            tracer: Some(Tracer::new(session.at(request_event))),
            meter: Meter::new(request.command, world.scenario().protocol),
            costs: Vec::new(),
            completed_after: None,
            logged_after: None,
            reading: None,
        }
    }

    /// Returns whether the last event of `world` has completed the command.
    pub(crate) fn ends_now(&self, world: &World) -> bool {
        self.completed_after == Some(world.events())
    }

    /// Replays until `event_count` events have happened, but at most `RECENT_EVENTS` past the request.
    pub(super) fn advance(&mut self, event_count: u32) {
        let request_event = self.request_event();
        let limit = event_count.min(request_event + RECENT_EVENTS);
        while let Some(tracer) = self.tracer.as_mut().filter(|tracer| tracer.world().events() < limit) {
            let Some(event) = tracer.next() else { return };
            let world = tracer.world();
            self.meter.add(&event);
            if self.logged_after.is_none()
                && event.event.runs_handler()
                && is_in_honest_log(world, event.event.node, self.request.command)
            {
                self.logged_after = Some(world.events());
            }
            if self.costs.last().is_none_or(|(_, cost)| *cost != self.meter.cost) {
                self.costs.push((world.events(), self.meter.cost));
            }

            let Some(operation) = requests::invoked_in(world, request_event) else { continue };
            let Some((answered_at, reply_event, _)) = operation.answered else { continue };
            if reply_event + 1 == world.events() {
                self.reading = Reading::of_reply(world, operation);
            }
            let has_finished = are_applied_everywhere(world, &self.commands) && self.meter.is_settled();
            if has_finished || world.now() > answered_at + COMPLETION_TIMEOUT_US {
                self.completed_after.get_or_insert(world.events());
            }
            if self.completed_after.is_some() && self.meter.is_settled() {
                self.tracer = None;
            }
        }
    }

    /// Returns whether the command has been in a log at some time up to `world`.
    pub(crate) fn was_logged(&self, world: &World) -> bool {
        self.logged_after.is_some_and(|after| after <= world.events())
    }

    /// Returns the answer if the command is a read, and has its reply in `world`.
    pub(crate) fn reading(&self, world: &World) -> Option<&Reading> {
        self.operation(world).answered.and(self.reading.as_ref())
    }

    /// Returns whether an intervention has followed the reply.
    pub(crate) fn has_change_after_reply(&self, world: &World) -> bool {
        let reply = self.operation(world).answered.zip(world.interventions().last());
        reply.is_some_and(|((_, reply_event, _), last)| last.event > reply_event.into())
    }

    pub(super) fn command(&self) -> Command {
        self.request.command
    }

    fn request_event(&self) -> u32 {
        let (_, event) = self.request.invoked;
        event
    }

    /// Returns the operation as it is in `world`.
    pub(crate) fn operation(&self, world: &World) -> ClientOperation {
        *requests::invoked_in(world, self.request_event()).unwrap_or(&self.request)
    }

    /// Returns whether the command is under way in `world`, or the last event has completed it.
    pub(crate) fn is_current(&self, world: &World) -> bool {
        world.events() <= self.end()
    }

    /// Returns the number of events after which the command is complete, or is no longer followed.
    pub(super) fn end(&self) -> u32 {
        self.completed_after.unwrap_or(self.request_event() + RECENT_EVENTS)
    }

    /// Returns whether the command is current, or is complete and no intervention has followed.
    ///
    /// The command's progress is displayed only while it is current, but its cost stays visible for this longer time.
    pub(crate) fn is_shown(&self, world: &World) -> bool {
        let last_intervention = world.interventions().last().map_or(0, |intervention| intervention.event);
        self.is_current(world) || self.completed_after.is_some_and(|end| last_intervention < end.into())
    }

    /// Returns the cost after this number of events.
    pub(crate) fn cost_at(&self, events: u32) -> Cost {
        self.costs.iter().rfind(|(after, _)| *after <= events).map_or_else(Cost::default, |(_, cost)| *cost)
    }
}

fn is_in_honest_log(world: &World, node: NodeId, command: Command) -> bool {
    run::is_log(world)
        && !world.byzantine_nodes().contains(node)
        && waiting::uncommitted(world, NodeSet::of(node)).contains(&command)
}

/// Returns the visitor's latest commands, the newest first, back to the last moment at which none awaited its reply.
/// A membership change is not followed.
fn followed_requests(world: &World) -> Vec<ClientOperation> {
    let commands = requests_newest_first(world).take_while(|request| request.command.value.membership().is_none());
    let mut requests: Vec<ClientOperation> = commands.take(MAX_FOLLOWED_COMMANDS).copied().collect();
    let mut oldest = 0;
    for (index, request) in requests.iter().enumerate() {
        let (_, oldest_event) = requests[oldest].invoked;
        if request.answered.is_none_or(|(_, reply_event, _)| reply_event > oldest_event) {
            oldest = index;
        }
    }
    requests.truncate(oldest + 1);
    requests
}

/// Returns the client operations of the visitor's commands.
fn requests_newest_first(world: &World) -> impl Iterator<Item = &ClientOperation> {
    input::sent(world).rev().filter_map(move |(event, _)| requests::invoked_in(world, event))
}

/// Returns whether every honest running node has applied `commands`. Reads are exempt, because a leader can answer
/// them without the log.
fn are_applied_everywhere(world: &World, commands: &[Command]) -> bool {
    let honest = world.running().difference(world.byzantine_nodes());
    honest.iter().all(|node| {
        commands.iter().all(|command| world.application(node).knows(*command) || world.values().reads(command.value))
    })
}
