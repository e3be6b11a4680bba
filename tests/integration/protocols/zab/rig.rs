//! Helpers for the Zab tests, which bring a cluster into each phase. A history is written as a list of zxids, each an
//! (epoch, counter) pair.

use consensus_protocols::protocols::zab::{Body, History, Txn, Vote, Zab, ZabMessage, ZabStable, ZabTimer, Zxid};
use test_support::harness::{Cluster, Envelope, command, n};

pub(super) type ZabCluster = Cluster<Zab>;
pub(super) type ZabEnvelope = Envelope<ZabMessage>;

/// Starts a cluster with the default settings. Its first votes are in flight.
pub(super) fn started(nodes: u8) -> ZabCluster {
    Cluster::new(nodes, "correct", &[])
}

/// Starts a cluster whose highest node leads epoch 1, with every node in the Broadcast phase.
pub(super) fn with_leader(nodes: u8) -> ZabCluster {
    let mut cluster = started(nodes);
    cluster.settle();
    assert!(cluster.leads(nodes - 1));
    cluster
}

pub(super) fn zxid(epoch: u32, counter: u32) -> Zxid {
    Zxid { epoch, counter }
}

/// Returns a transaction whose command depends only on its zxid.
pub(super) fn txn(epoch: u32, counter: u32) -> Txn {
    Txn { zxid: zxid(epoch, counter), command: command(epoch, counter) }
}

/// Returns a disk with this accepted epoch (f.p), current epoch (f.a) and history.
pub(super) fn disk(accepted: u32, current: u32, zxids: &[(u32, u32)]) -> ZabStable {
    let txns: Vec<Txn> = zxids.iter().map(|(epoch, counter)| txn(*epoch, *counter)).collect();
    let mut history = History::default();
    history.replace_after(0, &txns);
    let promised_to = (accepted > 0).then_some(n(0));
    ZabStable { starts: 1, accepted_epoch: accepted, promised_to, current_epoch: current, history }
}

/// Starts a cluster from these disks. [`disk`] records every promise as made to node 0, so a test must not depend on
/// who received it.
pub(super) fn from_disks(disks: &[ZabStable]) -> ZabCluster {
    let mut cluster = started(disks.len() as u8);
    cluster.start_all_from(disks.iter().cloned());
    cluster
}

/// Returns the zxids of the history on the node's disk.
pub(super) fn on_disk(cluster: &ZabCluster, node: u8) -> Vec<(u32, u32)> {
    let history = &cluster.slots[usize::from(node)].disk.history;
    (1..=history.last()).map(|index| history.zxid(index)).map(|zxid| (zxid.epoch, zxid.counter)).collect()
}

/// Returns the accepted epoch (f.p) and the current epoch (f.a) on the node's disk.
pub(super) fn epochs(cluster: &ZabCluster, node: u8) -> (u32, u32) {
    let disk = &cluster.slots[usize::from(node)].disk;
    (disk.accepted_epoch, disk.current_epoch)
}

/// Returns the body of the only message of this kind on the link, and leaves the message in flight.
#[track_caller]
pub(super) fn sent_body(cluster: &ZabCluster, kind: &str, from: u8, to: u8) -> Body {
    let found: Vec<&ZabEnvelope> = cluster.network.iter().filter(|m| m.is(kind) && m.goes(from, to)).collect();
    assert_eq!(found.len(), 1, "{kind} from n{from} to n{to}");
    match &found[0].message {
        ZabMessage::Channel { body, .. } => body.clone(),
        other => panic!("{other:?} is on no channel"),
    }
}

/// Removes the oldest message of this kind from the network, and returns it with `change` applied to its body.
pub(super) fn tamper(cluster: &mut ZabCluster, kind: &str, change: fn(&mut Body)) -> ZabMessage {
    let at = cluster.network.iter().position(|m| m.is(kind)).expect("a message under way");
    let mut message = cluster.network.remove(at).message;
    if let ZabMessage::Channel { body, .. } = &mut message {
        change(body);
    }
    message
}

/// Returns the votes in flight from `from` to `to`, oldest first.
pub(super) fn votes(cluster: &ZabCluster, from: u8, to: u8) -> Vec<Vote> {
    let of = |m: &ZabEnvelope| match m.message {
        ZabMessage::Notification { vote, .. } if m.goes(from, to) => Some(vote),
        _ => None,
    };
    cluster.network.iter().filter_map(of).collect()
}

/// Completes an election within `group`, and asserts that the others follow `leader`. Delivers only votes.
pub(super) fn elect(cluster: &mut ZabCluster, leader: u8, group: &[u8]) {
    let vote = |m: &ZabEnvelope| m.is("Notification") && group.contains(&m.from.0) && group.contains(&m.to.0);
    cluster.settle_where(vote);
    for node in std::iter::once(leader).chain(group.iter().copied().filter(|node| *node != leader)) {
        if cluster.role(node) == "LOOKING" {
            cluster.fire(n(node), ZabTimer::Election);
        }
    }
    cluster.lose(&["Notification"]);
    assert_eq!(cluster.role(leader), "LEADING");
    for node in group.iter().filter(|node| **node != leader) {
        assert_eq!(cluster.role(*node), "FOLLOWING", "n{node}");
    }
}

/// Fires the node's timeout until it is LOOKING.
pub(super) fn time_out(cluster: &mut ZabCluster, node: u8) {
    while cluster.role(node) != "LOOKING" {
        cluster.fire(n(node), ZabTimer::Timeout);
    }
}

/// Makes a LOOKING node exchange votes with `leader` and follow it. The node's CEPOCH stays in flight.
pub(super) fn find(cluster: &mut ZabCluster, node: u8, leader: u8) {
    cluster.lose(&["Notification"]);
    cluster.fire(n(node), ZabTimer::Election);
    cluster.pass_only("Notification", node, leader);
    cluster.pass_only("Notification", leader, node);
    cluster.lose(&["Notification"]);
    assert_eq!(cluster.role(node), "FOLLOWING");
}

/// Takes `node` through Discovery with `leader`, up to its ACK-E. The leader's NEWLEADER stays in flight.
pub(super) fn join(cluster: &mut ZabCluster, node: u8, leader: u8) {
    find(cluster, node, leader);
    cluster.pass_only("CEPOCH", node, leader);
    cluster.pass_only("NEWEPOCH", leader, node);
    cluster.pass_only("ACK-E", node, leader);
}
