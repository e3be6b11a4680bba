//! Formats nodes, log entries and values for the captions of a storyboard (a run as a series of panels).

use crate::figure::storyboard::change::{IndexedEntry, MAX_NAMED_VALUES};
use consensus_protocols::protocol::NodeSet;
use consensus_simulation::simulation::World;
use consensus_views::english::{self, NO_OP, joined, number};
use consensus_views::state::run;
use consensus_views::text::shortened;
use std::collections::BTreeSet;
use std::rc::Rc;

/// Shortens the name of a command, and makes its spaces non-breaking. An empty name is a no-op.
pub(super) fn name(name: &str) -> String {
    if name.is_empty() { NO_OP.to_owned() } else { shortened(name).replace(' ', "\u{a0}") }
}

/// Lists the nodes, or says "all nodes" for a whole cluster of more than two.
pub(super) fn nodes(nodes: NodeSet, world: &World) -> String {
    if nodes.len() > 2 && nodes.len() == run::nodes(world).count() {
        "all nodes".to_owned()
    } else {
        english::nodes(nodes)
    }
}

/// Returns the nodes followed by the matching form of a verb, as in "n1 crashes".
pub(crate) fn with_verb(subject: NodeSet, [singular, plural]: [&str; 2], world: &World) -> String {
    format!("{} {}", nodes(subject, world), if subject.len() == 1 { singular } else { plural })
}

pub(crate) fn entry_range(first: u64, last: u64) -> String {
    match last - first {
        0 => format!("entry\u{a0}{first}"),
        1 => format!("entries {first} and {last}"),
        _ => format!("entries {first} to {last}"),
    }
}

/// Names a single entry with its command, and several entries by their indices.
pub(super) fn entries(entries: &[IndexedEntry]) -> String {
    let indices = || entries.iter().map(|(index, _)| *index);
    let (first, last) = (indices().min().unwrap_or(0), indices().max().unwrap_or(0));
    match entries {
        [(index, command)] => format!("entry\u{a0}{index} ({})", name(command)),
        _ if last - first + 1 == entries.len() as u64 => entry_range(first, last),
        _ if entries.len() <= MAX_NAMED_VALUES + 1 => {
            let indices: BTreeSet<u64> = indices().collect();
            format!("entries {}", joined(&indices.iter().map(u64::to_string).collect::<Vec<_>>()))
        }
        _ => format!("entries between {first} and {last}"),
    }
}

/// Returns a name, in quotation marks if it could be read as a word of the sentence.
pub(crate) fn quoted(value: &str) -> String {
    if value.ends_with(char::is_alphabetic) { format!("“{}”", name(value)) } else { name(value) }
}

/// Lists a few values by name, or else counts them with the plural `noun`.
pub(super) fn values(values: &[Rc<str>], noun: &str) -> String {
    match values.len() {
        1..=MAX_NAMED_VALUES => joined(&values.iter().map(|value| quoted(value)).collect::<Vec<_>>()),
        count => format!("{} {noun}", number(count)),
    }
}
