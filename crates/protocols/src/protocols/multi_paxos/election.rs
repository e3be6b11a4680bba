//! Phase 1, once for all slots, and the reaction to a higher ballot.

use super::leader::Leadership;
use super::replica::RemoteLog;
use super::{Ballot, Broken, Config, Entry, MultiPaxos, MultiPaxosMessage, MultiPaxosTimer, Phase, pseudocode as rule};
use crate::protocol::{Command, Context, Fact, NodeId, NodeSet};

impl MultiPaxos {
    /// Restarts the election timer, unless the node has lost its disk and therefore may not lead.
    pub(super) fn reset_election_timer(&self, config: &Config, ctx: &mut Context<Self>) {
        if !self.disk_lost {
            let (first_min, first_max) = config.election.first;
            let grown = (first_min * ctx.timeout_factor(), first_max * ctx.timeout_factor());
            let (min, max) = config.election.wait(self.preemptions.into()).max(grown);
            ctx.set_timer(MultiPaxosTimer::Election, min, max);
        }
    }

    /// Begins a ballot at a follower, repeats Prepare at a candidate, and checks the quorum at a leader.
    pub(super) fn on_election_timeout(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let peers = self.peers();
        match &mut self.phase {
            Phase::Following => {
                ctx.grow_timeouts();
                self.begin_ballot(config, ctx);
            }
            Phase::Preparing { ballot, promises, .. } => {
                ctx.report(rule::REPEAT_PREPARE, (*promises, *ballot));
                let prepare = MultiPaxosMessage::Prepare { ballot: *ballot, first: self.chosen + 1 };
                ctx.send_each(peers.difference(*promises), &prepare);
                self.reset_election_timer(config, ctx);
            }
            Phase::Leading(leadership) => {
                let heard = std::mem::take(&mut leadership.heard);
                if heard.len() + 1 >= config.quorum {
                    ctx.report(rule::QUORUM_ANSWERS, (heard, config.quorum));
                    set_quorum_check_timer(config, ctx);
                } else {
                    ctx.report(rule::QUORUM_SILENT, (heard, config.quorum));
                    ctx.grow_timeouts();
                    self.become_follower(config, None, ctx);
                }
            }
        }
    }

