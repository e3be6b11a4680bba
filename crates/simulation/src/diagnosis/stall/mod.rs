//! Finds the root cause of a stall, and the script actions ([`Verb`]s) that remove it.
//!
//! A [`Diagnosis`] describes what the nodes are waiting for at one moment, which changes with every election. A
//! [`Stall`] is derived from the faults, the network and the settings, so it stays the same until one of them changes
//! or the run makes progress.
//!
//! The run is *blocked* if it cannot progress without a change, as when a majority is down; this is reported at once.
//! Most other causes are reported only when a client is *overdue*: it has waited longer than a change of leader takes.

mod explanation;
mod leaders;
mod remaining_fault;
mod root_cause;

pub use explanation::Explanation;
pub use root_cause::{RootCause, UnavailablePrimaries};

use super::{Cause, Diagnosis, all_nodes, long_wait, timeouts, unavailable_sequencer};
use crate::scenario::{Model, Verb};
use crate::simulation::World;
use consensus_protocols::protocol::{LivenessCondition, NodeId, NodeSet, Problem, TimingModel};

/// The number of timeouts that an ordinary change of leader may take.
const FAILOVER_TIMEOUTS: u64 = 2;
/// The number of message delays, each with a disk write, that it may take in addition.
const FAILOVER_STEPS: u64 = 10;
/// A leader commits a command within this many messages: the request, the entry and its acknowledgement.
const COMMIT_STEPS: u64 = 3;
/// A report mentions a stall once a client has waited for this many message delays.
const REPORTED_STEPS: u64 = 3;

/// A stall and its explanation.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Stall {
    /// The fault or setting that is responsible.
    pub cause: RootCause,
    /// The text that is shown to the user.
    pub explanation: Explanation,
    /// The same cause in the form that reports use, with the nodes involved and the remedy.
    pub diagnosis: Diagnosis,
}

impl Stall {
    /// Returns the stall of a run, if it has one. `diagnosis` is the result of [`diagnose`](super::diagnose) for
    /// `world`.
    pub fn of(world: &World, diagnosis: Option<&Diagnosis>) -> Option<Stall> {
        let cause = root_cause(world, diagnosis)?;
        let explanation = Explanation::of(world, &cause);
        let diagnosis = to_diagnosis(world, &cause, explanation.text());
        Some(Stall { cause, explanation, diagnosis })
    }
}

/// Returns the diagnosis to print in a report: the root cause if it is known, and otherwise what the nodes wait for.
/// `diagnosis` is the result of [`diagnose`](super::diagnose) for `world`.
#[doc(hidden)]
pub fn reported(world: &World, diagnosis: Option<Diagnosis>) -> Option<Diagnosis> {
    let patience = REPORTED_STEPS * world.network().max_timely_delay_us();
    let has_waited = world.clients().waiting_since().is_some_and(|since| world.now() - since > patience);
    // Root causes rely on the rules of the built-in protocols, which a user's program need not follow.
    let is_user_program = world.scenario().protocol.source().is_some();
    let may_be_stalled = diagnosis.is_some() || has_waited;
    if is_user_program || !may_be_stalled {
        return diagnosis;
    }
    match Stall::of(world, diagnosis.as_ref()) {
        Some(stall) if stall.cause != RootCause::NoFault || diagnosis.is_none() => Some(stall.diagnosis),
        _ => diagnosis,
    }
}

/// Tries the possible root causes in order of precedence.
fn root_cause(world: &World, diagnosis: Option<&Diagnosis>) -> Option<RootCause> {
    let protocol = world.scenario().protocol;
    let is_starting = world.events() < u32::from(world.scenario().nodes);
    let has_decided = protocol.problem == Problem::Consensus && world.max_delivered_index() > 0;
    if is_starting || has_decided {
        return None;
    }

    if let Some(blocked) = blocked_broadcast(world) {
        return Some(RootCause::Blocked(blocked));
    }
    if let Some(diagnosis) = diagnosis
        && diagnosis.stuck
    {
        return Some(RootCause::Blocked(diagnosis.clone()));
    }

    // Elapsed time is meaningless under a manual scheduler, and synchronous rounds end on time even without messages.
    if world.network().manual() || protocol.timing == TimingModel::Synchronous || !has_work(world) {
        return None;
    }

    // These causes are certain enough to be reported before a client has waited long.
    let uses_network = world.scenario().nodes > 1;
    let adversary_is_active = world.has_active_adversary();
    if uses_network && adversary_is_active {
        return Some(RootCause::Adversary);
    }
    if uses_network && world.is_unstable() {
        return Some(RootCause::Unstable);
    }
    if let Some(old_leader) = leaders::old_leader(world) {
        return Some(old_leader);
    }
    if !is_overdue(world) {
        return short_timeouts(world).or_else(|| leaders::unavailable_primaries(world));
    }
    // A persistent fault causes repeated view changes. Some of them hit an unavailable primary, but that is only a
    // symptom, so the fault takes precedence.
    persistent_cause(world, diagnosis)
        .or_else(|| leaders::unavailable_primaries(world))
        .or_else(|| fallback_cause(world))
}

