//! Tests phase 2 of Zab, Synchronization, for the initial quorum and for followers that join later. As in the paper,
//! f.p is the last epoch that a follower has promised, and f.a is the epoch of the last NEWLEADER that it has accepted.

use super::rig::*;
use consensus_protocols::protocol::{Fact, SettingValue};
use consensus_protocols::protocols::zab::{Body, Sync};
use test_support::harness::{command, n};

/// Returns three nodes whose leader, node 2, has just sent NEWLEADER(2, h) to node 1; node 0 has not joined.
fn synchronising(leader: &[(u32, u32)], follower: &[(u32, u32)]) -> ZabCluster {
    let mut cluster = from_disks(&[disk(1, 1, &[]), disk(1, 1, follower), disk(1, 1, leader)]);
    elect(&mut cluster, 2, &[1, 2]);
    cluster.pass_only("CEPOCH", 1, 2);
    cluster.pass_only("NEWEPOCH", 2, 1);
    cluster.pass_only("ACK-E", 1, 2);
    cluster
}

/// The leader accepts the initial history before it proposes it with NEWLEADER.
/// Reference: step ℓ.2.1
#[test]
fn new_leader_proposes_what_the_leader_has_written() {
    let mut cluster = from_disks(&[disk(1, 1, &[]), disk(1, 1, &[(1, 1)]), disk(1, 1, &[(1, 1), (1, 2)])]);
    elect(&mut cluster, 2, &[1, 2]);
    cluster.pass_only("CEPOCH", 1, 2);
    cluster.pass_only("NEWEPOCH", 2, 1);
    cluster.hold_disk(n(2));
    cluster.pass_only("ACK-E", 1, 2);
    assert_eq!((cluster.count_all("NEWLEADER"), epochs(&cluster, 2)), (0, (2, 1)));
    cluster.write_one(n(2));
    assert_eq!(epochs(&cluster, 2), (2, 2));
    let sync = Body::NewLeader { epoch: 2, sync: Sync::Diff, after: 1, txns: [txn(1, 2)].into() };
    assert_eq!(sent_body(&cluster, "NEWLEADER", 2, 1), sync);
}

/// NEWLEADER of an epoch that is not f.p starts a new iteration.
/// Reference: step f.2.1, "if f.p ≠ e'"
#[test]
fn new_leader_of_another_epoch_is_rejected() {
    let mut cluster = synchronising(&[(1, 1)], &[]);
    let proposal = tamper(&mut cluster, "NEWLEADER", |body| {
        if let Body::NewLeader { epoch, .. } = body {
            *epoch = 1;
        }
    });
    cluster.receive(n(1), n(2), proposal);
    assert_eq!((cluster.role(1), on_disk(&cluster, 1)), ("LOOKING", vec![]));
}

/// f.a and the history get to the disk in one write, and the acknowledgement waits for it.
/// Reference: step f.2.1, "atomically"
#[test]
fn epoch_and_history_are_one_write() {
    let mut cluster = synchronising(&[(1, 1), (1, 2)], &[]);
    cluster.hold_disk(n(1));
    cluster.pass_only("NEWLEADER", 2, 1);
    assert_eq!((epochs(&cluster, 1), on_disk(&cluster, 1), cluster.count_all("ACK-LD")), ((2, 1), vec![], 0));
    assert!(cluster.write_one(n(1)));
    assert_eq!((epochs(&cluster, 1), on_disk(&cluster, 1)), ((2, 2), vec![(1, 1), (1, 2)]));
    assert_eq!(sent_body(&cluster, "ACK-LD", 1, 2), Body::AckLeader { zxid: zxid(1, 2) });
}

