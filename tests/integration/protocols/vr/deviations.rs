//! Tests our deviations from *Viewstamped Replication Revisited*. See `docs/deviations.md`.

use super::rig::{
    backup_response, group, heartbeat_round, op, prepare, primary_response, serials, start_view_change, time_out,
    violations, write,
};
use consensus_protocols::protocol::{Protocol, Setup, Stable};
use consensus_protocols::protocols::vr::{Disk, Vr, VrMessage, VrTimer};
use test_support::harness::{Cluster, n};

/// The view-number is on the disk before DOVIEWCHANGE leaves.
/// Reference: §8.2, "write the new view number to disk before sending the DOVIEWCHANGE messages"
#[test]
fn the_view_number_is_on_the_disk_before_do_view_change() {
    let mut group = group(3);
    group.hold_disk(n(2));
    group.receive(n(2), n(1), start_view_change(1, 1));
    assert_eq!(group.count_all("DOVIEWCHANGE"), 0);
    assert_eq!(group.in_flight(|m| m.is("STARTVIEWCHANGE") && m.from == n(2)).len(), 2, "which promises nothing");
    assert!(group.write_one(n(2)));
    assert_eq!(group.slots[2].disk.view_number, 1);
    assert_eq!(group.count_all("DOVIEWCHANGE"), 1);
}

/// A replica never recovers in a view before the one on its disk.
#[test]
fn no_recovery_ends_in_a_view_that_was_left() {
    let mut group = group(3);
    group.receive(n(2), n(1), start_view_change(1, 1));
    group.lose_all();
    group.bounce(2);
    let x = group.slots[2].disk.nonce;
    let asked = group.take_from(2);
    assert_eq!(asked[0], (0, VrMessage::Recovery { i: n(2), x, v: 1 }));
    group.receive(n(2), n(0), primary_response(0, x, &[], 0, 0));
    group.receive(n(2), n(1), backup_response(0, x, 1));
    assert_eq!(group.role(2), "recovering");
}

/// A replica that receives a RECOVERY with a later view starts a view change to that view.
#[test]
fn a_recovery_brings_the_others_to_the_view_that_was_left() {
    let mut group = group(3);
    write(&mut group, 0, 1..=2);
    group.receive(n(2), n(1), start_view_change(1, 1));
    group.lose_all();
    group.bounce(2);
    group.settle();
    assert_eq!((group.role(1), group.epoch(1), group.epoch(0)), ("primary", 1, 1));
    group.fire_and_settle(2, VrTimer::Resend);
    assert_eq!((group.role(2), group.epoch(2), serials(&group, 2)), ("backup", 1, vec![1, 2]));
}

/// The schedule of V3, message by message: the published protocol loses what n0 has acknowledged, ours does not. n1's
/// STARTVIEWCHANGE, which is not recorded on its disk, does no harm.
#[test]
fn a_forgotten_start_view_change_loses_nothing() {
    for (variant, safe) in [("as-published", false), ("correct", true)] {
        let mut group: Cluster<Vr> = Cluster::new(3, variant, &[]);
        group.fire(n(1), VrTimer::ViewChange);
        group.lose_where(|m| m.goes(1, 0));
        let late = group.take_all();
        group.bounce(1);
        group.settle();
        assert_eq!((group.role(1), group.epoch(1)), ("backup", 0));
        group.network = late;
        group.settle_where(|m| m.goes(1, 2));
        let late: Vec<_> = group.take_all().into_iter().filter(|m| m.goes(2, 1)).collect();
        assert_eq!(late.len(), 2, "STARTVIEWCHANGE and DOVIEWCHANGE of n2");
        group.bounce(2);
        group.settle();
        if safe {
            group.fire_and_settle(2, VrTimer::Resend);
        }
        let primary = if safe { 1 } else { 0 };
        assert_eq!(group.role(primary), "primary");
        group.request(n(primary), op(1));
        group.settle_where(|m| !m.goes(0, 1));
        group.network.retain(|m| !m.goes(0, 1));
        assert_eq!(group.committed(primary), 1);
        group.network.extend(late);
        group.settle();
        assert_eq!(violations(&group).is_empty(), safe, "{variant}: {:?}", violations(&group));
    }
}

