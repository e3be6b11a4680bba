//! The proposer: phase 1(a) and 2(a), and the reaction to competing ballots.

use super::ballot::Ballot;
use super::config::Config;
use super::message::PaxosMessage;
use super::stable::{Proposal, Write};
use super::variant::Broken;
use super::{Paxos, Phase, pseudocode as rule};
use crate::protocol::{Command, Context, Fact, NodeId, NodeSet};

/// In [`Broken::IdFirst`], the ballots of a node begin this many rounds above those of the node before it.
const ROUNDS_PER_NODE: u64 = 1000;

/// Returns the proposal to keep: the one `reported` by `from`, unless the `highest` one so far outranks it.
fn merge_report(
    config: &Config,
    from: NodeId,
    reported: Proposal,
    highest: Option<Proposal>,
    ctx: &mut Context<Paxos>,
) -> Proposal {
    let outranks_reported = |kept: &Proposal| reported.ballot <= kept.ballot && reported != *kept;
    let Some(kept) = highest.filter(outranks_reported) else {
        ctx.report(rule::HIGHEST_REPORT, (from, reported.command, reported.ballot));
        return reported;
    };

    if config.broken == Some(Broken::AnyValue) {
        ctx.report(rule::LOWER_REPORT_TAKEN, (reported.command, reported.ballot, kept.command, kept.ballot));
        return reported;
    }
    ctx.report(rule::LOWER_REPORT, (from, reported.command, reported.ballot, kept.command, kept.ballot));
    kept
}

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
    let Some(own) = own else {
        ctx.report(rule::KEEP_REPORTED_VALUE, (command, ballot));
        return Some(command);
    };

    let ignores_reported = config.broken == Some(Broken::OwnValue);
    if own.value == command.value {
        ctx.report(rule::KEEP_REPORTED_VALUE, (command, ballot));
    } else if ignores_reported {
        ctx.report(rule::INSIST, (own, command, ballot));
    } else {
        ctx.report(rule::ADOPT_VALUE, (command, own, ballot));
    }
    if ignores_reported { Some(own) } else { Some(command) }
}

impl Paxos {
    /// Stores the client's value, and begins a ballot unless one is in progress. A ballot that was begun for another
    /// node's value continues, because it can still propose the client's value if no promise reports one.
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

    /// Chooses a new ballot and asks all acceptors for their promises (§2.2, phase 1(a)).
    fn begin_ballot(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let lower_bound = match config.broken {
            Some(Broken::IdFirst) => Ballot(ROUNDS_PER_NODE * u64::from(self.cluster_size) * u64::from(self.me.0)),
            _ => self.highest_seen,
        };
        let Some(ballot) = config.owners.next(self.me, lower_bound.max(self.disk.tried)) else {
            return ctx.report(rule::NO_BALLOT_LEFT, ());
        };
        let applied_rule = if ballot > self.highest_seen { rule::NEW_BALLOT } else { rule::BALLOT_BY_ID };
        ctx.report(applied_rule, (ballot, self.highest_seen));
        self.highest_seen = self.highest_seen.max(ballot);
        self.phase = Phase::Preparing { ballot, promises: NodeSet::default(), highest: None };
        let volatile = config.broken == Some(Broken::VolatileRound);
        ctx.report(if volatile { rule::VOLATILE_BALLOT } else { rule::WRITE_BALLOT }, ballot);
        self.write(Write::Proposer { tried: ballot, proposal: self.disk.proposal }, ctx);
        ctx.report(rule::PREPARE, ballot);
        ctx.send_each(self.all_nodes(), &PaxosMessage::Prepare { ballot });
        self.retry_after(config.active_wait(self.highest_seen), ctx);
    }

    /// Counts a promise. With a majority, proposes the reported value with the highest ballot, or the node's own value
    /// if none was reported (§2.2, phase 2(a)).
    pub(super) fn on_promise(
        &mut self,
        config: &Config,
        from: NodeId,
        ballot: Ballot,
        accepted: Option<Proposal>,
        ctx: &mut Context<Self>,
    ) {
        let own = self.own_value();
        let (promises, highest) = match &mut self.phase {
            Phase::Preparing { ballot: current, promises, highest } if *current == ballot => (promises, highest),
            _ => return ctx.report(rule::STALE_PROMISE, ballot),
        };
        promises.insert(from);
        ctx.report(rule::COUNT_PROMISE, (*promises, ballot, config.quorum));
        if let Some(reported) = accepted {
            *highest = Some(merge_report(config, from, reported, *highest, ctx));
        }
        if promises.len() < config.quorum {
            return;
        }
        let Some(command) = choose_value(config, own, *highest, ctx) else { return };
        ctx.report(rule::SEND_ACCEPT, (command, ballot));
        self.phase = Phase::Accepting { proposal: Proposal { ballot, command } };
        ctx.observe(Fact::Leads { epoch: ballot.0 });
        ctx.observe(Fact::Proposes { position: 1, ballot: ballot.0, command });
        ctx.send_each(self.all_nodes(), &PaxosMessage::Accept { ballot, command });
        self.retry_after(config.active_wait(self.highest_seen), ctx);
    }

    /// Abandons a ballot that an acceptor has rejected because it promised a higher one (§2.2).
    pub(super) fn on_nack(&mut self, config: &Config, ballot: Ballot, promised: Ballot, ctx: &mut Context<Self>) {
        self.highest_seen = self.highest_seen.max(promised);
        if self.ballot() != Some(ballot) {
            return ctx.report(rule::STALE_NACK, ballot);
        }
        self.back_off(config, ctx);
    }

    /// Defers to `proposer`, whose `ballot` this node has just promised or accepted: abandons or postpones the node's
    /// own ballot, unless that one is higher.
    pub(super) fn defer_to(&mut self, config: &Config, proposer: NodeId, ballot: Ballot, ctx: &mut Context<Self>) {
        if proposer == self.me {
            return;
        }
        match self.ballot() {
            Some(own) if own > ballot => {}
            Some(_) => self.back_off(config, ctx),
            None if self.own_value().is_some() => self.retry_after(config.standby_wait(self.highest_seen), ctx),
            None => {}
        }
    }

    /// Abandons the node's ballot, and schedules a new one after a random wait.
    fn back_off(&mut self, config: &Config, ctx: &mut Context<Self>) {
        ctx.report(rule::GIVE_UP, (self.ballot(), self.highest_seen));
        self.abandon_ballot(ctx);
        if config.broken == Some(Broken::NoBackoff) {
            ctx.report(rule::NO_BACKOFF, ());
            self.begin_ballot(config, ctx);
        } else {
            let (min_us, max_us) = config.standby_wait(self.highest_seen);
            ctx.report(rule::BACK_OFF, (min_us / 1000, max_us / 1000));
            self.retry_after((min_us, max_us), ctx);
        }
    }

    /// Abandons the node's ballot, if it has one.
    pub(super) fn abandon_ballot(&mut self, ctx: &mut Context<Self>) {
        if let Phase::Accepting { .. } = self.phase {
            ctx.observe(Fact::StepsDown);
        }
        self.phase = Phase::Idle;
    }

    /// Handles the timeout of a node without a decision: repeats the request to nodes that have not answered, or begins
    /// a higher ballot.
    pub(super) fn retry_proposal(&mut self, config: &Config, ctx: &mut Context<Self>) {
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
        ctx.send_each(self.all_nodes().difference(answered), &message);
        self.retry_after(config.active_wait(self.highest_seen), ctx);
    }
}
