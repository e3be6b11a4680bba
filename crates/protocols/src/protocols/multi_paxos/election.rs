//! Phase 1, once for all slots, and the reaction to a higher ballot.

use super::leader::Leadership;
use super::pseudocode as rule;
use super::replica::News;
use super::{Ballot, Broken, Config, Entry, MultiPaxos, MultiPaxosMessage, MultiPaxosTimer, Phase};
use crate::protocol::{Command, Context, Fact, NodeId, NodeSet};

impl MultiPaxos {
    /// Waits for a leader. Without one, the node will try to lead, unless it has lost its disk.
    pub(super) fn wait_for_leader(&self, config: &Config, ctx: &mut Context<Self>) {
        if !self.lost {
            let (min, max) = config.election.wait(self.preempted.into());
            ctx.set_timer(MultiPaxosTimer::Election, min, max);
        }
    }

    /// Handles the timeout: begins a ballot, or checks at a leader whether a majority still answers.
    pub(super) fn on_election_timeout(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let peers = self.peers();
        match &mut self.phase {
            Phase::Following => self.begin_ballot(config, ctx),
            Phase::Preparing { ballot, promises, .. } => {
                ctx.report(rule::REPEAT_PREPARE, (*promises, *ballot));
                let prepare = MultiPaxosMessage::Prepare { ballot: *ballot, first: self.chosen + 1 };
                ctx.send_each(peers.difference(*promises), &prepare);
                self.wait_for_leader(config, ctx);
            }
            Phase::Leading(leadership) => {
                let heard = std::mem::take(&mut leadership.heard);
                if heard.len() + 1 >= config.quorum {
                    ctx.report(rule::QUORUM_ANSWERS, (heard, config.quorum));
                    ctx.set_timer(MultiPaxosTimer::Election, config.election.first.1, config.election.first.1);
                } else {
                    ctx.report(rule::QUORUM_SILENT, (heard, config.quorum));
                    self.follow(config, None, ctx);
                }
            }
        }
    }

    /// Begins phase 1 for all slots that are not known to be chosen, with one ballot and one message (§3).
    fn begin_ballot(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let Some(ballot) = self.seen.max(self.promised).next_of(self.me, self.n) else {
            return ctx.report(rule::NO_BALLOT_LEFT, ());
        };
        ctx.report(rule::NEW_BALLOT, (ballot, self.seen));
        self.leader = None;
        self.seen = ballot;
        self.phase = Phase::Preparing { ballot, promises: NodeSet::of(self.me), reports: Vec::new() };
        // Its own acceptor's promise also records the highest ballot that it has tried (§2.5).
        self.promise(config, ballot, ctx);
        self.wait_for_leader(config, ctx);
        if config.quorum == 1 {
            return self.lead(config, ctx);
        }
        ctx.report(rule::PREPARE, (ballot, self.chosen + 1));
        ctx.send_each(self.peers(), &MultiPaxosMessage::Prepare { ballot, first: self.chosen + 1 });
    }

    /// Handles a promise. Learns its chosen slots at once, and keeps its accepted proposals for phase 2.
    pub(super) fn on_promise(
        &mut self,
        config: &Config,
        from: NodeId,
        ballot: Ballot,
        news: News,
        ctx: &mut Context<Self>,
    ) {
        if !matches!(self.phase, Phase::Preparing { ballot: own, .. } if own == ballot) {
            return ctx.report(rule::STALE_PROMISE, ballot);
        }
        if news.chosen > self.chosen {
            ctx.report(rule::LEARN_FROM_PROMISE, (from, news.chosen));
        }
        self.learn(config, &news, ctx);
        let Phase::Preparing { promises, reports, .. } = &mut self.phase else { return };
        promises.insert(from);
        ctx.report(rule::COUNT_PROMISE, (*promises, ballot, config.quorum));
        for entry in news.entries.into_iter().filter(|entry| entry.slot > self.chosen) {
            report(reports, entry);
        }
        if promises.len() >= config.quorum {
            self.lead(config, ctx);
        }
    }

