//! The fallback diagnosis for a run that has had pending work for a long time without progress.
//! Every such run gets the likeliest cause here, for `stalled` conditions, unless a more specific module has one.
//!
//! An *epoch* is a term, ballot or view. GST is the global stabilisation time, after which message delays are bounded.

use super::{Cause, Diagnosis, has_leader, idle_us, patience_us};
use crate::account::{Observation, Rule};
use crate::scenario::Model;
use crate::scenario::Verb;
use crate::simulation::{TimingAssumption, World};
use consensus_protocols::protocol::{NodeId, NodeSet, Problem, TimingModel};

/// The cap on the part of [`threshold_us`] that grows with timeouts and delays.
const MAX_PATIENCE_US: u64 = 10_000_000;
/// Faults count as repeated if the last three fall within `FAULT_WINDOW_FACTOR` times [`threshold_us`].
const FAULT_WINDOW_FACTOR: u64 = 3;
/// Leader changes are reported once this many have happened without progress.
const MIN_FAILED_EPOCHS: usize = 3;
/// A timer or a delay counts as long if this many of them in a row reach [`threshold_us`].
const DELAYS_PER_THRESHOLD: u64 = 10;
/// A timer that could have expired more often than this during a wait does not explain the wait.
const MAX_TIMER_EXPIRIES: u64 = 20;

/// Returns the duration from which a wait counts as long.
pub(crate) fn threshold_us(world: &World) -> u64 {
    patience_us(world).min(MAX_PATIENCE_US) + synchronous_latency_us(world)
}

/// Returns how long a command can wait by design in a synchronous protocol, or 0 for other protocols. An epoch always
/// takes f + 1 rounds, and a command that misses the start of one epoch is delivered at the end of the next.
pub(crate) fn synchronous_latency_us(world: &World) -> u64 {
    if world.scenario().protocol.timing != TimingModel::Synchronous {
        return 0;
    }
    let Some(tolerated_faults) = world.tolerated_faults() else { return 0 };
    let timers = world.up().iter().flat_map(|node| world.timers(node));
    let round_us = timers.map(|(_, armed_at, fires_at)| fires_at - armed_at).max().unwrap_or(0);
    2 * (tolerated_faults as u64 + 1) * round_us
}

/// The nodes whose pending work is considered.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Scope {
    /// The nodes that are running and connected.
    Connected,
    /// All nodes that are up, even if they are paused or cut off.
    AllUp,
}

/// Returns since when work has been pending, if that is too long. A fault restarts the wait, unless faults keep coming.
///
/// Normally the wait must last for [`threshold_us`] after the last fault. Frequent faults would then hide a stall
/// forever, so in that case a wait of [`FAULT_WINDOW_FACTOR`] thresholds counts despite them.
fn overdue(world: &World, scope: Scope) -> Option<u64> {
    let now = world.now();
    let threshold = threshold_us(world);
    let [third_last_fault_at, _, last_fault_at] = world.last_faults();
    let repeat_window = FAULT_WINDOW_FACTOR * threshold;
    let has_three_faults = third_last_fault_at > 0;
    let faults_keep_coming = has_three_faults && now - third_last_fault_at <= repeat_window;
    let min_wait = if now - last_fault_at >= threshold {
        threshold
    } else if faults_keep_coming {
        repeat_window
    } else {
        return None;
    };

    // Elapsed time is meaningless when messages are delivered manually.
    if world.network().manual() || now - world.last_new_delivery_at() < min_wait {
        return None;
    }
    world.pending_since(scope == Scope::AllUp).filter(|since| now - since >= min_wait)
}

/// Finds a cause in the scenario's setup: a client that is cut off, slow disks or short timeouts. Such a cause takes
/// precedence over what individual nodes are waiting for.
pub(crate) fn cause_in_scenario(world: &World) -> Option<Diagnosis> {
    // Before GST or under an adversary, late messages explain the wait whatever the setup is.
    if world.is_unstable() || world.has_unbounded_adversary() {
        return None;
    }
    let is_overdue = overdue(world, Scope::Connected).is_some();
    let is_leaderless = || {
        world.scenario().protocol.problem == Problem::Replication
            && !has_leader(world)
            && idle_us(world) >= patience_us(world)
    };
    let is_stalled = is_overdue || is_leaderless();
    if !is_stalled || world.in_flight().any(|(_, flight)| flight.held) {
        return None;
    }
    unreachable_leader(world).or_else(|| timing_breach(world))
}

/// Finds a leader that the longest-waiting client does not reach.
pub(crate) fn unreachable_leader(world: &World) -> Option<Diagnosis> {
    let client = world.clients().longest_waiting()?;
    let node = world.out_of_reach(client).filter(|node| world.leadership(*node).is_some())?;
    let incoming_links = world.running().iter().filter(|other| !world.network().blocked(*other, node)).count();
    let cause = if incoming_links < world.quorum() { Cause::DeafLeader } else { Cause::ClientCutOff };
    let diagnosis = Diagnosis { change: vec![Verb::Heal], ..Diagnosis::pending(cause, NodeSet::of(node)) };
    Some(diagnosis.with(Observation::Unreachable(node)))
}

