//! Random walks: crash and restart between any two writes, loss, copies, disorder on links, timers at any moment.

use crate::support::{Cluster, Envelope, Move, Random, Walk, command, n};
use consensus_engine::properties::{Moment, Monitor, Observation};
use consensus_protocols::protocol::{Protocol, SettingValue};
use consensus_protocols::protocols::zab::{Zab, ZabMessage, ZabTimer};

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

/// Draws a message: nearly always the oldest of its link, so that channels last for a while.
fn oldest_of_a_link(zabs: &Cluster<Zab>, random: &mut Random) -> u64 {
    let Envelope { id, from, to, .. } = zabs.network[random.below(zabs.network.len().min(12))];
    if random.per_mille(10) {
        id
    } else {
        zabs.network.iter().find(|m| m.from == from && m.to == to).map_or(id, |m| m.id)
    }
}

/// A walk whose facts go to the monitors of Zab's properties.
struct Monitored {
    walk: Walk<Zab>,
    monitor: Monitor,
    /// The number of facts that the monitors have seen.
    seen: usize,
}

impl Monitored {
    fn new(variant: &str, seed: u64) -> Monitored {
        let mut random = Random(seed);
        let nodes = [1, 2, 3, 3, 3, 4, 5, 5, 5, 7][random.below(10)];
        let max_diff = SettingValue::Integer(1 + random.below(8) as u64);
        let walk = Walk::with_slow_disks(Cluster::new(nodes, variant, &[("max_diff", max_diff)]), random);
        Monitored { walk, monitor: Monitor::new(Zab::INFO, usize::from(nodes)), seen: 0 }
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

    /// Ends all faults, and demands that a new command reaches every node.
    fn heal(&mut self) {
        for node in self.walk.cluster.nodes() {
            if !self.walk.cluster.up(node) {
                self.observe(Observation::Restarted { node, disk_lost: false });
            }
        }
        let Walk { cluster: zabs, random, .. } = &mut self.walk;
        zabs.heal();
        let last = command(2, 1);
        for round in 0..200 {
            zabs.settle();
            if let Some(leader) = zabs.leader()
                && !zabs.order.values().any(|command| *command == last)
            {
                zabs.request(n(leader), last);
            }
            zabs.settle();
            if zabs.nodes().all(|node| zabs.delivered(node).contains(&last)) {
                return;
            }
            zabs.fire_all(ZabTimer::Tick);
            zabs.settle();
            zabs.fire_all(ZabTimer::Election);
            let node = random.node(zabs);
            if round % 4 == 3 {
                zabs.fire_if_armed(node, ZabTimer::Timeout);
            }
        }
        panic!("the healed cluster does not deliver");
    }
}

/// Zab's properties hold on every walk, and when the faults end the cluster delivers again.
#[test]
fn random_walks_are_safe_and_end_well() {
    let (mut crashes, mut delivered, mut epochs) = (0, 0, 0);
    for seed in 0..300 {
        let mut monitored = Monitored::new("correct", seed);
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
    assert!(crashes > 1000 && delivered > 3000 && epochs > 1000, "{crashes} {delivered} {epochs}");
}

/// Those that few coincidences show. For the others there is the swarm, and a scenario each (tests/broken.rs).
const SOON: [&str; 4] = ["propose-to-synced", "keep-tail", "broadcast-unsynced", "hole-in-diff"];

/// The same walks find variants: some property of the card falls.
#[test]
fn random_walks_find_variants() {
    for card in Zab::INFO.variants.iter().filter(|card| SOON.contains(&card.id)) {
        let found = (0..3000).find(|seed| {
            let mut monitored = Monitored::new(card.id, *seed);
            (0..3000).any(|_| monitored.step().is_some())
        });
        println!("{}: seed {found:?}", card.id);
        assert!(found.is_some(), "{}", card.id);
    }
}

/// Whatever comes, from whomever, in whatever state: no panic, and nothing is delivered that nobody asked for.
#[test]
fn any_message_at_any_time_is_no_panic() {
    let mut seen: Vec<Envelope<ZabMessage>> = Vec::new();
    for seed in 0..60 {
        let mut monitored = Monitored::new("correct", seed);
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
        let mut zabs = Cluster::<Zab>::new(3, "correct", &[]);
        for _ in 0..200 {
            let Envelope { from, to, message, .. } = seen[random.below(seen.len())].clone();
            if from.0 < 3 && to.0 < 3 && from != to {
                zabs.receive(to, from, message);
            }
            if random.per_mille(300) {
                let ids = zabs.in_flight(|_| true);
                ids.first().into_iter().for_each(|id| zabs.deliver(*id));
            }
        }
        let fine = |c: &consensus_protocols::protocol::Command| c.client.0 <= 2;
        assert!((0..3).all(|node| zabs.delivered(n(node)).iter().all(fine)));
    }
}
