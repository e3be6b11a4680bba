//! Lists the steps of a run of a user-written protocol, each with the handler that ran and its log output.
//!
//! Steps are numbered as in the model checker: the first start of a node has no number, and a disk write or a message
//! from a node to itself belongs to the step that caused it. The *cursor* is the point in the run that the user sees.

use super::words;
use crate::{Activity, answers_to_reads};
use consensus_engine::session::Session;
use consensus_engine::steps::is_step;
use consensus_engine::unmet_goal::event_that_lost_goal;
use consensus_narration::details::node::{NodeDetail, Variable, WorldBefore};
use consensus_protocols::protocol::{Command, NodeId, NodeSet, Problem};
use consensus_simulation::report::describe;
use consensus_simulation::simulation::{Event, EventKind, MilestoneKind, World};
use consensus_simulation::trace::{TraceEvent, Tracer};
use consensus_views::colour::{Label, Names};
use consensus_views::english::upper;
use consensus_views::state::run;

/// A run of at most this many events is listed in full.
const MAX_EVENTS_IN_FULL: u32 = 150;
/// How many events of a longer run are listed before the cursor.
const EVENTS_BEFORE_CURSOR: u32 = 40;
/// How many events of a longer run are listed after the cursor.
const EVENTS_AFTER_CURSOR: u32 = 10;
/// The maximum number of delivered commands in one row. The latest ones are shown.
const MAX_COMMANDS_PER_ROW: usize = 6;

/// A row of the list, which describes one event.
#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    /// The index of the event in the run.
    pub event: u32,
    /// The step number, from 1, or `None` if the event is not a step of its own.
    pub number: Option<u32>,
    pub node: NodeId,
    pub text: String,
    /// The commands to show after the text.
    pub commands: Vec<Label>,
    /// The handler that ran.
    pub handler: Option<String>,
    /// The lines that the handler passed to `ctx.log`.
    pub logs: Vec<String>,
    /// Whether the event violates a guarantee or a rule, makes a goal unreachable, or causes an error in the program.
    pub fails: bool,
}

/// Additional information about a [`Step`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StepDetail {
    /// The fields of the received message, such as `term: 2`.
    pub message: Vec<String>,
    /// A sentence about the facts that the node reported, the state that it lost and the reads that it answered.
    pub changes: Option<String>,
    /// The time of a numbered step. `None` under the manual scheduler, where times are meaningless.
    pub time: Option<String>,
}

impl StepDetail {
    /// Describes `event`, the last event of `world`. `activity` is the record of the handler that ran, if any.
    fn new(world: &World, event: &Event, activity: Option<&Activity>, read_answers: Vec<String>) -> StepDetail {
        let mut detail = StepDetail::default();
        let mut changes = Vec::new();
        if let Some(activity) = activity {
            detail.message.clone_from(&activity.message);
            changes.extend_from_slice(&activity.changes);
        }
        changes.extend(read_answers);
        if !changes.is_empty() {
            detail.changes = Some(format!("{} {}.", event.node, changes.join(" and ")));
        }
        if is_step(event) && !world.network().manual() {
            detail.time = Some(format!("{} ms", event.at / 1000));
        }
        detail
    }
}

/// The steps around the cursor.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Steps {
    pub rows: Vec<Step>,
    /// The index of the last row before the cursor.
    pub present: Option<usize>,
    /// The volatile variables of that row's node at the cursor.
    pub memory: Vec<Variable>,
    /// The durable variables of that row's node at the cursor.
    pub disk: Vec<Variable>,
}

impl Steps {
    /// Returns the steps around the cursor, and the details of each row.
    pub fn with_details(session: &Session) -> (Steps, Vec<StepDetail>) {
        let goal_lost_at = event_that_lost_goal(session.head());
        let cursor = session.world().events();
        let event_count = session.head().events();
        let listed_events = if event_count <= MAX_EVENTS_IN_FULL {
            0..event_count
        } else {
            cursor.saturating_sub(EVENTS_BEFORE_CURSOR)..event_count.min(cursor + EVENTS_AFTER_CURSOR)
        };
        let mut tracer = Tracer::new(session.at(listed_events.start));
        let mut step_count = count(tracer.world());
        let mut rows = Vec::new();
        let mut details = Vec::new();
        for _ in listed_events {
            let before = tracer.world();
            let had_failed = has_failed(before);
            let writing: NodeSet = before.up().iter().filter(|node| before.writing(*node)).collect();
            let Some(traced) = tracer.next() else { break };
            let is_first_failure = !had_failed && has_failed(tracer.world());
            let fails = is_first_failure || goal_lost_at == Some(traced.number);
            if let Some((row, detail)) = Step::of(tracer.world(), &traced, &mut step_count, fails, writing) {
                rows.push(row);
                details.push(detail);
            }
        }
        let present = rows.iter().rposition(|row| row.event < cursor);
        let node = present.map(|index| NodeDetail::of(session, rows[index].node, &mut WorldBefore::default()));
        let (memory, disk) = node.map(|node| (node.volatile, node.durable)).unwrap_or_default();
        (Steps { rows, present, memory, disk }, details)
    }
}

