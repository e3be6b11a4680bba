//! Checks the liveness properties of broadcast: Validity (Cachin et al., BEB1) and Agreement (RB4, TOB4).
//!
//! Validity is taken in its strong form: every correct node delivers what a correct node broadcasts. Where Agreement is
//! promised, the two forms are equivalent; where it is not (best-effort broadcast), the strong form is the promise. A
//! node that has crashed is faulty from then on, unless the protocol recovers from restarts. If the sender of a message
//! crashes, Validity does not ask for the message any more, but Agreement does as soon as a correct node has delivered
//! it: such messages are kept in `orphans`.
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

/// A message that a node must deliver and has not delivered yet.
struct MissingDelivery<'a> {
    node: NodeId,
    message: &'a BroadcastRecord,
    /// Since when the node could have delivered the message, in µs.
    since: u64,
}

/// What every node still has to deliver.
#[derive(Clone, Debug)]
pub(crate) struct EventualDelivery {
    supports_recovery: bool,
    faulty: NodeSet,
    /// The nodes that have restarted, and have begun a new list of deliveries.
    restarted: NodeSet,
    /// When each node last started or resumed, in µs.
    active_since: Vec<u64>,
    /// For each node, the id below which it has delivered every message that a correct node broadcast.
    validity_cursors: Vec<u32>,
    /// For each node, the id below which it has delivered every message that a correct node delivered, except those in
    /// `orphans`.
    agreement_cursors: Vec<u32>,
    /// The messages that a node delivered after their senders had crashed.
    orphans: PersistentMap<u32>,
}

impl EventualDelivery {
    /// Creates the state for `nodes` nodes. `supports_recovery` says whether a crashed node may rejoin.
    pub(super) fn new(nodes: usize, supports_recovery: bool) -> Self {
        EventualDelivery {
            supports_recovery,
            faulty: NodeSet::default(),
            restarted: NodeSet::default(),
            active_since: vec![0; nodes],
            validity_cursors: vec![0; nodes],
            agreement_cursors: vec![0; nodes],
            orphans: PersistentMap::default(),
        }
    }

    /// Records that some node has delivered `message`.
    pub(crate) fn on_delivery(&mut self, message: &BroadcastMessage) {
        if !self.validity_requires(message.sender, message.is_presumed_lost()) {
            self.orphans.insert(message.id, ());
        }
    }

    /// Marks `node` as faulty.
    pub(crate) fn on_crash(&mut self, node: NodeId) {
        self.faulty.insert(node);
    }

    /// Records that `node` has resumed after a pause.
    pub(crate) fn on_resume(&mut self, moment: &Moment, node: NodeId) {
        self.active_since[node.index()] = moment.at;
    }

    /// Records a restart. The node counts as correct again if the protocol supports recovery.
    pub(crate) fn on_restart(&mut self, moment: &Moment, node: NodeId) {
        self.on_resume(moment, node);
        if self.supports_recovery {
            self.faulty.remove(node);
            self.restarted.insert(node);
            // Its list of deliveries is empty again, and its own broadcasts count again.
            self.validity_cursors.fill(0);
            self.agreement_cursors.fill(0);
        }
    }

    /// Returns whether Validity requires a message of `sender` to be delivered.
    fn validity_requires(&self, sender: NodeId, is_presumed_lost: bool) -> bool {
        !is_presumed_lost && !self.faulty.contains(sender)
    }

    /// Returns the correct nodes that have delivered a message.
    fn correct_deliverers(&self, message: &BroadcastRecord) -> NodeSet {
        message.delivered.difference(self.faulty)
    }

    /// Checks Validity and Agreement, each by its longest-pending delivery.
    pub(crate) fn check_liveness(
        &mut self,
        findings: &mut Findings,
        history: &Broadcasts,
        conditions: &Conditions<'_>,
    ) {
        if findings.is_checking(Name::Validity) {
            let pending = self.oldest_for_validity(history, conditions.must_deliver);
            liveness::check(findings, Name::Validity, pending, conditions);
        }
        if findings.is_checking(Name::Agreement) {
            self.forget_settled(history);
            let pending = self.oldest_for_agreement(history, conditions.must_deliver);
            liveness::check(findings, Name::Agreement, pending, conditions);
        }
    }

    fn correct_nodes(&self) -> NodeSet {
        NodeSet::all(self.active_since.len()).difference(self.faulty)
    }

