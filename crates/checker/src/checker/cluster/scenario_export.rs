//! Exports a counterexample that was found from the middle of a run as a standalone scenario. The scenario's script
//! repeats the run so far under the manual scheduler, and then takes the steps of the counterexample.

use super::manual_run;
use super::start::Origin;
use super::trace_step::{TraceAction, TraceStep};
use consensus_protocols::protocol::*;
use consensus_simulation::scenario::{Model, Scenario, Verb};
use consensus_simulation::simulation::{Event, EventKind, Options, World};
use indexmap::IndexMap;
use std::sync::Arc;

/// The maximum number of exported steps. Export takes quadratic time, because it replays the script to find each step.
const MAX_STEPS: usize = 400;

/// Builds a scenario that takes the steps of `world`, then those of `trace`, and ends in a violation of `property`.
/// Returns `None` if the run has a client workload, is synchronous or too long, or if its replay turns out differently.
pub(super) fn build(
    world: &World,
    origin: Origin<'_>,
    trace: &[TraceStep],
    restarts_at_once: bool,
    property: &str,
) -> Option<Scenario> {
    let scenario = world.scenario();
    if scenario.clients.is_some() || scenario.network.model == Model::Synchronous {
        return None;
    }
    let (mut steps, requested) = past_steps(world)?;

    // The trace numbers its commands from 0, but in the exported script they follow the past requests.
    let past_requests = requested.len() as u8;
    for trace_step in trace {
        let mut trace_step = trace_step.clone();
        if let TraceAction::Ask(command) = &mut trace_step.what {
            *command = command.checked_add(past_requests)?;
        }
        let node = trace_step.node;
        let crashed = trace_step.crashes();
        steps.push(trace_step);
        if restarts_at_once && crashed {
            steps.push(TraceStep { node, what: TraceAction::Restart, answers: Vec::new(), cut: None });
        }
    }
    if steps.len() > MAX_STEPS {
        return None;
    }

    let values = requested.into_iter().chain(origin.proposals().map(str::to_owned));
    // These steps only supply the values. The trace says which node receives each request.
    let propose = |value| manual_run::untimed(Verb::Propose { node: NodeId(0), value });
    let with_proposals = Scenario { script: values.map(propose).collect(), ..scenario.as_ref().clone() };
    // `steps` already lists every restart.
    let add_restarts = false;
    let run = manual_run::build_with_seed(&with_proposals, scenario.seed, &steps, add_restarts).ok()?;
    run.violated.iter().any(|violated| violated.name == property).then_some(run.scenario)
}

/// The [`Event::aux`] of a client's first attempt at a request, sent to a node that responds.
const AUX_FIRST_REQUEST: u8 = 0;
/// The [`Event::aux`] of a start that follows a crash.
const AUX_RESTART: u8 = 1;

/// Replays the run of `world`. Returns its steps so far, and the values that clients requested.
fn past_steps(world: &World) -> Option<(Vec<TraceStep>, Vec<String>)> {
    let interventions = Arc::new(world.interventions().to_vec());
    let mut replay = World::new(world.scenario().clone(), interventions, Options::default()).ok()?;
    if let Some(adversary) = world.adversary() {
        replay.set_adversary(adversary);
    }

    let node_count = usize::from(world.scenario().nodes);
    let mut recorder = StepRecorder { last_steps: vec![None; node_count], ..StepRecorder::default() };
    while replay.events() < world.events() {
        let writing_nodes: NodeSet = NodeId::all(node_count).filter(|node| replay.writing(*node)).collect();
        if !replay.step() {
            break;
        }
        recorder.record_last_event(&replay, writing_nodes)?;
    }
    Some((recorder.trace, recorder.requested_values))
}

/// The latest step of one node.
#[derive(Clone, Copy)]
struct LastStep {
    trace_index: usize,
    completed_writes: u32,
}

/// Converts the events of a simulated run to the steps of a trace.
#[derive(Default)]
struct StepRecorder {
    trace: Vec<TraceStep>,
    requested_values: Vec<String>,
    digests_by_message_id: IndexMap<u32, u64>,
    /// Indexed by node.
    last_steps: Vec<Option<LastStep>>,
}

impl StepRecorder {
    /// Records the event that `world` has just executed. `writing_nodes` had a disk write pending before the event.
    /// Returns `None` if a trace cannot express the event.
    fn record_last_event(&mut self, world: &World, writing_nodes: NodeSet) -> Option<()> {
        for (slot, message) in world.in_flight() {
            self.digests_by_message_id.insert(message.id, world.cluster().digest(slot));
        }

        let event = *world.trace().events.last()?;
        let node = event.node;
        match event {
            Event { kind: EventKind::Arrive, peer: from, aux: kind, data: message_id, .. } if from != node => {
                let digest = *self.digests_by_message_id.get(&message_id)?;
                self.push(node, TraceAction::Deliver { from, kind, digest, gist: 0, fields: Vec::new() });
            }
            Event { kind: EventKind::Fire, aux: timer, .. } => self.push(node, TraceAction::Fire(timer)),
            Event { kind: EventKind::Ask, aux: AUX_FIRST_REQUEST, data: client, .. } => {
                self.record_request(world, node, ClientId(client))?
            }
            Event { kind: EventKind::Write, .. } => {
                if let Some(last_step) = &mut self.last_steps[node.index()] {
                    last_step.completed_writes += 1;
                }
            }
            Event { kind: EventKind::Crash, .. } => match self.last_steps[node.index()] {
                // A crash during a write interrupts the node's last step, and is not a step of its own.
                Some(last_step) if writing_nodes.contains(node) => {
                    self.trace[last_step.trace_index].cut = Some(last_step.completed_writes);
                }
                _ => self.push(node, TraceAction::Crash),
            },
            Event { kind: EventKind::Wipe, .. } => self.push(node, TraceAction::Wipe),
            Event { kind: EventKind::Start, aux: AUX_RESTART, cause, .. } => {
                // A step that loses the disk includes the restart.
                let follows_wipe = world.trace().events.get(cause as usize)?.kind == EventKind::Wipe;
                if !follows_wipe {
                    self.push(node, TraceAction::Restart);
                }
            }
            _ => {}
        }
        Some(())
    }

    fn record_request(&mut self, world: &World, node: NodeId, client: ClientId) -> Option<()> {
        let history = world.clients().history();
        let operation = history.iter().find(|operation| operation.command.client == client)?;
        self.requested_values.push(world.values().show(operation.command.value));
        let request_count = u8::try_from(self.requested_values.len()).ok()?;
        self.push(node, TraceAction::Ask(request_count - 1));
        Some(())
    }

    fn push(&mut self, node: NodeId, action: TraceAction) {
        self.last_steps[node.index()] = Some(LastStep { trace_index: self.trace.len(), completed_writes: 0 });
        self.trace.push(TraceStep { node, what: action, answers: Vec::new(), cut: None });
    }
}
