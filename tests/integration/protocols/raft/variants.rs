//! Tests the broken variants of Raft, each of which omits one rule. Each violates its declared property on a scripted
//! schedule that the correct protocol survives.

use super::figures::figure_8_to_d;
use super::rig::{RaftCluster, broken, start_from, violations};
use consensus_protocols::protocol::Protocol;
use consensus_protocols::protocols::raft::{Raft, RaftTimer};
use test_support::harness::{command, n};

/// A schedule that a variant does not survive.
type Schedule = fn(&str) -> RaftCluster;

/// Pairs each variant's id with the schedule that breaks it.
const SCHEDULES: &[(&str, Schedule)] = &[
    ("commit-older-term", figure_8_to_d),
    ("volatile-term-and-vote", two_votes_in_a_term),
    ("truncate-unconditionally", a_late_copy),
    ("commit-to-log-length", a_tail_that_the_leader_never_had),
    ("vote-ignores-log", a_vote_for_an_empty_log),
    ("acknowledge-before-fsync", a_crash_between_answer_and_write),
];

/// Variants that need clocks, membership changes or a long schedule. Only their scenarios test them, in
/// `tests/integration/engine/library/broken.rs`.
pub(super) const BY_SCENARIO: &[&str] =
    &["count-old-answers", "entries-before-term", "change-before-commit", "lease-ignores-drift", "no-pre-vote"];

/// Node 2 votes for node 0, restarts, and is asked by node 1 in the same term.
fn two_votes_in_a_term(variant: &str) -> RaftCluster {
    let mut cluster = broken(3, variant);
    cluster.fire(n(0), RaftTimer::Election);
    cluster.fire(n(1), RaftTimer::Election);
    cluster.deliver_where(|m| m.goes(0, 2));
    cluster.deliver_where(|m| m.goes(2, 0));
    cluster.bounce(2);
    cluster.pass("RequestVote", 1, 2);
    cluster.deliver_where(|m| m.goes(2, 1));
    cluster
}

/// A copy of the first AppendEntries reaches node 1 after it has acknowledged the second.
fn a_late_copy(variant: &str) -> RaftCluster {
    let mut cluster = broken(3, variant);
    cluster.fire_and_settle(0, RaftTimer::Election);
    cluster.request(n(0), command(1, 1));
    cluster.request(n(0), command(1, 2));
    let first = cluster.in_flight(|m| m.goes(0, 1))[0];
    cluster.deliver_copy(first);
    cluster.deliver_where(|m| m.goes(0, 1) && m.id != first);
    cluster.deliver_where(|m| m.goes(1, 0));
    assert_eq!(cluster.delivered(n(0)), [command(1, 1), command(1, 2)]);
    cluster.deliver(first);
    cluster.crash(n(0));
    cluster.lose_all();
    cluster.fire_and_settle(1, RaftTimer::Election);
    assert!(cluster.leads(1));
    cluster.request(n(1), command(1, 3));
    cluster.settle();
    cluster
}

/// Node 2 has an entry at index 2 that the leader of term 2 never had; a heartbeat reports that index as committed.
fn a_tail_that_the_leader_never_had(variant: &str) -> RaftCluster {
    let mut cluster = broken(3, variant);
    start_from(&mut cluster, &[&[1], &[1], &[1, 1]]);
    cluster.fire_and_settle(0, RaftTimer::Election);
    assert!(cluster.leads(0));
    cluster.request(n(0), command(9, 1));
    cluster.lose_where(|m| m.goes(0, 2));
    cluster.settle();
    cluster.fire_and_settle(0, RaftTimer::Heartbeat);
    cluster
}

/// Node 1 holds a committed entry, node 2 does not, and asks node 1 for its vote.
fn a_vote_for_an_empty_log(variant: &str) -> RaftCluster {
    let mut cluster = broken(3, variant);
    cluster.fire_and_settle(0, RaftTimer::Election);
    cluster.request(n(0), command(1, 1));
    cluster.settle_among(&[0, 1]);
    cluster.lose_all();
    cluster.crash(n(0));
    cluster.fire_and_settle(2, RaftTimer::Election);
    cluster.request(n(2), command(1, 2));
    cluster.settle();
    cluster
}

/// Node 1 crashes before the entry is on its disk; whatever it sent by then reaches the leader.
fn a_crash_between_answer_and_write(variant: &str) -> RaftCluster {
    let mut cluster = broken(3, variant);
    cluster.fire_and_settle(0, RaftTimer::Election);
    cluster.hold_disk(n(1));
    cluster.request(n(0), command(1, 1));
    cluster.settle_among(&[0, 1]);
    cluster.lose_all();
    cluster.crash(n(1));
    cluster.release_disk(n(1));
    cluster.restart(n(1));
    cluster.crash(n(0));
    cluster.fire_and_settle(2, RaftTimer::Election);
    assert!(cluster.leads(2));
    cluster.request(n(2), command(1, 2));
    cluster.settle();
    cluster
}

#[test]
fn every_variant_breaks_its_declared_property() {
    for (id, schedule) in SCHEDULES {
        let card = Raft::INFO.variants.iter().find(|variant| variant.id == *id).expect("a card");
        let broken = violations(&schedule(id));
        assert!(broken.iter().any(|(name, _)| *name == card.breaks), "{id}: {broken:?}");
    }
}

#[test]
fn the_same_schedules_are_safe_with_the_rule_in_place() {
    for (id, schedule) in SCHEDULES {
        assert_eq!(violations(&schedule("correct")), [], "{id}");
    }
}

#[test]
fn every_variant_has_a_schedule() {
    let with_schedule: Vec<_> = SCHEDULES.iter().map(|(id, _)| *id).collect();
    let all = Raft::INFO.variants.iter().map(|variant| variant.id).filter(|id| !BY_SCENARIO.contains(id));
    assert_eq!(with_schedule, all.collect::<Vec<_>>());
}
