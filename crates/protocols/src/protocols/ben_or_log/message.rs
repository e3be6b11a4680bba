//! The messages of the randomised log.

use crate::fields;
use crate::protocol::{self, Command, Contents, FieldValue, Fields, LogEntry, MessageKind, NodeId, NodeSet, Purpose};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The number of steps in which the nodes gather batches.
pub(super) const GATHER_STEPS: u32 = 3;

/// The batches of one epoch, each with the node that proposed it. Clones share their memory.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Batches(Arc<Vec<(NodeId, Arc<[Command]>)>>);

impl Batches {
    pub(super) fn nodes(&self) -> NodeSet {
        self.0.iter().map(|(node, _)| *node).collect()
    }

    /// Returns the commands in the batches of `nodes`, without duplicates.
    pub(super) fn commands(&self, nodes: NodeSet) -> Vec<Command> {
        let mut seen = BTreeSet::new();
        let batches = self.0.iter().filter(|(node, _)| nodes.contains(*node));
        let commands = batches.flat_map(|(_, batch)| batch.iter().copied());
        commands.filter(|command| seen.insert(*command)).collect()
    }

    /// Creates a collection that holds only the batch of `node`.
    pub(crate) fn single(node: NodeId, commands: BTreeSet<Command>) -> Batches {
        Batches(Arc::new(vec![(node, commands.into_iter().collect())]))
    }

    /// Adds the batches of `other` that are new. Sorts all batches by node if `sort` is set, and otherwise keeps the
    /// order of arrival.
    pub(crate) fn merge(&mut self, other: &Batches, sort: bool) {
        let known = self.nodes();
        if other.nodes().is_subset(known) {
            return;
        }
        let batches = Arc::make_mut(&mut self.0);
        batches.extend(other.0.iter().filter(|(node, _)| !known.contains(*node)).cloned());
        if sort {
            batches.sort_by_key(|(node, _)| *node);
        }
    }
}

/// The message that a node sends in one step of an epoch. Steps 1 to 3 gather batches. After them, each round of Ben-Or
/// has two steps: the votes, and the proposals.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Step {
    /// The epoch, from 1.
    pub epoch: u64,
    /// The number of the step, from 1.
    pub number: u32,
    /// The consensus instances in which the sender's value is 0 (exclude the batch), and those in which it is 1
    /// (include it). An instance is identified by the node whose batch it decides. In a proposal, an instance can be in
    /// neither set.
    pub values: [NodeSet; 2],
    pub(super) batches: Batches,
}

impl Step {
    /// Returns the round of Ben-Or, from 1, or 0 for a gathering step.
    pub fn round(&self) -> u32 {
        self.number.saturating_sub(GATHER_STEPS).div_ceil(2)
    }

    /// Returns whether this step carries proposals, that is, whether it is the second step of a round.
    pub fn proposes(&self) -> bool {
        self.number == GATHER_STEPS + 2 * self.round() && self.round() > 0
    }

    /// Returns the nodes whose batches this step carries.
    pub fn batches(&self) -> NodeSet {
        self.batches.nodes()
    }
}

/// A message between nodes.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Message {
    /// A step of the sender.
    Step(Step),
    /// All epochs up to `epoch` are decided. `entries` are the log entries that follow the index `after`, each with its
    /// epoch.
    Decided { epoch: u64, after: u64, entries: Vec<(u64, Command)> },
    /// The sender's epoch, its last step, and the length of its log. If `asks` is set, the receiver replies with its
    /// own `Status`.
    Status { epoch: u64, step: u32, length: u64, asks: bool },
}

impl Message {
    pub(super) fn decided(epoch: u64, after: u64, entries: impl Iterator<Item = LogEntry>) -> Message {
        Message::Decided { epoch, after, entries: entries.map(|entry| (entry.epoch, entry.command)).collect() }
    }
}

impl protocol::Message for Message {
    const KINDS: &'static [MessageKind] = &[
        MessageKind::new("Batch", "B"),
        MessageKind::new("Echo", "E"),
        MessageKind::new("Union", "U"),
        MessageKind::new("Votes", "V"),
        MessageKind::new("Proposals", "P"),
        MessageKind::new("Decided", "D"),
        MessageKind::new("Status", "st").heartbeat(),
    ];

    fn kind(&self) -> u8 {
        match self {
            Message::Step(step) if step.round() == 0 => step.number.saturating_sub(1) as u8,
            Message::Step(step) if !step.proposes() => 3,
            Message::Step(_) => 4,
            Message::Decided { .. } => 5,
            Message::Status { .. } => 6,
        }
    }

    fn data(&self) -> Fields {
        match self {
            Message::Step(step) => {
                let batch = |(node, commands): &(NodeId, Arc<[Command]>)| {
                    let commands = FieldValue::list(&**commands);
                    fields!["of": node, "commands": commands]
                };
                let mut fields =
                    fields!["epoch": step.epoch, "batches": FieldValue::set(step.batches.0.iter().map(batch))];
                match step.round() {
                    0 => fields.extend(fields!["commands": FieldValue::set(step.batches.commands(step.batches()))]),
                    round => fields.extend(fields!["round": round, "in": step.values[1], "out": step.values[0]]),
                }
                fields
            }
            Message::Decided { epoch, after, entries } => {
                let entries = entries.iter().map(|(epoch, command)| fields!["command": command, "epoch": epoch]);
                fields!["epoch": epoch, "after": after, "commands": FieldValue::list(entries)]
            }
            Message::Status { epoch, step, length, asks } => {
                fields!["epoch": epoch, "step": step, "length": length, "asks": asks]
            }
        }
    }

    fn contents(&self) -> Contents {
        match self {
            Message::Step(step) if step.round() == 0 => {
                let commands = step.batches.commands(step.batches());
                let purpose = if commands.is_empty() { Purpose::Stored } else { Purpose::Store };
                Contents::new(purpose).epoch(step.epoch).commands(commands.into_iter().map(|command| (0, command)))
            }
            Message::Step(step) => Contents::new(Purpose::Support).epoch(step.epoch),
            Message::Decided { epoch, after, entries } => Contents::new(Purpose::Confirm)
                .epoch(*epoch)
                .commands((after + 1..).zip(entries.iter().map(|(_, command)| *command)))
                .confirmed(after + entries.len() as u64),
            Message::Status { epoch, .. } => Contents::new(Purpose::Alive).epoch(*epoch),
        }
    }
}
