//! Text templates for the step-by-step narration of Multi-Paxos.
//!
//! `phrase` gives a message kind its role, title, sentence and reply text. `narrated` attaches an explanation to a rule of
//! the pseudocode. In a template, `{from}` is the acting node or nodes, `{what}` the payload, and `{0}` the rule's
//! first operand. Placeholders such as `{s}` and `{has}` agree with the subject; `beats::template` lists them all.

use crate::protocols::label::Labelled;
use crate::protocols::narration::*;
use consensus_protocols::protocols::multi_paxos::pseudocode as rule;

pub(crate) const NARRATION: Narration = Narration {
    phrases: &[("Prepare", PREPARE), ("Accept", Phrase { reply: "accept{s} {what}", ..LOG })],
    reasons: &[
        told(rule::REFUSE_PREPARE, RuleUsage::Rejection, HIGHER_BALLOT),
        told(rule::REFUSE_LEADER, RuleUsage::Rejection, HIGHER_BALLOT),
        told(rule::GIVE_UP, RuleUsage::StepDown, "it has heard of the higher ballot {1}"),
        told(
            rule::QUORUM_SILENT,
            RuleUsage::StepDown,
            "no quorum has answered it in time (a rule that is not in the papers)",
        ),
        told(
            rule::FILL_GAP,
            RuleUsage::Remark,
            "The promises that it has received report no command for slot {0}, so that slot gets a no-op.",
        ),
        told(
            rule::PROPOSE_AGAIN,
            RuleUsage::Remark,
            "It proposes the reported values again, beginning with the one for slot {0} from ballot {2}.",
        ),
    ],
    commit_rules: &[CommitRule {
        rule: rule::COUNT_ACCEPTOR.0,
        counted: Counted::FirstEntry,
        sentence: "A quorum has accepted {what} for slot {position} in {epoch}{quorum}, so {from} learns that it \
                   is chosen, and commits it.",
        further: "It also commits {what}, which a quorum had already accepted, but which had to wait for \
                  slot {position}.",
    }],
    removal: Some("{from} replace{s} {what} with what a higher ballot has proposed there."),
    succession: Succession::Ballots,
    ..Narration::NEUTRAL
};

/// Returns the key fields for a message's label: the slot of `Accept` and `Accepted`, or the promised ballot of `Nack`.
pub(crate) fn label(sent: &Labelled<'_>) -> Option<Vec<String>> {
    match sent.kind {
        "Accept" => Some(vec![format!("{} in slot {}", sent.commands()?, sent.number("slot")?)]),
        "Accepted" => Some(vec![format!("slot {}", sent.number("slot")?)]),
        "Nack" => Some(vec![format!("promised {}", sent.number("maxBal")?)]),
        _ => None,
    }
}
