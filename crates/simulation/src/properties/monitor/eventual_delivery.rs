//! The liveness of broadcast: Validity (Cachin et al., BEB1) and Agreement (RB4, TOB4).
//!
//! Validity is taken in its strong form: every correct node delivers what a correct node broadcasts. Where Agreement is
//! promised, the two forms are equivalent; where it is not (best-effort broadcast), the strong form is the promise. A
//! node that has crashed is faulty from then on, unless the protocol recovers from restarts. If the sender of a message
//! crashes, Validity does not ask for the message any more, but Agreement does as soon as a correct node has delivered
//! it: such messages are kept in `late`.
//!
//! One pointer per node moves over all messages when liveness is judged, so that deliveries cost nothing here.

use super::findings::Findings;
use super::liveness::{self, Pending};
use crate::properties::history::BroadcastMessage;
use crate::properties::name::Name;
use crate::properties::observation::{Conditions, Moment};
use crate::properties::run_history::broadcasts::{BroadcastRecord, Broadcasts};
use crate::properties::sentence::{Sentence, say};
use consensus_protocols::persistent_map::PersistentMap;
use consensus_protocols::protocol::{NodeId, NodeSet};

/// What every node still has to deliver.
#[derive(Clone, Debug)]
pub struct EventualDelivery {
    restarts: bool,
    faulty: NodeSet,
    /// The nodes that have restarted, and have begun a new list of deliveries.
    restarted: NodeSet,
    /// When each node last started or resumed, in µs.
    active_since: Vec<u64>,
    /// By node: it has delivered all messages before this one that a correct node broadcast.
    valid: Vec<u32>,
    /// By node: it has delivered all messages before this one that a correct node delivered, except those in `late`.
    agreed: Vec<u32>,
    /// The messages that a node delivered after their senders had crashed.
    late: PersistentMap<u32>,
}

impl EventualDelivery {
    /// Creates the state of `nodes` nodes. `restarts`: the protocol recovers from restarts.
    pub fn new(nodes: usize, restarts: bool) -> Self {
        EventualDelivery {
            restarts,
            faulty: NodeSet::default(),
            restarted: NodeSet::default(),
            active_since: vec![0; nodes],
            valid: vec![0; nodes],
            agreed: vec![0; nodes],
            late: PersistentMap::default(),
        }
    }

    /// A node delivers `message`.
    pub fn delivered(&mut self, message: &BroadcastMessage) {
        if !self.is_binding(message.number, message.sender) {
            self.late.insert(message.id, ());
        }
    }

    /// `node` crashes.
    pub fn crashed(&mut self, node: NodeId) {
        self.faulty.insert(node);
    }

    /// `node` goes on after a pause.
    pub fn resumed(&mut self, moment: &Moment, node: NodeId) {
        self.active_since[node.index()] = moment.at;
    }

    /// `node` starts again.
    pub fn restarted(&mut self, moment: &Moment, node: NodeId) {
        self.resumed(moment, node);
        if self.restarts {
            self.faulty.remove(node);
            self.restarted.insert(node);
            // Its list of deliveries is empty again, and its own broadcasts count again.
            self.valid.fill(0);
            self.agreed.fill(0);
        }
    }

    /// Returns whether Validity asks for a message: its sender is correct and did broadcast it.
    fn is_binding(&self, number: u32, sender: NodeId) -> bool {
        number > 0 && !self.faulty.contains(sender)
    }

    /// Returns the correct nodes that have delivered a message.
    fn correct_deliverers(&self, message: &BroadcastRecord) -> NodeSet {
        message.delivered.difference(self.faulty)
    }

