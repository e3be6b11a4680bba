//! Random walks: crash and restart between any two writes, loss, duplication, reordering, timers at any moment; and
//! forged messages.

use super::rig::{Group, entry, group, violations};
use consensus_protocols::protocol::{Inspect, Protocol};
use consensus_protocols::protocols::vr::{Report, Vr, VrMessage, VrTimer};
use test_support::effort::TestEffort;
use test_support::harness::{Cluster, LogOracle, Move, Random, Walk, command, mostly_old, n};

/// Counts the replicas that are down or still recovering.
fn failed(group: &Group) -> usize {
    group.nodes().filter(|node| !group.up(*node) || group.role(node.0) == "recovering").count()
}

const MOVES: &[(usize, Move<VrTimer>)] = &[
    (55, Move::Deliver),
    (4, Move::Duplicate),
    (3, Move::Lose),
    (10, Move::Write),
    (8, Move::Request),
    (8, Move::Fire(VrTimer::Commit)),
    (4, Move::Fire(VrTimer::Resend)),
    (3, Move::Fire(VrTimer::ViewChange)),
    (2, Move::Crash),
    (3, Move::Restart),
];

/// Ends all faults, and asserts that a new request is executed everywhere.
fn heal(group: &mut Group, random: &mut Random, seed: u64) {
    let nodes = group.slots.len() as u8;
    group.heal();
    let last = command(2, 1);
    for round in 0..120 {
        group.settle();
        for node in 0..nodes {
            if group.role(node) == "primary" {
                group.request(n(node), last);
                group.settle();
            }
            for timer in [VrTimer::Commit, VrTimer::Resend] {
                if group.fire_if_armed(n(node), timer) {
                    group.settle();
                }
            }
        }
        if round % 10 == 9 {
            group.fire_if_armed(random.node(group), VrTimer::ViewChange);
        }
        if (0..nodes).all(|node| group.delivered(n(node)).contains(&last)) {
            return;
        }
    }
    panic!("seed {seed}: the healed group does not deliver");
}

/// However many replicas fail, no committed operation is lost and all execute the same sequence. If at most f have
/// failed at any time, the group delivers again once the faults end.
/// Reference: §8.1 and §8.2
#[test]
fn random_walks_are_safe_and_end_well() {
    let (mut crashes, mut recoveries, mut delivered, mut views) = (0, 0, 0, 0);
    let effort = TestEffort::new(250, 1000);
    for seed in effort.seeds() {
        let mut random = Random(seed);
        let nodes = [1, 2, 3, 3, 3, 3, 4, 5, 5, 5][random.below(10)];
        let within_f = random.per_mille(500);
        let max_failed = if within_f { usize::from(nodes - 1) / 2 } else { usize::from(nodes) };
        let mut walk = Walk::with_slow_disks(group(nodes), random);
        for _ in 0..3000 {
            let (step, before) = (walk.draw(mostly_old, MOVES), failed(&walk.cluster));
            let delivers = step.action == Move::Deliver;
            if step.action != Move::Crash || before < max_failed {
                walk.take(step);
            }
            recoveries += u32::from(delivers && failed(&walk.cluster) < before);
        }
        let (mut group, mut oracle) = (walk.cluster, LogOracle::default());
        assert_eq!(oracle.check(&group), [], "seed {seed}");
        crashes += walk.crashes;
        delivered += group.order.len();
        views += group.nodes().filter(|node| group.up(*node)).map(|node| group.epoch(node.0)).max().unwrap_or(0);
        if within_f {
            heal(&mut group, &mut Random(seed ^ 0xfeed), seed);
            assert_eq!(oracle.check(&group), [], "seed {seed}, healed");
        }
    }
    assert!(
        crashes > effort.scaled(3000)
            && recoveries > effort.scaled(1000)
            && delivered > effort.scaled(5000)
            && views > effort.scaled(3000),
        "{crashes} {recoveries} {delivered} {views}"
    );
}

fn any_message(random: &mut Random, nodes: u8) -> VrMessage {
    let mut number = |bound: usize| random.below(bound) as u32;
    let (v, at, k, i) = (number(6), number(8), number(8), n(number(usize::from(nodes)) as u8));
    let l: std::sync::Arc<[_]> = (1..=number(6)).map(|serial| entry(number(6), serial)).collect();
    let (x, normal) = (number(4), number(6));
    match number(10) {
        0 => VrMessage::Prepare { v, m: entry(v, at), n: at, k },
        1 => VrMessage::PrepareOk { v, n: at, i },
        2 => VrMessage::Commit { v, k },
        3 => VrMessage::StartViewChange { v, i },
        4 => VrMessage::DoViewChange { v, report: Report { normal, l, k }, i },
        5 => VrMessage::StartView { v, l, k },
        6 => VrMessage::Recovery { i, x, v },
        7 => VrMessage::RecoveryResponse { v, x, state: (k > 3).then_some((l, k)), j: i },
        8 => VrMessage::GetState { v, n: at, i },
        _ => VrMessage::NewState { v, l, n: at, k },
    }
}

