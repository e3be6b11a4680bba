//! Read-only views of a replica's state, for the inspector and the stage, and the checks of its invariants.

use super::{Config, Pbft, Phase, Timer, Vote};
use crate::protocol::acceptance::{AcceptanceScope, Acceptances};
use crate::protocol::{
    Command, Datum, FieldValue, Inspect, LogEntry, NodeRole, NodeSet, NodeSummary, TimerPurpose, Value, Variable, Wait,
    braced,
};
use crate::protocols::epoch_log::set;

impl Pbft {
    /// Returns the first unexecuted sequence number and the command accepted for it, or `None` if there is no such
    /// command.
    pub fn open(&self) -> Option<(u64, Command)> {
        let number = self.executed() + 1;
        Some((number, *self.disk.accepted.get(&number)?))
    }

    /// Returns the replicas that are known to have voted for a different command than the one that [`Pbft::open`]
    /// returns, at the same sequence number and in the same view.
    pub fn dissenters(&self) -> NodeSet {
        let Some((number, accepted)) = self.open() else { return NodeSet::default() };
        let differs = |vote: &Vote| (vote.number, vote.view) == (number, self.disk.view) && vote.command != accepted;
        self.votes.iter().filter(|(vote, _)| differs(vote)).flat_map(|(_, voters)| voters.iter()).collect()
    }

    /// Returns the replicas that have sent a `VIEW-CHANGE` for this view or a later one, or `None` if no view change is
    /// in progress.
    pub fn view_change(&self) -> Option<NodeSet> {
        self.disk.changing.then(|| self.view_change_senders())
    }
}

impl Inspect for Pbft {
    fn summary(&self, config: &Config) -> NodeSummary {
        let executed = self.executed();
        let accepted_numbers = (executed + 1..).take_while(|number| self.disk.accepted.contains_key(number));
        NodeSummary {
            role: match self.role(config) {
                NodeRole::Electing => "view change",
                NodeRole::Leader => "primary",
                _ => "backup",
            },
            leads: self.is_active_primary(),
            epoch: self.disk.view,
            first: 1,
            last: accepted_numbers.last().unwrap_or(executed),
            committed: executed,
            leader: if self.disk.changing { None } else { Some(self.primary()) },
        }
    }

    fn role(&self, _: &Config) -> NodeRole {
        if self.is_active_primary() {
            NodeRole::Leader
        } else if self.disk.changing {
            NodeRole::Electing
        } else {
            NodeRole::Follower
        }
    }

    fn timer_purpose(&self, _: &Config, timer: Timer) -> TimerPurpose {
        match timer {
            Timer::View => TimerPurpose::Election,
            Timer::Retry => TimerPurpose::Retransmit,
        }
    }

    fn log_entry(&self, index: u64) -> Option<LogEntry> {
        let accepted = self.disk.accepted.get(&index).map(|&command| LogEntry { epoch: self.disk.view, command });
        let offset = usize::try_from(index.checked_sub(1)?).ok()?;
        self.disk.log.get(offset).copied().or(accepted)
    }

    /// Returns the condition under which a command is chosen. A command keeps its sequence number once every quorum has
    /// an honest replica that is prepared for it. Among 3f + 1 replicas that takes f + 1, which is the paper's
    /// predicate *committed* (§4.2).
    fn acceptances(&self, config: &Config, disk: &Self::Stable) -> Option<Acceptances> {
        let (last, _) = disk.prepared.last_key_value()?;
        let voters = NodeSet::all(config.nodes);
        let need = config.nodes - config.quorum + 1;
        Some(Acceptances { scope: AcceptanceScope::Slot, last: *last, voters, need })
    }

    fn accepted_entry(&self, disk: &Self::Stable, index: u64) -> Option<LogEntry> {
        disk.prepared.get(&index).map(|&(epoch, command)| LogEntry { epoch, command })
    }

    /// Returns the prepared and the accepted entries. They may be outside the contiguous log, because prepared entries
    /// survive a view change, and a replica can accept a sequence number after a gap.
    fn retained_entries(&self) -> Vec<(u64, LogEntry)> {
        let disk = &self.disk;
        let prepared = disk.prepared.iter().map(|(number, &(epoch, command))| (*number, LogEntry { epoch, command }));
        let accepted = disk.accepted.iter().map(|(number, &command)| (*number, LogEntry { epoch: disk.view, command }));
        prepared.chain(accepted).collect()
    }

    fn data(&self) -> Vec<(&'static str, Datum)> {
        vec![("view", Datum::Number(self.disk.view)), ("executed", Datum::Number(self.executed()))]
    }

    fn variables(&self, value: &dyn Fn(Value) -> String) -> Vec<Variable> {
        let name = |command: &Command| FieldValue::from(command).show(value);
        let accepted = self.disk.accepted.iter().map(|(number, command)| format!("{number}: {}", name(command)));
        let prepared = self
            .disk
            .prepared
            .iter()
            .map(|(number, (view, command))| format!("{number}: {} in view {view}", name(command)));
        let view_changes = self.view_changes.iter().map(|(node, (view, _))| format!("{node}: {view}"));
        vec![
            Variable::durable("view", self.disk.view),
            Variable::durable("changing", self.disk.changing),
            Variable::durable("executed", self.executed()),
            Variable::durable("accepted", braced(accepted)),
            Variable::durable("prepared", braced(prepared)),
            Variable::volatile("pending", set(&self.pending, value)),
            Variable::volatile("changes", braced(view_changes)),
        ]
    }

    /// Checks the invariants that are documented on the fields of [`Pbft`].
    fn check_invariants(&self, _: &Config) {
        let disk = &self.disk;
        let executed = self.executed();
        let first_vote = self.votes.keys().next().map(|vote| &vote.number);
        let mut lowest = [disk.accepted.keys().next(), disk.prepared.keys().next(), first_vote].into_iter().flatten();
        debug_assert!(lowest.all(|number| *number > executed), "nothing is kept about an executed number");
        debug_assert_eq!(self.pending.len(), self.pending_set.len(), "the index has the pending commands");
        debug_assert!(!self.is_active_primary() || self.awaited.is_none(), "a primary does not wait for itself");
        if let Some((number, (view, command))) = disk.prepared.last_key_value()
            && *view == disk.view
        {
            debug_assert_eq!(disk.accepted.get(number), Some(command), "a replica prepares what it has accepted");
        }
        if disk.changing {
            debug_assert!(disk.accepted.is_empty(), "a replica accepts nothing before its view begins");
            debug_assert!(self.view_change_senders().contains(self.me), "a replica counts its own VIEW-CHANGE");
        }
    }

    fn waits(&self, config: &Config) -> Vec<Wait> {
        let quorum = |what, have| Wait::Quorum { what, epoch: self.disk.view, have, need: config.quorum };

        if let Some(senders) = self.view_change() {
            if senders.len() >= config.quorum {
                return vec![Wait::Node { what: "NEW-VIEW", node: self.primary() }];
            }
            // Without a pending request, the replica is not blocked: it still learns what the others execute.
            if self.pending.is_empty() {
                return Vec::new();
            }
            return vec![quorum("VIEW-CHANGE messages", senders)];
        }

        let Some((number, command)) = self.open() else { return Vec::new() };
        if self.is_prepared(number) {
            vec![quorum("COMMIT messages", self.voters(number, Phase::Commit, command))]
        } else {
            vec![quorum("PREPARE messages", self.voters(number, Phase::Prepare, command))]
        }
    }
}
