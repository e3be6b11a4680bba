//! User-facing text for FloodSet, a synchronous consensus protocol in which nodes exchange their known values for f + 1
//! rounds.
//!
//! The page shows these descriptions when the user inspects a message or a node. The labels of the protocol's
//! visualisation are here too.

use crate::english::nodes;
use crate::protocols::facts::{self, FieldKind, Sent, Speech, Subject};
use crate::protocols::neutral;
use consensus_protocols::protocol::{Datum, NodeRole, NodeSet};

/// Describes an in-flight message, as a sentence whose subject (the sender) is added later.
pub(super) fn message(sent: &Sent<'_>) -> Option<Speech> {
    let values = sent.contents.commands.iter().map(|(_, command)| facts::name(sent.world, *command));
    Some(Speech::new(format!("sends {} the set {} in round {}", sent.to(), format_set(values), sent.contents.epoch)))
}

/// Formats values as "{a, b}". A value that contains a comma is quoted, so that it reads as one element.
fn format_set(values: impl Iterator<Item = String>) -> String {
    let values: Vec<String> = values.map(|text| if text.contains(',') { format!("“{text}”") } else { text }).collect();
    format!("{{{}}}", values.join(", "))
}

/// Returns the label and the display format of the message field `name`.
pub(super) fn field(name: &str) -> Option<(&'static str, FieldKind)> {
    Some(match name {
        "round" => ("Round", FieldKind::Plain),
        "instance" => ("Earlier attempts without a value", FieldKind::Plain),
        "W" => ("Values", FieldKind::Commands),
        _ => return None,
    })
}

/// Describes the node's variable `name`, whose value is `datum`. Returns `None` if it has no description.
pub(super) fn variable(name: &str, datum: &Datum, node: &Subject<'_>) -> Option<String> {
    let stopped = node.world.cluster().role(node.id) == Some(NodeRole::Stopped);
    Some(match (name, datum) {
        ("proposal", Datum::Value(value)) => format!("Its client wants {}.", node.value(*value)),
        ("proposal", _) => "It has no value from a client.".to_owned(),
        ("round", _) if stopped => "It has restarted, and takes no further part.".to_owned(),
        ("round", Datum::Number(0)) => "It waits for round 1.".to_owned(),
        ("round", Datum::Number(round)) => format!("It has reached round {round}."),
        ("W", Datum::Values(values)) if values.is_empty() => "Its set of values is empty.".to_owned(),
        ("W", Datum::Values(values)) => {
            format!("Its set of values is {}.", format_set(values.iter().map(|value| node.value(*value))))
        }
        ("decided", _) if !stopped => neutral::decided(node, datum),
        _ => return None,
    })
}

/// Returns the title of a round.
pub fn round(round: u64, over: bool) -> String {
    match (round, over) {
        (0, _) => "At the start".to_owned(),
        (_, true) => format!("After round {round}"),
        (_, false) => format!("Round {round}"),
    }
}

/// The placeholder for a round that a node has not begun, although other nodes have.
pub const NOT_BEGUN: &str = "not begun";

/// Explains that the `late` nodes received a client's value too late to add it to their sets.
pub fn missed_the_start(late: NodeSet) -> String {
    format!("A client’s value reached {} after round 1 had begun there, too late to be flooded.", nodes(late))
}

/// Explains that some nodes have started over, so that their rows show a later instance of the protocol.
pub fn began_again(again: NodeSet) -> String {
    format!("{} had no value after the last round, and began again with round 1.", nodes(again))
}
