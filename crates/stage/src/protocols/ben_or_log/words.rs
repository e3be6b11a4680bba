//! The messages and variables of the randomised log in words.

use crate::english::nodes;
use crate::protocols::facts::{FieldKind, Sent, Speech, Subject};
use crate::protocols::neutral;
use consensus_engine::protocol::{Datum, NodeSet};
use consensus_engine::protocols::ben_or_log::{BenOrLog, Message, Step};

pub fn message(sent: &Sent<'_>) -> Option<Speech> {
    let to = sent.to();
    Some(Speech::new(match sent.message::<BenOrLog>()? {
        Message::Step(step) if step.number == 1 && sent.contents.commands.is_empty() => {
            format!("tells {to} that its batch for epoch {} is empty", step.epoch)
        }
        Message::Step(step) if step.number == 1 => {
            format!("sends {to} its batch for epoch {}, with {}", step.epoch, sent.commands())
        }
        Message::Step(step) if step.round() == 0 => format!("passes {} on to {to}", batches(step.batches())),
        Message::Step(step) => format!("tells {to} {}", votes(step)),
        Message::Decided { epoch, entries, .. } if entries.is_empty() => {
            format!("tells {to} that epoch {epoch} is decided, and adds no command")
        }
        Message::Decided { epoch, .. } => format!("tells {to} that epoch {epoch} is decided, with {}", sent.commands()),
        Message::Status { epoch, .. } => format!("tells {to} which step it has reached in epoch {epoch}"),
        _ => return None,
    }))
}

fn batches(of: NodeSet) -> String {
    match of.len() {
        0 => "no batch".to_owned(),
        1 => format!("the batch of {}", nodes(of)),
        _ => format!("the batches of {}", nodes(of)),
    }
}

fn votes(step: &Step) -> String {
    let ([against, with], round) = (step.values.map(batches), step.round());
    let verb = if step.proposes() { "has seen a majority" } else { "votes" };
    format!("that in round {round} it {verb} for {with}, and against {against}")
}

pub fn field(name: &str) -> Option<(&'static str, FieldKind)> {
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

pub fn variable(name: &str, datum: &Datum, node: &Subject<'_>) -> Option<String> {
    Some(match (name, datum.number()) {
        ("epoch", Some(epoch)) => format!("Its open epoch is {epoch}."),
        ("step", Some(0)) => "It has not begun that epoch.".to_owned(),
        ("step", Some(step)) => format!("It has taken step {step} of that epoch."),
        _ => return (neutral::VIEW.variable)(name, datum, node),
    })
}
