//! Checks the properties of a replicated state machine during a run, and describes their violations.
//!
//! The safety properties are State Machine Safety, No creation, No duplication and Linearizability, and the liveness
//! properties are Validity and Agreement. A node *delivers* a command when it hands the command to its state machine.
//! The first command that any node delivers at each log position defines the *global order*.

use super::findings::Findings;
use super::linearizability::LinearizabilityMonitor;
use super::liveness::{self, Pending};
use crate::properties::history::DeliveryHistory;
use crate::properties::name::Name;
use crate::properties::newcomers::Newcomers;
use crate::properties::observation::{Conditions, Moment, Operation, Reply};
use crate::properties::rules::{no_creation, no_duplication, state_machine_safety};
use crate::properties::run_history::deliveries::{Deliveries, FirstDelivery};
use crate::properties::run_history::operations::Operations;
use crate::properties::sentence::{Part, say};
use consensus_protocols::protocol::{ClientId, Command, NodeId, NodeSet};

/// The monitor of a replicated state machine.
#[derive(Clone, Debug)]
pub struct ReplicationMonitor {
    history: Deliveries,
    operations: Operations,
    linearizability: LinearizabilityMonitor,
    /// When each node last started, resumed or delivered, in µs. A node that is catching up makes progress.
    active_since: Vec<u64>,
    /// The nodes that have restarted: they deliver the log again from its beginning or from a snapshot.
    restarted: NodeSet,
    /// The nodes whose deliveries since they last started are not a prefix of the global order.
    diverged: NodeSet,
    /// All operations with a lower id have been delivered, acknowledged or abandoned.
    oldest_pending: u32,
}

impl ReplicationMonitor {
    /// Creates the monitor of `nodes` nodes.
    pub fn new(nodes: usize) -> Self {
        ReplicationMonitor {
            history: Deliveries::new(nodes),
            operations: Operations::default(),
            linearizability: LinearizabilityMonitor::default(),
            active_since: vec![0; nodes],
            restarted: NodeSet::default(),
            diverged: NodeSet::default(),
            oldest_pending: 0,
        }
    }

    /// Records that a client sends `command` to `node`.
    pub fn on_request(&mut self, moment: &Moment, node: NodeId, command: Command) {
        self.operations.request(moment.at, node, command);
    }

    /// Records that a client invokes an operation.
    pub fn invoked(&mut self, client: ClientId, serial: u32, operation: Operation) {
        let id = self.operations.get_or_insert(client, serial);
        self.linearizability.invoked(self.operations.get_mut(id), id, operation);
    }

    /// Records the reply to an operation, and checks Linearizability.
    pub fn returned(&mut self, findings: &mut Findings, client: ClientId, serial: u32, reply: Reply) {
        let id = self.operations.get_or_insert(client, serial);
        let record = self.operations.get_mut(id);
        record.acknowledged = true;
        if findings.is_checking(Name::Linearizability) {
            self.linearizability.returned(findings, record, id, reply);
        }
    }

    /// Records that a client has stopped retrying an operation.
    pub fn on_give_up(&mut self, client: ClientId, serial: u32) {
        let id = self.operations.get_or_insert(client, serial);
        self.operations.get_mut(id).given_up = true;
    }

    /// Checks and records a delivery. `repeat` is true if the state machine skips the command as a duplicate.
    pub fn on_delivery(
        &mut self,
        findings: &mut Findings,
        node: NodeId,
        position: u64,
        command: Command,
        repeat: bool,
    ) {
        if let Some(last) = state_machine_safety::gap(&self.history, node, position) {
            self.diverged.insert(node);
            let why = say!("{} delivered position {} right after position {}", node, position, last);
            findings.report(Name::StateMachineSafety, why);
        }
        self.history.set_last_delivered(node, position);
        self.on_resume(&findings.now, node);
        if self.history.delivered_at(position) != Some(command) {
            self.new_command(findings, node, position, command);
        }
        if state_machine_safety::violation(&self.history, position, command).is_some() {
            self.diverged.insert(node);
            self.report_conflict(findings, node, position, command);
        } else if !repeat
            && !self.diverged.contains(node)
            && let Some(first) = no_duplication::earlier_position(&self.history, position)
        {
            let why = say!("{} applied {} at position {} and at position {}", node, command, position, first);
            findings.report(Name::NoDuplication, why);
        }
    }

    /// Handles a command that the global order does not have at `position`: checks that a client requested it, and
    /// extends the order if this is the next free position.
    fn new_command(&mut self, findings: &mut Findings, node: NodeId, position: u64, command: Command) {
        let id = if command.is_noop() { None } else { self.operations.requested(command) };
        if no_creation::is_violated(command, id.as_ref()) {
            let why = say!("{} delivered {}, which no client had requested", node, command);
            findings.report(Name::NoCreation, why);
        }
        if let Some(id) = id {
            self.operations.get_mut(id).delivered = true;
        }
        if position != self.history.next_position() {
            return;
        }
        let mut first_position = position;
        if let Some(id) = id {
            let record = self.operations.get_mut(id);
            if record.position == 0 {
                record.position = position;
                if findings.is_checking(Name::Linearizability) {
                    self.linearizability.ordered(findings, record);
                }
            }
            first_position = record.position;
        }
        self.history.push(FirstDelivery { command, node, at: findings.now.at, first_position });
    }

