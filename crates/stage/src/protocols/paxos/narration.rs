//! How the beats tell of Paxos.

use crate::protocols::label::Labelled;
use crate::protocols::narration::*;
use consensus_engine::protocols::paxos::pseudocode as rule;

pub const NARRATION: Narration = Narration {
    phrases: &[
        ("Prepare", PREPARE),
        (
            "Accept",
            phrase(
                Part::Request,
                "{from} proposes {what}",
                "{from} sends Accept to {to}, with {what} in {epoch}.",
                "accept{s} {what}",
            ),
        ),
    ],
    reasons: &[
        told(rule::REFUSE_PREPARE, Use::Refusal, HIGHER_BALLOT),
        told(rule::REFUSE_ACCEPT, Use::Refusal, HIGHER_BALLOT),
        told(rule::REFUSE_ACCEPT, Use::Note, "Accept {0} is too late"),
        told(rule::REPORT_ACCEPTED, Use::Addition, "report{s} {0} from ballot {1}"),
        told(rule::ADOPT_VALUE, Use::Remark, "It wanted {1}, but a promise reports {0}, which may have been chosen."),
        told(
            rule::KEEP_REPORTED_VALUE,
            Use::Remark,
            "That value has the highest ballot, {1}, among those that the promises report.",
        ),
        told(
            rule::OWN_VALUE,
            Use::Remark,
            "The promises that it has received report no value, so it is free to propose its own.",
        ),
        told(rule::DECIDE, Use::Delivery, "{it} {has} heard that {1} accepted it in ballot {2}"),
        told(rule::LEARN_DECISION, Use::Delivery, "{1} has told {them} the decision"),
    ],
    preemption: Some(rule::REFUSE_ACCEPT.0),
    decision: Some("{each} has heard that a quorum accepted it, or has been told the decision."),
    ..Narration::NEUTRAL
};

/// A promise says what its sender has accepted, and a refusal what it has promised.
pub fn label(sent: &Labelled<'_>) -> Option<Vec<String>> {
    let words = match (sent.kind, sent.number("maxVBal")) {
        ("Promise", Some(ballot)) => format!("has {} from ballot {ballot}", sent.commands()?),
        ("Promise", None) => "no value".to_owned(),
        ("Nack", _) => format!("promised {}", sent.number("maxBal")?),
        _ => return None,
    };
    Some(vec![words])
}
