//! What a node is working on and has not delivered yet, such as its queue. It stands beside the node's list.

use super::look::Look;
use crate::english;
use crate::state::run;
use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_engine::simulation::World;

/// One item of a node's open work.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Chip {
    /// A name, in bold.
    pub name: String,
    /// What follows the name.
    pub detail: String,
    pub colour: Option<u8>,
    pub look: Look,
    /// Whether a coin has chosen the detail, so that a coin is drawn before it.
    pub is_tossed: bool,
}

impl Chip {
    pub(crate) fn new(name: impl Into<String>, detail: impl Into<String>, colour: Option<u8>, look: Look) -> Chip {
        Chip { name: name.into(), detail: detail.into(), colour, look, is_tossed: false }
    }

    /// Returns all its words.
    pub fn words(&self) -> String {
        format!("{} {}", self.name, self.detail).trim().to_owned()
    }
}

/// The nodes from which a node has one kind of message. The stage draws a seat for each node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Tally {
    /// The kind of message, and a letter for it.
    pub names: [&'static str; 2],
    pub have: usize,
    pub need: usize,
    /// The nodes that are counted in `have`, its own included.
    pub heard: NodeSet,
    /// Whether the node waits for `need` nodes. Otherwise its round ends by the clock.
    pub waits: bool,
}

impl Tally {
    /// Returns the tally of a node that waits for `need` nodes.
    pub(super) fn quorum(names: [&'static str; 2], heard: NodeSet, need: usize) -> Tally {
        Tally { names, have: heard.len(), need, heard, waits: true }
    }

    /// Returns the tally of a round of flooding, in which `node` has the sets of `others` and its own.
    pub(super) fn of_round(world: &World, node: NodeId, others: NodeSet) -> Tally {
        let heard = others.iter().chain([node]).collect();
        Tally { waits: false, ..Tally::quorum(["sets", "sets"], heard, usize::from(world.scenario().nodes)) }
    }
}

/// The open work of one node.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct Work {
    pub chips: Vec<Chip>,
    /// What the node waits for, in several lengths, the longest first.
    pub notes: Vec<String>,
    /// The note as a picture. The stage prefers it where it has space.
    pub tallies: Vec<Tally>,
    /// What the tallies are about: the name of a command, or a round.
    pub subject: Option<String>,
}

impl Work {
    pub(crate) fn new(chips: Vec<Chip>, notes: Vec<String>) -> Work {
        Work { chips, notes, ..Work::default() }
    }

    pub(super) fn with_tally(self, tally: Tally, subject: String) -> Work {
        Work { tallies: vec![tally], subject: Some(subject), ..self }
    }

    /// Returns all of it as a sentence, for those who do not see the picture.
    pub fn words(&self) -> String {
        let chips = self.chips.iter().map(Chip::words);
        let tallies = self.tallies.iter().filter(|tally| !tally.heard.is_empty());
        let seats = tallies.map(|tally| format!("{} from {}", tally.names[0], english::nodes(tally.heard)));
        chips.chain(self.notes.first().or(self.subject.as_ref()).cloned()).chain(seats).collect::<Vec<_>>().join("; ")
    }
}

/// The open work of all nodes.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct OpenWork {
    /// What it is, in a word or two.
    pub title: &'static str,
    /// How to read its chips and notes, in a sentence. A figure shows these.
    pub key: &'static str,
    /// How to read it on the stage, where seats take the place of the notes.
    pub stage_key: &'static str,
    /// What the legend calls an acknowledgement, and what it calls a vote.
    pub votes: [&'static str; 2],
    /// Whether each node needs a line for chips above its note.
    pub has_chips: bool,
    /// By node. A node that is down has none, nor has one that the viewer cannot see into.
    pub nodes: Vec<Work>,
    /// The work of the liars' second faces.
    pub second_faces: Vec<(NodeId, Work)>,
}

impl OpenWork {
    /// Returns the open work of a protocol in which `work` gives each node chips. A `viewer` sees only its own.
    pub(super) fn with_chips(
        world: &World,
        viewer: Option<NodeId>,
        title: &'static str,
        [key, stage_key]: [&'static str; 2],
        work: fn(&World, NodeId) -> Option<Work>,
    ) -> OpenWork {
        let seen = |node| if viewer.is_none_or(|viewer| viewer == node) { work(world, node) } else { None };
        let of_node = |node| match seen(node) {
            // What the node has taken from its work reaches its list only after the write.
            Some(work) if work.words().is_empty() && world.writing(node) => {
                Work::new(Vec::new(), vec!["writes to its disk".to_owned()])
            }
            work => work.unwrap_or_default(),
        };
        let nodes = run::nodes(world).map(of_node).collect();
        let votes = ["acknowledgement", "vote"];
        OpenWork { title, key, stage_key, votes, has_chips: true, nodes, second_faces: Vec::new() }
    }

    /// Returns the open work of a protocol whose own picture lacks only the seats. A `viewer` sees only its own.
    pub(super) fn with_seats(
        world: &World,
        viewer: Option<NodeId>,
        key: &'static str,
        work: fn(&World, NodeId) -> Option<Work>,
    ) -> OpenWork {
        OpenWork { has_chips: false, ..OpenWork::with_chips(world, viewer, "Open round", [key, key], work) }
    }

    /// Returns the work of a node's face, 0 or 1. An honest node has only the first one.
    pub fn of_face(&self, node: NodeId, face: usize) -> Option<&Work> {
        match face {
            0 => self.nodes.get(node.index()),
            _ => self.second_faces.iter().find(|(liar, _)| *liar == node).map(|(_, work)| work),
        }
    }
}