    fn report_conflict(&self, findings: &mut Findings, node: NodeId, position: u64, command: Command) {
        let Some(&FirstDelivery { command: earlier, node: other, .. }) = self.history.get(position) else { return };
        let why = if other == node {
            say!("{} delivered {} at position {} where it had delivered {} before", node, command, position, earlier)
        } else {
            say!("{} delivered {} at position {} where {} had delivered {}", node, command, position, other, earlier)
        };
        findings.report_all(state_machine_safety::NAMES, &why);
    }

    /// Records that `node` is active at `moment`, for example after a pause.
    pub fn on_resume(&mut self, moment: &Moment, node: NodeId) {
        self.active_since[node.index()] = moment.at;
    }

    /// Records a restart, after which `node` delivers the log again.
    pub fn on_restart(&mut self, moment: &Moment, node: NodeId) {
        self.history.set_last_delivered(node, 0);
        self.restarted.insert(node);
        self.diverged.remove(node);
        self.on_resume(moment, node);
    }

    /// Records that `node` has installed a snapshot of the log up to `position`.
    pub fn on_snapshot(&mut self, node: NodeId, position: u64) {
        self.history.set_last_delivered(node, position);
    }

    /// Checks Validity and Agreement. `unreachable_leader` returns a possible leader that a client cannot reach.
    pub fn check_liveness(
        &mut self,
        findings: &mut Findings,
        conditions: &Conditions<'_>,
        newcomers: Newcomers,
        unreachable_leader: &dyn Fn(ClientId) -> Option<NodeId>,
    ) {
        if findings.is_checking(Name::Validity) {
            let (pending, is_required) =
                self.oldest_undelivered(conditions.connected, newcomers, unreachable_leader).unzip();
            let promised = conditions.promised && is_required.unwrap_or(true);
            liveness::check(findings, Name::Validity, pending, &Conditions { promised, ..*conditions });
        }
        if findings.is_checking(Name::Agreement) {
            let pending = conditions.must_deliver.iter().filter_map(|node| self.first_missing_delivery(node));
            let pending = pending.min_by_key(|(since, ..)| *since).map(|(since, node, next)| {
                // The node can have the command at another position: after a retry, or once logs differ.
                let position = self.history.last_delivered(node) + 1;
                let description = if next.node == node {
                    say!("position {}, where it had delivered {} before", position, next.command)
                } else {
                    say!("position {}, where {} delivered {}", position, next.node, next.command)
                };
                Pending { since, description: liveness::describe_missing(node, self.restarted, &description) }
            });
            liveness::check(findings, Name::Agreement, pending, conditions);
        }
    }

    /// Returns the oldest operation that a client is waiting for and no node has delivered, and whether the protocol is
    /// required to deliver it. Required operations take priority over older ones that are exempt.
    fn oldest_undelivered(
        &mut self,
        connected: NodeSet,
        newcomers: Newcomers,
        unreachable_leader: &dyn Fn(ClientId) -> Option<NodeId>,
    ) -> Option<(Pending, bool)> {
        let operations = &self.operations;
        let is_done = |id: &u32| {
            let record = operations.get(*id);
            record.delivered || record.acknowledged || record.given_up
        };
        self.oldest_pending =
            (self.oldest_pending..operations.len()).find(|id| !is_done(id)).unwrap_or(operations.len());
        let pending = (self.oldest_pending..operations.len()).filter(|id| !is_done(id)).filter_map(|id| {
            let record = operations.get(id);
            Some((record, record.command()?))
        });
        let exemption = |command: Command| {
            let cut_off = || Some(say!("; its client does not reach {}", unreachable_leader(command.client)?));
            newcomers.excuse(command).or_else(cut_off)
        };
        // A client whose node cannot serve it tries another one after a timeout, which can be long.
        let (record, command) = pending.min_by_key(|(record, command)| {
            (exemption(*command).is_some(), !connected.contains(record.last_contacted))
        })?;
        let at = Part::Time(record.at);
        let last_contacted = record.last_contacted;
        let description =
            say!("no node has delivered {}, requested since {} and last sent to {}", command, at, last_contacted);
        Some(match exemption(command) {
            Some(exemption) => (Pending { since: record.at, description: description.then(&exemption) }, false),
            None => (Pending { since: record.at, description }, connected.contains(last_contacted)),
        })
    }

    /// Returns the first delivery that `node` lacks, and since when it is pending.
    fn first_missing_delivery(&self, node: NodeId) -> Option<(u64, NodeId, &FirstDelivery)> {
        let since = *self.active_since.get(node.index())?;
        let next = self.history.get(self.history.last_delivered(node).saturating_add(1))?;
        Some((next.at.max(since), node, next))
    }
}
