//! Leader election: the oracle of the paper (§IV, §V), as ZooKeeper's fast leader election, simplified.
//!
//! A LOOKING node votes for the best node that it knows in the present round, by currentEpoch, last zxid and id. Safety
//! does not depend on this choice: a leader with the best history of a quorum only saves the transfer of that history.
//!
//! Votes travel from node to node, so nodes can agree on one that most of them do not hear. Such a node loses the
//! election, and in the next round a node that has lost fewer elections wins.

use super::channel::Channel;
use super::pseudocode as rule;
use super::{Body, Config, Election, Following, Leadership, Mode, Phase, State, Vote, Zab, ZabMessage, ZabTimer};
use crate::protocol::{Context, Fact, NodeId, NodeSet};
use std::cmp::Reverse;

/// A node that has repeated its vote this many times has lost an election if the vote is for itself, and begins a new round
/// if it is for another node.
pub(super) const PATIENCE: u32 = 8;

impl Following {
    /// Begins to follow `leader`.
    pub(super) fn new(leader: NodeId, session: u64) -> Self {
        let (channel, phase) = (Channel::default(), Phase::Discovery);
        Following { leader, session, leader_session: None, channel, phase, synced_to: None }
    }
}

impl Zab {
    /// Returns to LOOKING, and begins a new round of votes.
    pub(super) fn look(&mut self, config: &Config, ctx: &mut Context<Self>) {
        if self.primary() {
            ctx.observe(Fact::StepsDown);
        }
        ctx.cancel_timer(ZabTimer::Tick);
        ctx.cancel_timer(ZabTimer::Timeout);
        self.round += 1;
        ctx.report(rule::LOOK, (self.round, self.current_epoch, self.history.last_zxid()));
        self.begin_election(config);
        self.cast(config, ctx);
    }

    /// Whether the node leads in Broadcast.
    pub(super) fn primary(&self) -> bool {
        matches!(&self.state, State::Leading(leadership) if leadership.phase == Phase::Broadcast)
    }

    /// Begins an election: the node votes for itself and has heard no other vote.
    fn begin_election(&mut self, config: &Config) {
        let vote = self.own_vote();
        let heard = vec![None; usize::from(config.nodes)];
        self.state = State::Looking(Election { vote, heard, settling: false, repeats: 0 });
    }

    #[doc(hidden)]
    pub fn own_vote(&self) -> Vote {
        let lost = Reverse(self.repeats / PATIENCE);
        Vote { lost, epoch: self.current_epoch, zxid: self.history.last_zxid(), leader: self.me }
    }

    fn notification(&self, mode: Mode, vote: Vote) -> ZabMessage {
        ZabMessage::Notification { mode, round: self.round, vote }
    }

    /// Sends the vote to all nodes, and checks whether it decides the election.
    fn cast(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let State::Looking(election) = &mut self.state else { return };
        election.settling = false;
        let vote = election.vote;
        ctx.set_timer(ZabTimer::Election, config.election.0, config.election.1);
        ctx.send_each(NodeSet::all(config.nodes.into()).without(self.me), &self.notification(Mode::Looking, vote));
        self.count(config, false, ctx);
    }

    /// Returns whether a quorum agrees, its leader included. If all nodes agree, no better vote can arrive; otherwise
    /// the election waits a while for one.
    fn count(&mut self, config: &Config, waited: bool, ctx: &mut Context<Self>) {
        let State::Looking(election) = &mut self.state else { return };
        let vote = election.vote;
        let agree = 1 + election.heard.iter().filter(|heard| **heard == Some(vote)).count();
        let willing = vote.leader == self.me || election.heard[vote.leader.index()] == Some(vote);
        if agree < config.quorum() || !willing {
            return;
        }
        if waited || agree == usize::from(config.nodes) {
            ctx.report(rule::ELECTED, (agree, config.nodes, vote.leader));
            ctx.cancel_timer(ZabTimer::Election);
            if vote.leader == self.me {
                self.lead(config, ctx);
            } else {
                self.follow(config, vote.leader, ctx);
            }
        } else if !election.settling {
            ctx.report(rule::AWAIT_BETTER_VOTE, (agree, config.nodes, vote.leader));
            election.settling = true;
            ctx.set_timer(ZabTimer::Election, config.finalize, config.finalize);
        }
    }

