//! Read-only views of a node's state, for the user interface and diagnostics; see [`Inspect`].

use super::history::{History, Txn};
use super::{Body, Config, Index, Leadership, Mode, Phase, State, Zab, ZabMessage, ZabTimer, Zxid};
use crate::protocol::acceptance::{AcceptanceScope, Acceptances};
use crate::protocol::{
    Contents, Datum, Inspect, LogEntry, Message, NodeId, NodeRole, NodeSet, NodeSummary, Quorum, TimerPurpose, Value,
    Variable, Wait, joined,
};

impl Zab {
    fn mode(&self) -> Mode {
        match self.state {
            State::Looking(_) => Mode::Looking,
            State::Following(_) => Mode::Following,
            State::Leading(_) => Mode::Leading,
        }
    }

    /// Returns the nodes that have the leader's history up to `index`, as far as the leader knows.
    fn nodes_with(&self, leadership: &Leadership, index: Index) -> NodeSet {
        let has_acked = |node: &NodeId| *node == self.me || leadership.peers[node.index()].acked >= index;
        NodeId::all(leadership.peers.len()).filter(has_acked).collect()
    }

    /// Returns the index of the transaction `zxid`, or 0 if it is no longer in the history.
    fn index_of(&self, zxid: Zxid) -> u64 {
        let index = self.history.last_index_up_to(zxid);
        if self.history.zxid(index) == zxid { index.into() } else { 0 }
    }
}

fn entry_at(history: &History, index: u64) -> Option<LogEntry> {
    let txn = history.get(Index::try_from(index).ok()?)?;
    Some(LogEntry { epoch: txn.zxid.epoch.into(), command: txn.command })
}

impl Inspect for Zab {
    fn summary(&self, _: &Config) -> NodeSummary {
        NodeSummary {
            role: self.mode().name(),
            leads: self.is_primary(),
            epoch: self.accepted_epoch.into(),
            first: 1,
            last: self.history.last().into(),
            committed: self.committed.into(),
            leader: match &self.state {
                State::Looking(_) => None,
                State::Following(following) => Some(following.leader),
                State::Leading(_) => Some(self.me),
            },
        }
    }

    fn role(&self, _: &Config) -> NodeRole {
        match self.state {
            State::Looking(_) => NodeRole::Electing,
            State::Following(_) => NodeRole::Follower,
            State::Leading(_) if self.is_primary() => NodeRole::Leader,
            State::Leading(_) => NodeRole::ProspectiveLeader,
        }
    }

    fn timer_purpose(&self, _: &Config, timer: ZabTimer) -> TimerPurpose {
        match (timer, &self.state) {
            (ZabTimer::Election, State::Looking(election)) if !election.finalizing => TimerPurpose::Retransmit,
            (ZabTimer::Tick, State::Following(_)) => TimerPurpose::Retransmit,
            (ZabTimer::Tick, State::Leading(_)) => TimerPurpose::Heartbeat,
            (ZabTimer::Timeout, State::Leading(_)) if self.is_primary() => TimerPurpose::QuorumCheck,
            (ZabTimer::Timeout, _) => TimerPurpose::Election,
            _ => TimerPurpose::Other,
        }
    }

    /// Returns the variables as data. `committed` is an index here, whereas `variables` shows the zxid at that index.
    fn data(&self) -> Vec<(&'static str, Datum)> {
        let mut data = vec![
            ("acceptedEpoch", Datum::Number(self.accepted_epoch.into())),
            ("currentEpoch", Datum::Number(self.current_epoch.into())),
            ("history", Datum::Log),
            ("committed", Datum::Number(self.committed.into())),
        ];
        match &self.state {
            State::Looking(election) => data.push(("vote", Datum::Node(election.vote.leader))),
            State::Following(following) => data.push(("leader", Datum::Node(following.leader))),
            State::Leading(_) => {}
        }
        data
    }

    fn log_entry(&self, index: u64) -> Option<LogEntry> {
        entry_at(&self.history, index)
    }

    /// Counts the whole history as accepted in the current epoch (f.a), either as its initial history or as proposals.
    fn acceptances(&self, config: &Config, disk: &Self::Stable) -> Option<Acceptances> {
        let scope = AcceptanceScope::Prefix { epoch: disk.current_epoch.into() };
        let voters = NodeSet::all(config.nodes.into());
        Some(Acceptances { scope, last: disk.history.last().into(), voters, need: config.quorum() })
    }

    fn accepted_entry(&self, disk: &Self::Stable, index: u64) -> Option<LogEntry> {
        entry_at(&disk.history, index)
    }

    fn variables(&self, value: &dyn Fn(Value) -> String) -> Vec<Variable> {
        let promised = self.promised_to.map_or(String::new(), |leader| format!(", promised to {leader}"));
        let mut fields = vec![
            Variable::durable("acceptedEpoch", format!("{}{promised}", self.accepted_epoch)),
            Variable::durable("currentEpoch", self.current_epoch),
            Variable::durable("history", format_history(&self.history.after(0), value)),
            Variable::volatile("committed", self.history.zxid(self.committed)),
            Variable::volatile("state", self.mode().name()),
        ];

        let set = |name, nodes: NodeSet| Variable::volatile(name, format!("{nodes:?}"));
        match &self.state {
            State::Looking(election) => {
                fields.push(Variable::volatile("round", self.round));
                fields.push(Variable::volatile("vote", election.vote.leader));
            }
            State::Following(following) => {
                fields.push(Variable::volatile("phase", format!("{:?}", following.phase)));
                fields.push(Variable::volatile("leader", following.leader));
            }
            State::Leading(leadership) => {
                fields.push(Variable::volatile("phase", format!("{:?}", leadership.phase)));
                fields.push(set("CEPOCH of", leadership.cepoch));
                fields.push(set("ACK-E of", leadership.promised));
                fields.push(set("NEWLEADER sent to", leadership.sent_new_leader));
                fields.push(set("ACK-LD of", leadership.synced));
            }
        }
        fields
    }

