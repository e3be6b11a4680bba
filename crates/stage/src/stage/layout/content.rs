//! What the stage shows, before it is laid out.

use super::entry::Entry;
use crate::command::CommandView;
use crate::protocols::faces::Faces;
use crate::protocols::logs::{Cell, Logs};
use crate::protocols::picture::Picture;
use crate::protocols::work::OpenWork;
use crate::stage::evidence::{Evidence, Fact};
use crate::stage::inboxes::Inboxes;
use crate::state::cluster::Cluster;
use crate::state::violation::{BrokenGuarantee, Disagreement};
use crate::text;
use consensus_engine::protocol::{NodeId, Problem};

/// The most nodes for which rows are high enough for words.
#[doc(hidden)]
pub const NAMED: usize = 9;

/// The greatest width of a name, as a multiple of its font's size. Longer ones are cut off.
const LONGEST_NAME: f64 = 12.0;

/// What the stage shows.
#[derive(Clone, Copy)]
#[non_exhaustive]
pub struct Content<'a> {
    pub cluster: &'a Cluster,
    pub logs: &'a Logs,
    pub picture: &'a Picture,
    pub problem: Problem,
    pub inboxes: &'a Inboxes,
    /// The facts that stand beside the nodes.
    pub evidence: Option<&'a Evidence>,
    /// The broken guarantee that is shown with the lists.
    pub broken: Option<&'a BrokenGuarantee>,
    /// What the nodes have not delivered yet, if the protocol shows that.
    pub work: Option<&'a OpenWork>,
    /// The second faces of the liars, and who hears them.
    pub faces: Option<&'a Faces>,
    /// The nodes' states, and the client that is drawn.
    pub commands: Option<&'a CommandView>,
    /// The node whose inbox is open.
    pub opened: Option<NodeId>,
    /// The nodes that the learner bets on, in this order.
    pub bets: &'a [NodeId],
    /// Whether the algorithm is open, so that entries show their index and term.
    pub numbered: bool,
    /// Whether the space–time diagram takes the place of the messages.
    pub unrolled: bool,
    /// The width of a name that was shown a moment ago; see [`Content::name_width`].
    pub earlier_name: f64,
    /// The entries of the legend that were shown a moment ago, and stay.
    pub earlier_entries: &'a [Entry],
}