    /// Begins phase 1 for all slots that are not known to be chosen, with one ballot and one message (§3).
    fn begin_ballot(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let Some(ballot) = self.highest_seen.max(self.promised).next_of(self.me, self.cluster_size) else {
            return ctx.report(rule::NO_BALLOT_LEFT, ());
        };
        ctx.report(rule::NEW_BALLOT, (ballot, self.highest_seen));
        self.leader = None;
        self.highest_seen = ballot;
        self.phase = Phase::Preparing { ballot, promises: NodeSet::of(self.me), reports: Vec::new() };
        // The node's promise to itself also records the highest ballot that it has tried (§2.5).
        self.promise(config, ballot, ctx);
        self.reset_election_timer(config, ctx);
        if config.quorum == 1 {
            return self.become_leader(config, ctx);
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
        remote: RemoteLog,
        ctx: &mut Context<Self>,
    ) {
        if !matches!(self.phase, Phase::Preparing { ballot: own, .. } if own == ballot) {
            return ctx.report(rule::STALE_PROMISE, ballot);
        }
        if remote.chosen > self.chosen {
            ctx.report(rule::LEARN_FROM_PROMISE, (from, remote.chosen));
        }
        self.learn(config, &remote, ctx);
        let Phase::Preparing { promises, reports, .. } = &mut self.phase else { return };
        promises.insert(from);
        ctx.report(rule::COUNT_PROMISE, (*promises, ballot, config.quorum));
        for entry in remote.entries.into_iter().filter(|entry| entry.slot > self.chosen) {
            merge_report(reports, entry);
        }
        if promises.len() >= config.quorum {
            self.become_leader(config, ctx);
        }
    }

    /// Becomes leader with the promises of a majority: proposes the reported commands again, and fills the gaps between
    /// them with no-ops (§3).
    fn become_leader(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let Phase::Preparing { ballot, mut reports, .. } = std::mem::replace(&mut self.phase, Phase::Following) else {
            return;
        };
        for entry in self.log.entries(self.chosen + 1, self.log.last()) {
            merge_report(&mut reports, entry);
        }

        ctx.report(rule::LEAD, ballot);
        self.leader = Some(self.me);
        self.preemptions = 0;
        self.phase = Phase::Leading(Leadership::new(ballot));
        ctx.observe(Fact::Leads { epoch: ballot.0 });
        set_quorum_check_timer(config, ctx);
        ctx.set_timer(MultiPaxosTimer::Heartbeat, config.heartbeat, config.heartbeat);
        ctx.send_each(self.peers(), &MultiPaxosMessage::Heartbeat { ballot, chosen: self.chosen });
        self.propose_reported(config, &reports, ctx);
    }

    /// Proposes the reported command of each unchosen slot again, and a no-op for each gap between these slots.
    fn propose_reported(&mut self, config: &Config, reports: &[Entry], ctx: &mut Context<Self>) {
        let first = self.chosen + 1;
        let last = reports.last().map_or(0, |entry| entry.slot);
        let mut reported = reports.iter().filter(|entry| entry.slot >= first).peekable();
        for slot in first..=last {
            let command = match reported.next_if(|entry| entry.slot == slot) {
                Some(Entry { proposal, .. }) => {
                    ctx.report(rule::PROPOSE_AGAIN, (slot, proposal.command, proposal.ballot));
                    Some(proposal.command)
                }
                None => {
                    let fills_gap = config.broken != Some(Broken::GapNotFilled);
                    ctx.report(if fills_gap { rule::FILL_GAP } else { rule::LEAVE_GAP }, slot);
                    fills_gap.then_some(Command::NOOP)
                }
            };
            self.propose(config, command, ctx);
        }
    }

    /// Handles a rejection: a higher ballot preempts the node's own (§2.2, PMMC).
    pub(super) fn on_nack(&mut self, config: &Config, ballot: Ballot, promised: Ballot, ctx: &mut Context<Self>) {
        if self.ballot() == Some(ballot) && promised > ballot {
            self.yield_to_higher_ballot(config, ctx);
        } else {
            ctx.report(rule::STALE_NACK, ballot);
        }
    }

    /// Becomes a follower because a higher ballot exists. If the node had a ballot of its own, its back-off grows.
    pub(super) fn yield_to_higher_ballot(&mut self, config: &Config, ctx: &mut Context<Self>) {
        if self.ballot().is_some() {
            ctx.report(rule::GIVE_UP, (self.ballot(), self.highest_seen));
            self.preemptions = self.preemptions.saturating_add(1);
        }
        self.become_follower(config, None, ctx);
    }

    /// Abandons the node's ballot, redirects any queued commands to `leader`, and restarts the election timer.
    fn become_follower(&mut self, config: &Config, leader: Option<NodeId>, ctx: &mut Context<Self>) {
        if let Phase::Leading(leadership) = std::mem::replace(&mut self.phase, Phase::Following) {
            ctx.observe(Fact::StepsDown);
            ctx.cancel_timer(MultiPaxosTimer::Heartbeat);
            for command in leadership.queue {
                ctx.redirect(command, leader);
            }
        }
        self.leader = leader;
        self.reset_election_timer(config, ctx);
    }

    /// Follows `from` and resets the back-off. The caller has checked that the leader's ballot is not below the
    /// promise.
    pub(super) fn on_leader_contact(&mut self, config: &Config, from: NodeId, ctx: &mut Context<Self>) {
        ctx.report(rule::FOLLOW, from);
        self.preemptions = 0;
        self.become_follower(config, Some(from), ctx);
    }
}

/// Schedules the leader's next quorum check, after the upper end of the initial election timeout.
fn set_quorum_check_timer(config: &Config, ctx: &mut Context<MultiPaxos>) {
    let (_, max_timeout) = config.election.first;
    ctx.set_timeout(MultiPaxosTimer::Election, max_timeout, max_timeout);
}

/// Merges `entry` into `reports`, which holds the highest-numbered proposal of each slot, sorted by slot.
fn merge_report(reports: &mut Vec<Entry>, entry: Entry) {
    let index = reports.partition_point(|report| report.slot < entry.slot);
    match reports.get_mut(index) {
        Some(existing) if existing.slot == entry.slot => {
            if existing.proposal.ballot < entry.proposal.ballot {
                *existing = entry;
            }
        }
        _ => reports.insert(index, entry),
    }
}
