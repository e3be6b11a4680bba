//! Randomised tests of Paxos. A run starts with a chaos phase: loss, duplication, reordering, arbitrary timeouts,
//! crashes between any two writes, and restarts. A fair phase without faults follows, in which every running node must
//! decide. The seed determines the run.

use super::fair::{self, Bounds, DEFAULT_BOUNDS, Outcome};
use consensus_protocols::protocol::{Command, Message, NodeId, NodeSet, SettingValue, majority};
use consensus_protocols::protocols::paxos::message::PaxosMessage;
use consensus_protocols::protocols::paxos::variant::VARIANTS;
use consensus_protocols::protocols::paxos::{Paxos, PaxosTimer};
use test_support::effort::TestEffort;
use test_support::harness::{BallotOracle, Cluster, Envelope, Random, n, value};

struct Run {
    cluster: Cluster<Paxos>,
    random: Random,
    /// How many of a thousand messages of each kind are lost in this run: few, many or nearly all.
    loss: [u64; PaxosMessage::KINDS.len()],
    /// How many of a thousand links are stalled at any time.
    slow: u64,
    seed: u64,
    steps: u64,
    /// The id of the first message that `lose_some` has not yet considered.
    next_id: u64,
    /// How many of a thousand steps fire a timer, and how many stop or start a node.
    timers: usize,
    crashes: usize,
    /// The maximum number of requests.
    requests: usize,
    asked: Vec<Command>,
    oracle: BallotOracle,
    /// The only property that ends the run, if there is one.
    only: Option<&'static str>,
}

impl Run {
    fn new(variant: &str, nodes: u8, seed: u64) -> Run {
        let mut random = Random(seed);
        let given = [("distinguished_learner", SettingValue::Flag(random.per_mille(250)))];
        let mut cluster = Cluster::new(nodes, variant, &given);
        for at in 0..nodes {
            if random.per_mille(500) {
                cluster.hold_disk(n(at));
            }
        }
        let loss = std::array::from_fn(|_| [30, 30, 300, 900][random.below(4)]);
        let slow = if random.per_mille(700) { random.next_u64() % 700 } else { 0 };
        let (timers, crashes) = ([5, 20, 60, 120][random.below(4)], [0, 10, 80][random.below(3)]);
        let requests = 2 + random.below(4);
        Run {
            cluster,
            random,
            loss,
            slow,
            seed,
            steps: 0,
            next_id: 0,
            timers,
            crashes,
            requests,
            asked: Vec::new(),
            oracle: BallotOracle::default(),
            only: None,
        }
    }