/// Finds an unavailable node that a broadcast protocol depends on, even if no message is pending yet.
fn blocked_broadcast(world: &World) -> Option<Diagnosis> {
    let protocol = world.scenario().protocol;
    if protocol.problem == Problem::Broadcast && protocol.liveness_condition == LivenessCondition::AllNodes {
        return all_nodes::find(world);
    }
    unavailable_sequencer(world, world.needed_node()?)
}

/// Returns whether the run has anything to wait for. A log needs its leader even while no client waits.
fn has_work(world: &World) -> bool {
    world.scenario().protocol.problem == Problem::Replication
        || !world.clients().all_answered()
        || world.in_flight().next().is_some()
}

/// Returns whether a client has waited longer than a change of leader takes, since the last fault or new delivery. A
/// randomised protocol can take any number of rounds, so it is never overdue.
fn is_overdue(world: &World) -> bool {
    let limit = FAILOVER_TIMEOUTS * longest_timeout_us(world) + FAILOVER_STEPS * longest_step_us(world);
    client_wait_us(world) > limit && !world.scenario().protocol.model().randomised
}

/// Finds timeouts that are shorter than the scenario's delays. With such long delays it would take long for the wait to
/// become overdue, so this cause is reported earlier.
fn short_timeouts(world: &World) -> Option<RootCause> {
    let limit = (timeouts::MIN_ATTEMPTS * longest_timeout_us(world)).max(COMMIT_STEPS * longest_step_us(world));
    if client_wait_us(world) <= limit {
        return None;
    }
    long_wait::timing_breach(world).filter(|diagnosis| diagnosis.kind == Cause::ShortTimeouts).map(RootCause::Diagnosed)
}

/// Returns the time for which a client has waited since the last fault and the last new delivery, µs.
fn client_wait_us(world: &World) -> u64 {
    let Some(requested_at) = world.clients().waiting_since() else { return 0 };
    world.now().saturating_sub(requested_at.max(world.last_new_delivery_at()).max(world.stable_since()))
}

/// Returns the longest timeout of the protocol, µs, or 0 if it has none.
fn longest_timeout_us(world: &World) -> u64 {
    timeouts::longest(world).map_or(0, |timeout| timeout.high_ms * 1000)
}

/// Returns the longest time for a message and a write, µs.
fn longest_step_us(world: &World) -> u64 {
    world.network().max_timely_delay_us() + world.scenario().disk.max_us
}

/// Finds a fault or a setting that explains a long wait.
fn persistent_cause(world: &World, diagnosis: Option<&Diagnosis>) -> Option<RootCause> {
    if !world.byzantine_nodes().is_empty() && !world.can_progress() {
        return Some(RootCause::Byzantine(world.byzantine_nodes()));
    }
    if let Some(diagnosis) = lasting_diagnosis(world, diagnosis) {
        return Some(RootCause::Diagnosed(diagnosis));
    }
    if let Some(outdated) = leaders::outdated_candidates(world) {
        return Some(outdated);
    }
    let slowed = slowed_nodes(world, world.running());
    if !slowed.is_empty() {
        return Some(RootCause::Slowed(slowed));
    }
    let needs_quorum = world.scenario().protocol.problem != Problem::Broadcast;
    (needs_quorum && has_partial_cuts(world, world.running())).then_some(RootCause::PartialCuts)
}

