//! Raft: total order broadcast under a leader elected for a term, and a state machine replicated by it.
//!
//! Written from D. Ongaro and J. Ousterhout, *In Search of an Understandable Consensus Algorithm (Extended
//! Version)*, 2014, cited by section and figure, and from D. Ongaro's thesis, *Consensus: Bridging Theory and
//! Practice*, 2014, cited as "thesis".
//!
//! **Model.** Partially synchronous; crash-recovery with stable storage. Always safe, and live after GST while a
//! majority is up and connected and message delays stay well below the election timeout (§5.6). Tolerates f crashed
//! nodes of 2f+1. Links may lose, duplicate and reorder.
//!
//! | message | fields | sent when | effect |
//! |---|---|---|---|
//! | PreVote | term, candidateId, lastLogIndex, lastLogTerm | an election timeout elapses (setting `pre_vote`) | none; would the receiver vote in `term`? |
//! | PreVoteResponse | term, voteGranted | on PreVote | a majority of grants starts the election |
//! | RequestVote | term, candidateId, lastLogIndex, lastLogTerm | an election starts | the receiver votes once a term, for a log at least as up-to-date as its own |
//! | RequestVoteResponse | term, voteGranted | on RequestVote | a majority of votes makes a leader |
//! | AppendEntries | term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit | a client submits a command; a heartbeat is due; entries remain unsent after a response | the follower's log follows the leader's; commitIndex advances |
//! | AppendEntriesResponse | term, success, matchIndex, or prevLogIndex, conflictTerm, conflictIndex | on AppendEntries | matchIndex and nextIndex; entries commit |
//! | InstallSnapshot | term, leaderId, lastIncludedIndex, lastIncludedTerm, lastConfig, data | a follower needs what the leader has compacted away | replaces the follower's log and state |
//! | InstallSnapshotResponse | term, lastIncludedIndex | on InstallSnapshot | matchIndex |
//! | Heartbeat | term, leaderId, round | a heartbeat is due (setting `lease_reads`) | the follower waits before it votes |
//! | HeartbeatResponse | term, round | on Heartbeat | a majority for one round extends the leader's lease |
//!
//! **Stable**: currentTerm, votedFor, log\[\], snapshot. A response is sent only after its write is durable: a handler
//! requests the write first, and the effects of one node happen in order. So a node never sends a message that depends
//! on data that it could still lose. This is also why a leader may count its own entries at once: a follower can only
//! acknowledge an entry that the leader had written before it sent the entry.
//!
//! **Deviations from the paper**
//! - AppendEntriesResponse identifies its request (matchIndex, prevLogIndex) and carries the conflict hint that §5.3
//!   describes in words: the paper pairs requests and responses by RPC, whereas our links reorder and duplicate.
//! - A leader sends new entries without waiting for the responses to earlier ones (nextIndex advances on sending;
//!   thesis §10.2.1), as long as the follower accepts them. After a rejection, and at the start of its term, it sends
//!   one AppendEntries at a time until the logs match (`probing`).
//! - Lost messages are detected by the heartbeat timer: the paper's unlimited retries have no timer of their own. A
//!   heartbeat's prevLogIndex is the follower's matchIndex, so that it is never rejected for overtaking entries in
//!   flight.
//! - A follower that has lost its disk rejects entries that it had acknowledged. The leader then resets its matchIndex.
//!   The paper excludes this case. Safety is not guaranteed, but the node catches up.
//! - "Hearing from a leader" for PreVote and for rejecting vote requests (thesis §4.2.3, §9.6) is not measured on a
//!   clock: it lasts until the node's own election timer fires. A leader's quorum check runs once per maximum election
//!   timeout.
//! - InstallSnapshot carries a reference to the whole snapshot, so it has no `offset` or `done` field.
//! - There is no lastApplied: a node delivers an entry as soon as it knows that the entry is committed.
//! - Membership changes (thesis §4.1, with the correction of raft-dev, 10 July 2015) are commands "add n3", "remove
//!   n3". A server is added once it has all entries that were committed when its catch-up began. This replaces the
//!   rounds of §4.2.1.
//! - Leases (thesis §6.4.1) use separate heartbeat messages, which are numbered because links reorder. A node that has
//!   just started waits for an election timeout before it votes: it may have acknowledged a heartbeat before it
//!   crashed.
//! - No leadership transfer; without a lease a read is a command like any other.

mod config;
mod election;
mod inspect;
mod lease;
mod log;
mod membership;
mod message;
mod progress;
pub mod pseudocode;
mod reduce;
mod replication;
mod snapshot;
mod stable;
mod variant;

pub use config::Config;
pub use log::Log;
pub use message::{Entries, Entry, RaftMessage};
pub use progress::{Leadership, Progress};
pub use stable::{Change, RaftStable, Write};
pub use variant::{Broken, VARIANTS};

