//! Phase 2, Synchronization: a quorum accepts the leader's history. A follower that joins later goes through it, too.

use super::{
    Body, Broken, Config, Epoch, Index, Leadership, Phase, State, Sync, Txn, Txns, Write, Zab, ZabTimer, Zxid,
    pseudocode as rule,
};
use crate::protocol::{Context, Fact, NodeId, NodeSet};

impl Zab {
    /// Replaces the history after the index `keep` with `txns` and sets the current epoch, in one write (step f.2.1).
    pub(super) fn accept_history(
        &mut self,
        config: &Config,
        epoch: Epoch,
        keep: Index,
        txns: &[Txn],
        ctx: &mut Context<Self>,
    ) {
        let last = self.history.last();
        self.history.replace_after(keep, txns);
        self.current_epoch = epoch;
        if keep < last {
            ctx.report(rule::DROP_TAIL, (keep, last));
        }
        ctx.report(rule::ACCEPT_HISTORY, (epoch, self.history.last_zxid()));
        let mut write = Write { current_epoch: Some(epoch), ..Write::default() };
        if keep < last || !txns.is_empty() {
            let writes_separately = config.broken == Some(Broken::EpochBeforeHistory);
            ctx.report(if writes_separately { rule::WRITE_EPOCH_FIRST } else { rule::WRITE_TOGETHER }, epoch);
            if writes_separately {
                ctx.persist(std::mem::take(&mut write));
            }
            write.txns = Some((keep, txns.into()));
        }
        ctx.persist(write);
        if keep < last {
            ctx.observe(Fact::Truncates { from: u64::from(keep) + 1 });
        }
        self.observe_appends_after(keep, ctx);
    }

    /// Proposes the initial history, which the leader has already accepted, to its followers (step ℓ.2.1).
    pub(super) fn begin_synchronization(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let State::Leading(leadership) = &mut self.state else { return };
        leadership.phase = Phase::Synchronization;
        leadership.initial_history_end = self.history.last();
        leadership.synced.insert(self.me);
        let connected = leadership.connected;
        for follower in connected.iter() {
            self.send_new_leader(config, follower, ctx);
        }
        self.try_become_primary(config, ctx);
    }

    /// Sends NEWLEADER to `follower` if its ACK-E has arrived, with the changes that turn its history into the
    /// leader's.
    pub(super) fn send_new_leader(&mut self, config: &Config, follower: NodeId, ctx: &mut Context<Self>) {
        let State::Leading(leadership) = &mut self.state else { return };
        let Some((_, follower_history)) = leadership.peers[follower.index()].ack_epoch.take() else { return };
        // From now on the follower must get every proposal, because NEWLEADER covers only the history so far.
        leadership.sent_new_leader.insert(follower);
        let epoch = leadership.epoch;
        let common = self.history.common(&follower_history);
        let (sync, after) = if self.history.last() - common > config.max_diff {
            (Sync::Snap, 0)
        } else if follower_history.len() as Index > common {
            (Sync::Trunc, common)
        } else {
            (Sync::Diff, common)
        };
        let txns = self.txns_to_sync(config, after);
        let missing = self.history.last() - after;
        if (txns.len() as Index) < missing {
            ctx.report(rule::HOLE_IN_DIFF, (follower, txns.len(), missing));
        } else {
            ctx.report(rule::SEND_HISTORY, (follower, common, self.history.last()));
        }
        self.send_to_followers(NodeSet::of(follower), Body::NewLeader { epoch, sync, after, txns }, ctx);
    }

    /// Returns the transactions after the index `after`, for NEWLEADER. [`Broken::HoleInDiff`] omits some of them.
    fn txns_to_sync(&self, config: &Config, after: Index) -> Txns {
        if config.broken == Some(Broken::HoleInDiff) {
            let (first, last) = self.omitted_range;
            let indices = after + 1..=self.history.last();
            let included = indices.filter(|index| *index < first || *index > last);
            included.filter_map(|index| self.history.get(index).copied()).collect()
        } else {
            self.history.after(after)
        }
    }

