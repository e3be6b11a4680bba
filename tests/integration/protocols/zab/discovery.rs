//! Tests phase 1 of Zab, Discovery. As in the paper, f.p is the last epoch that a follower has promised, and f.a is the
//! epoch of the last NEWLEADER that it has accepted.

use super::rig::*;
use consensus_protocols::protocols::zab::{Body, Sync, ZabTimer};
use test_support::harness::n;

/// A follower sends the prospective leader its last promise: CEPOCH(f.p).
/// Reference: step f.1.1
#[test]
fn a_follower_sends_its_last_promise() {
    let mut cluster = from_disks(&[disk(3, 2, &[]), disk(5, 2, &[]), disk(4, 2, &[])]);
    elect(&mut cluster, 2, &[0, 1, 2]);
    assert_eq!(sent_body(&cluster, "CEPOCH", 0, 2), Body::Cepoch { epoch: 3 });
    assert_eq!(sent_body(&cluster, "CEPOCH", 1, 2), Body::Cepoch { epoch: 5 });
}

/// A new epoch is proposed when a quorum of followers has sent CEPOCH, the leader itself among them, and not before; it
/// is later than any that was received.
/// Reference: step ℓ.1.1
#[test]
fn a_quorum_of_cepoch_and_an_epoch_later_than_all_of_them() {
    let disks = [disk(3, 0, &[]), disk(9, 0, &[]), disk(4, 0, &[]), disk(0, 0, &[]), disk(7, 0, &[])];
    let mut cluster = from_disks(&disks);
    elect(&mut cluster, 4, &[0, 1, 2, 3, 4]);
    cluster.pass_only("CEPOCH", 0, 4);
    assert_eq!(cluster.count_all("NEWEPOCH"), 0, "two of five");
    cluster.pass_only("CEPOCH", 2, 4);
    assert_eq!(cluster.count_all("NEWEPOCH"), 2, "to those in Q");
    assert_eq!(sent_body(&cluster, "NEWEPOCH", 4, 2), Body::NewEpoch { epoch: 8 });
    // A follower that joins later is offered the same epoch.
    cluster.pass_only("CEPOCH", 3, 4);
    assert_eq!(sent_body(&cluster, "NEWEPOCH", 4, 3), Body::NewEpoch { epoch: 8 });
}

/// The leader is one of its followers: its own promise is on its disk before it proposes.
/// Reference: steps ℓ.1.1 and f.1.2
#[test]
fn the_leader_promises_its_own_epoch_first() {
    let mut cluster = started(3);
    elect(&mut cluster, 2, &[1, 2]);
    cluster.hold_disk(n(2));
    cluster.pass_only("CEPOCH", 1, 2);
    assert_eq!((epochs(&cluster, 2), cluster.count_all("NEWEPOCH")), ((0, 0), 0));
    cluster.write_one(n(2));
    assert_eq!((epochs(&cluster, 2), cluster.count_all("NEWEPOCH")), ((1, 0), 1));
}

/// If f.p < e', the follower persists f.p ← e', and then acknowledges with f.a and its history.
/// Reference: step f.1.2
#[test]
fn a_promise_is_on_the_disk_before_it_is_given() {
    let mut cluster = from_disks(&[disk(2, 1, &[(1, 1), (1, 2)]), disk(2, 2, &[(1, 1)]), disk(2, 2, &[(2, 1)])]);
    elect(&mut cluster, 2, &[0, 1, 2]);
    cluster.pass_only("CEPOCH", 0, 2);
    cluster.hold_disk(n(0));
    cluster.pass_only("NEWEPOCH", 2, 0);
    assert_eq!(cluster.count_all("ACK-E"), 0);
    cluster.write_one(n(0));
    assert_eq!(epochs(&cluster, 0), (3, 1));
    let history = [txn(1, 1), txn(1, 2)].into();
    assert_eq!(sent_body(&cluster, "ACK-E", 0, 2), Body::AckEpoch { current_epoch: 1, history, promise: true });
}

/// An epoch below f.p is not acknowledged: the follower starts a new iteration.
/// Reference: step f.1.2
#[test]
fn an_epoch_below_the_promise_is_rejected() {
    let mut cluster = from_disks(&[disk(0, 0, &[]), disk(4, 0, &[]), disk(0, 0, &[])]);
    elect(&mut cluster, 2, &[1, 2]);
    cluster.pass_only("CEPOCH", 1, 2);
    let proposal = tamper(&mut cluster, "NEWEPOCH", |body| *body = Body::NewEpoch { epoch: 3 });
    cluster.receive(n(1), n(2), proposal);
    assert_eq!((cluster.role(1), epochs(&cluster, 1), cluster.count_all("ACK-E")), ("LOOKING", (4, 0), 0));
}

/// A prospective leader that hears of a later promise than its epoch begins again, and chooses a later one.
/// Reference: deviation from step ℓ.3.3
#[test]
fn a_later_promise_makes_a_prospective_leader_begin_anew() {
    let mut cluster = started(3);
    elect(&mut cluster, 2, &[1, 2]);
    cluster.pass_only("CEPOCH", 1, 2);
    cluster.crash(n(1));
    cluster.lose_all();
    cluster.restart_with(n(1), disk(6, 0, &[]));
    find(&mut cluster, 1, 2);
    cluster.pass_only("CEPOCH", 1, 2);
    assert_eq!(cluster.role(2), "LOOKING");
    time_out(&mut cluster, 1);
    elect(&mut cluster, 2, &[1, 2]);
    cluster.pass_only("CEPOCH", 1, 2);
    assert_eq!(sent_body(&cluster, "NEWEPOCH", 2, 1), Body::NewEpoch { epoch: 7 });
}

