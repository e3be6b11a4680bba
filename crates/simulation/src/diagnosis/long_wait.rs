//! A run that has owed progress for long and made none. Every such run gets a reason here, if no other module has one.

use super::missing_answers::MissingAnswer;
use super::{Cause, Diagnosis, be, idle, leader, lost_disks, names, patience};
use crate::english::capitalized;
use crate::scenario::{Model, Verb};
use crate::simulation::{Obligation, TimingAssumption, World};
use consensus_protocols::protocol::{NodeId, NodeSet, Problem, TimingModel};

/// The longest unscheduled time without progress and without a reason, µs, however long timeouts and delays are.
const LONGEST_US: u64 = 10_000_000;
/// Faults are the reason if this many have followed each other within as many long times.
const FAULTS: u64 = 3;
/// The number of leaderships without progress that is reported.
const LEADERSHIPS: usize = 3;

/// Returns the time after which a wait is long, µs.
pub fn long(world: &World) -> u64 {
    patience(world).min(LONGEST_US) + scheduled(world)
}

/// Returns the time for which a command can wait by design, µs. In the synchronous model an epoch takes f + 1 rounds,
/// whatever happens. A command can miss the start of one epoch, and is delivered at the end of the next.
fn scheduled(world: &World) -> u64 {
    let Some(f) = world.faults().filter(|_| world.scenario().protocol.timing == TimingModel::Synchronous) else {
        return 0;
    };
    let round = world.up().iter().flat_map(|node| world.timers(node)).map(|(_, set, at)| at - set).max();
    2 * (f as u64 + 1) * round.unwrap_or(0)
}

/// Returns what the run has waited for too long: at the running and connected nodes, or `everywhere`. A fault starts the
/// wait again, unless faults keep coming.
fn overdue(world: &World, everywhere: bool) -> Option<Obligation> {
    let (now, long) = (world.now(), long(world));
    let [third_last, _, last] = world.last_faults();
    let least = if now - last >= long {
        long
    } else if third_last > 0 && now - third_last <= FAULTS * long {
        FAULTS * long
    } else {
        return None;
    };
    // Under a manual scheduler, time says nothing.
    if world.network().manual() || now - world.advanced_at() < least {
        return None;
    }
    world.obligation(everywhere).filter(|obligation| now - obligation.since >= least)
}

/// Finds a cause in the scenario that outweighs what single nodes wait for: a client that is cut off, slow disks, or short
/// timeouts.
pub fn in_scenario(world: &World) -> Option<Diagnosis> {
    if world.is_unstable() || world.is_held_up() {
        return None;
    }
    let is_overdue = overdue(world, false).is_some();
    let is_leaderless = || {
        world.scenario().protocol.problem == Problem::Replication && !leader(world) && idle(world) >= patience(world)
    };
    if !is_overdue && !is_leaderless() || world.in_flight().any(|(_, flight)| flight.held) {
        return None;
    }
    unreached_leader(world).or_else(|| timing(world))
}

/// Finds a leader that the longest-waiting client does not reach.
pub fn unreached_leader(world: &World) -> Option<Diagnosis> {
    let client = world.clients().longest_waiting()?;
    let node = world.out_of_reach(client).filter(|node| world.leadership(*node).is_some())?;
    let info = world.scenario().protocol;
    let (word, client) = (info.leader_word(), world.client_name(client));
    let heard = world.running().iter().filter(|other| !world.network().blocked(*other, node)).count();
    let (cause, why) = if heard < world.quorum() {
        let gap = info.model().deaf_leader.map(|sentence| format!(" {sentence}")).unwrap_or_default();
        let why = format!(
            "The {word} {node} can send, but hears neither a quorum nor {client}, and its messages keep the others from \
             replacing it.{gap}"
        );
        (Cause::DeafLeader, why)
    } else {
        let why = format!("The {word} {node} is unreachable for {client}, and the other nodes only redirect it there.");
        (Cause::ClientCutOff, why)
    };
    Some(Diagnosis { change: vec![Verb::Heal], ..Diagnosis::pending(cause, why, NodeSet::of(node)) })
}

/// Finds an assumption about time that the scenario breaks.
pub fn timing(world: &World) -> Option<Diagnosis> {
    let breach = world.timing_breaches().into_iter().next()?;
    let cause = match breach.assumption {
        TimingAssumption::LongTimeouts => Cause::ShortTimeouts,
        TimingAssumption::FastDisks => Cause::SlowDisks,
        TimingAssumption::RandomTimeouts => Cause::SplitVotes,
    };
    let why = capitalized(&format!("{}: {}.", breach.assumption.breach(), breach.why));
    Some(Diagnosis { restart_with: breach.enough, ..Diagnosis::pending(cause, why, world.running()) })
}

/// Gives the reason of a long wait for which no other module has one.
pub fn find(world: &World) -> Option<Diagnosis> {
    let (obligation, (cause, reason, nodes)) = match overdue(world, false) {
        Some(obligation) => {
            let reason = disturbance(world).unwrap_or_else(|| in_protocol(world, obligation.since));
            (obligation, reason)
        }
        None => (overdue(world, true)?, left_out(world)?),
    };
    Some(Diagnosis::pending(cause, format!("{reason}: {}.", obligation.what), nodes))
}

