//! Explains a stall by experiment.
//!
//! 1. `trial` continues a copy of the run without its future faults and repairs, and `finding` judges the outcome.
//! 2. `search` removes `faults` from further copies, to find the smallest [`Repair`]s.
//! 3. `blame` chooses the faults to name, `evidence` measures the run, and `explanation` writes the text.
//!
//! The experiments have a budget in events, and never change the run. A run that is provably stuck, as without a quorum,
//! keeps the proof of its [`Diagnosis`], and only its repairs are tried.

mod blame;
mod conditions;
mod evidence;
mod explanation;
mod faults;
mod finding;
mod leaders;
mod repair;
mod root_cause;
mod search;
mod trial;
mod watch;

pub use conditions::has_cause;
pub use explanation::Explanation;
pub use faults::varied_timeouts;
pub use repair::{Repair, Replay};
pub use root_cause::{RootCause, UnavailablePrimaries};
pub use watch::StallWatch;

use super::{Cause, Diagnosis, all_nodes, long_wait, timeouts, unavailable_sequencer};
use crate::scenario::{Action, Verb};
use crate::simulation::World;
use consensus_protocols::protocol::{LivenessCondition, NodeSet, Problem, TimingModel};
use faults::Fault;
use finding::Finding;

/// The number of timeouts that an ordinary change of leader may take.
const FAILOVER_TIMEOUTS: u64 = 2;
/// The number of message delays, each with a disk write, that it may take in addition.
const FAILOVER_STEPS: u64 = 10;
/// A longer wait is explained even if the settings make it ordinary, µs.
const MAX_UNEXPLAINED_US: u64 = 3_000_000;

/// What becomes of a run if nothing changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// It commits nothing, provably or for as long as it was tried.
    Stalled,
    /// It commits, but much more slowly than it could.
    Slow,
    /// It resumes by itself.
    Recovering,
    /// The experiment ran out of events.
    Unknown,
}

/// Why a run is stalled, slow or taking long to recover.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stall {
    pub progress: Progress,
    /// The fault or setting that is mainly responsible.
    pub cause: RootCause,
    /// The text that is shown to the user.
    pub explanation: Explanation,
    /// The same result in the form that reports use.
    pub diagnosis: Diagnosis,
    /// The smallest changes that have worked in a copy of the run. Each one is enough.
    pub repairs: Vec<Repair>,
    /// See [`Finding::is_very_slow`].
    is_very_slow: bool,
}

impl Stall {
    /// Returns the stall of a run, if it has one. `diagnosis` is the result of [`diagnose`](super::diagnose) for
    /// `world`. This can take many milliseconds, so use a [`StallWatch`] to follow a run.
    pub fn of(world: &World, diagnosis: Option<&Diagnosis>) -> Option<Stall> {
        StallWatch::default().stall(world, diagnosis)
    }

    fn explain(world: &World, diagnosis: Option<&Diagnosis>, finding: Option<&Finding>) -> Option<Stall> {
        if is_starting(world) || has_decided(world) {
            return None;
        }
        if let Some(proof) = proof(world, diagnosis) {
            return Some(Stall::proven(world, proof, finding));
        }
        match finding {
            Some(finding) => finding.is_notable(world).then(|| Stall::found(world, finding)),
            None => Stall::untested(world),
        }
    }

    fn proven(world: &World, proof: Diagnosis, finding: Option<&Finding>) -> Stall {
        let finding = finding.filter(|_| matches!(proof.kind, Cause::NoQuorum | Cause::LostDisk));
        let repairs = finding.map(|finding| finding.repairs.clone()).unwrap_or_default();
        Stall {
            progress: Progress::Stalled,
            explanation: Explanation::proven(world, &proof, finding),
            diagnosis: if repairs.is_empty() { proof.clone() } else { with_remedy(proof.clone(), &repairs) },
            cause: RootCause::Blocked(proof),
            repairs,
            is_very_slow: false,
        }
    }

    fn found(world: &World, finding: &Finding) -> Stall {
        let cause = finding.root_cause(world);
        let explanation = Explanation::found(world, finding, &cause);
        let kind = match (finding.progress, cause.kind()) {
            (Progress::Slow, _) => Cause::SlowProgress,
            (Progress::Recovering, kind) if kind != Cause::UnavailablePrimary => Cause::Recovering,
            (_, kind) => kind,
        };
        let faulty: NodeSet = finding.blamed.iter().filter_map(Fault::node).collect();
        let nodes = if faulty.is_empty() { cause.nodes(world) } else { faulty };
        let diagnosis = with_remedy(Diagnosis::pending(kind, explanation.text(), nodes), &finding.repairs);
        Stall {
            progress: finding.progress,
            cause,
            explanation,
            diagnosis,
            repairs: finding.repairs.clone(),
            is_very_slow: finding.is_very_slow(),
        }
    }

    /// Explains without an experiment how the FLP scheduler stalls a run, or late messages slow a broadcast down.
    fn untested(world: &World) -> Option<Stall> {
        let network = world.network();
        let is_broadcasting = world.scenario().protocol.problem == Problem::Broadcast
            && world.scenario().nodes > 1
            && !network.manual()
            && (!world.clients().all_answered() || world.in_flight().next().is_some());
        let (progress, cause, change) = if network.adversarial() && has_long_standstill(world) {
            (Progress::Stalled, RootCause::Adversary, Vec::new())
        } else if is_broadcasting && world.has_unbounded_adversary() {
            (Progress::Slow, RootCause::Adversary, vec![Verb::StopAdversary])
        } else if is_broadcasting && world.is_unstable() {
            (Progress::Slow, RootCause::Unstable, vec![Verb::Stabilize])
        } else {
            return None;
        };
        let explanation = Explanation::untested(world, progress, &cause);
        let diagnosis = Diagnosis { change, ..Diagnosis::pending(cause.kind(), explanation.text(), world.running()) };
        Some(Stall { progress, cause, explanation, diagnosis, repairs: Vec::new(), is_very_slow: false })
    }
}

