//! The learner: notices that a proposal is chosen, and makes sure that all nodes learn it.

use super::ballot::Ballot;
use super::config::Config;
use super::message::PaxosMessage;
use super::pseudocode as rule;
use super::stable::{Proposal, Write};
use super::variant::Broken;
use super::{Paxos, PaxosTimer};
use crate::protocol::{Context, Fact, NodeId, NodeSet, Value};

/// The number of proposals for which a learner counts acceptances at the same time.
pub const MAX_TALLIES: usize = 8;

/// The nodes that have accepted one proposal, as far as this learner knows.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Tally {
    proposal: Proposal,
    pub(super) acceptors: NodeSet,
    /// The number of repeated Accepted messages. Only the variant that counts messages reads it.
    repeats: u8,
}

impl Tally {
    pub(super) fn describe(&self, value: &dyn Fn(Value) -> String) -> String {
        format!("{}:{}{:?}", self.proposal.ballot.0, value(self.proposal.command.value), self.acceptors)
    }
}

impl Paxos {
    /// Returns the nodes that have accepted `proposal`, as far as this node knows.
    pub(super) fn acceptors_of(&self, proposal: Proposal) -> NodeSet {
        let tally = self.tallies.iter().find(|tally| tally.proposal == proposal);
        tally.map_or(NodeSet::default(), |tally| tally.acceptors)
    }

    /// Counts an acceptance. A value is chosen once a majority has accepted it in one ballot (§2.3).
    pub(super) fn on_accepted(&mut self, config: &Config, from: NodeId, proposal: Proposal, ctx: &mut Context<Self>) {
        if let Some(decided) = self.disk.decided {
            return ctx.report(rule::ALREADY_DECIDED, decided.command);
        }
        let Proposal { ballot, command } = proposal;
        let Some(at) = self.tally_of(proposal) else { return ctx.report(rule::TOO_MANY_BALLOTS, ballot) };
        let tally = &mut self.tallies[at];
        if tally.acceptors.insert(from) {
            ctx.report(rule::COUNT_ACCEPTOR, (tally.acceptors, command, ballot));
        } else if config.broken == Some(Broken::CountMessages) {
            ctx.report(rule::REPEAT_COUNTED, (from, ballot));
            tally.repeats = tally.repeats.saturating_add(1);
        } else {
            ctx.report(rule::REPEATED_ACCEPTED, (from, ballot));
        }
        let acceptors = tally.acceptors;
        let mut votes = acceptors.len() + usize::from(tally.repeats);
        let adds_ballots = config.broken == Some(Broken::CountPerValue);
        if (adds_ballots || ctx.is_reporting()) && self.acceptors_of_value(proposal) > acceptors.len() {
            if adds_ballots {
                votes = self.acceptors_of_value(proposal);
                ctx.report(rule::BALLOTS_ADDED, (command, votes));
            } else {
                ctx.report(rule::OTHER_BALLOTS, (command, ballot));
            }
        }
        let enough = if config.broken == Some(Broken::DecideOnOne) { 1 } else { config.quorum };
        if votes < config.quorum {
            let short = if votes < enough { rule::NO_MAJORITY_YET } else { rule::MINORITY_SUFFICES };
            ctx.report(short, (ballot, votes, config.quorum));
        }
        if votes >= enough {
            ctx.report(rule::DECIDE, (command, acceptors, ballot));
            self.decide(proposal, Some(Fact::Learns { position: 1, ballot: ballot.0, command }), ctx);
            self.spread_after_learning(config, ballot, ctx);
        }
    }

    /// Returns the index of the tally of `proposal`. The tallies are in ascending order, so that equal knowledge is
    /// equal state. If there are too many, the lowest ballot is dropped; returns `None` if that is `proposal`.
    fn tally_of(&mut self, proposal: Proposal) -> Option<usize> {
        let at = self.tallies.partition_point(|tally| tally.proposal < proposal);
        if self.tallies.get(at).is_some_and(|tally| tally.proposal == proposal) {
            return Some(at);
        }
        let tally = Tally { proposal, acceptors: NodeSet::default(), repeats: 0 };
        if self.tallies.len() < MAX_TALLIES {
            self.tallies.insert(at, tally);
            return Some(at);
        }
        let lower = at.checked_sub(1)?;
        self.tallies[..at].rotate_left(1);
        self.tallies[lower] = tally;
        Some(lower)
    }

