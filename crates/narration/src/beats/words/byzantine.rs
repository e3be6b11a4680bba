//! Writes the narration for Byzantine nodes. Such a node equivocates by running as two copies, its *twins*.
//! Each twin is heard by a different set of honest nodes, its *audience*.

use super::Narrator;
use crate::beats::item::Note;
use crate::beats::template::{Placeholders, nodes};
use crate::beats::twins::Twin;
use consensus_protocols::protocol::{NodeId, NodeSet};

/// Returns the title and the text for the moment at which nodes become Byzantine.
pub(super) fn introduction(byzantine: NodeSet, audiences: [NodeSet; 2]) -> (String, String) {
    let placeholders = Placeholders::of(byzantine);
    let hear = |from| Placeholders::of(from).fill("{from} hear{s}");
    let heard = match audiences {
        [first, NodeSet(0)] => format!("{} only the first", hear(first)),
        [NodeSet(0), second] => format!("{} only the second", hear(second)),
        [first, second] => format!("{} only the first, and {} only the second", hear(first), nodes(second)),
    };
    let name = placeholders.fill("{from} become{s} Byzantine");
    (
        name.clone(),
        format!("{name}. {} runs two copies to equivocate: {heard}.", if byzantine.len() == 1 { "It" } else { "Each" }),
    )
}

/// Returns the Byzantine senders whose messages all came from the same twin. `messages` yields the sender and the twin
/// of each message.
pub(super) fn single_twin_senders(
    messages: impl Iterator<Item = (NodeId, Option<Twin>)> + Clone,
) -> Vec<(NodeId, Twin)> {
    let is_only_twin = |(node, twin): &(NodeId, Twin)| {
        messages.clone().all(|(from, sender_twin)| from != *node || sender_twin == Some(*twin))
    };
    messages.clone().filter_map(|(node, twin)| Some((node, twin?))).filter(is_only_twin).collect()
}

impl Narrator<'_> {
    /// Describes what the sender's other twin sent for the same log index. Returns an empty string if it sent nothing.
    pub(super) fn other_twin(&self) -> String {
        let sentence = |note: &Note| {
            let Note::OtherTwin { twin, position, command, differs, .. } = note else { return None };
            let what = if *differs { format!("{} instead", self.commands(&[*command])) } else { "the same".to_owned() };
            let word = self.protocol.position_word;
            Some(format!("For {word} {position}, its {} copy has sent {what}.", twin.ordinal()))
        };
        self.notes.iter().find_map(sentence).unwrap_or_default()
    }
}