/// Returns a diagnosis that will not change while the stall lasts: the `current` one if it qualifies, and otherwise a
/// problem in the scenario's setup.
fn lasting_diagnosis(world: &World, current: Option<&Diagnosis>) -> Option<Diagnosis> {
    if let Some(current) = current
        && matches!(current.kind, Cause::HeldMessage | Cause::OlderEntry)
    {
        return Some(current.clone());
    }
    long_wait::unreachable_leader(world).or_else(|| long_wait::timing_breach(world))
}

/// Returns the cause of a long wait that no fault explains. This applies only to replicated logs: in other protocols a
/// client keeps waiting for one particular node, which may simply be unavailable.
fn fallback_cause(world: &World) -> Option<RootCause> {
    if world.scenario().protocol.problem != Problem::Replication {
        return None;
    }
    let is_asynchronous = world.network().config().model == Model::Asynchronous;
    Some(if is_asynchronous { RootCause::UnboundedDelays } else { RootCause::NoFault })
}

/// Returns the `running` nodes that are slowed down, or that send over a slow link.
fn slowed_nodes(world: &World, running: NodeSet) -> NodeSet {
    let network = world.network();
    let has_slow_link = |node: NodeId| network.slow_links().iter().any(|(from, ..)| *from == node);
    running.iter().filter(|node| network.slowness(*node, *node) > 0 || has_slow_link(*node)).collect()
}

/// Returns whether connectivity among the `running` nodes is asymmetric or not transitive, unlike in a clean partition.
fn has_partial_cuts(world: &World, running: NodeSet) -> bool {
    let network = world.network();
    running.iter().any(|from| {
        let group = network.neighbors(from, running);
        running.iter().any(|to| !network.blocked(from, to) && network.neighbors(to, running) != group)
    })
}

/// Returns the steps that remove every slowdown of `nodes`.
fn speed_up(world: &World, nodes: NodeSet) -> Vec<Verb> {
    let network = world.network();
    let slow = nodes.iter().filter(|node| network.slowness(*node, *node) > 0).map(|node| Verb::Slow { node, by_us: 0 });
    let links = network.slow_links().iter().filter(|(from, ..)| nodes.contains(*from));
    slow.chain(links.map(|&(from, to, _)| Verb::SlowLink { from, to, by_us: 0 })).collect()
}

/// Returns the steps that remove a root cause. There are none if only time or a new run can remove it.
fn remedy(world: &World, cause: &RootCause) -> Vec<Verb> {
    match *cause {
        RootCause::Blocked(ref diagnosis) | RootCause::Diagnosed(ref diagnosis) => diagnosis.change.clone(),
        RootCause::Adversary => vec![Verb::StopAdversary],
        RootCause::Unstable => vec![Verb::Stabilize],
        RootCause::OldLeader { .. } | RootCause::OutdatedCandidates { .. } | RootCause::PartialCuts => vec![Verb::Heal],
        RootCause::Slowed(nodes) => speed_up(world, nodes),
        RootCause::UnavailablePrimaries(_)
        | RootCause::Byzantine(_)
        | RootCause::UnboundedDelays
        | RootCause::NoFault => Vec::new(),
    }
}

fn to_diagnosis(world: &World, cause: &RootCause, why: String) -> Diagnosis {
    let running = world.running();
    let (kind, nodes) = match *cause {
        RootCause::Blocked(ref diagnosis) | RootCause::Diagnosed(ref diagnosis) => return diagnosis.clone(),
        RootCause::Adversary | RootCause::Unstable | RootCause::UnboundedDelays => (Cause::LateMessages, running),
        RootCause::UnavailablePrimaries(ref skipped) => (Cause::UnavailablePrimary, skipped.primaries),
        RootCause::OldLeader { leader, followers, .. } => (Cause::OldLeader, followers.union(NodeSet::of(leader))),
        RootCause::OutdatedCandidates { candidates, .. } => (Cause::OutdatedLog, candidates),
        RootCause::Byzantine(nodes) => (Cause::Liars, nodes),
        RootCause::Slowed(nodes) => (Cause::LateMessages, nodes),
        RootCause::PartialCuts => (Cause::DisturbedElections, running),
        RootCause::NoFault => (Cause::NoProgress, running),
    };
    Diagnosis { change: remedy(world, cause), ..Diagnosis::pending(kind, why, nodes) }
}
