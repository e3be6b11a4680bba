//! Phase 2, Synchronization: a quorum accepts the leader's history. A follower that joins later goes through it, too.

use super::pseudocode as rule;
use super::{Body, Broken, Config, Epoch, Index, Phase, State, Sync, Txn, Txns, Write, Zab, ZabTimer, Zxid};
use crate::protocol::{Context, Fact, NodeId, NodeSet};

impl Zab {
    /// Keeps the history up to `keep`, puts `txns` after it, and makes f.a ← `epoch`, all in one write (step f.2.1).
    pub(super) fn accept_history(
        &mut self,
        config: &Config,
        epoch: Epoch,
        keep: Index,
        txns: &[Txn],
        ctx: &mut Context<Self>,
    ) {
        let last = self.history.last();
        self.history.replace_behind(keep, txns);
        self.current_epoch = epoch;
        if keep < last {
            ctx.report(rule::DROP_TAIL, (keep, last));
        }
        ctx.report(rule::ACCEPT_HISTORY, (epoch, self.history.last_zxid()));
        let mut write = Write { current_epoch: Some(epoch), ..Write::default() };
        if keep < last || !txns.is_empty() {
            let apart = config.broken == Some(Broken::EpochBeforeHistory);
            ctx.report(if apart { rule::WRITE_EPOCH_FIRST } else { rule::WRITE_TOGETHER }, epoch);
            if apart {
                ctx.persist(std::mem::take(&mut write));
            }
            write.txns = Some((keep, txns.into()));
        }
        ctx.persist(write);
        if keep < last {
            ctx.observe(Fact::Truncates { from: u64::from(keep) + 1 });
        }
        self.observe_after(keep, ctx);
    }

    /// Step ℓ.2.1: the leader, which has accepted the initial history itself, proposes it to those in Q.
    pub(super) fn begin_synchronization(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let State::Leading(leadership) = &mut self.state else { return };
        leadership.phase = Phase::Synchronization;
        leadership.start = self.history.last();
        leadership.synced.insert(self.me);
        let connected = leadership.connected;
        for follower in connected.iter() {
            self.synchronise(config, follower, ctx);
        }
        self.establish(config, ctx);
    }

    /// NEWLEADER for one follower whose ACK-E is there: the shortest way from its history to the leader's.
    pub(super) fn synchronise(&mut self, config: &Config, follower: NodeId, ctx: &mut Context<Self>) {
        let State::Leading(leadership) = &mut self.state else { return };
        let Some((_, theirs)) = leadership.peers[follower.index()].answer.take() else { return };
        // From now on the follower is sent every proposal (Z1).
        leadership.proposed.insert(follower);
        let epoch = leadership.epoch;
        let common = self.history.common(&theirs);
        let (sync, after) = if self.history.last() - common > config.max_diff {
            (Sync::Snap, 0)
        } else if theirs.len() as Index > common {
            (Sync::Trunc, common)
        } else {
            (Sync::Diff, common)
        };
        let txns: Txns = if config.broken == Some(Broken::HoleInDiff) {
            let (first, last) = self.unlisted;
            let indices = after + 1..=self.history.last();
            let listed = indices.filter(|index| *index < first || *index > last);
            listed.filter_map(|index| self.history.get(index).copied()).collect()
        } else {
            self.history.behind(after)
        };
        let lacking = self.history.last() - after;
        if (txns.len() as Index) < lacking {
            ctx.report(rule::HOLE_IN_DIFF, (follower, txns.len(), lacking));
        } else {
            ctx.report(rule::SEND_HISTORY, (follower, common, self.history.last()));
        }
        self.tell(NodeSet::of(follower), Body::NewLeader { epoch, sync, after, txns }, ctx);
    }

