//! What a node shows of its state; see [`Inspect`].

use super::log::Log;
use super::message::listed;
use super::variant::Broken;
use super::{Ballot, Config, MultiPaxos, MultiPaxosTimer, Phase, Proposal, Slot};
use crate::protocol::acceptance::{AcceptanceScope, Acceptances};
use crate::protocol::pseudocode::Operand;
use crate::protocol::{
    Datum, Inspect, LogEntry, NodeRole, NodeSet, NodeSummary, Quorum, TimerPurpose, Value, Variable, Wait,
};

/// The number of last slots that the inspector prints.
const SHOWN: Slot = 8;

fn entry_at(log: &Log, slot: Slot) -> Option<LogEntry> {
    let Proposal { ballot, command } = log.get(slot)?;
    Some(LogEntry { epoch: ballot.0, command })
}

impl Inspect for MultiPaxos {
    fn summary(&self, _: &Config) -> NodeSummary {
        NodeSummary {
            role: match self.phase {
                _ if self.lost => "learner",
                Phase::Following => "replica",
                Phase::Preparing { .. } => "proposer",
                Phase::Leading(_) => "leader",
            },
            leads: matches!(self.phase, Phase::Leading(_)),
            epoch: self.promised.0,
            first: self.log.base() + 1,
            last: self.log.last(),
            committed: self.chosen,
            leader: self.leader,
        }
    }

    fn role(&self, _: &Config) -> NodeRole {
        match self.phase {
            Phase::Following if self.lost => NodeRole::Learner,
            Phase::Following => NodeRole::Follower,
            Phase::Preparing { .. } => NodeRole::Candidate,
            Phase::Leading(_) => NodeRole::Leader,
        }
    }

    fn timer_purpose(&self, _: &Config, timer: MultiPaxosTimer) -> TimerPurpose {
        match (timer, &self.phase) {
            (MultiPaxosTimer::Election, Phase::Following) => TimerPurpose::Election,
            (MultiPaxosTimer::Election, Phase::Preparing { .. }) => TimerPurpose::Retransmit,
            (MultiPaxosTimer::Election, Phase::Leading(_)) => TimerPurpose::QuorumCheck,
            (MultiPaxosTimer::Heartbeat, Phase::Leading(_)) => TimerPurpose::Heartbeat,
            (MultiPaxosTimer::Heartbeat, _) => TimerPurpose::Other,
        }
    }

    fn data(&self) -> Vec<(&'static str, Datum)> {
        vec![
            ("maxBal", self.promised.into()),
            ("accepted", Datum::Log),
            ("slot_out", Datum::Number(self.chosen + 1)),
            ("leader", self.leader.into()),
        ]
    }

    fn not_persisted(&self, config: &Config) -> &'static [&'static str] {
        if config.broken == Some(Broken::VolatilePromise) { &["maxBal"] } else { &[] }
    }

    fn log_entry(&self, position: u64) -> Option<LogEntry> {
        entry_at(&self.log, position)
    }

    /// A value is chosen when a majority has accepted it in one ballot (§2.2).
    fn acceptances(&self, config: &Config, disk: &Self::Stable) -> Option<Acceptances> {
        let voters = NodeSet::all(config.n.into());
        Some(Acceptances { scope: AcceptanceScope::Slot, last: disk.log.last(), voters, need: config.quorum })
    }

    fn accepted_entry(&self, disk: &Self::Stable, index: u64) -> Option<LogEntry> {
        entry_at(&disk.log, index)
    }

    fn variables(&self, value: &dyn Fn(Value) -> String) -> Vec<Variable> {
        let last = self.log.last();
        let shown = self.log.entries(last.saturating_sub(SHOWN) + 1, last);
        let mut fields = vec![
            Variable::durable("maxBal", Operand::from(self.promised).show(value)),
            Variable::durable("accepted", listed(&shown).show(value)),
        ];
        if let Some(snapshot) = self.log.snapshot() {
            fields.push(Variable::durable("snapshot", format!("up to {}", snapshot.position)));
        }
        if self.lost {
            fields.push(Variable::durable("disk", "lost"));
        }
        fields.push(Variable::volatile("slot_out", self.chosen + 1));
        fields.push(Variable::volatile("leader", Operand::from(self.leader).show(value)));
        fields.push(Variable::volatile("seen", Operand::from(self.seen).show(value)));
        match &self.phase {
            Phase::Following => {}
            Phase::Preparing { ballot, promises, reports } => {
                fields.push(Variable::volatile("ballot", ballot.0));
                fields.push(Variable::volatile("promises", format!("{promises:?}")));
                fields.push(Variable::volatile("reports", listed(reports).show(value)));
            }
            Phase::Leading(leadership) => {
                let next = self.chosen + leadership.acceptors.len() as Slot + 1;
                fields.push(Variable::volatile("ballot", leadership.ballot.0));
                fields.push(Variable::volatile("slot_in", next));
                fields.push(Variable::volatile("acceptors", format!("{:?}", leadership.acceptors)));
                fields.push(Variable::volatile("heard since check", format!("{:?}", leadership.heard)));
                fields.push(Variable::volatile("queue", leadership.queue.len()));
            }
        }
        fields
    }

    /// A proposer waits for promises and a leader for acceptances. A follower with a later slot waits for the next one.
    fn waits(&self, config: &Config) -> Vec<Wait> {
        let quorum =
            |what, ballot: Ballot, have| vec![Wait::Quorum { what, epoch: ballot.0, have, need: config.quorum }];
        let next = self.chosen + 1;
        let gap = || vec![Wait::Slot { position: next }];
        let filled = self.log.get(next);
        match &self.phase {
            Phase::Preparing { ballot, promises, .. } => quorum("promises", *ballot, *promises),
            Phase::Leading(leadership) => match leadership.acceptors.first() {
                None => Vec::new(),
                Some(acceptors) if acceptors.is_empty() => gap(),
                Some(acceptors) => quorum("acceptances", leadership.ballot, *acceptors),
            },
            Phase::Following if filled.is_none() && self.log.last() > next => gap(),
            Phase::Following => Vec::new(),
        }
    }

    /// Checks what the fields of [`MultiPaxos`] state.
    fn check_invariants(&self, config: &Config) {
        debug_assert!(
            (self.log.base()..=self.log.last()).contains(&self.chosen),
            "the chosen slots are within the log"
        );
        debug_assert!(self.promised <= self.seen, "a node has seen what it has promised");
        debug_assert!(
            self.ballot().is_none_or(|ballot| ballot == self.promised),
            "a node gives way to what it promises"
        );
        let Phase::Leading(leadership) = &self.phase else {
            return debug_assert_ne!(self.leader, Some(self.me), "only a leader names itself");
        };
        let open = leadership.acceptors.len();
        debug_assert_eq!(self.chosen + open as Slot, self.log.last(), "a leader has proposed in every open slot");
        debug_assert!(leadership.queue.is_empty() || open >= config.window, "commands wait only for a full window");
    }

    fn holders(&self, config: &Config, position: u64) -> Option<Quorum> {
        let Phase::Leading(leadership) = &self.phase else { return None };
        let acceptors = leadership.acceptors.get(position.checked_sub(self.chosen + 1)? as usize)?;
        // Only a variant leaves a slot empty.
        (!acceptors.is_empty()).then_some(Quorum { have: *acceptors, need: config.quorum, suffices: true })
    }
}
