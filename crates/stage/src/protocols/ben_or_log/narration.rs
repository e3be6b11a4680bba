//! How the beats tell of the randomised log.

use crate::protocols::label::{Labelled, listed};
use crate::protocols::narration::*;
use consensus_engine::protocol::FieldValue;
use consensus_engine::protocols::ben_or_log::pseudocode as rule;

pub const NARRATION: Narration = Narration {
    phrases: &[
        (
            "Batch",
            everybody("the batches of {epoch}", "Step 1: a node sends its batch of pending commands to all others."),
        ),
        ("Echo", everybody("the echoes of {epoch}", "Step 2: a node passes on all batches that it knows.")),
        (
            "Union",
            everybody(
                "the unions of {epoch}",
                "Step 3: a node passes on all batches once more, so that most reach every node.",
            ),
        ),
        (
            "Votes",
            everybody(
                "the votes of {epoch}, round {#round}",
                "A node votes on each batch: at first, “in” if it knows the batch.",
            ),
        ),
        (
            "Proposals",
            everybody(
                "the proposals of {epoch}, round {#round}",
                "For each batch, a node proposes “in” or “out” if a majority has voted so.",
            ),
        ),
    ],
    reasons: &[told(
        rule::TOSS,
        Use::Beat("{from} toss{es} a coin"),
        "{from} {has} seen no proposal on the batch of {0}. So a coin chooses {its} vote on it for the next round.",
    )],
    commit: Some("The vote on every batch is decided, and {from} is the first to commit {what}."),
    premise: Some(
        "Echo and Union spread the batches. Votes and Proposals are a round of Ben-Or for each node: is its batch kept? \
         A coin is tossed only if the votes differ.",
    ),
    ..Narration::NEUTRAL
};

/// Returns the phrase of a round whose single messages are not worth a word.
const fn everybody(name: &'static str, sentence: &'static str) -> Phrase {
    phrase(Part::Round, name, sentence, "")
}

/// A batch shows its commands. Later messages name each batch by its node.
pub fn label(sent: &Labelled<'_>) -> Option<Vec<String>> {
    match sent.kind {
        "Batch" => Some(vec![sent.commands().unwrap_or_else(|| "empty".to_owned())]),
        "Echo" | "Union" => Some(vec![format!("has {}", batches(sent.within("batches", "of"))?)]),
        _ => {
            let round = format!("round {}", sent.number("round")?);
            let votes =
                ["in", "out"].into_iter().filter_map(|side| Some(format!("{side}: {}", listed(voted(sent, side))?)));
            Some([round].into_iter().chain(votes).collect())
        }
    }
}

/// Sums up the votes or proposals on all batches, as in "3 in" or "n1 out".
pub fn vote(sent: &Labelled<'_>) -> Option<String> {
    sent.field("round")?;
    Some(match (voted(sent, "in"), voted(sent, "out")) {
        ([], []) => "none".to_owned(),
        (included, []) => format!("{} in", included.len()),
        (_, [excluded]) => format!("{} out", listed([excluded])?),
        (_, excluded) => format!("{} out", excluded.len()),
    })
}

/// Returns the nodes whose batches a message votes "in", or "out".
fn voted<'a>(sent: &'a Labelled<'_>, side: &str) -> &'a [FieldValue] {
    match sent.field(side) {
        Some(FieldValue::List(nodes) | FieldValue::Set(nodes)) => nodes,
        _ => &[],
    }
}

/// Names batches by their nodes.
fn batches<'a>(nodes: impl IntoIterator<Item = &'a FieldValue>) -> Option<String> {
    listed(nodes).map(|nodes| format!("{} of {nodes}", if nodes.contains(',') { "batches" } else { "batch" }))
}
