//! Multi-Paxos on the hand-driven cluster: its messages and disks in few words.

use crate::support::{Cluster, command, n};
use consensus_protocols::protocol::{Command, Inspect, LogEntry};
use consensus_protocols::protocols::multi_paxos::{
    Ballot, Disk, Entry, MultiPaxos, MultiPaxosMessage, MultiPaxosTimer, Proposal, Slot,
};

pub type Nodes = Cluster<MultiPaxos>;

/// A cluster with the defaults.
pub fn paxos(nodes: u8) -> Nodes {
    Nodes::with(nodes, &[])
}

/// A cluster whose node 0 leads its first ballot and everybody knows.
pub fn led(nodes: u8) -> Nodes {
    let mut c = paxos(nodes);
    elect(&mut c, 0);
    c
}

/// Fires the node's election timer and delivers everything that follows. The node must lead then.
pub fn elect(c: &mut Nodes, node: u8) {
    c.fire_and_settle(node, MultiPaxosTimer::Election);
    assert!(c.leads(node), "{} leads", n(node));
}

/// The node begins a ballot, and leads by the promises of these acceptors, in this order.
pub fn elect_by(c: &mut Nodes, node: u8, acceptors: &[u8]) {
    c.fire(n(node), MultiPaxosTimer::Election);
    for acceptor in acceptors {
        c.pass_only("Prepare", node, *acceptor);
        c.pass_only("Promise", *acceptor, node);
    }
}

/// A heartbeat of `node`, and all that follows.
pub fn beat(c: &mut Nodes, node: u8) {
    c.fire_and_settle(node, MultiPaxosTimer::Heartbeat);
}

/// What stands in a slot of a node: ballot and command.
pub fn at(c: &Nodes, node: u8, slot: Slot) -> Option<(u64, Command)> {
    c.node(n(node)).log_entry(slot).map(|LogEntry { epoch, command }| (epoch, command))
}

pub fn entry(slot: Slot, ballot: u64, command: Command) -> Entry {
    Entry { slot, proposal: Proposal { ballot: Ballot(ballot), command } }
}

pub fn prepare(ballot: u64, first: Slot) -> MultiPaxosMessage {
    MultiPaxosMessage::Prepare { ballot: Ballot(ballot), first }
}

pub fn promise(ballot: u64, chosen: Slot, accepted: &[Entry]) -> MultiPaxosMessage {
    MultiPaxosMessage::Promise { ballot: Ballot(ballot), chosen, snapshot: None, accepted: accepted.to_vec() }
}

pub fn accept(ballot: u64, slot: Slot, command: Command, chosen: Slot) -> MultiPaxosMessage {
    MultiPaxosMessage::Accept { ballot: Ballot(ballot), slot, command, chosen }
}

pub fn accepted(ballot: u64, slot: Slot) -> MultiPaxosMessage {
    MultiPaxosMessage::Accepted { ballot: Ballot(ballot), slot }
}

pub fn nack(ballot: u64, promised: u64) -> MultiPaxosMessage {
    MultiPaxosMessage::Nack { ballot: Ballot(ballot), promised: Ballot(promised) }
}

pub fn heartbeat(ballot: u64, chosen: Slot) -> MultiPaxosMessage {
    MultiPaxosMessage::Heartbeat { ballot: Ballot(ballot), chosen }
}

pub fn alive(ballot: u64, chosen: Slot, lacks: bool) -> MultiPaxosMessage {
    MultiPaxosMessage::Alive { ballot: Ballot(ballot), chosen, lacks }
}

pub fn decision(ballot: u64, chosen: Slot, decided: &[Entry]) -> MultiPaxosMessage {
    MultiPaxosMessage::Decision { ballot: Ballot(ballot), chosen, snapshot: None, decided: decided.to_vec() }
}

/// A disk with this promise and log.
pub fn with_log(promised: u64, chosen: Slot, entries: &[Entry]) -> Disk {
    let mut disk = Disk { promised: Ballot(promised), chosen, ..Disk::default() };
    entries.iter().for_each(|entry| disk.log.set(*entry));
    disk
}

/// The command of the paper's number.
pub fn numbered(number: u32) -> Command {
    command(9, number)
}