    /// Returns the delivery that Validity has required for longest.
    fn oldest_for_validity(&mut self, history: &Broadcasts, connected: NodeSet) -> Option<Pending> {
        let nodes = self.correct_nodes().intersection(connected);
        let missing = nodes.iter().filter_map(|node| self.pending_for_validity(history, node, connected));
        let MissingDelivery { node, message, since } = missing.min_by_key(|delivery| delivery.since)?;
        Some(Pending { since, description: self.describe_missing(node, message) })
    }

    /// Returns the delivery that Agreement has required for longest.
    fn oldest_for_agreement(&mut self, history: &Broadcasts, connected: NodeSet) -> Option<Pending> {
        let nodes = self.correct_nodes().intersection(connected);
        let missing = nodes.iter().filter_map(|node| self.pending_for_agreement(history, node, connected));
        let MissingDelivery { node, message, since } = missing.min_by_key(|delivery| delivery.since)?;

        let deliverers = self.correct_deliverers(message).intersection(connected);
        let deliverer = deliverers.iter().next().unwrap_or(message.sender);
        let description = self.describe_missing(node, message).then(&say!(", which {} delivered", deliverer));
        Some(Pending { since, description })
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

    /// Returns the oldest message of a correct, connected node that `node` has not delivered.
    fn pending_for_validity<'a>(
        &mut self,
        history: &'a Broadcasts,
        node: NodeId,
        connected: NodeSet,
    ) -> Option<MissingDelivery<'a>> {
        let faulty = self.faulty;
        let is_pending = |id: &u32| {
            let message = history.record(*id);
            !message.delivered.contains(node) && !message.is_presumed_lost() && !faulty.contains(message.sender)
        };
        let cursor = &mut self.validity_cursors[node.index()];
        *cursor = (*cursor..history.len()).find(is_pending).unwrap_or(history.len());
        let mut pending = (*cursor..history.len()).filter(is_pending).map(|id| history.record(id));
        let message = pending.find(|message| connected.contains(message.sender))?;
        Some(MissingDelivery { node, message, since: self.pending_since(node, message) })
    }

    /// Returns the oldest message that a correct, connected node has delivered and `node` has not.
    fn pending_for_agreement<'a>(
        &mut self,
        history: &'a Broadcasts,
        node: NodeId,
        connected: NodeSet,
    ) -> Option<MissingDelivery<'a>> {
        // Advance the cursor past the messages that the node has delivered or that no correct node needs.
        let may_be_pending = |id: &u32| {
            let message = history.record(*id);
            let is_required = self.validity_requires(message.sender, message.is_presumed_lost());
            !message.delivered.contains(node) && (is_required || !self.correct_deliverers(message).is_empty())
        };
        let cursor =
            (self.agreement_cursors[node.index()]..history.len()).find(may_be_pending).unwrap_or(history.len());
        self.agreement_cursors[node.index()] = cursor;

        // An orphan can lie before the cursor, so search the orphans separately.
        let is_pending = |message: &&BroadcastRecord| {
            !message.delivered.contains(node) && !self.correct_deliverers(message).is_disjoint(connected)
        };
        let first_orphan = self.orphans.iter().map(|(id, ())| history.record(*id)).find(is_pending);
        let first_from_cursor = (cursor..history.len()).map(|id| history.record(id)).find(is_pending);
        let message = first_orphan.into_iter().chain(first_from_cursor).min_by_key(|message| message.at)?;
        Some(MissingDelivery { node, message, since: self.pending_since(node, message) })
    }

    /// Drops the messages from `orphans` that every correct node has delivered, or that none has any more.
    fn forget_settled(&mut self, history: &Broadcasts) {
        let correct = self.correct_nodes().len();
        let is_partly_delivered = |id: &u32| (1..correct).contains(&self.correct_deliverers(history.record(*id)).len());
        if !self.orphans.iter().all(|(id, ())| is_partly_delivered(id)) {
            let mut orphans = PersistentMap::default();
            for (id, ()) in self.orphans.iter().filter(|(id, ())| is_partly_delivered(id)) {
                orphans.insert(*id, ());
            }
            self.orphans = orphans;
        }
    }

    /// Returns since when `node` could have delivered `message`, in µs.
    fn pending_since(&self, node: NodeId, message: &BroadcastRecord) -> u64 {
        message.at.max(self.active_since[node.index()]).max(self.active_since[message.sender.index()])
    }
}
