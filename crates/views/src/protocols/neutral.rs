//! The default presentation of a protocol, and descriptions of messages and variables that several protocols share.
//! Everything here uses only the engine's protocol-independent types.

use super::ProtocolView;
use super::broadcast::orders::Orders;
use super::facts::{Sent, Speech, Subject};
use super::narration::Narration;
use super::picture::Picture;
use crate::english::nodes;
use crate::state::run;
use consensus_protocols::protocol::{Datum, MessageKind, NodeSet, Problem};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The view of a protocol that defines none. It also supplies the defaults for all other views.
pub(crate) const VIEW: ProtocolView = ProtocolView {
    id: "",
    message: |_| None,
    label: |_| None,
    vote: None,
    has_fewer_losses: |_, _, _| false,
    field: |_| None,
    variable: |_, datum, node| (*datum == Datum::Log).then(|| log(node, "log")),
    election: "starts an election",
    decides_by_position: false,
    has_zxids: false,
    recorded: &[],
    picture: |perspective, cluster, _, capacity| match run::problem(perspective.world()) {
        Problem::Broadcast => Picture::Orders(Rc::new(Orders::of(perspective, cluster, capacity))),
        Problem::Consensus | Problem::Replication => Picture::Lists,
    },
    meanings: &[],
    identifiers: &[],
    work: |_, _| None,
    all_to_all: &[],
    batch_message: None,
    votes: &[],
    narration: Narration::NEUTRAL,
    succession: "",
    in_practice: "",
    topic: None,
    demonstration: None,
};

/// Guesses from its name whether a message kind is a vote. For a user-written protocol the name is the only hint,
/// because votes and promises declare the same `Purpose`.
pub fn is_named_as_vote(kind: &MessageKind) -> bool {
    kind.reply && kind.name.contains("Vote")
}

/// Guesses whether a user-defined reply can mean either yes or no, like `VoteResponse` and unlike `Promise`.
pub(crate) fn is_named_as_response(kind: &MessageKind) -> bool {
    kind.name.ends_with("Response")
}

/// Describes a message generically, by its kind and its contents.
pub fn message(sent: &Sent<'_>) -> Speech {
    let protocol = sent.world.scenario().protocol;
    let kind = protocol.message_kinds().get(usize::from(sent.flight.kind)).map_or("a message", |kind| kind.name);
    let mut predicate = format!("sends {kind} to {}", sent.to());
    if !sent.contents.commands.is_empty() {
        predicate += &format!(", with {}", sent.commands());
    }
    if protocol.problem == Problem::Replication {
        if sent.contents.stored > 0 {
            predicate += &format!("; it has stored {}", sent.stored());
        }
        if sent.contents.confirmed > 0 {
            predicate += &format!("; the log is committed up to {}", sent.committed());
        }
    }
    Speech::new(predicate)
}

/// Says where the log ends. `word` is the paper's word for the log.
pub fn log(node: &Subject<'_>, word: &str) -> String {
    match node.world.cluster().summary(node.id).map_or(0, |summary| summary.last) {
        0 => format!("Its {word} is empty."),
        last => format!("Its {word} ends at {}.", node.describe_index(last)),
    }
}

/// Says how much of its log a node knows to be committed.
pub fn committed(node: &Subject<'_>, position: u64) -> String {
    match position {
        0 => "It knows of no committed entry.".to_owned(),
        _ => format!("It knows that the entries up to {} are committed.", node.describe_index(position)),
    }
}

/// Says which node this node believes to be the leader.
pub fn leader(node: &Subject<'_>, leader: &Datum) -> String {
    match leader {
        Datum::Node(leader) if *leader == node.id => "It believes that it leads.".to_owned(),
        Datum::Node(leader) => format!("It believes that {leader} leads."),
        _ => "It knows of no leader.".to_owned(),
    }
}

/// Says how much of a leader's log each other node has acknowledged.
pub(crate) fn acknowledged(node: &Subject<'_>, positions: &Datum) -> Option<String> {
    let Datum::Positions(positions) = positions else { return None };
    let mut groups: BTreeMap<u64, NodeSet> = BTreeMap::new();
    for (peer, position) in positions {
        groups.entry(*position).or_default().insert(*peer);
    }
    let describe_group = |(position, peers): (&u64, &NodeSet)| match position {
        0 => format!("no entry by {}", nodes(*peers)),
        _ => format!("up to {} by {}", node.describe_index(*position), nodes(*peers)),
    };
    let groups: Vec<String> = groups.iter().rev().map(describe_group).collect();
    (!groups.is_empty()).then(|| format!("Acknowledged to it: {}.", groups.join("; ")))
}

/// Says what a node has decided.
pub(crate) fn decided(node: &Subject<'_>, decided: &Datum) -> String {
    decided.value().map_or("It has not decided.".to_owned(), |value| format!("It has decided {}.", node.value(value)))
}
