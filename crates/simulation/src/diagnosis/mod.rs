//! Finds out why a run makes no progress: the cause, the nodes that are part of it, and the smallest change that ends
//! it.

mod all_nodes;
mod cause;
mod disturbed_elections;
mod duel;
mod gap;
mod liars;
mod long_wait;
mod lost_disks;
mod lost_proposal;
mod manual_steps;
mod missing_answers;
mod older_entry;
mod retries;
mod rounds;
#[doc(hidden)]
pub mod stall;
mod stopped_broadcast;
mod synchronization;
mod timeouts;

pub use cause::Cause;

use crate::english;
use crate::scenario::Verb;
use crate::simulation::{InFlight, MilestoneKind, World};
use consensus_protocols::protocol::{LivenessCondition, NodeId, NodeSet, Problem, SettingValue, Wait};

/// The number of last milestones in which [`idle`] looks for a fault.
const RECENT_MILESTONES: usize = 64;

/// The reason why a run makes no progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnosis {
    /// The cause.
    pub kind: Cause,
    /// Its name, for programs: "no quorum reachable", "sequencer down".
    pub cause: &'static str,
    /// The reason in a sentence or a few, for people.
    pub why: String,
    /// The nodes that are part of the cause.
    pub nodes: NodeSet,
    /// The smallest change that ends it; empty if a person cannot end it.
    pub change: Vec<Verb>,
    /// A setting that avoids the problem in a new run, if no change of this run ends it.
    pub restart_with: Option<(&'static str, SettingValue)>,
    /// Held messages whose release ends it.
    pub release: Vec<u32>,
    /// Whether progress is impossible without a change. Otherwise it is possible and has not happened yet.
    pub stuck: bool,
}

impl Diagnosis {
    /// A cause that makes progress impossible without a change.
    fn stuck(kind: Cause, why: String, nodes: NodeSet, change: Vec<Verb>) -> Diagnosis {
        Diagnosis { change, stuck: true, ..Diagnosis::pending(kind, why, nodes) }
    }

    /// A cause that can go away without a change.
    fn pending(kind: Cause, why: String, nodes: NodeSet) -> Diagnosis {
        let cause = kind.name();
        Diagnosis { kind, cause, why, nodes, change: Vec::new(), restart_with: None, release: Vec::new(), stuck: false }
    }

    /// The reason, if progress is impossible without a change.
    pub fn stuck_why(&self) -> Option<&str> {
        self.stuck.then_some(self.why.as_str())
    }
}

/// Diagnoses the present state. `None` if there is no obstacle or nothing is left to do.
pub fn diagnose(world: &World) -> Option<Diagnosis> {
    if world.events() < u32::from(world.scenario().nodes) {
        return None; // The nodes are being started: the first events of every run.
    }
    retries::explain(world, obstacle(world))
}

/// Finds what stands in the way of progress.
fn obstacle(world: &World) -> Option<Diagnosis> {
    // The other causes take each node at its word.
    if !world.lying().is_empty() && !world.can_progress() {
        return no_quorum(world).or_else(|| liars::find(world)).or_else(|| long_wait::find(world));
    }
    particular(world).or_else(|| long_wait::find(world))
}

/// Finds a cause that shows in the state of the nodes, the network or the scenario.
fn particular(world: &World) -> Option<Diagnosis> {
    let info = world.scenario().protocol;
    let obstacle = match info.liveness_condition {
        _ if !wants_progress(world) => None,
        LivenessCondition::AllNodes if info.problem == Problem::Broadcast => all_nodes::find(world),
        LivenessCondition::AllNodes | LivenessCondition::AllButF => no_quorum(world),
        LivenessCondition::Majority | LivenessCondition::RecoveredMajority => {
            no_quorum(world).or_else(|| lost_disks::find(world))
        }
        LivenessCondition::Setting(_) => world.needed_node().and_then(|node| needed_node(world, node)),
        LivenessCondition::SenderAndReceiver => None,
    };
    // Short timeouts come first, because they cause split votes and competing ballots.
    let short_timeouts =
        || wants_progress(world).then(|| timeouts::too_short(world).or_else(|| long_wait::in_scenario(world)))?;
    let obstacle = obstacle.or_else(short_timeouts).or_else(|| match info.problem {
        Problem::Consensus => duel::find(world)
            .or_else(|| rounds::split(world))
            .or_else(|| rounds::lacking(world))
            .or_else(|| lost_proposal::find(world)),
        Problem::Broadcast => stopped_broadcast::find(world),
        Problem::Replication => missing_answers::split_votes(world)
            .or_else(|| gap::find(world))
            .or_else(|| synchronization::find(world))
            .or_else(|| disturbed_elections::find(world)),
    });
    if obstacle.is_some() || !wants_progress(world) {
        return obstacle;
    }
    // Under a manual scheduler every message is late.
    let soon = world.network().manual() || idle(world) < patience(world);
    let answer = || missing_answers::find(world).map(|missing| long_wait::explain(world, missing));
    let missing = || if soon { None } else { answer().or_else(|| duel::outranked(world)) };
    // A script that has shown a violation has no more to do.
    let rests = world.network().manual() && world.only_manual_steps_left() && world.monitor().violated().is_none();
    let older = || if soon && !rests { None } else { older_entry::find(world) };
    manual_steps::next(world).or_else(|| manual_steps::held(world)).or_else(older).or_else(missing)
}

