//! Text templates for the step-by-step narration of total-order broadcast with a fixed sequencer, a node that numbers
//! all messages.
//!
//! `phrase` gives a message kind its role, title, sentence and reply text. `narrated` attaches an explanation to a rule of
//! the pseudocode. In a template, `{from}` is the acting node or nodes, `{what}` the payload, and `{0}` the rule's
//! first operand. Placeholders such as `{s}` and `{has}` agree with the subject; `beats::template` lists them all.

use crate::protocols::broadcast;
use crate::protocols::label::Labelled;
use crate::protocols::narration::*;
use consensus_protocols::protocols::sequencer::pseudocode as rule;

pub(crate) const NARRATION: Narration = Narration {
    phrases: &[
        (
            "Request",
            phrase(
                MessageRole::Command,
                "{from} broadcasts {what}",
                "{from} sends {what} to the sequencer {to} first.",
                "",
            ),
        ),
        (
            "Order",
            phrase(
                MessageRole::Command,
                "{from} assigns a number to {what}",
                "The sequencer {from} gives {what} the next number, and sends it to {to}.",
                "",
            ),
        ),
    ],
    reasons: &[
        told(
            rule::HOLD_BACK,
            HOLDS_BACK,
            "{from} {has} received {0} as number {1}, but must deliver number {2} first.",
        ),
        told(rule::DELIVER_PENDING, RuleUsage::Delivery, WAS_PENDING),
    ],
    ..Narration::NEUTRAL
};

/// Returns the key fields for a message's label. `Order` shows the sequence number that it assigns.
pub(crate) fn label(sent: &Labelled<'_>) -> Option<Vec<String>> {
    match sent.kind {
        "Order" => Some(vec![format!("{} as no. {}", sent.commands()?, sent.number("seqnum")?)]),
        _ => broadcast::words::label(sent),
    }
}
