//! Text templates for the step-by-step narration of Ben-Or's randomised binary consensus.
//!
//! `phrase` gives a message kind its role, title, sentence and reply text. `narrated` attaches an explanation to a rule of
//! the pseudocode. In a template, `{from}` is the acting node or nodes, `{what}` the payload, and `{0}` the rule's
//! first operand. Placeholders such as `{s}` and `{has}` agree with the subject; `beats::template` lists them all.

use crate::protocols::narration::*;
use consensus_protocols::protocols::ben_or::pseudocode as rule;

const LOCAL_COIN_STEP: RuleUsage = RuleUsage::Estimate("{from} toss{es} a coin");
const SHARED_COIN_STEP: RuleUsage = RuleUsage::Estimate("the shared coin shows {0}");
const SHARED_COIN_TEXT: &str =
    "{from} {has} seen no value among the proposals. So {it} take{s} {0} from the coin that all nodes share.";

pub(crate) const NARRATION: Narration = Narration {
    phrases: &[
        (
            "Report",
            phrase(
                MessageRole::Round,
                "the reports of {epoch}",
                "Each node tells the others its value.",
                "report{s} {what}",
            ),
        ),
        (
            "Proposal",
            phrase(
                MessageRole::Round,
                "the proposals of {epoch}",
                "The rule is to propose only a value heard from more than half of all nodes.",
                "propose{s} {what}",
            ),
        ),
    ],
    reasons: &[
        told(
            rule::ADOPT,
            RuleUsage::Estimate("{from} adopt{s} {0}"),
            "{from} know{s} that {1} proposed {0}. That is too few for a decision, but another node may have decided \
             {0}. So {it} take{s} {0} into the next round, and toss{es} no coin.",
        ),
        told(
            rule::NOT_ADOPTED,
            LOCAL_COIN_STEP,
            "{from} {has} seen {0} among the proposals, and should adopt it. Without that rule, a coin chooses \
             instead.",
        ),
        told(
            rule::JOIN,
            RuleUsage::Estimate("{from} skip{s} to round {1}"),
            "{from} {is} behind when a report of round {1} arrives. So {each} joins that round with the value of the \
             report. That rule is not in the paper.",
        ),
        told(rule::GLOBAL_COIN, SHARED_COIN_STEP, SHARED_COIN_TEXT),
        told(rule::TOSS_SHARED, SHARED_COIN_STEP, SHARED_COIN_TEXT),
        told(
            rule::TOSS,
            LOCAL_COIN_STEP,
            "{from} {has} seen no value among the proposals. So {each} tosses a coin of its own for the next round.",
        ),
        told(rule::DECIDE, RuleUsage::Delivery, "{it} {has} received proposals for that value from {1}"),
        told(rule::LEARN, RuleUsage::Delivery, "{1} has told {them} the decision"),
    ],
    coin_rounds: Some(CoinRounds {
        counts: &[rule::COUNT_REPORT.0, rule::COUNT_PROPOSAL.0, rule::LEARN.0],
        reports: (rule::COUNT_REPORT.0, "Proposal"),
        tosses: &[rule::TOSS.0, rule::TOSS_SHARED.0, rule::GLOBAL_COIN.0],
        adoptions: &[rule::ADOPT.0],
    }),
    decision: Some("{each} has received more than f proposals for it, or has been told the decision."),
    ..Narration::NEUTRAL
};
