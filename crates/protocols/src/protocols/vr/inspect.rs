//! Read-only views of a node's state, for the user interface and diagnostics; see [`Inspect`].

use super::{Config, OpNumber, Status, Vr, VrTimer, senders};
use crate::protocol::acceptance::{AcceptanceScope, Acceptances};
use crate::protocol::{
    ClientId, Datum, Inspect, LogEntry, NodeId, NodeRole, NodeSet, NodeSummary, Quorum, TimerPurpose, Value, Variable,
    Wait, joined,
};

impl Inspect for Vr {
    fn summary(&self, _: &Config) -> NodeSummary {
        NodeSummary {
            role: match self.status {
                Status::Normal if self.is_primary() => "primary",
                Status::Normal => "backup",
                Status::ViewChange(_) => "view-change",
                Status::Recovering(_) => "recovering",
            },
            leads: self.is_primary(),
            epoch: self.view.into(),
            first: 1,
            last: self.log.op_number().into(),
            committed: self.commit.into(),
            leader: self.is_normal().then(|| self.primary(self.view)),
        }
    }

    fn role(&self, _: &Config) -> NodeRole {
        match self.status {
            Status::Normal if self.is_primary() => NodeRole::Leader,
            Status::Normal => NodeRole::Follower,
            Status::ViewChange(_) => NodeRole::Electing,
            Status::Recovering(_) => NodeRole::Recovering,
        }
    }

    fn timer_purpose(&self, _: &Config, timer: VrTimer) -> TimerPurpose {
        match (timer, &self.status) {
            (VrTimer::ViewChange, Status::Normal) if !self.is_primary() => TimerPurpose::Election,
            (VrTimer::ViewChange, Status::ViewChange(change)) if change.sent => TimerPurpose::Election,
            (VrTimer::Commit, _) if self.is_primary() => TimerPurpose::Heartbeat,
            (VrTimer::Resend, _) if !self.is_normal() || self.pending_transfer().is_some() => TimerPurpose::Retransmit,
            _ => TimerPurpose::Other,
        }
    }

    fn data(&self) -> Vec<(&'static str, Datum)> {
        let mut data = vec![
            ("view-number", Datum::Number(self.view.into())),
            ("log", Datum::Log),
            ("commit-number", Datum::Number(self.commit.into())),
            ("view-number on disk", Datum::Number(self.disk.view_number.into())),
        ];
        if self.is_primary() {
            let prepared = self.others().iter().map(|node| (node, self.prepared[node.index()].into()));
            data.push(("prepared", Datum::Positions(prepared.collect())));
        }
        data
    }

    fn log_entry(&self, index: u64) -> Option<LogEntry> {
        let entry = self.log.get(OpNumber::try_from(index).ok()?)?;
        Some(LogEntry { epoch: entry.view.into(), command: entry.command })
    }

    /// Counts the in-memory log as accepted in the current view, since VR keeps no log on the disk. An operation
    /// survives every view change once f + 1 replicas have had it in one view (§8.1).
    fn acceptances(&self, config: &Config, _: &Self::Stable) -> Option<Acceptances> {
        let scope = AcceptanceScope::Prefix { epoch: self.view.into() };
        let voters = NodeSet::all(config.nodes.into());
        self.is_normal().then(|| Acceptances {
            scope,
            last: self.log.op_number().into(),
            voters,
            need: config.quorum(),
        })
    }

    fn recovering(&self) -> bool {
        matches!(self.status, Status::Recovering(_))
    }

    fn variables(&self, value: &dyn Fn(Value) -> String) -> Vec<Variable> {
        let status = match self.status {
            Status::Normal => "normal",
            Status::ViewChange(_) => "view-change",
            Status::Recovering(_) => "recovering",
        };
        let mut fields = vec![
            Variable::volatile("view-number", self.view),
            Variable::volatile("status", status),
            Variable::volatile("op-number", self.log.op_number()),
            Variable::volatile("log", self.log.describe(value)),
            Variable::volatile("commit-number", self.commit),
            Variable::volatile("client-table", self.log.describe_clients()),
            Variable::volatile("v′", self.last_normal_view),
            Variable::durable("view-number on disk", self.disk.view_number),
            Variable::durable("nonce", self.disk.nonce),
        ];
        if self.is_primary() {
            let backups = self.others().iter().map(|node| format!("{node}: {}", self.prepared[node.index()]));
            fields.push(Variable::volatile("prepared", joined(backups)));
        }
        if let Some(transfer) = self.pending_transfer() {
            let asked = format!("view {} from {}", transfer.v, transfer.asked);
            fields.push(Variable::volatile("state transfer", asked));
        }
        match &self.status {
            Status::Normal => {}
            Status::ViewChange(change) => {
                fields.push(Variable::volatile("STARTVIEWCHANGE from", format!("{:?}", change.started)));
                fields.push(Variable::volatile("DOVIEWCHANGE from", format!("{:?}", senders(&change.reports))));
            }
            Status::Recovering(answers) => {
                fields.push(Variable::volatile("RECOVERYRESPONSE from", format!("{:?}", senders(answers))));
            }
        }
        fields
    }

