//! A replicated state machine: State Machine Safety, No creation, No duplication, Linearizability; and, for liveness,
//! Validity and Agreement.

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
    /// The nodes whose deliveries since they last started are not a prefix of the order.
    diverged: NodeSet,
    /// All operations before this one are delivered or ended.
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

    /// A client asks `node` for `command`.
    pub fn request(&mut self, moment: &Moment, node: NodeId, command: Command) {
        self.operations.request(moment.at, node, command);
    }

    /// A client begins an operation.
    pub fn invoked(&mut self, client: ClientId, serial: u32, operation: Operation) {
        let id = self.operations.open(client, serial);
        self.linearizability.invoked(self.operations.get_mut(id), id, operation);
    }

    /// A client receives the reply to an operation.
    pub fn returned(&mut self, findings: &mut Findings, client: ClientId, serial: u32, reply: Reply) {
        let id = self.operations.open(client, serial);
        let record = self.operations.get_mut(id);
        record.acknowledged = true;
        if findings.is_open(Name::Linearizability) {
            self.linearizability.returned(findings, record, id, reply);
        }
    }

    /// A client stops asking for an operation.
    pub fn gave_up(&mut self, client: ClientId, serial: u32) {
        let id = self.operations.open(client, serial);
        self.operations.get_mut(id).given_up = true;
    }

    /// `node` delivers `command` at `position`; `repeat`: its state machine leaves it out as a repeat.
    pub fn delivered(&mut self, findings: &mut Findings, node: NodeId, position: u64, command: Command, repeat: bool) {
        if let Some(last) = state_machine_safety::gap(&self.history, node, position) {
            self.diverged.insert(node);
            let why = say!("{} delivered position {} right after position {}", node, position, last);
            findings.report(Name::StateMachineSafety, why);
        }
        self.history.reach(node, position);
        self.resumed(&findings.now, node);
        if self.history.delivered_at(position) != Some(command) {
            self.new_command(findings, node, position, command);
        }
        if state_machine_safety::violation(&self.history, position, command).is_some() {
            self.diverged.insert(node);
            self.conflict(findings, node, position, command);
        } else if !repeat
            && !self.diverged.contains(node)
            && let Some(first) = no_duplication::earlier_position(&self.history, position)
        {
            let why = say!("{} applied {} at position {} and at position {}", node, command, position, first);
            findings.report(Name::NoDuplication, why);
        }
    }

    /// A command is delivered where it was not delivered before. The first command at a position enters the order.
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
                if findings.is_open(Name::Linearizability) {
                    self.linearizability.ordered(findings, record);
                }
            }
            first_position = record.position;
        }
        self.history.push(FirstDelivery { command, node, at: findings.now.at, first_position });
    }

    fn conflict(&self, findings: &mut Findings, node: NodeId, position: u64, command: Command) {
        let Some(&FirstDelivery { command: earlier, node: other, .. }) = self.history.get(position) else { return };
        let why = if other == node {
            say!("{} delivered {} at position {} where it had delivered {} before", node, command, position, earlier)
        } else {
            say!("{} delivered {} at position {} where {} had delivered {}", node, command, position, other, earlier)
        };
        findings.report_all(state_machine_safety::NAMES, &why);
    }

    /// `node` goes on after a pause.
    pub fn resumed(&mut self, moment: &Moment, node: NodeId) {
        self.active_since[node.index()] = moment.at;
    }

    /// `node` starts again.
    pub fn restarted(&mut self, moment: &Moment, node: NodeId) {
        self.history.reach(node, 0);
        self.restarted.insert(node);
        self.diverged.remove(node);
        self.resumed(moment, node);
    }

    /// The state machine of `node` is replaced by that of a snapshot, after `position`.
    pub fn installed(&mut self, node: NodeId, position: u64) {
        self.history.reach(node, position);
    }

    /// Judges liveness.
    pub fn judge(
        &mut self,
        findings: &mut Findings,
        conditions: &Conditions<'_>,
        newcomers: Newcomers,
        out_of_reach: &dyn Fn(ClientId) -> Option<NodeId>,
    ) {
        if findings.is_open(Name::Validity) {
            let (pending, owed) = self.undelivered(conditions.connected, newcomers, out_of_reach).unzip();
            let promised = conditions.promised && owed.unwrap_or(true);
            liveness::judge(findings, Name::Validity, pending, &Conditions { promised, ..*conditions });
        }
        if findings.is_open(Name::Agreement) {
            let pending = conditions.must_deliver.iter().filter_map(|node| self.behind(node));
            let pending = pending.min_by_key(|(since, ..)| *since).map(|(since, node, next)| {
                // The node can have the command at another position: after a retry, or once logs differ.
                let position = self.history.last_delivered(node) + 1;
                let what = if next.node == node {
                    say!("position {}, where it had delivered {} before", position, next.command)
                } else {
                    say!("position {}, where {} delivered {}", position, next.node, next.command)
                };
                Pending { since, what: liveness::lacks(node, self.restarted, &what) }
            });
            liveness::judge(findings, Name::Agreement, pending, conditions);
        }
    }

    /// Returns the oldest operation that its client waits for and that no node has delivered, and whether the protocol
    /// owes its delivery. Operations that it owes come first.
    fn undelivered(
        &mut self,
        connected: NodeSet,
        newcomers: Newcomers,
        out_of_reach: &dyn Fn(ClientId) -> Option<NodeId>,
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
        let excuse = |command: Command| {
            let cut_off = || Some(say!("; its client does not reach {}", out_of_reach(command.client)?));
            newcomers.excuse(command).or_else(cut_off)
        };
        // A client whose node cannot serve it tries another one after a timeout, which can be long.
        let (record, command) =
            pending.min_by_key(|(record, command)| (excuse(*command).is_some(), !connected.contains(record.asked)))?;
        let (at, asked) = (Part::Time(record.at), record.asked);
        let what = say!("no node has delivered {}, requested since {} and last sent to {}", command, at, asked);
        Some(match excuse(command) {
            Some(excuse) => (Pending { since: record.at, what: what.then(&excuse) }, false),
            None => (Pending { since: record.at, what }, connected.contains(asked)),
        })
    }

    /// Returns the first delivery that `node` lacks, and since when it is pending.
    fn behind(&self, node: NodeId) -> Option<(u64, NodeId, &FirstDelivery)> {
        let since = *self.active_since.get(node.index())?;
        let next = self.history.get(self.history.last_delivered(node).saturating_add(1))?;
        Some((next.at.max(since), node, next))
    }
}
