//! Leader election: a simplified version of ZooKeeper's fast leader election implements the paper's oracle (§IV, §V).
//!
//! A LOOKING node votes for the best node that it knows in the current round, by currentEpoch, last zxid and id. Safety
//! does not depend on this choice. Electing the node with the best history only avoids transferring that history.
//!
//! Nodes pass on each other's votes, so they can agree on a candidate that most of them cannot reach. A node that
//! notices such a *failure* says so in the vote that begins the next round. The candidate then counts the election as
//! lost, and a node that has lost fewer elections wins. Waiting without a quorum is no failure, so nodes that start one
//! by one elect the same leader as in ZooKeeper.

use super::channel::Channel;
use super::{
    Body, Config, Election, Following, Leadership, Mode, Phase, State, Vote, Zab, ZabMessage, ZabTimer,
    pseudocode as rule,
};
use crate::protocol::{Context, Fact, NodeId, NodeSet};
use std::cmp::Reverse;

/// How often a node that hears a quorum repeats its vote for another node before it starts a new round. For the
/// candidate, this many repeats in failed rounds make one lost election.
const MAX_VOTE_REPEATS: u32 = 8;

/// Whether the node has already waited `finalize_ms` for a better vote.
#[derive(Clone, Copy, PartialEq, Eq)]
enum FinalizeWait {
    NotElapsed,
    Elapsed,
}

impl Election {
    /// Returns whether a quorum, including this node, has voted in this round, for any candidates.
    fn has_heard_quorum(&self, config: &Config) -> bool {
        1 + self.received_votes.iter().flatten().count() >= config.quorum()
    }
}

impl Following {
    /// Creates the state of a follower that has not heard from `leader` yet.
    pub(super) fn new(leader: NodeId, session: u64) -> Self {
        Following {
            leader,
            session,
            leader_session: None,
            channel: Channel::default(),
            phase: Phase::Discovery,
            synced_to: None,
        }
    }
}

impl Zab {
    /// Returns to LOOKING, and begins a new round of votes.
    pub(super) fn start_election(&mut self, config: &Config, ctx: &mut Context<Self>) {
        if self.is_primary() {
            ctx.observe(Fact::StepsDown);
        }
        ctx.cancel_timer(ZabTimer::Tick);
        ctx.cancel_timer(ZabTimer::Timeout);
        let after_failure = self.round > 0 && !self.is_in_broadcast();
        self.round += 1;
        ctx.report(rule::LOOK, (self.round, self.current_epoch, self.history.last_zxid()));
        self.reset_votes(config);
        self.broadcast_vote(config, after_failure, ctx);
    }

    /// Returns whether the node has reached the Broadcast phase, as a leader or as a follower.
    fn is_in_broadcast(&self) -> bool {
        self.is_primary() || matches!(&self.state, State::Following(following) if following.phase == Phase::Broadcast)
    }

    /// Returns whether the node is a leader that has reached the Broadcast phase.
    pub(super) fn is_primary(&self) -> bool {
        matches!(&self.state, State::Leading(leadership) if leadership.phase == Phase::Broadcast)
    }

    /// Enters LOOKING with a vote for this node and no votes from others.
    fn reset_votes(&mut self, config: &Config) {
        let vote = self.own_vote();
        let received_votes = vec![None; usize::from(config.nodes)];
        self.state = State::Looking(Election { vote, received_votes, finalizing: false, repeats: 0, self_repeats: 0 });
    }

    /// Returns this node's vote for itself.
    pub fn own_vote(&self) -> Vote {
        let lost = Reverse(self.lost_repeats / MAX_VOTE_REPEATS);
        Vote { lost, epoch: self.current_epoch, zxid: self.history.last_zxid(), leader: self.me }
    }

    fn notification(&self, mode: Mode, vote: Vote) -> ZabMessage {
        ZabMessage::Notification { mode, round: self.round, vote, after_failure: false }
    }

    /// Sends the vote to all nodes, and checks whether it decides the election.
    fn broadcast_vote(&mut self, config: &Config, after_failure: bool, ctx: &mut Context<Self>) {
        let State::Looking(election) = &mut self.state else { return };
        election.finalizing = false;
        let message =
            ZabMessage::Notification { mode: Mode::Looking, round: self.round, vote: election.vote, after_failure };
        ctx.set_timeout(ZabTimer::Election, config.election.0, config.election.1);
        ctx.send_each(NodeSet::all(config.nodes.into()).without(self.me), &message);
        self.count_votes(config, FinalizeWait::NotElapsed, ctx);
    }

    /// Ends the election if a quorum that includes the candidate shares this node's vote.
    ///
    /// Unless the vote is unanimous, the node first waits `finalize_ms` for a better one.
    fn count_votes(&mut self, config: &Config, wait: FinalizeWait, ctx: &mut Context<Self>) {
        let State::Looking(election) = &mut self.state else { return };
        let vote = election.vote;
        let supporters = 1 + election.received_votes.iter().filter(|received| **received == Some(vote)).count();
        let candidate_agrees = vote.leader == self.me || election.received_votes[vote.leader.index()] == Some(vote);
        if supporters < config.quorum() || !candidate_agrees {
            return;
        }
        if wait == FinalizeWait::Elapsed || supporters == usize::from(config.nodes) {
            ctx.report(rule::ELECTED, (supporters, config.nodes, vote.leader));
            ctx.cancel_timer(ZabTimer::Election);
            if vote.leader == self.me {
                self.become_leader(config, ctx);
            } else {
                self.become_follower(config, vote.leader, ctx);
            }
        } else if !election.finalizing {
            ctx.report(rule::AWAIT_BETTER_VOTE, (supporters, config.nodes, vote.leader));
            election.finalizing = true;
            ctx.set_timer(ZabTimer::Election, config.finalize, config.finalize);
        }
    }

