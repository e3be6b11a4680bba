//! Read-only views of a node's state, for the user interface and diagnostics; see [`Inspect`].

use super::log::Log;
use super::message::entry_list;
use super::variant::Broken;
use super::{Ballot, Config, MultiPaxos, MultiPaxosTimer, Phase, Proposal, Slot};
use crate::protocol::acceptance::{AcceptanceScope, Acceptances};
use crate::protocol::pseudocode::Operand;
use crate::protocol::{
    Datum, Inspect, LogEntry, NodeRole, NodeSet, NodeSummary, Quorum, TimerPurpose, Value, Variable, Wait,
};

/// How many slots at the end of the log the inspector shows.
const MAX_SHOWN_SLOTS: Slot = 8;

fn entry_at(log: &Log, slot: Slot) -> Option<LogEntry> {
    let Proposal { ballot, command } = log.get(slot)?;
    Some(LogEntry { epoch: ballot.0, command })
}

impl Inspect for MultiPaxos {
    fn summary(&self, _: &Config) -> NodeSummary {
        NodeSummary {
            role: match self.phase {
                _ if self.disk_lost => "learner",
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

    fn role(&self, config: &Config) -> NodeRole {
        match self.phase {
            Phase::Following if self.disk_lost && !self.votes_without_disk(config) => NodeRole::Learner,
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

    fn log_entry(&self, slot: u64) -> Option<LogEntry> {
        entry_at(&self.log, slot)
    }

    /// Counts acceptances per slot: a value is chosen when a majority has accepted it in one ballot (§2.2).
    fn acceptances(&self, config: &Config, disk: &Self::Stable) -> Option<Acceptances> {
        let voters = NodeSet::all(config.n.into());
        Some(Acceptances { scope: AcceptanceScope::Slot, last: disk.log.last(), voters, need: config.quorum })
    }

    fn accepted_entry(&self, disk: &Self::Stable, index: u64) -> Option<LogEntry> {
        entry_at(&disk.log, index)
    }

    fn variables(&self, value: &dyn Fn(Value) -> String) -> Vec<Variable> {
        let last = self.log.last();
        let shown = self.log.entries(last.saturating_sub(MAX_SHOWN_SLOTS) + 1, last);
        let mut fields = vec![
            Variable::durable("maxBal", Operand::from(self.promised).show(value)),
            Variable::durable("accepted", entry_list(&shown).show(value)),
        ];
        if let Some(snapshot) = self.log.snapshot() {
            fields.push(Variable::durable("snapshot", format!("up to {}", snapshot.position)));
        }
        if self.disk_lost {
            fields.push(Variable::durable("disk", "lost"));
        }
        fields.push(Variable::volatile("slot_out", self.chosen + 1));
        fields.push(Variable::volatile("leader", Operand::from(self.leader).show(value)));
        fields.push(Variable::volatile("seen", Operand::from(self.highest_seen).show(value)));
        match &self.phase {
            Phase::Following => {}
            Phase::Preparing { ballot, promises, reports } => {
                fields.push(Variable::volatile("ballot", ballot.0));
                fields.push(Variable::volatile("promises", format!("{promises:?}")));
                fields.push(Variable::volatile("reports", entry_list(reports).show(value)));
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

    /// Returns what the node waits for: promises at a candidate, acceptances at a leader, or the slot at a gap in the
    /// log.
    fn waits(&self, config: &Config) -> Vec<Wait> {
        let quorum =
            |what, ballot: Ballot, have| vec![Wait::Quorum { what, epoch: ballot.0, have, need: config.quorum }];
        let next = self.chosen + 1;
        let gap = || vec![Wait::Slot { position: next }];
        match &self.phase {
            Phase::Preparing { ballot, promises, .. } => quorum("promises", *ballot, *promises),
            Phase::Leading(leadership) => match leadership.acceptors.first() {
                None => Vec::new(),
                Some(acceptors) if acceptors.is_empty() => gap(),
                Some(acceptors) => quorum("acceptances", leadership.ballot, *acceptors),
            },
            Phase::Following if self.log.get(next).is_none() && self.log.last() > next => gap(),
            Phase::Following => Vec::new(),
        }
    }

    /// Checks the invariants that are documented on the fields of [`MultiPaxos`].
    fn check_invariants(&self, config: &Config) {
        debug_assert!(
            (self.log.base()..=self.log.last()).contains(&self.chosen),
            "the chosen slots are within the log"
        );
        debug_assert!(self.promised <= self.highest_seen, "a node has seen what it has promised");
        debug_assert!(
            self.ballot().is_none_or(|ballot| ballot == self.promised),
            "a node gives way to what it promises"
        );
        let Phase::Leading(leadership) = &self.phase else {
            return debug_assert_ne!(self.leader, Some(self.me), "only a leader names itself");
        };
        let open_slots = leadership.acceptors.len();
        debug_assert_eq!(self.chosen + open_slots as Slot, self.log.last(), "a leader has proposed in every open slot");
        debug_assert!(
            leadership.queue.is_empty() || open_slots >= config.window,
            "commands wait only for a full window"
        );
    }

    fn holders(&self, config: &Config, slot: u64) -> Option<Quorum> {
        let Phase::Leading(leadership) = &self.phase else { return None };
        let offset = slot.checked_sub(self.chosen + 1)?;
        let acceptors = leadership.acceptors.get(offset as usize)?;
        // Only `Broken::GapNotFilled` leaves a slot without acceptors.
        (!acceptors.is_empty()).then_some(Quorum { have: *acceptors, need: config.quorum, suffices: true })
    }
}
