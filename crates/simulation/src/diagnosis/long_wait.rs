//! The fallback diagnosis for a run that has had pending work (an [`Obligation`]) for a long time without progress.
//! Every such run gets an explanation here unless a more specific module has one.
//!
//! An *epoch* is a term, ballot or view. GST is the global stabilisation time, after which message delays are bounded.

use super::missing_answers::MissingAnswer;
use super::{Cause, Diagnosis, has_leader, idle_us, is_or_are, lost_disks, names, patience_us};
use crate::english::capitalized;
use crate::scenario::{Model, Verb};
use crate::simulation::{Obligation, TimingAssumption, World};
use consensus_protocols::protocol::{NodeId, NodeSet, Problem, TimingModel};

/// The cap on the part of [`threshold_us`] that grows with timeouts and delays.
const MAX_PATIENCE_US: u64 = 10_000_000;
/// Faults count as repeated if the last three fall within `FAULT_WINDOW_FACTOR` times [`threshold_us`].
const FAULT_WINDOW_FACTOR: u64 = 3;
/// Leader changes or failed elections are reported once this many have happened without progress.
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

/// Returns the work that has been pending for too long, if any. A fault restarts the wait, unless faults keep coming.
///
/// Normally the wait must last for [`threshold_us`] after the last fault. Frequent faults would then hide a stall
/// forever, so in that case a wait of [`FAULT_WINDOW_FACTOR`] thresholds counts despite them.
fn overdue(world: &World, scope: Scope) -> Option<Obligation> {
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
    world.obligation(scope == Scope::AllUp).filter(|obligation| now - obligation.since >= min_wait)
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
    let protocol = world.scenario().protocol;
    let leader_word = protocol.leader_word();
    let client = world.client_name(client);
    let incoming_links = world.running().iter().filter(|other| !world.network().blocked(*other, node)).count();
    let (cause, why) = if incoming_links < world.quorum() {
        let design_note = protocol.model().deaf_leader.map(|sentence| format!(" {sentence}")).unwrap_or_default();
        let why = format!(
            "The {leader_word} {node} can send, but hears neither a quorum nor {client}, and its messages keep the \
             others from replacing it.{design_note}"
        );
        (Cause::DeafLeader, why)
    } else {
        let why = format!(
            "The {leader_word} {node} is unreachable for {client}, and the other nodes only redirect it there."
        );
        (Cause::ClientCutOff, why)
    };
    Some(Diagnosis { change: vec![Verb::Heal], ..Diagnosis::pending(cause, why, NodeSet::of(node)) })
}

/// Finds a timing assumption of the protocol that the scenario violates.
pub(crate) fn timing_breach(world: &World) -> Option<Diagnosis> {
    let breach = world.timing_breaches().into_iter().next()?;
    let cause = match breach.assumption {
        TimingAssumption::LongTimeouts => Cause::ShortTimeouts,
        TimingAssumption::FastDisks => Cause::SlowDisks,
        TimingAssumption::RandomTimeouts => Cause::SplitVotes,
    };
    let why = capitalized(&format!("{}: {}.", breach.assumption.breach(), breach.why));
    Some(Diagnosis { restart_with: breach.enough, ..Diagnosis::pending(cause, why, world.running()) })
}

/// Diagnoses a long wait that no other module explains.
pub(super) fn find(world: &World) -> Option<Diagnosis> {
    if let Some(obligation) = overdue(world, Scope::Connected) {
        let reason = external_reason(world).unwrap_or_else(|| internal_reason(world, obligation.since));
        return Some(reason.into_diagnosis(&obligation));
    }
    let obligation = overdue(world, Scope::AllUp)?;
    Some(paused_or_cut_off(world)?.into_diagnosis(&obligation))
}

/// Appends to the diagnosis of an overdue reply why it is late, unless the diagnosis already names a fault.
pub(crate) fn explain(world: &World, MissingAnswer { diagnosis, names_fault }: MissingAnswer) -> Diagnosis {
    if names_fault || overdue(world, Scope::Connected).is_none() {
        return diagnosis;
    }
    match external_reason(world) {
        Some(reason) => Diagnosis { why: format!("{} {}.", diagnosis.why, reason.text), ..diagnosis },
        None => diagnosis,
    }
}

/// The cause of a long wait, with its description and the nodes involved.
struct Reason {
    cause: Cause,
    /// A sentence without its full stop.
    text: String,
    nodes: NodeSet,
}

impl Reason {
    fn new(cause: Cause, text: String, nodes: NodeSet) -> Reason {
        Reason { cause, text, nodes }
    }

    fn into_diagnosis(self, obligation: &Obligation) -> Diagnosis {
        Diagnosis::pending(self.cause, format!("{}: {}.", self.text, obligation.what), self.nodes)
    }
}

/// Reports the members that are up but not required to make progress, because they are paused or cut off.
fn paused_or_cut_off(world: &World) -> Option<Reason> {
    let nodes = world.up().intersection(world.members()).difference(world.must_deliver());
    if nodes.is_empty() {
        return None;
    }
    let state = match nodes.iter().filter(|node| world.paused(*node)).count() {
        0 => "cut off from some nodes",
        paused if paused == nodes.len() => "paused",
        _ => "paused or cut off",
    };
    Some(Reason::new(Cause::LeftOut, format!("{} {} {state}", names(nodes), is_or_are(nodes)), nodes))
}

