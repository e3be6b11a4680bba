//! Read-only views of a Raft node's state; see [`Inspect`].

use super::log::Log;
use super::variant::Broken;
use super::{Config, Index, Leadership, Raft, RaftTimer, Role};
use crate::protocol::acceptance::{AcceptanceScope, Acceptances};
use crate::protocol::{
    Datum, FieldValue, Inspect, LogEntry, NodeId, NodeRole, NodeSet, NodeSummary, Quorum, TimerPurpose, VOTES, Value,
    Variable, Wait, joined, majority,
};

/// The maximum number of entries, from the end of the log, that the inspector prints.
const MAX_SHOWN_ENTRIES: Index = 12;

fn entry_at(log: &Log, index: u64) -> Option<LogEntry> {
    let entry = log.get(Index::try_from(index).ok()?)?;
    Some(LogEntry { epoch: entry.term.into(), command: entry.command })
}

impl Inspect for Raft {
    fn summary(&self, _: &Config) -> NodeSummary {
        NodeSummary {
            role: match self.role {
                Role::Follower => "follower",
                Role::PreCandidate { .. } => "pre-candidate",
                Role::Candidate { .. } => "candidate",
                Role::Leader(_) => "leader",
            },
            leads: matches!(self.role, Role::Leader(_)),
            epoch: self.current_term.into(),
            first: u64::from(self.log.base()) + 1,
            last: self.log.last_index().into(),
            committed: self.commit_index.into(),
            leader: self.leader,
        }
    }

    fn role(&self, _: &Config) -> NodeRole {
        match self.role {
            Role::Follower => NodeRole::Follower,
            Role::PreCandidate { .. } => NodeRole::PreCandidate,
            Role::Candidate { .. } => NodeRole::Candidate,
            Role::Leader(_) => NodeRole::Leader,
        }
    }

    fn timer_purpose(&self, config: &Config, timer: RaftTimer) -> TimerPurpose {
        match (timer, matches!(self.role, Role::Leader(_))) {
            (RaftTimer::Election, true) if config.check_quorum => TimerPurpose::QuorumCheck,
            (RaftTimer::Election, false) if self.may_campaign(config) => TimerPurpose::Election,
            (RaftTimer::Heartbeat, true) => TimerPurpose::Heartbeat,
            _ => TimerPurpose::Other,
        }
    }

    fn data(&self) -> Vec<(&'static str, Datum)> {
        let mut data = vec![
            ("currentTerm", Datum::Number(self.current_term.into())),
            ("votedFor", self.voted_for.into()),
            ("log[]", Datum::Log),
            ("commitIndex", Datum::Number(self.commit_index.into())),
            ("leader", self.leader.into()),
        ];
        if let Role::Leader(leadership) = &self.role {
            let matched = |node: NodeId| (node, leadership.peers[node.index()].match_index.into());
            data.push(("matchIndex[]", Datum::Positions(self.peers().iter().map(matched).collect())));
            let next = |node: NodeId| (node, leadership.peers[node.index()].next_index.into());
            data.push(("nextIndex[]", Datum::Positions(self.peers().iter().map(next).collect())));
        }
        data
    }

    fn voted_for(&self) -> Option<NodeId> {
        self.voted_for
    }

    fn lease_until(&self) -> Option<u64> {
        let Role::Leader(leadership) = &self.role else { return None };
        (leadership.lease_until > 0).then_some(leadership.lease_until)
    }