/// An established leader also starts over, so that a node with a later promise is not excluded forever.
/// Reference: deviation from step ℓ.3.3
///
/// Deviation 8. If a follower has already promised a later epoch, the leader starts again with an epoch above it. In
/// the source: The leader sends its current epoch (ℓ.3.3), which this follower cannot accept. Reason: The follower
/// would otherwise never join.
#[test]
fn a_later_promise_makes_the_leader_begin_anew() {
    let mut cluster = with_leader(3);
    cluster.start_from(0, disk(6, 1, &[]));
    find(&mut cluster, 0, 2);
    cluster.pass_only("CEPOCH", 0, 2);
    assert_eq!(cluster.role(2), "LOOKING");
    time_out(&mut cluster, 0);
    cluster.settle();
    assert!(cluster.leads(2));
    assert_eq!([0, 1, 2].map(|node| epochs(&cluster, node)), [(7, 7); 3]);
}

/// One epoch is promised to one leader: another one gets the history, and no promise.
/// Reference: step f.1.2
#[test]
fn an_epoch_is_promised_once() {
    let mut cluster = started(3);
    elect(&mut cluster, 1, &[0, 1]);
    cluster.pass_only("CEPOCH", 0, 1);
    cluster.lose_all();
    time_out(&mut cluster, 0);
    cluster.lose_all();
    cluster.fire(n(0), ZabTimer::Election);
    cluster.fire(n(2), ZabTimer::Election);
    elect(&mut cluster, 2, &[0, 2]);
    cluster.pass_only("CEPOCH", 0, 2);
    cluster.pass_only("NEWEPOCH", 2, 0);
    assert!(matches!(sent_body(&cluster, "ACK-E", 0, 2), Body::AckEpoch { promise: true, .. }));
    // Back to node 1, which has chosen epoch 1, too.
    time_out(&mut cluster, 0);
    find(&mut cluster, 0, 1);
    cluster.pass_only("CEPOCH", 0, 1);
    assert_eq!(sent_body(&cluster, "NEWEPOCH", 1, 0), Body::NewEpoch { epoch: 1 });
    cluster.pass_only("NEWEPOCH", 1, 0);
    assert!(matches!(sent_body(&cluster, "ACK-E", 0, 1), Body::AckEpoch { promise: false, .. }));
    cluster.settle_where(|m| !m.is("Notification"));
    assert!(!cluster.leads(1) && !cluster.leads(2), "node 2's channel is gone, and node 1 has one promise, its own");
}

/// A follower that promised this very epoch to this leader, and lost its channel, promises it again.
/// Reference: step f.1.2 (deviation)
#[test]
fn a_promise_to_the_same_leader_is_given_again() {
    let mut cluster = started(3);
    elect(&mut cluster, 2, &[1, 2]);
    cluster.pass_only("CEPOCH", 1, 2);
    cluster.pass_only("NEWEPOCH", 2, 1);
    cluster.lose_all();
    time_out(&mut cluster, 1);
    join(&mut cluster, 1, 2);
    cluster.settle_where(|m| !m.is("Notification"));
    assert!(cluster.leads(2));
}

/// The initial history is chosen when each follower in a quorum has sent ACK-E, and not before.
/// Reference: step ℓ.1.2
#[test]
fn no_history_without_a_quorum_of_promises() {
    let mut cluster = started(5);
    elect(&mut cluster, 4, &[0, 1, 2, 3, 4]);
    cluster.deliver_where(|m| m.is("CEPOCH"));
    cluster.deliver_where(|m| m.is("NEWEPOCH"));
    cluster.pass_only("ACK-E", 0, 4);
    assert_eq!((cluster.count_all("NEWLEADER"), epochs(&cluster, 4)), (0, (1, 0)));
    cluster.pass_only("ACK-E", 1, 4);
    assert_eq!((cluster.count_all("NEWLEADER"), epochs(&cluster, 4)), (2, (1, 1)));
}

/// The history with the highest f.a is chosen, whatever its zxids.
/// Reference: step ℓ.1.2, "f'.a < f.a"
#[test]
fn the_history_of_the_latest_epoch_is_chosen() {
    let old = disk(1, 1, &[(1, 1), (1, 2), (1, 3)]);
    let mut cluster = from_disks(&[disk(2, 2, &[(1, 1)]), disk(0, 0, &[]), old]);
    // Elect node 2 without node 0. Nodes 1 and 2 know nothing of epoch 2.
    elect(&mut cluster, 2, &[1, 2]);
    time_out(&mut cluster, 1);
    find(&mut cluster, 0, 2);
    cluster.pass_only("CEPOCH", 0, 2);
    cluster.pass_only("NEWEPOCH", 2, 0);
    cluster.pass_only("ACK-E", 0, 2);
    assert_eq!((epochs(&cluster, 2), on_disk(&cluster, 2)), ((3, 3), vec![(1, 1)]));
}

/// Among the histories with the highest f.a, the leader adopts the one with the highest zxid.
/// Reference: step ℓ.1.2, "(f'.a = f.a) ∧ (f'.zxid ≼ f.zxid)"
#[test]
fn the_longest_history_of_that_epoch_is_chosen() {
    let mut cluster = from_disks(&[disk(2, 2, &[(1, 1), (2, 1)]), disk(0, 0, &[]), disk(2, 2, &[(1, 1)])]);
    elect(&mut cluster, 2, &[1, 2]);
    time_out(&mut cluster, 1);
    join(&mut cluster, 0, 2);
    assert_eq!((epochs(&cluster, 2), on_disk(&cluster, 2)), ((3, 3), vec![(1, 1), (2, 1)]));
    let sync = Body::NewLeader { epoch: 3, sync: Sync::Diff, after: 2, txns: [].into() };
    assert_eq!(sent_body(&cluster, "NEWLEADER", 2, 0), sync);
}
