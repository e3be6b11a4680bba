//! The learner: detects that a proposal is chosen, and makes sure that all nodes learn it.

use super::ballot::Ballot;
use super::config::Config;
use super::message::PaxosMessage;
use super::stable::{Proposal, Write};
use super::variant::Broken;
use super::{Paxos, PaxosTimer, pseudocode as rule};
use crate::protocol::{Context, Fact, NodeId, NodeSet, Value};

/// The number of proposals for which a learner counts acceptances at the same time.
pub const MAX_TALLIES: usize = 8;

/// The nodes that have accepted one proposal, as far as this learner knows.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Tally {
    proposal: Proposal,
    pub(super) acceptors: NodeSet,
    /// The number of duplicate Accepted messages. It stays 0 except in [`Broken::CountMessages`].
    duplicates: u8,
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
        let Some(index) = self.find_or_insert_tally(proposal) else {
            return ctx.report(rule::TOO_MANY_BALLOTS, ballot);
        };
        let tally = &mut self.tallies[index];
        if tally.acceptors.insert(from) {
            ctx.report(rule::COUNT_ACCEPTOR, (tally.acceptors, command, ballot));
        } else if config.broken == Some(Broken::CountMessages) {
            ctx.report(rule::REPEAT_COUNTED, (from, ballot));
            tally.duplicates = tally.duplicates.saturating_add(1);
        } else {
            ctx.report(rule::REPEATED_ACCEPTED, (from, ballot));
        }
        let acceptors = tally.acceptors;
        let votes = self.count_votes(config, &self.tallies[index], ctx);

        let required_votes = if config.broken == Some(Broken::DecideOnOne) { 1 } else { config.quorum };
        if votes < config.quorum {
            let applied_rule = if votes < required_votes { rule::NO_MAJORITY_YET } else { rule::MINORITY_SUFFICES };
            ctx.report(applied_rule, (ballot, votes, config.quorum));
        }
        if votes >= required_votes {
            ctx.report(rule::DECIDE, (command, acceptors, ballot));
            self.decide(proposal, Some(Fact::Learns { position: 1, ballot: ballot.0, command }), ctx);
            self.schedule_announcement(config, ballot, ctx);
        }
    }

    /// Returns the number of votes for the proposal of `tally`. Only a broken variant adds those of other ballots.
    fn count_votes(&self, config: &Config, tally: &Tally, ctx: &mut Context<Self>) -> usize {
        let votes_in_ballot = tally.acceptors.len() + usize::from(tally.duplicates);
        let counts_all_ballots = config.broken == Some(Broken::CountPerValue);
        // The correct protocol needs the count over all ballots only for its report.
        if !counts_all_ballots && !ctx.is_reporting() {
            return votes_in_ballot;
        }

        let Proposal { ballot, command } = tally.proposal;
        let votes_in_all_ballots = self.count_acceptors_of_value(tally.proposal);
        if votes_in_all_ballots > tally.acceptors.len() {
            if counts_all_ballots {
                ctx.report(rule::BALLOTS_ADDED, (command, votes_in_all_ballots));
                return votes_in_all_ballots;
            }
            ctx.report(rule::OTHER_BALLOTS, (command, ballot));
        }
        votes_in_ballot
    }

    /// Returns the index of the tally of `proposal`, and inserts an empty tally if there is none.
    ///
    /// The tallies are sorted, so that the state does not depend on the order in which messages arrived. If the list is
    /// full, the lowest ballot is dropped. Returns `None` if that is `proposal` itself.
    fn find_or_insert_tally(&mut self, proposal: Proposal) -> Option<usize> {
        let index = self.tallies.partition_point(|tally| tally.proposal < proposal);
        if self.tallies.get(index).is_some_and(|tally| tally.proposal == proposal) {
            return Some(index);
        }
        let tally = Tally { proposal, acceptors: NodeSet::default(), duplicates: 0 };
        if self.tallies.len() < MAX_TALLIES {
            self.tallies.insert(index, tally);
            return Some(index);
        }
        // Drop the first tally, and shift the other lower ones left to make room.
        let freed_index = index.checked_sub(1)?;
        self.tallies[..index].rotate_left(1);
        self.tallies[freed_index] = tally;
        Some(freed_index)
    }

    /// Counts the nodes that have accepted the value of `proposal` in any ballot, as [`Broken::CountPerValue`] does.
    fn count_acceptors_of_value(&self, proposal: Proposal) -> usize {
        let with_same_value = self.tallies.iter().filter(|tally| tally.proposal.command == proposal.command);
        with_same_value.fold(NodeSet::default(), |acceptors, tally| acceptors.union(tally.acceptors)).len()
    }

    /// Persists and delivers the decision. `learned` is the fact to record if this node counted the acceptances itself.
    fn decide(&mut self, chosen: Proposal, learned: Option<Fact>, ctx: &mut Context<Self>) {
        self.write(Write::Learner { decided: chosen }, ctx);
        if let Some(fact) = learned {
            ctx.observe(fact);
        }
        self.abandon_ballot(ctx);
        self.tallies = Vec::new();
        self.known.insert(self.me);
        ctx.deliver(1, chosen.command);
    }

    /// Schedules the announcement of the decision. The proposer of the chosen ballot has a shorter timeout than the
    /// other nodes. A distinguished learner announces it at once, because no other node knows it yet (§2.3).
    fn schedule_announcement(&mut self, config: &Config, ballot: Ballot, ctx: &mut Context<Self>) {
        if self.all_know_decision() {
            ctx.cancel_timer(PaxosTimer::Retry);
        } else if config.owners.owner(ballot) != self.me {
            self.retry_after(config.standby_wait(ballot), ctx);
        } else if config.distinguished_learner {
            self.announce_decision(config, ctx);
        } else {
            self.retry_after(config.active_wait(ballot), ctx);
        }
    }

    fn all_know_decision(&self) -> bool {
        self.known.len() >= usize::from(self.cluster_size)
    }

    /// Answers a request with the decision if this node knows it, and returns whether it did.
    pub(super) fn answer_with_decision(&self, to: NodeId, ctx: &mut Context<Self>) -> bool {
        let Some(chosen) = self.disk.decided else { return false };
        ctx.report(rule::ANSWER_DECIDED, (to, chosen.command));
        ctx.send(to, PaxosMessage::Decided { chosen, known: self.known });
        true
    }

    /// Sends the decision to the nodes that may not know it, and sets the timer to repeat it.
    pub(super) fn announce_decision(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let Some(chosen) = self.disk.decided else { return };
        if self.all_know_decision() {
            return ctx.report(rule::ALL_KNOW, ()); // The timer fired while its cancellation waited for the disk.
        }
        ctx.report(rule::REPEAT_DECIDED, self.known);
        ctx.send_each(self.all_nodes().difference(self.known), &PaxosMessage::Decided { chosen, known: self.known });
        self.retry_after(config.longest_wait(), ctx);
    }

    /// Learns the decision from another learner, which can be trusted because no node is Byzantine (§2.3).
    pub(super) fn on_decided(
        &mut self,
        config: &Config,
        from: NodeId,
        chosen: Proposal,
        known: NodeSet,
        ctx: &mut Context<Self>,
    ) {
        let all_knew_before = self.all_know_decision();
        let was_undecided = self.disk.decided.is_none();
        if was_undecided {
            ctx.report(rule::LEARN_DECISION, (chosen.command, from, chosen.ballot));
            self.decide(chosen, None, ctx);
        }
        self.known = self.known.union(known);
        self.known.insert(from);
        ctx.report(rule::NOTE_INFORMED, self.known);
        if self.all_know_decision() {
            ctx.cancel_timer(PaxosTimer::Retry);
            if !all_knew_before && known.len() < usize::from(self.cluster_size) {
                // This node has just completed the set. Broadcast it, so that the other nodes stop retransmitting.
                let decided = PaxosMessage::Decided { chosen: self.disk.decided.unwrap_or(chosen), known: self.known };
                return ctx.send_each(self.all_nodes().without(self.me), &decided);
            }
        }
        let needs_ack = !known.contains(self.me);
        if needs_ack {
            self.answer_with_decision(from, ctx);
        }
        if !self.all_know_decision() && (was_undecided || needs_ack) {
            // The sender is already announcing the decision, so postpone this node's announcement.
            self.retry_after(config.standby_wait(chosen.ballot), ctx);
        }
    }

    /// Resumes after a restart. Delivers a stored decision again, because the application has lost its state. Without a
    /// decision, schedules a new ballot if the node has a value to propose.
    pub(super) fn resume(mut self, config: &Config, ctx: &mut Context<Self>) -> Self {
        if let Some(chosen) = self.disk.decided {
            self.known.insert(self.me);
            ctx.deliver(1, chosen.command);
            if !self.all_know_decision() {
                self.retry_after(config.standby_wait(chosen.ballot), ctx);
            }
        } else if self.own_value().is_some() {
            self.retry_after(config.standby_wait(self.highest_seen), ctx);
        }
        self
    }
}
