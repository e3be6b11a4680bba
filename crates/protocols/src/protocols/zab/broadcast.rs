//! Phase 3, Broadcast: the primary's transactions, as in a two-phase commit without aborts.

use super::pseudocode as rule;
use super::{Body, Broken, Config, State, Txn, Write, Zab, Zxid};
use crate::protocol::{Command, Context, NodeId, reached_by_majority};

impl Zab {
    /// Step ℓ.3.1: the leader proposes in increasing order of zxid, with epoch(z) = e'.
    pub(super) fn propose(&mut self, config: &Config, command: Command, ctx: &mut Context<Self>) {
        let State::Leading(leadership) = &self.state else { return };
        // Z1: a follower that has not yet answered NEWLEADER needs the later transactions, too.
        let to = match config.broken {
            Some(Broken::ProposeToSynced) => leadership.synced,
            _ => leadership.proposed,
        };
        let zxid = Zxid { epoch: leadership.epoch, counter: self.history.last() - leadership.start + 1 };
        let txn = Txn { zxid, command };
        ctx.report(rule::PROPOSE, (command, zxid));
        let joining = leadership.proposed.difference(leadership.synced);
        if !joining.is_empty() {
            ctx.report(if to == leadership.synced { rule::OMIT_JOINERS } else { rule::PROPOSE_TO_JOINERS }, joining);
        }
        self.append(txn, ctx);
        self.tell(to, Body::Propose { txn }, ctx);
        self.commit_by_counting(ctx);
    }

    /// Appends a transaction to the history. It is on the disk before any message about it is sent.
    fn append(&mut self, txn: Txn, ctx: &mut Context<Self>) {
        let last = self.history.last();
        self.history.replace_behind(last, &[txn]);
        ctx.persist(Write { txns: Some((last, [txn].into())), ..Write::default() });
        self.observe_after(last, ctx);
    }

    /// Step f.3.2: the follower accepts proposals in the order in which it receives them, and appends them to h_f.
    pub(super) fn on_propose(&mut self, txn: Txn, ctx: &mut Context<Self>) {
        self.append(txn, ctx);
        ctx.report(rule::ACCEPT, (txn.command, txn.zxid, self.history.last()));
        self.answer(Body::Ack { zxid: txn.zxid }, ctx);
    }

    pub(super) fn on_ack(&mut self, from: NodeId, zxid: Zxid, ctx: &mut Context<Self>) {
        let index = self.history.place_of(zxid);
        let State::Leading(leadership) = &mut self.state else { return };
        let acked = &mut leadership.peers[from.index()].acked;
        *acked = index.max(*acked);
        ctx.report(rule::COUNT_ACK, (from, zxid));
        self.commit_by_counting(ctx);
    }

    /// Step ℓ.3.2: the leader commits what a quorum has acknowledged, with one COMMIT for each transaction, in order. A
    /// follower that has not yet sent ACK-LD learns it from COMMIT-LD.
    pub(super) fn commit_by_counting(&mut self, ctx: &mut Context<Self>) {
        let State::Leading(leadership) = &self.state else { return };
        if !self.primary() {
            return;
        }
        let peers = NodeId::all(leadership.peers.len()).zip(&leadership.peers);
        let acked = peers.map(|(node, peer)| if node == self.me { self.history.last() } else { peer.acked });
        let index = reached_by_majority(acked);
        let synced = leadership.synced;
        if ctx.is_reporting() && index > self.committed {
            ctx.report(rule::COMMIT, self.history.zxid(index));
        }
        for index in self.committed + 1..=index {
            self.tell(synced, Body::Commit { zxid: self.history.zxid(index) }, ctx);
        }
        self.deliver_up_to(index, ctx);
    }

    /// Step f.3.3: the follower delivers a transaction when its COMMIT comes and all before it are delivered.
    pub(super) fn on_commit(&mut self, zxid: Zxid, ctx: &mut Context<Self>) {
        let next = self.committed + 1;
        if self.history.get(next).is_some_and(|txn| txn.zxid == zxid) {
            ctx.report(rule::COMMIT_NEXT, zxid);
            self.deliver_up_to(next, ctx);
        } else {
            ctx.report(rule::NOT_NEXT, zxid);
        }
    }
}
