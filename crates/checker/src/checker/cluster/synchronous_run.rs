//! Replays a counterexample of the synchronous model in the simulator. The network delivers each round's messages on
//! its own, so the generated script holds only the proposals and the timed crashes.

use super::error::ReplayError;
use super::manual_run::{CounterexampleRun, finish, simulate, timed, untimed};
use super::trace_step::{TraceAction, TraceStep};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::scenario::{Disk, Links, Network, Scenario, Scheduler, Step, Verb};
use consensus_simulation::simulation;
use consensus_simulation::sorting::CompactSort;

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
pub(super) fn build(scenario: &Scenario, trace: &[TraceStep]) -> Result<CounterexampleRun, ReplayError> {
    // The disk is replaced below.
    let slow_disk = false;
    let mut run = Scenario {
        network: Network {
            min_us: scenario.network.delta_us,
            scheduler: Scheduler::Random,
            links: Links::AnyOrder,
            ..scenario.network
        },
        disk: Disk { min_us: WRITE_US, max_us: WRITE_US },
        ..super::manual_run::empty_manual_scenario(scenario, slow_disk)
    };
    run.script = proposal_steps(scenario, trace)?;

    let round_starts = round_start_times(&run)?;
    let mut crash_steps = Vec::new();
    for crash in crashes(trace, usize::from(scenario.nodes)) {
        let at_us = crash_time_us(&crash, &round_starts)?;
        crash_steps.push(timed(at_us, Verb::Crash { node: crash.node }));
    }
    crash_steps.compact_sort_by_key(|step| step.at_us);
    run.script.extend(crash_steps);
    finish(run)
}

/// Returns the proposals that `trace` makes. They all come before the first round, in the order of the original script,
/// because values are numbered in the order in which they appear, and the lowest is decided.
fn proposal_steps(scenario: &Scenario, trace: &[TraceStep]) -> Result<Vec<Step>, ReplayError> {
    let mut requested = Vec::new();
    for trace_step in trace {
        if let TraceAction::Ask(command) = trace_step.what {
            requested.push(command);
        }
    }
    requested.sort_unstable();

    let proposals: Vec<&Step> = scenario.script.iter().filter(|step| step.verb.is_proposal()).collect();
    let mut steps = Vec::new();
    for command in requested {
        let proposal = proposals.get(usize::from(command)).ok_or(ReplayError::UnknownCommand { command })?;
        steps.push(untimed(proposal.verb.clone()));
    }
    Ok(steps)
}

fn crashes(trace: &[TraceStep], node_count: usize) -> Vec<Crash> {
    let mut rounds_begun = vec![0usize; node_count];
    let mut crashes = Vec::new();
    for trace_step in trace {
        let node = trace_step.node;
        if let TraceAction::Fire(_) = trace_step.what {
            rounds_begun[node.index()] += 1;
        }
        if trace_step.crashes() {
            crashes.push(Crash { node, rounds_begun: rounds_begun[node.index()], completed_writes: trace_step.cut });
        }
    }
    crashes
}

/// Returns the time of `crash`, rounded down to a whole millisecond.
fn crash_time_us(crash: &Crash, round_starts: &[u64]) -> Result<u64, ReplayError> {
    let start_of = |round: usize| round_starts.get(round).copied().ok_or(ReplayError::MissingRound { round });
    let at_us = match crash.completed_writes {
        // Crash halfway through the next write of the current round.
        Some(writes) => start_of(crash.rounds_begun.saturating_sub(1))? + u64::from(writes) * WRITE_US + WRITE_US / 2,
        // Crash just before the next round begins.
        None => start_of(crash.rounds_begun)? - WRITE_US / 2,
    };
    Ok(at_us / US_PER_MS * US_PER_MS)
}

/// Returns when each round begins, in µs.
fn round_start_times(run: &Scenario) -> Result<Vec<u64>, ReplayError> {
    let world = simulate(run)?;
    let events = world.trace().events.iter();
    let timeouts = events.filter(|event| event.kind == simulation::EventKind::Fire && event.node == NodeId(0));
    Ok(timeouts.map(|event| event.at).collect())
}