    /// Step f.2.1: the follower accepts and acknowledges the epoch and the history, if that is the epoch that it has promised.
    pub(super) fn on_new_leader(
        &mut self,
        config: &Config,
        epoch: Epoch,
        (sync, after, txns): (Sync, Index, Txns),
        ctx: &mut Context<Self>,
    ) {
        if epoch != self.accepted_epoch || after > self.history.last() {
            ctx.report(rule::OTHER_EPOCH, (epoch, self.accepted_epoch));
            return self.look(config, ctx);
        }
        ctx.report(rule::PROMISED_EPOCH, epoch);
        let (mut keep, mut txns) = (after, &txns[..]);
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
        let early = config.broken == Some(Broken::AckLdBeforeFsync);
        if early {
            self.answer(Body::AckLeader { zxid }, ctx);
        }
        self.accept_history(config, epoch, keep, txns, ctx);
        ctx.report(if early { rule::ACK_EARLY } else { rule::ACK_AFTER_WRITE }, zxid);
        if !early {
            self.answer(Body::AckLeader { zxid }, ctx);
        }
        if let State::Following(following) = &mut self.state {
            following.synced_to = Some(self.history.last());
        }
    }

    /// Handles ACK-LD of a follower in the quorum (step ℓ.2.2), or of one that joins later (step ℓ.3.4).
    pub(super) fn on_ack_leader(&mut self, config: &Config, from: NodeId, zxid: Zxid, ctx: &mut Context<Self>) {
        let index = self.history.place_of(zxid);
        let State::Leading(leadership) = &mut self.state else { return };
        leadership.peers[from.index()].acked = index;
        if leadership.phase != Phase::Broadcast {
            leadership.synced.insert(from);
            return self.establish(config, ctx);
        }
        // Its acceptance may commit transactions. It learns these from COMMIT-LD, and later ones from COMMIT.
        self.commit_by_counting(ctx);
        let State::Leading(leadership) = &mut self.state else { return };
        leadership.synced.insert(from);
        // Z2: it has not received the COMMITs that were sent since its NEWLEADER.
        let committed = self.history.zxid(self.committed);
        let zxid = if config.broken == Some(Broken::CommitLdEchoes) { zxid.min(committed) } else { committed };
        if zxid == committed {
            ctx.report(rule::COMMIT_FOR_JOINER, (from, zxid));
        } else {
            ctx.report(rule::COMMIT_ECHO, (zxid, committed));
        }
        self.tell(NodeSet::of(from), Body::CommitLeader { zxid }, ctx);
    }

    /// Step ℓ.2.2: with ACK-LD from a quorum the leader sends them the commit message, and is the primary of its epoch:
    /// ready(e') (step f.3.1).
    fn establish(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let State::Leading(leadership) = &mut self.state else { return };
        let short = leadership.synced.len() < config.quorum();
        let skips = short && config.broken == Some(Broken::BroadcastUnsynced);
        ctx.report(if skips { rule::SKIP_QUORUM } else { rule::COUNT_SYNCED }, (leadership.synced, config.quorum()));
        if short && !skips {
            return;
        }
        leadership.phase = Phase::Broadcast;
        self.repeats = 0;
        let (epoch, synced) = (leadership.epoch, leadership.synced);
        ctx.report(rule::ESTABLISH, (epoch, self.history.last_zxid()));
        self.tell(synced, Body::CommitLeader { zxid: self.history.last_zxid() }, ctx);
        self.deliver_up_to(self.history.last(), ctx);
        ctx.observe(Fact::Leads { epoch: epoch.into() });
        ctx.set_timer(ZabTimer::Timeout, config.sync_timeout.1, config.sync_timeout.1);
    }

    /// Step f.2.2: the follower delivers the initial history in the order of zxids.
    pub(super) fn on_commit_leader(&mut self, config: &Config, zxid: Zxid, ctx: &mut Context<Self>) {
        let State::Following(following) = &mut self.state else { return };
        following.phase = Phase::Broadcast;
        ctx.report(rule::COMMIT_HISTORY, zxid);
        self.repeats = 0;
        if config.broken == Some(Broken::HoleInDiff) {
            self.unlisted = (following.synced_to.unwrap_or(0) + 1, self.history.last());
        }
        self.deliver_up_to(self.history.place_of(zxid), ctx);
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
