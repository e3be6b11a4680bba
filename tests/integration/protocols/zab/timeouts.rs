//! Tests the timeouts that return a Zab node to LOOKING, when a follower loses its leader or a leader its quorum.

use super::rig::*;
use consensus_protocols::protocol::Fact;
use consensus_protocols::protocols::zab::ZabTimer;
use test_support::harness::{command, n};

/// A follower that hears nothing from its leader starts a new iteration; every message from the leader resets the
/// timer.
/// Reference: §V, heartbeats
///
/// Deviation 11. There are three timeouts: for a follower that hears nothing from its leader, for a leader without a
/// quorum, and for a leader that does not finish phases 1 and 2. In the source: There are heartbeats and a timeout
/// (§V). Reason: A simulation needs exact rules.
#[test]
fn a_follower_without_a_leader_looks_for_one() {
    let mut cluster = with_leader(3);
    let before = cluster.slots[0].set[&ZabTimer::Timeout];
    cluster.fire(n(2), ZabTimer::Tick);
    cluster.pass_only("PING", 2, 0);
    assert_eq!(cluster.slots[0].set[&ZabTimer::Timeout], before + 1);
    cluster.fire(n(0), ZabTimer::Timeout);
    assert_eq!(cluster.role(0), "LOOKING");
}

/// A leader that has not heard from a quorum since its last check steps down.
/// Reference: §V, heartbeats
#[test]
fn a_leader_without_a_quorum_gives_up() {
    let mut cluster = with_leader(3);
    cluster.fire(n(2), ZabTimer::Timeout);
    assert!(cluster.leads(2), "it has heard both since it leads");
    cluster.fire_and_settle(2, ZabTimer::Tick);
    cluster.fire(n(2), ZabTimer::Timeout);
    assert!(cluster.leads(2), "PONG is enough");
    cluster.fire(n(2), ZabTimer::Timeout);
    assert_eq!(cluster.role(2), "LOOKING");
    assert!(cluster.slots[2].facts.contains(&Fact::StepsDown));
}

/// In a cluster of three, the leader and one follower are a quorum.
/// Reference: §V, heartbeats
#[test]
fn a_leader_with_a_quorum_goes_on() {
    let mut cluster = with_leader(3);
    cluster.crash(n(0));
    for _ in 0..3 {
        cluster.fire_and_settle(2, ZabTimer::Tick);
        cluster.fire(n(2), ZabTimer::Timeout);
        assert!(cluster.leads(2));
    }
}

/// A prospective leader that does not get through Discovery and Synchronization gives up.
/// Reference: §V, heartbeats; ZooKeeper, initLimit
#[test]
fn a_leader_that_is_not_established_gives_up() {
    let mut cluster = started(3);
    elect(&mut cluster, 2, &[1, 2]);
    cluster.pass_only("CEPOCH", 1, 2);
    cluster.pass_only("NEWEPOCH", 2, 1);
    cluster.pass_only("ACK-E", 1, 2);
    cluster.fire(n(2), ZabTimer::Timeout);
    assert_eq!((cluster.role(2), epochs(&cluster, 2)), ("LOOKING", (1, 1)));
    assert!(!cluster.slots[2].facts.iter().any(|fact| matches!(fact, Fact::Leads { .. } | Fact::StepsDown)));
}

/// An old primary behind a partition commits nothing, and its uncommitted transactions are truncated when it rejoins.
/// Reference: §III, primary order; §IV
#[test]
fn an_old_primary_commits_nothing() {
    let mut cluster = with_leader(3);
    cluster.request(n(2), command(1, 1));
    cluster.lose_all();
    time_out(&mut cluster, 0);
    time_out(&mut cluster, 1);
    elect(&mut cluster, 1, &[0, 1]);
    cluster.settle_among(&[0, 1]);
    assert!(cluster.leads(1) && cluster.leads(2), "two believe that they lead, of two epochs");
    cluster.request(n(1), command(2, 1));
    cluster.settle_among(&[0, 1]);
    cluster.request(n(2), command(1, 2));
    cluster.lose_all();
    assert_eq!((cluster.committed(1), cluster.committed(2)), (1, 0));
    time_out(&mut cluster, 2);
    cluster.settle();
    assert_eq!(on_disk(&cluster, 2), [(2, 1)]);
    assert_eq!(cluster.disorder, None);
}
