//! The two phases of a round.

use super::config::Config;
use super::message::BenOrMessage;
use super::pseudocode as rule;
use super::stable::Write;
use super::variant::Broken;
use super::{BINARY, BenOr, command, union};
use crate::protocol::{Context, Fact, NodeId, NodeSet, Value};
use crate::protocols::voting::{self, Outcome};

impl BenOr {
    /// Step 1: (R, k, x) goes to all.
    pub(super) fn begin_round(&mut self, config: &Config, round: u64, estimate: Value, ctx: &mut Context<Self>) {
        ctx.report(rule::REPORT, (round, estimate));
        self.write(Write::Round { round, estimate, proposal: None }, ctx);
        (self.reports, self.proposals) = Default::default();
        ctx.observe(Fact::Epoch { epoch: round });
        self.say(self.all(), ctx);
        self.arm(config, ctx);
    }

    /// Sends the report or the proposal of this round again.
    pub(super) fn say(&self, to: NodeSet, ctx: &mut Context<Self>) {
        let round = self.disk.round;
        ctx.send_each(to, &BenOrMessage::Report { round, value: self.disk.estimate });
        if let Some(value) = self.disk.proposal {
            ctx.send_each(to, &BenOrMessage::Proposal { round, value });
        }
    }

    /// Step 2: waits for (R, k, ·) of n − f nodes. More than n/2 of one v: proposes (P, k, v), else (P, k, ?).
    pub(super) fn on_report(
        &mut self,
        config: &Config,
        from: NodeId,
        round: u64,
        value: Value,
        ctx: &mut Context<Self>,
    ) {
        let Some(index) = BINARY.iter().position(|v| *v == value) else { return };
        if round > self.disk.round {
            ctx.report(rule::JOIN, (self.disk.round, round, from));
            self.begin_round(config, round, value, ctx);
        }
        if round < self.disk.round {
            return ctx.report(rule::OTHER_ROUND, (round, self.disk.round));
        }
        self.reports[index].insert(from);
        if self.disk.proposal.is_some() {
            return ctx.report(rule::ALREADY_PROPOSED, round);
        }
        ctx.report(rule::COUNT_REPORT, (round, self.reports[0], self.reports[1], config.need));
        let (received, n) = (union(&self.reports).len(), usize::from(self.n));
        if received < config.need {
            return;
        }
        ctx.report(if 2 * received > n { rule::MAJORITY_AWAITED } else { rule::HALF_MAY_FAIL }, (received, n));
        let of = if config.broken == Some(Broken::MajorityOfReceived) { received } else { n };
        let counts = self.reports.map(NodeSet::len);
        let most = voting::proposal(counts, of).map(|index| (BINARY[index], counts[index]));
        match most {
            Some((value, count)) => {
                ctx.report(if 2 * count > n { rule::PROPOSE } else { rule::PROPOSE_MINORITY }, (value, count, n));
            }
            None => ctx.report(rule::PROPOSE_NOTHING, n),
        }
        let value = most.map(|(value, _)| value);
        self.write(Write::Round { round, estimate: self.disk.estimate, proposal: Some(value) }, ctx);
        if let Some(value) = value {
            ctx.observe(Fact::Proposes { position: 1, ballot: round, command: command(value) });
        }
        ctx.send_each(self.all(), &BenOrMessage::Proposal { round, value });
        self.arm(config, ctx);
    }

    /// Step 3: waits for (P, k, ·) of n − f nodes.
    pub(super) fn on_proposal(
        &mut self,
        config: &Config,
        from: NodeId,
        round: u64,
        value: Option<Value>,
        ctx: &mut Context<Self>,
    ) {
        // Every node that proposes in a later round has sent a Report of it.
        if round != self.disk.round {
            return ctx.report(rule::OTHER_ROUND, (round, self.disk.round));
        }
        let index = BINARY.iter().position(|v| Some(*v) == value).unwrap_or(2);
        self.proposals[index].insert(from);
        ctx.report(rule::COUNT_PROPOSAL, (self.proposals[0], self.proposals[1], self.proposals[2], config.need));
        if self.disk.proposal.is_some() && union(&self.proposals).len() >= config.need {
            self.end_round(config, ctx);
        }
    }

    /// Still step 3: at least f + 1 for one v decide v, at least one makes x become v, none leaves it to the coin.
    fn end_round(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let decides = if config.broken == Some(Broken::DecideOnOne) { 1 } else { config.f + 1 };
        let adopts = if config.broken == Some(Broken::AdoptLate) { config.f + 1 } else { 1 };
        let votes = [0, 1].map(|index| self.proposals[index].len());
        let (outcome, index) = (voting::outcome(votes, decides, adopts), usize::from(votes[1] > votes[0]));
        let (value, proposers) = (BINARY[index], self.proposals[index]);
        if (1..=config.f).contains(&proposers.len()) {
            let short = if proposers.len() < decides { rule::TOO_FEW_TO_DECIDE } else { rule::DECIDE_EARLY };
            ctx.report(short, (value, proposers.len(), config.f + 1));
        }
        if outcome == Outcome::Decide(index) {
            ctx.report(rule::DECIDE, (value, proposers));
            return self.decide(config, value, ctx);
        }
        let adopted = outcome == Outcome::Adopt(index);
        if !proposers.is_empty() {
            ctx.report(if adopted { rule::ADOPT } else { rule::NOT_ADOPTED }, (value, proposers));
        }
        let estimate = if adopted { value } else { self.toss(config, ctx) };
        self.begin_round(config, self.disk.round + 1, estimate, ctx);
    }

    fn toss(&self, config: &Config, ctx: &mut Context<Self>) -> Value {
        let (coin, side) = match (config.global_coin, config.broken) {
            (false, _) => (rule::TOSS, ctx.choose(2) as usize),
            (true, Some(Broken::GlobalCoin)) => (rule::TOSS_SHARED, global_coin(self.disk.round)),
            (true, _) => (rule::GLOBAL_COIN, global_coin(self.disk.round)),
        };
        ctx.report(coin, BINARY[side]);
        BINARY[side]
    }
}

/// Returns a coin that is the same for all nodes: one bit of a list that is fixed in advance, as in M. Rabin,
/// *Randomized Byzantine generals*, FOCS 1983.
fn global_coin(round: u64) -> usize {
    (round.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 40 & 1) as usize
}
