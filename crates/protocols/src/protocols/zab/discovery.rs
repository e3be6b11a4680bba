//! Phase 1, Discovery: a new epoch, and the most recent history of a quorum.

use super::pseudocode as rule;
use super::{Body, Broken, Config, Epoch, Phase, State, Txns, Write, Zab};
use crate::protocol::{Context, Fact, NodeId, NodeSet};

impl Zab {
    /// Handles CEPOCH(`epoch`), with which a follower opens its channel.
    pub(super) fn on_cepoch(&mut self, config: &Config, from: NodeId, epoch: Epoch, ctx: &mut Context<Self>) {
        let State::Leading(leadership) = &mut self.state else { return };
        ctx.report(rule::OPEN_CHANNEL, (from, epoch));
        leadership.cepoch.insert(from);
        let chosen = leadership.epoch;
        self.seen_epoch = self.seen_epoch.max(epoch);
        if chosen == 0 {
            self.propose_epoch(config, ctx);
        } else if epoch > chosen {
            // The follower has promised a later epoch to another leader, and could never follow this epoch.
            ctx.report(rule::LATER_PROMISE, (from, epoch, chosen));
            self.look(config, ctx);
        } else {
            // Step ℓ.3.3: a follower that joins later gets the same epoch.
            ctx.report(rule::LATE_FOLLOWER, (from, chosen));
            self.tell(NodeSet::of(from), Body::NewEpoch { epoch: chosen }, ctx);
        }
    }

    /// Step ℓ.1.1: with CEPOCH from a quorum Q, the prospective leader proposes to those in Q an epoch e' above all their
    /// promises.
    pub(super) fn propose_epoch(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let State::Leading(leadership) = &mut self.state else { return };
        ctx.report(rule::COUNT_CEPOCH, (leadership.cepoch, config.quorum()));
        if leadership.cepoch.len() < config.quorum() {
            return;
        }
        let epoch = self.accepted_epoch.max(self.seen_epoch) + 1;
        ctx.report(rule::NEW_EPOCH, (epoch - 1, epoch));
        leadership.epoch = epoch;
        leadership.promised.insert(self.me);
        let quorum = leadership.cepoch;
        // The leader is also its own follower, and promises first.
        self.promise(epoch, self.me, ctx);
        self.tell(quorum, Body::NewEpoch { epoch }, ctx);
        self.choose_history(config, ctx);
    }

    fn promise(&mut self, epoch: Epoch, leader: NodeId, ctx: &mut Context<Self>) {
        self.accepted_epoch = epoch;
        self.promised_to = Some(leader);
        ctx.persist(Write { promise: Some((epoch, leader)), ..Write::default() });
        self.observe_epoch(ctx);
        ctx.observe(Fact::Votes { epoch: epoch.into(), candidate: leader });
    }

    /// Step f.1.2: the follower promises an epoch e' above f.p. A follower that has promised e' promises it to no
    /// other leader, or two leaders could have a quorum for one epoch (Z9): 1. f, in contact with ℓ and ℓ' in turn,
    /// sends CEPOCH(0) to both; 2. both choose 1; 3. f promises 1 to ℓ, returns to ℓ', and promises 1 to it.
    pub(super) fn on_new_epoch(&mut self, config: &Config, epoch: Epoch, ctx: &mut Context<Self>) {
        let State::Following(following) = &mut self.state else { return };
        if epoch < self.accepted_epoch {
            ctx.report(rule::OLD_EPOCH, (epoch, self.accepted_epoch));
            return self.look(config, ctx);
        }
        following.phase = Phase::Synchronization;
        let leader = following.leader;
        let fresh = epoch > self.accepted_epoch;
        let twice = config.broken == Some(Broken::PromiseTwice);
        if fresh {
            ctx.report(rule::PROMISE, (epoch, self.accepted_epoch, self.current_epoch, self.history.last_zxid()));
            self.promise(epoch, leader, ctx);
            ctx.report(rule::ANSWER_EPOCH, leader);
        } else if self.promised_to == Some(leader) {
            ctx.report(rule::PROMISED_BEFORE, epoch);
        } else {
            ctx.report(rule::ANSWER_EPOCH, leader);
            ctx.report(if twice { rule::PROMISE_TWICE } else { rule::PROMISED_ELSEWHERE }, (epoch, self.promised_to));
        }
        let promise = self.promised_to == Some(leader) || twice;
        let history = self.history.behind(0);
        self.answer(Body::AckEpoch { current_epoch: self.current_epoch, history, promise }, ctx);
    }

    /// Handles ACK-E of a follower. It gets the initial history once that is chosen (step ℓ.3.3).
    pub(super) fn on_ack_epoch(
        &mut self,
        config: &Config,
        from: NodeId,
        answer: (Epoch, Txns),
        promise: bool,
        ctx: &mut Context<Self>,
    ) {
        let State::Leading(leadership) = &mut self.state else { return };
        ctx.report(rule::TAKE_ANSWER, from);
        leadership.peers[from.index()].answer = Some(answer);
        if promise {
            leadership.promised.insert(from);
        }
        if leadership.phase == Phase::Discovery {
            self.choose_history(config, ctx);
        } else {
            self.synchronise(config, from, ctx);
        }
    }

    /// Step ℓ.1.2: with ACK-E from each follower in Q, the leader takes over the history with the highest f.a, and of those the
    /// one with the highest zxid.
    fn choose_history(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let State::Leading(leadership) = &mut self.state else { return };
        ctx.report(rule::COUNT_PROMISES, (leadership.promised, leadership.epoch, config.quorum()));
        if leadership.promised.len() < config.quorum() {
            return;
        }
        // Z6 only compares zxids.
        let rank = |epoch| if config.broken == Some(Broken::HistoryByZxid) { 0 } else { epoch };
        let mut best = (rank(self.current_epoch), self.history.last_zxid());
        let mut chosen: Option<Txns> = None;
        let (mut owner, mut its_epoch, mut latest) = (self.me, self.current_epoch, self.current_epoch);
        for follower in leadership.promised.iter() {
            let Some((epoch, history)) = &leadership.peers[follower.index()].answer else { continue };
            let key = (rank(*epoch), history.last().map(|txn| txn.zxid).unwrap_or_default());
            latest = latest.max(*epoch);
            if key > best {
                best = key;
                (owner, its_epoch) = (follower, *epoch);
                chosen = Some(history.clone());
            }
        }
        if its_epoch == latest {
            ctx.report(rule::LATEST_EPOCH, latest);
        } else {
            ctx.report(rule::EPOCH_IGNORED, (its_epoch, latest));
        }
        ctx.report(rule::CHOOSE_HISTORY, (owner, best.1));
        let (keep, txns) = match &chosen {
            Some(history) => {
                let keep = self.history.common(history);
                (keep, &history[keep as usize..])
            }
            None => (self.history.last(), &[][..]),
        };
        let epoch = leadership.epoch;
        self.accept_history(config, epoch, keep, txns, ctx);
        self.begin_synchronization(config, ctx);
    }
}
