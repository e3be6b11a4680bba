//! Phase 3, Broadcast: the primary replicates its transactions, as in a two-phase commit without aborts.

use super::{Body, Broken, Config, State, Txn, Write, Zab, Zxid, pseudocode as rule};
use crate::protocol::{Command, Context, NodeId, reached_by_majority};

impl Zab {
    /// Proposes `command` with the next zxid of the leader's epoch (step ℓ.3.1).
    pub(super) fn propose(&mut self, config: &Config, command: Command, ctx: &mut Context<Self>) {
        let State::Leading(leadership) = &self.state else { return };
        // A follower that has not yet answered NEWLEADER needs the later transactions, too.
        let recipients = match config.broken {
            Some(Broken::ProposeToSynced) => leadership.synced,
            _ => leadership.sent_new_leader,
        };
        let zxid = Zxid { epoch: leadership.epoch, counter: self.history.last() - leadership.initial_history_end + 1 };
        let txn = Txn { zxid, command };
        ctx.report(rule::PROPOSE, (command, zxid));
        let joining = leadership.sent_new_leader.difference(leadership.synced);
        if !joining.is_empty() {
            let omits_joining = recipients == leadership.synced;
            ctx.report(if omits_joining { rule::OMIT_JOINERS } else { rule::PROPOSE_TO_JOINERS }, joining);
        }
        self.append(txn, ctx);
        self.send_to_followers(recipients, Body::Propose { txn }, ctx);
        self.advance_commit(ctx);
    }

    /// Appends a transaction to the history. It is on the disk before any message about it is sent.
    fn append(&mut self, txn: Txn, ctx: &mut Context<Self>) {
        let last = self.history.last();
        self.history.replace_after(last, &[txn]);
        ctx.persist(Write { txns: Some((last, [txn].into())), ..Write::default() });
        self.observe_appends_after(last, ctx);
    }

    /// Appends a proposal to the follower's history, in the order of arrival, and acknowledges it (step f.3.2).
    pub(super) fn on_propose(&mut self, txn: Txn, ctx: &mut Context<Self>) {
        self.append(txn, ctx);
        ctx.report(rule::ACCEPT, (txn.command, txn.zxid, self.history.last()));
        self.send_to_leader(Body::Ack { zxid: txn.zxid }, ctx);
    }

    pub(super) fn on_ack(&mut self, from: NodeId, zxid: Zxid, ctx: &mut Context<Self>) {
        let index = self.history.last_index_up_to(zxid);
        let State::Leading(leadership) = &mut self.state else { return };
        let acked = &mut leadership.peers[from.index()].acked;
        *acked = index.max(*acked);
        ctx.report(rule::COUNT_ACK, (from, zxid));
        self.advance_commit(ctx);
    }

    /// Commits the transactions that a quorum has acknowledged, and sends one COMMIT for each, in order (step ℓ.3.2). A
    /// follower that has not yet sent ACK-LD learns of these commits from COMMIT-LD.
    pub(super) fn advance_commit(&mut self, ctx: &mut Context<Self>) {
        let State::Leading(leadership) = &self.state else { return };
        if !self.is_primary() {
            return;
        }
        let peers = NodeId::all(leadership.peers.len()).zip(&leadership.peers);
        let acked = peers.map(|(node, peer)| if node == self.me { self.history.last() } else { peer.acked });
        let commit_index = reached_by_majority(acked);
        let synced = leadership.synced;
        if ctx.is_reporting() && commit_index > self.committed {
            ctx.report(rule::COMMIT, self.history.zxid(commit_index));
        }
        for index in self.committed + 1..=commit_index {
            self.send_to_followers(synced, Body::Commit { zxid: self.history.zxid(index) }, ctx);
        }
        self.deliver_up_to(commit_index, ctx);
    }

    /// Delivers the committed transaction at a follower, if all earlier ones are delivered (step f.3.3).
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
