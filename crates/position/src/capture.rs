//! Captures the current state of a simulation as a `Position`, which the user can then edit and analyse.

use crate::position::*;
use consensus_engine::erased::cluster::Nodes;
use consensus_engine::protocol::{Inspect, NodeId, Protocol, Stable};
use consensus_engine::protocols::paxos::{self, Paxos};
use consensus_engine::protocols::raft::{Raft, RaftStable};
use consensus_engine::simulation::World;
use std::collections::BTreeSet;

impl Position {
    /// Returns whether `of_run` supports the protocol with this id.
    pub fn suits(protocol: &str) -> bool {
        [Raft::INFO.id, Paxos::INFO.id].contains(&protocol)
    }

    /// Captures the current state of a Raft or Paxos run. Raft entries keep their terms, but not their commands.
    pub fn of_run(world: &World) -> Result<Position, String> {
        let scenario = world.scenario();
        if !Position::suits(scenario.protocol.id) {
            return Err("Only the state of Raft or of single-decree Paxos can be edited.".to_owned());
        }
        if usize::from(scenario.nodes) > MAX_NODES {
            return Err(format!("A position has up to {MAX_NODES} nodes, and this run has {}.", scenario.nodes));
        }
        if let Some(disks) = disks::<Raft>(world) {
            logs(world, &disks).map(Position::Raft)
        } else if let Some(disks) = disks::<Paxos>(world) {
            acceptors(world, &disks).map(Position::Paxos)
        } else {
            Err("A position has only honest nodes, and this run has a Byzantine one.".to_owned())
        }
    }
}

/// Returns each node's disk as it will be after its pending writes, or `None` if the nodes do not run `P`.
fn disks<P: Inspect>(world: &World) -> Option<Vec<P::Stable>> {
    let nodes: &Nodes<P> = world.cluster().any().downcast_ref()?;
    let disks = nodes.members.iter().map(|member| {
        let mut disk = member.disk.clone();
        for write in member.writes.iter() {
            disk.apply(write);
        }
        disk
    });
    Some(disks.collect())
}

fn is_down(world: &World, node: NodeId) -> bool {
    world.started(node) && !world.up().contains(node)
}

fn logs(world: &World, disks: &[RaftStable]) -> Result<Logs, String> {
    if world.members().len() < disks.len() || disks.iter().any(|disk| disk.log.last_change() > 0) {
        return Err("A position has fixed members, and this run changes them.".to_owned());
    }
    let ids = || NodeId::all(disks.len());
    let nodes = ids().zip(disks).map(|(node, disk)| server(world, node, disk)).collect::<Result<Vec<_>, _>>()?;
    let entries = nodes.iter().flat_map(|node| node.log.iter().flatten().flatten());
    let terms = entries.map(|entry| entry.term).collect::<BTreeSet<_>>().len();
    if terms > MAX_TERMS {
        return Err(format!("A position has entries of up to {MAX_TERMS} terms, and these logs have {terms}."));
    }
    let term = nodes.iter().filter_map(|node| node.term).max();
    let leads = |node: &NodeId| world.cluster().summary(*node).is_some_and(|summary| summary.leads);
    let leader = ids().filter(leads).map(NodeId::index).find(|node| nodes[*node].term == term);
    Ok(Logs { nodes, leader: leader.map(|node| Leader { node, term }), latest_term: None })
}

fn server(world: &World, node: NodeId, disk: &RaftStable) -> Result<Server, String> {
    let log = &disk.log;
    let length = disk.log.last_index();
    if log.base() > 0 {
        return Err(format!("A position has whole logs, and {node} has replaced entries by a snapshot."));
    }
    if length as usize > MAX_ENTRIES {
        return Err(format!("A position has up to {MAX_ENTRIES} entries in a log, and {node} has {length}."));
    }
    let checked_term = |term: u64| {
        let in_range = Term::try_from(term).ok().filter(|term| *term <= MAX_TERM);
        in_range.ok_or_else(|| format!("A position has terms up to {MAX_TERM}, and {node} has reached term {term}."))
    };
    // Prefer the term in memory, because one deliberately broken variant of Raft does not persist it.
    let term = checked_term(world.cluster().summary(node).map_or(disk.current_term.into(), |summary| summary.epoch))?;
    let entries = (1..=length).filter_map(|index| log.get(index));
    let log =
        entries.map(|entry| Ok(Some(Entry::of(checked_term(entry.term.into())?)))).collect::<Result<_, String>>()?;
    Ok(Server { name: node.to_string(), log: Some(log), term: Some(term), down: is_down(world, node) })
}

fn acceptors(world: &World, disks: &[paxos::stable::Disk]) -> Result<Acceptors, String> {
    let checked_ballot = |ballot: u64| {
        let round = u32::try_from(ballot).map_err(|_| format!("Ballot {ballot} is too high for a position."))?;
        Ok::<_, String>(Ballot { round, proposer: None })
    };
    let nodes = NodeId::all(disks.len()).zip(disks).map(|(node, disk)| {
        // Prefer the promise in memory, because one deliberately broken variant of Paxos does not persist it.
        let in_memory = world.cluster().data(node).into_iter().find(|(name, _)| *name == "maxBal");
        let promised = match in_memory.and_then(|(_, ballot)| ballot.number()).unwrap_or(disk.promised.0) {
            0 => Promised::Nothing,
            ballot => Promised::Ballot(checked_ballot(ballot)?),
        };
        let accepted = disk.accepted.map(|accepted| {
            let value = world.values().show(accepted.command.value);
            checked_ballot(accepted.ballot.0).map(|ballot| Proposal { ballot, value })
        });
        let state = AcceptorState::new(promised, accepted.transpose()?);
        Ok(Acceptor { name: node.to_string(), state: Some(state), down: is_down(world, node) })
    });
    Ok(Acceptors { nodes: nodes.collect::<Result<_, String>>()? })
}
