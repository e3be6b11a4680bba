//! Phase 1, Discovery: the prospective leader chooses a new epoch, and adopts the most recent history of a quorum.

use super::{Body, Broken, Config, Epoch, Phase, State, Txns, Write, Zab, pseudocode as rule};
use crate::protocol::{Context, Fact, NodeId, NodeSet};

impl Zab {
    /// Handles CEPOCH(`epoch`), with which a follower opens its channel.
    pub(super) fn on_cepoch(&mut self, config: &Config, from: NodeId, epoch: Epoch, ctx: &mut Context<Self>) {
        let State::Leading(leadership) = &mut self.state else { return };
        ctx.report(rule::OPEN_CHANNEL, (from, epoch));
        leadership.cepoch.insert(from);
        let leader_epoch = leadership.epoch;
        self.seen_epoch = self.seen_epoch.max(epoch);
        if leader_epoch == 0 {
            // The leader has not chosen its epoch yet.
            self.propose_epoch(config, ctx);
        } else if epoch > leader_epoch {
            // The follower has promised a later epoch to another leader, and could never follow this epoch.
            ctx.report(rule::LATER_PROMISE, (from, epoch, leader_epoch));
            self.start_election(config, ctx);
        } else {
            // Step ℓ.3.3: a follower that joins later gets the same epoch.
            ctx.report(rule::LATE_FOLLOWER, (from, leader_epoch));
            self.send_to_followers(NodeSet::of(from), Body::NewEpoch { epoch: leader_epoch }, ctx);
        }
    }

    /// Proposes a new epoch once a quorum has sent CEPOCH. The epoch is above all their promises (step ℓ.1.1).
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
        self.send_to_followers(quorum, Body::NewEpoch { epoch }, ctx);
        self.choose_history(config, ctx);
    }

    fn promise(&mut self, epoch: Epoch, leader: NodeId, ctx: &mut Context<Self>) {
        self.accepted_epoch = epoch;
        self.promised_to = Some(leader);
        ctx.persist(Write { promise: Some((epoch, leader)), ..Write::default() });
        self.observe_epoch(ctx);
        ctx.observe(Fact::Votes { epoch: epoch.into(), candidate: leader });
    }

    /// Promises `epoch` if it is above the follower's accepted epoch, and answers with ACK-E (step f.1.2).
    ///
    /// A follower promises each epoch to only one leader. Otherwise two leaders could have a quorum for the same epoch,
    /// as in [`Broken::PromiseTwice`]:
    ///
    /// 1. A follower contacts two prospective leaders in turn, and sends CEPOCH(0) to both.
    /// 2. Both choose epoch 1.
    /// 3. The follower promises epoch 1 to the first, returns to the second, and promises epoch 1 again.
    pub(super) fn on_new_epoch(&mut self, config: &Config, epoch: Epoch, ctx: &mut Context<Self>) {
        let State::Following(following) = &mut self.state else { return };
        if epoch < self.accepted_epoch {
            ctx.report(rule::OLD_EPOCH, (epoch, self.accepted_epoch));
            return self.start_election(config, ctx);
        }
        following.phase = Phase::Synchronization;
        let leader = following.leader;
        let promises_twice = config.broken == Some(Broken::PromiseTwice);
        if epoch > self.accepted_epoch {
            ctx.report(rule::PROMISE, (epoch, self.accepted_epoch, self.current_epoch, self.history.last_zxid()));
            self.promise(epoch, leader, ctx);
            ctx.report(rule::ANSWER_EPOCH, leader);
        } else if self.promised_to == Some(leader) {
            ctx.report(rule::PROMISED_BEFORE, epoch);
        } else {
            ctx.report(rule::ANSWER_EPOCH, leader);
            let applied_rule = if promises_twice { rule::PROMISE_TWICE } else { rule::PROMISED_ELSEWHERE };
            ctx.report(applied_rule, (epoch, self.promised_to));
        }
        let promise = self.promised_to == Some(leader) || promises_twice;
        let history = self.history.after(0);
        self.send_to_leader(Body::AckEpoch { current_epoch: self.current_epoch, history, promise }, ctx);
    }

    /// Records a follower's ACK-E. The follower is sent the initial history as soon as that is chosen (step ℓ.3.3).
    pub(super) fn on_ack_epoch(
        &mut self,
        config: &Config,
        from: NodeId,
        current_epoch: Epoch,
        history: Txns,
        promise: bool,
        ctx: &mut Context<Self>,
    ) {
        let State::Leading(leadership) = &mut self.state else { return };
        ctx.report(rule::TAKE_ANSWER, from);
        leadership.peers[from.index()].ack_epoch = Some((current_epoch, history));
        if promise {
            leadership.promised.insert(from);
        }
        if leadership.phase == Phase::Discovery {
            self.choose_history(config, ctx);
        } else {
            self.send_new_leader(config, from, ctx);
        }
    }

    /// Adopts the most recent history once a quorum has promised (step ℓ.1.2). Histories are compared by the current
    /// epoch of their node, and then by their last zxid.
    fn choose_history(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let State::Leading(leadership) = &mut self.state else { return };
        ctx.report(rule::COUNT_PROMISES, (leadership.promised, leadership.epoch, config.quorum()));
        if leadership.promised.len() < config.quorum() {
            return;
        }
        let ignores_epoch = config.broken == Some(Broken::HistoryByZxid);

        let mut best_node = self.me;
        let mut best_epoch = self.current_epoch;
        let mut best_zxid = self.history.last_zxid();
        // This stays `None` if the leader's own history is the best.
        let mut best_history: Option<Txns> = None;
        let mut latest_epoch = self.current_epoch;
        for follower in leadership.promised.iter() {
            let Some((epoch, history)) = &leadership.peers[follower.index()].ack_epoch else { continue };
            let last_zxid = history.last().map(|txn| txn.zxid).unwrap_or_default();
            latest_epoch = latest_epoch.max(*epoch);
            let is_more_recent =
                if ignores_epoch || *epoch == best_epoch { last_zxid > best_zxid } else { *epoch > best_epoch };
            if is_more_recent {
                best_node = follower;
                best_epoch = *epoch;
                best_zxid = last_zxid;
                best_history = Some(history.clone());
            }
        }
        if best_epoch == latest_epoch {
            ctx.report(rule::LATEST_EPOCH, latest_epoch);
        } else {
            ctx.report(rule::EPOCH_IGNORED, (best_epoch, latest_epoch));
        }
        ctx.report(rule::CHOOSE_HISTORY, (best_node, best_zxid));
        let epoch = leadership.epoch;
        match best_history {
            Some(history) => {
                let keep = self.history.common(&history);
                self.accept_history(config, epoch, keep, &history[keep as usize..], ctx);
            }
            None => self.accept_history(config, epoch, self.history.last(), &[], ctx),
        }
        self.begin_synchronization(config, ctx);
    }
}