/// The leader commits the initial history, and leads, when a quorum has acknowledged NEWLEADER; not before.
/// Reference: step ℓ.2.2
#[test]
fn no_commit_and_no_primary_without_a_quorum_of_ack_ld() {
    let mut cluster = synchronising(&[(1, 1)], &[]);
    cluster.pass_only("NEWLEADER", 2, 1);
    assert_eq!((cluster.committed(2), cluster.leads(2)), (0, false));
    cluster.request(n(2), command(9, 1));
    assert_eq!(cluster.slots[2].redirects, [(command(9, 1), None)], "ready(e') has not been invoked (step f.3.1)");
    cluster.pass_only("ACK-LD", 1, 2);
    assert_eq!((cluster.committed(2), cluster.leads(2)), (1, true));
    assert_eq!(sent_body(&cluster, "COMMIT-LD", 2, 1), Body::CommitLeader { zxid: zxid(1, 1) });
    let facts: Vec<&Fact> = cluster.slots[2].facts.iter().rev().take(2).collect();
    assert!(matches!(facts[..], [Fact::Leads { epoch: 2 }, Fact::Commits { position: 1 }]), "{facts:?}");
}

/// On COMMIT-LD a follower delivers the initial history in the order of zxids.
/// Reference: step f.2.2
#[test]
fn the_initial_history_is_delivered_in_order() {
    let mut cluster = synchronising(&[(1, 1), (1, 2), (1, 3)], &[(1, 1)]);
    cluster.pass_only("NEWLEADER", 2, 1);
    cluster.pass_only("ACK-LD", 1, 2);
    assert!(cluster.delivered(n(1)).is_empty());
    cluster.pass_only("COMMIT-LD", 2, 1);
    assert_eq!(cluster.delivered(n(1)), [command(1, 1), command(1, 2), command(1, 3)]);
}

/// DIFF: a follower whose history is a prefix of the leader's is sent the rest.
/// Reference: steps ℓ.2.1 and f.2.1; ZooKeeper, Leader.DIFF
#[test]
fn a_follower_behind_gets_the_difference() {
    let mut cluster = synchronising(&[(1, 1), (1, 2), (1, 3)], &[(1, 1)]);
    let sync = Body::NewLeader { epoch: 2, sync: Sync::Diff, after: 1, txns: [txn(1, 2), txn(1, 3)].into() };
    assert_eq!(sent_body(&cluster, "NEWLEADER", 2, 1), sync);
    cluster.pass_only("NEWLEADER", 2, 1);
    assert_eq!(on_disk(&cluster, 1), [(1, 1), (1, 2), (1, 3)]);
}

/// TRUNC: a follower discards the transactions that are not in the leader's history.
/// Reference: steps ℓ.2.1 and f.2.1; ZooKeeper, Leader.TRUNC
#[test]
fn a_follower_with_a_tail_loses_it() {
    // Node 0 was the primary of epoch 1 and has a tail; the others have gone on to epoch 2.
    let tail = disk(1, 1, &[(1, 1), (1, 2), (1, 3)]);
    let later = disk(2, 2, &[(1, 1), (2, 1)]);
    let mut cluster = from_disks(&[tail, later.clone(), later]);
    elect(&mut cluster, 2, &[1, 2]);
    cluster.settle_where(|m| !m.is("Notification"));
    assert!(cluster.leads(2));
    join(&mut cluster, 0, 2);
    let sync = Body::NewLeader { epoch: 3, sync: Sync::Trunc, after: 1, txns: [txn(2, 1)].into() };
    assert_eq!(sent_body(&cluster, "NEWLEADER", 2, 0), sync);
    cluster.pass_only("NEWLEADER", 2, 0);
    assert_eq!(on_disk(&cluster, 0), [(1, 1), (2, 1)]);
    assert!(cluster.slots[0].facts.contains(&Fact::Truncates { from: 2 }));
}

