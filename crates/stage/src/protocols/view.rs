//! All that the page knows about one protocol.

use super::facts::{FieldKind, Sent, Speech, Subject};
use super::label::Labelled;
use super::narration::Narration;
use super::past::Past;
use super::picture::Picture;
use super::work::OpenWork;
use crate::claims::OrderClaim;
use crate::claims::log::Election;
use crate::perspective::Perspective;
use crate::state::cluster::Cluster;
use consensus_engine::protocol::{Datum, NodeId};
use consensus_engine::scenario::Scenario;
use consensus_engine::simulation::World;

/// How the page presents one protocol. A view takes what it leaves out from [`neutral::VIEW`](super::neutral::VIEW).
pub struct ProtocolView {
    /// The id of the protocol.
    pub id: &'static str,
    /// Returns what a message says, or `None` for the neutral sentence.
    pub message: fn(&Sent<'_>) -> Option<Speech>,
    /// Returns the key fields of a message after its epoch, or `None` for its commands and its answer.
    pub label: fn(&Labelled<'_>) -> Option<Vec<String>>,
    /// Returns what a message votes for, in a word or two, if that is neither its receiver nor the command that it carries.
    pub vote: Option<fn(&Labelled<'_>) -> Option<String>>,
    /// Returns the label of a message's field. A field without one has only its name in the paper.
    pub field: fn(&str) -> Option<(&'static str, FieldKind)>,
    /// Returns what a variable says. A variable without a sentence is shown as text under its name.
    pub variable: fn(&str, &Datum, &Subject<'_>) -> Option<String>,
    /// What a node does when a timer with the purpose `Election` fires, as in "starts an election".
    pub election: &'static str,
    /// Returns how a replicated log finds its leader.
    pub election_rule: fn(&Scenario) -> Option<Election>,
    /// Whether each position of the log is decided by itself, whatever the entries before it are.
    pub decides_by_position: bool,
    /// The variables whose past the picture needs; see [`Past`].
    pub recorded: &'static [&'static str],
    /// Returns the picture, with space for a given number of commands beside a node.
    pub picture: fn(&Perspective<'_>, &Cluster, &Past, u64) -> Picture,
    /// What the variables mean that have no sentence, by their names.
    pub meanings: &'static [(&'static str, &'static str)],
    /// The variables whose names in reports have several words, each with the one word that the page shows.
    pub identifiers: &'static [(&'static str, &'static str)],
    /// Returns what the nodes are working on, beside their logs. A viewer sees only its own.
    pub work: fn(&World, Option<NodeId>) -> Option<OpenWork>,
    /// The kinds of message that every node sends to all others in a round. The stage draws those of one receiver at a time,
    /// so `work` must give each node a tally of them.
    pub all_to_all: &'static [&'static str],
    /// The replies that grant or refuse a vote. Their names do not say which, so labels add the answer.
    pub votes: &'static [&'static str],
    /// How the beats tell of it.
    pub narration: Narration,
    /// Returns the claims about a total order that has no leader.
    pub claims: fn(&World) -> Vec<OrderClaim>,
    /// Why its logs can differ although no node has crashed.
    pub fork: Option<OrderClaim>,
    /// Which node leads next, in a sentence for the comparison of protocols.
    pub succession: &'static str,
    /// The id of the topic that all its runs are about.
    pub topic: Option<&'static str>,
    /// The main button, if no single fault in the present run shows what the protocol is for.
    pub demonstration: Option<Demonstration>,
}

/// A button that opens a shipped scenario of the same protocol.
#[derive(Clone, Copy)]
#[doc(hidden)]
pub struct Demonstration {
    pub label: &'static str,
    pub scenario: &'static str,
}