    fn waits(&self, config: &Config) -> Vec<Wait> {
        let quorum = |what, have| vec![Wait::Quorum { what, epoch: self.view.into(), have, need: config.quorum() }];
        let primary = self.primary(self.view);
        let mut waits = match &self.status {
            Status::Normal if self.is_primary() && self.commit < self.log.op_number() => {
                quorum("PREPAREOK", self.replicas_with(self.commit + 1))
            }
            Status::Normal => Vec::new(),
            Status::ViewChange(change) if !change.sent => quorum("STARTVIEWCHANGE", change.started),
            Status::ViewChange(change) if primary == self.me => quorum("DOVIEWCHANGE", senders(&change.reports)),
            Status::ViewChange(_) => vec![Wait::Node { what: "STARTVIEW", node: primary }],
            Status::Recovering(answers) if answers.len() >= config.quorum() => {
                vec![Wait::Node { what: "RECOVERYRESPONSE", node: self.primary(self.latest_known_view()) }]
            }
            Status::Recovering(answers) => quorum("RECOVERYRESPONSE", senders(answers)),
        };
        if let Some(transfer) = self.pending_transfer() {
            waits.push(Wait::Node { what: "NEWSTATE", node: transfer.asked });
        }
        waits
    }

    /// Checks the invariants that are documented on the fields of [`Vr`].
    fn check_invariants(&self, _: &Config) {
        let op_number = self.log.op_number();
        debug_assert!(self.disk.view_number <= self.view, "a replica never returns to a view that it has left");
        debug_assert!(self.commit <= op_number, "the log keeps all executed operations");
        let should_be_primary = self.is_normal() && self.primary(self.view) == self.me;
        debug_assert_eq!(self.is_primary(), should_be_primary, "the view names the primary");
        debug_assert!(
            self.prepared.iter().all(|prepared| *prepared <= op_number),
            "a backup prepares only what the primary has"
        );
        match self.status {
            Status::Normal => debug_assert_eq!(self.last_normal_view, self.view, "v′ is the view in status normal"),
            Status::ViewChange(_) => {
                debug_assert!(self.last_normal_view < self.view, "a view change leads to a later view")
            }
            Status::Recovering(_) => debug_assert_eq!(op_number, 0, "a recovering replica has no log"),
        }
    }

    fn holders(&self, config: &Config, index: u64) -> Option<Quorum> {
        let op_number = OpNumber::try_from(index).ok()?;
        let is_pending = self.is_primary() && self.commit < op_number && op_number <= self.log.op_number();
        is_pending.then(|| Quorum { have: self.replicas_with(op_number), need: config.quorum(), suffices: true })
    }
}

impl Vr {
    /// Returns the replicas that have prepared all entries up to `op_number`, as far as this primary knows.
    fn replicas_with(&self, op_number: OpNumber) -> NodeSet {
        let has_prepared = |node: &NodeId| *node == self.me || self.prepared[node.index()] >= op_number;
        NodeId::all(usize::from(self.nodes)).filter(has_prepared).collect()
    }
}

/// The maximum number of log entries, and of clients, that the inspector shows.
const MAX_SHOWN: OpNumber = 12;

impl super::Log {
    /// Formats the last entries, as in "1: a (view 0), 2: b (view 1)".
    fn describe(&self, value: &dyn Fn(Value) -> String) -> String {
        let first = self.op_number().saturating_sub(MAX_SHOWN) + 1;
        let entry = |n| self.get(n).map(|entry| format!("{n}: {} (view {})", value(entry.command.value), entry.view));
        let shown = joined((first..=self.op_number()).filter_map(entry));
        let ellipsis = if first > 1 { "… " } else { "" };
        format!("{}{}", ellipsis, shown)
    }

    /// Formats the latest request-numbers of the clients with the highest ids, as in "client 0: 3, client 1: 2".
    fn describe_clients(&self) -> String {
        let mut clients = Vec::new();
        let mut before = ClientId(u32::MAX);
        while clients.len() < MAX_SHOWN as usize
            && let Some((client, s)) = self.last_client_before(before)
        {
            clients.push(format!("client {}: {s}", client.0));
            before = client;
        }
        joined(clients.iter().rev())
    }
}
