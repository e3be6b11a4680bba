//! Text templates for the step-by-step narration of single-decree Paxos.
//!
//! `phrase` gives a message kind its role, title, sentence and reply text. `narrated` attaches an explanation to a rule of
//! the pseudocode. In a template, `{from}` is the acting node or nodes, `{what}` the payload, and `{0}` the rule's
//! first operand. Placeholders such as `{s}` and `{has}` agree with the subject; `beats::template` lists them all.

use crate::protocols::label::Labelled;
use crate::protocols::narration::*;
use consensus_protocols::protocols::paxos::pseudocode as rule;

pub(crate) const NARRATION: Narration = Narration {
    phrases: &[
        ("Prepare", PREPARE),
        (
            "Accept",
            phrase(
                MessageRole::Request,
                "{from} proposes {what}",
                "{from} sends Accept to {to}, with {what} in {epoch}.",
                "accept{s} {what}",
            ),
        ),
    ],
    reasons: &[
        told(rule::REFUSE_PREPARE, RuleUsage::Rejection, HIGHER_BALLOT),
        told(rule::REFUSE_ACCEPT, RuleUsage::Rejection, HIGHER_BALLOT),
        told(rule::REFUSE_ACCEPT, RuleUsage::Note, "Accept {0} is too late"),
        told(rule::REPORT_ACCEPTED, RuleUsage::Addition, "report{s} {0} from ballot {1}"),
        told(
            rule::ADOPT_VALUE,
            RuleUsage::Remark,
            "It wanted {1}, but a promise reports {0}, which may have been chosen.",
        ),
        told(
            rule::KEEP_REPORTED_VALUE,
            RuleUsage::Remark,
            "That value has the highest ballot, {1}, among those that the promises report.",
        ),
        told(
            rule::OWN_VALUE,
            RuleUsage::Remark,
            "The promises that it has received report no value, so it is free to propose its own.",
        ),
        told(rule::DECIDE, RuleUsage::Delivery, "{it} {has} heard that {1} accepted it in ballot {2}"),
        told(rule::LEARN_DECISION, RuleUsage::Delivery, "{1} has told {them} the decision"),
    ],
    preemption: Some(rule::REFUSE_ACCEPT.0),
    decision: Some("{each} has heard that a quorum accepted it, or has been told the decision."),
    ..Narration::NEUTRAL
};

/// Returns the key fields for a message's label: the accepted value of `Promise`, or the promised ballot of `Nack`.
pub(crate) fn label(sent: &Labelled<'_>) -> Option<Vec<String>> {
    let text = match (sent.kind, sent.number("maxVBal")) {
        ("Promise", Some(ballot)) => format!("has {} from ballot {ballot}", sent.commands()?),
        ("Promise", None) => "no value".to_owned(),
        ("Nack", _) => format!("promised {}", sent.number("maxBal")?),
        _ => return None,
    };
    Some(vec![text])
}
