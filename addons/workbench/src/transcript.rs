//! Describes a failing run step by step for the student. The step numbers match those on the web page.

use crate::activity::{activity, answers_to_reads};
use crate::attempt::{FailureKind, Finding};
use consensus_engine::session::Session;
use consensus_engine::steps::is_step;
use consensus_engine::unmet_goal::event_that_lost_goal;
use consensus_protocols::protocol::{NodeId, Problem};
use consensus_simulation::report::describe;
use consensus_simulation::simulation::{Event, EventKind, MilestoneKind, World};

/// One line of text for each step of a failing run.
#[derive(Default)]
pub(crate) struct Transcript {
    pub steps: Vec<String>,
    /// The time of each step, unless the scheduler is manual.
    pub times_ms: Vec<u64>,
    /// The 1-based number of the faulty step: the last step of a safety failure, or the one that violates a `never` or
    /// `always` goal. Other failures have none.
    pub wrong_step: Option<u32>,
}

impl Transcript {
    /// Replays the run of `finding`, and describes its steps.
    pub(crate) fn of(finding: &Finding) -> Transcript {
        let Ok(mut world) = Session::initial_world(finding.recording.clone()) else { return Transcript::default() };
        let mut steps = Vec::<String>::new();
        let mut times_ms = Vec::new();
        // For each event, the number of the step that it belongs to.
        let mut step_of_event = Vec::new();
        loop {
            let writing: Vec<bool> =
                NodeId::all(world.scenario().nodes.into()).map(|node| world.writing(node)).collect();
            let is_over = finding.kind == FailureKind::Safety && world.events() >= finding.events;
            if is_over || !world.step() {
                break;
            }
            let Some(event) = world.trace().events.last() else { break };
            let text = describe_event(&world, event, writing[event.node.index()]);
            let results = describe_results(&world, event);
            if is_step(event) {
                steps.push(text + &results);
                if !world.network().manual() {
                    times_ms.push(event.at / 1000);
                }
            } else if let Some(last) = steps.last_mut() {
                // Merge a disk write or a node's message to itself into the preceding step.
                if event.kind == EventKind::Arrive {
                    *last += &format!("; {text}");
                }
                *last += &results;
            }
            step_of_event.push(steps.len() as u32);
        }
        let wrong = match finding.kind {
            FailureKind::Safety => step_of_event.last(),
            _ => event_that_lost_goal(&world).and_then(|event| step_of_event.get(event as usize)),
        };
        Transcript { steps, times_ms, wrong_step: wrong.copied().filter(|step| *step > 0) }
    }
}

/// Describes `event`, the last event of `world`. `was_writing` says whether its node had a write pending before it.
fn describe_event(world: &World, event: &Event, was_writing: bool) -> String {
    let text = describe(world, event);
    let event_index = world.events() - 1;
    let fields = activity(world).map(|activity| activity.message).unwrap_or_default();
    if let Some((detail_event, detail)) = world.trace().details.last()
        && *detail_event == event_index
    {
        return format!("{text} {detail}");
    }
    if let Some(operation) = world.clients().history().last()
        && let (_, invoked_at_event) = operation.invoked
        && invoked_at_event == event_index
    {
        return format!("{text} for {}", world.values().show(operation.command.value));
    }
    if event.kind == EventKind::Crash && was_writing {
        return format!("{text} before its write is done");
    }
    if fields.is_empty() { text } else { format!("{text} {{{}}}", fields.join(", ")) }
}

/// Describes the results of the last event, as a suffix such as "; n0 leads term 2 and delivers x".
fn describe_results(world: &World, event: &Event) -> String {
    let event_index = world.events() - 1;
    let protocol = world.scenario().protocol;
    let mut results = activity(world).map(|activity| activity.changes).unwrap_or_default();
    for milestone in world.trace().milestones.iter().rev().take_while(|milestone| milestone.event == event_index) {
        if let MilestoneKind::Elected { epoch } = milestone.kind {
            results.push(format!("leads {} {epoch}", protocol.epoch_word()));
        }
    }
    let deliveries =
        world.application(event.node).delivered.iter().rev().take_while(|delivery| delivery.event == event_index);
    let mut values: Vec<String> = deliveries
        .filter(|delivery| !delivery.command.is_noop())
        .map(|delivery| world.values().show(delivery.command.value))
        .collect();
    values.reverse();
    if !values.is_empty() {
        let verb = if protocol.problem == Problem::Consensus { "decides" } else { "delivers" };
        results.push(format!("{verb} {}", values.join(", ")));
    }
    results.extend(answers_to_reads(world));
    if results.is_empty() { String::new() } else { format!("; {} {}", event.node, results.join(" and ")) }
}
