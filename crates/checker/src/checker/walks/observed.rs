//! Local rules, and what they see of a step.

use crate::checker::cluster::Envelope;
use crate::checker::cluster::history_events::HistoryEvent;
use crate::checker::cluster::node_step::Member;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::erased::handlers::{ErasedProtocol, HandlerOptions, Input};
use consensus_protocols::protocol::{Command, LogEntry, NodeId, NodeSummary};
use consensus_simulation::simulation::{Values, World};
use std::collections::BTreeMap;

/// No reduction: handlers do exactly what they do in a run.
pub(super) const AS_IN_A_RUN: HandlerOptions =
    HandlerOptions { omit_learning: false, canonicalize: false, send_shortcuts: true };

/// A rule that fails at the faulty step, often long before a promise is violated.
pub trait LocalRule {
    /// Returns the name, which stands where reports name a violated property.
    fn name(&self) -> &'static str;
    /// Judges a step, the first start of each node included. Returns a sentence if the step breaks the rule.
    fn judge(&mut self, step: &mut Observed<'_>) -> Option<String>;
}

/// What has happened to a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Event {
    /// It has started for the first time.
    Start,
    /// A message has arrived.
    Receive(Envelope),
    /// The timer with this index has fired.
    Fire(u8),
    /// A client has sent a command.
    Request(Command),
    /// It has crashed and restarted.
    Restart {
        /// Whether it has lost its disk.
        disk_lost: bool,
    },
}

/// A node at one moment, in the numbers of [`Observed::handlers`]. The numbers are valid within one walk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Node {
    /// Its state; `None` before its first start.
    pub state: Option<u32>,
    /// Its disk.
    pub disk: u32,
}

impl Node {
    pub(super) fn of(member: &Member) -> Node {
        Node { state: member.state, disk: member.disk }
    }
}

/// A step that was just taken. It includes the messages that the node has sent to itself.
pub struct Observed<'a> {
    /// The node that took the step.
    pub node: NodeId,
    /// What has happened to it.
    pub event: Event,
    /// Whether it has crashed and restarted: as the event, or before all writes of its handlers were done.
    pub crashed: bool,
    /// The node before the step.
    pub before: Node,
    /// The node after the step.
    pub after: Node,
    /// The messages that it has sent to other nodes.
    pub sent: &'a [Envelope],
    /// Its deliveries, elections, proposals and acceptances, and the other events that a judged promise needs.
    pub events: &'a [HistoryEvent],
    pub(super) protocol: &'static AnyProtocol,
    pub(super) handlers: &'a mut dyn ErasedProtocol,
    pub(super) members: &'a [Member],
    pub(super) values: &'a Values,
    /// By node and disk: the state after a restart.
    pub(super) restarted: &'a mut BTreeMap<(NodeId, u32), u32>,
}

impl Observed<'_> {
    /// Returns the number of nodes.
    pub fn nodes(&self) -> usize {
        self.members.len()
    }

    /// Returns any node after the step.
    pub fn of(&self, node: NodeId) -> Node {
        Node::of(&self.members[node.index()])
    }

    /// Returns what `node` would be if it restarted now.
    pub fn restarted(&mut self, node: NodeId) -> Node {
        let disk = self.of(node).disk;
        let (chooser, effects) = (&mut World::choices(0), &mut Vec::new());
        let start = || self.handlers.handle(AS_IN_A_RUN, node, 0, disk, Input::Start, chooser, effects);
        Node { state: Some(*self.restarted.entry((node, disk)).or_insert_with(start)), disk }
    }

    /// Returns the role, the epoch and the extent of the log of a node.
    pub fn summary(&self, node: Node) -> NodeSummary {
        node.state.map_or_else(NodeSummary::default, |state| self.handlers.summary(state))
    }

    /// Returns the entry at `position`, from 1.
    pub fn entry(&self, node: Node, position: u64) -> Option<LogEntry> {
        self.handlers.log_entry(node.state?, position)
    }

    /// Returns the log of a node. An entry is `None` if its position is empty or a snapshot has replaced it.
    pub fn log(&self, node: Node) -> Vec<Option<LogEntry>> {
        (1..=self.summary(node).last).map(|position| self.entry(node, position)).collect()
    }

    /// Returns the variables of a node as text.
    pub fn variables(&self, node: Node) -> Vec<(&'static str, String)> {
        node.state.map_or_else(Vec::new, |state| self.handlers.state_fields(state, &|value| self.values.show(value)))
    }

    /// Returns the contents of a node's disk as text.
    pub fn disk(&self, node: Node) -> Vec<(&'static str, String)> {
        self.handlers.disk_fields(node.disk, &|value| self.values.show(value))
    }

    /// Returns the name of the kind of a message.
    pub fn kind(&self, envelope: Envelope) -> &'static str {
        self.protocol.message_kinds()[usize::from(self.handlers.kind(envelope.message))].name
    }

    /// Returns the fields of a message as text.
    pub fn fields(&self, envelope: Envelope) -> Vec<(&'static str, String)> {
        self.handlers.message_fields(envelope.message, &|value| self.values.show(value))
    }

    /// Names a command in a sentence.
    pub fn show(&self, command: Command) -> String {
        if command.is_noop() { "a no-op".to_owned() } else { self.values.show(command.value) }
    }

    /// Returns the handlers, which know the states, disks and messages by their numbers.
    pub fn handlers(&self) -> &dyn ErasedProtocol {
        self.handlers
    }
}
