//! Text templates for the step-by-step narration of Raft.
//!
//! `phrase` gives a message kind its role, title, sentence and reply text. `narrated` attaches an explanation to a rule of
//! the pseudocode. In a template, `{from}` is the acting node or nodes, `{what}` the payload, and `{0}` the rule's
//! first operand. Placeholders such as `{s}` and `{has}` agree with the subject; `beats::template` lists them all.

use crate::protocols::label::Labelled;
use crate::protocols::narration::*;
use consensus_protocols::protocol::Purpose;
use consensus_protocols::protocols::raft::pseudocode as rule;

// Reasons for rejecting both a vote and a pre-vote.
const NEWER_LOG: &str = "{its} log{plural} {is} more up to date than {to}’s";
const HEARS_LEADER: &str = "{it} still believe{s} that {0} leads";
const LEASE: &str = "a leader’s lease may rely on {them}";

pub(crate) const NARRATION: Narration = Narration {
    phrases: &[
        (
            "PreVote",
            phrase(
                MessageRole::Election,
                "{from} asks for pre-votes",
                "{from} sends PreVote to {to}, to learn whether it could win {epoch}.",
                "would vote for {to}",
            ),
        ),
        (
            "RequestVote",
            phrase(
                MessageRole::Election,
                "{from} asks for votes",
                "{from} begins {epoch} as a candidate, votes for itself, and sends RequestVote to {to}.",
                "vote{s} for {to}",
            ),
        ),
        ("AppendEntries", LOG),
    ],
    reasons: &[
        told(rule::HEARS_LEADER, RuleUsage::Rejection, HEARS_LEADER),
        told(rule::STILL_LEADS, RuleUsage::Rejection, "{it} lead{s} term {0}"),
        told(rule::BOUND_BY_LEASE, RuleUsage::Rejection, LEASE),
        told(rule::STALE_CANDIDATE, RuleUsage::Rejection, "{it} {is} already in term {1}"),
        told(rule::ALREADY_VOTED, RuleUsage::Rejection, "{it} {has} already voted for {0 or itself} in term {1}"),
        told(rule::OLDER_LAST_TERM, RuleUsage::Rejection, NEWER_LOG),
        told(rule::SHORTER_LOG, RuleUsage::Rejection, NEWER_LOG),
        told(rule::PRE_VOTE_TERM_USED, RuleUsage::Rejection, "{it} {is} already in term {1}"),
        told(rule::PRE_VOTE_HEARS_LEADER, RuleUsage::Rejection, HEARS_LEADER),
        told(rule::PRE_VOTE_BOUND_BY_LEASE, RuleUsage::Rejection, LEASE),
        told(rule::PRE_VOTE_LOG_BEHIND, RuleUsage::Rejection, NEWER_LOG),
        told(rule::STALE_LEADER, RuleUsage::Rejection, "{it} {is} already in term {1}"),
        told(rule::MISSING_PREVIOUS, RuleUsage::Rejection, "{it} lack{s} earlier entries"),
        told(rule::DIFFERENT_PREVIOUS, RuleUsage::Rejection, "{its} log{plural} differ{s} from {to}’s at index {0}"),
        told(rule::NEWER_TERM, RuleUsage::StepDown, "it has heard of term {0}, which is newer than its own"),
        told(rule::QUORUM_SILENT, RuleUsage::StepDown, NO_QUORUM),
        told(rule::REMOVED_LEADER, RuleUsage::StepDown, "it is no longer a member"),
        told(
            rule::OLDER_ENTRY,
            RuleUsage::Obstacle("{from} may not commit yet"),
            "A majority has the entry at index {0}, but it is of term {1}. {from} counts copies only for entries of \
             its own term, {2}.",
        ),
        told(
            rule::READ_LOCALLY,
            RuleUsage::Beat("{from} answers a read by itself"),
            "By the clock of {from}, its lease still holds. So it answers from its own state, and asks no other node.",
        ),
    ],
    commit_rules: &[CommitRule {
        rule: rule::COMMIT.0,
        counted: Counted::LastEntry,
        sentence: "A quorum has stored {what} at index {position} in {epoch}{quorum}, so {from} commits it.",
        further: "That also commits {what}.",
    }],
    own_epoch_only: Some("A leader counts copies only for entries of its own term."),
    pre_vote: Some("PreVote"),
    succession: Succession::Candidacies,
    ..Narration::NEUTRAL
};

/// Returns the key fields for a message's label, such as a candidate's last log entry or the index of appended entries.
/// Rejections get `None`, which selects the generic label.
pub(crate) fn label(sent: &Labelled<'_>) -> Option<Vec<String>> {
    if sent.contents.purpose == Purpose::Refuse {
        return None;
    }
    let text = match (sent.kind, &sent.contents.commands[..]) {
        ("RequestVote" | "PreVote", _) => match sent.number("lastLogIndex")? {
            0 => "empty log".to_owned(),
            index => format!("log ends at {index} in term {}", sent.number("lastLogTerm")?),
        },
        ("AppendEntries", []) => "heartbeat".to_owned(),
        ("AppendEntries", [(index, _)]) => format!("{} at index {index}", sent.commands()?),
        ("AppendEntries", [(index, _), ..]) => format!("{} from index {index}", sent.commands()?),
        ("AppendEntriesResponse", _) => {
            format!("has index {}", sent.number("matchIndex").filter(|index| *index > 0)?)
        }
        _ => return None,
    };
    Some(vec![text])
}
