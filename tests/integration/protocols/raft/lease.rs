//! Tests Raft's lease-based reads (Ongaro's thesis, §6.4 and §6.4.1).

use super::rig::{RaftCluster, elect, heartbeat_round};
use consensus_protocols::protocol::{Protocol, SettingValue, Setup};
use consensus_protocols::protocols::raft::{Raft, RaftMessage, RaftTimer};
use test_support::harness::{command, n};

/// A minimum election timeout of 100 ms and a clock drift of at most 10 % give a lease of 81.818 ms.
const LEASES: &[(&str, SettingValue)] = &[
    ("lease_reads", SettingValue::Flag(true)),
    ("pre_vote", SettingValue::Flag(false)),
    ("clock_drift_ppm", SettingValue::Integer(100_000)),
    ("election_timeout_ms", SettingValue::Range(100, 200)),
];

const LEASE_US: u64 = 81_818;

/// Starts three nodes, of which n0 leads, has committed its no-op, and has a lease from time 1,000,000 on.
fn leased() -> RaftCluster {
    let mut cluster = RaftCluster::with(3, LEASES);
    // Under leases a node that has just started does not vote before its own timer has fired.
    for node in 0..3 {
        cluster.fire(n(node), RaftTimer::Election);
        cluster.lose_all();
    }
    elect(&mut cluster, 0);
    cluster.now = 1_000_000;
    heartbeat_round(&mut cluster, 0);
    assert_eq!(cluster.committed(0), 1);
    cluster
}

/// "The leader … would extend its lease to start + election timeout / clock drift bound … During the lease period, the
/// leader would service read-only queries without communication."
/// Reference: thesis §6.4.1
#[test]
fn a_read_under_the_lease_is_answered_at_once() {
    let mut cluster = leased();
    cluster.now += LEASE_US - 1;
    cluster.query(n(0), command(1, 1));
    assert_eq!(cluster.slots[0].answers, [command(1, 1)]);
    assert!(cluster.network.is_empty(), "nobody is asked");
    assert_eq!(cluster.log(0).len(), 1, "and it has no place in the log");
}

/// Reference: thesis §6.4.1
#[test]
fn when_the_lease_is_over_a_read_is_ordered() {
    let mut cluster = leased();
    cluster.now += LEASE_US;
    cluster.query(n(0), command(1, 1));
    assert_eq!(cluster.slots[0].answers, []);
    assert_eq!(cluster.log(0).len(), 2);
}

/// "start" is when the round began, not when its answers came.
/// Reference: thesis §6.4.1
#[test]
fn the_lease_counts_from_the_beginning_of_the_round() {
    let mut cluster = leased();
    cluster.now = 2_000_000;
    cluster.fire(n(0), RaftTimer::Heartbeat);
    cluster.now += 50_000;
    cluster.settle();
    cluster.now = 2_000_000 + LEASE_US;
    cluster.query(n(0), command(1, 1));
    assert_eq!(cluster.slots[0].answers, []);
}

/// A delayed or duplicate response to an old heartbeat does not extend the lease.
///
/// Deviation 10. Leases use numbered heartbeats of their own. In the source: They use the "normal heartbeat mechanism"
/// (thesis §6.4.1). Reason: Messages may arrive in a different order, so a response must say which heartbeat it
/// answers.
#[test]
fn late_answers_count_for_their_own_round() {
    let mut cluster = leased();
    cluster.now = 2_000_000;
    cluster.fire(n(0), RaftTimer::Heartbeat);
    cluster.lose_all();
    let response = RaftMessage::HeartbeatResponse { term: cluster.epoch(0) as u32, round: 1 };
    cluster.receive(n(0), n(1), response);
    cluster.query(n(0), command(1, 1));
    assert_eq!(cluster.slots[0].answers, []);
}

/// "The leader must have the latest information on which entries are committed … it has to wait for an entry of its own
/// term."
/// Reference: thesis §6.4, step 1
#[test]
fn a_new_leader_that_has_committed_nothing_orders_the_read() {
    let mut cluster = RaftCluster::with(3, LEASES);
    for node in 0..3 {
        cluster.fire(n(node), RaftTimer::Election);
        cluster.lose_all();
    }
    cluster.fire(n(0), RaftTimer::Election);
    cluster.deliver_where(|m| m.is("RequestVote"));
    cluster.deliver_where(|m| m.is("RequestVoteResponse"));
    assert!(cluster.leads(0));
    cluster.deliver_where(|m| m.is("Heartbeat"));
    cluster.deliver_where(|m| m.is("HeartbeatResponse"));
    cluster.query(n(0), command(1, 1));
    assert_eq!(cluster.slots[0].answers, [], "it has a lease and knows nothing");
    assert_eq!(cluster.log(0).len(), 2);
}

/// Leases rely on this rule: a node that acknowledged a heartbeat does not vote before its timeout, even in a later
/// term.
/// Reference: thesis §6.4.1 and §4.2.3
#[test]
fn a_node_that_acknowledged_a_heartbeat_does_not_vote_before_its_timer_fires() {
    let mut cluster = leased();
    let later = RaftMessage::RequestVote { term: 9, candidate_id: n(2), last_log_index: 7, last_log_term: 8 };
    cluster.receive(n(1), n(2), later.clone());
    assert!(cluster.epoch(1) < 9);
    // The node learns of term 8 from a delayed response.
    cluster.receive(n(1), n(2), RaftMessage::RequestVoteResponse { term: 8, vote_granted: false });
    assert_eq!(cluster.epoch(1), 8);
    cluster.receive(n(1), n(2), later.clone());
    assert_eq!(cluster.epoch(1), 8, "and still keeps its word");
    cluster.fire(n(1), RaftTimer::Election);
    cluster.receive(n(1), n(2), later);
    assert_eq!(cluster.epoch(1), 9, "its timer has fired: it is free");
}

/// A node that crashed may have acknowledged a heartbeat just before.
#[test]
fn a_restarted_node_does_not_vote_before_its_timer_fires() {
    let mut cluster = leased();
    cluster.bounce(1);
    let request = RaftMessage::RequestVote { term: 9, candidate_id: n(2), last_log_index: 7, last_log_term: 8 };
    cluster.receive(n(1), n(2), request.clone());
    assert!(cluster.epoch(1) < 9);
    cluster.fire(n(1), RaftTimer::Election);
    cluster.receive(n(1), n(2), request);
    assert_eq!(cluster.epoch(1), 9);
}

/// Without a lease a read is a command like any other; a follower redirects it to the leader.
#[test]
fn without_leases_a_read_is_ordered() {
    let mut cluster = super::rig::with_leader(3);
    cluster.query(n(0), command(1, 1));
    assert_eq!(cluster.log(0).len(), 1);
    cluster.query(n(1), command(1, 2));
    assert_eq!(cluster.slots[1].redirects.len(), 1);
}

/// Reference: thesis §6.4.1 depends on §4.2.3
#[test]
fn leases_need_the_quorum_check() {
    let given = [("lease_reads", SettingValue::Flag(true)), ("check_quorum", SettingValue::Flag(false))];
    let setup = Setup { nodes: 3, variant: "correct", given: &given, declared: Raft::INFO.settings, delta: None };
    assert!(Raft::configure(&setup).unwrap_err().contains("check_quorum"));
}