/// Returns the highest epoch that a running node leads, and that node.
fn newest_leader(world: &World) -> Option<(u64, NodeId)> {
    let leads = |node: NodeId| world.cluster().summary(node).filter(|view| view.leads).map(|view| (view.epoch, node));
    world.running().iter().filter_map(leads).max()
}

/// Whether a node of a replicated log believes that it leads.
fn leader(world: &World) -> bool {
    let leads = |node| world.cluster().summary(node).is_some_and(|view| view.leads);
    world.scenario().protocol.problem == Problem::Replication && world.running().iter().any(leads)
}

/// The time since the last delivery, election or fault, µs.
fn idle(world: &World) -> u64 {
    let trace = world.trace();
    // Progress after a fault makes the fault irrelevant, so only the last milestones count.
    let fault = trace.milestones.iter().rev().take(RECENT_MILESTONES).find(|mark| mark.kind == MilestoneKind::Fault);
    let fault = fault.and_then(|mark| trace.events.get(mark.event as usize)).map_or(0, |event| event.at);
    world.now().saturating_sub(world.progress_at().max(fault))
}

/// The time after which a missing answer is reported, µs: several timeouts and delays.
fn patience(world: &World) -> u64 {
    let longest = timeouts::longest(world).map_or(0, |timeout| timeout.high_ms * 1000);
    1_000_000 + 6 * longest + 10 * world.network().config().delta_us
}

/// Whether the run has something left to do. A log accepts commands at any time, while a single value is decided once.
fn wants_progress(world: &World) -> bool {
    match world.scenario().protocol.problem {
        Problem::Replication => true,
        Problem::Broadcast => world.clients().outstanding() > 0,
        Problem::Consensus => {
            world.clients().outstanding() > 0 || world.up().iter().any(|node| world.application(node).position == 0)
        }
    }
}

/// Returns the step that pauses `node`, if the other nodes are a quorum without it.
fn pause(world: &World, node: NodeId) -> Option<Verb> {
    let others = world.running().intersection(world.recovered()).intersection(world.members()).without(node);
    (world.largest_group(others).len() >= world.quorum()).then_some(Verb::Pause { node })
}

/// Returns the step that makes a paused or crashed node run again, or `None` if it is running.
fn revive(world: &World, node: NodeId) -> Option<Verb> {
    if world.paused(node) {
        return Some(Verb::Resume { node });
    }
    (!world.up().contains(node)).then_some(Verb::Restart { node, disk_lost: false })
}

/// Returns what each of `nodes` waits for.
fn waits(world: &World, nodes: NodeSet) -> impl Iterator<Item = (NodeId, Wait)> {
    nodes.iter().flat_map(|node| world.cluster().waits(node).into_iter().map(move |wait| (node, wait)))
}

/// Returns the nodes that are down, members or not.
fn down(world: &World) -> NodeSet {
    NodeSet::all(world.scenario().nodes.into()).difference(world.up())
}

