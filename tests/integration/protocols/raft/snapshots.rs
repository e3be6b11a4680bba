//! Tests log compaction (§7 of the Raft paper).

use super::rig::{
    RaftCluster, disk, elect, entries, entry, heartbeat_round, take_response, terms, terms_on_disk, violations,
};
use consensus_protocols::protocol::{Fact, SettingValue, SnapshotRef};
use consensus_protocols::protocols::raft::{RaftMessage, RaftTimer};
use test_support::harness::{Cluster, command, n};

fn with_snapshots_every(nodes: u8, entries: u64) -> RaftCluster {
    let settings = [
        ("snapshot_every", SettingValue::Integer(entries)),
        ("pre_vote", SettingValue::Flag(false)),
        ("check_quorum", SettingValue::Flag(false)),
        ("no_op", SettingValue::Flag(false)),
    ];
    Cluster::new(nodes, "correct", &settings)
}

/// Each node replaces what it has committed by a snapshot of its own, which holds the last included index and term.
/// Reference: §7
#[test]
fn each_node_compacts_its_own_log() {
    let mut cluster = with_snapshots_every(3, 4);
    elect(&mut cluster, 0);
    for serial in 1..=6 {
        cluster.request(n(0), command(1, serial));
        cluster.settle();
    }
    heartbeat_round(&mut cluster, 0);
    for node in 0..3 {
        assert_eq!(cluster.summary(n(node)).first, 5, "{}", n(node));
        assert_eq!(terms(&cluster, node), [1, 1]);
        assert_eq!(terms_on_disk(&cluster, node), [1, 1]);
        let log = &cluster.slots[usize::from(node)].disk.log;
        assert_eq!(log.snapshot(), Some(SnapshotRef { taken_by: n(node), position: 4 }));
        assert_eq!((log.base(), log.base_term()), (4, 1));
        assert!(cluster.slots[usize::from(node)].facts.contains(&Fact::Compacts { position: 4 }));
    }
}

/// Without the setting no log is ever compacted.
#[test]
fn compaction_is_off_by_default() {
    let mut cluster = super::rig::with_leader(3);
    for serial in 1..=200 {
        cluster.request(n(0), command(1, serial));
        cluster.settle();
    }
    assert_eq!(cluster.summary(n(0)).first, 1);
}

/// A snapshot is persisted before any message that depends on it is sent. A crash before the write keeps the log.
/// Reference: §7
#[test]
fn a_crash_before_the_snapshot_is_written_keeps_the_log() {
    let mut cluster = with_snapshots_every(1, 2);
    elect(&mut cluster, 0);
    cluster.hold_disk(n(0));
    for serial in 1..=2 {
        cluster.request(n(0), command(1, serial));
        cluster.write_one(n(0));
    }
    assert_eq!(cluster.summary(n(0)).first, 3, "in memory it is compacted");
    cluster.crash(n(0));
    cluster.release_disk(n(0));
    cluster.restart(n(0));
    assert_eq!(terms(&cluster, 0), [1, 1]);
}

/// A restarted node starts from its snapshot and the entries after it.
/// Reference: §7
#[test]
fn a_restart_begins_with_the_snapshot() {
    let mut cluster = with_snapshots_every(3, 4);
    elect(&mut cluster, 0);
    for serial in 1..=5 {
        cluster.request(n(0), command(1, serial));
        cluster.settle();
    }
    cluster.bounce(0);
    assert_eq!(cluster.slots[0].delivered_from, 5);
    assert_eq!(cluster.committed(0), 4);
    elect(&mut cluster, 0);
    cluster.request(n(0), command(1, 6));
    cluster.settle();
    assert_eq!(cluster.delivered(n(0)), [command(1, 5), command(1, 6)]);
}

/// A follower that needs what the leader has discarded gets the snapshot, and the rest as entries.
/// Reference: §7
///
/// Deviation 6. `InstallSnapshot` contains the whole snapshot. In the source: The snapshot is sent in parts (Figure
/// 13). Reason: Simulated messages have no size.
#[test]
fn a_follower_far_behind_gets_the_snapshot() {
    let mut cluster = with_snapshots_every(3, 4);
    elect(&mut cluster, 0);
    cluster.crash(n(2));
    for serial in 1..=9 {
        cluster.request(n(0), command(1, serial));
        cluster.settle();
    }
    cluster.restart(n(2));
    for _ in 0..3 {
        cluster.fire_and_settle(0, RaftTimer::Heartbeat);
    }
    assert_eq!(cluster.slots[2].delivered_from, 9);
    assert_eq!(cluster.delivered(n(2)), [command(1, 9)]);
    assert_eq!(cluster.log(2), cluster.log(0));
    assert_eq!(cluster.slots[2].disk.log.snapshot(), Some(SnapshotRef { taken_by: n(0), position: 8 }));
    assert_eq!(violations(&cluster), []);
}

