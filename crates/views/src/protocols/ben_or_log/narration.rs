//! Text templates for the step-by-step narration of the randomised log, which runs Ben-Or in each epoch to decide which
//! nodes' batches of commands to append.
//!
//! `phrase` gives a message kind its role, title, sentence and reply text. `narrated` attaches an explanation to a rule of
//! the pseudocode. In a template, `{from}` is the acting node or nodes, `{what}` the payload, and `{0}` the rule's
//! first operand. Placeholders such as `{s}` and `{has}` agree with the subject; `beats::template` lists them all.

use crate::protocols::label::{Labelled, listed};
use crate::protocols::narration::*;
use consensus_protocols::protocol::FieldValue;
use consensus_protocols::protocols::ben_or_log::pseudocode as rule;

pub(crate) const NARRATION: Narration = Narration {
    phrases: &[
        (
            "Batch",
            round_phrase("the batches of {epoch}", "Step 1: a node sends its batch of pending commands to all others."),
        ),
        ("Echo", round_phrase("the echoes of {epoch}", "Step 2: a node passes on all batches that it knows.")),
        (
            "Union",
            round_phrase(
                "the unions of {epoch}",
                "Step 3: a node passes on all batches once more, so that most reach every node.",
            ),
        ),
        (
            "Votes",
            round_phrase(
                "the votes of {epoch}, round {#round}",
                "A node votes on each batch: at first, “in” if it knows the batch.",
            ),
        ),
        (
            "Proposals",
            round_phrase(
                "the proposals of {epoch}, round {#round}",
                "For each batch, a node proposes “in” or “out” if a majority has voted so.",
            ),
        ),
    ],
    reasons: &[told(
        rule::TOSS,
        RuleUsage::Beat("{from} toss{es} a coin"),
        "{from} {has} seen no proposal on the batch of {0}. So a coin chooses {its} vote on it for the next round.",
    )],
    commit: Some("{from} is the first node to have decided the vote on every batch, so it commits {what}."),
    premise: Some(
        "Echo and Union spread the batches. Votes and Proposals are a round of Ben-Or for each node: is its \
         batch kept? A coin is tossed only if the votes differ.",
    ),
    ..Narration::NEUTRAL
};

/// Creates the phrase for an all-to-all round that is narrated as a whole, not message by message.
const fn round_phrase(name: &'static str, sentence: &'static str) -> Phrase {
    phrase(MessageRole::Round, name, sentence, "")
}

/// Returns the key fields for a message's label. `Batch` lists its commands, and later messages identify each batch by
/// the node that owns it.
pub(crate) fn label(sent: &Labelled<'_>) -> Option<Vec<String>> {
    match sent.kind {
        "Batch" => Some(vec![sent.commands().unwrap_or_else(|| "empty".to_owned())]),
        "Echo" | "Union" => Some(vec![format!("passes on the {}", describe_batches(sent.within("batches", "of"))?)]),
        _ => {
            let mut parts = vec![format!("round {}", sent.number("round")?)];
            for vote in ["in", "out"] {
                if let Some(owners) = listed(owners_with_vote(sent, vote)) {
                    parts.push(format!("{vote}: {owners}"));
                }
            }
            Some(parts)
        }
    }
}

/// Sums up the votes or proposals on all batches, as in "all in" or "n1’s out".
pub(crate) fn vote(sent: &Labelled<'_>) -> Option<String> {
    // Only votes and proposals have a round.
    sent.field("round")?;
    let [included, excluded] = ["in", "out"].map(|vote| owners_with_vote(sent, vote));
    let lacks_proposal = |owner: &&FieldValue| !included.contains(owner) && !excluded.contains(owner);
    Some(match excluded {
        _ if sent.within("batches", "of").iter().any(lacks_proposal) => "no majority".to_owned(),
        [] => "all in".to_owned(),
        [owner] => format!("{}’s out", listed([owner])?),
        owners => format!("{} out", owners.len()),
    })
}

/// Returns the nodes whose batches a message votes "in", or "out".
fn owners_with_vote<'a>(sent: &'a Labelled<'_>, vote: &str) -> &'a [FieldValue] {
    match sent.field(vote) {
        Some(FieldValue::List(nodes) | FieldValue::Set(nodes)) => nodes,
        _ => &[],
    }
}

/// Describes batches by their owners, as in "batches of n0, n2".
fn describe_batches<'a>(nodes: impl IntoIterator<Item = &'a FieldValue>) -> Option<String> {
    let owners = listed(nodes)?;
    let noun = if owners.contains(',') { "batches" } else { "batch" };
    Some(format!("{noun} of {owners}"))
}
