//! Captures the current state of a simulation as a `Position`, which the user can then edit and analyse.

use crate::position::*;
use consensus_protocols::erased::cluster::Nodes;
use consensus_protocols::protocol::{Inspect, NodeId, Protocol, Stable};
use consensus_protocols::protocols::paxos::{self, Paxos};
use consensus_protocols::protocols::raft::{Raft, RaftStable};
use consensus_simulation::simulation::World;
use std::collections::BTreeSet;

/// The reason why the state of a run cannot be captured as a position.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CaptureError {
    /// The run's protocol has no positions.
    #[error("Only the state of Raft or of single-decree Paxos can be edited.")]
    UnsupportedProtocol { protocol: &'static str },
    /// The cluster is larger than [`MAX_NODES`].
    #[error("A position has up to {max} nodes, and this run has {nodes}.")]
    TooManyNodes { nodes: usize, max: usize },
    /// Some node does not follow the protocol.
    #[error("A position has only honest nodes, and this run has a Byzantine one.")]
    ByzantineNode,
    /// Some node is not a member, or a log contains a membership change.
    #[error("A position has fixed members, and this run changes them.")]
    MembershipChange,
    /// The entries have more than `MAX_TERMS` different terms.
    #[error("A position has entries of up to {max} terms, and these logs have {terms}.")]
    TooManyTerms { terms: usize, max: usize },
    /// A node has compacted its log.
    #[error("A position has whole logs, and {node} has replaced entries by a snapshot.")]
    Snapshot { node: NodeId },
    /// A log is longer than [`MAX_ENTRIES`].
    #[error("A position has up to {max} entries in a log, and {node} has {length}.")]
    LogTooLong { node: NodeId, length: usize, max: usize },
    /// A node has a term above [`MAX_TERM`].
    #[error("A position has terms up to {max}, and {node} has reached term {term}.")]
    TermTooHigh { node: NodeId, term: u64, max: Term },
    /// A ballot does not fit into 32 bits.
    #[error("Ballot {ballot} is too high for a position.")]
    BallotTooHigh { ballot: u64 },
}

impl Position {
    /// Returns whether `capture` supports the protocol with this id.
    pub fn supports_protocol(protocol: &str) -> bool {
        [Raft::INFO.id, Paxos::INFO.id].contains(&protocol)
    }

    /// Captures the current state of a Raft or Paxos run. Raft entries keep their terms, but not their commands.
    pub fn capture(world: &World) -> Result<Position, CaptureError> {
        let scenario = world.scenario();
        if !Position::supports_protocol(scenario.protocol.id) {
            return Err(CaptureError::UnsupportedProtocol { protocol: scenario.protocol.id });
        }
        if usize::from(scenario.nodes) > MAX_NODES {
            return Err(CaptureError::TooManyNodes { nodes: scenario.nodes.into(), max: MAX_NODES });
        }
        if let Some(disks) = disks::<Raft>(world) {
            logs(world, &disks).map(Position::Raft)
        } else if let Some(disks) = disks::<Paxos>(world) {
            acceptors(world, &disks).map(Position::Paxos)
        } else {
            // The protocol is supported, so the downcast has failed because a Byzantine cluster has another type.
            Err(CaptureError::ByzantineNode)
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

fn logs(world: &World, disks: &[RaftStable]) -> Result<Logs, CaptureError> {
    let has_membership_entry = |disk: &RaftStable| disk.log.last_change() > 0;
    if world.members().len() < disks.len() || disks.iter().any(has_membership_entry) {
        return Err(CaptureError::MembershipChange);
    }
    let ids = || NodeId::all(disks.len());
    let nodes = ids().zip(disks).map(|(node, disk)| server(world, node, disk)).collect::<Result<Vec<_>, _>>()?;
    let entries = nodes.iter().flat_map(|node| node.log.iter().flatten().flatten());
    let terms = entries.map(|entry| entry.term).collect::<BTreeSet<_>>().len();
    if terms > MAX_TERMS {
        return Err(CaptureError::TooManyTerms { terms, max: MAX_TERMS });
    }
    let term = nodes.iter().filter_map(|node| node.term).max();
    let leads = |node: &NodeId| world.cluster().summary(*node).is_some_and(|summary| summary.leads);
    let leader = ids().filter(leads).map(NodeId::index).find(|node| nodes[*node].term == term);
    Ok(Logs { nodes, leader: leader.map(|node| Leader { node, term }), latest_term: None })
}

fn server(world: &World, node: NodeId, disk: &RaftStable) -> Result<Server, CaptureError> {
    let log = &disk.log;
    let length = disk.log.last_index();
    let has_snapshot = log.base() > 0;
    if has_snapshot {
        return Err(CaptureError::Snapshot { node });
    }
    if length as usize > MAX_ENTRIES {
        return Err(CaptureError::LogTooLong { node, length: length as usize, max: MAX_ENTRIES });
    }
    let checked_term = |term: u64| {
        let in_range = Term::try_from(term).ok().filter(|term| *term <= MAX_TERM);
        in_range.ok_or(CaptureError::TermTooHigh { node, term, max: MAX_TERM })
    };
    // Prefer the term in memory, because one deliberately broken variant of Raft does not persist it.
    let term = checked_term(world.cluster().summary(node).map_or(disk.current_term.into(), |summary| summary.epoch))?;
    let entries = (1..=length).filter_map(|index| log.get(index));
    let log = entries
        .map(|entry| Ok(Some(Entry::of(checked_term(entry.term.into())?))))
        .collect::<Result<_, CaptureError>>()?;
    Ok(Server { name: node.to_string(), log: Some(log), term: Some(term), down: is_down(world, node) })
}

fn acceptors(world: &World, disks: &[paxos::stable::Disk]) -> Result<Acceptors, CaptureError> {
    let checked_ballot = |ballot: u64| {
        let round = u32::try_from(ballot).map_err(|_| CaptureError::BallotTooHigh { ballot })?;
        Ok::<_, CaptureError>(Ballot { round, proposer: None })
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
    Ok(Acceptors { nodes: nodes.collect::<Result<_, CaptureError>>()? })
}
