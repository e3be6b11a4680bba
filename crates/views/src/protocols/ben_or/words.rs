//! User-facing text for Ben-Or's randomised binary consensus.
//!
//! The page shows these descriptions when the user inspects a message or a node. The labels of the protocol's
//! visualisation are here too.

use crate::english::count;
use crate::protocols::facts::{FieldKind, Sent, Speech, Subject};
use crate::protocols::neutral;
use consensus_protocols::protocol::Datum;
use consensus_protocols::protocols::ben_or::BenOr;
use consensus_protocols::protocols::ben_or::message::BenOrMessage;

/// Describes an in-flight message, as a sentence whose subject (the sender) is added later.
pub(super) fn message(sent: &Sent<'_>) -> Option<Speech> {
    let to = sent.to();
    let value = sent.commands();
    Some(Speech::new(match *sent.message::<BenOr>()? {
        BenOrMessage::Report { round, .. } => format!("reports its estimate {value} to {to} in round {round}"),
        BenOrMessage::Proposal { round, value: Some(_) } => format!("proposes {value} to {to} in round {round}"),
        BenOrMessage::Proposal { round, .. } => format!("tells {to} that it proposes no value in round {round}"),
        BenOrMessage::Decided { .. } => format!("tells {to} that it has decided {value}"),
    }))
}

/// Returns the label and the display format of the message field `name`.
pub(super) fn field(name: &str) -> Option<(&'static str, FieldKind)> {
    Some(match name {
        "k" => ("Round", FieldKind::Plain),
        "x" => ("Estimate", FieldKind::Commands),
        "v" => ("Value", FieldKind::Commands),
        "known" => ("Known to have decided", FieldKind::Plain),
        _ => return None,
    })
}

/// Describes the node's variable `name`, whose value is `datum`. Returns `None` if it has no description.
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
    let reported = [(zeros, 0), (ones, 1)].into_iter().filter(|(nodes, _)| *nodes > 0);
    let parts: Vec<String> =
        reported.map(|(nodes, value)| format!("{}\u{a0}{value}", count(nodes, "reports", "report"))).collect();
    parts.join(", ")
}

pub const COIN: &str = "tosses a coin";
pub const COIN_NOTE: &str = "A node that receives no proposal with a value tosses a coin for its next estimate.";
/// The prefix of the estimate that a node copies when it joins a later round.
pub const COPIES: &str = "copies ";

/// Says that a node has received a proposal for a value, which becomes its estimate.
pub fn hears(value: &str) -> String {
    format!("adopts {value}")
}