/// Adds to the news of a missing answer why it has been missing for long, unless its sentence names the nodes at fault.
pub fn explain(world: &World, MissingAnswer { diagnosis: missing, names_fault }: MissingAnswer) -> Diagnosis {
    if names_fault || overdue(world, false).is_none() {
        return missing;
    }
    match disturbance(world) {
        Some((_, reason, _)) => Diagnosis { why: format!("{} {reason}.", missing.why), ..missing },
        None => missing,
    }
}

/// A cause, its clause, and its nodes.
type Reason = (Cause, String, NodeSet);

/// Names the nodes that are owed nothing for now.
fn left_out(world: &World) -> Option<Reason> {
    let nodes = world.up().intersection(world.members()).difference(world.must_deliver());
    let paused = nodes.iter().filter(|node| world.paused(*node)).count();
    let state = match paused {
        _ if nodes.is_empty() => return None,
        0 => "cut off from some nodes",
        _ if paused == nodes.len() => "paused",
        _ => "paused or cut off",
    };
    Some((Cause::LeftOut, format!("{} {} {state}", names(nodes), be(nodes)), nodes))
}

/// Finds what the network or the faults do to the run.
fn disturbance(world: &World) -> Option<Reason> {
    let (network, running) = (world.network(), world.running());
    let is_slowed = |node: &NodeId| running.iter().any(|other| other != *node && network.slowness(*node, other) > 0);
    let slowed: NodeSet = running.iter().filter(is_slowed).collect();
    let late = |reason: &str| Some((Cause::LateMessages, reason.to_owned(), running));
    let newcomers = world.newcomers();
    let absent = newcomers.requested.intersection(newcomers.unreachable);
    if world.is_held_up() {
        late("The adversary holds messages back")
    } else if world.is_unstable() {
        late("Before GST, messages can be late or lost")
    } else if world.now() - world.last_faults()[2] < long(world) {
        Some((Cause::RepeatedFaults, "One fault follows another".to_owned(), running))
    } else if !slowed.is_empty() {
        Some((Cause::LateMessages, format!("Messages of {} are slowed down", names(slowed)), slowed))
    } else if !world.wiped().is_empty() {
        Some((Cause::LostDisk, lost_disks::lost(world.wiped()), world.wiped()))
    } else if !world.can_progress() {
        Some((
            Cause::LeftOut,
            "The links do not connect a quorum in the way that the protocol needs".to_owned(),
            running,
        ))
    } else if !absent.is_empty() {
        Some((Cause::LeftOut, format!("A change of members waits for {}", names(absent)), absent))
    } else if network.config().model != Model::Asynchronous {
        None
    } else if network.config().loss_ppm > 0 {
        late("The network loses messages, and has no bound on delays")
    } else {
        late("In the asynchronous model, messages and timers can take any time")
    }
}

/// Says what the nodes have done since the time `since`, µs, or what they wait for.
fn in_protocol(world: &World, since: u64) -> Reason {
    let (info, running) = (world.scenario().protocol, world.running());
    let leaderships = || world.leaderships().iter().rev().take_while(|leadership| leadership.from > since);
    let count = leaderships().count();
    if count >= LEADERSHIPS {
        let nodes: NodeSet = leaderships().map(|leadership| leadership.node).collect();
        let reason =
            format!("Leaders keep changing, and {} began {count} {}s in a row", names(nodes), info.epoch_word());
        return (Cause::LeaderChanges, reason, nodes);
    }
    let begun = world.epochs_without_delivery();
    if info.problem == Problem::Replication && count == 0 && !leader(world) && begun >= LEADERSHIPS as u64 {
        let reason =
            format!("Elections keep failing, and {begun} {}s have begun since the last delivery", info.epoch_word());
        return (Cause::NoProgress, reason, running);
    }
    let (step_ms, write_ms) = (world.longest_step() / 1000, world.scenario().disk.max_us / 1000);
    let timers =
        running.iter().flat_map(|node| world.timers(node).map(move |(timer, set, at)| (at - set, node, timer)));
    let is_long = |us: u64| 10 * us >= long(world);
    // A timer that has run out many times during the wait does not explain it.
    let explains = |span: u64| is_long(span) && span > world.longest_step() && 20 * span >= world.now() - since;
    match timers.max().filter(|(span, ..)| explains(*span)) {
        Some((span, node, timer)) => {
            let name = info.timers()[usize::from(timer)];
            let reason = format!("The {name} timer of {node} runs for {} ms", span / 1000);
            (Cause::LongDelays, reason, NodeSet::of(node))
        }
        None if is_long(world.longest_step()) => {
            let step = if write_ms == step_ms { "write to the disk" } else { "message" };
            (Cause::LongDelays, format!("Each {step} can take {step_ms} ms"), running)
        }
        None => (Cause::NoProgress, "The nodes have delivered no new command for a long time".to_owned(), running),
    }
}
