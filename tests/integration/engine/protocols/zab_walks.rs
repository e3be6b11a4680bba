//! Tests Zab with random walks. Nodes crash and restart between any two disk writes, timers fire at any time, and
//! messages are lost, duplicated and reordered.

use consensus_protocols::protocol::{Protocol, SettingValue};
use consensus_protocols::protocols::zab::{Zab, ZabMessage, ZabTimer};
use consensus_simulation::properties::{Moment, Monitor, Observation};
use test_support::effort::TestEffort;
use test_support::harness::{Cluster, Envelope, Move, Random, Walk, command, n};

/// The possible steps of a walk, each with its relative weight.
const MOVES: &[(usize, Move<ZabTimer>)] = &[
    (560, Move::Deliver),
    (6, Move::Duplicate),
    (8, Move::Lose),
    (296, Move::Write),
    (50, Move::Request),
    (10, Move::Fire(ZabTimer::Tick)),
    (40, Move::Fire(ZabTimer::Election)),
    (18, Move::Fire(ZabTimer::Timeout)),
    (6, Move::CrashOrRestart),
    (6, Move::Restart),
];

/// Picks a message to deliver. It is nearly always the oldest on its link, because reordering breaks Zab's channels.
fn oldest_of_a_link(cluster: &Cluster<Zab>, random: &mut Random) -> u64 {
    let Envelope { id, from, to, .. } = cluster.network[random.below(cluster.network.len().min(12))];
    if random.per_mille(10) {
        id
    } else {
        cluster
            .network
            .iter()
            .find(|envelope| envelope.from == from && envelope.to == to)
            .map_or(id, |envelope| envelope.id)
    }
}

/// A random walk that passes the facts reported by its nodes to the monitor of Zab's properties.
struct MonitoredWalk {
    walk: Walk<Zab>,
    monitor: Monitor,
    /// The number of facts that the monitors have seen.
    seen: usize,
}

impl MonitoredWalk {
    fn new(variant: &str, seed: u64) -> MonitoredWalk {
        let mut random = Random(seed);
        let nodes = [1, 2, 3, 3, 3, 4, 5, 5, 5, 7][random.below(10)];
        let max_diff = SettingValue::Integer(1 + random.below(8) as u64);
        let walk = Walk::with_slow_disks(Cluster::new(nodes, variant, &[("max_diff", max_diff)]), random);
        MonitoredWalk { walk, monitor: Monitor::new(Zab::INFO, usize::from(nodes)), seen: 0 }
    }

    fn observe(&mut self, observation: Observation) {
        self.monitor.observe(&Moment::default(), &observation);
    }

    /// Takes one step. Returns the property that is violated by now.
    fn step(&mut self) -> Option<&'static str> {
        let step = self.walk.draw(oldest_of_a_link, MOVES);
        let (node, was_up) = (step.node, self.walk.cluster.up(step.node));
        self.walk.take(step);
        match (was_up, self.walk.cluster.up(node)) {
            (true, false) => self.observe(Observation::Crashed { node }),
            (false, true) => self.observe(Observation::Restarted { node, disk_lost: false }),
            _ => {}
        }
        self.violated()
    }

    fn violated(&mut self) -> Option<&'static str> {
        while let Some(&(node, fact)) = self.walk.cluster.history.get(self.seen) {
            self.observe(Observation::Fact { node, fact });
            self.seen += 1;
        }
        let disorder = self.walk.cluster.disorder.as_ref().map(|_| "State Machine Safety");
        self.monitor.violated().map(|violation| violation.name).or(disorder)
    }

    /// Ends all faults, and asserts that every node delivers a new command.
    fn heal(&mut self) {
        for node in self.walk.cluster.nodes() {
            if !self.walk.cluster.up(node) {
                self.observe(Observation::Restarted { node, disk_lost: false });
            }
        }
        let Walk { cluster, random, .. } = &mut self.walk;
        cluster.heal();
        let last = command(2, 1);
        for round in 0..200 {
            cluster.settle();
            if let Some(leader) = cluster.leader()
                && !cluster.order.values().any(|command| *command == last)
            {
                cluster.request(n(leader), last);
            }
            cluster.settle();
            if cluster.nodes().all(|node| cluster.delivered(node).contains(&last)) {
                return;
            }
            cluster.fire_all(ZabTimer::Tick);
            cluster.settle();
            cluster.fire_all(ZabTimer::Election);
            let node = random.node(cluster);
            if round % 4 == 3 {
                cluster.fire_if_armed(node, ZabTimer::Timeout);
            }
        }
        panic!("the healed cluster does not deliver");
    }
}

