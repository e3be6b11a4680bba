//! Leader election (§5.2, §5.4.1), with PreVote (thesis §9.6) and the quorum check (thesis §6.2, §4.2.3).

use super::{
    Broken, Change, Config, Entry, Index, Leadership, Raft, RaftMessage, RaftTimer, Role, Term, Write,
    pseudocode as rule,
};
use crate::protocol::{Command, Context, Fact, NodeId, NodeSet};

/// The end of a log, ordered by how up-to-date the log is (§5.4.1): by the last term, then by the length.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct LogEnd {
    pub term: Term,
    pub index: Index,
}

impl Raft {
    /// Handles the election timer: begins an election, or checks at a leader whether a majority still answers.
    pub(super) fn on_election_timeout(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let Role::Leader(leadership) = &mut self.role else {
            return self.campaign(config, ctx);
        };
        if !config.check_quorum {
            return ctx.report(rule::ALREADY_LEADS, ());
        }
        leadership.heard.insert(self.me);
        let heard = std::mem::take(&mut leadership.heard);
        if self.is_majority(heard) {
            ctx.report(rule::QUORUM_ANSWERS, (heard, self.majority()));
            arm_quorum_check_timer(config, ctx);
        } else {
            ctx.report(rule::QUORUM_SILENT, (heard, self.majority()));
            ctx.grow_timeouts();
            self.become_follower(config, None, ctx);
        }
    }

    /// Forgets the leader and starts a pre-vote or an election, if this node may campaign.
    fn campaign(&mut self, config: &Config, ctx: &mut Context<Self>) {
        self.leader = None;
        self.bound_by_lease = false;
        if !self.may_campaign(config) {
            ctx.report(rule::NOT_A_MEMBER, self.members);
            return self.arm_election_timer(config, ctx);
        }
        ctx.grow_timeouts();
        if config.pre_vote {
            self.start_pre_vote(config, ctx);
        } else {
            if config.broken == Some(Broken::NoPreVote) {
                ctx.report(rule::NO_PRE_VOTE, self.current_term);
            }
            self.start_election(config, ctx);
        }
    }

    /// Asks the other nodes whether they would vote for this one. Changes neither term nor vote.
    fn start_pre_vote(&mut self, config: &Config, ctx: &mut Context<Self>) {
        if self.is_sole_member() {
            return self.start_election(config, ctx);
        }
        self.arm_election_timer(config, ctx);
        ctx.report(rule::ASK_PRE_VOTES, self.current_term + 1);
        self.role = Role::PreCandidate { votes: NodeSet::of(self.me) };
        let (last_log_index, last_log_term) = (self.log.last_index(), self.log.last_term());
        let term = self.current_term + 1;
        let candidate_id = self.me;
        ctx.send_each(self.peers(), &RaftMessage::PreVote { term, candidate_id, last_log_index, last_log_term });
    }

    /// Starts an election in the next term (§5.2).
    fn start_election(&mut self, config: &Config, ctx: &mut Context<Self>) {
        self.current_term += 1;
        ctx.report(rule::STAND, self.current_term);
        self.voted_for = Some(self.me);
        self.role = Role::Candidate { votes: NodeSet::of(self.me) };
        self.arm_election_timer(config, ctx);
        self.persist_term(config, ctx);
        ctx.observe(Fact::Votes { epoch: self.current_term.into(), candidate: self.me });
        if self.is_sole_member() {
            return self.become_leader(config, ctx);
        }
        let (last_log_index, last_log_term) = (self.log.last_index(), self.log.last_term());
        ctx.report(rule::REQUEST_VOTES, (last_log_index, last_log_term));
        let term = self.current_term;
        let candidate_id = self.me;
        ctx.send_each(self.peers(), &RaftMessage::RequestVote { term, candidate_id, last_log_index, last_log_term });
    }

