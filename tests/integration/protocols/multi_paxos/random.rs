//! Random walks: crash and restart between any two writes, lost disks, loss, duplication, reordering, timers at any
//! moment. Then everything is healed, and a new command must reach every node.

use super::rig::MultiPaxosCluster;
use consensus_protocols::protocol::SettingValue;
use consensus_protocols::protocols::multi_paxos::{MultiPaxosTimer, VARIANTS};
use test_support::effort::TestEffort;
use test_support::harness::{BallotOracle, Move, Random, Walk, command, mostly_old, n};

const MOVES: &[(usize, Move<MultiPaxosTimer>)] = &[
    (54, Move::Deliver),
    (4, Move::Duplicate),
    (24, Move::Write),
    (7, Move::Request),
    (6, Move::Fire(MultiPaxosTimer::Heartbeat)),
    (2, Move::Fire(MultiPaxosTimer::Election)),
    (1, Move::CrashOrRestart),
    (2, Move::Restart),
];

/// The final state of a random walk, and its fault counts.
struct WalkOutcome {
    cluster: MultiPaxosCluster,
    oracle: BallotOracle,
    crashes: u32,
    wipes: u32,
}

impl WalkOutcome {
    fn violated(&mut self) -> Vec<&'static str> {
        self.oracle.check(&self.cluster, |disk| disk.lost)
    }
}

/// Takes `steps` steps, or fewer if a property is violated. The size, the settings and the rate of loss come from the
/// seed.
fn walk(variant: &str, seed: u64, steps: u32) -> WalkOutcome {
    let mut random = Random(seed);
    let nodes = [1, 2, 3, 3, 3, 4, 5, 5, 5, 7][random.below(10)];
    // `gap-skipped` skips slots, so a snapshot would not contain the prefix that its index claims.
    let snapshots = variant != "gap-skipped" && random.per_mille(500);
    let settings = [
        ("window", SettingValue::Integer([1, 2, 3, 64][random.below(4)])),
        ("max_batch", SettingValue::Integer([1, 2, 256][random.below(3)])),
        ("snapshot_every", SettingValue::Integer(if snapshots { 1 + random.below(9) as u64 } else { 0 })),
    ];
    let loss = [20, 100, 400][random.below(3)];
    let mut walk = Walk::with_slow_disks(MultiPaxosCluster::new(nodes, variant, &settings), random);
    let (mut oracle, mut wipes) = (BallotOracle::default(), 0);
    for i in 0..steps {
        let mut step = walk.draw(mostly_old, MOVES);
        if step.action == Move::Deliver && step.message.is_some() && walk.random.per_mille(loss) {
            step.action = Move::Lose;
        }
        let restarts = matches!(step.action, Move::Restart | Move::CrashOrRestart) && !walk.cluster.up(step.node);
        // Fewer than half of the nodes lose their disks, so that the others can go on.
        let lost = || walk.cluster.slots.iter().filter(|slot| slot.disk.lost).count();
        if restarts && walk.random.per_mille(30) && (lost() + 1) * 2 < usize::from(nodes) {
            wipes += 1;
            walk.cluster.wipe(step.node.0);
        } else {
            walk.take(step);
        }
        if i % 32 == 31 && !oracle.check(&walk.cluster, |disk| disk.lost).is_empty() {
            break;
        }
    }
    WalkOutcome { cluster: walk.cluster, oracle, crashes: walk.crashes, wipes }
}

/// Ends all faults, and asserts that a new command reaches every node.
fn heal(cluster: &mut MultiPaxosCluster, random: &mut Random) {
    let nodes = cluster.slots.len() as u8;
    cluster.heal();
    let last = command(2, 1);
    for _ in 0..80 {
        match cluster.leader() {
            Some(leader) => {
                if !cluster.order.values().any(|command| *command == last) {
                    cluster.request(n(leader), last);
                    cluster.settle();
                }
                if cluster.leads(leader) {
                    cluster.fire(n(leader), MultiPaxosTimer::Heartbeat);
                }
            }
            None => _ = cluster.fire_if_armed(random.node(cluster), MultiPaxosTimer::Election),
        }
        cluster.settle();
        let last_slot = cluster.order.keys().last().copied().unwrap_or(0);
        let reached = |node: u8| cluster.committed(node) == last_slot;
        if cluster.order.values().any(|command| *command == last) && (0..nodes).all(reached) {
            return;
        }
    }
    panic!("the healed cluster does not deliver everywhere");
}

/// Each ballot proposes one value per slot, each slot has one chosen value, promises never decrease, and all nodes
/// deliver in the same order. Once the faults end, every node delivers again.
#[test]
fn random_walks_are_safe_and_end_well() {
    let (mut crashes, mut wipes, mut delivered, mut no_ops, mut ballots, mut snapshots) = (0, 0, 0, 0, 0, 0);
    let effort = TestEffort::new(500, 4000);
    for seed in effort.seeds() {
        let mut outcome = walk("correct", seed, 4000);
        assert_eq!(outcome.violated(), [""; 0], "seed {seed}: {:?}", outcome.cluster.disorder);
        let cluster = &mut outcome.cluster;
        (crashes, wipes) = (crashes + outcome.crashes, wipes + outcome.wipes);
        delivered += cluster.order.len();
        no_ops += cluster.order.values().filter(|command| command.is_noop()).count();
        ballots +=
            cluster.slots.iter().map(|slot| slot.disk.promised.0).max().unwrap_or(0) / cluster.slots.len() as u64;
        snapshots += cluster.slots.iter().filter(|slot| slot.delivered_from > 1).count();
        heal(cluster, &mut Random(seed ^ 0xfeed));
        assert_eq!(outcome.violated(), [""; 0], "seed {seed}, healed: {:?}", outcome.cluster.disorder);
        for delivered in outcome.cluster.order.values().filter(|command| !command.is_noop()) {
            assert!([1, 2].contains(&delivered.client.0), "seed {seed}: nobody asked for {delivered:?}");
        }
    }
    // A walk that elects nobody, delivers nothing or never crashes would prove nothing.
    println!(
        "{crashes} crashes, {wipes} lost disks, {delivered} slots, {no_ops} no-ops, {ballots} rounds of ballots, {snapshots} nodes behind a snapshot"
    );
    assert!(
        crashes > effort.scaled(50_000)
            && wipes > effort.scaled(500)
            && delivered > effort.scaled(20_000)
            && no_ops > effort.scaled(100)
            && ballots > effort.scaled(20_000)
            && snapshots > effort.scaled(500)
    );
}

/// The same walks find every variant whose violation the ballot oracle can detect.
#[test]
fn random_walks_find_every_safety_variant() {
    for card in VARIANTS.iter().filter(|card| !["Validity", "No duplication"].contains(&card.breaks)) {
        let found = (0..6000).find(|seed| !walk(card.id, *seed, 2500).violated().is_empty());
        println!("{}: seed {found:?}", card.id);
        assert!(found.is_some(), "{}", card.id);
    }
}

/// The seed determines the run.
#[test]
fn the_seed_determines_the_run() {
    let history = |seed| walk("correct", seed, 2000).cluster.history;
    assert_eq!(history(11), history(11));
    assert_ne!(history(11), history(12));
}