/// Looks for the reason for a long wait in the network and the injected faults. The asynchronous model comes last,
/// because it would explain any wait.
fn external_reason(world: &World) -> Option<Reason> {
    let config = world.network().config();
    let text = if world.has_unbounded_adversary() {
        "The adversary holds messages back"
    } else if world.is_unstable() {
        "Before GST, messages can be late or lost"
    } else if let Some(reason) = injected_fault(world) {
        return Some(reason);
    } else if config.model != Model::Asynchronous {
        return None;
    } else if config.loss_ppm > 0 {
        "The network loses messages, and has no bound on delays"
    } else {
        "In the asynchronous model, messages and timers can take any time"
    };
    Some(Reason::new(Cause::LateMessages, text.to_owned(), world.running()))
}

/// Returns the running nodes that are slowed down, or that send over a slow link.
pub(crate) fn slowed_nodes(world: &World) -> NodeSet {
    let network = world.network();
    let has_slow_link = |node: NodeId| network.slow_links().iter().any(|(from, ..)| *from == node);
    world.running().iter().filter(|node| network.slowness(*node, *node) > 0 || has_slow_link(*node)).collect()
}

/// Reports an injected fault that is recent or still in effect.
fn injected_fault(world: &World) -> Option<Reason> {
    let running = world.running();
    let [.., last_fault_at] = world.last_faults();
    if world.now() - last_fault_at < threshold_us(world) {
        return Some(Reason::new(Cause::RepeatedFaults, "One fault follows another".to_owned(), running));
    }

    let slowed = slowed_nodes(world);
    if !slowed.is_empty() {
        let text = format!("Messages of {} are slowed down", names(slowed));
        return Some(Reason::new(Cause::LateMessages, text, slowed));
    }

    if !world.wiped().is_empty() {
        return Some(Reason::new(Cause::LostDisk, lost_disks::describe_loss(world.wiped()), world.wiped()));
    }
    if !world.can_progress() {
        let text = "The links do not connect a quorum in the way that the protocol needs".to_owned();
        return Some(Reason::new(Cause::LeftOut, text, running));
    }

    let newcomers = world.newcomers();
    let absent = newcomers.requested.intersection(newcomers.unreachable);
    if absent.is_empty() {
        return None;
    }
    Some(Reason::new(Cause::LeftOut, format!("A change of members waits for {}", names(absent)), absent))
}

/// Looks for the reason for a wait that began at `since_us` in the protocol's own elections, timers and delays.
fn internal_reason(world: &World, since_us: u64) -> Reason {
    if let Some(reason) = repeated_elections(world, since_us).or_else(|| long_delays(world, since_us)) {
        return reason;
    }
    let text = "The nodes have delivered no new command for a long time".to_owned();
    Reason::new(Cause::NoProgress, text, world.running())
}

/// Reports leaders that keep changing, or elections that keep failing.
fn repeated_elections(world: &World, since_us: u64) -> Option<Reason> {
    let protocol = world.scenario().protocol;
    let leaderships = || world.leaderships().iter().rev().take_while(|leadership| leadership.from > since_us);
    let changes = leaderships().count();
    if changes >= MIN_FAILED_EPOCHS {
        let nodes: NodeSet = leaderships().map(|leadership| leadership.node).collect();
        let text =
            format!("Leaders keep changing, and {} began {changes} {}s in a row", names(nodes), protocol.epoch_word());
        return Some(Reason::new(Cause::LeaderChanges, text, nodes));
    }
    let epochs = world.epochs_without_delivery();
    let is_leaderless = protocol.problem == Problem::Replication && changes == 0 && !has_leader(world);
    if is_leaderless && epochs >= MIN_FAILED_EPOCHS as u64 {
        let text = format!(
            "Elections keep failing, and {epochs} {}s have begun since the last delivery",
            protocol.epoch_word()
        );
        return Some(Reason::new(Cause::NoProgress, text, world.running()));
    }
    None
}

/// Reports a timer, message delay or disk write that is long enough to explain the wait.
fn long_delays(world: &World, since_us: u64) -> Option<Reason> {
    let running = world.running();
    let step_us = world.longest_step();
    let is_long = |duration_us: u64| DELAYS_PER_THRESHOLD * duration_us >= threshold_us(world);

    // Blame a timer only if it takes longer than any message or disk write.
    if let Some((timeout_us, node, timer)) = longest_timer(world)
        && is_long(timeout_us)
        && timeout_us > step_us
        && MAX_TIMER_EXPIRIES * timeout_us >= world.now() - since_us
    {
        let name = world.scenario().protocol.timers()[usize::from(timer)];
        let text = format!("The {name} timer of {node} runs for {} ms", timeout_us / 1000);
        return Some(Reason::new(Cause::LongDelays, text, NodeSet::of(node)));
    }
    if !is_long(step_us) {
        return None;
    }
    let step_ms = step_us / 1000;
    let write_ms = world.scenario().disk.max_us / 1000;
    let step = if write_ms == step_ms { "write to the disk" } else { "message" };
    Some(Reason::new(Cause::LongDelays, format!("Each {step} can take {step_ms} ms"), running))
}

/// Returns the duration in µs, the node and the index of the longest timer that a running node has armed.
fn longest_timer(world: &World) -> Option<(u64, NodeId, u8)> {
    let mut longest = None;
    for node in world.running().iter() {
        for (timer, armed_at, fires_at) in world.timers(node) {
            longest = longest.max(Some((fires_at - armed_at, node, timer)));
        }
    }
    longest
}
