//! Text templates for the step-by-step narration of PBFT (Practical Byzantine Fault Tolerance).
//!
//! `phrase` gives a message kind its role, title, sentence and reply text. `narrated` attaches an explanation to a rule of
//! the pseudocode. In a template, `{from}` is the acting node or nodes, `{what}` the payload, and `{0}` the rule's
//! first operand. Placeholders such as `{s}` and `{has}` agree with the subject; `beats::template` lists them all.

use crate::protocols::label::{self, Labelled};
use crate::protocols::narration::*;
use consensus_protocols::protocol::{Command, FieldValue};
use consensus_protocols::protocols::pbft::pseudocode as rule;
use indexmap::IndexSet;

pub(crate) const NARRATION: Narration = Narration {
    phrases: &[
        (
            "PRE-PREPARE",
            phrase(
                MessageRole::Command,
                "{from} assigns number {position} to {what}",
                "{from} gives {what} sequence number {position}, and sends PRE-PREPARE to {to}.",
                "",
            ),
        ),
        (
            "PREPARE",
            phrase(
                MessageRole::Echo,
                "PREPARE for {what}",
                "{from} accept{s} {what} as number {position}, and send{s} PREPARE.",
                "the PRE-PREPARE of {to}",
            ),
        ),
        (
            "COMMIT",
            phrase(MessageRole::Echo, "COMMIT for {what}", "{from} {is} prepared for {what}, and send{s} COMMIT.", ""),
        ),
        (
            "VIEW-CHANGE",
            phrase(
                MessageRole::Call,
                "{from} calls for {epoch}",
                "{from} leaves its view, and sends VIEW-CHANGE for {epoch} to {to}. It carries the prepared commands, \
             which keep their numbers. The next primary is {turn}.",
                "join{s} the view change",
            ),
        ),
    ],
    reasons: &[
        told(rule::LEAVE, RuleUsage::StepDown, "it changes to view {0}"),
        told(
            rule::REPEAT_PREPARED,
            RuleUsage::Remark,
            "A VIEW-CHANGE reports {0} as prepared in view {2}, so it keeps number {1}.",
        ),
        told(rule::PREPARED, RuleUsage::Note, "prepared"),
        told(rule::JOIN, RuleUsage::Note, "{1} ask, so it joins"),
        told(rule::ANNOUNCE, RuleUsage::Remark, "It begins the view with the VIEW-CHANGE messages of {1}."),
    ],
    commit_rules: &[CommitRule {
        rule: rule::COMMITTED.0,
        counted: Counted::FirstEntry,
        sentence: "{from} has COMMIT from a quorum{quorum} for {what} as number {position}, and executes it.",
        further: "It also executes {what}, which already had a quorum, but had to wait for number {position}.",
    }],
    removal: Some("{from} give{s} up what {it} had accepted and not executed: {what}."),
    timeout: Some(
        "{from} has waited too long for a command to be executed, and suspects the primary {to}. It sets its pending \
         commands aside.",
    ),
    succession: Succession::Views,
    premise: Some(
        "The primary’s PRE-PREPARE, or its NEW-VIEW, counts as its PREPARE. In the paper, signed votes prove what a \
         VIEW-CHANGE reports.",
    ),
    ..Narration::NEUTRAL
};

/// Returns the key fields for a message's label: the command and its sequence number or, in a view change, the prepared
/// commands. Fields have the paper's names: `v` is the view, `n` the sequence number, `m` a command, `P` the prepared
/// set, and `V` the VIEW-CHANGE messages.
pub(crate) fn label(sent: &Labelled<'_>) -> Option<Vec<String>> {
    let prepared: IndexSet<Command> = match sent.kind {
        "REQUEST" => return Some(vec![format!("{}, passed on", sent.commands()?)]),
        "VIEW-CHANGE" => distinct_commands(sent.within("P", "m")),
        "NEW-VIEW" => distinct_commands(
            sent.within("V", "P").into_iter().flat_map(|prepared_set| label::within(prepared_set, "m")),
        ),
        _ => {
            let mut parts = Vec::new();
            // The caller adds the view only if it is above 0.
            if sent.number("v")? == 0 {
                parts.push("view 0".to_owned());
            }
            parts.push(format!("{} as no. {}", sent.commands()?, sent.number("n")?));
            return Some(parts);
        }
    };
    let names = if prepared.is_empty() { "none".to_owned() } else { (sent.names)(&Vec::from_iter(prepared)) };
    Some(vec![format!("prepared: {names}")])
}

fn distinct_commands<'a>(values: impl IntoIterator<Item = &'a FieldValue>) -> IndexSet<Command> {
    values
        .into_iter()
        .filter_map(|value| if let FieldValue::Command(command) = value { Some(*command) } else { None })
        .collect()
}
