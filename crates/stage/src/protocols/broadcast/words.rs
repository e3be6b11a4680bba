//! The messages, the variables and the picture of a broadcast in words.

use super::comparison::Inversion;
use super::orders::{Orders, Sequence};
use crate::english::count;
use crate::protocols::facts::{FieldKind, Sent, Speech, Subject};
use crate::protocols::label::Labelled;
use consensus_engine::protocol::{Datum, NodeId};
use consensus_engine::protocols::dissemination::{Broadcast, DeliveryRule, Message};

pub(super) fn message<R: DeliveryRule, const RELAYS: bool>(sent: &Sent<'_>) -> Option<Speech> {
    let (to, name) = (sent.to(), quoted(sent));
    Some(Speech::new(match sent.message::<Broadcast<R, RELAYS>>()? {
        Message::Data { .. } => format!("sends its message {name} to {to}"),
        Message::Relay { envelope, .. } => format!("relays {name}, which {} broadcast, to {to}", envelope.origin),
        Message::Ack { .. } => format!("acknowledges a message from {to}"),
    }))
}

/// A message names its vector timestamp if it has one, and an acknowledgement the number that it acknowledges.
pub(crate) fn label(sent: &Labelled<'_>) -> Option<Vec<String>> {
    match sent.kind {
        "Ack" => Some(vec![format!("for message {} on the link", sent.number("link")?)]),
        _ => Some(vec![sent.commands()?, format!("VT {}", sent.text("VT")?)]),
    }
}

/// Returns the broadcast message that a message carries. Its text can be any word, so it stands in quotation marks.
pub(crate) fn quoted(sent: &Sent<'_>) -> String {
    format!("“{}”", sent.commands())
}

pub(crate) fn field(name: &str) -> Option<(&'static str, FieldKind)> {
    Some(match name {
        "m" => ("Message", FieldKind::Commands),
        "origin" => ("Broadcast by", FieldKind::Plain),
        "number" => ("Number among that node’s broadcasts", FieldKind::Plain),
        "VT" => ("Vector timestamp", FieldKind::Plain),
        "link" => ("Number on this link", FieldKind::Plain),
        _ => return None,
    })
}

pub(crate) fn variable(name: &str, datum: &Datum, _: &Subject<'_>) -> Option<String> {
    let messages = messages(usize::try_from(datum.number()?).ok()?);
    match name {
        "delivered" => Some(format!("It has delivered {messages}.")),
        "lsn" => Some(format!("It has broadcast {messages}.")),
        _ => None,
    }
}

fn messages(number: usize) -> String {
    if number == 0 { "no message".to_owned() } else { count(number, "message", "messages") }
}

/// Names a row for screen readers.
pub fn delivered(node: NodeId) -> String {
    format!("What {node} has delivered")
}

/// Says how far a node is behind, in a row that would otherwise be empty.
pub fn behind(sequence: &Sequence) -> String {
    format!("Behind: it has delivered {} of {} messages.", sequence.delivered, sequence.delivered + sequence.missing)
}

/// Says whether the nodes agree on the order, over the whole run. `None` while there is no order to compare.
pub fn order(orders: &Orders) -> Option<String> {
    match &orders.inversion {
        Some(Inversion { nodes: [one, other], messages: [first, second] }) => Some(format!(
            "{one} delivered {first} before {second}, but {other} delivered {second} before {first}.",
            first = first.text,
            second = second.text
        )),
        None => skipped(orders).or_else(|| {
            let comparable = orders.sequences.iter().filter(|sequence| sequence.delivered > 1).count() > 1;
            comparable.then(|| "No two nodes disagree about the order of two messages.".to_owned())
        }),
    }
}

/// Says that a node has delivered a message without one that another node delivered before it. Their orders will differ if
/// it delivers that one, too.
fn skipped(orders: &Orders) -> Option<String> {
    // A message that a row seems to lack may stand further left.
    if orders.earlier {
        return None;
    }
    let row = |node: NodeId| orders.sequences[node.index()].messages.iter().flatten().map(|label| &label.text);
    let has = |node: NodeId, text| row(node).any(|own| own == text);
    let all = || NodeId::all(orders.sequences.len());
    all().flat_map(|node| all().map(move |other| (node, other))).find_map(|(node, other)| {
        let mut rest = row(other).skip_while(|text| has(node, *text));
        let (first, second) = (rest.next()?, rest.find(|text| has(node, *text))?);
        Some(format!("{node} has delivered “{second}” without “{first}”, which {other} delivered before it."))
    })
}

pub const CROSSED: &str = "Each line connects one message across two rows.";
