//! Random walks: crash and restart between any two writes, loss, duplication, reordering, timers at any moment.

use super::rig::{RaftCluster, log_matching, violations};
use super::variants::BY_SCENARIO;
use consensus_protocols::protocol::{Protocol, SettingValue};
use consensus_protocols::protocols::raft::{Raft, RaftTimer};
use std::collections::BTreeSet;
use test_support::effort::TestEffort;
use test_support::harness::{Cluster, LogOracle, Move, Random, Walk, command, mostly_old, n};

const MOVES: &[(usize, Move<RaftTimer>)] = &[
    (50, Move::Deliver),
    (4, Move::Duplicate),
    (4, Move::Lose),
    (24, Move::Write),
    (7, Move::Request),
    (6, Move::Fire(RaftTimer::Heartbeat)),
    (2, Move::Fire(RaftTimer::Election)),
    (1, Move::CrashOrRestart),
    (2, Move::Restart),
];

/// Begins a walk whose size and settings come from the seed.
fn begin(variant: &str, seed: u64) -> Walk<Raft> {
    let mut random = Random(seed);
    let nodes = [1, 2, 3, 3, 3, 4, 5, 5, 5, 7][random.below(10)];
    let settings = [
        ("pre_vote", SettingValue::Flag(random.per_mille(500))),
        ("check_quorum", SettingValue::Flag(random.per_mille(500))),
        ("no_op", SettingValue::Flag(random.per_mille(500))),
        ("max_batch", SettingValue::Integer(1 + random.below(4) as u64)),
        ("max_in_flight", SettingValue::Integer(1 + random.below(4) as u64)),
        ("snapshot_every", SettingValue::Integer(if random.per_mille(500) { 0 } else { 1 + random.below(9) as u64 })),
    ];
    Walk::with_slow_disks(Cluster::new(nodes, variant, &settings), random)
}

/// Ends all faults, and asserts that a new command reaches every node.
fn heal(cluster: &mut RaftCluster, random: &mut Random) {
    let nodes = cluster.slots.len() as u8;
    cluster.heal();
    let last = command(2, 1);
    for round in 0..60 {
        cluster.settle();
        match cluster.leader() {
            Some(leader) if round % 20 != 19 => {
                if !cluster.order.values().any(|command| *command == last) {
                    cluster.request(n(leader), last);
                }
                cluster.settle();
                if cluster.leads(leader) {
                    cluster.fire(n(leader), RaftTimer::Heartbeat);
                }
            }
            _ => _ = cluster.fire_if_armed(random.node(cluster), RaftTimer::Election),
        }
        cluster.settle();
        let everywhere =
            (0..nodes).all(|node| cluster.delivered(n(node)).contains(&last) || is_in_snapshot(cluster, node, &last));
        if everywhere {
            return;
        }
    }
    panic!("the healed cluster does not deliver");
}

/// Returns whether the node's snapshot includes the command.
fn is_in_snapshot(cluster: &RaftCluster, node: u8, wanted: &consensus_protocols::protocol::Command) -> bool {
    let from = cluster.slots[usize::from(node)].delivered_from;
    cluster.order.iter().any(|(position, command)| command == wanted && *position < from)
}

/// Takes `steps` steps, or fewer if a property is violated. Returns the violations.
fn take_steps(walk: &mut Walk<Raft>, steps: u32) -> Vec<(&'static str, String)> {
    let mut oracle = LogOracle::default();
    for i in 0..steps {
        let step = walk.draw(mostly_old, MOVES);
        walk.take(step);
        if i % 64 == 63 && (!oracle.check(&walk.cluster).is_empty() || log_matching(&walk.cluster).is_some()) {
            break;
        }
    }
    violations(&walk.cluster)
}

/// Election Safety, Log Matching, Leader Completeness and State Machine Safety hold on every walk, only what clients
/// asked for is delivered, and when the faults end the cluster delivers again.
#[test]
fn random_walks_are_safe_and_end_well() {
    let (mut crashes, mut delivered, mut terms, mut snapshots) = (0, 0, 0, 0);
    let effort = TestEffort::new(200, 400);
    for seed in effort.seeds() {
        let mut walk = begin("correct", seed);
        assert_eq!(take_steps(&mut walk, 4000), [], "seed {seed}");
        let mut cluster = walk.cluster;
        crashes += walk.crashes;
        delivered += cluster.order.len();
        terms += cluster.slots.iter().map(|slot| slot.disk.current_term).max().unwrap_or(0);
        snapshots += cluster.slots.iter().filter(|slot| slot.delivered_from > 1).count();
        let mut random = Random(seed ^ 0xfeed);
        heal(&mut cluster, &mut random);
        assert_eq!(violations(&cluster), [], "seed {seed}, healed");
        let mut seen = BTreeSet::new();
        for delivered in cluster.order.values().filter(|command| !command.is_noop()) {
            assert!([1, 2].contains(&delivered.client.0), "seed {seed}: nobody asked for {delivered:?}");
            seen.insert(*delivered);
        }
        assert!(!seen.is_empty(), "seed {seed}");
        let longest = (0..cluster.slots.len() as u8).map(|node| cluster.summary(n(node)).last).max();
        assert!((0..cluster.slots.len() as u8).all(|node| Some(cluster.summary(n(node)).last) == longest));
        assert!(cluster.log(0).is_sorted_by_key(|entry| entry.epoch), "seed {seed}");
    }
    // A walk that elects nobody, delivers nothing or never crashes would prove nothing.
    assert!(
        crashes > effort.scaled(5000)
            && delivered > effort.scaled(5000)
            && terms > effort.scaled(5000)
            && snapshots > effort.scaled(100),
        "{crashes} {delivered} {terms} {snapshots}"
    );
}

/// The same walks find every variant.
#[test]
fn random_walks_find_every_variant() {
    for card in Raft::INFO.variants.iter().filter(|card| !BY_SCENARIO.contains(&card.id)) {
        let breaks =
            |seed: &u64| take_steps(&mut begin(card.id, *seed), 2500).iter().any(|(name, _)| *name == card.breaks);
        let found = (0..4000).find(breaks);
        println!("{}: seed {found:?}", card.id);
        assert!(found.is_some(), "{}", card.id);
    }
}