/// A replica that has heard of a later view keeps its log and its view until the new state is there.
#[test]
fn nothing_is_given_up_before_the_new_state_is_there() {
    let mut group = group(3);
    group.receive(n(2), n(0), prepare(0, 1, 1, 0));
    group.receive(n(2), n(1), VrMessage::Commit { v: 1, k: 0 });
    assert_eq!((group.epoch(2), serials(&group, 2)), (0, vec![1]));
    let asked = group.take_from(2).pop();
    assert_eq!(asked, Some((1, VrMessage::GetState { v: 1, n: 0, i: n(2) })), "it names the view that it asks for");

    let mut group: Cluster<Vr> = Cluster::new(3, "as-published", &[]);
    group.receive(n(2), n(0), prepare(0, 1, 1, 0));
    group.receive(n(2), n(1), VrMessage::Commit { v: 1, k: 0 });
    assert_eq!((group.epoch(2), serials(&group, 2)), (1, vec![]), "§5.2");
}

/// The primary sends PREPARE of its last request again, instead of COMMIT, to those that have not prepared it. A backup
/// that lacks earlier entries requests them.
///
/// Deviation 3. Nodes repeat unanswered messages. The primary repeats `PREPARE`, and a replica that needs the current
/// state asks another replica each time. In the source: Repetition is a minor detail (§4.1, §4.2). Reason: Messages may
/// be lost.
#[test]
fn an_unprepared_entry_is_sent_again() {
    let mut group = group(3);
    group.request(n(0), op(1));
    group.request(n(0), op(2));
    group.lose_all();
    group.fire(n(0), VrTimer::Commit);
    assert_eq!(group.count_all("COMMIT"), 2, "it has not waited yet");
    group.settle();
    group.fire(n(0), VrTimer::Commit);
    assert_eq!(group.count_all("PREPARE"), 2);
    group.settle();
    assert_eq!([0, 1, 2].map(|node| serials(&group, node)), [vec![1, 2], vec![1, 2], vec![1, 2]]);
    assert_eq!(group.committed(0), 2);
}

/// In a view change, a recovery and a state transfer, unanswered messages are retransmitted.
#[test]
fn a_message_that_is_not_answered_is_asked_again() {
    let mut group = group(3);
    write(&mut group, 0, 1..=1);
    group.crash(n(0));
    group.fire(n(2), VrTimer::ViewChange);
    group.lose_all();
    group.fire(n(2), VrTimer::Resend);
    group.deliver_where(|m| m.goes(2, 1));
    group.lose_all(); // n1's STARTVIEWCHANGE
    group.fire_and_settle(1, VrTimer::Resend);
    assert_eq!(group.role(1), "primary");
    group.restart(n(0));
    group.lose_all();
    group.fire_and_settle(0, VrTimer::Resend);
    assert_eq!(group.role(0), "backup");
}

/// GETSTATE is sent to the next replica when the one that was asked does not answer.
#[test]
fn the_next_replica_is_asked_for_the_state() {
    let mut group = group(5);
    group.receive(n(2), n(1), VrMessage::Commit { v: 1, k: 0 });
    let mut asked = vec![group.take_from(2)[0].0];
    for _ in 0..4 {
        group.fire(n(2), VrTimer::Resend);
        asked.push(group.take_from(2)[0].0);
    }
    assert_eq!(asked, [1, 3, 4, 0, 1]);
}

/// An isolated replica repeats STARTVIEWCHANGE for the same view, and does not keep increasing its view-number.
#[test]
fn a_replica_alone_counts_no_views() {
    let mut group = group(3);
    for _ in 0..10 {
        group.fire(n(2), VrTimer::ViewChange);
        group.fire(n(2), VrTimer::Resend);
        group.lose_all();
    }
    assert_eq!((group.role(2), group.epoch(2)), ("view-change", 1));
    time_out(&mut group, 1, &[0, 1]);
    assert_eq!(group.role(1), "primary");
}

