//! Says what the nodes of a simulated run are waiting for, from its present state alone. This is cheap enough for every
//! event, so conditions and properties use it. Reports and the page also experiment on copies of the run.
//!
//! Each submodule detects one family of causes, and [`diagnose`] tries them in order of precedence. A change is a list
//! of script actions ([`Verb`]s), such as restarting a node. A node is *up* unless it has crashed, and *running* if it
//! is also not paused. An *epoch* is a term, ballot or view. A command is *delivered* when a node applies it.

mod all_nodes;
mod byzantine;
mod cause;
mod disturbed_elections;
mod duel;
mod gap;
mod long_wait;
mod lost_disks;
mod lost_proposal;
mod manual_steps;
mod missing_answers;
mod older_entry;
mod quorum;
mod retries;
mod rounds;
pub mod stall;
mod stopped_broadcast;
mod synchronization;
mod timeouts;

pub use cause::Cause;

use crate::english;
use crate::scenario::Verb;
use crate::simulation::{MilestoneKind, World};
use consensus_protocols::protocol::{LivenessCondition, NodeId, NodeSet, Problem, SettingValue, Wait};

/// How many of the trace's latest milestones (notable events) [`idle_us`] searches for a fault.
const RECENT_MILESTONES: usize = 64;
/// The fixed part of [`patience_us`].
const BASE_PATIENCE_US: u64 = 1_000_000;
/// The number of timeouts that [`patience_us`] allows for.
const PATIENCE_TIMEOUTS: u64 = 6;
/// The number of message delays that [`patience_us`] allows for.
const PATIENCE_DELAYS: u64 = 10;

/// The reason why a run makes no progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnosis {
    /// The category of the stall.
    pub kind: Cause,
    /// The machine-readable name of `kind`, such as "no quorum reachable".
    pub cause: &'static str,
    /// A human-readable explanation, in one or more sentences.
    pub why: String,
    /// The nodes that are part of the cause.
    pub nodes: NodeSet,
    /// The fewest script actions that end the stall; empty if the user cannot end it.
    pub change: Vec<Verb>,
    /// A setting that avoids the problem in a new run, if no change of this run ends it.
    pub restart_with: Option<(&'static str, SettingValue)>,
    /// The ids of the held messages whose release ends the stall.
    pub release: Vec<u32>,
    /// Whether progress is impossible without a change. Otherwise it is possible and has not happened yet.
    pub stuck: bool,
}

impl Diagnosis {
    /// Creates the diagnosis of a stall that cannot end by itself.
    fn stuck(kind: Cause, why: String, nodes: NodeSet, change: Vec<Verb>) -> Diagnosis {
        Diagnosis { change, stuck: true, ..Diagnosis::pending(kind, why, nodes) }
    }

    /// Creates the diagnosis of a stall that may still end by itself.
    fn pending(kind: Cause, why: String, nodes: NodeSet) -> Diagnosis {
        let cause = kind.name();
        Diagnosis { kind, cause, why, nodes, change: Vec::new(), restart_with: None, release: Vec::new(), stuck: false }
    }

    /// Returns the explanation if progress is impossible without a change.
    pub fn stuck_why(&self) -> Option<&str> {
        self.stuck.then_some(self.why.as_str())
    }
}

/// Diagnoses the current state. Returns `None` if nothing blocks progress or nothing is left to do.
pub fn diagnose(world: &World) -> Option<Diagnosis> {
    if world.events() < u32::from(world.scenario().nodes) {
        return None; // The nodes are being started: the first events of every run.
    }
    retries::explain(world, find_cause(world))
}

/// Looks for a specific cause, and falls back on the general diagnosis of a long wait.
fn find_cause(world: &World) -> Option<Diagnosis> {
    // Except for a missing quorum, the specific diagnoses assume that no node is Byzantine ("lying").
    if !world.byzantine_nodes().is_empty() && !world.can_progress() {
        return quorum::find(world).or_else(|| byzantine::find(world)).or_else(|| long_wait::find(world));
    }
    specific_cause(world).or_else(|| long_wait::find(world))
}

/// Finds a cause that is visible in the state of the nodes, the network or the scenario.
fn specific_cause(world: &World) -> Option<Diagnosis> {
    if !needs_progress(world) {
        return protocol_cause(world);
    }
    // Causes come before their symptoms. Unavailable nodes and bad timing lead to split votes and competing ballots,
    // and almost every cause leads to an overdue reply.
    unavailable_nodes(world)
        .or_else(|| timeouts::too_short(world))
        .or_else(|| long_wait::cause_in_scenario(world))
        .or_else(|| protocol_cause(world))
        .or_else(|| manual_steps::next(world))
        .or_else(|| manual_steps::held(world))
        .or_else(|| overdue_commit_or_reply(world))
}

/// Diagnoses a run in which nodes that the protocol needs for liveness are unavailable.
fn unavailable_nodes(world: &World) -> Option<Diagnosis> {
    let protocol = world.scenario().protocol;
    match protocol.liveness_condition {
        LivenessCondition::AllNodes if protocol.problem == Problem::Broadcast => all_nodes::find(world),
        LivenessCondition::AllNodes | LivenessCondition::AllButF => quorum::find(world),
        LivenessCondition::Majority | LivenessCondition::RecoveredMajority => {
            quorum::find(world).or_else(|| lost_disks::find(world))
        }
        LivenessCondition::Setting(_) => world.needed_node().and_then(|node| unavailable_sequencer(world, node)),
        LivenessCondition::SenderAndReceiver => None,
    }
}