    /// Ends the wait for a better vote. If the election is still undecided, repeats the vote or starts a new round.
    pub(super) fn on_election_timer(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let State::Looking(election) = &self.state else { return ctx.report(rule::ELECTION_OVER, ()) };
        if election.finalizing {
            self.count_votes(config, FinalizeWait::Elapsed, ctx);
        }
        let State::Looking(election) = &mut self.state else { return };
        if election.vote.leader == self.me {
            election.self_repeats = MAX_VOTE_REPEATS.min(election.self_repeats + 1);
        } else if election.has_heard_quorum(config) {
            election.repeats += 1;
            if election.repeats > MAX_VOTE_REPEATS {
                ctx.report(rule::GIVE_UP_VOTE, election.vote.leader);
                ctx.grow_timeouts();
                return self.start_election(config, ctx);
            }
        }
        ctx.report(rule::REPEAT_VOTE, (election.vote.leader, self.round));
        self.broadcast_vote(config, false, ctx);
    }

    /// Handles the state that a notification reports. Returns whether the vote in it must be handled too.
    pub(super) fn on_sender_mode(
        &mut self,
        config: &Config,
        from: NodeId,
        mode: Mode,
        ctx: &mut Context<Self>,
    ) -> bool {
        match &self.state {
            State::Leading(_) if mode == Mode::Looking => {
                ctx.report(rule::ANNOUNCE, from);
                ctx.send(from, self.notification(Mode::Leading, self.own_vote()));
                false
            }
            // The leader has given up. With TCP, it would have closed the connection.
            State::Following(following) if mode == Mode::Looking && from == following.leader => {
                if following.leader_session.is_none() {
                    ctx.report(rule::ELECTION_OVER, ());
                    return false;
                }
                ctx.report(rule::LEADER_LOOKING, from);
                self.start_election(config, ctx);
                true
            }
            State::Looking(_) if mode == Mode::Leading => {
                ctx.report(rule::LEADER_EXISTS, from);
                self.become_follower(config, from, ctx);
                false
            }
            State::Looking(_) => true,
            _ => {
                ctx.report(rule::ELECTION_OVER, ());
                false
            }
        }
    }

    /// Handles the vote of another LOOKING node.
    pub(super) fn on_vote(
        &mut self,
        config: &Config,
        from: NodeId,
        round: u32,
        vote: Vote,
        after_failure: bool,
        ctx: &mut Context<Self>,
    ) {
        let is_new_round = round > self.round;
        if is_new_round {
            if after_failure
                && let State::Looking(election) = &self.state
                && election.vote.leader == self.me
                && election.self_repeats > 0
            {
                ctx.report(rule::ROUND_FAILED, self.round);
                self.lost_repeats += election.self_repeats;
            }
            self.round = round;
            ctx.report(rule::LOOK, (round, self.current_epoch, self.history.last_zxid()));
            self.reset_votes(config);
        }
        let State::Looking(election) = &mut self.state else { return };
        let my_vote = election.vote;
        if round < self.round || vote < my_vote {
            // The sender does not know the better vote yet.
            ctx.send(from, self.notification(Mode::Looking, my_vote));
        }
        if round < self.round {
            return ctx.report(rule::OLD_ROUND, (round, self.round));
        }
        let State::Looking(election) = &mut self.state else { return };
        election.received_votes[from.index()] = Some(vote);
        election.vote = vote.max(my_vote);
        if vote > my_vote {
            ctx.report(rule::BETTER_VOTE, (vote.leader, vote.epoch, vote.zxid, my_vote.leader));
        } else {
            ctx.report(rule::KEEP_VOTE, (from, vote.leader, my_vote.leader));
        }
        if is_new_round || vote > my_vote {
            // Pass the failure on, because the candidate may not hear the node that noticed it.
            self.broadcast_vote(config, is_new_round && after_failure, ctx);
        } else {
            self.count_votes(config, FinalizeWait::NotElapsed, ctx);
        }
    }

    /// Enters FOLLOWING, and sends the accepted epoch to the prospective leader in CEPOCH (step f.1.1).
    fn become_follower(&mut self, config: &Config, leader: NodeId, ctx: &mut Context<Self>) {
        self.last_session += 1;
        self.state = State::Following(Following::new(leader, self.last_session));
        ctx.cancel_timer(ZabTimer::Election);
        ctx.set_timer(ZabTimer::Tick, config.tick, config.tick);
        ctx.set_timeout(ZabTimer::Timeout, config.sync_timeout.0, config.sync_timeout.1);
        ctx.report(rule::SEND_CEPOCH, (leader, self.accepted_epoch));
        self.send_to_leader(Body::Cepoch { epoch: self.accepted_epoch }, ctx);
    }

    /// Enters LEADING as a prospective leader, which counts itself as its first follower.
    fn become_leader(&mut self, config: &Config, ctx: &mut Context<Self>) {
        self.last_session += 1;
        let mut leadership = Leadership::new(config.nodes, self.last_session);
        leadership.cepoch.insert(self.me);
        self.state = State::Leading(leadership);
        ctx.set_timer(ZabTimer::Tick, config.tick, config.tick);
        ctx.set_timeout(ZabTimer::Timeout, config.init_timeout, config.init_timeout);
        self.propose_epoch(config, ctx);
    }
}
