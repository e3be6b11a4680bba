//! The proposer: phase 1(a) and 2(a), and the reaction to competing ballots.

use super::ballot::Ballot;
use super::config::Config;
use super::message::PaxosMessage;
use super::pseudocode as rule;
use super::stable::{Proposal, Write};
use super::variant::Broken;
use super::{Paxos, Phase};
use crate::protocol::{Command, Context, Fact, NodeId, NodeSet};

/// In the variant P7, the ballots of a node begin this many rounds above those of the node before it.
const ROUNDS_OF_A_NODE: u64 = 1000;

/// Returns the value for phase 2: that of the `reported` proposal, or else the proposer's `own`.
fn choose_value(
    config: &Config,
    own: Option<Command>,
    reported: Option<Proposal>,
    ctx: &mut Context<Paxos>,
) -> Option<Command> {
    let Some(Proposal { ballot, command }) = reported else {
        ctx.report(rule::OWN_VALUE, own?);
        return own;
    };
    let insists = config.broken == Some(Broken::OwnValue);
    match own.filter(|own| own.value != command.value) {
        Some(own) if insists => ctx.report(rule::INSIST, (own, command, ballot)),
        Some(own) => ctx.report(rule::ADOPT_VALUE, (command, own, ballot)),
        None => ctx.report(rule::KEEP_REPORTED_VALUE, (command, ballot)),
    }
    Some(if insists { own.unwrap_or(command) } else { command })
}

impl Paxos {
    /// Accepts the client's proposal. A pending ballot for another node's value continues, because its promises may
    /// still leave the choice to this node.
    pub(super) fn propose(&mut self, config: &Config, command: Command, ctx: &mut Context<Self>) {
        self.disk.proposal = Some(command);
        match self.phase {
            Phase::Idle => {
                ctx.report(rule::FIRST_VALUE, command);
                self.begin_ballot(config, ctx);
            }
            _ => {
                ctx.report(rule::KEEP_VALUE, command);
                self.write(Write::Proposer { tried: self.disk.tried, proposal: Some(command) }, ctx);
            }
        }
    }

    /// Phase 1(a): chooses a new ballot and asks all acceptors for their promises (§2.2).
    fn begin_ballot(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let seen = match config.broken {
            Some(Broken::IdFirst) => Ballot(ROUNDS_OF_A_NODE * u64::from(self.n) * u64::from(self.me.0)),
            _ => self.seen,
        };
        let Some(ballot) = config.owners.next(self.me, seen.max(self.disk.tried)) else {
            return ctx.report(rule::NO_BALLOT_LEFT, ());
        };
        ctx.report(if ballot > self.seen { rule::NEW_BALLOT } else { rule::BALLOT_BY_ID }, (ballot, self.seen));
        self.seen = self.seen.max(ballot);
        self.phase = Phase::Preparing { ballot, promises: NodeSet::default(), best: None };
        let volatile = config.broken == Some(Broken::VolatileRound);
        ctx.report(if volatile { rule::VOLATILE_BALLOT } else { rule::WRITE_BALLOT }, ballot);
        self.write(Write::Proposer { tried: ballot, proposal: self.disk.proposal }, ctx);
        ctx.report(rule::PREPARE, ballot);
        ctx.send_each(self.all(), &PaxosMessage::Prepare { ballot });
        self.retry_after(config.active_wait(self.seen), ctx);
    }

