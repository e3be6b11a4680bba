//! Reads under a lease (thesis §6.4.1). A leader whose heartbeats a majority has acknowledged knows that no other
//! leader is elected for a while. It answers reads from its own state, without an entry in the log.
//!
//! Leases depend on clocks. Each node that acknowledged a heartbeat waits for at least the minimum election timeout
//! before it votes, and the leader shortens the lease by the maximum drift of two clocks. If a clock jumps or drifts
//! further, reads can be stale.

use super::{Broken, Config, Raft, RaftMessage, RaftTimer, Role, Term, pseudocode as rule};
use crate::protocol::{Command, Context, NodeId, reached_by_majority};

/// The maximum number of rounds that can wait for a majority. Older rounds count as lost.
const MAX_ROUNDS: usize = 16;

impl Raft {
    /// Begins a round of heartbeats, which renews the lease if a majority answers (thesis §6.4.1).
    pub(super) fn start_lease_round(&mut self, config: &Config, ctx: &mut Context<Self>) {
        if config.lease.is_none() {
            return;
        }
        let term = self.current_term;
        let Role::Leader(leadership) = &mut self.role else { return };
        leadership.round += 1;
        let round = leadership.round;
        ctx.report(rule::BEGIN_ROUND, round);
        leadership.rounds.push_back((round, ctx.local_now()));
        if leadership.rounds.len() > MAX_ROUNDS {
            leadership.rounds.pop_front();
        }
        if self.is_sole_member() {
            return self.extend_lease(config, ctx);
        }
        ctx.send_each(self.peers(), &RaftMessage::Heartbeat { term, leader_id: self.me, round });
    }

    pub(super) fn on_heartbeat(
        &mut self,
        config: &Config,
        from: NodeId,
        term: Term,
        round: u32,
        ctx: &mut Context<Self>,
    ) {
        if term < self.current_term {
            ctx.report(rule::STALE_LEADER, (term, self.current_term));
            ctx.send(from, RaftMessage::HeartbeatResponse { term: self.current_term, round: 0 });
            return;
        }
        if self.adopt_term(config, term, ctx) {
            self.persist_term(config, ctx);
        }
        if self.accept_leader(config, from, ctx) {
            ctx.report(rule::ACKNOWLEDGE_ROUND, (round, from));
            ctx.send(from, RaftMessage::HeartbeatResponse { term, round });
        }
    }

    pub(super) fn on_heartbeat_response(&mut self, config: &Config, from: NodeId, round: u32, ctx: &mut Context<Self>) {
        let Role::Leader(leadership) = &mut self.role else { return };
        let progress = &mut leadership.peers[from.index()];
        progress.round = progress.round.max(round);
        ctx.report(rule::ROUND_ANSWERED, (from, round));
        self.extend_lease(config, ctx);
    }

    /// Extends the lease from the start of the latest round that a majority has acknowledged. None of those nodes votes before
    /// its election timeout has passed since then (thesis §6.4.1).
    fn extend_lease(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let Some(lease) = config.lease else { return };
        let Role::Leader(leadership) = &mut self.role else { return };
        let acked_round =
            |node: NodeId| if node == self.me { leadership.round } else { leadership.peers[node.index()].round };
        let round = reached_by_majority(self.members.iter().map(acked_round));
        let previous_expiry = leadership.lease_until;
        while let Some(&(pending_round, start)) = leadership.rounds.front()
            && pending_round <= round
        {
            leadership.lease_until = leadership.lease_until.max(start + lease);
            leadership.rounds.pop_front();
        }
        if leadership.lease_until > previous_expiry {
            ctx.report(rule::EXTEND_LEASE, (round, leadership.lease_until / 1000));
            if config.broken == Some(Broken::LeaseIgnoresDrift) {
                ctx.report(rule::LEASE_WITHOUT_MARGIN, lease);
            } else {
                ctx.report(rule::LEASE_LENGTH, (lease, config.election.0));
            }
        }
    }

    /// Handles a read. A leader with a lease answers at once if it has committed an entry of its own term, because it
    /// then knows all committed entries (thesis §6.4). Otherwise the read is ordered like any other command.
    pub(super) fn handle_read(&mut self, config: &Config, command: Command, ctx: &mut Context<Self>) {
        let Role::Leader(leadership) = &self.role else { return self.redirect(command, ctx) };
        let has_lease = config.lease.is_some() && ctx.local_now() < leadership.lease_until;
        if has_lease && self.commit_index >= leadership.term_start {
            ctx.report(rule::READ_LOCALLY, (ctx.local_now() / 1000, leadership.lease_until / 1000));
            ctx.answer(command);
        } else {
            if config.lease.is_some() {
                ctx.report(rule::READ_THROUGH_LOG, ());
            }
            self.append_as_leader(config, command, ctx);
        }
    }

    /// Follows `leader`, which has sent a message of the current term, and restarts the election timer. A candidate has then
    /// lost the election (§5.2). With leases, the node promises not to vote before that timer fires.
    ///
    /// Returns `false` if this node leads the term itself. Only a broken variant or a lost disk causes that.
    #[must_use]
    pub(super) fn accept_leader(&mut self, config: &Config, leader: NodeId, ctx: &mut Context<Self>) -> bool {
        if matches!(self.role, Role::Leader(_)) {
            ctx.report(rule::SECOND_LEADER, (leader, self.current_term));
            return false;
        }
        self.role = Role::Follower;
        self.leader = Some(leader);
        ctx.report(rule::FOLLOW, (leader, self.current_term));
        self.bound_by_lease = config.lease.is_some();
        self.arm_election_timer(config, ctx);
        true
    }

    /// Returns whether the node has heard from a leader since its election timer last fired. With leases, this stays
    /// true after a message of a higher term, and it is true for a node that has just started.
    pub(super) fn has_live_leader(&self) -> bool {
        self.leader.is_some() || self.bound_by_lease
    }

    pub(super) fn arm_election_timer(&self, config: &Config, ctx: &mut Context<Self>) {
        ctx.set_timeout(RaftTimer::Election, config.election.0, config.election.1);
    }
}