    /// Returns a violated property as the error.
    fn check(&mut self) -> Result<(), &'static str> {
        let mut violated = self.oracle.check(&self.cluster, |_| false);
        for slot in &self.cluster.slots {
            let is_invalid =
                |command: &Command| !self.asked.contains(command) || Some(*command) != self.oracle.chosen(1);
            violated.extend((slot.delivered.len() > 1).then_some("Integrity"));
            violated.extend(slot.delivered.first().is_some_and(is_invalid).then_some("Validity"));
        }
        violated.into_iter().find(|name| self.only.is_none_or(|only| only == *name)).map_or(Ok(()), Err)
    }

    /// Takes one random step.
    fn step(&mut self) {
        self.steps += 1;
        let node = self.random.node(&self.cluster);
        let timers = 650 + self.timers;
        let crashes = timers + self.crashes;
        let step = self.random.below(1000);
        if step < 650 {
            self.message();
        } else if step < timers && self.cluster.armed(node.0, PaxosTimer::Retry) {
            self.cluster.fire(node, PaxosTimer::Retry);
        } else if (timers..crashes).contains(&step) {
            if self.cluster.up(node) { self.cluster.crash(node) } else { self.cluster.restart(node) }
        } else if step >= 970 && self.cluster.up(node) && self.asked.len() < self.requests {
            let command = value(self.asked.len() as u32 + 1);
            self.asked.push(command);
            self.cluster.request(node, command);
        } else {
            self.cluster.write_one(node);
        }
    }

    /// Delivers or duplicates a random message, unless its link is stalled.
    fn message(&mut self) {
        if self.cluster.network.is_empty() {
            return;
        }
        let at = self.random.below(self.cluster.network.len());
        let envelope = &self.cluster.network[at];
        let id = envelope.id;
        // A different set of links is stalled in each interval of 60 steps, which delays their messages.
        let link = (u64::from(envelope.from.0) << 8) | u64::from(envelope.to.0);
        let interval_and_link = ((self.steps / 60) << 16) | link;
        if Random(self.seed ^ interval_and_link).per_mille(self.slow) {
            return;
        }
        if self.random.per_mille(50) { self.cluster.deliver_copy(id) } else { self.cluster.deliver(id) }
    }

    /// Drops a random subset of the messages that the last step sent.
    fn lose_some(&mut self) {
        let (first, loss, random) = (self.next_id, &self.loss, &mut self.random);
        let next = self.cluster.network.last().map_or(first, |e| e.id + 1).max(first);
        self.next_id = next;
        self.cluster.network.retain(|e| e.id < first || !random.per_mille(loss[usize::from(e.message.kind())]));
    }

    /// Takes `steps` random steps, and checks safety after each.
    fn chaos(&mut self, steps: usize) -> Result<(), &'static str> {
        for _ in 0..steps {
            self.step();
            self.lose_some();
            self.check()?;
        }
        Ok(())
    }

    /// Restarts crashed nodes. In half of the runs, a minority may stay down.
    fn heal(&mut self) {
        let keep_down =
            if self.random.per_mille(500) { self.cluster.slots.len() - majority(self.cluster.slots.len()) } else { 0 };
        let mut down = self.cluster.nodes().filter(|&node| !self.cluster.up(node)).collect::<Vec<_>>();
        while down.len() > keep_down {
            let at = self.random.below(down.len());
            self.cluster.restart(down.swap_remove(at));
        }
    }

    fn up(&self) -> impl Iterator<Item = NodeId> {
        self.cluster.nodes().filter(|&node| self.cluster.up(node))
    }

    /// Runs `count` ballots of random proposers. Each phase reaches a random subset of the acceptors, and the other
    /// messages may arrive much later. This finds rare quorum overlaps that single random steps miss.
    fn ballots(&mut self, count: usize) -> Result<(), &'static str> {
        for _ in 0..count {
            let proposer = self.random.node(&self.cluster);
            if self.cluster.disk(proposer.0).proposal.is_none() {
                let command = value(self.asked.len() as u32 + 1);
                self.asked.push(command);
                self.cluster.request(proposer, command);
            } else if self.cluster.armed(proposer.0, PaxosTimer::Retry) {
                self.cluster.fire(proposer, PaxosTimer::Retry);
            }
            for kind in ["Prepare", "Promise", "Accept", "Nack"] {
                let reached = NodeSet(self.random.next_u64() as u32);
                let between = |e: &Envelope<PaxosMessage>| match kind {
                    "Prepare" | "Accept" => e.from == proposer && reached.contains(e.to),
                    _ => e.to == proposer,
                };
                self.cluster.deliver_where(|e| e.is(kind) && between(e));
            }
            for _ in 0..self.random.below(4) {
                let late = self.random.below(self.cluster.network.len().max(1));
                match self.cluster.network.get(late).map(|e| (e.id, e.is("Accept") || self.random.per_mille(100))) {
                    Some((id, true)) if self.random.per_mille(200) => self.cluster.deliver_copy(id),
                    Some((id, true)) => self.cluster.deliver(id),
                    _ => {}
                }
            }
            let node = self.random.node(&self.cluster);
            match self.random.below(8) {
                0 => self.cluster.bounce(node.0),
                1 => self.cluster.hold_disk(node),
                2 => self.cluster.release_disk(node),
                _ => drop(self.cluster.write_one(node)),
            }
            self.check()?;
        }
        Ok(())
    }

    /// Returns whether a running node knows a value, which is the precondition of Termination.
    fn must_decide(&self) -> bool {
        self.up().any(|node| {
            let disk = self.cluster.disk(node.0);
            disk.proposal.is_some() || disk.accepted.is_some() || disk.decided.is_some()
        })
    }

    fn all_up_decided(cluster: &Cluster<Paxos>) -> bool {
        cluster.nodes().all(|node| !cluster.up(node) || cluster.decision(node.0).is_some())
    }

    fn run_fairly(&mut self, bounds: Bounds, limit: u64, done: fn(&Cluster<Paxos>) -> bool) -> Outcome {
        let seed = self.random.next_u64();
        fair::run(&mut self.cluster, bounds, seed, limit, done)
    }
}

/// Returns whether every undecided running node that knows a value has its timer armed or a write pending.
fn nobody_is_stuck(cluster: &Cluster<Paxos>) -> bool {
    cluster.nodes().filter(|&node| cluster.up(node) && cluster.slots[node.index()].waiting.is_empty()).all(|node| {
        let disk = cluster.disk(node.0);
        let undecided = disk.decided.is_none() && (disk.proposal.is_some() || disk.accepted.is_some());
        !undecided || cluster.armed(node.0, PaxosTimer::Retry)
    })
}

/// Safety under random faults.
#[test]
fn chaos_breaks_nothing() {
    let mut decided = 0;
    let effort = TestEffort::new(4_000, 20_000);
    for seed in effort.seeds() {
        let mut run = Run::new("correct", 1 + (seed % 7) as u8, seed);
        if let Err(broken) = run.chaos(300) {
            panic!("seed {seed}: {broken}: {:?}\n{:?}", run.cluster.disorder, run.cluster.history);
        }
        assert!(nobody_is_stuck(&run.cluster), "seed {seed}");
        decided += u32::from(run.oracle.chosen(1).is_some());
    }
    assert!(decided > effort.scaled(5_000), "the runs get somewhere: {decided}");
}

