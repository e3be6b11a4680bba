//! Text templates for the step-by-step narration of Lamport's total-order broadcast, which orders messages by logical
//! timestamp.
//!
//! `phrase` gives a message kind its role, title, sentence and reply text. `narrated` attaches an explanation to a rule of
//! the pseudocode. In a template, `{from}` is the acting node or nodes, `{what}` the payload, and `{0}` the rule's
//! first operand. Placeholders such as `{s}` and `{has}` agree with the subject; `beats::template` lists them all.

use crate::protocols::label::Labelled;
use crate::protocols::narration::*;
use consensus_protocols::protocols::lamport::pseudocode as rule;

pub(crate) const NARRATION: Narration = Narration {
    phrases: &[(
        "Data",
        phrase(
            MessageRole::Command,
            "{from} broadcasts {what}",
            "{from} stamps {what} with its logical time {#t}, and sends it to {to}.",
            "acknowledge{s} {what}",
        ),
    )],
    reasons: &[
        told(rule::ACKNOWLEDGE, RuleUsage::Addition, "send{s} the timestamp {1}"),
        told(
            rule::DELIVER,
            RuleUsage::Delivery,
            "that message is now first in the queue, and every other node has sent a timestamp of at least {1}",
        ),
        told(rule::DELIVER, RuleUsage::Note, "heard t ≥ {1} from all"),
        told(
            rule::TIE,
            RuleUsage::Beat("two timestamps are equal"),
            "{from} {has} {0} and {1}, both with the timestamp {2}. {0} comes first, because its sender {3} has the \
             lower number.",
        ),
        told(
            rule::TIE_BY_ARRIVAL,
            RuleUsage::Beat("two timestamps are equal"),
            "{from} {has} {0} and {1}, both with the timestamp {2}. Without a rule for ties, {0} stays first because \
             it came first.",
        ),
        told(
            rule::OVERTAKE,
            RuleUsage::Beat("a message overtakes another"),
            "{from} process{es} message {0} of {1}, although message {2} of {1} has not arrived.",
        ),
    ],
    premise: Some(
        "Links are FIFO and clocks only rise, so no lower or equal timestamp can follow. One crash would stop all \
         nodes.",
    ),
    ..Narration::NEUTRAL
};

/// Returns the key fields for a message's label: the sort key of a broadcast, or the timestamp of an acknowledgement
/// and the origin of the acknowledged message.
pub(crate) fn label(sent: &Labelled<'_>) -> Option<Vec<String>> {
    let time = sent.number("t")?;
    let sender = sent.from;
    Some(match sent.commands() {
        Some(command) => vec![format!("{command}: ({time}, {sender})"), "sorted by (t, sender)".to_owned()],
        None => vec![format!("t = {time}"), format!("has a message of {}", sent.text("origin")?)],
    })
}
