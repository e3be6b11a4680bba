//! The messages, the variables and the picture of Ben-Or in words.

use crate::english::count;
use crate::protocols::facts::{FieldKind, Sent, Speech, Subject};
use crate::protocols::neutral;
use consensus_engine::protocol::Datum;
use consensus_engine::protocols::ben_or::BenOr;
use consensus_engine::protocols::ben_or::message::BenOrMessage;

pub(super) fn message(sent: &Sent<'_>) -> Option<Speech> {
    let (to, value) = (sent.to(), sent.commands());
    Some(Speech::new(match *sent.message::<BenOr>()? {
        BenOrMessage::Report { round, .. } => format!("reports its estimate {value} to {to} in round {round}"),
        BenOrMessage::Proposal { round, value: Some(_) } => format!("proposes {value} to {to} in round {round}"),
        BenOrMessage::Proposal { round, .. } => format!("tells {to} that it proposes no value in round {round}"),
        BenOrMessage::Decided { .. } => format!("tells {to} that it has decided {value}"),
    }))
}

pub(super) fn field(name: &str) -> Option<(&'static str, FieldKind)> {
    Some(match name {
        "k" => ("Round", FieldKind::Plain),
        "x" => ("Estimate", FieldKind::Commands),
        "v" => ("Value", FieldKind::Commands),
        "known" => ("Known to have decided", FieldKind::Plain),
        _ => return None,
    })
}

pub(super) fn variable(name: &str, datum: &Datum, node: &Subject<'_>) -> Option<String> {
    Some(match (name, datum) {
        ("k", Datum::Number(0)) => "It has not begun a round.".to_owned(),
        ("k", Datum::Number(round)) => format!("It has reached round {round}."),
        ("x", Datum::Value(value)) => format!("Its estimate in that round is {}.", node.value(*value)),
        ("proposal", Datum::Values(values)) => match values.first() {
            Some(value) => format!("It has proposed {} in that round.", node.value(*value)),
            None => "It saw no majority of the nodes report one value, and has proposed none.".to_owned(),
        },
        ("decided", _) => neutral::decided(node, datum),
        _ => return None,
    })
}

/// Returns the title of a round.
pub fn vote(round: u64) -> String {
    format!("Round {round}")
}

/// Says how many nodes have reported 0 and 1.
pub fn tally([zeros, ones]: [usize; 2]) -> String {
    let part = |(nodes, value): (usize, u8)| {
        (nodes > 0).then(|| format!("{}\u{a0}{value}", count(nodes, "reports", "report")))
    };
    [(zeros, 0), (ones, 1)].into_iter().filter_map(part).collect::<Vec<_>>().join(", ")
}

pub const COIN: &str = "tosses a coin";
pub const COIN_NOTE: &str = "A node that receives no proposal with a value tosses a coin for its next estimate.";
/// Stands before the estimate that a node takes over when it joins a later round.
pub const COPIES: &str = "copies ";

/// Says that a node has received a proposal for a value, which becomes its estimate.
pub fn hears(value: &str) -> String {
    format!("adopts {value}")
}