fn no_quorum(world: &World) -> Option<Diagnosis> {
    let (members, need) = (world.members(), world.quorum());
    let n = members.len();
    let recovering: NodeSet =
        world.up().iter().filter(|node| world.cluster().recovering(*node) && !may_recover(world, *node)).collect();
    let running = world.running().intersection(members).difference(recovering);
    let protocol = world.scenario().protocol;
    let connected = if protocol.problem == Problem::Replication && protocol.model().all_to_all {
        // With a leader, only two rounds go from all to all, so the nodes that vote in the first need not hear a quorum.
        let can_finish = if protocol.is_leaderless_log() {
            hearing_each_other(world, running, need)
        } else {
            hearing(world, running, hearing(world, running, running, need), need)
        };
        if !can_finish.is_empty() {
            return None;
        }
        world.largest_group(running)
    } else {
        // One node that reaches a majority in both directions is enough, since it can lead.
        world.largest_neighborhood(running)
    };
    if connected.len() >= need {
        return None;
    }
    let down = members.difference(world.up());
    let paused = members.difference(down).difference(world.running());
    let mut reasons = Vec::new();
    if !down.is_empty() {
        reasons.push(format!("{} {} down.", names(down), be(down)));
    }
    if !paused.is_empty() {
        reasons.push(format!("{} {} paused.", names(paused), be(paused)));
    }
    let change = enough(world, running, need);
    if !recovering.is_empty() {
        let lost = format!("{} {} lost the log in a crash", names(recovering), have(recovering));
        reasons.push(if change.is_empty() {
            format!("{lost}, and too few nodes still have it for a recovery.")
        } else {
            format!("{lost}, and a recovery needs answers from {need} nodes that have it.")
        });
    }
    if connected.len() < running.len() {
        let (size, log) = (connected.len(), if recovering.is_empty() { "" } else { " with the log" });
        let reached = |node| world.network().neighbors(node, running).without(node);
        reasons.push(match running.iter().find(|node| reached(*node).len() >= size) {
            Some(hub) => {
                format!(
                    "{hub} reaches {}, but no {} running nodes all reach each other.",
                    names(reached(hub)),
                    size + 1
                )
            }
            None if size == 1 => format!("No two running nodes{log} reach each other in both directions."),
            None => format!("No running node{log} reaches more than {} of the others in both directions.", size - 1),
        });
    }
    let (log, one, many) =
        if recovering.is_empty() { ("", "is", "are") } else { (" and have the log", "qualifies", "qualify") };
    let present = match connected.len() {
        0 => format!("no node {one}"),
        1 => format!("only 1 {one}"),
        count => format!("only {count} {many}"),
    };
    let why = format!(
        "No quorum is reachable: {need} of {n} nodes must be up and connected{log}, but {present}. {}",
        reasons.join(" ")
    );
    let nodes = down.union(paused).union(recovering);
    Some(Diagnosis::stuck(Cause::NoQuorum, why, nodes, change))
}

/// Returns those of `nodes` that hear `need` of `senders`.
fn hearing(world: &World, nodes: NodeSet, senders: NodeSet, need: usize) -> NodeSet {
    let hears = |to: &NodeId| senders.iter().filter(|from| !world.network().blocked(*from, *to)).count() >= need;
    nodes.iter().filter(hears).collect()
}

/// Returns the largest subset of `nodes` in which each node hears `need` of them. Where all send to all, only these go on.
fn hearing_each_other(world: &World, nodes: NodeSet, need: usize) -> NodeSet {
    let rest = hearing(world, nodes, nodes, need);
    if rest == nodes { nodes } else { hearing_each_other(world, rest, need) }
}

/// Whether a recovering node can complete its answers with those of nodes that have crashed or were cut off since.
fn may_recover(world: &World, node: NodeId) -> bool {
    let sound = world.running().intersection(world.recovered());
    let arrives = |flight: &&InFlight| flight.to == node && !world.network().blocked(flight.from, node);
    let senders: NodeSet =
        world.in_flight().map(|(_, flight)| flight).filter(arrives).map(|flight| flight.from).collect();
    let absent = senders.difference(world.running());
    let reached = world.network().neighbors(node, sound);
    world.cluster().waits(node).iter().any(|wait| match wait {
        Wait::Quorum { have, need, .. } => reached.len() < *need && have.union(absent).union(reached).len() >= *need,
        Wait::Node { node: primary, .. } => reached.contains(*primary) && world.leadership(*primary).is_some(),
        Wait::Gap { .. } | Wait::Slot { .. } => false,
    })
}

