//! Tests Zab's leader election. The paper (§IV) assumes an oracle; ours follows ZooKeeper's fast leader election.

use super::rig::*;
use consensus_protocols::protocols::zab::ZabTimer;
use test_support::harness::n;

fn leader_of(disks: &[consensus_protocols::protocols::zab::ZabStable]) -> u8 {
    let mut cluster = from_disks(disks);
    cluster.settle();
    (0..disks.len() as u8).find(|node| cluster.leads(*node)).expect("somebody leads")
}

/// The best vote wins: by currentEpoch, then by the last zxid, then by id.
/// Reference: §V, optimisations; ZooKeeper, totalOrderPredicate
#[test]
fn the_most_recent_history_leads() {
    assert_eq!(leader_of(&[disk(2, 2, &[]), disk(2, 1, &[(1, 9)]), disk(2, 1, &[(1, 9)])]), 0);
    assert_eq!(leader_of(&[disk(2, 1, &[(1, 1)]), disk(2, 1, &[(1, 1), (1, 2)]), disk(2, 1, &[(1, 1)])]), 1);
    assert_eq!(leader_of(&[disk(2, 1, &[(1, 1)]), disk(2, 1, &[(1, 1)]), disk(2, 1, &[(1, 1)])]), 2);
}

/// Two of five do not elect; with three, the election waits a while for a better vote.
/// Reference: §IV (the oracle); ZooKeeper, finalizeWait
#[test]
fn a_quorum_agrees_and_waits_for_a_better_vote() {
    let mut cluster = started(5);
    let among = |group: &'static [u8]| {
        move |m: &ZabEnvelope| m.is("Notification") && group.contains(&m.from.0) && group.contains(&m.to.0)
    };
    cluster.settle_where(among(&[0, 1]));
    cluster.fire(n(1), ZabTimer::Election);
    assert_eq!(cluster.role(1), "LOOKING");
    cluster.settle_where(among(&[0, 1, 2]));
    assert_eq!([0, 1, 2].map(|node| cluster.role(node)), ["LOOKING"; 3], "they wait");
    // A better vote comes in time.
    cluster.settle_where(among(&[0, 1, 2, 3]));
    for node in [3, 0, 1, 2] {
        cluster.fire(n(node), ZabTimer::Election);
    }
    assert_eq!([0, 1, 2, 3].map(|node| cluster.role(node)), ["FOLLOWING", "FOLLOWING", "FOLLOWING", "LEADING"]);
}

/// A unanimous vote ends the election at once, because no better vote can arrive.
/// Reference: §IV (the oracle)
#[test]
fn unanimity_ends_the_election_at_once() {
    let mut cluster = started(3);
    cluster.settle_where(|m| m.is("Notification"));
    assert_eq!([0, 1, 2].map(|node| cluster.role(node)), ["FOLLOWING", "FOLLOWING", "LEADING"]);
}

/// A node follows a candidate only after receiving its own vote in this round, because it may have crashed.
/// Reference: §IV (the oracle); ZooKeeper, checkLeader
#[test]
fn a_leader_must_be_willing() {
    let mut cluster = started(5);
    cluster.settle_where(|m| m.is("Notification") && m.goes(4, 0));
    cluster.crash(n(4));
    let among = |m: &ZabEnvelope| m.is("Notification") && m.from != n(4) && m.to != n(4);
    cluster.settle_where(among);
    assert_eq!(votes(&cluster, 4, 1).len(), 1, "node 1 has not heard it itself");
    cluster.fire(n(1), ZabTimer::Election);
    assert_eq!(cluster.role(1), "LOOKING");
}

/// Votes of an earlier round do not count, and their sender is informed of the current round.
/// Reference: §IV (the oracle); ZooKeeper, logical clock
#[test]
fn a_node_that_is_behind_catches_up_with_the_round() {
    let mut cluster = started(3);
    elect(&mut cluster, 2, &[1, 2]);
    time_out(&mut cluster, 2);
    cluster.lose_all();
    // Node 0 is in round 1, node 2 in round 2.
    cluster.fire(n(0), ZabTimer::Election);
    cluster.pass_only("Notification", 0, 2);
    cluster.pass_only("Notification", 2, 0);
    cluster.lose_where(|m| m.goes(0, 1));
    cluster.settle_where(|m| m.is("Notification") && (m.goes(0, 2) || m.goes(2, 0)));
    cluster.fire(n(2), ZabTimer::Election);
    assert_eq!(cluster.role(2), "LEADING");
}

/// A LOOKING node that hears from a leader itself follows it, whatever the round.
/// Reference: §IV (the oracle); deviation from ZooKeeper
#[test]
fn a_node_that_hears_a_leader_follows_it() {
    let mut cluster = with_leader(3);
    cluster.bounce(0);
    cluster.pass_only("Notification", 0, 2);
    cluster.pass_only("Notification", 2, 0);
    assert_eq!(cluster.role(0), "FOLLOWING");
}

/// A follower that hears its leader vote knows that it has given up.
/// Reference: §IV; with TCP the connection would be closed
#[test]
fn a_leader_that_votes_has_given_up() {
    let mut cluster = with_leader(3);
    time_out(&mut cluster, 2);
    cluster.pass_only("Notification", 2, 0);
    assert_eq!(cluster.role(0), "LOOKING");
}

/// A vote that the leader sent before answering its follower does not mean that it has stepped down.
/// Reference: §IV
#[test]
fn a_vote_before_the_leader_answers_ends_nothing() {
    let mut cluster = started(3);
    cluster.fire(n(2), ZabTimer::Election);
    cluster.settle_where(|m| m.is("Notification") && [1, 2].contains(&m.from.0) && [1, 2].contains(&m.to.0));
    cluster.fire(n(1), ZabTimer::Election);
    assert_eq!((cluster.role(1), cluster.role(2)), ("FOLLOWING", "LOOKING"));
    cluster.fire(n(2), ZabTimer::Election);
    cluster.settle_where(|m| m.is("Notification") && m.goes(2, 1));
    assert_eq!(cluster.role(1), "FOLLOWING");
}