use crate::protocol::{
    Command, Context, Deadline, Fact, FaultModel, LeaderModel, NodeId, NodeSet, Protocol, ProtocolInfo, ProtocolModel,
    Pseudocode, Setup, Timer,
};
use election::LogEnd;
use pseudocode as rule;
use replication::{AppendRequest, ConflictHint};
use snapshot::Snapshot;

/// A term. A run has at most two million events, so 32 bits never wrap.
pub type Term = u32;

/// An index of the log, from 1. 0 is before the first entry. Bounded like [`Term`].
pub type Index = u32;

/// Raft's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum RaftTimer {
    /// The election timeout of followers and candidates. A leader checks whether a majority still answers.
    Election,
    /// The leader sends its next heartbeat.
    Heartbeat,
}

impl Timer for RaftTimer {
    const ALL: &'static [(Self, &'static str)] =
        &[(RaftTimer::Election, "Election"), (RaftTimer::Heartbeat, "Heartbeat")];
}

/// The three roles of §5.1, and a fourth for PreVote.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Role {
    /// Answers leaders and candidates.
    Follower,
    /// Asks whether it could win an election.
    PreCandidate { votes: NodeSet },
    /// Campaigns for leadership.
    Candidate { votes: NodeSet },
    /// Orders the clients' commands.
    Leader(Leadership),
}

/// A Raft node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Raft {
    me: NodeId,
    /// Invariant: no log entry has a later term.
    current_term: Term,
    /// Invariant: a candidate or a leader has voted for itself.
    voted_for: Option<NodeId>,
    log: Log,
    /// The highest index that the node knows to be committed. All entries up to it are delivered. It lies
    /// between the end of the snapshot and the end of the log.
    commit_index: Index,
    role: Role,
    /// The leader from which this node has heard since its election timer last fired. A leader names itself, and only a
    /// follower names another node.
    leader: Option<NodeId>,
    /// The latest configuration in the log.
    members: NodeSet,
    /// Whether a leader's lease may depend on this node, which must then not vote until its election timer fires.
    bound_by_lease: bool,
}

impl Raft {
    /// Returns the nodes that this node sends to: the other members and, at a leader, a node that is being added.
    fn peers(&self) -> NodeSet {
        let mut peers = self.members;
        if let Role::Leader(Leadership { newcomer: Some((node, _)), .. }) = self.role {
            peers.insert(node);
        }
        peers.without(self.me)
    }

    /// Returns the part of a write that holds currentTerm and votedFor.
    fn vote_to_write(&self, config: &Config, ctx: &mut Context<Self>) -> Option<(Term, Option<NodeId>)> {
        // Thesis §3.8: a server that forgot its vote could vote for two candidates of one term.
        let vote = (self.current_term, self.voted_for);
        let durable = config.broken != Some(Broken::VolatileTermAndVote);
        ctx.report(if durable { rule::WRITE_VOTE } else { rule::VOLATILE_VOTE }, vote);
        durable.then_some(vote)
    }

    /// Writes currentTerm and votedFor, and reports the new term to the property checks.
    fn persist_term(&self, config: &Config, ctx: &mut Context<Self>) {
        let vote = self.vote_to_write(config, ctx);
        ctx.persist(Write { vote, change: Change::Keep });
        self.observe_term(ctx);
    }

    fn observe_term(&self, ctx: &mut Context<Self>) {
        ctx.observe(Fact::Epoch { epoch: self.current_term.into() });
    }

    /// Redirects the client of `command` to the leader, if this node knows one (§8).
    fn redirect(&self, command: Command, ctx: &mut Context<Self>) {
        match self.leader {
            Some(leader) => ctx.report(rule::REDIRECT, leader),
            None => ctx.report(rule::NO_LEADER_KNOWN, ()),
        }
        ctx.redirect(command, self.leader);
    }

    /// Delivers the committed entries up to `index`, applies their membership changes, and takes a snapshot if one is
    /// due.
    fn commit(&mut self, config: &Config, index: Index, ctx: &mut Context<Self>) {
        let index = index.min(self.log.last_index());
        if index <= self.commit_index {
            return;
        }
        ctx.report(rule::APPLY, (self.commit_index, index));
        ctx.observe(Fact::Commits { position: index.into() });
        for entry_index in self.commit_index + 1..=index {
            if let Some(entry) = self.log.get(entry_index) {
                ctx.deliver(entry_index.into(), entry.command);
            }
        }
        let first = self.commit_index + 1;
        self.commit_index = index;
        self.on_changes_committed(config, first, ctx);
        self.compact_if_due(config, ctx);
        self.advance_change(config, ctx);
    }
}

impl Protocol for Raft {
    type Config = Config;
    type Message = RaftMessage;
    type Timer = RaftTimer;
    type Stable = RaftStable;

