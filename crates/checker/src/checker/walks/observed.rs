//! The interface for *local rules*, which check each step of a random walk, and the view of a step that they receive.

use crate::checker::cluster::Envelope;
use crate::checker::cluster::history_events::HistoryEvent;
use crate::checker::cluster::node_step::Member;
use consensus_protocols::erased::AnyProtocol;
use consensus_protocols::erased::handlers::{ErasedProtocol, HandlerOptions, Input};
use consensus_protocols::protocol::{Command, LogEntry, NodeId, NodeSummary};
use consensus_simulation::simulation::{Values, World};
use std::collections::BTreeMap;

/// Disables the search's reductions, so that handlers behave exactly as in the simulator.
pub(super) const NO_REDUCTIONS: HandlerOptions =
    HandlerOptions { omit_learning: false, canonicalize: false, send_shortcuts: true };

/// A check on a single step. It fails at the faulty step, often long before a safety property is violated.
pub trait LocalRule {
    /// Returns the name under which reports show a violation of this rule.
    fn name(&self) -> &'static str;
    /// Checks a step, and returns a description of the violation, if any. Also called when each node first starts.
    fn judge(&mut self, step: &mut Observed<'_>) -> Option<String>;
}

/// The event that triggered a node's step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Event {
    /// The node has started for the first time.
    Start,
    /// A message has arrived.
    Receive(Envelope),
    /// The timer with this index has fired.
    Fire(u8),
    /// A client has sent a command.
    Request(Command),
    /// The node has crashed and restarted.
    Restart {
        /// Whether the crash erased the disk.
        disk_lost: bool,
    },
}

/// A node's state and disk, as IDs interned by `Observed::handlers`. The IDs are valid only within one walk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Node {
    /// The ID of the in-memory state; `None` before the node first starts.
    pub(crate) state: Option<u32>,
    /// The ID of the disk contents.
    pub(crate) disk: u32,
}

impl Node {
    pub(super) fn of(member: &Member) -> Node {
        Node { state: member.state, disk: member.disk }
    }
}

/// A step that was just taken. It includes the handling of any messages that the node sent to itself.
pub struct Observed<'a> {
    /// The node that took the step.
    pub node: NodeId,
    /// The event that triggered the step.
    pub event: Event,
    /// Whether the node crashed and restarted, either by [`Event::Restart`] or before the step's disk writes finished.
    pub(crate) crashed: bool,
    /// The node before the step.
    pub before: Node,
    /// The node after the step.
    pub after: Node,
    /// The messages that the node sent to other nodes.
    pub sent: &'a [Envelope],
    /// The node's deliveries, elections, proposals and acceptances, and any other events that a checked property needs.
    pub(crate) events: &'a [HistoryEvent],
    pub(super) protocol: &'static AnyProtocol,
    pub(super) handlers: &'a mut dyn ErasedProtocol,
    pub(super) members: &'a [Member],
    pub(super) values: &'a Values,
    /// Caches the ID of the state after a restart, keyed by node and disk ID.
    pub(super) restarted: &'a mut BTreeMap<(NodeId, u32), u32>,
}

impl Observed<'_> {
    /// Returns the number of nodes.
    pub fn nodes(&self) -> usize {
        self.members.len()
    }

    /// Returns the state and disk of `node` after the step.
    pub fn of(&self, node: NodeId) -> Node {
        Node::of(&self.members[node.index()])
    }

    /// Returns the state and disk that `node` would have if it restarted now.
    pub fn restarted(&mut self, node: NodeId) -> Node {
        let disk = self.of(node).disk;
        let chooser = &mut World::choices(0);
        let effects = &mut Vec::new();
        let start = || self.handlers.handle(NO_REDUCTIONS, node, 0, disk, Input::Start, chooser, effects);
        let state = *self.restarted.entry((node, disk)).or_insert_with(start);
        Node { state: Some(state), disk }
    }

    /// Returns a node's role, epoch (term) and log indices.
    pub fn summary(&self, node: Node) -> NodeSummary {
        node.state.map_or_else(NodeSummary::default, |state| self.handlers.summary(state))
    }

    /// Returns the log entry at the one-based index `position`.
    pub fn entry(&self, node: Node, position: u64) -> Option<LogEntry> {
        self.handlers.log_entry(node.state?, position)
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

    /// Formats a command for use in a message to the user.
    pub fn show(&self, command: Command) -> String {
        if command.is_noop() { "a no-op".to_owned() } else { self.values.show(command.value) }
    }
}
