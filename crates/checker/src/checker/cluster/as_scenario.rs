//! A run and the steps after it as one script under the manual scheduler, which a scenario file can hold.

use super::manual_run;
use super::start::Origin;
use super::trace_step::{TraceAction, TraceStep};
use consensus_protocols::protocol::*;
use consensus_simulation::scenario::{Scenario, Verb};
use consensus_simulation::simulation::{self, Options, World};
use indexmap::IndexMap;
use std::sync::Arc;

/// The highest number of steps in such a script. To find each step, the script is run up to there.
const MOST: usize = 400;

/// Returns the scenario whose script takes the steps of `world` and then `trace`, and violates `property` at its end.
/// There is none if the scenario has a client workload, or if random choices turn out differently.
pub fn of(
    world: &World,
    origin: Origin<'_>,
    trace: &[TraceStep],
    restarts_at_once: bool,
    property: &str,
) -> Option<Scenario> {
    let scenario = world.scenario();
    if scenario.clients.is_some() || scenario.network.model == consensus_simulation::scenario::Model::Synchronous {
        return None;
    }
    let (mut all, asked) = happened(world)?;
    let first = asked.len() as u8;
    for trace_step in trace {
        let mut trace_step = trace_step.clone();
        if let TraceAction::Ask(command) = &mut trace_step.what {
            *command = command.checked_add(first)?;
        }
        let (node, crashed) = (trace_step.node, trace_step.crashes());
        all.push(trace_step);
        if restarts_at_once && crashed {
            all.push(TraceStep { node, what: TraceAction::Restart, answers: Vec::new(), cut: None });
        }
    }
    if all.len() > MOST {
        return None;
    }
    let values = asked.into_iter().chain(origin.proposals().map(str::to_owned));
    let propose = |value| manual_run::untimed(Verb::Propose { node: NodeId(0), value });
    let asking = Scenario { script: values.map(propose).collect(), ..scenario.as_ref().clone() };
    let run = manual_run::seeded(&asking, scenario.seed, &all, false).ok()?;
    run.violated.iter().any(|violated| violated.name == property).then_some(run.scenario)
}

/// Returns the steps of a run so far, and the values that clients asked for.
fn happened(world: &World) -> Option<(Vec<TraceStep>, Vec<String>)> {
    let interventions = Arc::new(world.interventions().to_vec());
    let mut past = World::new(world.scenario().clone(), interventions, Options::default()).ok()?;
    if let Some(adversary) = world.adversary() {
        past.consult(adversary);
    }
    let (mut trace, mut asked) = (Vec::<TraceStep>::new(), Vec::new());
    let mut digests = IndexMap::new();
    // By node: its last step, and the number of writes since.
    let mut last = vec![None::<(usize, u32)>; usize::from(world.scenario().nodes)];
    while past.events() < world.events() {
        let writing: Vec<bool> = NodeId::all(last.len()).map(|node| past.writing(node)).collect();
        if !past.step() {
            break;
        }
        digests.extend(past.in_flight().map(|(slot, flight)| (flight.id, past.cluster().digest(slot))));
        let simulation::Event { kind: what, node, peer, aux, data, .. } = *past.trace().events.last()?;
        let what = match what {
            simulation::EventKind::Arrive if node != peer => {
                let digest = *digests.get(&data)?;
                TraceAction::Deliver { from: peer, kind: aux, digest, gist: 0, fields: Vec::new() }
            }
            simulation::EventKind::Fire => TraceAction::Fire(aux),
            simulation::EventKind::Ask if aux == 0 => {
                let history = past.clients().history();
                let operation = history.iter().find(|operation| operation.command.client.0 == data)?;
                asked.push(past.values().show(operation.command.value));
                TraceAction::Ask(u8::try_from(asked.len()).ok()?.checked_sub(1)?)
            }
            simulation::EventKind::Write => {
                if let Some((_, writes)) = &mut last[node.index()] {
                    *writes += 1;
                }
                continue;
            }
            simulation::EventKind::Crash => match last[node.index()] {
                Some((trace_step, writes)) if writing[node.index()] => {
                    trace[trace_step].cut = Some(writes);
                    continue;
                }
                _ => TraceAction::Crash,
            },
            simulation::EventKind::Start if aux == 1 => TraceAction::Restart,
            _ => continue,
        };
        last[node.index()] = Some((trace.len(), 0));
        trace.push(TraceStep { node, what, answers: Vec::new(), cut: None });
    }
    Some((trace, asked))
}
