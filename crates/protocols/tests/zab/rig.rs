//! Zab on the hand-driven cluster: histories as short lists, and the ways into each phase.

use crate::support::{Cluster, Envelope, command, n};
use consensus_protocols::protocols::zab::{Body, History, Txn, Vote, Zab, ZabMessage, ZabStable, ZabTimer, Zxid};

pub type Zabs = Cluster<Zab>;
pub type Under = Envelope<ZabMessage>;

/// A cluster with the defaults, its first votes under way.
pub fn started(nodes: u8) -> Zabs {
    Cluster::new(nodes, "correct", &[])
}

/// A cluster whose highest node leads epoch 1, everybody in Broadcast.
pub fn led(nodes: u8) -> Zabs {
    let mut zabs = started(nodes);
    zabs.settle();
    assert!(zabs.leads(nodes - 1));
    zabs
}

pub fn zxid(epoch: u32, counter: u32) -> Zxid {
    Zxid { epoch, counter }
}

/// The transaction with this zxid, in whatever history.
pub fn txn(epoch: u32, counter: u32) -> Txn {
    Txn { zxid: zxid(epoch, counter), command: command(epoch, counter) }
}

/// A disk with this f.p, f.a and history.
pub fn disk(accepted: u32, current: u32, zxids: &[(u32, u32)]) -> ZabStable {
    let txns: Vec<Txn> = zxids.iter().map(|(epoch, counter)| txn(*epoch, *counter)).collect();
    let mut history = History::default();
    history.replace_behind(0, &txns);
    let promised_to = (accepted > 0).then_some(n(0));
    ZabStable { starts: 1, accepted_epoch: accepted, promised_to, current_epoch: current, history }
}

/// A cluster that starts from these disks; node 0 must not have promised anything that matters to whom.
pub fn from_disks(disks: &[ZabStable]) -> Zabs {
    let mut zabs = started(disks.len() as u8);
    zabs.start_all_from(disks.iter().cloned());
    zabs
}

/// The zxids of the history on the node's disk.
pub fn on_disk(zabs: &Zabs, node: u8) -> Vec<(u32, u32)> {
    let history = &zabs.slots[usize::from(node)].disk.history;
    (1..=history.last()).map(|place| history.zxid(place)).map(|zxid| (zxid.epoch, zxid.counter)).collect()
}

/// f.p and f.a on the node's disk.
pub fn epochs(zabs: &Zabs, node: u8) -> (u32, u32) {
    let disk = &zabs.slots[usize::from(node)].disk;
    (disk.accepted_epoch, disk.current_epoch)
}

/// What the only message of this kind between these two says; it stays under way.
#[track_caller]
pub fn said(zabs: &Zabs, kind: &str, from: u8, to: u8) -> Body {
    let found: Vec<&Under> = zabs.network.iter().filter(|m| m.is(kind) && m.goes(from, to)).collect();
    assert_eq!(found.len(), 1, "{kind} from n{from} to n{to}");
    match &found[0].message {
        ZabMessage::Channel { body, .. } => body.clone(),
        other => panic!("{other:?} is on no channel"),
    }
}

/// Takes the oldest message of this kind, with its content changed.
pub fn tamper(zabs: &mut Zabs, kind: &str, change: fn(&mut Body)) -> ZabMessage {
    let at = zabs.network.iter().position(|m| m.is(kind)).expect("a message under way");
    let mut message = zabs.network.remove(at).message;
    if let ZabMessage::Channel { body, .. } = &mut message {
        change(body);
    }
    message
}

/// The votes under way from `from` to `to`, oldest first.
pub fn votes(zabs: &Zabs, from: u8, to: u8) -> Vec<Vote> {
    let of = |m: &Under| match m.message {
        ZabMessage::Notification { vote, .. } if m.goes(from, to) => Some(vote),
        _ => None,
    };
    zabs.network.iter().filter_map(of).collect()
}

/// Lets all votes arrive among `group`, and the elections that a quorum has agreed on end: `leader` begins to lead, and
/// the others follow it. Nothing that they say on their channels arrives.
pub fn elect(zabs: &mut Zabs, leader: u8, group: &[u8]) {
    let vote = |m: &Under| m.is("Notification") && group.contains(&m.from.0) && group.contains(&m.to.0);
    zabs.settle_where(vote);
    for node in std::iter::once(leader).chain(group.iter().copied().filter(|node| *node != leader)) {
        if zabs.role(node) == "LOOKING" {
            zabs.fire(n(node), ZabTimer::Election);
        }
    }
    zabs.lose(&["Notification"]);
    assert_eq!(zabs.role(leader), "LEADING");
    for node in group.iter().filter(|node| **node != leader) {
        assert_eq!(zabs.role(*node), "FOLLOWING", "n{node}");
    }
}

/// `node` loses patience with its leader.
pub fn give_up(zabs: &mut Zabs, node: u8) {
    while zabs.role(node) != "LOOKING" {
        zabs.fire(n(node), ZabTimer::Timeout);
    }
}

/// `node`, which is LOOKING, hears from `leader` itself and sends it CEPOCH; not delivered yet.
pub fn find(zabs: &mut Zabs, node: u8, leader: u8) {
    zabs.lose(&["Notification"]);
    zabs.fire(n(node), ZabTimer::Election);
    zabs.pass_only("Notification", node, leader);
    zabs.pass_only("Notification", leader, node);
    zabs.lose(&["Notification"]);
    assert_eq!(zabs.role(node), "FOLLOWING");
}

/// `node` comes to `leader` again, up to its ACK-E; NEWLEADER is under way to it.
pub fn join(zabs: &mut Zabs, node: u8, leader: u8) {
    find(zabs, node, leader);
    zabs.pass_only("CEPOCH", node, leader);
    zabs.pass_only("NEWEPOCH", leader, node);
    zabs.pass_only("ACK-E", node, leader);
}
