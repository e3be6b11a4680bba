//! Checks the properties of a broadcast protocol during a run, and describes their violations.
//!
//! Each delivery is checked for *No duplication*, *No creation*, and FIFO, causal and total order. [`EventualDelivery`]
//! checks the liveness properties, *Validity* and *Agreement*.

use super::eventual_delivery::EventualDelivery;
use super::findings::Findings;
use crate::properties::history::BroadcastMessage;
use crate::properties::name::{Name, NameSet};
use crate::properties::observation::{Conditions, Moment};
use crate::properties::rules::{causal_order, fifo_order, no_creation, no_duplication, total_order};
use crate::properties::run_history::broadcasts::Broadcasts;
use crate::properties::sentence::say;
use consensus_protocols::protocol::{Command, NodeId};

/// The monitor of a broadcast protocol.
#[derive(Clone, Debug)]
pub(crate) struct BroadcastMonitor {
    history: Broadcasts,
    eventual: EventualDelivery,
}

impl BroadcastMonitor {
    /// Creates a monitor for `nodes` nodes. `supports_recovery` says whether a crashed node may rejoin.
    pub(super) fn new(nodes: usize, supports_recovery: bool) -> Self {
        BroadcastMonitor { history: Broadcasts::new(nodes), eventual: EventualDelivery::new(nodes, supports_recovery) }
    }

    /// Records that a client asks `node` to broadcast `command`. A repeated request does not create a new message.
    pub(super) fn on_request(&mut self, findings: &Findings, node: NodeId, command: Command) {
        if let Some(message) = self.history.broadcast(findings.now.at, node, command) {
            if findings.is_checking(Name::CausalOrder) {
                self.history.causal_pasts.broadcast(&message);
            }
            if findings.is_checking(Name::TotalOrder) {
                self.history.ranks.broadcast();
            }
        }
    }

    /// Checks and records the delivery of `command` at `node`.
    pub(crate) fn on_delivery(&mut self, findings: &mut Findings, node: NodeId, command: Command) {
        let message = self.history.message(command);
        if no_creation::is_violated(command, message.as_ref()) {
            let why = say!("{} delivered {}, which no node had broadcast", node, command);
            findings.report(Name::NoCreation, why);
        }
        let Some(message) = message else { return };
        if no_duplication::is_violated(&message, node) {
            let why = say!("{} delivered {} of {} a second time", node, command, message.sender);
            return findings.report(Name::NoDuplication, why);
        }
        // FIFO and causal order do not apply to a message that was presumed lost in its sender's crash.
        let ordered = !message.is_presumed_lost();
        if ordered && findings.is_checking(Name::FifoOrder) {
            self.check_fifo_order(findings, node, command, &message);
        }
        if ordered && findings.is_checking(Name::CausalOrder) {
            self.check_causal_order(findings, node, command, &message);
            self.history.causal_pasts.deliver(node, &message);
        }
        if findings.is_checking(Name::TotalOrder) {
            self.check_total_order(findings, node, command, &message);
            self.history.ranks.deliver(node, message.id);
        }
        self.history.deliver(node, &message);
        self.eventual.on_delivery(&message);
    }

    #[inline]
    fn check_fifo_order(&self, findings: &mut Findings, node: NodeId, later: Command, message: &BroadcastMessage) {
        let missing = fifo_order::violation(&self.history, node, message);
        if let Some(earlier) = missing.and_then(|number| self.history.find_by_number(message.sender, number)) {
            let earlier = earlier.command;
            let sender = message.sender;
            let why = say!("{} delivered {} before {}, which {} had broadcast first", node, later, earlier, sender);
            findings.report(Name::FifoOrder, why);
        }
    }

    #[inline]
    fn check_causal_order(&self, findings: &mut Findings, node: NodeId, later: Command, message: &BroadcastMessage) {
        let missing = causal_order::violation(&self.history, node, message);
        let Some(missing) = missing.and_then(|(sender, number)| self.history.find_by_number(sender, number)) else {
            return;
        };
        let earlier = missing.command;
        let sender = message.sender;
        let why = if missing.sender == sender {
            say!("{} delivered {} before {}, which {} had broadcast first", node, later, earlier, sender)
        } else {
            let cause = say!(": {} was in the causal past of {} when it broadcast {}", earlier, sender, later);
            say!("{} delivered {} before {}, which may have caused it", node, later, earlier).then(&cause)
        };
        findings.report(Name::CausalOrder, why);
    }

    #[inline]
    fn check_total_order(&self, findings: &mut Findings, node: NodeId, second: Command, message: &BroadcastMessage) {
        if let Some((other, first)) = total_order::violation(&self.history, node, message) {
            let first = self.history.record(first).command;
            let why =
                say!("{} delivered {} before {}, {} delivered {} before {}", node, first, second, other, second, first);
            findings.report(Name::TotalOrder, why);
        }
    }

    /// Records that `node` has crashed.
    pub(crate) fn on_crash(&mut self, node: NodeId) {
        self.eventual.on_crash(node);
    }

    /// Records that `node` has resumed after a pause.
    pub(crate) fn on_resume(&mut self, moment: &Moment, node: NodeId) {
        self.eventual.on_resume(moment, node);
    }

    /// Records that `node` has restarted, which clears its deliveries.
    pub(crate) fn on_restart(&mut self, moment: &Moment, node: NodeId) {
        self.history.restart(node);
        self.eventual.on_restart(moment, node);
    }

    /// Checks the liveness properties.
    pub(crate) fn check_liveness(&mut self, findings: &mut Findings, conditions: &Conditions<'_>) {
        if findings.is_checking_any(NameSet::of(&[Name::Validity, Name::Agreement])) {
            self.eventual.check_liveness(findings, &self.history, conditions);
        }
    }
}