/// A primary whose request does not commit for the longest view-change timeout, 2.4 s or 48 COMMIT intervals, starts a
/// view change. The answer of one backup of four is not enough, and an idle primary expects none.
#[test]
fn a_primary_that_commits_nothing_starts_a_view_change() {
    let mut group = group(5);
    let intervals = |group: &mut super::rig::Group, count| {
        for _ in 0..count {
            group.fire(n(0), VrTimer::Commit);
            group.settle_among(&[0, 1]);
            group.lose_all();
        }
    };
    intervals(&mut group, 100);
    write(&mut group, 0, 1..=1);
    intervals(&mut group, 100);
    group.request(n(0), op(2));
    intervals(&mut group, 49);
    assert_eq!((group.role(0), group.committed(0)), ("primary", 1));
    intervals(&mut group, 1);
    assert_eq!((group.role(0), group.epoch(0)), ("view-change", 1));
}

/// The timeout grows with each failed view change, up to four times its initial value.
#[test]
fn waits_grow_while_view_changes_fail() {
    let mut group = group(5);
    let mut waits = Vec::new();
    for _ in 0..6 {
        waits.push(group.slots[4].timers[&VrTimer::ViewChange]);
        let next = group.epoch(4) as u32 + 1;
        group.fire(n(4), VrTimer::ViewChange);
        group.lose_all();
        group.receive(n(4), n(2), start_view_change(next, 2));
        group.receive(n(4), n(3), start_view_change(next, 3));
        group.lose_all();
    }
    let (low, high) = (300_000, 600_000);
    let expected = [1, 1, 2, 3, 4, 4].map(|factor| (low * factor, high * factor));
    assert_eq!(waits, expected);
}

/// A STARTVIEWCHANGE for an old view is answered with the current view, so that its sender can ask for the state.
///
/// Deviation 5. A replica answers a `STARTVIEWCHANGE` for an old view with a `COMMIT` of the present view. In the
/// source: It ignores messages for old views (§4.1). Reason: The sender may not hear the primary and would wait
/// forever.
#[test]
fn a_stale_start_view_change_is_answered_with_the_current_view() {
    let mut group = group(3);
    group.fire(n(2), VrTimer::ViewChange);
    group.lose_all();
    time_out(&mut group, 1, &[0, 1]);
    time_out(&mut group, 0, &[0, 1]);
    group.lose_all();
    while group.role(0) != "primary" {
        time_out(&mut group, 1, &[0, 1]);
        group.lose_all();
    }
    assert_eq!((group.role(2), group.epoch(2)), ("view-change", 1));
    group.fire(n(2), VrTimer::Resend);
    group.settle_where(|m| !m.goes(0, 2));
    assert_eq!((group.role(2), group.epoch(2)), ("backup", group.epoch(0)), "n1 alone has told it");
}

/// A replica in a view change that learns that the view has started asks for its state: STARTVIEW may be lost.
#[test]
fn a_lost_start_view_does_no_harm() {
    let mut group = group(3);
    write(&mut group, 0, 1..=1);
    group.fire(n(2), VrTimer::ViewChange);
    group.settle_where(|m| !m.is("STARTVIEW"));
    group.lose_all();
    assert_eq!([0, 1, 2].map(|node| group.role(node)), ["view-change", "primary", "view-change"]);
    heartbeat_round(&mut group, 1);
    assert_eq!([0, 1, 2].map(|node| group.role(node)), ["backup", "primary", "backup"]);
}

/// A group of four needs a quorum of three, because two sets of f + 1 = 2 replicas need not intersect.
#[test]
fn in_an_even_group_a_quorum_is_a_majority() {
    let setup = |nodes| Setup { nodes, variant: "correct", given: &[], declared: Vr::INFO.settings, delta: None };
    let quorums = [1, 2, 3, 4, 5, 6, 7].map(|nodes| Vr::configure(&setup(nodes)).unwrap().quorum());
    assert_eq!(quorums, [1, 2, 2, 3, 3, 4, 4]);
    let mut group = group(4);
    group.request(n(0), op(1));
    group.settle_among(&[0, 1]);
    assert_eq!(group.committed(0), 0);
}

/// A replica whose disk is lost recovers, too, using its clock as the nonce. It forgets its view-number, a risk that
/// the published protocol shares.
#[test]
fn a_lost_disk_means_recovery() {
    let mut group = group(3);
    write(&mut group, 0, 1..=2);
    group.crash(n(2));
    group.slots[2].disk = Disk::lost();
    group.restart(n(2));
    assert_eq!(group.role(2), "recovering");
    group.settle();
    assert_eq!((group.role(2), serials(&group, 2)), ("backup", vec![1, 2]));
}
