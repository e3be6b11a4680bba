//! A run as a list of steps, each with the handler that ran and what it has logged.
//!
//! Steps are counted as the checker counts them. The first start of a node has no number, and a disk write or a message of a
//! node to itself belongs to the step that caused it.

use super::words;
use consensus_engine::internal::trace::{TraceEvent, Tracer};
use consensus_engine::protocol::{Command, NodeId, NodeSet, Problem};
use consensus_engine::session::{Session, describe};
use consensus_engine::simulation::{EventKind, MilestoneKind, World};
use consensus_stage::colour::{Label, Names};
use consensus_stage::details::node::{NodeDetail, Variable, WorldBefore};
use consensus_stage::english::upper;
use consensus_stage::state::run;
use consensus_workbench::internal::answers_to_reads;
use consensus_workbench::{broken_rule, event_that_lost_goal, is_step};

/// A run of at most this many events is listed in full.
const SHORT: u32 = 150;
/// Of a longer run, this many events are listed before the cursor, and after it.
const BEFORE: u32 = 40;
const AFTER: u32 = 10;
/// The number of deliveries that one row names.
const NAMED: usize = 6;

/// A row of the list.
#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    pub event: u32,
    /// Its number, from 1. An event that belongs to another step has none.
    pub number: Option<u32>,
    pub node: NodeId,
    pub text: String,
    /// The commands that end the text.
    pub commands: Vec<Label>,
    /// The handler that ran.
    pub handler: Option<String>,
    /// What the handler gave to `ctx.log`.
    pub logs: Vec<String>,
    /// Whether it breaks a guarantee or a rule, loses a goal, or the program fails in it.
    pub fails: bool,
}

/// What a row says in addition.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct StepDetail {
    /// The fields of the message that has arrived: `term: 2`.
    pub message: Vec<String>,
    /// What the node has reported or lost, as a sentence.
    pub changes: Option<String>,
    /// The time of a numbered step. Under the manual scheduler, times mean nothing.
    pub time: Option<String>,
}

/// The steps around the cursor.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Steps {
    pub rows: Vec<Step>,
    /// The place of the last row before the cursor.
    pub present: Option<usize>,
    /// The variables of that row's node at the cursor.
    pub memory: Vec<Variable>,
    pub disk: Vec<Variable>,
}

impl Steps {
    /// Returns the steps around the cursor, as far as they are computed.
    pub fn of(session: &Session) -> Steps {
        Steps::with_details(session).0
    }

    /// Returns the steps around the cursor, and the details of each row.
    pub fn with_details(session: &Session) -> (Steps, Vec<StepDetail>) {
        let lost_goal = event_that_lost_goal(session.head());
        let (cursor, end) = (session.world().events(), session.head().events());
        let (from, to) = if end <= SHORT { (0, end) } else { (cursor.saturating_sub(BEFORE), end.min(cursor + AFTER)) };
        let mut tracer = Tracer::new(session.at(from));
        let mut taken = count(tracer.world());
        let (mut rows, mut details) = (Vec::new(), Vec::new());
        for _ in from..to {
            let before = tracer.world();
            let (failed, writing) =
                (has_failed(before), before.up().iter().filter(|node| before.writing(*node)).collect());
            let Some(traced) = tracer.next() else { break };
            let fails = !failed && has_failed(tracer.world()) || lost_goal == Some(traced.number);
            if let Some((row, detail)) = Step::of(tracer.world(), &traced, &mut taken, fails, writing) {
                rows.push(row);
                details.push(detail);
            }
        }
        let present = rows.iter().rposition(|row| row.event < cursor);
        let node = present.map(|place| NodeDetail::of(session, rows[place].node, &mut WorldBefore::default()));
        let (memory, disk) = node.map(|node| (node.volatile, node.durable)).unwrap_or_default();
        (Steps { rows, present, memory, disk }, details)
    }
}

/// Returns the number of steps so far.
pub fn count(world: &World) -> u32 {
    consensus_workbench::count_steps(world)
}

fn has_failed(world: &World) -> bool {
    world.monitor().violated().is_some() || world.failure().is_some() || broken_rule(world).is_some()
}

impl Step {
    /// Returns the row of the last event of `world`, unless there is nothing to say about it. `taken` counts the steps. The
    /// disks of the nodes in `writing` were busy before the event.
    fn of(
        world: &World,
        traced: &TraceEvent,
        taken: &mut u32,
        fails: bool,
        writing: NodeSet,
    ) -> Option<(Step, StepDetail)> {
        let TraceEvent { event, number, .. } = *traced;
        let activity = consensus_workbench::activity(world);
        let counted = is_step(&event);
        let (message, changes) = activity.clone().map(|call| (call.message, call.changes)).unwrap_or_default();
        let answers = answers_to_reads(world);
        let has_answered = !answers.is_empty();
        let changes = [changes, answers].concat();
        let detail = StepDetail {
            message,
            changes: (!changes.is_empty()).then(|| format!("{} {}.", event.node, changes.join(" and "))),
            time: (counted && !world.network().manual()).then(|| format!("{} ms", event.at / 1000)),
        };
        let (handler, logs) = activity.map_or((None, Vec::new()), |call| (Some(call.handler.to_string()), call.logs));
        let (effect, commands) = effect(world, traced);
        if !(counted
            || fails
            || has_answered
            || event.kind == EventKind::Arrive
            || !effect.is_empty()
            || !logs.is_empty())
        {
            return None;
        }
        *taken += u32::from(counted);
        let detail_of_fault = run::detail(world, number);
        let cuts_write = detail_of_fault.is_empty() && event.kind == EventKind::Crash && writing.contains(event.node);
        let text = upper(&describe(world, &event)) + if cuts_write { words::UNWRITTEN } else { &detail_of_fault };
        let names = Names::new(world.values());
        let row = Step {
            event: number,
            number: counted.then_some(*taken),
            node: event.node,
            text: text + &effect,
            commands: commands.into_iter().map(|command| names.label(command)).collect(),
            handler,
            logs,
            fails,
        };
        Some((row, detail))
    }
}

/// Returns the words for what the last event has brought, and the commands that follow them.
fn effect(
    world: &World,
    TraceEvent { event, number, delivered, milestones, .. }: &TraceEvent,
) -> (String, Vec<Command>) {
    if !event.kind.local() {
        return Default::default();
    }
    let mut delivered: Vec<Command> =
        delivered.iter().map(|delivery| delivery.command).filter(|command| !command.is_noop()).collect();
    delivered.drain(..delivered.len().saturating_sub(NAMED));
    let asked = world.clients().history().last().filter(|operation| operation.invoked.1 == *number);
    let and = |verb: &str| format!(", and {} {verb}", event.node);
    match (run::problem(world), asked) {
        (Problem::Consensus, _) if !delivered.is_empty() => (and("decides"), delivered),
        _ if !delivered.is_empty() => (and("delivers"), delivered),
        (_, Some(operation)) => (" for".to_owned(), vec![operation.command]),
        _ if milestones.iter().any(|kind| matches!(kind, MilestoneKind::Elected { .. })) => (and("leads"), delivered),
        _ => Default::default(),
    }
}