/// Replaces the remedy of `diagnosis` by the first of `repairs` that it can express.
fn with_remedy(mut diagnosis: Diagnosis, repairs: &[Repair]) -> Diagnosis {
    diagnosis.change.clear();
    let actions = repairs.iter().map(|repair| &repair.actions).find(|actions| !actions.is_empty());
    for action in actions.into_iter().flatten() {
        match action {
            Action::Step(verb) => diagnosis.change.push(verb.clone()),
            Action::ReleaseMessage { id } => diagnosis.release.push(*id),
            _ => {}
        }
    }
    diagnosis.restart_with = repairs.iter().find_map(Repair::only_setting);
    diagnosis
}

/// Returns the diagnosis to print in a report. A run that is slightly slow, or recovers, needs a long standstill.
/// `diagnosis` is the result of [`diagnose`](super::diagnose) for `world`.
pub(crate) fn reported(world: &World, diagnosis: Option<Diagnosis>) -> Option<Diagnosis> {
    let is_user_program = world.scenario().protocol.source().is_some();
    if is_user_program || (diagnosis.is_none() && world.clients().waiting_since().is_none()) {
        return diagnosis;
    }
    match Stall::of(world, diagnosis.as_ref()) {
        Some(stall) if stall.progress == Progress::Stalled || stall.is_very_slow || has_long_standstill(world) => {
            Some(stall.diagnosis)
        }
        _ => diagnosis.filter(|diagnosis| is_beyond_experiments(world, diagnosis)),
    }
}

/// Returns whether `diagnosis` is worth showing although the experiments have found no stall. They ask only whether
/// a log can grow under the present faults, and not whether every node and every client is served.
pub fn is_beyond_experiments(world: &World, diagnosis: &Diagnosis) -> bool {
    let is_tested_log = world.scenario().protocol.problem == Problem::Replication && is_testable(world);
    let has_lagging_node = || !has_clients(world) && long_wait::find(world).is_some();
    !is_tested_log
        || diagnosis.stuck
        || matches!(diagnosis.kind, Cause::RepeatedFaults | Cause::ClientCutOff | Cause::OlderEntry)
        || has_lagging_node()
}

/// Returns whether a log would commit nothing if it continued unchanged. This takes only the first experiment.
pub fn is_stalled(world: &World) -> bool {
    super::unavailable_nodes(world).is_some() || trial::forecast(world).first_commit_at.is_none()
}

/// Returns whether experiments can say anything about a run. A user's program is too slow for them, a broadcast has no
/// common progress, and the synchronous rounds of a single decision always end on time.
fn is_testable(world: &World) -> bool {
    let protocol = world.scenario().protocol;
    let has_work = match protocol.problem {
        Problem::Replication => protocol.restarts || !world.up().is_empty(),
        Problem::Consensus => {
            protocol.timing != TimingModel::Synchronous && !has_decided(world) && world.clients().outstanding() > 0
        }
        Problem::Broadcast => false,
    };
    let runs_by_itself = !world.network().manual() && protocol.source().is_none();
    has_work && runs_by_itself && !is_starting(world) && world.monitor().violated().is_none()
}

/// Returns the reason why progress is impossible. A broadcast needs its nodes even if no message is pending yet.
fn proof(world: &World, diagnosis: Option<&Diagnosis>) -> Option<Diagnosis> {
    let protocol = world.scenario().protocol;
    let needs_all =
        protocol.problem == Problem::Broadcast && protocol.liveness_condition == LivenessCondition::AllNodes;
    let missing_node = if needs_all {
        all_nodes::find(world)
    } else {
        world.needed_node().and_then(|node| unavailable_sequencer(world, node))
    };
    missing_node.or_else(|| diagnosis.filter(|diagnosis| diagnosis.stuck).cloned())
}

fn is_starting(world: &World) -> bool {
    world.events() < u32::from(world.scenario().nodes)
}

fn has_decided(world: &World) -> bool {
    world.scenario().protocol.problem == Problem::Consensus && world.max_delivered_index() > 0
}

/// Returns whether a client is waiting for a reply, or will send another command.
fn has_clients(world: &World) -> bool {
    world.clients().waiting_since().is_some() || world.clients().has_operations_left()
}

/// Returns for how long a client has waited since the last commit and the last fault, µs.
fn standstill_us(world: &World) -> u64 {
    let Some(asked_at) = world.clients().waiting_since() else { return 0 };
    world.now().saturating_sub(asked_at.max(world.last_new_delivery_at()).max(world.faults_changed_at()))
}

/// Returns whether a client has waited for longer than an ordinary change of leader takes.
fn is_overdue(world: &World) -> bool {
    standstill_us(world) > failover_us(world)
}

fn has_long_standstill(world: &World) -> bool {
    standstill_us(world) > long_wait::threshold_us(world)
}

/// Returns how long an ordinary change of leader may take, µs.
fn failover_us(world: &World) -> u64 {
    let timers_us = FAILOVER_TIMEOUTS * timeouts::longest_us(world) + long_wait::synchronous_latency_us(world);
    (timers_us.min(MAX_UNEXPLAINED_US) + FAILOVER_STEPS * timely_step_us(world)).min(long_wait::threshold_us(world))
}

/// Returns the longest time for a timely message and a disk write, µs.
fn timely_step_us(world: &World) -> u64 {
    world.network().max_timely_delay_us() + world.scenario().disk.max_us
}