    /// Becomes leader with the promises of a majority: proposes the reported commands again, and fills the gaps between them
    /// with no-ops (§3).
    fn lead(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let Phase::Preparing { ballot, mut reports, .. } = std::mem::replace(&mut self.phase, Phase::Following) else {
            return;
        };
        for entry in self.log.entries(self.chosen + 1, self.log.last()) {
            report(&mut reports, entry);
        }
        let (first, last) = (self.chosen + 1, reports.last().map_or(0, |entry| entry.slot));
        ctx.report(rule::LEAD, ballot);
        self.leader = Some(self.me);
        self.preempted = 0;
        self.phase = Phase::Leading(Leadership::new(ballot));
        ctx.observe(Fact::Leads { epoch: ballot.0 });
        ctx.set_timer(MultiPaxosTimer::Election, config.election.first.1, config.election.first.1);
        ctx.set_timer(MultiPaxosTimer::Heartbeat, config.heartbeat, config.heartbeat);
        ctx.send_each(self.peers(), &MultiPaxosMessage::Heartbeat { ballot, chosen: self.chosen });
        let mut reported = reports.iter().filter(|entry| entry.slot >= first).peekable();
        for slot in first..=last {
            let command = match reported.next_if(|entry| entry.slot == slot) {
                Some(Entry { proposal, .. }) => {
                    ctx.report(rule::PROPOSE_AGAIN, (slot, proposal.command, proposal.ballot));
                    Some(proposal.command)
                }
                None => {
                    let fills = config.broken != Some(Broken::GapNotFilled);
                    ctx.report(if fills { rule::FILL_GAP } else { rule::LEAVE_GAP }, slot);
                    fills.then_some(Command::NOOP)
                }
            };
            self.propose(config, command, ctx);
        }
    }

    /// Handles a refusal: a higher ballot preempts the node's own (§2.2, PMMC).
    pub(super) fn on_nack(&mut self, config: &Config, ballot: Ballot, promised: Ballot, ctx: &mut Context<Self>) {
        if self.ballot() == Some(ballot) && promised > ballot {
            self.give_way(config, ctx);
        } else {
            ctx.report(rule::STALE_NACK, ballot);
        }
    }

    /// Gives way to another ballot if that is higher than its own.
    pub(super) fn give_way(&mut self, config: &Config, ctx: &mut Context<Self>) {
        if self.ballot().is_some() {
            ctx.report(rule::GIVE_UP, (self.ballot(), self.seen));
            self.preempted = self.preempted.saturating_add(1);
        }
        self.follow(config, None, ctx);
    }

    /// Abandons its own ballot, and waits for a leader.
    pub(super) fn follow(&mut self, config: &Config, leader: Option<NodeId>, ctx: &mut Context<Self>) {
        if let Phase::Leading(leadership) = std::mem::replace(&mut self.phase, Phase::Following) {
            ctx.observe(Fact::StepsDown);
            ctx.cancel_timer(MultiPaxosTimer::Heartbeat);
            for command in leadership.queue {
                ctx.redirect(command, leader);
            }
        }
        self.leader = leader;
        self.wait_for_leader(config, ctx);
    }

    /// Notes that the leader of `ballot` is alive. `ballot` is not below the promise.
    pub(super) fn heard_leader(&mut self, config: &Config, from: NodeId, ctx: &mut Context<Self>) {
        ctx.report(rule::FOLLOW, from);
        self.preempted = 0;
        self.follow(config, Some(from), ctx);
    }
}

/// Keeps the highest-numbered proposal of each slot, in the order of the slots.
fn report(reports: &mut Vec<Entry>, entry: Entry) {
    let at = reports.partition_point(|other| other.slot < entry.slot);
    match reports.get_mut(at) {
        Some(other) if other.slot == entry.slot => {
            if other.proposal.ballot < entry.proposal.ballot {
                *other = entry;
            }
        }
        _ => reports.insert(at, entry),
    }
}
