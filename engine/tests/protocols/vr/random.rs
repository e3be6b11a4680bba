//! Random walks: crash and restart between any two writes, loss, duplication, reordering, timers at any moment; and
//! messages that nobody sent.

use super::rig::{Group, entry, role, violations};
use crate::support::{Cluster, Random, command, n};
use consensus_engine::protocol::{Inspect, NodeId, Protocol};
use consensus_engine::protocols::vr::{Report, Vr, VrMessage, VrTimer};

/// What one walk did, to see that it is worth something.
#[derive(Default)]
struct MessageCounts {
    crashes: u32,
    recoveries: u32,
    delivered: usize,
    views: u64,
}

/// How many have failed: down, or up and not yet recovered.
fn failed(group: &Group) -> usize {
    group.nodes().filter(|node| !group.up(*node) || role(group, node.0) == "recovering").count()
}

/// One step of what may happen at any time, with at most `most` failed at once.
fn step(group: &mut Group, random: &mut Random, serial: &mut u32, most: usize, tally: &mut MessageCounts) {
    let node = NodeId(random.below(group.slots.len()) as u8);
    let message = (!group.network.is_empty()).then(|| {
        // Mostly one of the older ones, so that runs get somewhere; sometimes any.
        let window = if random.per_mille(800) { group.network.len().min(6) } else { group.network.len() };
        group.network[random.below(window)].id
    });
    let armed = |group: &Group, timer| group.slots[node.index()].timers.contains_key(&timer);
    match (random.below(100), message) {
        (0..55, Some(id)) => {
            let before = failed(group);
            group.deliver(id);
            tally.recoveries += u32::from(failed(group) < before);
        }
        (55..59, Some(id)) => group.deliver_copy(id),
        (59..62, Some(id)) => group.lose_where(|m| m.id == id),
        (62..72, _) => {
            group.write_one(node);
        }
        (72..80, _) => {
            *serial += 1;
            group.request(node, command(1, *serial));
        }
        (80..88, _) if armed(group, VrTimer::Commit) => group.fire(node, VrTimer::Commit),
        (88..92, _) if armed(group, VrTimer::Resend) => group.fire(node, VrTimer::Resend),
        (92..95, _) if armed(group, VrTimer::ViewChange) => group.fire(node, VrTimer::ViewChange),
        (95..97, _) if group.up(node) && failed(group) < most => {
            tally.crashes += 1;
            group.crash(node);
        }
        (97.., _) if !group.up(node) => group.restart(node),
        _ => {}
    }
}

/// Walks `steps` steps from `seed`, never more than f failed at once in half of the walks; what is violated by then.
fn walk(variant: &str, seed: u64, steps: u32, tally: &mut MessageCounts) -> (Group, bool, Vec<String>) {
    let mut random = Random(seed);
    let nodes = [1, 2, 3, 3, 3, 3, 4, 5, 5, 5][random.below(10)];
    let bearable = random.per_mille(500);
    let most = if bearable { usize::from(nodes - 1) / 2 } else { usize::from(nodes) };
    let mut group: Group = Cluster::new(nodes, variant, &[]);
    (0..nodes).for_each(|node| group.hold_disk(n(node)));
    let mut serial = 0;
    for i in 0..steps {
        step(&mut group, &mut random, &mut serial, most, tally);
        if i % 128 == 127 && !violations(&group).is_empty() {
            break;
        }
    }
    tally.delivered += group.order.len();
    tally.views +=
        group.nodes().filter(|node| group.up(*node)).map(|node| group.summary(node).epoch).max().unwrap_or(0);
    let broken = violations(&group);
    (group, bearable, broken)
}

/// Ends all faults, and demands that a new request is executed everywhere.
fn heal(group: &mut Group, random: &mut Random, seed: u64) {
    let nodes = group.slots.len() as u8;
    group.lose_all();
    for node in 0..nodes {
        group.release_disk(n(node));
        if !group.up(n(node)) {
            group.restart(n(node));
        }
    }
    let last = command(2, 1);
    for round in 0..120 {
        group.settle();
        for node in 0..nodes {
            if role(group, node) == "primary" {
                group.request(n(node), last);
                group.settle();
            }
            for timer in [VrTimer::Commit, VrTimer::Resend] {
                if group.slots[usize::from(node)].timers.contains_key(&timer) {
                    group.fire(n(node), timer);
                    group.settle();
                }
            }
        }
        if round % 10 == 9 {
            let node = random.below(usize::from(nodes)) as u8;
            if group.slots[usize::from(node)].timers.contains_key(&VrTimer::ViewChange) {
                group.fire(n(node), VrTimer::ViewChange);
            }
        }
        if (0..nodes).all(|node| group.delivered(n(node)).contains(&last)) {
            return;
        }
    }
    panic!("seed {seed}: the healed group does not deliver");
}

