//! Broadcast: No duplication, No creation and the orders; Validity and Agreement are judged by [`EventualDelivery`].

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
pub struct BroadcastMonitor {
    history: Broadcasts,
    eventual: EventualDelivery,
}

impl BroadcastMonitor {
    /// Creates the monitor of `nodes` nodes. `restarts`: the protocol recovers from restarts.
    pub fn new(nodes: usize, restarts: bool) -> Self {
        BroadcastMonitor { history: Broadcasts::new(nodes), eventual: EventualDelivery::new(nodes, restarts) }
    }

    /// A client asks `node` to broadcast `command`. A command that was broadcast before is the same message.
    pub fn request(&mut self, findings: &Findings, node: NodeId, command: Command) {
        if let Some(message) = self.history.broadcast(findings.now.at, node, command) {
            if findings.is_open(Name::CausalOrder) {
                self.history.causal_pasts.broadcast(&message);
            }
            if findings.is_open(Name::TotalOrder) {
                self.history.ranks.broadcast();
            }
        }
    }

    /// `node` delivers `command`.
    pub fn delivered(&mut self, findings: &mut Findings, node: NodeId, command: Command) {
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
        // A message whose broadcast a crash has probably prevented has no place in its sender's order.
        let ordered = message.number > 0;
        if ordered && findings.is_open(Name::FifoOrder) {
            self.fifo_order(findings, node, command, &message);
        }
        if ordered && findings.is_open(Name::CausalOrder) {
            self.causal_order(findings, node, command, &message);
            self.history.causal_pasts.deliver(node, &message);
        }
        if findings.is_open(Name::TotalOrder) {
            self.total_order(findings, node, command, &message);
            self.history.ranks.deliver(node, message.id);
        }
        self.history.deliver(node, &message);
        self.eventual.delivered(&message);
    }

    #[inline]
    fn fifo_order(&self, findings: &mut Findings, node: NodeId, later: Command, message: &BroadcastMessage) {
        let missing = fifo_order::violation(&self.history, node, message);
        if let Some(earlier) = missing.and_then(|number| self.history.numbered(message.sender, number)) {
            let (earlier, sender) = (earlier.command, message.sender);
            let why = say!("{} delivered {} before {}, which {} had broadcast first", node, later, earlier, sender);
            findings.report(Name::FifoOrder, why);
        }
    }

    #[inline]
    fn causal_order(&self, findings: &mut Findings, node: NodeId, later: Command, message: &BroadcastMessage) {
        let missing = causal_order::violation(&self.history, node, message);
        let Some(missing) = missing.and_then(|(sender, number)| self.history.numbered(sender, number)) else { return };
        let (earlier, sender) = (missing.command, message.sender);
        let why = if missing.sender == sender {
            say!("{} delivered {} before {}, which {} had broadcast first", node, later, earlier, sender)
        } else {
            say!("{} delivered {} before {}, which may have caused it", node, later, earlier).then(&say!(
                ": {} was in the causal past of {} when it broadcast {}",
                earlier,
                sender,
                later
            ))
        };
        findings.report(Name::CausalOrder, why);
    }

    #[inline]
    fn total_order(&self, findings: &mut Findings, node: NodeId, second: Command, message: &BroadcastMessage) {
        if let Some((other, first)) = total_order::violation(&self.history, node, message) {
            let first = self.history.record(first).command;
            let why =
                say!("{} delivered {} before {}, {} delivered {} before {}", node, first, second, other, second, first);
            findings.report(Name::TotalOrder, why);
        }
    }

    /// `node` crashes.
    pub fn crashed(&mut self, node: NodeId) {
        self.eventual.crashed(node);
    }

    /// `node` goes on after a pause.
    pub fn resumed(&mut self, moment: &Moment, node: NodeId) {
        self.eventual.resumed(moment, node);
    }

    /// `node` starts again.
    pub fn restarted(&mut self, moment: &Moment, node: NodeId) {
        self.history.restart(node);
        self.eventual.restarted(moment, node);
    }

    /// Judges liveness.
    pub fn judge(&mut self, findings: &mut Findings, conditions: &Conditions<'_>) {
        if findings.any_open(NameSet::of(&[Name::Validity, Name::Agreement])) {
            self.eventual.judge(findings, &self.history, conditions);
        }
    }
}
