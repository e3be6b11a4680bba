//! Helpers for the Multi-Paxos tests: elections, and constructors for clusters, messages and disks.

use consensus_protocols::protocol::{Command, Inspect, LogEntry};
use consensus_protocols::protocols::multi_paxos::{
    Ballot, Disk, Entry, MultiPaxos, MultiPaxosMessage, MultiPaxosTimer, Proposal, Slot,
};
use test_support::harness::{Cluster, command, n};

pub(super) type MultiPaxosCluster = Cluster<MultiPaxos>;

/// Starts a cluster with the default settings.
pub(super) fn paxos(nodes: u8) -> MultiPaxosCluster {
    MultiPaxosCluster::with(nodes, &[])
}

/// Starts a cluster in which all nodes follow n0 in its first ballot.
pub(super) fn with_leader(nodes: u8) -> MultiPaxosCluster {
    let mut cluster = paxos(nodes);
    elect(&mut cluster, 0);
    cluster
}

/// Fires the node's election timer and delivers everything that follows. The node must lead then.
pub(super) fn elect(cluster: &mut MultiPaxosCluster, node: u8) {
    cluster.fire_and_settle(node, MultiPaxosTimer::Election);
    assert!(cluster.leads(node), "{} leads", n(node));
}

/// Starts a ballot at `node`, and exchanges Prepare and Promise with each of `acceptors` in order.
pub(super) fn elect_by(cluster: &mut MultiPaxosCluster, node: u8, acceptors: &[u8]) {
    cluster.fire(n(node), MultiPaxosTimer::Election);
    for acceptor in acceptors {
        cluster.pass_only("Prepare", node, *acceptor);
        cluster.pass_only("Promise", *acceptor, node);
    }
}

/// Fires the node's heartbeat timer, and delivers all resulting messages.
pub(super) fn heartbeat_round(cluster: &mut MultiPaxosCluster, node: u8) {
    cluster.fire_and_settle(node, MultiPaxosTimer::Heartbeat);
}

/// Returns the ballot and the command in a slot of the node's log.
pub(super) fn proposal_at(cluster: &MultiPaxosCluster, node: u8, slot: Slot) -> Option<(u64, Command)> {
    cluster.node(n(node)).log_entry(slot).map(|LogEntry { epoch, command }| (epoch, command))
}

pub(super) fn entry(slot: Slot, ballot: u64, command: Command) -> Entry {
    Entry { slot, proposal: Proposal { ballot: Ballot(ballot), command } }
}

pub(super) fn prepare(ballot: u64, first: Slot) -> MultiPaxosMessage {
    MultiPaxosMessage::Prepare { ballot: Ballot(ballot), first }
}

pub(super) fn promise(ballot: u64, chosen: Slot, accepted: &[Entry]) -> MultiPaxosMessage {
    MultiPaxosMessage::Promise { ballot: Ballot(ballot), chosen, snapshot: None, accepted: accepted.to_vec() }
}

pub(super) fn accept(ballot: u64, slot: Slot, command: Command, chosen: Slot) -> MultiPaxosMessage {
    MultiPaxosMessage::Accept { ballot: Ballot(ballot), slot, command, chosen }
}

pub(super) fn accepted(ballot: u64, slot: Slot) -> MultiPaxosMessage {
    MultiPaxosMessage::Accepted { ballot: Ballot(ballot), slot }
}

pub(super) fn nack(ballot: u64, promised: u64) -> MultiPaxosMessage {
    MultiPaxosMessage::Nack { ballot: Ballot(ballot), promised: Ballot(promised) }
}

pub(super) fn heartbeat(ballot: u64, chosen: Slot) -> MultiPaxosMessage {
    MultiPaxosMessage::Heartbeat { ballot: Ballot(ballot), chosen }
}

pub(super) fn alive(ballot: u64, chosen: Slot, lacks: bool) -> MultiPaxosMessage {
    MultiPaxosMessage::Alive { ballot: Ballot(ballot), chosen, lacks }
}

pub(super) fn decision(ballot: u64, chosen: Slot, decided: &[Entry]) -> MultiPaxosMessage {
    MultiPaxosMessage::Decision { ballot: Ballot(ballot), chosen, snapshot: None, decided: decided.to_vec() }
}

/// Returns a disk with this promise and log.
pub(super) fn with_log(promised: u64, chosen: Slot, entries: &[Entry]) -> Disk {
    let mut disk = Disk { promised: Ballot(promised), chosen, ..Disk::default() };
    entries.iter().for_each(|entry| disk.log.set(*entry));
    disk
}

/// Returns a distinct command for each number, such as the paper's "command 135".
pub(super) fn numbered(number: u32) -> Command {
    command(9, number)
}