/// A lost snapshot is sent again.
/// Reference: §7, §5.1
#[test]
fn a_lost_snapshot_is_sent_again() {
    let mut cluster = with_snapshots_every(3, 4);
    elect(&mut cluster, 0);
    cluster.crash(n(2));
    for serial in 1..=5 {
        cluster.request(n(0), command(1, serial));
        cluster.settle();
    }
    cluster.restart(n(2));
    for _ in 0..6 {
        cluster.fire(n(0), RaftTimer::Heartbeat);
        cluster.lose(&["InstallSnapshot"]);
        cluster.settle_where(|m| !m.is("InstallSnapshot"));
        cluster.lose_all();
    }
    assert!(cluster.delivered(n(2)).is_empty());
    heartbeat_round(&mut cluster, 0);
    assert_eq!(cluster.delivered(n(2)), [command(1, 5)]);
}

fn snapshot_of(taken_by: u8, position: u64) -> SnapshotRef {
    SnapshotRef { taken_by: n(taken_by), position }
}

/// Records a snapshot as taken by `leader`, and returns the InstallSnapshot that carries it.
fn install(cluster: &mut RaftCluster, leader: u8, term: u32, position: u64, last_included_term: u32) -> RaftMessage {
    let snapshot = snapshot_of(leader, position);
    cluster.slots[usize::from(leader)].snapshots.push(snapshot);
    RaftMessage::InstallSnapshot { term, leader_id: n(leader), last_included_term, last_config: None, snapshot }
}

/// If the follower's log holds the snapshot's last entry, the later entries are kept. Otherwise the log is discarded.
/// Reference: Figure 13, rules 6 and 7
#[test]
fn a_snapshot_keeps_what_follows_it_or_replaces_the_log() {
    let cases: [(&[u32], u64, u32, &[u64]); 4] =
        [(&[1, 1, 2, 2], 3, 2, &[2]), (&[1, 1, 2, 2], 3, 3, &[]), (&[1, 1, 2, 2], 4, 2, &[]), (&[1], 3, 2, &[])];
    for (log, position, last_term, expected) in cases {
        let mut cluster = with_snapshots_every(3, 0);
        cluster.start_from(0, disk(3, log));
        let message = install(&mut cluster, 1, 3, position, last_term);
        cluster.receive(n(0), n(1), message);
        assert_eq!(terms(&cluster, 0), expected, "{log:?}, snapshot to {position} of term {last_term}");
        assert_eq!(terms_on_disk(&cluster, 0).len(), expected.len());
        assert_eq!(cluster.slots[0].delivered_from, position + 1);
        assert_eq!(cluster.committed(0), position);
        let next = super::rig::append(
            1,
            3,
            (position as u32 + expected.len() as u32, expected.last().map_or(last_term, |t| *t as u32)),
            entries(position as u32 + expected.len() as u32 + 1, &[3]),
            0,
        );
        cluster.lose_all();
        cluster.receive(n(0), n(1), next);
        assert_eq!(take_response(&mut cluster, 0), (3, true), "the log goes on behind it");
    }
}

/// A snapshot of what is already committed here changes nothing; one of an old term is rejected.
/// Reference: Figure 13, rule 1; §7
#[test]
fn an_old_snapshot_changes_nothing() {
    let mut cluster = with_snapshots_every(3, 0);
    cluster.receive(n(0), n(1), super::rig::append(1, 3, (0, 0), entries(1, &[1, 2, 3]), 3));
    let before = cluster.log(0);
    let known = install(&mut cluster, 1, 3, 2, 2);
    cluster.receive(n(0), n(1), known);
    let stale = install(&mut cluster, 2, 2, 9, 2);
    cluster.lose_all();
    cluster.receive(n(0), n(2), stale);
    assert_eq!(cluster.network[0].message, RaftMessage::InstallSnapshotResponse { term: 3, last_included_index: 0 });
    assert_eq!((cluster.log(0), cluster.epoch(0)), (before, 3));
    assert_eq!(cluster.delivered(n(0)).len(), 3);
}

/// Entries that a message repeats from inside the snapshot are skipped; those after it are appended.
/// Reference: §7, §5.5
#[test]
fn entries_inside_the_snapshot_are_skipped() {
    let mut cluster = with_snapshots_every(3, 0);
    let message = install(&mut cluster, 1, 2, 3, 2);
    cluster.receive(n(0), n(1), message);
    cluster.lose_all();
    cluster.receive(n(0), n(1), super::rig::append(1, 2, (1, 1), entries(2, &[1, 2, 2, 2]), 5));
    assert_eq!(take_response(&mut cluster, 0), (2, true));
    assert_eq!(terms(&cluster, 0), [2, 2]);
    assert_eq!(cluster.delivered(n(0)), [entry(4, 2).command, entry(5, 2).command]);
    cluster.receive(n(0), n(1), super::rig::append(1, 2, (1, 1), entries(2, &[1]), 5));
    assert_eq!(take_response(&mut cluster, 0), (2, true), "all of it is inside");
    assert_eq!(terms(&cluster, 0), [2, 2]);
}
