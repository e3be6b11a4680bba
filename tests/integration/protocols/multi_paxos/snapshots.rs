//! Tests log compaction in Multi-Paxos. *Paxos Made Simple* does not cover it; see *Paxos Made Moderately Complex*
//! (PMMC) §4.2 and *Paxos Made Live* §5.5.

use super::rig::*;
use consensus_protocols::protocol::{Fact, SettingValue, SnapshotRef};
use consensus_protocols::protocols::multi_paxos::{Ballot, MultiPaxosMessage, MultiPaxosTimer};
use test_support::harness::{A, B, n};

fn with_snapshots_every(nodes: u8, slots: u64) -> MultiPaxosCluster {
    MultiPaxosCluster::with(nodes, &[("snapshot_every", SettingValue::Integer(slots))])
}

fn run(cluster: &mut MultiPaxosCluster, numbers: std::ops::RangeInclusive<u32>) {
    for number in numbers {
        cluster.request(n(0), numbered(number));
        cluster.settle();
    }
    heartbeat_round(cluster, 0);
}

/// Each node replaces what it has executed by a snapshot of its own, and keeps the later slots.
///
/// Deviation 11. A snapshot can replace the executed part of the log. This is off by default. In the source: In PMMC,
/// acceptors forget a command when enough replicas know it. Reason: Logs stay short.
#[test]
fn each_node_compacts_its_own_log() {
    let mut cluster = with_snapshots_every(3, 4);
    elect(&mut cluster, 0);
    run(&mut cluster, 1..=6);
    for node in 0..3 {
        let log = &cluster.disk(node).log;
        assert_eq!(log.snapshot(), Some(SnapshotRef { taken_by: n(node), position: 4 }));
        assert_eq!((log.base(), log.last(), cluster.summary(n(node)).first), (4, 6, 5));
    }
    assert_eq!(paxos(3).config.snapshot_every, 0, "off by default");
}

/// A node restarts from its snapshot and the slots after it.
#[test]
fn a_restart_begins_with_the_snapshot() {
    let mut cluster = with_snapshots_every(3, 4);
    elect(&mut cluster, 0);
    run(&mut cluster, 1..=6);
    cluster.bounce(1);
    let slot = &cluster.slots[1];
    assert_eq!((slot.delivered_from, cluster.committed(1)), (5, 4), "the last write knew 4 to be chosen");
    heartbeat_round(&mut cluster, 0);
    assert_eq!(cluster.committed(1), 6);
    assert_eq!(cluster.disorder, None);
}

/// A replica that lacks what its leader has compacted away is sent the snapshot.
#[test]
fn a_replica_far_behind_gets_the_snapshot() {
    let mut cluster = with_snapshots_every(3, 4);
    elect(&mut cluster, 0);
    cluster.crash(n(2));
    run(&mut cluster, 1..=6);
    cluster.restart(n(2));
    heartbeat_round(&mut cluster, 0);
    assert_eq!((cluster.slots[2].delivered_from, cluster.delivered(n(2)).len(), cluster.committed(2)), (5, 2, 6));
    assert_eq!(cluster.disk(2).log.snapshot(), Some(SnapshotRef { taken_by: n(0), position: 4 }));
}

/// A candidate that lacks what an acceptor has compacted away receives the snapshot with the promise. Deviation 6
#[test]
fn a_promise_brings_the_snapshot() {
    let mut cluster = with_snapshots_every(3, 4);
    elect(&mut cluster, 0);
    cluster.crash(n(2));
    run(&mut cluster, 1..=6);
    cluster.crash(n(0));
    cluster.lose_all();
    cluster.restart(n(2));
    elect_by(&mut cluster, 2, &[1]);
    assert_eq!((cluster.committed(2), cluster.slots[2].delivered_from), (6, 5));
    cluster.request(n(2), A);
    cluster.settle();
    assert_eq!(proposal_at(&cluster, 2, 7), Some((5, A)));
    assert_eq!(cluster.disorder, None);
}

/// Installing a snapshot keeps the proposals accepted in later slots, because slots do not depend on one another.
#[test]
fn acceptances_after_an_installed_snapshot_stay() {
    let mut cluster = with_snapshots_every(3, 2);
    elect(&mut cluster, 0);
    run(&mut cluster, 1..=2);
    cluster.start_from(2, with_log(3, 0, &[entry(1, 3, A), entry(4, 3, B)]));
    let snapshot = Some(SnapshotRef { taken_by: n(0), position: 2 });
    cluster.receive(
        n(2),
        n(0),
        MultiPaxosMessage::Decision { ballot: Ballot(3), chosen: 2, snapshot, decided: Vec::new() },
    );
    assert_eq!(
        (cluster.committed(2), proposal_at(&cluster, 2, 1), proposal_at(&cluster, 2, 3), proposal_at(&cluster, 2, 4)),
        (2, None, None, Some((3, B)))
    );
    let log = &cluster.disk(2).log;
    assert_eq!((log.base(), log.last(), log.get(4).map(|p| p.command)), (2, 4, Some(B)));
}

/// An Accept for a slot inside the snapshot is answered, because it must carry the command that was chosen there.
#[test]
fn an_accept_inside_the_snapshot_is_answered() {
    let mut cluster = with_snapshots_every(3, 2);
    elect(&mut cluster, 0);
    run(&mut cluster, 1..=2);
    cluster.receive(n(1), n(2), accept(5, 1, numbered(1), 0));
    assert_eq!((cluster.between(1, 2), cluster.disk(1).promised), (vec![accepted(5, 1)], Ballot(5)));
    assert_eq!(proposal_at(&cluster, 1, 1), None);
    assert!(
        !cluster.slots[1].facts.iter().any(|fact| matches!(fact, Fact::Accepts { ballot: 5, .. })),
        "nothing was written"
    );
}

/// The snapshot is persisted before the log prefix that it replaces is discarded.
#[test]
fn a_crash_before_the_snapshot_is_written_keeps_the_log() {
    let mut cluster = with_snapshots_every(1, 2);
    cluster.fire(n(0), MultiPaxosTimer::Election);
    cluster.hold_disk(n(0));
    for number in 1..=2 {
        cluster.request(n(0), numbered(number));
        cluster.write_one(n(0));
    }
    cluster.bounce(0);
    assert_eq!((cluster.disk(0).log.base(), cluster.disk(0).log.last()), (0, 2));
    cluster.release_disk(n(0));
    cluster.fire(n(0), MultiPaxosTimer::Election);
    assert_eq!((cluster.committed(0), cluster.disk(0).log.base()), (2, 2));
}
