//! The work in progress that is shown beside each node's log, such as its queue or the votes that it has collected.
//!
//! It is drawn as *chips* (small labels for pending items), text notes, and tallies. A tally is a row of boxes
//! (*seats*), one per sender, which fill as messages arrive.

use super::style::EntryStyle;
use crate::english;
use crate::state::run;
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::simulation::World;

/// A small label for one pending item, such as a queued command.
#[derive(Clone, Debug, PartialEq)]
pub struct Chip {
    /// The name of the item, shown in bold.
    pub name: String,
    /// The text after the name, such as a timestamp or a vote.
    pub detail: String,
    pub colour: Option<u8>,
    pub style: EntryStyle,
    /// Whether `detail` is the result of a coin toss, in which case a coin is drawn before it.
    pub is_tossed: bool,
}

impl Chip {
    pub fn new(name: impl Into<String>, detail: impl Into<String>, colour: Option<u8>, style: EntryStyle) -> Chip {
        Chip { name: name.into(), detail: detail.into(), colour, style, is_tossed: false }
    }

    /// Returns the name and the detail as one string.
    pub fn words(&self) -> String {
        format!("{} {}", self.name, self.detail).trim().to_owned()
    }
}

/// The senders from which a node has received one kind of message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Tally {
    /// The full and the abbreviated name of the message kind.
    pub names: [&'static str; 2],
    pub have: usize,
    pub need: usize,
    /// The senders that are counted in `have`, including the node itself.
    pub heard: NodeSet,
    /// Whether the node waits for `need` senders. Otherwise a timer ends its round.
    pub waits: bool,
}

impl Tally {
    /// Returns the tally of a node that waits for `need` nodes.
    pub(super) fn quorum(names: [&'static str; 2], heard: NodeSet, need: usize) -> Tally {
        Tally { names, have: heard.len(), need, heard, waits: true }
    }

    /// Returns the tally of a FloodSet round, in which `node` has its own set and those of `others`.
    pub(super) fn of_round(world: &World, node: NodeId, others: NodeSet) -> Tally {
        let heard = others.iter().chain([node]).collect();
        Tally { waits: false, ..Tally::quorum(["sets", "sets"], heard, usize::from(world.scenario().nodes)) }
    }
}

/// The work in progress of one node.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Work {
    pub chips: Vec<Chip>,
    /// Alternative wordings of what the node waits for, longest first.
    pub notes: Vec<String>,
    /// A graphical form of the notes, which the page prefers if it fits.
    pub tallies: Vec<Tally>,
    /// What the tallies are about: the name of a command, or a round.
    pub subject: Option<String>,
    /// What the node is doing, in a few plain words. The stage shows them even while it hides the rest.
    pub step: Option<String>,
}

impl Work {
    pub(crate) fn new(chips: Vec<Chip>, notes: Vec<String>) -> Work {
        Work { chips, notes, ..Work::default() }
    }

    pub(super) fn with_tally(self, tally: Tally, subject: String) -> Work {
        Work { tallies: vec![tally], subject: Some(subject), ..self }
    }

    /// Returns a text alternative for screen readers.
    pub fn words(&self) -> String {
        let mut parts: Vec<String> = self.chips.iter().map(Chip::words).collect();
        let summary = self.notes.first().or(self.subject.as_ref());
        parts.extend(summary.cloned());
        for tally in self.tallies.iter().filter(|tally| !tally.heard.is_empty()) {
            parts.push(format!("{} from {}", tally.names[0], english::nodes(tally.heard)));
        }
        parts.join("; ")
    }
}

/// The work in progress of all nodes, with its heading and legends.
#[derive(Clone, Debug, PartialEq)]
pub struct OpenWork {
    /// A short heading, such as "Queue".
    pub title: &'static str,
    /// The legend for static figures, which show chips and notes.
    pub key: &'static str,
    /// The legend for the animated view (the *stage*), which shows tallies instead of notes.
    pub stage_key: &'static str,
    /// What the legend calls an acknowledgement, and what it calls a vote.
    pub votes: [&'static str; 2],
    /// Whether each node needs a line for chips above its note.
    pub has_chips: bool,
    /// The work of each node, indexed by id. It is empty for a node that is down or hidden from the viewer.
    pub nodes: Vec<Work>,
    /// The work of each Byzantine node's second twin. Such a node runs as two twins, called *faces*.
    pub second_twins: Vec<(NodeId, Work)>,
}

impl OpenWork {
    /// Collects the result of `work` for each node, or only for `viewer` if one is given, and reserves a line for
    /// chips.
    pub(super) fn with_chips(
        world: &World,
        viewer: Option<NodeId>,
        title: &'static str,
        [key, stage_key]: [&'static str; 2],
        work: fn(&World, NodeId) -> Option<Work>,
    ) -> OpenWork {
        let visible_work = |node| if viewer.is_none_or(|viewer| viewer == node) { work(world, node) } else { None };
        let node_work = |node| match visible_work(node) {
            // A finished item appears in the log only after its disk write, so explain the gap.
            Some(work) if work.words().is_empty() && world.writing(node) => {
                Work::new(Vec::new(), vec!["writes to its disk".to_owned()])
            }
            work => work.unwrap_or_default(),
        };
        let nodes = run::nodes(world).map(node_work).collect();
        let votes = ["acknowledgement", "vote"];
        OpenWork { title, key, stage_key, votes, has_chips: true, nodes, second_twins: Vec::new() }
    }

    /// Works like [`OpenWork::with_chips`], for a protocol that shows only tallies.
    pub(super) fn with_seats(
        world: &World,
        viewer: Option<NodeId>,
        key: &'static str,
        work: fn(&World, NodeId) -> Option<Work>,
    ) -> OpenWork {
        OpenWork { has_chips: false, ..OpenWork::with_chips(world, viewer, "Open round", [key, key], work) }
    }

    /// Returns the work of twin 0 or 1 of a node. An honest node has only twin 0.
    pub fn of_twin(&self, node: NodeId, twin: usize) -> Option<&Work> {
        match twin {
            0 => self.nodes.get(node.index()),
            _ => self.second_twins.iter().find(|(byzantine, _)| *byzantine == node).map(|(_, work)| work),
        }
    }
}