/// Returns the number of steps so far.
pub fn count(world: &World) -> u32 {
    consensus_engine::steps::count_steps(world)
}

fn has_failed(world: &World) -> bool {
    world.monitor().violated().is_some() || world.failure().is_some() || world.broken_rule().is_some()
}

impl Step {
    /// Returns the row for `traced`, the last event of `world`, or `None` if the event is not worth listing.
    ///
    /// Increments `step_count` if the event is a step. `writing` has the nodes with a pending disk write before it.
    fn of(
        world: &World,
        traced: &TraceEvent,
        step_count: &mut u32,
        fails: bool,
        writing: NodeSet,
    ) -> Option<(Step, StepDetail)> {
        let TraceEvent { event, number, .. } = *traced;
        let activity = crate::activity(world);
        let is_numbered = is_step(&event);
        let read_answers = answers_to_reads(world);
        let has_answered = !read_answers.is_empty();
        let detail = StepDetail::new(world, &event, activity.as_ref(), read_answers);
        let (handler, logs) = activity.map_or((None, Vec::new()), |call| (Some(call.handler.to_string()), call.logs));
        let (effect, commands) = describe_effect(world, traced);

        let has_output = has_answered || !effect.is_empty() || !logs.is_empty();
        let is_listed = is_numbered || fails || has_output || event.kind == EventKind::Arrive;
        if !is_listed {
            return None;
        }

        if is_numbered {
            *step_count += 1;
        }
        let names = Names::new(world.values());
        let row = Step {
            event: number,
            number: is_numbered.then_some(*step_count),
            node: event.node,
            text: describe_event(world, traced, writing) + &effect,
            commands: commands.into_iter().map(|command| names.label(command)).collect(),
            handler,
            logs,
            fails,
        };
        Some((row, detail))
    }
}

/// Returns the beginning of a row's text. `writing` has the nodes with a pending disk write before the event.
fn describe_event(world: &World, traced: &TraceEvent, writing: NodeSet) -> String {
    let event = &traced.event;
    let description = upper(&describe(world, event));
    let fault_detail = run::detail(world, traced.number);
    let interrupts_write = event.kind == EventKind::Crash && writing.contains(event.node);
    if fault_detail.is_empty() && interrupts_write {
        description + words::UNWRITTEN
    } else {
        description + &fault_detail
    }
}

/// Returns the ending of a row's text, such as ", and n1 delivers", and the commands to show after it. Both are empty
/// if the event has no notable effect.
fn describe_effect(world: &World, traced: &TraceEvent) -> (String, Vec<Command>) {
    let TraceEvent { event, number, delivered, milestones, .. } = traced;
    if !event.kind.local() {
        return Default::default();
    }
    let mut delivered: Vec<Command> =
        delivered.iter().map(|delivery| delivery.command).filter(|command| !command.is_noop()).collect();
    delivered.drain(..delivered.len().saturating_sub(MAX_COMMANDS_PER_ROW));
    let clause = |verb: &str| format!(", and {} {verb}", event.node);
    if !delivered.is_empty() {
        let verb = if run::problem(world) == Problem::Consensus { "decides" } else { "delivers" };
        return (clause(verb), delivered);
    }
    // If this event is a client request, end the row with its command.
    if let Some(request) = world.clients().history().last() {
        let (_, invoked_in_event) = request.invoked;
        if invoked_in_event == *number {
            return (" for".to_owned(), vec![request.command]);
        }
    }
    if milestones.iter().any(|kind| matches!(kind, MilestoneKind::Elected { .. })) {
        return (clause("leads"), Vec::new());
    }
    Default::default()
}
