//! Compares the monitors of FIFO, causal and total order with the definitions, on small random histories. Each monitor
//! must report the first violation at the delivery that causes it.

use super::*;
use proptest::prelude::*;
use std::collections::BTreeSet;

#[derive(Clone, Copy, Debug)]
enum Step {
    Broadcast {
        node: usize,
    },
    /// Delivers a message that the node lacks. `which` selects it, modulo the number of such messages.
    Deliver {
        node: usize,
        which: usize,
    },
    Restart {
        node: usize,
    },
}

fn step(n: usize) -> impl Strategy<Value = Step> {
    prop_oneof![
        4 => (0..n).prop_map(|node| Step::Broadcast { node }),
        12 => (0..n, any::<usize>()).prop_map(|(node, which)| Step::Deliver { node, which }),
        1 => (0..n).prop_map(|node| Step::Restart { node }),
    ]
}

/// A reference model that applies the three definitions directly, and records the first event that violates each.
#[derive(Default)]
struct History {
    /// Sender of each message, in the order of broadcasts.
    senders: Vec<usize>,
    /// The causal predecessors of each message.
    causes: Vec<BTreeSet<usize>>,
    /// The messages in each node's causal past.
    past: Vec<BTreeSet<usize>>,
    /// The messages that each node has delivered since it last started, in order.
    delivered: Vec<Vec<usize>>,
    /// The messages that any node has ever delivered.
    ever_delivered: BTreeSet<usize>,
    /// A sender's last messages before a restart, which no node had delivered by then. They may never have reached the
    /// sender's disk, and so may not count as broadcasts. FIFO and causal order ignore them.
    doubtful: BTreeSet<usize>,
    fifo: Option<u32>,
    causal: Option<u32>,
    total: Option<u32>,
}

impl History {
    fn new(n: usize) -> Self {
        History { past: vec![BTreeSet::new(); n], delivered: vec![Vec::new(); n], ..History::default() }
    }

    fn step(&mut self, run: &mut Run, step: Step) {
        match step {
            Step::Broadcast { node } => {
                let message = self.senders.len();
                if message == 26 {
                    return;
                }
                run.request(node as u8, letter(message));
                self.senders.push(node);
                self.causes.push(self.past[node].clone());
                self.past[node].insert(message);
            }
            Step::Deliver { node, which } => {
                let missing: Vec<_> = (0..self.senders.len()).filter(|m| !self.delivered[node].contains(m)).collect();
                if missing.is_empty() {
                    return;
                }
                let message = missing[which % missing.len()];
                let event = run.deliver(node as u8, self.delivered[node].len() as u64 + 1, letter(message));
                self.deliver(node, message, event);
            }
            Step::Restart { node } => {
                run.restart(node as u8, false);
                self.delivered[node].clear();
                // A node remembers nothing of what it delivered, but its own messages stay in its past.
                let own = (0..self.senders.len()).filter(|m| self.senders[*m] == node);
                let last = own.clone().filter(|m| self.ever_delivered.contains(m)).max();
                self.doubtful.extend(own.clone().filter(|m| Some(*m) > last));
                let own = own.filter(|m| !self.doubtful.contains(m));
                let own: BTreeSet<_> = own.flat_map(|m| self.causes[m].iter().copied().chain([m])).collect();
                self.past[node] = own;
            }
        }
    }

    fn deliver(&mut self, node: usize, message: usize, event: u32) {
        if !self.doubtful.contains(&message) {
            self.check_predecessors(node, message, event);
            let learned: Vec<_> = self.causes[message].iter().copied().chain([message]).collect();
            self.past[node].extend(learned);
            self.ever_delivered.insert(message);
        }
        self.delivered[node].push(message);
        if !self.is_totally_ordered() {
            self.total.get_or_insert(event);
        }
    }

    /// Records a FIFO or causal violation if `node` has not delivered all predecessors of `message`.
    fn check_predecessors(&mut self, node: usize, message: usize, event: u32) {
        let list = &self.delivered[node];
        let before = |m: &usize| list.contains(m);
        let of_sender = |m: &usize| self.senders[*m] == self.senders[message] && !self.doubtful.contains(m);
        if !(0..message).filter(of_sender).all(|m| before(&m)) {
            self.fifo.get_or_insert(event);
        }
        if !self.causes[message].iter().all(before) {
            self.causal.get_or_insert(event);
        }
    }

    /// Returns whether every two nodes deliver their common messages in the same order.
    fn is_totally_ordered(&self) -> bool {
        let index_of = |node: usize, m: usize| self.delivered[node].iter().position(|other| *other == m);
        let all = self.senders.len();
        (0..self.delivered.len()).all(|p| {
            (0..p).all(|q| {
                (0..all).all(|a| {
                    (0..a).all(|b| match (index_of(p, a), index_of(p, b), index_of(q, a), index_of(q, b)) {
                        (Some(pa), Some(pb), Some(qa), Some(qb)) => (pa < pb) == (qa < qb),
                        _ => true,
                    })
                })
            })
        })
    }
}

fn letter(message: usize) -> char {
    char::from(b'a' + message as u8)
}

proptest! {
    #![proptest_config(cases(6000))]

    #[test]
    fn orders_are_what_their_definitions_say((n, steps) in (2usize..=5).prop_flat_map(|n| {
        (Just(n), prop::collection::vec(step(n), 1..50))
    })) {
        let mut run = Run::new(protocol_info(Problem::Broadcast, &[Name::NoCreation, Name::NoDuplication]), n);
        let mut history = History::new(n);
        for step in steps {
            history.step(&mut run, step);
        }
        prop_assert_eq!(run.found(Name::FifoOrder), history.fifo);
        prop_assert_eq!(run.found(Name::CausalOrder), history.causal);
        prop_assert_eq!(run.found(Name::TotalOrder), history.total);
        prop_assert!(run.monitor.violated().is_none());
    }

    #[test]
    fn a_causal_history_stays_causal((n, steps) in (2usize..=4).prop_flat_map(|n| {
        (Just(n), prop::collection::vec(step(n), 1..60))
    })) {
        // Deliver a message only after its causal predecessors, so that only total order can be violated.
        let mut run = Run::new(registry::find("causal").expect("registered"), n);
        let mut history = History::new(n);
        for step in steps {
            let causal_step = match step {
                Step::Restart { .. } => continue,
                Step::Broadcast { .. } => Some(step),
                Step::Deliver { node, which } => {
                    let list = &history.delivered[node];
                    let ready = |m: &usize| !list.contains(m) && history.causes[*m].iter().all(|c| list.contains(c));
                    let ready: Vec<_> = (0..history.senders.len()).filter(ready).collect();
                    let chosen = (!ready.is_empty()).then(|| ready[which % ready.len()]);
                    let missing: Vec<_> = (0..history.senders.len()).filter(|m| !list.contains(m)).collect();
                    chosen.and_then(|m| missing.iter().position(|o| *o == m)).map(|which| Step::Deliver { node, which })
                }
            };
            if let Some(causal_step) = causal_step {
                history.step(&mut run, causal_step);
            }
        }
        run.holds(Name::CausalOrder);
        run.holds(Name::FifoOrder);
        prop_assert_eq!(run.found(Name::TotalOrder), history.total);
    }
}