/// Zab's properties hold on every walk, and when the faults end the cluster delivers again.
#[test]
fn random_walks_are_safe_and_end_well() {
    let (mut crashes, mut delivered, mut epochs) = (0, 0, 0);
    let effort = TestEffort::new(100, 300);
    for seed in effort.seeds() {
        let mut monitored = MonitoredWalk::new("correct", seed);
        for _ in 0..5000 {
            assert_eq!(monitored.step(), None, "seed {seed}: {:?}", monitored.walk.cluster.disorder);
        }
        crashes += monitored.walk.crashes;
        delivered += monitored.walk.cluster.order.len();
        epochs += monitored.walk.cluster.slots.iter().map(|slot| slot.disk.current_epoch).max().unwrap_or(0);
        monitored.heal();
        assert_eq!(monitored.violated(), None, "seed {seed}, healed");
    }
    // Walks that elect nobody, deliver nothing or never crash would prove nothing.
    println!("{crashes} crashes, {delivered} places, {epochs} epochs");
    assert!(
        crashes > effort.scaled(1000) && delivered > effort.scaled(3000) && epochs > effort.scaled(1000),
        "{crashes} {delivered} {epochs}"
    );
}

/// The broken variants that a short walk exposes. The others are covered by the swarm, and by their scenarios in
/// `tests/integration/engine/library/broken.rs`.
const EASILY_FOUND_VARIANTS: [&str; 4] = ["propose-to-synced", "keep-tail", "broadcast-unsynced", "hole-in-diff"];

/// The same walks find a property violation in each of these broken variants.
#[test]
fn random_walks_find_variants() {
    for variant in Zab::INFO.variants.iter().filter(|variant| EASILY_FOUND_VARIANTS.contains(&variant.id)) {
        let found = (0..3000).find(|seed| {
            let mut monitored = MonitoredWalk::new(variant.id, *seed);
            (0..3000).any(|_| monitored.step().is_some())
        });
        println!("{}: seed {found:?}", variant.id);
        assert!(found.is_some(), "{}", variant.id);
    }
}

/// Injects messages recorded in unrelated walks. No node may panic or deliver a command from an unknown client.
#[test]
fn arbitrary_messages_cause_no_panic() {
    let mut seen: Vec<Envelope<ZabMessage>> = Vec::new();
    for seed in 0..60 {
        let mut monitored = MonitoredWalk::new("correct", seed);
        for _ in 0..600 {
            if monitored.walk.cluster.slots.len() != 3 {
                break;
            }
            monitored.step();
            if let Some(message) = monitored.walk.cluster.network.last() {
                seen.push(message.clone());
            }
        }
    }
    let mut random = Random(1);
    for _ in 0..200 {
        let mut cluster = Cluster::<Zab>::new(3, "correct", &[]);
        for _ in 0..200 {
            let Envelope { from, to, message, .. } = seen[random.below(seen.len())].clone();
            if from.0 < 3 && to.0 < 3 && from != to {
                cluster.receive(to, from, message);
            }
            if random.per_mille(300) {
                let ids = cluster.in_flight(|_| true);
                ids.first().into_iter().for_each(|id| cluster.deliver(*id));
            }
        }
        let has_known_client = |command: &consensus_protocols::protocol::Command| command.client.0 <= 2;
        assert!((0..3).all(|node| cluster.delivered(n(node)).iter().all(has_known_client)));
    }
}
