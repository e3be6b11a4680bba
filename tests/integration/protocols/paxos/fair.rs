//! A fair scheduler for liveness tests: messages arrive within bounds, timers fire when due, and no node crashes.

use consensus_protocols::protocol::{Effect, NodeId, Protocol, Timer};
use std::collections::BTreeMap;
use test_support::harness::{Cluster, Envelope, Random};

/// Bounds on delays and on disk writes, in microseconds.
#[derive(Clone, Copy, Debug)]
pub(super) struct Bounds {
    pub delay: (u64, u64),
    pub disk: (u64, u64),
}

/// A maximum delay Δ of 50 ms, the simulation's default.
pub(super) const DEFAULT_BOUNDS: Bounds = Bounds { delay: (5_000, 50_000), disk: (100, 500) };

enum Due<P: Protocol> {
    Message(Envelope<P::Message>),
    Timer(NodeId, P::Timer),
    Disk(NodeId),
}

/// A sentinel timeout range for a timer that is already scheduled. A handler that resets the timer overwrites it.
const UNTOUCHED: (u64, u64) = (u64::MAX, u64::MAX);

/// The outcome of a fair run.
#[derive(Clone, Copy, Debug)]
pub(super) struct Outcome {
    /// How long it ran, in microseconds.
    pub time: u64,
    /// Whether it ended because nothing was left to happen.
    pub idle: bool,
}

struct Scheduler<P: Protocol> {
    now: u64,
    serial: u64,
    due: BTreeMap<(u64, u64), Due<P>>,
    armed: BTreeMap<(NodeId, P::Timer), (u64, u64)>,
    writing: Vec<bool>,
    random: Random,
    bounds: Bounds,
}

impl<P: Protocol> Scheduler<P> {
    fn add(&mut self, (min, max): (u64, u64), due: Due<P>) -> (u64, u64) {
        let at = self.now + min + self.random.next_u64() % (max - min + 1);
        self.serial += 1;
        self.due.insert((at, self.serial), due);
        (at, self.serial)
    }

    /// Schedules the messages, writes and timers that the last step produced.
    fn schedule_effects(&mut self, cluster: &mut Cluster<P>) {
        for envelope in cluster.take_all() {
            self.add(self.bounds.delay, Due::Message(envelope));
        }
        for node in cluster.nodes() {
            let slot = &mut cluster.slots[node.index()];
            if matches!(slot.waiting.front(), Some(Effect::Persist)) && !self.writing[node.index()] {
                self.writing[node.index()] = true;
                self.add(self.bounds.disk, Due::Disk(node));
            }
            for &(timer, _) in P::Timer::ALL {
                let wanted = slot.timers.get(&timer).copied();
                if wanted == Some(UNTOUCHED) {
                    continue;
                }
                if let Some(key) = self.armed.remove(&(node, timer)) {
                    self.due.remove(&key);
                }
                if let Some(range) = wanted {
                    let key = self.add(range, Due::Timer(node, timer));
                    self.armed.insert((node, timer), key);
                    slot.timers.insert(timer, UNTOUCHED);
                }
            }
        }
    }
}

impl<P: Protocol> Scheduler<P> {
    /// Returns pending messages to the cluster's network, and sets each timer to its remaining time.
    fn put_back(self, cluster: &mut Cluster<P>) {
        for ((at, _), due) in self.due {
            match due {
                Due::Message(envelope) => cluster.network.push(envelope),
                Due::Timer(node, timer) => {
                    let left = at.saturating_sub(self.now);
                    cluster.slots[node.index()].timers.insert(timer, (left, left));
                }
                Due::Disk(_) => {}
            }
        }
    }
}

/// Runs until `done`, until nothing is left to happen, or until `limit` microseconds have passed.
pub(super) fn run<P: Protocol>(
    cluster: &mut Cluster<P>,
    bounds: Bounds,
    seed: u64,
    limit: u64,
    done: impl Fn(&Cluster<P>) -> bool,
) -> Outcome {
    let mut scheduler = Scheduler {
        now: 0,
        serial: 0,
        due: BTreeMap::new(),
        armed: BTreeMap::new(),
        writing: vec![false; cluster.slots.len()],
        random: Random(seed),
        bounds,
    };
    for slot in &mut cluster.slots {
        slot.slow = true;
    }
    scheduler.schedule_effects(cluster);
    while !done(cluster) {
        let Some((&(at, serial), _)) = scheduler.due.first_key_value() else {
            return Outcome { time: scheduler.now, idle: true };
        };
        if at > limit {
            scheduler.now = limit;
            break;
        }
        let due = scheduler.due.remove(&(at, serial)).expect("just seen");
        scheduler.now = at;
        match due {
            Due::Message(Envelope { from, to, message, .. }) => cluster.receive(to, from, message),
            Due::Timer(node, timer) => {
                scheduler.armed.remove(&(node, timer));
                cluster.fire(node, timer);
            }
            Due::Disk(node) => {
                scheduler.writing[node.index()] = false;
                cluster.write_one(node);
            }
        }
        scheduler.schedule_effects(cluster);
    }
    let time = scheduler.now;
    scheduler.put_back(cluster);
    Outcome { time, idle: false }
}
