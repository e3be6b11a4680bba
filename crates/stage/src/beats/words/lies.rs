//! The words for liars and their faces.

use super::Words;
use crate::beats::faces::Face;
use crate::beats::item::Note;
use crate::beats::template::{Blanks, nodes};
use consensus_engine::protocol::{NodeId, NodeSet};

/// Returns the name and the sentence of the beat in which the `liars` begin.
pub(super) fn beginning(liars: NodeSet, audiences: [NodeSet; 2]) -> (String, String) {
    let blanks = Blanks::of(liars);
    let hear = |from| Blanks::of(from).fill("{from} hear{s}");
    let heard = match audiences {
        [first, NodeSet(0)] => format!("{} only the first", hear(first)),
        [NodeSet(0), second] => format!("{} only the second", hear(second)),
        [first, second] => format!("{} only the first, and {} only the second", hear(first), nodes(second)),
    };
    let name = blanks.fill("{from} become{s} Byzantine");
    (
        name.clone(),
        format!("{name}. {} runs two copies to equivocate: {heard}.", if liars.len() == 1 { "It" } else { "Each" }),
    )
}

/// Returns the senders that have sent all their `messages` with one face. `messages` are pairs of a sender and its face.
pub(super) fn faces(messages: impl Iterator<Item = (NodeId, Option<Face>)> + Clone) -> Vec<(NodeId, Face)> {
    let is_alone =
        |(node, face): &(NodeId, Face)| messages.clone().all(|(from, own)| from != *node || own == Some(*face));
    messages.clone().filter_map(|(node, face)| Some((node, face?))).filter(is_alone).collect()
}

impl Words<'_> {
    /// Says what the other face of the sender has sent for the same position.
    pub(super) fn other_face(&self) -> String {
        let words = |note: &Note| {
            let Note::OtherFace { face, position, command, differs, .. } = note else { return None };
            let what = if *differs { format!("{} instead", self.commands(&[*command])) } else { "the same".to_owned() };
            let word = self.protocol.position_word;
            Some(format!("For {word} {position}, its {} copy has sent {what}.", face.ordinal()))
        };
        self.notes.iter().find_map(words).unwrap_or_default()
    }
}
