//! Names the messages on the stage. A *wave* is a set of messages of one kind about one subject, such as a broadcast or the
//! replies to it. [`WaveLines`] chooses the waves to show, and keeps each long enough to be read.

mod grouping;
mod labels;
mod lines;

pub use labels::{FittedLine, KindLabel, WaveLabels, WaveLine};
pub use lines::WaveLines;

use super::scene::Scene;
use super::signs::Sign;
use super::traffic::{Telling, Traffic};
use crate::state::names::name_value;
use consensus_engine::protocol::{MessageKind, NodeId, NodeSet};
use grouping::{Key, Message};

/// The most nodes that a route lists by name.
const MAX_LISTED_NODES: usize = 2;
/// The most characters of a field whose two different values are both shown, as in "0 or 1".
const MAX_ALTERNATIVE_CHARS: usize = 8;

/// How much a wave matters to the visitor, the most important one first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Priority {
    /// It moves, and brings something new.
    News,
    /// It moves, but is a heartbeat, a repetition, or cannot have an effect.
    Routine,
    /// It waits in an inbox.
    Waiting,
}

/// Messages of one kind about one subject.
#[derive(Clone, Debug, PartialEq)]
pub struct Wave {
    pub kind: MessageKind,
    pub senders: NodeSet,
    pub receivers: NodeSet,
    /// The ids of its messages.
    pub messages: Vec<u32>,
    key: Key,
    priority: Priority,
    sign: Sign,
    /// The distinct lists of key fields among its messages.
    field_lists: Vec<Vec<String>>,
    /// The node whose arrows are drawn, if those to the other receivers are left out.
    drawn_receiver: Option<NodeId>,
    cluster_size: usize,
}

impl Wave {
    /// Returns the most important waves on the stage, in the order of their importance.
    pub fn all(scene: &Scene<'_>, telling: Telling<'_>, traffic: &Traffic) -> Vec<Wave> {
        if scene.perspective.is_some() {
            return Vec::new();
        }
        grouping::waves(scene, traffic, grouping::messages(scene, telling, traffic))
    }

    /// Returns the message under the pointer as a wave of its own, with all its fields under their names in the paper.
    pub fn pointed(scene: &Scene<'_>, telling: Telling<'_>, traffic: &Traffic) -> Option<Wave> {
        let (world, id) = (scene.session.world(), telling.pointed?);
        let message: Message<'_> = grouping::messages(scene, telling, traffic).into_iter().find(|own| own.id == id)?;
        let fields = message.fields(world).into_owned();
        let mut wave = grouping::waves(scene, traffic, vec![message]).pop()?;
        if !fields.is_empty() {
            let show = |value| name_value(value, world);
            wave.field_lists = vec![fields.iter().map(|(name, own)| format!("{name} = {}", own.show(&show))).collect()];
        }
        Some(wave)
    }

    /// Returns the senders and the receivers, as in "n2 → all".
    pub fn route(&self) -> String {
        format!("{} {}", self.node_list(self.senders, self.receivers), self.destination())
    }

    /// Returns the key fields that hold for all of its messages, as in "term 1" and "A4 at index 12".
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
        (values.len() == 1 || values.len() == 2 && values.iter().all(is_short)).then(|| values.join(" or "))
    }

    /// Returns whether its kind must be named even if both lines are taken.
    fn needs_name(&self) -> bool {
        match self.priority {
            Priority::News => true,
            Priority::Routine => !self.key.is_blocked() && !self.key.is_heartbeat(),
            Priority::Waiting => false,
        }
    }

    /// Adds the messages that the wave had a moment ago.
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