    /// Accepts and acknowledges the leader's history, if `epoch` is the one that the follower has promised (step
    /// f.2.1).
    pub(super) fn on_new_leader(
        &mut self,
        config: &Config,
        epoch: Epoch,
        sync: Sync,
        after: Index,
        mut txns: &[Txn],
        ctx: &mut Context<Self>,
    ) {
        if epoch != self.accepted_epoch || after > self.history.last() {
            ctx.report(rule::OTHER_EPOCH, (epoch, self.accepted_epoch));
            return self.start_election(config, ctx);
        }
        ctx.report(rule::PROMISED_EPOCH, epoch);
        let mut keep = after;
        if sync == Sync::Snap {
            // Do not write the common prefix again.
            keep = self.history.common(txns);
            txns = &txns[keep as usize..];
        }
        if sync == Sync::Trunc && config.broken == Some(Broken::KeepTail) {
            ctx.report(rule::KEEP_TAIL, (keep, self.history.last()));
            keep = self.history.last();
        }
        let zxid = txns.last().map_or(self.history.zxid(keep), |txn| txn.zxid);
        let acks_early = config.broken == Some(Broken::AckLdBeforeFsync);
        if acks_early {
            self.send_to_leader(Body::AckLeader { zxid }, ctx);
        }
        self.accept_history(config, epoch, keep, txns, ctx);
        ctx.report(if acks_early { rule::ACK_EARLY } else { rule::ACK_AFTER_WRITE }, zxid);
        if !acks_early {
            self.send_to_leader(Body::AckLeader { zxid }, ctx);
        }
        if let State::Following(following) = &mut self.state {
            following.synced_to = Some(self.history.last());
        }
    }

    /// Handles ACK-LD of a follower in the quorum (step ℓ.2.2), or of one that joins later (step ℓ.3.4).
    pub(super) fn on_ack_leader(&mut self, config: &Config, from: NodeId, zxid: Zxid, ctx: &mut Context<Self>) {
        let index = self.history.last_index_up_to(zxid);
        let State::Leading(leadership) = &mut self.state else { return };
        leadership.peers[from.index()].acked = index;
        if leadership.phase != Phase::Broadcast {
            leadership.synced.insert(from);
            return self.try_become_primary(config, ctx);
        }
        // This acknowledgement may commit transactions. The follower learns of them from COMMIT-LD, and of later ones
        // from COMMIT.
        self.advance_commit(ctx);
        let State::Leading(leadership) = &mut self.state else { return };
        leadership.synced.insert(from);
        // The follower has missed the COMMITs since its NEWLEADER, so COMMIT-LD must cover them.
        let committed = self.history.zxid(self.committed);
        let zxid = if config.broken == Some(Broken::CommitLdEchoes) { zxid.min(committed) } else { committed };
        if zxid == committed {
            ctx.report(rule::COMMIT_FOR_JOINER, (from, zxid));
        } else {
            ctx.report(rule::COMMIT_ECHO, (zxid, committed));
        }
        self.send_to_followers(NodeSet::of(from), Body::CommitLeader { zxid }, ctx);
    }

    /// Becomes the primary once a quorum has sent ACK-LD, and sends that quorum COMMIT-LD (step ℓ.2.2). This is the
    /// paper's ready(e') (step f.3.1).
    fn try_become_primary(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let State::Leading(leadership) = &mut self.state else { return };
        let Leadership { epoch, synced, .. } = *leadership;
        let has_quorum = synced.len() >= config.quorum();
        let skips_quorum = !has_quorum && config.broken == Some(Broken::BroadcastUnsynced);
        ctx.report(if skips_quorum { rule::SKIP_QUORUM } else { rule::COUNT_SYNCED }, (synced, config.quorum()));
        if !has_quorum && !skips_quorum {
            return;
        }
        leadership.phase = Phase::Broadcast;
        self.lost_repeats = 0;
        ctx.report(rule::ESTABLISH, (epoch, self.history.last_zxid()));
        self.send_to_followers(synced, Body::CommitLeader { zxid: self.history.last_zxid() }, ctx);
        self.deliver_up_to(self.history.last(), ctx);
        ctx.observe(Fact::Leads { epoch: epoch.into() });
        ctx.set_timeout(ZabTimer::Timeout, config.sync_timeout.1, config.sync_timeout.1);
    }

    /// Delivers the follower's history up to `zxid`, in order, and enters Broadcast (step f.2.2).
    pub(super) fn on_commit_leader(&mut self, config: &Config, zxid: Zxid, ctx: &mut Context<Self>) {
        let State::Following(following) = &mut self.state else { return };
        following.phase = Phase::Broadcast;
        ctx.report(rule::COMMIT_HISTORY, zxid);
        self.lost_repeats = 0;
        if config.broken == Some(Broken::HoleInDiff) {
            self.omitted_range = (following.synced_to.unwrap_or(0) + 1, self.history.last());
        }
        self.deliver_up_to(self.history.last_index_up_to(zxid), ctx);
    }

    /// Delivers the committed transactions up to `index`.
    pub(super) fn deliver_up_to(&mut self, index: Index, ctx: &mut Context<Self>) {
        let index = index.min(self.history.last());
        if index <= self.committed {
            return;
        }
        ctx.report(rule::DELIVER, (self.committed, index));
        ctx.observe(Fact::Commits { position: index.into() });
        for index in self.committed + 1..=index {
            if let Some(txn) = self.history.get(index) {
                ctx.deliver(index.into(), txn.command);
            }
        }
        self.committed = index;
    }
}
