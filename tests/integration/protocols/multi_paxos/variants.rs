//! Tests the broken variants of Multi-Paxos, each of which omits one rule. Each fails on a scripted schedule that the
//! correct protocol survives. The scenarios of `www/scenarios/bugs` show the same in the simulation.

use super::rig::*;
use consensus_protocols::protocol::{Command, Effect, Inspect, Protocol, Wait};
use consensus_protocols::protocols::multi_paxos::{MultiPaxosTimer, VARIANTS};
use test_support::harness::{A, B, BallotOracle, C, Cluster, n};

/// A schedule that a variant does not survive.
type Schedule = fn(&str) -> MultiPaxosCluster;

/// Pairs each variant's id with the schedule that breaks it.
const SCHEDULES: &[(&str, Schedule)] = &[
    ("gap-skipped", an_execution_after_a_gap),
    ("promise-omits-chosen", a_leader_that_missed_a_decision),
    ("wiped-votes", an_old_promise_of_a_lost_disk),
    ("volatile-promise", a_promise_that_is_forgotten),
    ("accept-without-persist", a_crash_between_answer_and_write),
];

fn variant_with_leader(nodes: u8, variant: &str) -> MultiPaxosCluster {
    let mut cluster = Cluster::new(nodes, variant, &[]);
    elect(&mut cluster, 0);
    cluster
}

fn an_execution_after_a_gap(variant: &str) -> MultiPaxosCluster {
    let mut cluster = variant_with_leader(3, variant);
    cluster.request(n(0), A);
    cluster.lose_all();
    cluster.request(n(0), B);
    cluster.settle();
    cluster
}

fn a_leader_that_missed_a_decision(variant: &str) -> MultiPaxosCluster {
    let mut cluster = variant_with_leader(3, variant);
    cluster.request(n(0), A);
    cluster.settle_among(&[0, 1]);
    cluster.fire(n(0), MultiPaxosTimer::Heartbeat);
    cluster.settle_among(&[0, 1]);
    elect_by(&mut cluster, 2, &[1]);
    cluster.request(n(2), B);
    cluster.settle();
    cluster
}

fn an_old_promise_of_a_lost_disk(variant: &str) -> MultiPaxosCluster {
    let mut cluster = variant_with_leader(5, variant);
    cluster.fire(n(3), MultiPaxosTimer::Election);
    cluster.pass("Prepare", 3, 4);
    let old = cluster.in_flight(|m| m.is("Promise") && m.goes(4, 3))[0];
    cluster.wipe(4);
    cluster.request(n(0), A);
    cluster.settle_among(&[0, 1, 2]);
    cluster.fire(n(0), MultiPaxosTimer::Heartbeat);
    cluster.settle_among(&[0, 4]);
    assert_eq!(cluster.delivered(n(4)), [A], "an instance observed");
    cluster.request(n(0), B);
    cluster.settle_among(&[0, 1]);
    cluster.settle_among(&[0, 4]);
    cluster.pass("Prepare", 3, 2);
    cluster.pass("Promise", 2, 3);
    cluster.deliver(old);
    assert!(cluster.leads(3));
    cluster.request(n(3), C);
    cluster.settle();
    cluster
}

fn a_promise_that_is_forgotten(variant: &str) -> MultiPaxosCluster {
    let mut cluster = variant_with_leader(3, variant);
    cluster.fire(n(1), MultiPaxosTimer::Election);
    cluster.pass("Prepare", 1, 2);
    cluster.bounce(2);
    cluster.request(n(0), A);
    cluster.settle_among(&[0, 2]);
    cluster.pass("Promise", 2, 1);
    cluster.request(n(1), B);
    cluster.settle();
    cluster
}

fn a_crash_between_answer_and_write(variant: &str) -> MultiPaxosCluster {
    let mut cluster = variant_with_leader(3, variant);
    cluster.hold_disk(n(1));
    cluster.request(n(0), A);
    cluster.pass("Accept", 0, 1);
    cluster.crash(n(1));
    cluster.settle_where(|m| m.goes(1, 0));
    cluster.release_disk(n(1));
    cluster.restart(n(1));
    cluster.lose_all();
    elect_by(&mut cluster, 1, &[2]);
    cluster.request(n(1), B);
    cluster.settle();
    cluster
}

#[test]
fn every_variant_fails_on_its_schedule_and_the_correct_code_does_not() {
    for (variant, schedule) in SCHEDULES {
        let broken = BallotOracle::default().check(&schedule(variant), |disk| disk.lost);
        assert!(!broken.is_empty(), "{variant} survives");
        assert_eq!(
            BallotOracle::default().check(&schedule("correct"), |disk| disk.lost),
            Vec::<&str>::new(),
            "correct, as {variant}"
        );
    }
    let others = ["gap-not-filled", "executes-twice"];
    for card in VARIANTS {
        assert!(SCHEDULES.iter().any(|(id, _)| *id == card.id) || others.contains(&card.id), "{}", card.id);
    }
}

/// Variant M1a: the leader reports the slot that it waits for, and executes nothing after it. The correct protocol
/// fills the slot with a no-op.
#[test]
fn a_gap_that_is_not_filled_stalls() {
    for (variant, executed) in [("gap-not-filled", &[][..]), ("correct", &[Command::NOOP, B, C][..])] {
        let mut cluster = an_execution_after_a_gap(variant);
        cluster.crash(n(0));
        elect(&mut cluster, 1);
        cluster.request(n(1), C);
        cluster.settle();
        assert_eq!(cluster.delivered(n(1)), executed, "{variant}");
        let stalls = cluster.node(n(1)).waits(&cluster.config) == [Wait::Slot { position: 1 }];
        assert_eq!(stalls, executed.is_empty(), "{variant}");
    }
}

/// Variant M4 bypasses the application's check for duplicate commands.
#[test]
fn a_variant_executes_without_checking_for_duplicates() {
    use consensus_protocols::protocol::{Context, NodeId, Setup};
    use consensus_protocols::protocols::multi_paxos::MultiPaxos;
    for (variant, checked) in [("executes-twice", false), ("correct", true)] {
        let setup = Setup { nodes: 1, variant, given: &[], declared: MultiPaxos::INFO.settings, delta: None };
        let config = MultiPaxos::configure(&setup).unwrap();
        let (effects, messages, writes) = &mut Default::default();
        let mut random = test_support::harness::Random(1);
        let mut ctx = Context::new(effects, messages, writes, &mut random, 0);
        let mut node = MultiPaxos::start(&config, NodeId(0), &Default::default(), &mut ctx);
        node.on_timer(&config, MultiPaxosTimer::Election, &mut ctx);
        node.on_request(&config, A, &mut ctx);
        let executed = effects.iter().any(|effect| match effect {
            Effect::Deliver { position: 1, command } => checked && *command == A,
            Effect::DeliverUnchecked { position: 1, command } => !checked && *command == A,
            _ => false,
        });
        assert!(executed, "{variant}");
    }
}
