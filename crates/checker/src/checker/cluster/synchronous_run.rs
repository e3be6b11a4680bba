//! The run of a counterexample in the synchronous model. The network keeps its delays by itself, so the script only
//! needs proposals, and crashes at their moments.

use super::manual_run::{CounterexampleRun, finish, timed, untimed, world};
use super::trace_step::{TraceAction, TraceStep};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Disk, Links, Network, Scenario, Scheduler, Step, Verb};
use consensus_simulation::simulation;

/// The duration of a write in µs: long enough for a crash at a whole millisecond before it is done.
const WRITE_US: u64 = 4_000;

/// Returns the run of `trace`, in which every message takes Δ and every crash comes in its round.
pub fn of(scenario: &Scenario, trace: &[TraceStep]) -> Result<CounterexampleRun, String> {
    let proposals: Vec<&Step> =
        scenario.script.iter().filter(|step| matches!(step.verb, Verb::Propose { .. })).collect();
    let mut run = Scenario {
        network: Network {
            min_us: scenario.network.delta_us,
            scheduler: Scheduler::Random,
            links: Links::AnyOrder,
            ..scenario.network
        },
        disk: Disk { min_us: WRITE_US, max_us: WRITE_US },
        ..super::manual_run::bare(scenario, false)
    };
    let (mut asked, mut fired) = (Vec::new(), vec![0usize; usize::from(scenario.nodes)]);
    let mut crashes = Vec::new();
    for trace_step in trace {
        let node = trace_step.node;
        match trace_step.what {
            TraceAction::Ask(command) => asked.push(usize::from(command)),
            TraceAction::Fire(_) => fired[node.index()] += 1,
            TraceAction::Crash => crashes.push((node, fired[node.index()], None)),
            TraceAction::Deliver { .. } | TraceAction::Restart | TraceAction::Wipe => {}
        }
        if let Some(writes) = trace_step.cut {
            crashes.push((node, fired[node.index()], Some(writes)));
        }
    }
    // All proposals come before the first round, in the order of the script: values are numbered in the order in which
    // they appear, and the lowest is decided.
    asked.sort_unstable();
    for command in asked {
        let step = proposals.get(command).ok_or("a command that no step proposes")?;
        run.script.push(untimed(step.verb.clone()));
    }
    let begins = rounds(&run)?;
    let begin = |round: usize| begins.get(round).copied().ok_or("the run has fewer rounds");
    let mut steps = Vec::new();
    for (node, fired, cut) in crashes {
        let at_us = match cut {
            // After this number of writes in the round that has just begun, and before the next write is done.
            Some(writes) => begin(fired.saturating_sub(1))? + u64::from(writes) * WRITE_US + WRITE_US / 2,
            // Before the next round begins.
            None => begin(fired)? - WRITE_US / 2,
        };
        let step = timed(at_us / 1000 * 1000, Verb::Crash { node });
        steps.insert(steps.partition_point(|earlier: &Step| earlier.at_us <= step.at_us), step);
    }
    run.script.extend(steps);
    finish(run)
}

/// Returns when each round begins, in µs.
fn rounds(run: &Scenario) -> Result<Vec<u64>, String> {
    let world = world(run)?;
    let events = world.trace().events.iter();
    let timeouts = events.filter(|event| event.kind == simulation::EventKind::Fire && event.node == NodeId(0));
    Ok(timeouts.map(|event| event.at).collect())
}