    /// Returns what the node waits for. A LOOKING node waits for votes, and a follower for its leader. A leader waits
    /// for a quorum to complete the current phase or, in Broadcast, to acknowledge the first uncommitted transaction.
    fn waits(&self, config: &Config) -> Vec<Wait> {
        let quorum =
            |what, epoch: u32, have| vec![Wait::Quorum { what, epoch: epoch.into(), have, need: config.quorum() }];
        let last = self.history.last();
        match &self.state {
            State::Looking(election) => {
                // The label differs from the "votes" of other protocols, which are final. These change until enough
                // agree.
                let agrees =
                    |node: &NodeId| *node == self.me || election.received_votes[node.index()] == Some(election.vote);
                quorum(
                    "agreeing votes",
                    self.round,
                    NodeId::all(election.received_votes.len()).filter(agrees).collect(),
                )
            }
            State::Following(following) => {
                let what = match following.phase {
                    Phase::Discovery => "NEWEPOCH",
                    Phase::Synchronization if following.synced_to.is_none() => "NEWLEADER",
                    Phase::Synchronization => "COMMIT-LD",
                    Phase::Broadcast if self.committed < last => "COMMIT",
                    Phase::Broadcast => return Vec::new(),
                };
                vec![Wait::Node { what, node: following.leader }]
            }
            State::Leading(leadership) => match leadership.phase {
                Phase::Discovery if leadership.epoch == 0 => quorum("CEPOCH", 0, leadership.cepoch),
                Phase::Discovery => quorum("ACK-E", leadership.epoch, leadership.promised),
                Phase::Synchronization => quorum("ACK-LD", leadership.epoch, leadership.synced),
                Phase::Broadcast if self.committed >= last => Vec::new(),
                Phase::Broadcast => quorum("ACK", leadership.epoch, self.nodes_with(leadership, self.committed + 1)),
            },
        }
    }

    fn holders(&self, config: &Config, index: u64) -> Option<Quorum> {
        let State::Leading(leadership) = &self.state else { return None };
        let index = Index::try_from(index).ok()?;
        let is_pending = self.committed < index && index <= self.history.last() && leadership.phase != Phase::Discovery;
        is_pending.then(|| Quorum { have: self.nodes_with(leadership, index), need: config.quorum(), suffices: true })
    }

    /// Checks the invariants that are documented on the fields of [`Zab`] and [`Leadership`].
    fn check_invariants(&self, _: &Config) {
        debug_assert!(self.current_epoch <= self.accepted_epoch, "f.a is at most f.p");
        debug_assert!(self.history.last_zxid().epoch <= self.current_epoch, "no transaction is later than f.a");
        debug_assert!(self.committed <= self.history.last(), "the history keeps all delivered transactions");
        let State::Leading(Leadership {
            phase, epoch, initial_history_end, connected, sent_new_leader, synced, ..
        }) = self.state
        else {
            return;
        };
        debug_assert!(epoch == 0 || epoch == self.accepted_epoch, "a leader has promised its own epoch");
        debug_assert!(phase == Phase::Discovery || epoch == self.current_epoch, "a leader accepts its history first");
        debug_assert!(
            phase != Phase::Broadcast || initial_history_end <= self.committed,
            "a primary has delivered its initial history"
        );
        debug_assert!(sent_new_leader.is_subset(connected), "NEWLEADER belongs to an open channel");
        debug_assert!(synced.without(self.me).is_subset(sent_new_leader), "ACK-LD answers NEWLEADER");
    }

    fn contents_of(&self, message: &ZabMessage) -> Contents {
        let contents = message.contents();
        let ZabMessage::Channel { body, .. } = message else { return contents };
        match body {
            Body::Propose { txn } => contents.commands([(self.index_of(txn.zxid), txn.command)]),
            Body::AckLeader { zxid } | Body::Ack { zxid } => contents.stored(self.index_of(*zxid)),
            Body::CommitLeader { zxid } | Body::Commit { zxid } => contents.confirmed(self.index_of(*zxid)),
            _ => contents,
        }
    }
}

/// The maximum number of transactions that the inspector shows.
const MAX_SHOWN_TXNS: usize = 12;

/// Formats the last transactions, preceded by the number of omitted ones.
fn format_history(txns: &[Txn], value: &dyn Fn(Value) -> String) -> String {
    let skipped = txns.len().saturating_sub(MAX_SHOWN_TXNS);
    let more = (skipped > 0).then(|| format!("{skipped} more"));
    let shown = txns[skipped..].iter().map(|txn| format!("{} {}", txn.zxid, value(txn.command.value)));
    format!("[{}]", joined(more.into_iter().chain(shown)))
}