/// Nothing committed is ever lost and all execute alike, however many fail; and when never more than f had failed at
/// once, the group delivers again once the faults end.
/// Reference: §8.1 and §8.2
#[test]
fn random_walks_are_safe_and_end_well() {
    let mut tally = MessageCounts::default();
    for seed in 0..1000 {
        let (mut group, bearable, broken) = walk("correct", seed, 3000, &mut tally);
        assert_eq!(broken, [] as [String; 0], "seed {seed}");
        if bearable {
            heal(&mut group, &mut Random(seed ^ 0xfeed), seed);
            assert_eq!(violations(&group), [] as [String; 0], "seed {seed}, healed");
        }
    }
    let MessageCounts { crashes, recoveries, delivered, views } = tally;
    println!("{crashes} crashes, {recoveries} recoveries, {delivered} positions, {views} views");
    assert!(
        crashes > 3000 && recoveries > 1000 && delivered > 5000 && views > 3000,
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

/// No message makes a node panic, whether or not anybody could have sent it, in no variant.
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
                    group.crash(n(to));
                    group.restart(n(to));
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

/// A short walk made for what goes wrong in view changes and recoveries: messages stay under way for
/// long, timeouts are frequent, and whoever crashes is mostly back at once. What is violated by then.
fn skirmish(variant: &str, nodes: u8, seed: u64) -> Vec<String> {
    let mut random = Random(seed);
    let mut group: Group = Cluster::new(nodes, variant, &[]);
    let mut serial = 0;
    for _ in 0..60 + random.below(90) {
        let node = NodeId(random.below(usize::from(nodes)) as u8);
        let message = (!group.network.is_empty()).then(|| group.network[random.below(group.network.len())].id);
        match (random.below(100), message) {
            (0..55, Some(id)) => group.deliver(id),
            (55..65, Some(id)) => group.lose_where(|m| m.id == id),
            (65..71, Some(id)) => group.deliver_copy(id),
            (71..78, _) => {
                serial += 1;
                group.request(node, command(1, serial));
            }
            (78..86, _) if group.slots[node.index()].timers.contains_key(&VrTimer::ViewChange) => {
                group.fire(node, VrTimer::ViewChange);
            }
            (86..90, _) if group.slots[node.index()].timers.contains_key(&VrTimer::Commit) => {
                group.fire(node, VrTimer::Commit);
            }
            (90..92, _) if group.slots[node.index()].timers.contains_key(&VrTimer::Resend) => {
                group.fire(node, VrTimer::Resend);
            }
            (92..98, _) if failed(&group) == 0 => {
                group.crash(node);
                group.restart(node);
                if random.per_mille(700) {
                    group.deliver_where(|m| m.is("RECOVERY") && m.from == node);
                    group.deliver_where(|m| m.is("RECOVERYRESPONSE") && m.to == node);
                }
            }
            _ => {}
        }
        if group.network.len() > 24 {
            group.network.remove(0);
        }
    }
    violations(&group)
}

/// Each variant with the size of a group and a skirmish that breaks it; for V3 one that V2 survives.
const FOUND: &[(&str, u8, u64)] = &[
    ("one-exchange", 3, 4074),
    ("truncate-on-get-state", 3, 74_658),
    ("as-published", 3, 644_690),
    ("any-nonce", 3, 946_989),
    ("longest-log", 3, 41_582),
    ("answers-old-primary", 3, 426),
    ("count-messages", 5, 17_169),
];

/// The same skirmishes find every variant, and the correct protocol survives them, and many more.
#[test]
fn skirmishes_break_every_variant_and_never_the_correct_protocol() {
    let variants: Vec<_> = FOUND.iter().map(|(variant, ..)| *variant).collect();
    assert_eq!(variants, Vr::INFO.variants.iter().map(|card| card.id).collect::<Vec<_>>());
    for (variant, nodes, seed) in FOUND {
        assert!(!skirmish(variant, *nodes, *seed).is_empty(), "{variant}");
        assert_eq!(skirmish("correct", *nodes, *seed), [] as [String; 0], "{variant}");
    }
    for seed in 0..100_000 {
        let nodes = if seed % 8 == 0 { 5 } else { 3 };
        assert_eq!(skirmish("correct", nodes, seed), [] as [String; 0], "seed {seed} of {nodes}");
    }
}
