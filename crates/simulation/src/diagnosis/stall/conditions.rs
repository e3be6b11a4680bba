//! Evaluates a `stalled` condition that names a cause.
//!
//! Stored lessons, challenges and `expect` steps depend on the exact event at which such a condition becomes true. These
//! rules therefore must not change, and use no experiment. No text is derived from them.

use super::{FAILOVER_STEPS, FAILOVER_TIMEOUTS, has_decided, is_starting, leaders, proof, timely_step_us};
use crate::diagnosis::{Cause, Diagnosis, diagnose, long_wait, timeouts};
use crate::scenario::Model;
use crate::simulation::World;
use consensus_protocols::protocol::{NodeSet, Problem, TimingModel};

/// A leader commits a command within this many messages: the request, the entry and its acknowledgement.
const COMMIT_STEPS: u64 = 3;
/// A root cause counts once a client has waited for this many message delays.
const REPORTED_STEPS: u64 = 3;

/// Returns whether `name` is what the nodes are waiting for, or the likely root cause.
pub fn has_cause(world: &World, name: &str) -> bool {
    let diagnosis = diagnose(world);
    if diagnosis.as_ref().is_some_and(|diagnosis| diagnosis.cause.name() == name) {
        return true;
    }
    let patience = REPORTED_STEPS * world.network().max_timely_delay_us();
    let has_waited = world.clients().waiting_since().is_some_and(|since| world.now() - since > patience);
    // Root causes rely on the rules of the built-in protocols, which a user's program need not follow.
    let is_user_program = world.scenario().protocol.source().is_some();
    let may_be_stalled = diagnosis.is_some() || has_waited;
    if is_user_program || !may_be_stalled {
        return false;
    }
    let cause = root_cause(world, diagnosis.as_ref());
    cause.is_some_and(|cause| cause.name() == name && (cause != Cause::NoProgress || diagnosis.is_none()))
}

/// Tries the possible root causes in order of precedence.
fn root_cause(world: &World, diagnosis: Option<&Diagnosis>) -> Option<Cause> {
    let protocol = world.scenario().protocol;
    if is_starting(world) || has_decided(world) {
        return None;
    }
    if let Some(proof) = proof(world, diagnosis) {
        return Some(proof.cause);
    }

    // Elapsed time is meaningless under a manual scheduler, and synchronous rounds end on time even without messages.
    if world.network().manual() || protocol.timing == TimingModel::Synchronous || !has_work(world) {
        return None;
    }

    // These causes are certain enough to be reported before a client has waited long.
    if world.scenario().nodes > 1 && (world.has_active_adversary() || world.is_unstable()) {
        return Some(Cause::LateMessages);
    }
    if let Some(old_leader) = leaders::old_leader(world) {
        return Some(old_leader.cause);
    }
    if !is_overdue(world) {
        return short_timeouts(world).or_else(|| leaders::unavailable_primaries(world).map(|skipped| skipped.cause));
    }
    // A persistent fault causes repeated view changes. Some of them hit an unavailable primary, but that is only a
    // symptom, so the fault takes precedence.
    persistent_cause(world, diagnosis)
        .or_else(|| leaders::unavailable_primaries(world).map(|skipped| skipped.cause))
        .or_else(|| fallback_cause(world))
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
    let limit = FAILOVER_TIMEOUTS * timeouts::longest_us(world) + FAILOVER_STEPS * timely_step_us(world);
    client_wait_us(world) > limit && !world.scenario().protocol.model().randomised
}

/// Finds timeouts that are shorter than the scenario's delays. With such long delays it would take long for the wait to
/// become overdue, so this cause is reported earlier.
fn short_timeouts(world: &World) -> Option<Cause> {
    let limit = (timeouts::MIN_ATTEMPTS * timeouts::longest_us(world)).max(COMMIT_STEPS * timely_step_us(world));
    if client_wait_us(world) <= limit {
        return None;
    }
    long_wait::timing_breach(world).map(|breach| breach.cause).filter(|cause| *cause == Cause::ShortTimeouts)
}

/// Returns the time for which a client has waited since the last fault and the last new delivery, µs.
fn client_wait_us(world: &World) -> u64 {
    let Some(requested_at) = world.clients().waiting_since() else { return 0 };
    world.now().saturating_sub(requested_at.max(world.last_new_delivery_at()).max(world.stable_since()))
}

/// Finds a fault or a setting that explains a long wait.
fn persistent_cause(world: &World, diagnosis: Option<&Diagnosis>) -> Option<Cause> {
    if !world.byzantine_nodes().is_empty() && !world.can_progress() {
        return Some(Cause::Byzantine);
    }
    if let Some(diagnosis) = lasting_diagnosis(world, diagnosis) {
        return Some(diagnosis.cause);
    }
    if let Some(outdated) = leaders::outdated_candidates(world) {
        return Some(outdated.cause);
    }
    if !long_wait::slowed_nodes(world).is_empty() {
        return Some(Cause::LateMessages);
    }
    let needs_quorum = world.scenario().protocol.problem != Problem::Broadcast;
    (needs_quorum && has_partial_cuts(world, world.running())).then_some(Cause::DisturbedElections)
}

/// Returns a diagnosis that will not change while the stall lasts: the `current` one if it qualifies, and otherwise a
/// problem in the scenario's setup.
fn lasting_diagnosis(world: &World, current: Option<&Diagnosis>) -> Option<Diagnosis> {
    if let Some(current) = current
        && matches!(current.cause, Cause::HeldMessage | Cause::OlderEntry)
    {
        return Some(current.clone());
    }
    long_wait::unreachable_leader(world).or_else(|| long_wait::timing_breach(world))
}

/// Returns the cause of a long wait that no fault explains. This applies only to replicated logs: in other protocols a
/// client keeps waiting for one particular node, which may simply be unavailable.
fn fallback_cause(world: &World) -> Option<Cause> {
    if world.scenario().protocol.problem != Problem::Replication {
        return None;
    }
    let is_asynchronous = world.network().config().model == Model::Asynchronous;
    Some(if is_asynchronous { Cause::LateMessages } else { Cause::NoProgress })
}

/// Returns whether connectivity among the `running` nodes is asymmetric or not transitive, unlike in a clean partition.
fn has_partial_cuts(world: &World, running: NodeSet) -> bool {
    let network = world.network();
    running.iter().any(|from| {
        let group = network.neighbors(from, running);
        running.iter().any(|to| !network.blocked(from, to) && network.neighbors(to, running) != group)
    })
}