    pub(super) fn on_election_timer(&mut self, config: &Config, ctx: &mut Context<Self>) {
        if !matches!(self.state, State::Looking(_)) {
            return ctx.report(rule::ELECTION_OVER, ());
        }
        if matches!(&self.state, State::Looking(election) if election.settling) {
            self.count(config, true, ctx);
        }
        let State::Looking(election) = &mut self.state else { return };
        if election.vote.leader == self.me {
            self.repeats += 1;
        } else {
            election.repeats += 1;
            if election.repeats > PATIENCE {
                ctx.report(rule::GIVE_UP_VOTE, election.vote.leader);
                return self.look(config, ctx);
            }
        }
        ctx.report(rule::REPEAT_VOTE, (election.vote.leader, self.round));
        self.cast(config, ctx);
    }

    pub(super) fn on_notification(
        &mut self,
        config: &Config,
        from: NodeId,
        (mode, round, vote): (Mode, u32, Vote),
        ctx: &mut Context<Self>,
    ) {
        match &self.state {
            State::Leading(_) if mode == Mode::Looking => {
                ctx.report(rule::ANNOUNCE, from);
                return ctx.send(from, self.notification(Mode::Leading, self.own_vote()));
            }
            // The leader has given up. With TCP, it would have closed the connection.
            State::Following(following) if mode == Mode::Looking && from == following.leader => {
                if following.leader_session.is_none() {
                    return ctx.report(rule::ELECTION_OVER, ());
                }
                ctx.report(rule::LEADER_LOOKING, from);
                self.look(config, ctx);
            }
            State::Looking(_) if mode == Mode::Leading => {
                ctx.report(rule::LEADER_EXISTS, from);
                return self.follow(config, from, ctx);
            }
            State::Looking(_) => {}
            _ => return ctx.report(rule::ELECTION_OVER, ()),
        }
        self.on_vote(config, from, round, vote, ctx);
    }

    /// Handles the vote of another LOOKING node.
    fn on_vote(&mut self, config: &Config, from: NodeId, round: u32, vote: Vote, ctx: &mut Context<Self>) {
        let newer = round > self.round;
        if newer {
            self.round = round;
            ctx.report(rule::LOOK, (round, self.current_epoch, self.history.last_zxid()));
            self.begin_election(config);
        }
        let State::Looking(election) = &mut self.state else { return };
        let mine = election.vote;
        if round < self.round || vote < mine {
            // The sender does not know the better vote yet.
            ctx.send(from, self.notification(Mode::Looking, mine));
        }
        if round < self.round {
            return ctx.report(rule::OLD_ROUND, (round, self.round));
        }
        let State::Looking(election) = &mut self.state else { return };
        election.heard[from.index()] = Some(vote);
        election.vote = vote.max(mine);
        if vote > mine {
            ctx.report(rule::BETTER_VOTE, (vote.leader, vote.epoch, vote.zxid, mine.leader));
        } else {
            ctx.report(rule::KEEP_VOTE, (from, vote.leader, mine.leader));
        }
        if newer || vote > mine {
            self.cast(config, ctx);
        } else {
            self.count(config, false, ctx);
        }
    }

    /// FOLLOWING: the follower sends the prospective leader its last promise, CEPOCH(f.p) (step f.1.1).
    fn follow(&mut self, config: &Config, leader: NodeId, ctx: &mut Context<Self>) {
        self.sessions += 1;
        self.state = State::Following(Following::new(leader, self.sessions));
        ctx.cancel_timer(ZabTimer::Election);
        ctx.set_timer(ZabTimer::Tick, config.tick, config.tick);
        ctx.set_timer(ZabTimer::Timeout, config.sync_timeout.0, config.sync_timeout.1);
        ctx.report(rule::SEND_CEPOCH, (leader, self.accepted_epoch));
        self.answer(Body::Cepoch { epoch: self.accepted_epoch }, ctx);
    }

    /// LEADING: a prospective leader, and the first of its own followers.
    fn lead(&mut self, config: &Config, ctx: &mut Context<Self>) {
        self.sessions += 1;
        let mut leadership = Leadership::new(config.nodes, self.sessions);
        leadership.cepoch.insert(self.me);
        self.state = State::Leading(leadership);
        ctx.set_timer(ZabTimer::Tick, config.tick, config.tick);
        ctx.set_timer(ZabTimer::Timeout, config.init_timeout, config.init_timeout);
        self.propose_epoch(config, ctx);
    }
}