    /// Becomes leader, and tells all other nodes at once, so that they start no election (§5.2).
    fn become_leader(&mut self, config: &Config, ctx: &mut Context<Self>) {
        ctx.report(rule::LEAD, (self.current_term, self.log.last_index() + 1));
        self.leader = Some(self.me);
        self.role = Role::Leader(Leadership::new(config.nodes, self.log.last_index()));
        ctx.observe(Fact::Leads { epoch: self.current_term.into() });
        if config.check_quorum {
            arm_quorum_check_timer(config, ctx);
        } else {
            ctx.cancel_timer(RaftTimer::Election);
        }
        ctx.set_timer(RaftTimer::Heartbeat, config.heartbeat, config.heartbeat);
        if config.no_op {
            ctx.report(rule::APPEND_NO_OP, (self.log.last_index() + 1, self.current_term));
            self.write_as_leader(Entry { term: self.current_term, command: Command::NOOP }, ctx);
        }
        ctx.report(rule::ANNOUNCE_LEAD, ());
        for peer in self.peers().iter() {
            self.probe(config, peer, ctx);
        }
        self.start_lease_round(config, ctx);
        self.maybe_commit(config, ctx);
    }

    /// Becomes a follower within the current term.
    pub(super) fn become_follower(&mut self, config: &Config, leader: Option<NodeId>, ctx: &mut Context<Self>) {
        self.leader = leader;
        if let Role::Leader(_) = std::mem::replace(&mut self.role, Role::Follower) {
            ctx.observe(Fact::StepsDown);
            ctx.cancel_timer(RaftTimer::Heartbeat);
            self.arm_election_timer(config, ctx);
        }
    }

    /// Moves to `term` as a follower if it is newer (§5.1). Returns whether the term changed. The caller must then write it
    /// before it sends a message.
    #[must_use]
    pub(super) fn adopt_term(&mut self, config: &Config, term: Term, ctx: &mut Context<Self>) -> bool {
        if term <= self.current_term {
            return false;
        }
        ctx.report(rule::NEWER_TERM, (term, self.current_term));
        self.current_term = term;
        self.voted_for = None;
        self.become_follower(config, None, ctx);
        true
    }

    fn log_end(&self) -> LogEnd {
        LogEnd { term: self.log.last_term(), index: self.log.last_index() }
    }

    /// Returns whether `from`, whose log ends at `end`, gets this node's vote in `term` (§5.2, §5.4.1). A newer term must have
    /// been adopted.
    fn grants_vote(&self, config: &Config, from: NodeId, term: Term, end: LogEnd, ctx: &mut Context<Self>) -> bool {
        if term < self.current_term {
            ctx.report(rule::STALE_CANDIDATE, (term, self.current_term));
            return false;
        }
        if let Some(other) = self.voted_for.filter(|voted| *voted != from) {
            ctx.report(rule::ALREADY_VOTED, (other, term));
            return false;
        }
        let own_end = self.log_end();
        let checks_log = config.broken != Some(Broken::VoteIgnoresLog);
        if end < own_end {
            if end.term < own_end.term {
                let outcome = if checks_log { rule::OLDER_LAST_TERM } else { rule::OLDER_LAST_TERM_IGNORED };
                ctx.report(outcome, (end.term, own_end.term));
            } else {
                let outcome = if checks_log { rule::SHORTER_LOG } else { rule::SHORTER_LOG_IGNORED };
                ctx.report(outcome, (end.term, end.index, own_end.index));
            }
            if checks_log {
                return false;
            }
        }
        ctx.report(rule::GRANT_VOTE, (from, term, end.term, end.index, own_end.term, own_end.index));
        true
    }

    pub(super) fn on_request_vote(
        &mut self,
        config: &Config,
        from: NodeId,
        term: Term,
        end: LogEnd,
        ctx: &mut Context<Self>,
    ) {
        // A node with a live leader neither adopts the candidate's term nor votes (thesis §4.2.3). With leases,
        // this applies to requests of any term.
        let may_disrupt = term > self.current_term || config.lease.is_some();
        if config.check_quorum && self.has_live_leader() && may_disrupt {
            match self.leader {
                Some(leader) if leader == self.me => ctx.report(rule::STILL_LEADS, self.current_term),
                Some(leader) => ctx.report(rule::HEARS_LEADER, leader),
                None => ctx.report(rule::BOUND_BY_LEASE, ()),
            }
            ctx.send(from, RaftMessage::RequestVoteResponse { term: self.current_term, vote_granted: false });
            return;
        }
        let term_changed = self.adopt_term(config, term, ctx);
        let vote_granted = self.grants_vote(config, from, term, end, ctx);
        let voted_now = vote_granted && self.voted_for.is_none();
        if vote_granted {
            self.voted_for = Some(from);
            self.arm_election_timer(config, ctx);
        }
        if term_changed || voted_now {
            let vote = self.vote_to_write(config, ctx);
            ctx.persist(Write { vote, change: Change::Keep });
        }
        if term_changed {
            self.observe_term(ctx);
        }
        if voted_now {
            ctx.observe(Fact::Votes { epoch: term.into(), candidate: from });
        }
        ctx.send(from, RaftMessage::RequestVoteResponse { term: self.current_term, vote_granted });
    }

