//! Applies each paper's condition for "chosen" to the variables of the nodes. It shares no code with the views, and does not
//! read the engine's own record of chosen entries.

use consensus_protocols::protocol::{Command, NodeId, NodeSet};
use consensus_simulation::simulation::World;
use consensus_views::colour;
use std::collections::{BTreeMap, BTreeSet};

/// An entry as its protocol identifies it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct EntryId {
    pub index: u64,
    /// `None` where an index and a command identify an entry.
    epoch: Option<u64>,
    name: String,
}

impl EntryId {
    pub(super) fn new(world: &World, index: u64, epoch: u64, name: &str) -> EntryId {
        let has_epoch = ["raft", "zab", "vr"].contains(&world.scenario().protocol.id);
        EntryId { index, epoch: has_epoch.then_some(epoch), name: name.to_owned() }
    }

    fn in_log(world: &World, node: NodeId, index: u64) -> Option<EntryId> {
        let entry = world.cluster().log_entry(node, index)?;
        Some(EntryId::new(world, index, entry.epoch, &name(world, entry.command)))
    }
}

fn name(world: &World, command: Command) -> String {
    if command.is_noop() { String::new() } else { colour::name(command, world.values()) }
}

#[derive(Default)]
pub(super) struct Oracle {
    /// The nodes that have accepted an entry in an epoch.
    acceptors: BTreeMap<(EntryId, u64), NodeSet>,
    pub chosen: BTreeSet<EntryId>,
    /// The entries that some node has known to be committed.
    pub committed: BTreeSet<EntryId>,
    /// By node: the last index that was added to `committed`.
    read_up_to: BTreeMap<NodeId, u64>,
}

impl Oracle {
    /// Reads the node of the last event. Call it after every event.
    pub(super) fn observe(&mut self, world: &World) {
        let Some(node) = world.trace().events.last().map(|event| event.node) else { return };
        let Some(summary) = world.cluster().summary(node) else { return };
        if world.byzantine_config().nodes.contains(node) {
            return;
        }
        let read_up_to = self.read_up_to.insert(node, summary.committed).unwrap_or(0);
        self.committed.extend((read_up_to + 1..=summary.committed).filter_map(|at| EntryId::in_log(world, node, at)));
        // While a write is under way, the variables are ahead of the disk.
        if world.writing(node) {
            return;
        }
        for (entry, epoch) in acceptances(world, node) {
            let acceptors = self.acceptors.entry((entry.clone(), epoch)).or_default();
            acceptors.insert(node);
            if acceptors.len() >= acceptances_needed(world) {
                self.chosen.insert(entry);
            }
        }
    }
}

/// Returns the number of acceptances that make an entry chosen.
fn acceptances_needed(world: &World) -> usize {
    let nodes = usize::from(world.scenario().nodes);
    match world.scenario().protocol.id {
        // This is f + 1 among 3f + 1 replicas.
        "pbft" => nodes - world.quorum() + 1,
        "raft" | "multi-paxos" | "zab" | "vr" => nodes / 2 + 1,
        other => panic!("the oracle does not know the quorums of {other}"),
    }
}

/// Returns the undelivered entries that a running node has accepted, each with the epoch of that acceptance.
fn acceptances(world: &World, node: NodeId) -> Vec<(EntryId, u64)> {
    let cluster = world.cluster();
    let summary = cluster.summary(node).unwrap();
    let epoch_at = |index| Some(cluster.log_entry(node, index)?.epoch);
    let epoch_of_acceptance = |index: u64| match world.scenario().protocol.id {
        "raft" => epoch_at(summary.last).filter(|term| *term == summary.epoch),
        "multi-paxos" => epoch_at(index),
        "zab" => cluster.data(node).iter().find(|(name, _)| *name == "currentEpoch")?.1.number(),
        "vr" => ["primary", "backup"].contains(&summary.role).then_some(summary.epoch),
        _ => None,
    };
    if world.scenario().protocol.id == "pbft" {
        return prepared(world, node);
    }
    let undelivered = world.max_delivered_index() + 1..=summary.last;
    undelivered.filter_map(|index| Some((EntryId::in_log(world, node, index)?, epoch_of_acceptance(index)?))).collect()
}

/// Reads PBFT's variable `prepared`, as in "{3: 17 in view 0}". Each command is printed as the number of its value.
fn prepared(world: &World, node: NodeId) -> Vec<(EntryId, u64)> {
    let variables = world.cluster().variables(node, &|value| value.0.to_string());
    let text = &variables.iter().find(|variable| variable.name == "prepared").unwrap().value;
    let view = world.cluster().summary(node).unwrap().epoch;
    let certificate = |item: &str| {
        let index = item.split_once(':')?.0.parse().ok()?;
        let is_of_this_view = item.ends_with(&format!(" in view {view}"));
        if is_of_this_view { Some((EntryId::in_log(world, node, index)?, view)) } else { None }
    };
    text.trim_matches(['{', '}']).split(", ").filter_map(certificate).collect()
}
