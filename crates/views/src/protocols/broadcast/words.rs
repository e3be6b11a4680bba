//! User-facing text for best-effort, reliable, FIFO and causal broadcast.
//!
//! The page shows these descriptions when the user inspects a message or a node. The labels of the protocol's
//! visualisation are here too.

use super::comparison::Inversion;
use super::counterexample::Order;
use super::orders::{Orders, Sequence};
use crate::english::count;
use crate::protocols::facts::{FieldKind, Sent, Speech, Subject};
use crate::protocols::label::Labelled;
use consensus_protocols::protocol::{Datum, NodeId};
use consensus_protocols::protocols::dissemination::{Broadcast, DeliveryRule, Message};

/// Describes an in-flight message, as a sentence whose subject (the sender) is added later.
pub(super) fn message<R: DeliveryRule, const RELAYS: bool>(sent: &Sent<'_>) -> Option<Speech> {
    let to = sent.to();
    let name = quoted(sent);
    Some(Speech::new(match sent.message::<Broadcast<R, RELAYS>>()? {
        Message::Data { .. } => format!("sends its message {name} to {to}"),
        Message::Relay { envelope, .. } => format!("relays {name}, which {} broadcast, to {to}", envelope.origin),
        Message::Ack { .. } => format!("acknowledges a message from {to}"),
    }))
}

/// Returns the key fields for a message's label: the acknowledged number, or the payload and its vector timestamp.
pub(crate) fn label(sent: &Labelled<'_>) -> Option<Vec<String>> {
    match sent.kind {
        "Ack" => Some(vec![format!("for message {} on the link", sent.number("link")?)]),
        _ => Some(vec![sent.commands()?, format!("VT {}", sent.text("VT")?)]),
    }
}

/// Returns the payload of a message in quotation marks, because it can be arbitrary text.
pub(crate) fn quoted(sent: &Sent<'_>) -> String {
    format!("“{}”", sent.commands())
}

/// Returns the label and the display format of the message field `name`.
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

/// Describes the node's variable `name`, whose value is `datum`. Returns `None` if it has no description.
pub(crate) fn variable(name: &str, datum: &Datum, _: &Subject<'_>) -> Option<String> {
    let messages = message_count(usize::try_from(datum.number()?).ok()?);
    match name {
        "delivered" => Some(format!("It has delivered {messages}.")),
        "lsn" => Some(format!("It has broadcast {messages}.")),
        _ => None,
    }
}

fn message_count(number: usize) -> String {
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
        None => describe_skipped_message(orders).or_else(|| {
            let comparable = orders.sequences.iter().filter(|sequence| sequence.delivered > 1).count() > 1;
            comparable.then(|| "No two nodes disagree about the order of two messages.".to_owned())
        }),
    }
}

/// Describes a node that has skipped a message which another node delivered earlier. Their orders will differ if it
/// delivers that message later.
fn describe_skipped_message(orders: &Orders) -> Option<String> {
    // A message that seems to be missing may just have scrolled out of view.
    if orders.earlier {
        return None;
    }
    let row = |node: NodeId| orders.sequences[node.index()].messages.iter().flatten().map(|label| &label.text);
    let has_delivered = |node: NodeId, text| row(node).any(|delivered| delivered == text);
    let nodes = || NodeId::all(orders.sequences.len());
    nodes().flat_map(|node| nodes().map(move |other| (node, other))).find_map(|(node, other)| {
        let mut rest = row(other).skip_while(|text| has_delivered(node, *text));
        let first = rest.next()?;
        let second = rest.find(|text| has_delivered(node, *text))?;
        Some(format!("{node} has delivered “{second}” without “{first}”, which {other} delivered before it."))
    })
}

/// Returns the legend for the outlined tiles, which are a counterexample to `order`.
pub fn outlined(order: Order) -> &'static str {
    match order {
        Order::Fifo => "Outlined: one sender’s messages, swapped.",
        Order::Causal => "Outlined: a reply before its question.",
        Order::Total => "Outlined: one pair in two orders.",
    }
}

/// The legend for the lines between the rows.
pub const CROSSED: &str = "Each line connects one message across two rows.";
