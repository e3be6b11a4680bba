//! The two phases of a round.

use super::config::Config;
use super::message::BenOrMessage;
use super::stable::Write;
use super::variant::Broken;
use super::{BINARY, BenOr, command, pseudocode as rule, union};
use crate::protocol::{Context, Fact, NodeId, NodeSet, Value};
use crate::protocols::voting::{self, Outcome};

/// The index in `BenOr::proposals` of the nodes that proposed `?`.
const NO_VALUE: usize = 2;

impl BenOr {
    /// Begins a round, and sends the report (R, k, x) to all nodes (step 1 of the paper).
    pub(super) fn begin_round(&mut self, config: &Config, round: u64, estimate: Value, ctx: &mut Context<Self>) {
        ctx.report(rule::REPORT, (round, estimate));
        self.write(Write::Round { round, estimate, proposal: None }, ctx);
        self.clear_votes();
        ctx.observe(Fact::Epoch { epoch: round });
        self.send_round_messages(self.all_nodes(), ctx);
        self.reset_retry_timer(config, ctx);
    }

    /// Sends this round's report, and its proposal if the node has made one.
    pub(super) fn send_round_messages(&self, to: NodeSet, ctx: &mut Context<Self>) {
        let round = self.disk.round;
        ctx.send_each(to, &BenOrMessage::Report { round, value: self.disk.estimate });
        if let Some(value) = self.disk.proposal {
            ctx.send_each(to, &BenOrMessage::Proposal { round, value });
        }
    }

    /// Counts a report, and proposes once n − f nodes have reported in this round (step 2).
    pub(super) fn on_report(
        &mut self,
        config: &Config,
        from: NodeId,
        round: u64,
        value: Value,
        ctx: &mut Context<Self>,
    ) {
        let Some(index) = BINARY.iter().position(|bit| *bit == value) else { return };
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
        let received = union(&self.reports).len();
        if received >= config.need {
            self.propose(config, received, ctx);
        }
    }

    /// Proposes the value that more than half of all nodes have reported, or `?` if there is none. `received` is the
    /// number of reports.
    fn propose(&mut self, config: &Config, received: usize, ctx: &mut Context<Self>) {
        let round = self.disk.round;
        let n = usize::from(self.n);
        ctx.report(if 2 * received > n { rule::MAJORITY_AWAITED } else { rule::HALF_MAY_FAIL }, (received, n));
        let total = if config.broken == Some(Broken::MajorityOfReceived) { received } else { n };
        let counts = self.reports.map(NodeSet::len);
        let majority = voting::proposal(counts, total).map(|index| (BINARY[index], counts[index]));
        match majority {
            Some((value, count)) => {
                ctx.report(if 2 * count > n { rule::PROPOSE } else { rule::PROPOSE_MINORITY }, (value, count, n));
            }
            None => ctx.report(rule::PROPOSE_NOTHING, n),
        }
        let value = majority.map(|(value, _)| value);
        self.write(Write::Round { round, estimate: self.disk.estimate, proposal: Some(value) }, ctx);
        if let Some(value) = value {
            ctx.observe(Fact::Proposes { position: 1, ballot: round, command: command(value) });
        }
        ctx.send_each(self.all_nodes(), &BenOrMessage::Proposal { round, value });
        self.reset_retry_timer(config, ctx);
    }

    /// Counts a proposal, and ends the round once the node has sent its own and received n − f (step 3).
    pub(super) fn on_proposal(
        &mut self,
        config: &Config,
        from: NodeId,
        round: u64,
        value: Option<Value>,
        ctx: &mut Context<Self>,
    ) {
        // A proposal of a later round can be ignored: its sender also sends a Report, which makes this node join.
        if round != self.disk.round {
            return ctx.report(rule::OTHER_ROUND, (round, self.disk.round));
        }
        let index = BINARY.iter().position(|bit| Some(*bit) == value).unwrap_or(NO_VALUE);
        self.proposals[index].insert(from);
        ctx.report(rule::COUNT_PROPOSAL, (self.proposals[0], self.proposals[1], self.proposals[NO_VALUE], config.need));
        if self.disk.proposal.is_some() && union(&self.proposals).len() >= config.need {
            self.end_round(config, ctx);
        }
    }

    /// Decides a value that has at least f + 1 proposals. Otherwise begins the next round with a proposed value, or
    /// with a coin toss if there is none (step 3).
    fn end_round(&mut self, config: &Config, ctx: &mut Context<Self>) {
        let decide_threshold = if config.broken == Some(Broken::DecideOnOne) { 1 } else { config.f + 1 };
        let adopt_threshold = if config.broken == Some(Broken::AdoptLate) { config.f + 1 } else { 1 };
        let votes = [0, 1].map(|index| self.proposals[index].len());
        let outcome = voting::outcome(votes, decide_threshold, adopt_threshold);
        let index = if votes[1] > votes[0] { 1 } else { 0 };
        let value = BINARY[index];
        let proposers = self.proposals[index];
        if (1..=config.f).contains(&proposers.len()) {
            let applied_rule =
                if proposers.len() < decide_threshold { rule::TOO_FEW_TO_DECIDE } else { rule::DECIDE_EARLY };
            ctx.report(applied_rule, (value, proposers.len(), config.f + 1));
        }
        if outcome == Outcome::Decide(index) {
            ctx.report(rule::DECIDE, (value, proposers));
            return self.decide(config, value, ctx);
        }
        let adopted = outcome == Outcome::Adopt(index);
        if !proposers.is_empty() {
            ctx.report(if adopted { rule::ADOPT } else { rule::NOT_ADOPTED }, (value, proposers));
        }
        let estimate = if adopted { value } else { self.toss_coin(config, ctx) };
        self.begin_round(config, self.disk.round + 1, estimate, ctx);
    }

    fn toss_coin(&self, config: &Config, ctx: &mut Context<Self>) -> Value {
        let (coin_rule, side) = match (config.global_coin, config.broken) {
            (false, _) => (rule::TOSS, ctx.choose(2) as usize),
            (true, Some(Broken::GlobalCoin)) => (rule::TOSS_SHARED, global_coin(self.disk.round)),
            (true, _) => (rule::GLOBAL_COIN, global_coin(self.disk.round)),
        };
        ctx.report(coin_rule, BINARY[side]);
        BINARY[side]
    }
}

/// Returns a coin that is the same for all nodes: one bit of a list that is fixed in advance, as in M. Rabin,
/// *Randomized Byzantine generals*, FOCS 1983.
fn global_coin(round: u64) -> usize {
    // Hash the round by multiplying it by 2⁶⁴ divided by the golden ratio, and take one of the well-mixed upper bits.
    let hash = round.wrapping_mul(0x9e37_79b9_7f4a_7c15);
    ((hash >> 40) & 1) as usize
}
