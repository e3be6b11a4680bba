//! Nodes, entries and values as they stand in a sentence.

use crate::figure::storyboard::change::{NAMED, Placed};
use consensus_engine::protocol::NodeSet;
use consensus_engine::simulation::World;
use consensus_stage::english::{self, NO_OP, joined, number};
use consensus_stage::state::run;
use consensus_stage::text::shortened;
use std::collections::BTreeSet;
use std::rc::Rc;

pub fn name(name: &str) -> String {
    if name.is_empty() { NO_OP.to_owned() } else { shortened(name).replace(' ', "\u{a0}") }
}

pub fn nodes(nodes: NodeSet, world: &World) -> String {
    if nodes.len() > 2 && nodes.len() == run::nodes(world).count() {
        "all nodes".to_owned()
    } else {
        english::nodes(nodes)
    }
}

/// Returns the nodes with a verb, which is given for one node and for several.
pub fn doing(who: NodeSet, [one, many]: [&str; 2], world: &World) -> String {
    format!("{} {}", nodes(who, world), if who.len() == 1 { one } else { many })
}

pub fn span(first: u64, last: u64) -> String {
    match last - first {
        0 => format!("entry\u{a0}{first}"),
        1 => format!("entries {first} and {last}"),
        _ => format!("entries {first} to {last}"),
    }
}

pub fn entries(entries: &[Placed]) -> String {
    let places = || entries.iter().map(|(place, _)| *place);
    let (first, last) = (places().min().unwrap_or(0), places().max().unwrap_or(0));
    match entries {
        [(place, own)] => format!("entry\u{a0}{place} ({})", name(own)),
        _ if last - first + 1 == entries.len() as u64 => span(first, last),
        _ if entries.len() <= NAMED + 1 => {
            let places: BTreeSet<u64> = places().collect();
            format!("entries {}", joined(&places.iter().map(u64::to_string).collect::<Vec<_>>()))
        }
        _ => format!("entries between {first} and {last}"),
    }
}

/// Returns a name, in quotation marks if it could be read as a word of the sentence.
pub fn quoted(value: &str) -> String {
    if value.ends_with(char::is_alphabetic) { format!("“{}”", name(value)) } else { name(value) }
}

pub fn values(values: &[Rc<str>], noun: &str) -> String {
    match values.len() {
        1..=NAMED => joined(&values.iter().map(|value| quoted(value)).collect::<Vec<_>>()),
        many => format!("{} {noun}", number(many)),
    }
}
