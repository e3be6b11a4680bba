//! How the beats tell of the FloodSet log.

use crate::protocols::label::Labelled;
use crate::protocols::narration::*;
use consensus_engine::protocols::floodset_log::pseudocode as rule;

pub const NARRATION: Narration = Narration {
    phrases: &[(
        "Flood",
        phrase(
            Part::Round,
            "round {#round} of {epoch}",
            "Each node sends all the commands that it knows.",
            "flood{s} {what}",
        ),
    )],
    reasons: &[told(
        rule::LATE,
        Use::Beat("a message comes too late"),
        "{from} ignore{s} the set that {1} sent in round {0} of epoch {2}, because that round is over.",
    )],
    commit: Some("The last of the f + 1 rounds is over, so {from} commits what it has collected in them: {what}."),
    ..Narration::NEUTRAL
};

/// A message shows its round, and its set of commands.
pub fn label(sent: &Labelled<'_>) -> Option<Vec<String>> {
    Some(vec![format!("round {}", sent.number("round")?), format!("{{{}}}", sent.commands().unwrap_or_default())])
}