    pub(super) fn on_request_vote_response(
        &mut self,
        config: &Config,
        from: NodeId,
        term: Term,
        vote_granted: bool,
        ctx: &mut Context<Self>,
    ) {
        if self.adopt_term(config, term, ctx) {
            return self.persist_term(config, ctx);
        }
        let Role::Candidate { votes } = &mut self.role else { return ctx.report(rule::NOT_A_CANDIDATE, ()) };
        if term != self.current_term {
            return ctx.report(rule::STALE_VOTE, (term, self.current_term));
        }
        if !vote_granted {
            return ctx.report(rule::VOTE_REFUSED, from);
        }
        votes.insert(from);
        let votes = *votes;
        ctx.report(rule::COUNT_VOTE, (votes, self.majority()));
        if self.is_majority(votes) {
            self.become_leader(config, ctx);
        }
    }

    /// Responds with whether this node would vote for `from` in `term`, and changes no state (thesis §9.6).
    pub(super) fn on_pre_vote(
        &mut self,
        config: &Config,
        from: NodeId,
        term: Term,
        end: LogEnd,
        ctx: &mut Context<Self>,
    ) {
        let vote_granted = self.grants_pre_vote(config, from, term, end, ctx);
        let term = if vote_granted { term } else { self.current_term };
        ctx.send(from, RaftMessage::PreVoteResponse { term, vote_granted });
    }

    /// Returns whether this node would vote in `term` for `from`, whose log ends at `end`.
    fn grants_pre_vote(&self, config: &Config, from: NodeId, term: Term, end: LogEnd, ctx: &mut Context<Self>) -> bool {
        let vote_available = self.voted_for.is_none_or(|voted| voted == from);
        let may_vote = term > self.current_term || (term == self.current_term && vote_available);
        if !may_vote {
            ctx.report(rule::PRE_VOTE_TERM_USED, (term, self.current_term, self.voted_for));
            return false;
        }
        if self.has_live_leader() {
            match self.leader {
                Some(leader) => ctx.report(rule::PRE_VOTE_HEARS_LEADER, leader),
                None => ctx.report(rule::PRE_VOTE_BOUND_BY_LEASE, ()),
            }
            return false;
        }
        let own_end = self.log_end();
        if end < own_end {
            if config.broken != Some(Broken::VoteIgnoresLog) {
                ctx.report(rule::PRE_VOTE_LOG_BEHIND, (end.term, end.index, own_end.term, own_end.index));
                return false;
            }
            ctx.report(rule::PRE_VOTE_LOG_IGNORED, (end.term, end.index, own_end.term, own_end.index));
        }
        ctx.report(rule::GRANT_PRE_VOTE, (from, term));
        true
    }

    pub(super) fn on_pre_vote_response(
        &mut self,
        config: &Config,
        from: NodeId,
        term: Term,
        vote_granted: bool,
        ctx: &mut Context<Self>,
    ) {
        if !vote_granted {
            ctx.report(rule::PRE_VOTE_REFUSED, from);
            if self.adopt_term(config, term, ctx) {
                self.persist_term(config, ctx);
            }
            return;
        }
        let votes = match &mut self.role {
            Role::PreCandidate { votes } if term == self.current_term + 1 => votes,
            _ => return ctx.report(rule::STALE_PRE_VOTE, term),
        };
        votes.insert(from);
        let votes = *votes;
        ctx.report(rule::COUNT_PRE_VOTE, (votes, self.majority()));
        if self.is_majority(votes) {
            self.start_election(config, ctx);
        }
    }
}

/// Schedules the leader's next quorum check, after the longest election timeout.
fn arm_quorum_check_timer(config: &Config, ctx: &mut Context<Raft>) {
    let (_, max_timeout) = config.election;
    ctx.set_timeout(RaftTimer::Election, max_timeout, max_timeout);
}