/// Arbitrary messages, including impossible ones, cause no panic in any variant.
#[test]
fn no_message_makes_a_node_panic() {
    let variants = Vr::INFO.variants.iter().map(|card| card.id).chain(["correct"]);
    for (variant, seed) in variants.flat_map(|variant| (0..40).map(move |seed| (variant, seed))) {
        let mut random = Random(seed);
        let nodes = 1 + random.below(5) as u8;
        let mut group: Group = Cluster::new(nodes, variant, &[]);
        for _ in 0..400 {
            let (to, from) = (random.below(usize::from(nodes)) as u8, random.below(usize::from(nodes)) as u8);
            let message = any_message(&mut random, nodes);
            group.receive(n(to), n(from), message);
            let timers: Vec<VrTimer> = group.slots[usize::from(to)].timers.keys().copied().collect();
            match random.below(12) {
                0 => group.request(n(to), command(1, random.below(9) as u32)),
                1 if !timers.is_empty() => group.fire(n(to), timers[random.below(timers.len())]),
                2 if random.per_mille(200) => {
                    group.bounce(to);
                }
                _ => {}
            }
            let state = group.node(n(to));
            let _ = (
                state.summary(&group.config),
                state.log_entry(3),
                state.waits(&group.config),
                state.variables(&|v| v.0.to_string()),
            );
            if random.per_mille(100) {
                group.lose_all();
            }
        }
    }
}

/// Runs a short walk that stresses view changes and recovery, and returns its violations. Messages are delayed for
/// long, timeouts are frequent, and a crashed replica usually recovers at once.
fn short_walk(variant: &str, nodes: u8, seed: u64) -> Vec<(&'static str, String)> {
    const MOVES: &[(usize, Move<VrTimer>)] = &[
        (55, Move::Deliver),
        (10, Move::Lose),
        (6, Move::Duplicate),
        (7, Move::Request),
        (8, Move::Fire(VrTimer::ViewChange)),
        (4, Move::Fire(VrTimer::Commit)),
        (2, Move::Fire(VrTimer::Resend)),
        (6, Move::Crash),
        (2, Move::Nothing),
    ];
    let mut walk = Walk::new(Group::new(nodes, variant, &[]), Random(seed));
    for _ in 0..60 + walk.random.below(90) {
        let step = walk.draw(|group, random| group.network[random.below(group.network.len())].id, MOVES);
        if step.action != Move::Crash {
            walk.take(step);
        } else if failed(&walk.cluster) == 0 {
            walk.cluster.bounce(step.node.0);
            if walk.random.per_mille(700) {
                walk.cluster.deliver_where(|m| m.is("RECOVERY") && m.from == step.node);
                walk.cluster.deliver_where(|m| m.is("RECOVERYRESPONSE") && m.to == step.node);
            }
        }
        if walk.cluster.network.len() > 24 {
            walk.cluster.network.remove(0);
        }
    }
    violations(&walk.cluster)
}

/// Each variant, with the group size and seed of a short walk that breaks it. The walk for V3 does not break V2.
const COUNTEREXAMPLES: &[(&str, u8, u64)] = &[
    ("one-exchange", 3, 4074),
    ("truncate-on-get-state", 3, 74_658),
    ("as-published", 3, 644_690),
    ("any-nonce", 3, 946_989),
    ("longest-log", 3, 41_582),
    ("answers-old-primary", 3, 426),
    ("count-messages", 5, 17_169),
];

/// The same short walks find every variant, and the correct protocol survives them, and many more.
#[test]
fn short_walks_break_every_variant_and_never_the_correct_protocol() {
    let variants: Vec<_> = COUNTEREXAMPLES.iter().map(|(variant, ..)| *variant).collect();
    assert_eq!(variants, Vr::INFO.variants.iter().map(|card| card.id).collect::<Vec<_>>());
    for (variant, nodes, seed) in COUNTEREXAMPLES {
        assert!(!short_walk(variant, *nodes, *seed).is_empty(), "{variant}");
        assert_eq!(short_walk("correct", *nodes, *seed), [], "{variant}");
    }
    for seed in TestEffort::new(20_000, 100_000).seeds() {
        let nodes = if seed % 8 == 0 { 5 } else { 3 };
        assert_eq!(short_walk("correct", nodes, seed), [], "seed {seed} of {nodes}");
    }
}
