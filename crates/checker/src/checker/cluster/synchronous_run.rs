//! Replays a counterexample of the synchronous model in the simulator. The network delivers each round's messages on
//! its own, so the generated script holds only the proposals and the timed crashes.

use super::error::ReplayError;
use super::manual_run::{CounterexampleRun, finish, simulate, timed, untimed};
use super::trace_step::{TraceAction, TraceStep};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Disk, Links, Network, Scenario, Scheduler, Step, Verb};
use consensus_simulation::simulation;

/// The duration of a write in µs: long enough for a crash at a whole millisecond before it is done.
const WRITE_US: u64 = 4_000;

const US_PER_MS: u64 = 1_000;

/// A crash in a trace.
struct Crash {
    node: NodeId,
    /// The number of rounds that the node had begun.
    rounds_begun: usize,
    /// If the crash interrupted a step, the number of disk writes completed before it.
    completed_writes: Option<u32>,
}

/// Builds the run of `trace`, in which every message takes the maximum delay Δ and every crash happens in its round.
pub fn build(scenario: &Scenario, trace: &[TraceStep]) -> Result<CounterexampleRun, ReplayError> {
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
        ..super::manual_run::empty_manual_scenario(scenario, false)
    };
    let mut requested = Vec::new();
    let mut rounds_begun = vec![0usize; usize::from(scenario.nodes)];
    let mut crashes = Vec::new();
    for trace_step in trace {
        let node = trace_step.node;
        match trace_step.what {
            TraceAction::Ask(command) => requested.push(command),
            TraceAction::Fire(_) => rounds_begun[node.index()] += 1,
            TraceAction::Crash => {
                crashes.push(Crash { node, rounds_begun: rounds_begun[node.index()], completed_writes: None })
            }
            TraceAction::Deliver { .. } | TraceAction::Restart | TraceAction::Wipe => {}
        }
        if let Some(writes) = trace_step.cut {
            crashes.push(Crash { node, rounds_begun: rounds_begun[node.index()], completed_writes: Some(writes) });
        }
    }
    // All proposals come before the first round, in the order of the script: values are numbered in the order in which
    // they appear, and the lowest is decided.
    requested.sort_unstable();
    for command in requested {
        let step = proposals.get(usize::from(command)).ok_or(ReplayError::UnknownCommand { command })?;
        run.script.push(untimed(step.verb.clone()));
    }
    let start_times = round_start_times(&run)?;
    let start_of = |round: usize| start_times.get(round).copied().ok_or(ReplayError::MissingRound { round });
    let mut crash_steps = Vec::new();
    for Crash { node, rounds_begun, completed_writes } in crashes {
        let at_us = match completed_writes {
            // Crash halfway through the next write of the current round.
            Some(writes) => start_of(rounds_begun.saturating_sub(1))? + u64::from(writes) * WRITE_US + WRITE_US / 2,
            // Crash just before the next round begins.
            None => start_of(rounds_begun)? - WRITE_US / 2,
        };
        let step = timed(at_us / US_PER_MS * US_PER_MS, Verb::Crash { node });
        crash_steps.insert(crash_steps.partition_point(|earlier: &Step| earlier.at_us <= step.at_us), step);
    }
    run.script.extend(crash_steps);
    finish(run)
}

/// Returns when each round begins, in µs.
fn round_start_times(run: &Scenario) -> Result<Vec<u64>, ReplayError> {
    let world = simulate(run)?;
    let events = world.trace().events.iter();
    let timeouts = events.filter(|event| event.kind == simulation::EventKind::Fire && event.node == NodeId(0));
    Ok(timeouts.map(|event| event.at).collect())
}
