//! The inputs and outputs of the functions that describe a protocol in English.
//!
//! Each protocol turns an in-flight message ([`Sent`]) into a sentence ([`Speech`]), and describes the variables of a
//! node ([`Subject`]).

use crate::colour;
use crate::english::{count, upper};
use crate::state::deliveries::command_at;
use consensus_protocols::erased::cluster::Nodes;
use consensus_protocols::protocol::twins::Twins;
use consensus_protocols::protocol::{Command, Contents, Inspect, NodeId, NodeRole, Value};
use consensus_simulation::simulation::{InFlight, MilestoneKind, World};

/// A log index, and the command at that index if it is known.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct IndexedCommand {
    /// The index, counted from 1. Index 0 is before the first entry.
    pub position: u64,
    pub command: Option<Command>,
}

impl IndexedCommand {
    /// Looks up the index `position` in the log of `node`.
    pub fn of(world: &World, node: NodeId, position: u64) -> IndexedCommand {
        IndexedCommand { position, command: command_at(world, node, position) }
    }

    /// Formats the index in the terminology of the protocol's paper, as in "index 3 (A2)".
    pub fn words(self, world: &World) -> String {
        let name = self.command.map_or_else(String::new, |command| format!(" ({})", name(world, command)));
        format!("{} {}{name}", world.scenario().protocol.position_word, self.position)
    }
}

/// The log indexes that a message refers to, with the commands that its sender had there when it sent the message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct EntryReferences {
    /// The index before the first command that the message carries.
    pub previous: IndexedCommand,
    /// The last index that the sender reports as stored.
    pub stored: IndexedCommand,
    /// The last index that the sender reports as committed.
    pub committed: IndexedCommand,
}

/// A message in flight.
pub struct Sent<'a> {
    pub world: &'a World,
    pub(crate) flight: &'a InFlight,
    pub contents: Contents,
    pub references: EntryReferences,
    slot: u32,
}

impl<'a> Sent<'a> {
    /// Returns the message in `slot`; see [`World::in_flight`].
    pub fn of(world: &'a World, slot: u32, flight: &'a InFlight) -> Sent<'a> {
        let contents = world.message_contents(slot);
        // The sender's current log is reliable only if it cannot have been rewritten since the message was sent, by a
        // restart or in a later epoch. A Byzantine sender has two logs, so neither is used.
        let mut since_sent =
            world.trace().milestones.iter().rev().take_while(|milestone| milestone.event >= flight.sent);
        let same_log = !world.byzantine_nodes().contains(flight.from)
            && world.cluster().summary(flight.from).is_some_and(|sender| sender.epoch == contents.epoch)
            && !since_sent.any(|milestone| milestone.kind == MilestoneKind::Fault && milestone.node == flight.from);
        let look_up = |position| {
            if same_log {
                IndexedCommand::of(world, flight.from, position)
            } else {
                IndexedCommand { position, command: None }
            }
        };
        let first_index = contents.commands.iter().map(|(position, _)| *position).min().unwrap_or(0);
        let references = EntryReferences {
            previous: look_up(first_index.saturating_sub(1)),
            stored: look_up(contents.stored),
            committed: look_up(contents.confirmed),
        };
        Sent { world, flight, contents, references, slot }
    }

    /// Returns the message itself, or `None` if the run's protocol is not `P`.
    pub fn message<P: Inspect>(&self) -> Option<&'a P::Message> {
        let nodes = self.world.cluster().any();
        if let Some(honest) = nodes.downcast_ref::<Nodes<P>>() {
            return Some(honest.message(self.slot));
        }
        // A run with Byzantine nodes wraps the protocol in `Twins`.
        let wrapped = nodes.downcast_ref::<Nodes<Twins<P>>>()?;
        Some(&wrapped.message(self.slot).message)
    }

    /// Returns the receiver's name, or "itself" if the sender is the receiver.
    pub fn to(&self) -> String {
        if self.flight.to == self.flight.from { "itself".to_owned() } else { self.flight.to.to_string() }
    }

    /// Returns the commands that it carries, as in "A6", "A6 and B7" or "three commands (A6 to C9)".
    pub fn commands(&self) -> String {
        let name = |(_, command): &(u64, Command)| name(self.world, *command);
        match &self.contents.commands[..] {
            [] => "no command".to_owned(),
            [one] => name(one),
            [one, two] => format!("{} and {}", name(one), name(two)),
            all @ [first, .., last] => {
                format!("{} ({} to {})", count(all.len(), "command", "commands"), name(first), name(last))
            }
        }
    }

    /// Formats the last index that the sender reports as stored.
    pub fn stored(&self) -> String {
        self.references.stored.words(self.world)
    }

    /// Formats the last index that the sender reports as committed.
    pub fn committed(&self) -> String {
        self.references.committed.words(self.world)
    }
}

