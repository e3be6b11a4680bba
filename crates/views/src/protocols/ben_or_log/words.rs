//! User-facing text for the randomised log, which runs Ben-Or in each epoch to decide which nodes' batches of commands
//! to append.
//!
//! The page shows these descriptions when the user inspects a message or a node.

use crate::english::nodes;
use crate::protocols::facts::{FieldKind, Sent, Speech, Subject};
use crate::protocols::neutral;
use consensus_protocols::protocol::{Datum, NodeSet};
use consensus_protocols::protocols::ben_or_log::{BenOrLog, Message, Step};

/// Describes an in-flight message, as a sentence whose subject (the sender) is added later.
pub(super) fn message(sent: &Sent<'_>) -> Option<Speech> {
    let to = sent.to();
    Some(Speech::new(match sent.message::<BenOrLog>()? {
        Message::Step(step) if step.number == 1 && sent.contents.commands.is_empty() => {
            format!("tells {to} that its batch for epoch {} is empty", step.epoch)
        }
        Message::Step(step) if step.number == 1 => {
            format!("sends {to} its batch for epoch {}, with {}", step.epoch, sent.commands())
        }
        Message::Step(step) if step.round() == 0 => format!("passes {} on to {to}", describe_batches(step.batches())),
        Message::Step(step) => format!("tells {to} {}", describe_votes(step)),
        Message::Decided { epoch, entries, .. } if entries.is_empty() => {
            format!("tells {to} that epoch {epoch} is decided, and adds no command")
        }
        Message::Decided { epoch, .. } => format!("tells {to} that epoch {epoch} is decided, with {}", sent.commands()),
        Message::Status { epoch, .. } => format!("tells {to} which step it has reached in epoch {epoch}"),
    }))
}

fn describe_batches(owners: NodeSet) -> String {
    match owners.len() {
        0 => "no batch".to_owned(),
        1 => format!("the batch of {}", nodes(owners)),
        _ => format!("the batches of {}", nodes(owners)),
    }
}

fn describe_votes(step: &Step) -> String {
    let [against, in_favour] = step.values.map(describe_batches);
    let round = step.round();
    let verb = if step.proposes() { "has seen a majority" } else { "votes" };
    format!("that in round {round} it {verb} for {in_favour}, and against {against}")
}

/// Returns the label and the display format of the message field `name`.
pub(super) fn field(name: &str) -> Option<(&'static str, FieldKind)> {
    let label = match name {
        "commands" => return Some(("Commands", FieldKind::Commands)),
        "epoch" => "Epoch",
        "batches" => "Carries the batches of",
        "round" => "Round of voting",
        "in" => "For the batches of",
        "out" => "Against the batches of",
        "after" => "They follow position",
        "step" => "The sender’s last step",
        "length" => "Length of its log",
        "asks" => "Wants an answer",
        _ => return None,
    };
    Some((label, FieldKind::Plain))
}

/// Describes the node's variable `name`, whose value is `datum`. Returns `None` if it has no description.
pub(super) fn variable(name: &str, datum: &Datum, node: &Subject<'_>) -> Option<String> {
    Some(match (name, datum.number()) {
        ("epoch", Some(epoch)) => format!("Its open epoch is {epoch}."),
        ("step", Some(0)) => "It has not begun that epoch.".to_owned(),
        ("step", Some(step)) => format!("It has taken step {step} of that epoch."),
        _ => return (neutral::VIEW.variable)(name, datum, node),
    })
}