    const INFO: &'static ProtocolInfo = config::INFO;
    const MODEL: ProtocolModel = ProtocolModel::new(FaultModel::CrashRecovery, LeaderModel::Elected)
        .with_deadlines(&[
            Deadline::round_trip("election_timeout_ms"),
            Deadline::heartbeat("election_timeout_ms", "heartbeat_ms"),
            Deadline::spread("election_timeout_ms"),
        ])
        .with_commits_of_own_epoch()
        .with_election_restriction()
        .with_fixed_vote_deadline()
        .with_presets(&[config::FIGURE_2])
        .with_phases(&[
            ("pre-vote", &["PreVote", "PreVoteResponse"]),
            ("leader election", &["RequestVote", "RequestVoteResponse"]),
            ("log replication", &["AppendEntries", "AppendEntriesResponse"]),
            ("log compaction", &["InstallSnapshot", "InstallSnapshotResponse"]),
            ("lease", &["Heartbeat", "HeartbeatResponse"]),
        ]);
    const PSEUDOCODE: Option<&'static Pseudocode> = Some(rule::PSEUDOCODE);

    fn configure(setup: &Setup<'_>) -> Result<Config, String> {
        Config::read(setup)
    }

    fn start(config: &Config, me: NodeId, stable: &RaftStable, ctx: &mut Context<Self>) -> Self {
        let node = Raft {
            me,
            current_term: stable.current_term,
            voted_for: stable.voted_for,
            log: stable.log.clone(),
            commit_index: stable.log.base(),
            role: Role::Follower,
            leader: None,
            members: stable.log.members(config.initial, stable.log.last_index()),
            bound_by_lease: config.lease.is_some(),
        };
        ctx.report(rule::START, (node.current_term, node.voted_for, node.log.last_index()));
        node.observe_term(ctx);
        if let Some(snapshot) = node.log.snapshot() {
            ctx.install_snapshot(snapshot);
            ctx.observe(Fact::Compacts { position: snapshot.position });
        }
        for index in node.log.base() + 1..=node.log.last_index() {
            node.observe_entry(index, ctx);
        }
        node.arm_election_timer(config, ctx);
        node
    }

    fn on_message(&mut self, config: &Config, from: NodeId, message: RaftMessage, ctx: &mut Context<Self>) {
        match message {
            RaftMessage::AppendEntries { term, prev_log_index, prev_log_term, entries, leader_commit, .. } => {
                let append = AppendRequest { term, prev_log_index, prev_log_term, entries, leader_commit };
                self.on_append_entries(config, from, append, ctx);
            }
            RaftMessage::AppendEntriesResponse {
                term,
                success,
                prev_log_index,
                match_index,
                conflict_term,
                conflict_index,
            } => {
                if self.accept_response(config, from, term, ctx) {
                    if success {
                        self.on_match(config, from, match_index, ctx);
                    } else {
                        let hint = ConflictHint { term: conflict_term, index: conflict_index };
                        self.on_rejection(config, from, prev_log_index, hint, ctx);
                    }
                }
            }
            RaftMessage::RequestVote { term, last_log_index, last_log_term, .. } => {
                self.on_request_vote(config, from, term, LogEnd { term: last_log_term, index: last_log_index }, ctx);
            }
            RaftMessage::RequestVoteResponse { term, vote_granted } => {
                self.on_request_vote_response(config, from, term, vote_granted, ctx);
            }
            RaftMessage::PreVote { term, last_log_index, last_log_term, .. } => {
                self.on_pre_vote(config, from, term, LogEnd { term: last_log_term, index: last_log_index }, ctx);
            }
            RaftMessage::PreVoteResponse { term, vote_granted } => {
                self.on_pre_vote_response(config, from, term, vote_granted, ctx);
            }
            RaftMessage::InstallSnapshot { term, last_included_term, last_config, snapshot, .. } => {
                let received = Snapshot { snapshot, term: last_included_term, members: last_config };
                self.on_install_snapshot(config, from, term, received, ctx);
            }
            RaftMessage::Heartbeat { term, round, .. } => self.on_heartbeat(config, from, term, round, ctx),
            RaftMessage::HeartbeatResponse { term, round } => {
                if self.accept_response(config, from, term, ctx) {
                    self.on_heartbeat_response(config, from, round, ctx);
                }
            }
            RaftMessage::InstallSnapshotResponse { term, last_included_index } => {
                if self.accept_response(config, from, term, ctx) {
                    self.on_match(config, from, last_included_index, ctx);
                }
            }
        }
    }

    fn on_timer(&mut self, config: &Config, timer: RaftTimer, ctx: &mut Context<Self>) {
        match timer {
            RaftTimer::Election => self.on_election_timeout(config, ctx),
            RaftTimer::Heartbeat => self.on_heartbeat_due(config, ctx),
        }
    }

    fn on_request(&mut self, config: &Config, command: Command, ctx: &mut Context<Self>) {
        if !matches!(self.role, Role::Leader(_)) {
            self.redirect(command, ctx);
        } else if command.value.membership().is_some() {
            self.on_change_request(config, command, ctx);
        } else {
            self.append_as_leader(config, command, ctx);
        }
    }

    fn on_read(&mut self, config: &Config, command: Command, ctx: &mut Context<Self>) {
        self.handle_read(config, command, ctx);
    }
}