/// SNAP: a follower that lacks more than `max_diff` transactions is sent the whole history.
/// Reference: step ℓ.2.1, "NEWLEADER(e', I_e')"; ZooKeeper, Leader.SNAP
#[test]
fn a_follower_far_behind_gets_the_whole_history() {
    let mut cluster = ZabCluster::with(3, &[("max_diff", SettingValue::Integer(2))]);
    cluster.settle();
    cluster.request(n(2), command(1, 1));
    cluster.settle();
    time_out(&mut cluster, 0);
    for serial in 2..=4 {
        cluster.request(n(2), command(1, serial));
    }
    cluster.settle_among(&[1, 2]);
    cluster.lose_all();
    join(&mut cluster, 0, 2);
    let txns = [txn(1, 1), txn(1, 2), txn(1, 3), txn(1, 4)].into();
    assert_eq!(sent_body(&cluster, "NEWLEADER", 2, 0), Body::NewLeader { epoch: 1, sync: Sync::Snap, after: 0, txns });
    cluster.slots[0].facts.clear();
    cluster.settle_where(|m| !m.is("Notification"));
    assert_eq!(on_disk(&cluster, 0), [(1, 1), (1, 2), (1, 3), (1, 4)]);
    // The follower's existing transactions are neither truncated nor rewritten.
    assert!(!cluster.slots[0].facts.iter().any(|fact| matches!(fact, Fact::Truncates { .. })));
    assert_eq!(cluster.committed(0), 4);
}

/// A follower that joins during Broadcast is sent the epoch and the history. Its ACK-LD adds it to the quorum Q.
/// Reference: steps ℓ.3.3 and ℓ.3.4
#[test]
fn a_follower_joins_an_established_leader() {
    let mut cluster = started(3);
    elect(&mut cluster, 2, &[1, 2]);
    cluster.settle_where(|m| !m.is("Notification"));
    cluster.request(n(2), command(1, 1));
    cluster.settle_where(|m| !m.is("Notification"));
    join(&mut cluster, 0, 2);
    cluster.pass_only("NEWLEADER", 2, 0);
    cluster.pass_only("ACK-LD", 0, 2);
    assert_eq!(sent_body(&cluster, "COMMIT-LD", 2, 0), Body::CommitLeader { zxid: zxid(1, 1) });
    cluster.pass_only("COMMIT-LD", 2, 0);
    assert_eq!(cluster.delivered(n(0)), [command(1, 1)]);
    // Node 0 now counts towards the quorum, so the leader can commit without node 1.
    cluster.crash(n(1));
    cluster.request(n(2), command(1, 2));
    cluster.settle();
    assert_eq!(cluster.committed(2), 2);
}

/// Z1: what is proposed between NEWLEADER and ACK-LD of a follower that joins is sent to it.
/// Reference: steps ℓ.3.1 and ℓ.3.4, which leave it open
#[test]
fn a_proposal_reaches_those_that_join() {
    let mut cluster = with_leader(3);
    time_out(&mut cluster, 0);
    join(&mut cluster, 0, 2);
    cluster.request(n(2), command(1, 1));
    assert_eq!(cluster.count_all("PROPOSE"), 2);
    cluster.settle_where(|m| !m.is("Notification"));
    assert_eq!(cluster.delivered(n(0)), [command(1, 1)]);
}

/// Z2: COMMIT-LD covers everything that the leader has committed, including commits since NEWLEADER.
/// Reference: step ℓ.3.4, which leaves it open
#[test]
fn commit_ld_says_what_is_committed_by_then() {
    let mut cluster = with_leader(3);
    time_out(&mut cluster, 0);
    join(&mut cluster, 0, 2);
    cluster.request(n(2), command(1, 1));
    cluster.pass_only("PROPOSE", 2, 1);
    cluster.pass_only("ACK", 1, 2);
    assert_eq!((cluster.committed(2), cluster.pass("COMMIT", 2, 0)), (1, 0), "COMMIT is not for those that join");
    cluster.pass_only("NEWLEADER", 2, 0);
    assert_eq!(sent_body(&cluster, "ACK-LD", 0, 2), Body::AckLeader { zxid: zxid(0, 0) });
    cluster.pass_only("ACK-LD", 0, 2);
    assert_eq!(sent_body(&cluster, "COMMIT-LD", 2, 0), Body::CommitLeader { zxid: zxid(1, 1) });
}
