//! Checks the liveness properties of broadcast: Validity (Cachin et al., BEB1) and Agreement (RB4, TOB4).
//!
//! Validity is taken in its strong form: every correct node delivers what a correct node broadcasts. Where Agreement is
//! promised, the two forms are equivalent; where it is not (best-effort broadcast), the strong form is the promise. A
//! node that has crashed is faulty from then on, unless the protocol recovers from restarts. If the sender of a message
//! crashes, Validity does not ask for the message any more, but Agreement does as soon as a correct node has delivered
//! it: such messages are kept in `late`.
//!
//! Each node has a cursor into the list of messages. It advances only when liveness is checked, which keeps deliveries
//! cheap.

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
    supports_recovery: bool,
    faulty: NodeSet,
    /// The nodes that have restarted, and have begun a new list of deliveries.
    restarted: NodeSet,
    /// When each node last started or resumed, in µs.
    active_since: Vec<u64>,
    /// For each node, the id below which it has delivered every message that a correct node broadcast.
    validity_cursors: Vec<u32>,
    /// For each node, the id below which it has delivered every message that a correct node delivered, except those in
    /// `late`.
    agreement_cursors: Vec<u32>,
    /// The messages that a node delivered after their senders had crashed.
    late: PersistentMap<u32>,
}

impl EventualDelivery {
    /// Creates the state for `nodes` nodes. `supports_recovery` says whether a crashed node may rejoin.
    pub fn new(nodes: usize, supports_recovery: bool) -> Self {
        EventualDelivery {
            supports_recovery,
            faulty: NodeSet::default(),
            restarted: NodeSet::default(),
            active_since: vec![0; nodes],
            validity_cursors: vec![0; nodes],
            agreement_cursors: vec![0; nodes],
            late: PersistentMap::default(),
        }
    }

    /// Records that some node has delivered `message`.
    pub fn on_delivery(&mut self, message: &BroadcastMessage) {
        if !self.is_required(message.number, message.sender) {
            self.late.insert(message.id, ());
        }
    }

    /// Marks `node` as faulty.
    pub fn on_crash(&mut self, node: NodeId) {
        self.faulty.insert(node);
    }

    /// Records that `node` has resumed after a pause.
    pub fn on_resume(&mut self, moment: &Moment, node: NodeId) {
        self.active_since[node.index()] = moment.at;
    }

    /// Records a restart. The node counts as correct again if the protocol supports recovery.
    pub fn on_restart(&mut self, moment: &Moment, node: NodeId) {
        self.on_resume(moment, node);
        if self.supports_recovery {
            self.faulty.remove(node);
            self.restarted.insert(node);
            // Its list of deliveries is empty again, and its own broadcasts count again.
            self.validity_cursors.fill(0);
            self.agreement_cursors.fill(0);
        }
    }

    /// Returns whether Validity requires a message to be delivered: its sender is correct, and it was not presumed lost
    /// in a crash (sequence number 0).
    fn is_required(&self, number: u32, sender: NodeId) -> bool {
        number > 0 && !self.faulty.contains(sender)
    }

    /// Returns the correct nodes that have delivered a message.
    fn correct_deliverers(&self, message: &BroadcastRecord) -> NodeSet {
        message.delivered.difference(self.faulty)
    }

