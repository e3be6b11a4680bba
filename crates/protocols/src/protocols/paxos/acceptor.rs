//! The acceptor: phase 1(b) and 2(b).

use super::Paxos;
use super::ballot::Ballot;
use super::config::Config;
use super::message::PaxosMessage;
use super::pseudocode as rule;
use super::stable::{Proposal, Write};
use super::variant::Broken;
use crate::protocol::{Context, Fact, NodeId};

impl Paxos {
    /// Phase 1(b): promises `ballot` unless a higher one was promised, and reports the last accepted proposal (§2.2).
    pub(super) fn on_prepare(&mut self, config: &Config, from: NodeId, ballot: Ballot, ctx: &mut Context<Self>) {
        self.seen = self.seen.max(ballot);
        if self.answer_with_decision(from, ctx) {
            return;
        }
        let (promised, accepted) = (self.disk.promised, self.disk.accepted);
        if ballot < promised {
            ctx.report(rule::REFUSE_PREPARE, (ballot, promised));
            ctx.send(from, PaxosMessage::Nack { ballot, promised });
            return;
        }
        if accepted.is_some_and(|accepted| accepted.ballot == ballot) {
            return ctx.report(rule::PREPARE_OVERTAKEN, ballot);
        }
        if ballot > promised {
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
            self.stand_by(config, from, ballot, ctx);
        } else {
            ctx.report(rule::PROMISE_AGAIN, ballot);
            self.send_promise(from, ballot, ctx);
        }
    }

    fn send_promise(&self, to: NodeId, ballot: Ballot, ctx: &mut Context<Self>) {
        let accepted = self.disk.accepted;
        match accepted {
            Some(accepted) => ctx.report(rule::REPORT_ACCEPTED, (accepted.command, accepted.ballot)),
            None => ctx.report(rule::REPORT_NOTHING, ()),
        }
        ctx.send(to, PaxosMessage::Promise { ballot, accepted });
    }

    /// Phase 2(b): accepts `proposal` unless a higher ballot was promised (§2.2), and tells the learners (§2.3).
    pub(super) fn on_accept(&mut self, config: &Config, from: NodeId, proposal: Proposal, ctx: &mut Context<Self>) {
        let Proposal { ballot, command } = proposal;
        self.seen = self.seen.max(ballot);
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
            ctx.report(rule::ACCEPT, (command, ballot, promised));
            // Paxos.tla, Phase2b: accepting raises maxBal as well.
            let raised = if config.broken == Some(Broken::AcceptLeavesPromise) { promised } else { ballot };
            if ballot > promised {
                let raise = if raised == ballot { rule::RAISE_PROMISE } else { rule::PROMISE_STAYS };
                ctx.report(raise, (promised, ballot));
            }
            self.write(Write::Acceptor { promised: raised, accepted: Some(proposal) }, ctx);
            if raised > promised {
                ctx.observe(Fact::Epoch { epoch: raised.0 });
            }
            ctx.observe(Fact::Accepts { position: 1, ballot: ballot.0, command });
            self.stand_by(config, from, ballot, ctx);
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
            ctx.send_each(self.all(), &accepted);
        }
    }
}