/// After the faults end, the nodes decide within the protocol's declared bound. If all are up, they then become idle.
#[test]
fn nodes_decide_once_the_faults_end() {
    let (base, factor) = consensus_protocols::protocols::paxos::config::INFO.liveness_bound;
    let bound = base * 1000 + factor * DEFAULT_BOUNDS.delay.1;
    let (mut tried, mut slowest) = (0, 0);
    let effort = TestEffort::new(2_000, 10_000);
    for seed in effort.seeds() {
        let mut run = Run::new("correct", 1 + (seed % 7) as u8, seed);
        let steps = run.random.below(300);
        run.chaos(steps).unwrap_or_else(|broken| panic!("seed {seed}: {broken}"));
        run.heal();
        let outcome = run.run_fairly(DEFAULT_BOUNDS, bound, Run::all_up_decided);
        let decided = Run::all_up_decided(&run.cluster);
        // Writes that were pending are done by now, so the disks are up to date.
        assert!(decided || !run.must_decide(), "seed {seed}: {outcome:?}");
        if decided {
            tried += 1;
            slowest = slowest.max(outcome.time);
        }
        run.check().unwrap_or_else(|broken| panic!("seed {seed}: {broken}"));
        let all_up = run.up().count() == run.cluster.slots.len();
        let outcome = run.run_fairly(DEFAULT_BOUNDS, 10 * bound, |_| false);
        assert!(outcome.idle || !all_up, "seed {seed}: all know, and somebody still talks");
    }
    println!("slowest of {tried}: {} ms", slowest / 1000);
    assert!(tried > effort.scaled(5000), "{tried}");
}

/// Many proposers, one after the other within a short time: the randomised back-off lets one through. The bound holds
/// with room to spare.
#[test]
fn many_propose_at_once() {
    let mut slowest = 0;
    for nodes in [2, 3, 5, 9, 25] {
        for seed in 0..60 {
            let mut run = Run::new("correct", nodes, seed);
            let mut time = 0;
            // The lowest ballots first, so that everybody is preempted.
            for at in 0..nodes {
                run.cluster.request(n(at), value(u32::from(at)));
                let pause = run.random.below(40_000) as u64;
                time += run.run_fairly(DEFAULT_BOUNDS, pause, Run::all_up_decided).time;
            }
            time += run.run_fairly(DEFAULT_BOUNDS, 60_000_000, Run::all_up_decided).time;
            assert!(Run::all_up_decided(&run.cluster), "{nodes} nodes, seed {seed}");
            slowest = slowest.max(time);
        }
    }
    println!("slowest: {} ms", slowest / 1000);
    assert!(slowest < 20_000_000);
}

/// Exponential back-off adapts to delays that are far longer than the initial timeouts.
#[test]
fn slow_networks_decide_too() {
    let slow = Bounds { delay: (100_000, 400_000), disk: (1_000, 20_000) };
    for seed in 0..200 {
        let mut run = Run::new("correct", 5, seed);
        for at in 0..5 {
            run.cluster.request(n(at), value(u32::from(at)));
        }
        run.run_fairly(slow, 120_000_000, Run::all_up_decided);
        assert!(Run::all_up_decided(&run.cluster), "seed {seed}");
    }
}

/// Safety under ballots that reach random subsets of the acceptors.
#[test]
fn chaotic_ballots_break_nothing() {
    for seed in TestEffort::new(4_000, 20_000).seeds() {
        let mut run = Run::new("correct", 3 + 2 * (seed % 2) as u8, seed);
        if let Err(broken) = run.ballots(20) {
            panic!("seed {seed}: {broken}: {:?}\n{:?}", run.cluster.disorder, run.cluster.history);
        }
    }
}

/// The random runs violate the declared property of every safety variant, which shows that they can detect bugs.
#[test]
fn chaos_finds_every_safety_variant() {
    for card in VARIANTS.iter().filter(|card| card.breaks != "Termination") {
        // Start near the first seed that exposes the rarest bug.
        let first = if card.id == "accept-leaves-promise" { 12_800 } else { 0 };
        let found = (first..first + 60_000).find(|seed| {
            let mut run = Run::new(card.id, 3 + 2 * (seed % 2) as u8, *seed);
            run.only = Some(card.breaks);
            run.ballots(20).is_err() || run.chaos(100).is_err()
        });
        println!("{}: seed {found:?}", card.id);
        assert!(found.is_some(), "{} was not found", card.id);
    }
}

/// The seed determines the run.
#[test]
fn the_seed_determines_the_run() {
    let history = |seed| {
        let mut run = Run::new("correct", 5, seed);
        run.chaos(500).expect("safe");
        run.heal();
        run.run_fairly(DEFAULT_BOUNDS, 60_000_000, Run::all_up_decided);
        run.cluster.history
    };
    assert_eq!(history(11), history(11));
    assert_ne!(history(11), history(12));
}
