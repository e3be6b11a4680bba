//! Text templates for the step-by-step narration of the FloodSet log, whose nodes exchange their known commands for
//! f + 1 synchronous rounds per epoch.
//!
//! `phrase` gives a message kind its role, title, sentence and reply text. `narrated` attaches an explanation to a rule of
//! the pseudocode. In a template, `{from}` is the acting node or nodes, `{what}` the payload, and `{0}` the rule's
//! first operand. Placeholders such as `{s}` and `{has}` agree with the subject; `beats::template` lists them all.

use crate::protocols::label::Labelled;
use crate::protocols::narration::*;
use consensus_protocols::protocols::floodset_log::pseudocode as rule;

pub(crate) const NARRATION: Narration = Narration {
    phrases: &[(
        "Flood",
        phrase(
            MessageRole::Round,
            "round {#round} of {epoch}",
            "Each node sends all the commands that it knows.",
            "flood{s} {what}",
        ),
    )],
    reasons: &[told(
        rule::LATE,
        RuleUsage::Beat("a message comes too late"),
        "{from} ignore{s} the set that {1} sent in round {0} of epoch {2}, because that round is over.",
    )],
    commit: Some("The last of the f + 1 rounds is over, so {from} commits what it has collected in them: {what}."),
    ..Narration::NEUTRAL
};

/// Returns the key fields for a message's label: its round, and its set of commands in braces.
pub(crate) fn label(sent: &Labelled<'_>) -> Option<Vec<String>> {
    Some(vec![format!("round {}", sent.number("round")?), format!("{{{}}}", sent.commands().unwrap_or_default())])
}