    /// Checks Validity and Agreement, each by its longest-pending delivery.
    pub fn check_liveness(&mut self, findings: &mut Findings, history: &Broadcasts, conditions: &Conditions<'_>) {
        let correct = NodeId::all(self.active_since.len()).filter(|node| !self.faulty.contains(*node));
        let nodes: Vec<NodeId> = correct.filter(|node| conditions.must_deliver.contains(*node)).collect();
        if findings.is_checking(Name::Validity) {
            let pending =
                nodes.iter().filter_map(|node| self.pending_for_validity(history, *node, conditions.must_deliver));
            let pending = pending
                .min_by_key(|(since, ..)| *since)
                .map(|(since, node, message)| Pending { since, description: self.describe_missing(node, message) });
            liveness::check(findings, Name::Validity, pending, conditions);
        }
        if findings.is_checking(Name::Agreement) {
            self.forget_settled(history);
            let pending =
                nodes.iter().filter_map(|node| self.pending_for_agreement(history, *node, conditions.must_deliver));
            let pending = pending.min_by_key(|(since, ..)| *since).map(|(since, node, message)| {
                let other = self.correct_deliverers(message).intersection(conditions.must_deliver);
                let other = other.iter().next().unwrap_or(message.sender);
                Pending {
                    since,
                    description: self.describe_missing(node, message).then(&say!(", which {} delivered", other)),
                }
            });
            liveness::check(findings, Name::Agreement, pending, conditions);
        }
    }

    /// Describes a missing delivery. It names the sender and the sequence number, since two messages can have the same
    /// value.
    fn describe_missing(&self, node: NodeId, message: &BroadcastRecord) -> Sentence {
        let description = match message.number {
            0 => say!("a message of {} ({})", message.sender, message.command),
            number => say!("message {} of {} ({})", u64::from(number), message.sender, message.command),
        };
        liveness::describe_missing(node, self.restarted, &description)
    }

    /// Returns the oldest message of a correct, connected node that `node` has not delivered, and since when it is
    /// pending.
    fn pending_for_validity<'a>(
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
        let cursor = &mut self.validity_cursors[node.index()];
        *cursor = (*cursor..history.len()).find(is_pending).unwrap_or(history.len());
        let mut pending = (*cursor..history.len()).filter(is_pending).map(|id| history.record(id));
        let message = pending.find(|message| connected.contains(message.sender))?;
        Some((self.pending_since(node, message), node, message))
    }

    /// Returns the oldest message that a correct, connected node has delivered and `node` has not, and since when it is
    /// pending.
    fn pending_for_agreement<'a>(
        &mut self,
        history: &'a Broadcasts,
        node: NodeId,
        connected: NodeSet,
    ) -> Option<(u64, NodeId, &'a BroadcastRecord)> {
        let may_be_pending = |id: &u32| {
            let message = history.record(*id);
            let is_required = self.is_required(message.number, message.sender);
            !message.delivered.contains(node) && (is_required || !self.correct_deliverers(message).is_empty())
        };
        let cursor =
            (self.agreement_cursors[node.index()]..history.len()).find(may_be_pending).unwrap_or(history.len());
        self.agreement_cursors[node.index()] = cursor;
        let is_pending = |message: &&BroadcastRecord| {
            !message.delivered.contains(node) && !self.correct_deliverers(message).is_disjoint(connected)
        };
        let late = self.late.iter().map(|(id, ())| history.record(*id)).find(is_pending);
        let message = (cursor..history.len()).map(|id| history.record(id)).find(is_pending);
        let message = late.into_iter().chain(message).min_by_key(|message| message.at)?;
        Some((self.pending_since(node, message), node, message))
    }

    /// Drops the messages from `late` that every correct node has delivered, or that none has any more.
    fn forget_settled(&mut self, history: &Broadcasts) {
        let correct = NodeId::all(self.active_since.len()).filter(|node| !self.faulty.contains(*node)).count();
        let is_partly_delivered = |id: &u32| (1..correct).contains(&self.correct_deliverers(history.record(*id)).len());
        if !self.late.iter().all(|(id, ())| is_partly_delivered(id)) {
            let mut late = PersistentMap::default();
            for (id, ()) in self.late.iter().filter(|(id, ())| is_partly_delivered(id)) {
                late.insert(*id, ());
            }
            self.late = late;
        }
    }

    /// Returns since when `node` could have delivered `message`, in µs.
    fn pending_since(&self, node: NodeId, message: &BroadcastRecord) -> u64 {
        message.at.max(self.active_since[node.index()]).max(self.active_since[message.sender.index()])
    }
}
