//! The acceptor: phase 1(b) and 2(b).

use super::ballot::Ballot;
use super::config::Config;
use super::message::PaxosMessage;
use super::stable::{Disk, Proposal, Write};
use super::variant::Broken;
use super::{Paxos, pseudocode as rule};
use crate::protocol::{Context, Fact, NodeId};

impl Paxos {
    /// Promises `ballot` unless a higher one was promised, and reports the last accepted proposal (§2.2, phase 1(b)).
    pub(super) fn on_prepare(&mut self, config: &Config, from: NodeId, ballot: Ballot, ctx: &mut Context<Self>) {
        self.highest_seen = self.highest_seen.max(ballot);
        if self.answer_with_decision(from, ctx) {
            return;
        }
        let Disk { promised, accepted, .. } = self.disk;
        if ballot < promised {
            ctx.report(rule::REFUSE_PREPARE, (ballot, promised));
            ctx.send(from, PaxosMessage::Nack { ballot, promised });
            return;
        }
        if accepted.is_some_and(|accepted| accepted.ballot == ballot) {
            return ctx.report(rule::PREPARE_OVERTAKEN, ballot);
        }
        if ballot == promised {
            ctx.report(rule::PROMISE_AGAIN, ballot);
            return self.send_promise(from, ballot, ctx);
        }
        ctx.report(rule::PROMISE, (ballot, promised));
        if config.broken == Some(Broken::PromiseWithoutPersist) {
            ctx.report(rule::VOLATILE_PROMISE, ballot);
            self.disk.promised = ballot;
        } else {
            ctx.report(rule::WRITE_PROMISE, ballot);
            self.write(Write::Acceptor { promised: ballot, accepted }, ctx);
        }
        ctx.observe(Fact::Epoch { epoch: ballot.0 });
        self.send_promise(from, ballot, ctx);
        self.defer_to(config, from, ballot, ctx);
    }

    fn send_promise(&self, to: NodeId, ballot: Ballot, ctx: &mut Context<Self>) {
        let accepted = self.disk.accepted;
        match accepted {
            Some(accepted) => ctx.report(rule::REPORT_ACCEPTED, (accepted.command, accepted.ballot)),
            None => ctx.report(rule::REPORT_NOTHING, ()),
        }
        ctx.send(to, PaxosMessage::Promise { ballot, accepted });
    }

    /// Persists `proposal` as accepted, and raises the promise to its ballot.
    fn accept(&mut self, config: &Config, proposal: Proposal, ctx: &mut Context<Self>) {
        let Proposal { ballot, command } = proposal;
        let promised = self.disk.promised;
        ctx.report(rule::ACCEPT, (command, ballot, promised));
        // Paxos.tla, Phase2b: accepting raises maxBal as well.
        let new_promise = if config.broken == Some(Broken::AcceptLeavesPromise) { promised } else { ballot };
        if ballot > promised {
            let applied_rule = if new_promise == ballot { rule::RAISE_PROMISE } else { rule::PROMISE_STAYS };
            ctx.report(applied_rule, (promised, ballot));
        }
        self.write(Write::Acceptor { promised: new_promise, accepted: Some(proposal) }, ctx);
        if new_promise > promised {
            ctx.observe(Fact::Epoch { epoch: new_promise.0 });
        }
        ctx.observe(Fact::Accepts { position: 1, ballot: ballot.0, command });
    }

    /// Accepts `proposal` unless a higher ballot was promised (§2.2, phase 2(b)), and notifies the learners (§2.3).
    pub(super) fn on_accept(&mut self, config: &Config, from: NodeId, proposal: Proposal, ctx: &mut Context<Self>) {
        let Proposal { ballot, command } = proposal;
        self.highest_seen = self.highest_seen.max(ballot);
        if self.answer_with_decision(from, ctx) {
            return;
        }
        let promised = self.disk.promised;
        if ballot < promised {
            ctx.report(rule::REFUSE_ACCEPT, (ballot, promised));
            ctx.send(from, PaxosMessage::Nack { ballot, promised });
            return;
        }
        if self.disk.accepted != Some(proposal) {
            self.accept(config, proposal, ctx);
            self.defer_to(config, from, ballot, ctx);
        } else {
            ctx.report(rule::ACCEPT_AGAIN, (command, ballot));
        }
        let accepted = PaxosMessage::Accepted { ballot, command };
        if config.distinguished_learner {
            let proposer = config.owners.owner(ballot);
            ctx.report(rule::TELL_PROPOSER, (proposer, command, ballot));
            ctx.send(proposer, accepted);
        } else {
            ctx.report(rule::TELL_LEARNERS, (command, ballot));
            ctx.send_each(self.all_nodes(), &accepted);
        }
    }
}