    /// Returns the acceptors of the value in any ballot, which the variant P5 counts.
    fn acceptors_of_value(&self, proposal: Proposal) -> usize {
        let same = self.tallies.iter().filter(|tally| tally.proposal.command == proposal.command);
        same.fold(NodeSet::default(), |all, tally| all.union(tally.acceptors)).len()
    }

    fn decide(&mut self, chosen: Proposal, learnt: Option<Fact>, ctx: &mut Context<Self>) {
        self.write(Write::Learner { decided: chosen }, ctx);
        if let Some(fact) = learnt {
            ctx.observe(fact);
        }
        self.leave_ballot(ctx);
        self.tallies = Vec::new();
        self.known.insert(self.me);
        ctx.deliver(1, chosen.command);
    }

    /// Spreads the decision. The proposer of the chosen ballot begins, and the other nodes wait. A distinguished
    /// learner is the only node that knows the decision at first (§2.3), so it does not wait.
    fn spread_after_learning(&mut self, config: &Config, ballot: Ballot, ctx: &mut Context<Self>) {
        if self.all_know() {
            ctx.cancel_timer(PaxosTimer::Retry);
        } else if config.owners.owner(ballot) != self.me {
            self.retry_after(config.standby_wait(ballot), ctx);
        } else if config.distinguished_learner {
            self.tell_again(config, ctx);
        } else {
            self.retry_after(config.active_wait(ballot), ctx);
        }
    }

    fn all_know(&self) -> bool {
        self.known.len() >= usize::from(self.n)
    }

    /// Answers a request with the decision, if this node knows it.
    pub(super) fn answer_with_decision(&self, to: NodeId, ctx: &mut Context<Self>) -> bool {
        let Some(chosen) = self.disk.decided else { return false };
        ctx.report(rule::ANSWER_DECIDED, (to, chosen.command));
        ctx.send(to, PaxosMessage::Decided { chosen, known: self.known });
        true
    }

    /// Handles the timeout of a node that knows the decision: sends it to the nodes that may not know it.
    pub(super) fn tell_again(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let Some(chosen) = self.disk.decided else { return };
        if self.all_know() {
            return ctx.report(rule::ALL_KNOW, ()); // The timer fired while its cancellation waited for the disk.
        }
        ctx.report(rule::REPEAT_DECIDED, self.known);
        ctx.send_each(self.all().difference(self.known), &PaxosMessage::Decided { chosen, known: self.known });
        self.retry_after(config.longest_wait(), ctx);
    }

    /// Learns the decision from another learner, which can be trusted because no node lies (§2.3).
    pub(super) fn on_decided(
        &mut self,
        config: &Config,
        from: NodeId,
        chosen: Proposal,
        known: NodeSet,
        ctx: &mut Context<Self>,
    ) {
        let knew_all = self.all_know();
        let news = self.disk.decided.is_none();
        if news {
            ctx.report(rule::LEARN_DECISION, (chosen.command, from, chosen.ballot));
            self.decide(chosen, None, ctx);
        }
        self.known = self.known.union(known);
        self.known.insert(from);
        ctx.report(rule::NOTE_INFORMED, self.known);
        if self.all_know() {
            ctx.cancel_timer(PaxosTimer::Retry);
            if !knew_all && known.len() < usize::from(self.n) {
                // The first node that sees that all nodes know the decision says so, and then all nodes stop sending.
                let decided = PaxosMessage::Decided { chosen: self.disk.decided.unwrap_or(chosen), known: self.known };
                return ctx.send_each(self.all().without(self.me), &decided);
            }
        }
        if !known.contains(self.me) {
            self.answer_with_decision(from, ctx);
        }
        if !self.all_know() && (news || !known.contains(self.me)) {
            // The sender is spreading the decision already.
            self.retry_after(config.standby_wait(chosen.ballot), ctx);
        }
    }

    /// Continues after a restart: delivers the decision again, because the application is empty, or resumes the ballot.
    pub(super) fn resume(mut self, config: &Config, ctx: &mut Context<Self>) -> Self {
        if let Some(chosen) = self.disk.decided {
            self.known.insert(self.me);
            ctx.deliver(1, chosen.command);
            if !self.all_know() {
                self.retry_after(config.standby_wait(chosen.ballot), ctx);
            }
        } else if self.own_value().is_some() {
            self.retry_after(config.standby_wait(self.seen), ctx);
        }
        self
    }
}
