//! Summarises the visible messages as text, such as "AppendEntries n2 → all · term 1".
//!
//! A *wave* is a set of messages of one kind about one subject, such as a broadcast or the replies to it. [`WaveLines`]
//! chooses the waves to show, and keeps each long enough to be read.

mod grouping;
mod labels;
mod lines;

pub use labels::{FittedLine, KindLabel, WaveLabels, WaveLine};
pub use lines::WaveLines;

use super::scene::Scene;
use super::signs::Sign;
use super::traffic::{FrameState, Traffic};
use consensus_protocols::protocol::{MessageKind, NodeId, NodeSet};
use consensus_views::state::names::name_value;
use grouping::{Key, Message};

/// The maximum number of senders or receivers that are listed by name.
const MAX_LISTED_NODES: usize = 2;
/// If a field has two different values of at most this many characters, both are shown, as in "0 or 1".
const MAX_ALTERNATIVE_CHARS: usize = 8;

/// The importance of a wave. A smaller value is more important.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Priority {
    /// The messages are moving, and carry new information.
    News,
    /// The messages are moving, but are heartbeats or retransmissions, or cannot have an effect.
    Routine,
    /// The messages wait in an inbox.
    Waiting,
}

/// Messages of one kind about one subject.
#[derive(Clone, Debug, PartialEq)]
pub struct Wave {
    pub kind: MessageKind,
    pub(crate) senders: NodeSet,
    pub(crate) receivers: NodeSet,
    /// The ids of its messages.
    pub messages: Vec<u32>,
    key: Key,
    priority: Priority,
    sign: Sign,
    /// The important fields of each message as text, without duplicate lists.
    field_lists: Vec<Vec<String>>,
    /// Set if the picture only draws the messages to this one receiver.
    drawn_receiver: Option<NodeId>,
    cluster_size: usize,
}

impl Wave {
    /// Returns the most important visible waves, in order of importance.
    pub fn all(scene: &Scene<'_>, frame_state: FrameState<'_>, traffic: &Traffic) -> Vec<Wave> {
        if scene.perspective.is_some() {
            return Vec::new();
        }
        grouping::waves(scene, traffic, grouping::messages(scene, frame_state, traffic))
    }

    /// Returns the message under the pointer as a wave of its own, with all its fields under their names in the paper.
    fn pointed(scene: &Scene<'_>, frame_state: FrameState<'_>, traffic: &Traffic) -> Option<Wave> {
        let id = frame_state.pointed?;
        let world = scene.session.world();
        let message: Message<'_> =
            grouping::messages(scene, frame_state, traffic).into_iter().find(|message| message.id == id)?;
        let fields = message.fields(world).into_owned();
        let mut wave = grouping::waves(scene, traffic, vec![message]).pop()?;
        if !fields.is_empty() {
            let show = |value| name_value(value, world);
            wave.field_lists =
                vec![fields.iter().map(|(name, value)| format!("{name} = {}", value.show(&show))).collect()];
        }
        Some(wave)
    }

    /// Returns the senders and the receivers, as in "n2 → all".
    pub fn route(&self) -> String {
        format!("{} {}", self.node_list(self.senders, self.receivers), self.destination())
    }

    /// Returns the important fields that all its messages share, such as "term 1" and "A4 at index 12".
    pub fn fields(&self) -> Vec<String> {
        let shared_length = self.field_lists.iter().map(Vec::len).min().unwrap_or(0);
        (0..shared_length).filter_map(|index| self.field(index)).collect()
    }

    fn destination(&self) -> String {
        format!("→ {}", self.node_list(self.receivers, self.senders))
    }

    /// Names one end of the route. If the `opposite` end is a single node, "all" means all other nodes.
    fn node_list(&self, nodes: NodeSet, opposite: NodeSet) -> String {
        let covered = if opposite.len() == 1 { nodes.union(opposite) } else { nodes };
        if nodes.len() > 1 && covered.len() == self.cluster_size {
            "all".to_owned()
        } else if nodes.len() <= MAX_LISTED_NODES {
            nodes.iter().map(|node| node.to_string()).collect::<Vec<_>>().join(", ")
        } else {
            format!("{} nodes", nodes.len())
        }
    }

    /// Returns a field, or `None` if its values differ too much among the messages.
    fn field(&self, index: usize) -> Option<String> {
        let mut values: Vec<&str> = self.field_lists.iter().map(|fields| fields[index].as_str()).collect();
        values.sort_unstable();
        values.dedup();
        let is_short = |value: &&str| value.chars().count() <= MAX_ALTERNATIVE_CHARS;
        match values.len() {
            1 => Some(values[0].to_owned()),
            2 if values.iter().all(is_short) => Some(values.join(" or ")),
            _ => None,
        }
    }

    /// Returns whether its kind must be named even if both lines are taken.
    fn needs_name(&self) -> bool {
        match self.priority {
            Priority::News => true,
            Priority::Routine => !self.key.is_blocked() && !self.key.is_heartbeat(),
            Priority::Waiting => false,
        }
    }

    /// Merges in the senders, receivers and fields of an earlier snapshot of this wave.
    fn include(&mut self, earlier: &Wave) {
        self.senders = self.senders.union(earlier.senders);
        self.receivers = self.receivers.union(earlier.receivers);
        for fields in &earlier.field_lists {
            if !self.field_lists.contains(fields) {
                self.field_lists.push(fields.clone());
            }
        }
    }
}