    /// Handles a promise. With a majority of promises phase 2(a) begins, for the reported value with the highest ballot, or for
    /// the node's own value if there is none (§2.2).
    pub(super) fn on_promise(
        &mut self,
        config: &Config,
        from: NodeId,
        ballot: Ballot,
        accepted: Option<Proposal>,
        ctx: &mut Context<Self>,
    ) {
        let own = self.own_value();
        let (promises, best) = match &mut self.phase {
            Phase::Preparing { ballot: current, promises, best } if *current == ballot => (promises, best),
            _ => return ctx.report(rule::STALE_PROMISE, ballot),
        };
        promises.insert(from);
        ctx.report(rule::COUNT_PROMISE, (*promises, ballot, config.quorum));
        if let Some(new) = accepted {
            match best.filter(|kept| new.ballot <= kept.ballot && new != *kept) {
                None => {
                    ctx.report(rule::HIGHEST_REPORT, (from, new.command, new.ballot));
                    *best = Some(new);
                }
                Some(kept) if config.broken == Some(Broken::AnyValue) => {
                    ctx.report(rule::LOWER_REPORT_TAKEN, (new.command, new.ballot, kept.command, kept.ballot));
                    *best = Some(new);
                }
                Some(kept) => {
                    ctx.report(rule::LOWER_REPORT, (from, new.command, new.ballot, kept.command, kept.ballot))
                }
            }
        }
        if promises.len() < config.quorum {
            return;
        }
        let Some(command) = choose_value(config, own, *best, ctx) else { return };
        ctx.report(rule::SEND_ACCEPT, (command, ballot));
        self.phase = Phase::Accepting { proposal: Proposal { ballot, command } };
        ctx.observe(Fact::Leads { epoch: ballot.0 });
        ctx.observe(Fact::Proposes { position: 1, ballot: ballot.0, command });
        ctx.send_each(self.all(), &PaxosMessage::Accept { ballot, command });
        self.retry_after(config.active_wait(self.seen), ctx);
    }

    /// Handles a refusal: the ballot is given up, because a higher one exists (§2.2).
    pub(super) fn on_nack(&mut self, config: &Config, ballot: Ballot, promised: Ballot, ctx: &mut Context<Self>) {
        self.seen = self.seen.max(promised);
        if self.ballot() != Some(ballot) {
            return ctx.report(rule::STALE_NACK, ballot);
        }
        self.give_way(config, ctx);
    }

    /// Gives way to `ballot` of `proposer`, which this node's acceptor has just promised or accepted, unless the node's
    /// own ballot is higher.
    pub(super) fn stand_by(&mut self, config: &Config, proposer: NodeId, ballot: Ballot, ctx: &mut Context<Self>) {
        if proposer == self.me {
            return;
        }
        match self.ballot() {
            Some(own) if own > ballot => {}
            Some(_) => self.give_way(config, ctx),
            None if self.own_value().is_some() => self.retry_after(config.standby_wait(self.seen), ctx),
            None => {}
        }
    }

    /// Abandons its ballot, and tries again after a wait.
    fn give_way(&mut self, config: &Config, ctx: &mut Context<Self>) {
        ctx.report(rule::GIVE_UP, (self.ballot(), self.seen));
        self.leave_ballot(ctx);
        if config.broken == Some(Broken::NoBackoff) {
            ctx.report(rule::NO_BACKOFF, ());
            self.begin_ballot(config, ctx);
        } else {
            let wait = config.standby_wait(self.seen);
            ctx.report(rule::BACK_OFF, (wait.0 / 1000, wait.1 / 1000));
            self.retry_after(wait, ctx);
        }
    }

    /// Abandons its ballot, if it has one.
    pub(super) fn leave_ballot(&mut self, ctx: &mut Context<Self>) {
        if let Phase::Accepting { .. } = self.phase {
            ctx.observe(Fact::StepsDown);
        }
        self.phase = Phase::Idle;
    }

    /// Handles the timeout of a node without a decision: repeats the request to nodes that have not answered, or begins
    /// a higher ballot.
    pub(super) fn try_again(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let (message, answered) = match self.phase {
            Phase::Idle => {
                if self.own_value().is_none() {
                    return ctx.report(rule::NOTHING_TO_PROPOSE, ());
                }
                ctx.report(rule::TRY_AGAIN, ());
                return self.begin_ballot(config, ctx);
            }
            Phase::Preparing { ballot, promises, .. } => (PaxosMessage::Prepare { ballot }, promises),
            Phase::Accepting { proposal } => {
                let Proposal { ballot, command } = proposal;
                (PaxosMessage::Accept { ballot, command }, self.acceptors_of(proposal))
            }
        };
        ctx.report(rule::REPEAT_REQUEST, (self.ballot(), answered));
        ctx.send_each(self.all().difference(answered), &message);
        self.retry_after(config.active_wait(self.seen), ctx);
    }
}