/// Finds a cause that is specific to the problem that the protocol solves.
fn protocol_cause(world: &World) -> Option<Diagnosis> {
    match world.scenario().protocol.problem {
        Problem::Consensus => duel::find(world)
            .or_else(|| rounds::split_votes(world))
            .or_else(|| rounds::incomplete(world))
            .or_else(|| lost_proposal::find(world)),
        Problem::Broadcast => stopped_broadcast::find(world),
        Problem::Replication => missing_answers::split_votes(world)
            .or_else(|| gap::find(world))
            .or_else(|| synchronization::find(world))
            .or_else(|| disturbed_elections::find(world)),
    }
}

/// Finds a commit or a reply that the nodes have been waiting for unusually long.
fn overdue_commit_or_reply(world: &World) -> Option<Diagnosis> {
    // When messages are delivered manually, all of them are late, so no reply counts as overdue.
    if world.network().manual() {
        // A script that has demonstrated a violation is finished, not stalled.
        let is_stalled = world.only_manual_steps_left() && world.monitor().violated().is_none();
        return if is_stalled { older_entry::find(world) } else { None };
    }
    if idle_us(world) < patience_us(world) {
        return None;
    }
    older_entry::find(world)
        .or_else(|| missing_answers::find(world).map(|missing| long_wait::explain(world, missing)))
        .or_else(|| duel::outranked(world))
}

/// Returns whether `node` has decided a value in a single-value consensus protocol.
fn has_decided(world: &World, node: NodeId) -> bool {
    world.application(node).position > 0
}

/// Returns the highest epoch that a running node leads, and that node.
fn newest_leader(world: &World) -> Option<(u64, NodeId)> {
    let leads = |node: NodeId| {
        world.cluster().summary(node).filter(|summary| summary.leads).map(|summary| (summary.epoch, node))
    };
    world.running().iter().filter_map(leads).max()
}

/// Returns whether the protocol replicates a log and some running node believes that it is the leader.
fn has_leader(world: &World) -> bool {
    let leads = |node| world.cluster().summary(node).is_some_and(|summary| summary.leads);
    world.scenario().protocol.problem == Problem::Replication && world.running().iter().any(leads)
}

/// Returns the time since the last delivery, election or fault.
fn idle_us(world: &World) -> u64 {
    let trace = world.trace();
    // Progress after a fault makes the fault irrelevant, so only the last milestones count.
    let mut recent = trace.milestones.iter().rev().take(RECENT_MILESTONES);
    let last_fault = recent.find(|milestone| milestone.kind == MilestoneKind::Fault);
    let fault_at = last_fault.and_then(|fault| trace.events.get(fault.event as usize)).map_or(0, |event| event.at);
    world.now().saturating_sub(world.progress_at().max(fault_at))
}

/// Returns how long a run may be idle before a missing reply is reported.
fn patience_us(world: &World) -> u64 {
    let timeout_us = timeouts::longest_us(world);
    BASE_PATIENCE_US + PATIENCE_TIMEOUTS * timeout_us + PATIENCE_DELAYS * world.network().config().delta_us
}

/// Returns whether the run has work left. A log accepts commands at any time, while a single value is decided once.
fn needs_progress(world: &World) -> bool {
    match world.scenario().protocol.problem {
        Problem::Replication => true,
        Problem::Broadcast => world.clients().outstanding() > 0,
        Problem::Consensus => {
            world.clients().outstanding() > 0 || world.up().iter().any(|node| !has_decided(world, node))
        }
    }
}

/// Returns the step that pauses `node`, if the other nodes are a quorum without it.
fn pause_if_spare(world: &World, node: NodeId) -> Option<Verb> {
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
fn crashed_nodes(world: &World) -> NodeSet {
    NodeSet::all(world.scenario().nodes.into()).difference(world.up())
}

/// Diagnoses a run whose fixed sequencer, `node`, is down, paused or cut off.
fn unavailable_sequencer(world: &World, node: NodeId) -> Option<Diagnosis> {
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
    let cut_off = world.running().difference(world.network().neighbors(node, world.running()));
    if cut_off.is_empty() {
        return None;
    }
    let unreached: NodeSet = cut_off.iter().filter(|other| world.network().blocked(node, *other)).collect();
    let why = if unreached.is_empty() {
        format!("No message of {} reaches the sequencer {node}, so none gets a number.", names(cut_off))
    } else {
        format!("The sequencer {node} cannot reach {}, so no numbered message arrives there.", names(unreached))
    };
    Some(Diagnosis::stuck(Cause::SequencerCutOff, why, cut_off, vec![Verb::Heal]))
}

/// This many consecutive nodes or more are abbreviated as a range.
const MIN_RANGE_LEN: usize = 6;

/// Formats a set of nodes for a sentence: "n0, n1 and n2", or "n0 to n5 and n7".
pub fn names(nodes: NodeSet) -> String {
    let mut names: Vec<String> = Vec::new();
    let nodes: Vec<NodeId> = nodes.iter().collect();
    for consecutive in nodes.chunk_by(|node, next| node.index() + 1 == next.index()) {
        match consecutive {
            [first, .., last] if consecutive.len() >= MIN_RANGE_LEN => names.push(format!("{first} to {last}")),
            _ => names.extend(consecutive.iter().map(NodeId::to_string)),
        }
    }
    if names.is_empty() { "no node".to_owned() } else { english::and(names) }
}

fn has_or_have(nodes: NodeSet) -> &'static str {
    if nodes.len() == 1 { "has" } else { "have" }
}

fn is_or_are(nodes: NodeSet) -> &'static str {
    if nodes.len() == 1 { "is" } else { "are" }
}
