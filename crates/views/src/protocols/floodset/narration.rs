//! Text templates for the step-by-step narration of FloodSet, a synchronous consensus protocol in which nodes exchange
//! their known values for f + 1 rounds.
//!
//! `phrase` gives a message kind its role, title, sentence and reply text. `narrated` attaches an explanation to a rule of
//! the pseudocode. In a template, `{from}` is the acting node or nodes, `{what}` the payload, and `{0}` the rule's
//! first operand. Placeholders such as `{s}` and `{has}` agree with the subject; `beats::template` lists them all.

use crate::protocols::label::Labelled;
use crate::protocols::narration::*;
use consensus_protocols::protocols::floodset::pseudocode as rule;

pub(crate) const NARRATION: Narration = Narration {
    phrases: &[(
        "Flood",
        phrase(
            MessageRole::Round,
            "the messages of {epoch}",
            "Each node sends all the values that it knows.",
            "send{s} {what}",
        ),
    )],
    reasons: &[
        told(
            rule::LATE,
            RuleUsage::Beat("a message comes too late"),
            "{from} ignore{s} the set that {1} sent in round {0}, because that round is over.",
        ),
        told(
            rule::DECIDE,
            RuleUsage::Delivery,
            "{it} know{s} {1}, and take{s} the first of these in an order that all nodes share",
        ),
        told(rule::DECIDE, RuleUsage::Note, "first in its set"),
    ],
    decision: Some("After the last round, {each} takes the first of the values that it knows."),
    premise: Some(
        "Rounds are synchronous. With up to f crashes, nodes decide when round f + 1 ends. A node that crashes as it \
         sends may reach only some others.",
    ),
    ..Narration::NEUTRAL
};

/// Returns the key field for a message's label: its set of values, in braces.
pub(crate) fn label(sent: &Labelled<'_>) -> Option<Vec<String>> {
    Some(vec![format!("{{{}}}", sent.commands().unwrap_or_default())])
}