    fn not_persisted(&self, config: &Config) -> &'static [&'static str] {
        if config.broken == Some(Broken::VolatileTermAndVote) { &["currentTerm", "votedFor"] } else { &[] }
    }

    fn log_entry(&self, index: u64) -> Option<LogEntry> {
        entry_at(&self.log, index)
    }

    /// Counts the node's log as accepted only while its last entry is of the node's current term. Once that entry is
    /// chosen, so are all earlier ones (§5.4.2).
    fn acceptances(&self, config: &Config, disk: &Self::Stable) -> Option<Acceptances> {
        if disk.log.last_term() != disk.current_term {
            return None;
        }
        let last = disk.log.last_index();
        let voters = disk.log.members(config.initial, last);
        let scope = AcceptanceScope::Prefix { epoch: disk.current_term.into() };
        Some(Acceptances { scope, last: last.into(), voters, need: majority(voters.len()) })
    }

    fn accepted_entry(&self, disk: &Self::Stable, index: u64) -> Option<LogEntry> {
        entry_at(&disk.log, index)
    }

    fn counted_index(&self, config: &Config, index: u64) -> u64 {
        let Role::Leader(leadership) = &self.role else { return index };
        let Ok(log_index) = Index::try_from(index) else { return index };
        let has_own_entry = leadership.term_start <= self.log.last_index();
        if has_own_entry && !leadership.counts(config, log_index) { leadership.term_start.into() } else { index }
    }

    fn variables(&self, value: &dyn Fn(Value) -> String) -> Vec<Variable> {
        let mut fields = vec![
            Variable::durable("currentTerm", self.current_term),
            Variable::durable("votedFor", FieldValue::from(self.voted_for).show(value)),
            Variable::durable("log[]", self.show_log(value)),
        ];
        if self.log.snapshot().is_some() {
            fields.push(Variable::durable("lastIncludedIndex", self.log.base()));
            fields.push(Variable::durable("lastIncludedTerm", self.log.base_term()));
        }
        fields.push(Variable::volatile("commitIndex", self.commit_index));
        fields.push(Variable::volatile("lastApplied", self.commit_index));
        fields.push(Variable::volatile("leader", FieldValue::from(self.leader).show(value)));
        fields.push(Variable::volatile("members", format!("{:?}", self.members)));
        match &self.role {
            Role::Follower => {}
            Role::PreCandidate { votes } => fields.push(Variable::volatile("pre-votes", format!("{votes:?}"))),
            Role::Candidate { votes } => fields.push(Variable::volatile("votes", format!("{votes:?}"))),
            Role::Leader(leadership) => {
                fields.extend(self.leader_variables(leadership));
            }
        }
        fields
    }

    /// Returns the votes that a candidate waits for, or the acknowledgements that a leader with uncommitted entries
    /// waits for. A leader that has only entries of older terms waits for nothing, because acknowledgements cannot
    /// commit them; [`Inspect::holders`] reports that case.
    fn waits(&self, config: &Config) -> Vec<Wait> {
        let quorum = |what, epoch: u32, have: NodeSet| {
            vec![Wait::Quorum { what, epoch: epoch.into(), have, need: self.majority() }]
        };
        match &self.role {
            Role::Follower => Vec::new(),
            Role::PreCandidate { votes } => quorum("pre-votes", self.current_term + 1, *votes),
            Role::Candidate { votes } => quorum(VOTES, self.current_term, *votes),
            Role::Leader(leadership) => {
                // The first uncommitted entry of the leader's own term commits next.
                let first_uncommitted = self.commit_index + 1;
                let next = if leadership.counts(config, first_uncommitted) {
                    first_uncommitted
                } else {
                    leadership.term_start
                };
                if next > self.log.last_index() {
                    return Vec::new();
                }
                quorum("acknowledgements", self.current_term, self.members_with(leadership, next))
            }
        }
    }

    /// Checks the invariants documented on the fields of [`Raft`].
    fn check_invariants(&self, config: &Config) {
        let log = &self.log;
        let last = log.last_index();
        debug_assert!(log.last_term() <= self.current_term, "no entry has a later term than currentTerm");
        debug_assert!((log.base()..=last).contains(&self.commit_index), "commitIndex is within the log");
        debug_assert_eq!(self.members, log.members(config.initial, last), "the latest configuration applies");
        let follows = self.role == Role::Follower;
        let leads = matches!(self.role, Role::Leader(_));
        let fits_role = |leader| if leader == self.me { leads } else { follows };
        debug_assert!(self.leader.is_none_or(fits_role), "only a follower names another leader than itself");
        if leads || matches!(self.role, Role::Candidate { .. }) {
            debug_assert_eq!(self.voted_for, Some(self.me), "a candidate or a leader has voted for itself");
        }
        if let Role::Leader(leadership) = &self.role {
            let is_in_range = |peer: &super::Progress| (peer.match_index + 1..=last + 1).contains(&peer.next_index);
            debug_assert!(
                leadership.peers.iter().all(is_in_range),
                "nextIndex is between matchIndex and the log's end"
            );
        }
    }

    /// Returns the members that store the uncommitted entry at `index`.
    fn holders(&self, config: &Config, index: u64) -> Option<Quorum> {
        let Role::Leader(leadership) = &self.role else { return None };
        let index = Index::try_from(index).ok()?;
        let is_uncommitted = self.commit_index < index && index <= self.log.last_index();
        // An entry of an earlier term commits only together with an entry of the leader's own term (§5.4.2).
        let suffices = leadership.counts(config, self.log.last_index());
        is_uncommitted.then(|| Quorum { have: self.members_with(leadership, index), need: self.majority(), suffices })
    }
}

impl Raft {
    /// Returns the leader's matchIndex for `node`, or `None` if this node does not lead.
    pub fn match_index(&self, node: NodeId) -> Option<Index> {
        let Role::Leader(leadership) = &self.role else { return None };
        Some(leadership.peers.get(node.index())?.match_index)
    }

    /// Returns the members that have the leader's log up to `index`, as far as the leader knows.
    fn members_with(&self, leadership: &Leadership, index: Index) -> NodeSet {
        let has_entry = |node: &NodeId| *node == self.me || leadership.peers[node.index()].match_index >= index;
        self.members.iter().filter(has_entry).collect()
    }

    /// Returns the variables that only a leader has.
    fn leader_variables(&self, leadership: &Leadership) -> Vec<Variable> {
        let per_peer = |show: fn(&super::Progress) -> String| {
            let peers = leadership.peers.iter().enumerate().filter(|(node, _)| *node != self.me.index());
            joined(peers.map(|(node, progress)| format!("n{node}: {}", show(progress))))
        };
        let mut fields = vec![
            Variable::volatile("nextIndex[]", per_peer(|peer| peer.next_index.to_string())),
            Variable::volatile("matchIndex[]", per_peer(|peer| peer.match_index.to_string())),
            Variable::volatile("in flight", per_peer(|peer| peer.in_flight.len().to_string())),
            Variable::volatile("probing", per_peer(|peer| peer.probing.to_string())),
            Variable::volatile("heard since check", format!("{:?}", leadership.heard)),
        ];
        if leadership.round > 0 {
            fields.push(Variable::volatile("lease until", format!("{} ms", leadership.lease_until / 1000)));
        }
        fields
    }

    fn show_log(&self, value: &dyn Fn(Value) -> String) -> String {
        let last = self.log.last_index();
        let first = last.saturating_sub(MAX_SHOWN_ENTRIES).max(self.log.base()) + 1;
        let entry = |index| {
            let entry = self.log.get(index)?;
            Some(format!("{index}: {} (term {})", FieldValue::from(entry.command).show(value), entry.term))
        };
        format!("{}{}", if first > 1 { "… " } else { "" }, joined((first..=last).filter_map(entry)))
    }
}