/// Finds a timing assumption of the protocol that the scenario violates.
pub(super) fn timing_breach(world: &World) -> Option<Diagnosis> {
    let cause = match world.timing_breaches().first()?.assumption {
        TimingAssumption::LongTimeouts => Cause::ShortTimeouts,
        TimingAssumption::FastDisks => Cause::SlowDisks,
        TimingAssumption::RandomTimeouts => Cause::SplitVotes,
    };
    Some(Diagnosis::pending(cause, world.running()))
}

/// Attributes a client's long wait to the Byzantine nodes. The caller must have checked that the protocol does not
/// guarantee progress with these nodes.
pub(super) fn byzantine(world: &World) -> Option<Diagnosis> {
    let is_awaited = world.clients().outstanding() > 0 && !world.network().manual();
    (is_awaited && world.now() - world.last_new_delivery_at() >= threshold_us(world)).then(|| byzantine_nodes(world))
}

/// Returns the diagnosis that blames the Byzantine nodes.
pub(super) fn byzantine_nodes(world: &World) -> Diagnosis {
    Diagnosis::pending(Cause::Byzantine, world.byzantine_nodes()).with(Rule::HonestQuorum(world.quorum()))
}

/// Diagnoses a long wait that no other module explains.
pub(super) fn find(world: &World) -> Option<Diagnosis> {
    if let Some(since_us) = overdue(world, Scope::Connected) {
        return Some(external_cause(world).unwrap_or_else(|| internal_cause(world, since_us)));
    }
    overdue(world, Scope::AllUp)?;
    // These members are up, but are not required to make progress, because they are paused or cut off.
    let left_out = world.up().intersection(world.members()).difference(world.must_deliver());
    (!left_out.is_empty()).then(|| Diagnosis::pending(Cause::LeftOut, left_out))
}

/// Looks for the cause of a long wait in the network and the injected faults. The asynchronous model comes last,
/// because it would explain any wait.
fn external_cause(world: &World) -> Option<Diagnosis> {
    let late = || Diagnosis::pending(Cause::LateMessages, world.running());
    if world.has_unbounded_adversary() || world.is_unstable() {
        return Some(late());
    }
    injected_fault(world).or_else(|| (world.network().config().model == Model::Asynchronous).then(late))
}

/// Returns the running nodes that are slowed down, or that send over a slow link.
pub(super) fn slowed_nodes(world: &World) -> NodeSet {
    let network = world.network();
    let has_slow_link = |node: NodeId| network.slow_links().iter().any(|(from, ..)| *from == node);
    world.running().iter().filter(|node| network.slowness(*node, *node) > 0 || has_slow_link(*node)).collect()
}

/// Reports an injected fault that is recent or still in effect.
fn injected_fault(world: &World) -> Option<Diagnosis> {
    let [.., last_fault_at] = world.last_faults();
    if world.now() - last_fault_at < threshold_us(world) {
        return Some(Diagnosis::pending(Cause::RepeatedFaults, world.running()));
    }
    let blame = |cause, nodes: NodeSet| (!nodes.is_empty()).then(|| Diagnosis::pending(cause, nodes));
    let newcomers = world.newcomers();
    blame(Cause::LateMessages, slowed_nodes(world))
        .or_else(|| blame(Cause::LostDisk, world.wiped()))
        .or_else(|| (!world.can_progress()).then(|| Diagnosis::pending(Cause::LeftOut, world.running())))
        .or_else(|| blame(Cause::LeftOut, newcomers.requested.intersection(newcomers.unreachable)))
}

/// Looks for the cause of a wait that began at `since_us` in the protocol's own elections, timers and delays.
fn internal_cause(world: &World, since_us: u64) -> Diagnosis {
    let leaderships = || world.leaderships().iter().rev().take_while(|leadership| leadership.from > since_us);
    let changes = leaderships().count();
    if changes >= MIN_FAILED_EPOCHS {
        return Diagnosis::pending(Cause::LeaderChanges, leaderships().map(|leadership| leadership.node).collect());
    }
    let is_leaderless = world.scenario().protocol.problem == Problem::Replication && changes == 0 && !has_leader(world);
    let have_elections_failed = is_leaderless && world.epochs_without_delivery() >= MIN_FAILED_EPOCHS as u64;
    let is_delayed = !have_elections_failed && has_long_delays(world, since_us);
    Diagnosis::pending(if is_delayed { Cause::LongDelays } else { Cause::NoProgress }, world.running())
}

/// Returns whether a timer, a message delay or a disk write is long enough to explain the wait.
fn has_long_delays(world: &World, since_us: u64) -> bool {
    let is_long = |duration_us: u64| DELAYS_PER_THRESHOLD * duration_us >= threshold_us(world);
    let timers = world.running().iter().flat_map(|node| world.timers(node));
    let timeout_us = timers.map(|(_, armed_at, fires_at)| fires_at - armed_at).max().unwrap_or(0);
    is_long(world.longest_step()) || (is_long(timeout_us) && MAX_TIMER_EXPIRIES * timeout_us >= world.now() - since_us)
}
