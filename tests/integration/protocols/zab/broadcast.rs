//! Tests phase 3 of Zab, Broadcast. The paper numbers the leader's steps ℓ.3.x, and the follower's f.3.x.

use super::rig::*;
use consensus_protocols::protocols::zab::{Body, ZabTimer};
use test_support::harness::{command, n};

/// Proposals go to all followers in increasing order of zxid, each of the leader's epoch; the counter starts at 1.
/// Reference: step ℓ.3.1
#[test]
fn zxids_ascend_and_are_of_the_leaders_epoch() {
    let mut cluster = with_leader(3);
    for serial in 1..=3 {
        cluster.request(n(2), command(1, serial));
    }
    cluster.settle();
    assert_eq!(on_disk(&cluster, 0), [(1, 1), (1, 2), (1, 3)]);
    time_out(&mut cluster, 2);
    time_out(&mut cluster, 0);
    time_out(&mut cluster, 1);
    cluster.settle();
    cluster.request(n(2), command(1, 4));
    cluster.settle();
    assert_eq!([0, 1, 2].map(|node| on_disk(&cluster, node)), [(); 3].map(|()| vec![(1, 1), (1, 2), (1, 3), (2, 1)]));
}

/// A leader proposes only transactions that are on its own disk.
/// Reference: step ℓ.3.1 (deviation)
///
/// Deviation 10. A leader writes a transaction to its disk before it proposes it. In the source: The order is not
/// specified. Reason: The leader counts as one of the nodes that have the transaction.
#[test]
fn the_leader_writes_before_it_proposes() {
    let mut cluster = with_leader(3);
    cluster.hold_disk(n(2));
    cluster.request(n(2), command(1, 1));
    assert_eq!(cluster.count_all("PROPOSE"), 0);
    cluster.write_one(n(2));
    assert_eq!((cluster.count_all("PROPOSE"), on_disk(&cluster, 2)), (2, vec![(1, 1)]));
}

/// A follower appends proposals in the order in which they come, and acknowledges what is on its disk.
/// Reference: step f.3.2
#[test]
fn a_proposal_is_written_before_it_is_acknowledged() {
    let mut cluster = with_leader(3);
    cluster.request(n(2), command(1, 1));
    cluster.request(n(2), command(1, 2));
    cluster.hold_disk(n(0));
    assert_eq!(cluster.pass("PROPOSE", 2, 0), 2);
    assert_eq!((on_disk(&cluster, 0), cluster.count_all("ACK")), (vec![], 0));
    cluster.write_one(n(0));
    assert_eq!(sent_body(&cluster, "ACK", 0, 2), Body::Ack { zxid: zxid(1, 1) });
    cluster.write_one(n(0));
    assert_eq!((on_disk(&cluster, 0), cluster.count_all("ACK")), (vec![(1, 1), (1, 2)], 2));
}

/// A transaction is committed when a quorum has acknowledged it, and COMMIT goes to all followers.
/// Reference: step ℓ.3.2
#[test]
fn a_quorum_commits() {
    let mut cluster = with_leader(5);
    cluster.request(n(4), command(1, 1));
    cluster.deliver_where(|m| m.is("PROPOSE"));
    cluster.pass_only("ACK", 0, 4);
    assert_eq!((cluster.committed(4), cluster.count_all("COMMIT")), (0, 0), "two of five");
    cluster.pass_only("ACK", 1, 4);
    assert_eq!((cluster.committed(4), cluster.count_all("COMMIT")), (1, 4));
    assert_eq!(sent_body(&cluster, "COMMIT", 4, 3), Body::Commit { zxid: zxid(1, 1) });
    cluster.pass_only("ACK", 2, 4);
    assert_eq!(cluster.count_all("COMMIT"), 4, "once");
}

/// Each transaction has a COMMIT of its own, in order, also when a quorum acknowledges several at once.
/// Reference: step ℓ.3.2
#[test]
fn every_transaction_has_its_commit() {
    let mut cluster = with_leader(3);
    for serial in 1..=3 {
        cluster.request(n(2), command(1, serial));
    }
    assert_eq!(cluster.pass("PROPOSE", 2, 0), 3);
    assert_eq!(cluster.pass("ACK", 0, 2), 3);
    assert_eq!((cluster.committed(2), cluster.count_all("COMMIT")), (3, 6));
}

/// A follower delivers a transaction on its COMMIT, when all before it are delivered.
/// Reference: step f.3.3
#[test]
fn commits_are_delivered_in_order() {
    let mut cluster = with_leader(3);
    cluster.request(n(2), command(1, 1));
    cluster.request(n(2), command(1, 2));
    cluster.settle_where(|m| !m.is("COMMIT"));
    assert!(cluster.delivered(n(0)).is_empty());
    let commits = cluster.in_flight(|m| m.is("COMMIT") && m.goes(2, 0));
    cluster.deliver(commits[0]);
    assert_eq!(cluster.delivered(n(0)), [command(1, 1)]);
    cluster.deliver(commits[1]);
    assert_eq!(cluster.delivered(n(0)), [command(1, 1), command(1, 2)]);
}

/// A cluster of one commits by itself.
/// Reference: §IV
#[test]
fn one_node_is_its_own_quorum() {
    let mut cluster = started(1);
    assert!(cluster.leads(0));
    cluster.request(n(0), command(1, 1));
    assert_eq!(cluster.delivered(n(0)), [command(1, 1)]);
}

/// Any other node redirects the client to the leader, if it knows one.
/// Reference: §I, primary-backup
#[test]
fn a_client_is_sent_to_the_leader() {
    let mut cluster = with_leader(3);
    cluster.request(n(0), command(1, 1));
    assert_eq!(cluster.slots[0].redirects, [(command(1, 1), Some(n(2)))]);
    time_out(&mut cluster, 0);
    cluster.request(n(0), command(1, 1));
    assert_eq!(cluster.slots[0].redirects[1], (command(1, 1), None));
    assert!(on_disk(&cluster, 2).is_empty());
}

/// A restarted node delivers nothing before its leader tells it what is committed, and then everything again.
/// Reference: §IV, steps f.2.1 and f.2.2
#[test]
fn a_restarted_node_delivers_anew() {
    let mut cluster = with_leader(3);
    cluster.request(n(2), command(1, 1));
    cluster.settle();
    cluster.bounce(0);
    assert!(cluster.delivered(n(0)).is_empty());
    cluster.settle();
    assert_eq!(cluster.delivered(n(0)), [command(1, 1)]);
    cluster.fire_and_settle(2, ZabTimer::Tick);
    assert_eq!(cluster.role(0), "FOLLOWING");
}
