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
pub fn build(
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
    let run = manual_run::build_with_seed(&with_proposals, scenario.seed, &steps, false).ok()?;
    run.violated.iter().any(|violated| violated.name == property).then_some(run.scenario)
}

/// The [`Event::aux`] of a client's first attempt at a request, sent to a node that responds.
const AUX_FIRST_REQUEST: u8 = 0;
/// The [`Event::aux`] of a start that follows a crash.
const AUX_RESTART: u8 = 1;

/// Replays the run of `world`. Returns its steps so far, and the values that clients requested.
fn past_steps(world: &World) -> Option<(Vec<TraceStep>, Vec<String>)> {
    let interventions = Arc::new(world.interventions().to_vec());
    let mut replay = World::try_new(world.scenario().clone(), interventions, Options::default()).ok()?;
    if let Some(adversary) = world.adversary() {
        replay.set_adversary(adversary);
    }
    let mut trace = Vec::<TraceStep>::new();
    let mut requested = Vec::new();
    let mut digests = IndexMap::new();
    // For each node, the index of its last step in `trace`, and the number of disk writes since that step.
    let mut last_steps = vec![None::<(usize, u32)>; usize::from(world.scenario().nodes)];
    while replay.events() < world.events() {
        let writing: Vec<bool> = NodeId::all(last_steps.len()).map(|node| replay.writing(node)).collect();
        if !replay.step() {
            break;
        }
        digests.extend(replay.in_flight().map(|(slot, flight)| (flight.id, replay.cluster().digest(slot))));
        let Event { kind, node, peer, aux, data, .. } = *replay.trace().events.last()?;
        let action = match kind {
            EventKind::Arrive if node != peer => {
                let digest = *digests.get(&data)?;
                TraceAction::Deliver { from: peer, kind: aux, digest, gist: 0, fields: Vec::new() }
            }
            EventKind::Fire => TraceAction::Fire(aux),
            EventKind::Ask if aux == AUX_FIRST_REQUEST => {
                let history = replay.clients().history();
                let operation = history.iter().find(|operation| operation.command.client.0 == data)?;
                requested.push(replay.values().show(operation.command.value));
                TraceAction::Ask(u8::try_from(requested.len()).ok()?.checked_sub(1)?)
            }
            EventKind::Write => {
                if let Some((_, writes)) = &mut last_steps[node.index()] {
                    *writes += 1;
                }
                continue;
            }
            EventKind::Crash => match last_steps[node.index()] {
                // A crash during a write interrupts the node's last step, and is not a step of its own.
                Some((step_index, writes)) if writing[node.index()] => {
                    trace[step_index].cut = Some(writes);
                    continue;
                }
                _ => TraceAction::Crash,
            },
            EventKind::Start if aux == AUX_RESTART => TraceAction::Restart,
            _ => continue,
        };
        last_steps[node.index()] = Some((trace.len(), 0));
        trace.push(TraceStep { node, what: action, answers: Vec::new(), cut: None });
    }
    Some((trace, requested))
}
