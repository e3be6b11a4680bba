//! What a node shows of its state; see [`Inspect`].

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
                Status::Normal if self.leads() => "primary",
                Status::Normal => "backup",
                Status::ViewChange(_) => "view-change",
                Status::Recovering(_) => "recovering",
            },
            leads: self.leads(),
            epoch: self.view.into(),
            first: 1,
            last: self.log.op_number().into(),
            committed: self.commit.into(),
            leader: self.is_normal().then(|| self.primary(self.view)),
        }
    }

    fn role(&self, _: &Config) -> NodeRole {
        match self.status {
            Status::Normal if self.leads() => NodeRole::Leader,
            Status::Normal => NodeRole::Follower,
            Status::ViewChange(_) => NodeRole::Electing,
            Status::Recovering(_) => NodeRole::Recovering,
        }
    }

    fn timer_purpose(&self, _: &Config, timer: VrTimer) -> TimerPurpose {
        match (timer, &self.status) {
            (VrTimer::ViewChange, Status::Normal) if !self.leads() => TimerPurpose::Election,
            (VrTimer::ViewChange, Status::ViewChange(change)) if change.sent => TimerPurpose::Election,
            (VrTimer::Commit, _) if self.leads() => TimerPurpose::Heartbeat,
            (VrTimer::Resend, _) if !self.is_normal() || self.wanted().is_some() => TimerPurpose::Retransmit,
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
        if self.leads() {
            let prepared = self.others().iter().map(|node| (node, self.prepared[node.index()].into()));
            data.push(("prepared", Datum::Positions(prepared.collect())));
        }
        data
    }

    fn log_entry(&self, position: u64) -> Option<LogEntry> {
        let entry = self.log.get(OpNumber::try_from(position).ok()?)?;
        Some(LogEntry { epoch: entry.view.into(), command: entry.command })
    }

    /// An operation survives every view change once f + 1 replicas have had it in one view (§8.1). The log is only in memory.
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
            Variable::volatile("v′", self.normal),
            Variable::durable("view-number on disk", self.disk.view_number),
            Variable::durable("nonce", self.disk.nonce),
        ];
        if self.leads() {
            let backups = self.others().iter().map(|node| format!("{node}: {}", self.prepared[node.index()]));
            fields.push(Variable::volatile("prepared", joined(backups)));
        }
        if let Some(transfer) = self.wanted() {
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
            Status::Normal if self.leads() && self.commit < self.log.op_number() => {
                quorum("PREPAREOK", self.replicas_with(self.commit + 1))
            }
            Status::Normal => Vec::new(),
            Status::ViewChange(change) if !change.sent => quorum("STARTVIEWCHANGE", change.started),
            Status::ViewChange(change) if primary == self.me => quorum("DOVIEWCHANGE", senders(&change.reports)),
            Status::ViewChange(_) => vec![Wait::Node { what: "STARTVIEW", node: primary }],
            Status::Recovering(answers) if answers.len() >= config.quorum() => {
                vec![Wait::Node { what: "RECOVERYRESPONSE", node: self.primary(self.latest_heard()) }]
            }
            Status::Recovering(answers) => quorum("RECOVERYRESPONSE", senders(answers)),
        };
        if let Some(transfer) = self.wanted() {
            waits.push(Wait::Node { what: "NEWSTATE", node: transfer.asked });
        }
        waits
    }

    /// Checks what the fields of [`Vr`] state.
    fn check_invariants(&self, _: &Config) {
        let op_number = self.log.op_number();
        debug_assert!(self.disk.view_number <= self.view, "a replica never returns to a view that it has left");
        debug_assert!(self.commit <= op_number, "the log keeps all executed operations");
        let is_primary = self.is_normal() && self.primary(self.view) == self.me;
        debug_assert_eq!(self.leads(), is_primary, "the view names the primary");
        debug_assert!(self.prepared.iter().all(|n| *n <= op_number), "a backup prepares only what the primary has");
        match self.status {
            Status::Normal => debug_assert_eq!(self.normal, self.view, "v′ is the view in status normal"),
            Status::ViewChange(_) => debug_assert!(self.normal < self.view, "a view change leads to a later view"),
            Status::Recovering(_) => debug_assert_eq!(op_number, 0, "a recovering replica has no log"),
        }
    }

    fn holders(&self, config: &Config, position: u64) -> Option<Quorum> {
        let n = OpNumber::try_from(position).ok()?;
        let open = self.leads() && self.commit < n && n <= self.log.op_number();
        open.then(|| Quorum { have: self.replicas_with(n), need: config.quorum(), suffices: true })
    }
}

impl Vr {
    /// Returns the replicas that have prepared everything up to `n`, as far as this primary knows.
    fn replicas_with(&self, n: OpNumber) -> NodeSet {
        let has = |node: &NodeId| *node == self.me || self.prepared[node.index()] >= n;
        NodeId::all(usize::from(self.nodes)).filter(has).collect()
    }
}

/// How many of a log's last entries, or of the clients, are spelled out.
const SHOWN: OpNumber = 12;

impl super::Log {
    /// "1: a (view 0), 2: b (view 1)".
    fn describe(&self, value: &dyn Fn(Value) -> String) -> String {
        let first = self.op_number().saturating_sub(SHOWN) + 1;
        let entry = |n| self.get(n).map(|entry| format!("{n}: {} (view {})", value(entry.command.value), entry.view));
        format!("{}{}", if first > 1 { "… " } else { "" }, joined((first..=self.op_number()).filter_map(entry)))
    }

    /// Returns the request-number of the last clients: "client 0: 3, client 1: 2".
    fn describe_clients(&self) -> String {
        let mut clients = Vec::new();
        let mut before = ClientId(u32::MAX);
        while clients.len() < SHOWN as usize
            && let Some((client, s)) = self.last_client_before(before)
        {
            clients.push(format!("client {}: {s}", client.0));
            before = client;
        }
        joined(clients.iter().rev())
    }
}