    /// Judges both properties.
    pub fn judge(&mut self, findings: &mut Findings, history: &Broadcasts, conditions: &Conditions<'_>) {
        let correct = NodeId::all(self.active_since.len()).filter(|node| !self.faulty.contains(*node));
        let nodes: Vec<NodeId> = correct.filter(|node| conditions.must_deliver.contains(*node)).collect();
        if findings.is_open(Name::Validity) {
            let pending = nodes.iter().filter_map(|node| self.validity(history, *node, conditions.must_deliver));
            let pending = pending
                .min_by_key(|(since, ..)| *since)
                .map(|(since, node, message)| Pending { since, what: self.lacks(node, message) });
            liveness::judge(findings, Name::Validity, pending, conditions);
        }
        if findings.is_open(Name::Agreement) {
            self.forget_settled(history);
            let pending = nodes.iter().filter_map(|node| self.agreement(history, *node, conditions.must_deliver));
            let pending = pending.min_by_key(|(since, ..)| *since).map(|(since, node, message)| {
                let other = self.correct_deliverers(message).intersection(conditions.must_deliver);
                let other = other.iter().next().unwrap_or(message.sender);
                Pending { since, what: self.lacks(node, message).then(&say!(", which {} delivered", other)) }
            });
            liveness::judge(findings, Name::Agreement, pending, conditions);
        }
    }

    /// Says that `node` has not delivered a message. It can have delivered another one with the same value.
    fn lacks(&self, node: NodeId, message: &BroadcastRecord) -> Sentence {
        let what = match message.number {
            0 => say!("a message of {} ({})", message.sender, message.command),
            number => say!("message {} of {} ({})", u64::from(number), message.sender, message.command),
        };
        liveness::lacks(node, self.restarted, &what)
    }

    /// Returns the oldest message of a correct, connected node that `node` has not delivered, and since when it is
    /// pending.
    fn validity<'a>(
        &mut self,
        history: &'a Broadcasts,
        node: NodeId,
        connected: NodeSet,
    ) -> Option<(u64, NodeId, &'a BroadcastRecord)> {
        let faulty = self.faulty;
        let is_pending = |id: &u32| {
            let message = history.record(*id);
            !message.delivered.contains(node) && message.number > 0 && !faulty.contains(message.sender)
        };
        let pointer = &mut self.valid[node.index()];
        *pointer = (*pointer..history.len()).find(is_pending).unwrap_or(history.len());
        let mut pending = (*pointer..history.len()).filter(is_pending).map(|id| history.record(id));
        let message = pending.find(|message| connected.contains(message.sender))?;
        Some((self.since(node, message), node, message))
    }

    /// Returns the oldest message that a correct, connected node has delivered and `node` has not, and since when it is
    /// pending.
    fn agreement<'a>(
        &mut self,
        history: &'a Broadcasts,
        node: NodeId,
        connected: NodeSet,
    ) -> Option<(u64, NodeId, &'a BroadcastRecord)> {
        let may_be_pending = |id: &u32| {
            let message = history.record(*id);
            let binding = self.is_binding(message.number, message.sender);
            !message.delivered.contains(node) && (binding || !self.correct_deliverers(message).is_empty())
        };
        let pointer = (self.agreed[node.index()]..history.len()).find(may_be_pending).unwrap_or(history.len());
        self.agreed[node.index()] = pointer;
        let is_pending = |message: &&BroadcastRecord| {
            !message.delivered.contains(node) && !self.correct_deliverers(message).is_disjoint(connected)
        };
        let late = self.late.iter().map(|(id, ())| history.record(*id)).find(is_pending);
        let message = (pointer..history.len()).map(|id| history.record(id)).find(is_pending);
        let message = late.into_iter().chain(message).min_by_key(|message| message.at)?;
        Some((self.since(node, message), node, message))
    }

    /// Drops the messages from `late` that every correct node has delivered, or that none has any more.
    fn forget_settled(&mut self, history: &Broadcasts) {
        let correct = NodeId::all(self.active_since.len()).filter(|node| !self.faulty.contains(*node)).count();
        let is_open = |id: &u32| (1..correct).contains(&self.correct_deliverers(history.record(*id)).len());
        if !self.late.iter().all(|(id, ())| is_open(id)) {
            let mut late = PersistentMap::default();
            for (id, ()) in self.late.iter().filter(|(id, ())| is_open(id)) {
                late.insert(*id, ());
            }
            self.late = late;
        }
    }

    /// Returns since when `node` could have delivered `message`, in µs.
    fn since(&self, node: NodeId, message: &BroadcastRecord) -> u64 {
        message.at.max(self.active_since[node.index()]).max(self.active_since[message.sender.index()])
    }
}