impl<'a> Content<'a> {
    pub fn new(
        cluster: &'a Cluster,
        logs: &'a Logs,
        picture: &'a Picture,
        problem: Problem,
        inboxes: &'a Inboxes,
    ) -> Content<'a> {
        Content {
            cluster,
            logs,
            picture,
            problem,
            inboxes,
            evidence: None,
            broken: None,
            work: None,
            faces: None,
            commands: None,
            opened: None,
            bets: &[],
            numbered: false,
            unrolled: false,
            earlier_name: 0.0,
            earlier_entries: &[],
        }
    }

    pub(super) fn cells(&self) -> impl Iterator<Item = &'a Cell> + use<'a> {
        let lists = if *self.picture == Picture::Lists { &self.logs.lists[..] } else { &[] };
        let second = self.split_faces().into_iter().flat_map(|faces| &faces.second).map(|face| &face.list);
        lists.iter().chain(second).flat_map(|list| list.cells.iter().flatten())
    }

    /// Returns the faces, if they have rows of their own. The space–time diagram has one line for each node.
    pub(super) fn split_faces(&self) -> Option<&'a Faces> {
        if self.unrolled { None } else { self.faces }
    }

    /// Returns the faces, if each has a frame around it and its audience. The rows of several liars alternate between the faces.
    pub(super) fn framed_faces(&self) -> Option<&'a Faces> {
        self.split_faces().filter(|faces| faces.second.len() == 1)
    }

    /// Returns the number of rows of a node: one for each of its faces.
    pub(super) fn faces_of(&self, node: NodeId) -> usize {
        1 + usize::from(self.split_faces().is_some_and(|faces| faces.second_of(node).is_some()))
    }

    /// Returns the liar between whose faces the logs have forked: the two nodes that disagree hear different faces.
    pub(super) fn forking_liar(&self) -> Option<NodeId> {
        let (faces, [(one, _), (other, _)]) = (self.faces?, &self.disagreement()?.sides);
        (faces.heard_by(*one) != faces.heard_by(*other)).then_some(faces.second.first()?.node.id)
    }

    pub(super) fn disagreement(&self) -> Option<&'a Disagreement> {
        if *self.picture == Picture::Lists { self.broken?.disagreement.as_ref() } else { None }
    }

    /// Returns the open work, unless the space–time diagram or a disagreement needs its room.
    pub fn open_work(&self) -> Option<&'a OpenWork> {
        if self.unrolled || self.disagreement().is_some() { None } else { self.work }
    }

    /// Returns whether each entry shows the term in which it was written.
    pub fn shows_terms(&self) -> bool {
        self.shows_indexes() || self.has_room_for_terms() && self.evidence.is_some_and(|own| own.shows_entry_epochs)
    }

    /// Returns whether each column shows its index. Each entry then shows its term, in a row that is high enough for both.
    pub(super) fn shows_indexes(&self) -> bool {
        self.has_room_for_terms() && (self.numbered || self.cluster.manual || self.cells().any(|cell| cell.numbered))
    }

    /// Returns whether late messages wait in the inboxes while others move.
    pub(super) fn has_late_messages(&self) -> bool {
        self.inboxes.expected && !self.cluster.manual
    }

    fn has_room_for_terms(&self) -> bool {
        let has_terms = *self.picture == Picture::Lists && !self.cluster.epoch_word.is_empty();
        has_terms && self.cluster.nodes.len() <= NAMED && self.disagreement().is_none() && !self.unrolled
    }

    /// Returns the facts about a node that the stage owes in words. A wall shows a partition, and the ways of a beat take the
    /// place of the timers. The rows of many nodes have no room for facts.
    pub fn facts(&self, node: NodeId) -> Vec<Fact> {
        let Some(evidence) = self.evidence.filter(|_| self.cluster.nodes.len() <= NAMED && !self.unrolled) else {
            return Vec::new();
        };
        let is_owed = |fact: &Fact| match fact {
            Fact::Epoch(_) => evidence.shows_node_epochs || self.cluster.shows_epoch(&self.cluster.nodes[node.index()]),
            Fact::Vote(_) => evidence.shows_node_epochs,
            Fact::Timeout { .. } => !self.inboxes.told || self.inboxes.glyphs.is_empty(),
            Fact::CutOff(_) => false,
            _ => true,
        };
        evidence.facts(node).iter().copied().filter(is_owed).collect()
    }

    /// Returns the names in the columns.
    pub fn names(&self) -> Vec<&'a str> {
        let mut names: Vec<&str> = match self.picture {
            Picture::Orders(orders) => {
                let labels = orders.sequences.iter().flat_map(|sequence| sequence.messages.iter().flatten());
                labels.map(|label| &*label.text).collect()
            }
            _ => self.cells().map(|cell| &*cell.text).filter(|name| !name.is_empty()).collect(),
        };
        names.sort();
        names.dedup();
        names
    }

    /// Returns the width of the widest name, as a multiple of its font's size. A name of several words has two lines, unless
    /// a term takes one of them.
    pub fn name_width(&self) -> f64 {
        let one_line = self.shows_indexes();
        let width = |line: &str| text::width(line, 100.0, true) / 100.0;
        let needed = |name: &str| {
            let broken = name.match_indices(' ').map(|(at, _)| width(&name[..at]).max(width(&name[at + 1..])));
            if one_line { width(name) } else { broken.fold(width(name), f64::min) }
        };
        self.names().into_iter().map(needed).fold(self.earlier_name, f64::max).min(LONGEST_NAME)
    }

    /// Returns the nodes of each group of rows. Liars stand between their two audiences. Two nodes that disagree stand
    /// together, above all others, unless a liar is what parts them.
    pub(super) fn groups(&self) -> Vec<Vec<NodeId>> {
        let mut groups: Vec<Vec<NodeId>> = match self.disagreement() {
            None => self.cluster.sides.iter().map(|side| side.nodes.iter().collect()).collect(),
            Some(_) => vec![self.cluster.rows().collect()],
        };
        let pair = if self.forking_liar().is_none() { self.disagreement() } else { None };
        let is_other = |node: NodeId| pair.is_none_or(|found| found.sides.iter().all(|(own, _)| *own != node));
        let rank = |node: NodeId| self.split_faces().map(|faces| faces.heard_by(node).map_or(1, |face| 2 * face));
        for nodes in &mut groups {
            nodes.sort_by_key(|node| (is_other(*node), rank(*node)));
        }
        groups
    }
}