/// A one-sentence description of a message, with the sender as its subject.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Speech {
    /// The role in which the sender sent it, and the paper's word for that role. The kind of message must imply the
    /// role, because the sender may have another one by now.
    pub role: Option<(NodeRole, &'static str)>,
    /// The sentence without its subject and full stop, as in "votes for n1 in term 2".
    pub(crate) predicate: String,
}

impl Speech {
    /// Creates a description that does not mention the sender's role.
    pub fn new(predicate: String) -> Speech {
        Speech { role: None, predicate }
    }

    /// Creates the description of a message that only a node in `role` can send.
    pub fn by(role: (NodeRole, &'static str), predicate: String) -> Speech {
        Speech { role: Some(role), predicate }
    }

    /// Returns the whole sentence.
    pub fn sentence(&self, sender: NodeId) -> String {
        let role = self.role.map_or_else(String::new, |(_, word)| format!("{} ", upper(word)));
        format!("{role}{sender} {}.", self.predicate)
    }
}

/// How the value of a message's field is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FieldKind {
    /// As the protocol prints it.
    Plain,
    /// As "yes" or "no": whether the message is [positive](consensus_protocols::protocol::Message::positive).
    Answer,
    /// As the commands that the message carries.
    Commands,
    /// As [`EntryReferences::stored`].
    Stored,
    /// As [`EntryReferences::committed`].
    Committed,
}

/// The node whose variables are described. It is up.
pub struct Subject<'a> {
    pub world: &'a World,
    pub id: NodeId,
}

impl Subject<'_> {
    /// Formats an index of the node's log, as in "index 3 (A2)".
    pub(crate) fn describe_index(&self, position: u64) -> String {
        IndexedCommand::of(self.world, self.id, position).words(self.world)
    }

    /// Returns the text of a value.
    pub fn value(&self, value: Value) -> String {
        self.world.values().show(value)
    }
}

/// Returns the name of a command for use in a sentence.
pub fn name(world: &World, command: Command) -> String {
    if command.is_noop() { "a no-op".to_owned() } else { colour::name(command, world.values()) }
}

/// Returns the state of `node`, or `None` if it is down or does not run `P`. A Byzantine node runs as two twins, and
/// this returns the first.
pub(crate) fn state_of<P: Inspect>(world: &World, node: NodeId) -> Option<&P> {
    twin_state(world, node, 0)
}

/// Returns the state of twin 0 or 1 of a Byzantine node. For an honest node, `twin` is ignored.
pub(crate) fn twin_state<P: Inspect>(world: &World, node: NodeId, twin: u8) -> Option<&P> {
    let nodes = world.cluster().any();
    match nodes.downcast_ref::<Nodes<P>>() {
        Some(honest) => honest.members[node.index()].state.as_ref(),
        None => Some(nodes.downcast_ref::<Nodes<Twins<P>>>()?.members[node.index()].state.as_ref()?.twin(twin)),
    }
}
