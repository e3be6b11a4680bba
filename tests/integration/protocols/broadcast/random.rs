//! Random walks of the broadcast protocols, with loss, duplication, reordering, slow disks, crashes, restarts and
//! duplicate requests. Safety is checked periodically. Once the faults end, every node must deliver every message.

use super::referee::{Broadcasts, Referee};
use consensus_protocols::protocol::{Command, NodeId, Protocol};
use consensus_protocols::protocols::best_effort::BestEffort;
use consensus_protocols::protocols::causal::Causal;
use consensus_protocols::protocols::fifo::Fifo;
use consensus_protocols::protocols::reliable::Reliable;
use consensus_protocols::protocols::sequencer::Sequencer;
use test_support::harness::{Cluster, Random, value};

const SAFETY: [&str; 5] = ["No duplication", "No creation", "FIFO order", "Causal order", "Total order"];

struct Run<P: Protocol> {
    cluster: Cluster<P>,
    referee: Referee,
    random: Random,
    asked: u32,
    /// Whether the nodes crash in this walk.
    crashes: bool,
    /// The number of messages lost per 1000.
    loss: u64,
    seed: u64,
    correct: bool,
}

impl<P: Protocol> Run<P>
where
    P::Stable: Broadcasts,
{
    fn new(variant: &str, seed: u64) -> Self {
        let mut random = Random(seed);
        let nodes = 2 + random.below(4) as u8;
        let (crashes, loss) = (random.per_mille(600), [0, 50, 300][random.below(3)]);
        let cluster = Cluster::new(nodes, variant, &[]);
        Run {
            cluster,
            referee: Referee::default(),
            random,
            asked: 0,
            crashes,
            loss,
            seed,
            correct: variant == "correct",
        }
    }

    fn step(&mut self) {
        let node = self.random.node(&self.cluster);
        let up = self.cluster.up(node);
        match self.random.below(20) {
            0..=2 if up => {
                self.asked += 1;
                self.referee.request(&mut self.cluster, node, value(self.asked));
            }
            3 if up && self.asked > 0 => {
                // Repeat a request, but only at the node that first received it, and only after delivery.
                let number = 1 + self.random.below(self.asked as usize) as u32;
                if self.cluster.delivered(node).contains(&value(number)) && self.referee.was_asked(node, value(number))
                {
                    self.cluster.request(node, value(number));
                }
            }
            4 if self.crashes => self.crash_or_restart(node),
            5 => self.cluster.hold_disk(node),
            6 => self.cluster.release_disk(node),
            7 | 8 => {
                self.cluster.write_one(node);
            }
            9 => self.fire(node),
            _ => self.deliver_or_lose_message(),
        }
    }

    fn crash_or_restart(&mut self, node: NodeId) {
        if !self.cluster.up(node) {
            return self.cluster.restart(node);
        }
        let before: Vec<Command> = self.cluster.delivered(node).to_vec();
        self.cluster.crash(node);
        if self.random.per_mille(500) {
            self.cluster.restart(node);
            let again = self.cluster.delivered(node);
            let kept = again.starts_with(&before) || !self.correct;
            assert!(kept, "seed {}: {node} delivered {before:?}, then {again:?}", self.seed);
        }
    }

    fn fire(&mut self, node: NodeId) {
        if let Some(timer) = self.cluster.slots[node.index()].timers.keys().next().copied() {
            self.cluster.fire(node, timer);
        }
    }

    fn deliver_or_lose_message(&mut self) {
        if self.cluster.network.is_empty() {
            return;
        }
        let id = self.cluster.network[self.random.below(self.cluster.network.len())].id;
        if self.random.per_mille(self.loss) {
            self.cluster.lose_where(|m| m.id == id);
        } else if self.random.per_mille(100) {
            self.cluster.deliver_copy(id);
        } else {
            self.cluster.deliver(id);
        }
    }

    /// Restarts all crashed nodes, and runs until no message is in flight and no timer is armed.
    fn heal(&mut self) {
        for node in self.cluster.nodes() {
            self.cluster.release_disk(node);
            if !self.cluster.up(node) {
                self.cluster.restart(node);
            }
        }
        for _ in 0..100 {
            self.cluster.settle();
            if self.cluster.slots.iter().all(|slot| slot.timers.is_empty()) {
                return;
            }
            for node in self.cluster.nodes() {
                self.fire(node);
            }
        }
        panic!("seed {}: the links never come to rest", self.seed);
    }

    /// Runs the walk, and returns the first violation as the error.
    fn verdict(mut self) -> Result<(), String> {
        let promised = |property: &&&str| P::INFO.promises.contains(*property);
        let safety: Vec<&str> = SAFETY.iter().filter(promised).copied().collect();
        let with_seed = |why: String, seed: u64| format!("{why} (seed {seed})");
        for _ in 0..12 {
            for _ in 0..25 {
                self.step();
            }
            self.referee.judge(&self.cluster, &safety).map_err(|why| with_seed(why, self.seed))?;
        }
        self.heal();
        self.referee.judge(&self.cluster, &safety).map_err(|why| with_seed(why, self.seed))?;
        self.referee.judge(&self.cluster, P::INFO.promises).map_err(|why| with_seed(why, self.seed))?;
        if P::INFO.promises.contains(&"Total order") {
            assert_eq!(self.cluster.disorder, None, "seed {}", self.seed);
        }
        Ok(())
    }
}

fn walks<P: Protocol>(variant: &str, runs: u64) -> Vec<String>
where
    P::Stable: Broadcasts,
{
    (0..runs).filter_map(|seed| Run::<P>::new(variant, seed).verdict().err()).collect()
}

fn keeps_its_promises<P: Protocol>()
where
    P::Stable: Broadcasts,
{
    let broken = walks::<P>("correct", 400);
    assert!(broken.is_empty(), "{}", broken[0]);
}

#[test]
fn best_effort_keeps_its_promises() {
    keeps_its_promises::<BestEffort>();
}

#[test]
fn reliable_keeps_its_promises() {
    keeps_its_promises::<Reliable>();
}

#[test]
fn fifo_keeps_its_promises() {
    keeps_its_promises::<Fifo>();
}

#[test]
fn causal_keeps_its_promises() {
    keeps_its_promises::<Causal>();
}

#[test]
fn sequencer_keeps_its_promises() {
    keeps_its_promises::<Sequencer>();
}

/// The walks find a violation of the property that each broken variant declares. `no-relay` is excluded: it needs a
/// sender that never restarts, and here all nodes do.
#[test]
fn every_variant_is_caught_by_its_property() {
    fn caught<P: Protocol>(left_out: &[&str])
    where
        P::Stable: Broadcasts,
    {
        for variant in P::INFO.variants.iter().filter(|variant| !left_out.contains(&variant.id)) {
            let broken = walks::<P>(variant.id, 60);
            assert!(broken.iter().any(|why| why.starts_with(variant.breaks)), "{}: {broken:?}", variant.id);
        }
    }
    caught::<Reliable>(&["no-relay"]);
    caught::<Fifo>(&[]);
    caught::<Causal>(&[]);
    caught::<Sequencer>(&[]);
}
