//! Randomised tests of Ben-Or. A run starts with a chaos phase: loss, duplication, reordering, arbitrary timeouts,
//! crashes between any two writes, and restarts. Then every message eventually arrives, in any order, and every running
//! node must decide.

use super::rig::{BenOrCluster, ONE, ZERO};
use consensus_protocols::protocol::{Fact, NodeId, SettingValue, Value};
use consensus_protocols::protocols::ben_or::variant::VARIANTS;
use consensus_protocols::protocols::ben_or::{BenOr, Retry};
use std::collections::BTreeMap;
use test_support::effort::TestEffort;
use test_support::harness::{Cluster, Random};

struct Run {
    cluster: Cluster<BenOr>,
    random: Random,
    inputs: Vec<Value>,
    /// What was proposed in each round.
    proposed: BTreeMap<u64, Value>,
    read: usize,
    loss: u64,
    crashes: u64,
}

impl Run {
    fn new(variant: &str, seed: u64) -> Run {
        let mut random = Random(seed);
        let nodes = 1 + random.below(7) as u8;
        let max_f = (u64::from(nodes) - 1) / 2;
        let f = if max_f > 0 && random.per_mille(300) { 1 + random.next_u64() % max_f } else { 0 };
        let mut cluster: Cluster<BenOr> = Cluster::new(nodes, variant, &[("f", SettingValue::Integer(f))]);
        for node in cluster.nodes() {
            if random.per_mille(400) {
                cluster.hold_disk(node);
            }
        }
        let (loss, crashes) = ([0, 50, 400][random.below(3)], [0, 10, 60][random.below(3)]);
        // In variant B6, a node of a tiny cluster is a quorum by itself, and would advance through rounds without
        // waiting. Use five nodes instead.
        let is_own_quorum = 2 * cluster.config.need <= usize::from(nodes) && cluster.config.need < 2;
        let cluster = if is_own_quorum { Cluster::new(5, variant, &[]) } else { cluster };
        let nodes = cluster.slots.len() as u8;
        let mut run = Run { cluster, random, inputs: Vec::new(), proposed: BTreeMap::new(), read: 0, loss, crashes };
        for node in 0..nodes {
            if run.random.per_mille(800) {
                run.propose_random(node);
            }
        }
        run
    }

    fn propose_random(&mut self, node: u8) {
        let value = if self.random.per_mille(500) { ZERO } else { ONE };
        if self.cluster.up(NodeId(node)) {
            self.inputs.push(value);
            self.cluster.propose(node, value);
        }
    }

    fn step(&mut self, crashes: u64, loss: u64) {
        let node = self.random.node(&self.cluster);
        if self.random.per_mille(crashes) {
            if self.cluster.up(node) { self.cluster.crash(node) } else { self.cluster.restart(node) }
        } else if self.random.per_mille(250) {
            self.cluster.write_one(node);
        } else if self.cluster.network.is_empty() || self.random.per_mille(20) {
            self.cluster.fire_if_armed(node, Retry);
        } else {
            let at = self.random.below(self.cluster.network.len());
            let id = self.cluster.network[at].id;
            match self.random.next_u64() % 1000 {
                lost if lost < loss => self.cluster.lose_where(|e| e.id == id),
                dice if dice < loss + 30 => self.cluster.deliver_copy(id),
                _ => self.cluster.deliver(id),
            }
        }
    }

    /// Checks safety, and returns the name of a violated property as the error.
    fn check(&mut self) -> Result<(), &'static str> {
        for &(_, fact) in &self.cluster.history[self.read..] {
            if let Fact::Proposes { ballot, command, .. } = fact
                && *self.proposed.entry(ballot).or_insert(command.value) != command.value
            {
                return Err("At most one proposed value per round");
            }
        }
        self.read = self.cluster.history.len();
        if self.cluster.disorder.is_some() {
            return Err("Agreement");
        }
        if self.cluster.order.values().any(|command| !self.inputs.contains(&command.value)) {
            return Err("Validity");
        }
        Ok(())
    }

    fn chaos(&mut self, steps: usize) -> Result<(), &'static str> {
        for _ in 0..steps {
            self.step(self.crashes, self.loss);
            self.check()?;
        }
        Ok(())
    }

    /// Restarts all but at most f nodes, and runs without faults until every running node has decided. Returns the
    /// highest round reached.
    fn run_until_decided(&mut self) -> Result<u64, &'static str> {
        let mut down: Vec<NodeId> = self.cluster.nodes().filter(|node| !self.cluster.up(*node)).collect();
        let spare = if self.random.per_mille(500) { self.cluster.config.f } else { 0 };
        while down.len() > spare {
            self.cluster.restart(down.pop().expect("one that is down"));
        }
        let begun = self.cluster.nodes().any(|node| self.cluster.slots[node.index()].disk.round > 0);
        if !begun {
            let first = self.cluster.nodes().find(|node| self.cluster.up(*node)).expect("one that is up");
            self.propose_random(first.0);
        }
        for _ in 0..200_000 {
            if self.cluster.nodes().all(|node| !self.cluster.up(node) || self.cluster.decided(node.0).is_some()) {
                return Ok(self
                    .cluster
                    .nodes()
                    .map(|node| self.cluster.slots[node.index()].disk.round)
                    .max()
                    .unwrap_or(0));
            }
            self.step(0, 0);
            self.check()?;
        }
        Err("Termination")
    }
}

#[test]
fn chaos_breaks_nothing() {
    let mut decided = 0;
    let effort = TestEffort::new(1_500, 6_000);
    for seed in effort.seeds() {
        let mut run = Run::new("correct", seed);
        assert_eq!(run.chaos(300), Ok(()), "seed {seed}: {:?}", run.cluster.disorder);
        decided += usize::from(!run.cluster.order.is_empty());
    }
    assert!(decided > effort.scaled(2_000), "the runs get somewhere: {decided}");
}

/// "Terminates with probability 1": within few rounds, whatever happened before.
#[test]
fn nodes_decide_once_the_faults_end() {
    let (mut longest, mut split) = (0, 0);
    let effort = TestEffort::new(1_000, 3_000);
    for seed in effort.seeds() {
        let mut run = Run::new("correct", seed);
        let steps = run.random.below(200);
        assert_eq!(run.chaos(steps), Ok(()), "seed {seed}");
        let rounds = run.run_until_decided().unwrap_or_else(|broken| panic!("seed {seed}: {broken}"));
        longest = longest.max(rounds);
        split += usize::from(rounds > 1);
    }
    println!("at most {longest} rounds; {split} runs took more than one");
    assert!(split > effort.scaled(200), "coins are tossed: {split}");
    assert!(longest < 200, "{longest}");
}

/// The same runs find every variant that breaks safety.
#[test]
fn chaos_finds_every_safety_variant() {
    for card in VARIANTS.iter().filter(|card| card.breaks != "Termination") {
        let found = (0..40_000).find(|seed| {
            let mut run = Run::new(card.id, *seed);
            run.chaos(300).and_then(|()| run.run_until_decided()).is_err_and(|broken| broken == card.breaks)
        });
        println!("{}: seed {found:?}", card.id);
        assert!(found.is_some(), "{} was not found", card.id);
    }
}

/// The variants that break liveness are still safe.
#[test]
fn a_run_without_a_decision_is_still_safe() {
    for card in VARIANTS.iter().filter(|card| card.breaks == "Termination") {
        for seed in TestEffort::new(250, 1_000).seeds() {
            let mut run = Run::new(card.id, seed);
            assert_eq!(run.chaos(300), Ok(()), "{} seed {seed}", card.id);
        }
    }
}
