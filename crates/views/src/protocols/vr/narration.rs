//! Text templates for the step-by-step narration of Viewstamped Replication.
//!
//! `phrase` gives a message kind its role, title, sentence and reply text. `narrated` attaches an explanation to a rule of
//! the pseudocode. In a template, `{from}` is the acting node or nodes, `{what}` the payload, and `{0}` the rule's
//! first operand. Placeholders such as `{s}` and `{has}` agree with the subject; `beats::template` lists them all.

use crate::protocols::label::Labelled;
use crate::protocols::narration::*;
use consensus_protocols::protocols::vr::pseudocode as rule;

pub(crate) const NARRATION: Narration = Narration {
    phrases: &[
        (
            "STARTVIEWCHANGE",
            phrase(
                MessageRole::Call,
                "{from} calls for {epoch}",
                "{from} leaves its view, and sends STARTVIEWCHANGE for {epoch} to {to}. The next primary is {turn}.",
                "join{s} the view change",
            ),
        ),
        (
            "DOVIEWCHANGE",
            phrase(
                MessageRole::Report,
                "{from} send{s} {its} log{plural} to {to}",
                "The primary of {epoch} is {turn}. It needs the logs of a quorum, and {from} send{s} DOVIEWCHANGE.",
                "",
            ),
        ),
        ("PREPARE", LOG),
        (
            "RECOVERY",
            phrase(
                MessageRole::Request,
                "{from} asks for the log",
                "{from} has lost its log in the crash, and sends RECOVERY to {to}.",
                "answer{s} {to}",
            ),
        ),
    ],
    reasons: &[
        told(
            rule::PRIMARY_STALLED,
            RuleUsage::StepDown,
            "it has been unable to commit for {1} ms (a rule that is not in the paper)",
        ),
        told(rule::START_VIEW_CHANGE, RuleUsage::StepDown, "it changes to view {1}"),
        told(rule::START_VIEW, RuleUsage::Remark, "The view starts with the log of {1}."),
    ],
    commit_rules: &[CommitRule {
        rule: rule::MAJORITY_PREPARED.0,
        counted: Counted::LastEntry,
        sentence: "A quorum has stored {what} at op-number {position} in {epoch}{quorum}, so {from} commits it.",
        further: "A PREPAREOK covers all earlier op-numbers, so that also commits {what}.",
    }],
    succession: Succession::Views,
    ..Narration::NEUTRAL
};

/// Returns the key fields for a message's label: the op-number `n` of `PREPARE` and `PREPAREOK`.
pub(crate) fn label(sent: &Labelled<'_>) -> Option<Vec<String>> {
    match sent.kind {
        "PREPARE" => Some(vec![format!("{} as op {}", sent.commands()?, sent.number("n")?)]),
        "PREPAREOK" => Some(vec![format!("op {}", sent.number("n")?)]),
        _ => None,
    }
}
