//! How the beats tell of FloodSet.

use crate::protocols::label::Labelled;
use crate::protocols::narration::*;
use consensus_engine::protocols::floodset::pseudocode as rule;

pub const NARRATION: Narration = Narration {
    phrases: &[(
        "Flood",
        phrase(
            Part::Round,
            "the messages of {epoch}",
            "Each node sends all the values that it knows.",
            "send{s} {what}",
        ),
    )],
    reasons: &[
        told(
            rule::LATE,
            Use::Beat("a message comes too late"),
            "{from} ignore{s} the set that {1} sent in round {0}, because that round is over.",
        ),
        told(
            rule::DECIDE,
            Use::Delivery,
            "{it} know{s} {1}, and take{s} the first of these in an order that all nodes share",
        ),
        told(rule::DECIDE, Use::Note, "first in its set"),
    ],
    decision: Some("After the last round, {each} takes the first of the values that it knows."),
    premise: Some(
        "Rounds are synchronous. With up to f crashes, nodes decide when round f + 1 ends. A node that crashes as it \
         sends may reach only some others.",
    ),
    ..Narration::NEUTRAL
};

/// A message shows its set of values.
pub fn label(sent: &Labelled<'_>) -> Option<Vec<String>> {
    Some(vec![format!("{{{}}}", sent.commands().unwrap_or_default())])
}