/// The fewest changes that give a quorum: resume or restart nodes, and heal the network if that needs fewer changes.
/// Empty if too many nodes have lost their state.
fn enough(world: &World, running: NodeSet, need: usize) -> Vec<Verb> {
    let sound = world.recovered().difference(lost_disks::learners(world));
    // A node that has to recover first does not help, and neither does one that never votes again.
    let helps =
        |node: &NodeId| sound.contains(*node) || !world.up().contains(*node) && !world.cluster().would_recover(*node);
    let helpful: NodeSet = world.members().iter().filter(helps).collect();
    // A Byzantine node may never answer, so it counts only if there is no quorum without it.
    let honest = helpful.difference(world.liars().nodes);
    let all = if honest.len() >= need { honest } else { helpful };
    // Running nodes need no change, and paused ones less than crashed ones.
    let easiest = |nodes: NodeSet| {
        let mut nodes: Vec<NodeId> = nodes.iter().collect();
        nodes.sort_by_key(|node| (!running.contains(*node), !world.paused(*node)));
        nodes.into_iter()
    };
    let bring = |nodes: NodeSet| {
        (nodes.len() >= need)
            .then(|| easiest(nodes).take(need).filter_map(|node| revive(world, node)).collect::<Vec<_>>())
    };
    let around = |center: NodeId| {
        // The center belongs to the quorum.
        let others = world.network().neighbors(center, all).without(center);
        let quorum: NodeSet = easiest(others).take(need - 1).chain([center]).collect();
        // Progress is owed only if all of them reach each other.
        let connected = quorum.iter().all(|node| world.network().neighbors(node, quorum) == quorum);
        if connected { bring(quorum) } else { None }
    };
    let healed = bring(all).map(|back| std::iter::once(Verb::Heal).chain(back).collect());
    let restarts = |change: &Vec<Verb>| change.iter().filter(|verb| matches!(verb, Verb::Restart { .. })).count();
    let cost = |change: &Vec<Verb>| (change.len(), restarts(change));
    let least = all.iter().filter_map(around).min_by_key(cost);
    // With the same number of changes, healing the network comes first: it reconnects every node.
    healed.into_iter().chain(least).min_by_key(cost).unwrap_or_default()
}

fn needed_node(world: &World, node: NodeId) -> Option<Diagnosis> {
    let nodes = NodeSet::of(node);
    if !world.up().contains(node) {
        let why = format!("The sequencer {node} is down, and no other node takes over: nothing is ordered.");
        let change = vec![Verb::Restart { node, disk_lost: false }];
        return Some(Diagnosis::stuck(Cause::SequencerDown, why, nodes, change));
    }
    if world.paused(node) {
        let why = format!("The sequencer {node} is paused: nothing is ordered until it is resumed.");
        let change = vec![Verb::Resume { node }];
        return Some(Diagnosis::stuck(Cause::SequencerPaused, why, nodes, change));
    }
    let cut = world.running().difference(world.network().neighbors(node, world.running()));
    if cut.is_empty() {
        return None;
    }
    let deaf: NodeSet = cut.iter().filter(|other| world.network().blocked(node, *other)).collect();
    let why = if deaf.is_empty() {
        format!("No message of {} reaches the sequencer {node}, so none gets a number.", names(cut))
    } else {
        format!("The sequencer {node} cannot reach {}, so no numbered message arrives there.", names(deaf))
    };
    Some(Diagnosis::stuck(Cause::SequencerCutOff, why, cut, vec![Verb::Heal]))
}

/// A row of this many nodes is written as the first and the last one.
const LONG_ROW: u8 = 6;

/// The names of nodes: "n0, n1 and n2", or "n0 to n5 and n7".
pub fn names(nodes: NodeSet) -> String {
    let mut names: Vec<String> = Vec::new();
    let mut left = nodes;
    while let Some(first) = left.iter().next() {
        let row = (first.0..).take_while(|node| left.contains(NodeId(*node))).count() as u8;
        let row = if row < LONG_ROW { 1 } else { row };
        let last = NodeId(first.0 + row - 1);
        left = left.difference(NodeSet::all(last.index() + 1));
        names.push(if row > 1 { format!("{first} to {last}") } else { first.to_string() });
    }
    if names.is_empty() { "no node".to_owned() } else { english::and(names) }
}

fn have(nodes: NodeSet) -> &'static str {
    if nodes.len() == 1 { "has" } else { "have" }
}

fn be(nodes: NodeSet) -> &'static str {
    if nodes.len() == 1 { "is" } else { "are" }
}
