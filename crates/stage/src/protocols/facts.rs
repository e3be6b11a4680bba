//! What a protocol's sentences are made from: the facts about a message in flight, and about a node.

use crate::colour;
use crate::english::{count, upper};
use crate::state::deliveries::command_at;
use consensus_engine::erased::cluster::Nodes;
use consensus_engine::protocol::two_faced::TwoFaced;
use consensus_engine::protocol::{Command, Contents, Inspect, NodeId, NodeRole, Value};
use consensus_engine::simulation::{InFlight, MilestoneKind, World};

/// A position in a log, and the command there if it is known.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Place {
    /// 0 is before the first entry.
    pub position: u64,
    pub command: Option<Command>,
}

impl Place {
    /// Returns a position in the log of `node`.
    pub fn of(world: &World, node: NodeId, position: u64) -> Place {
        Place { position, command: command_at(world, node, position) }
    }

    /// Returns the place in the paper's word, as in "index 3 (A2)".
    pub fn words(self, world: &World) -> String {
        let name = self.command.map_or_else(String::new, |command| format!(" ({})", name(world, command)));
        format!("{} {}{name}", world.scenario().protocol.position_word, self.position)
    }
}

/// The positions that a message names, with the commands that its sender had there when it sent the message.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Places {
    /// The position before the first command that the message carries.
    pub previous: Place,
    /// See [`Contents::stored`].
    pub stored: Place,
    /// See [`Contents::confirmed`].
    pub committed: Place,
}

/// A message in flight.
pub struct Sent<'a> {
    pub world: &'a World,
    pub flight: &'a InFlight,
    pub contents: Contents,
    pub places: Places,
    slot: u32,
}

impl<'a> Sent<'a> {
    /// Returns the message in `slot`; see [`World::in_flight`].
    pub fn of(world: &'a World, slot: u32, flight: &'a InFlight) -> Sent<'a> {
        let contents = world.message_contents(slot);
        // After a restart or in a later epoch, the sender may have another command at the same position. A liar has two logs.
        let since = world.trace().milestones.iter().rev().take_while(|mark| mark.event >= flight.sent);
        let same_log = !world.lying().contains(flight.from)
            && world.cluster().summary(flight.from).is_some_and(|sender| sender.epoch == contents.epoch)
            && !since.filter(|mark| mark.kind == MilestoneKind::Fault).any(|mark| mark.node == flight.from);
        let place = |position| {
            if same_log { Place::of(world, flight.from, position) } else { Place { position, command: None } }
        };
        let first = contents.commands.iter().map(|(position, _)| *position).min().unwrap_or(0);
        let places = Places {
            previous: place(first.saturating_sub(1)),
            stored: place(contents.stored),
            committed: place(contents.confirmed),
        };
        Sent { world, flight, contents, places, slot }
    }

    /// Returns the message itself, or `None` if the run's protocol is not `P`.
    pub fn message<P: Inspect>(&self) -> Option<&'a P::Message> {
        let nodes = self.world.cluster().any();
        let honest = nodes.downcast_ref::<Nodes<P>>().map(|nodes| nodes.message(self.slot));
        honest.or_else(|| Some(&nodes.downcast_ref::<Nodes<TwoFaced<P>>>()?.message(self.slot).message))
    }

    /// Returns the receiver as the object of a sentence about the sender.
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

    /// Returns [`Places::stored`] in words.
    pub fn stored(&self) -> String {
        self.places.stored.words(self.world)
    }

    /// Returns [`Places::committed`] in words.
    pub fn committed(&self) -> String {
        self.places.committed.words(self.world)
    }
}

/// What a message says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Speech {
    /// The role in which the sender sent it, and the paper's word for that role. The kind of message must imply the role,
    /// because the sender may have another one by now.
    pub role: Option<(NodeRole, &'static str)>,
    /// The sentence without its subject and full stop, as in "votes for n1 in term 2".
    pub predicate: String,
}

impl Speech {
    /// Creates a speech that does not name the sender's role.
    pub fn new(predicate: String) -> Speech {
        Speech { role: None, predicate }
    }

    /// Creates a speech that only a node in `role` can make.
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
    /// As "yes" or "no": whether the message is [positive](consensus_engine::protocol::Message::positive).
    Answer,
    /// As the commands that the message carries.
    Commands,
    /// As [`Places::stored`].
    Stored,
    /// As [`Places::committed`].
    Committed,
}

/// The node whose variables are described. It is up.
pub struct Subject<'a> {
    pub world: &'a World,
    pub id: NodeId,
}

impl Subject<'_> {
    /// Returns a position of its log in words, as in "index 3 (A2)".
    pub fn place(&self, position: u64) -> String {
        Place::of(self.world, self.id, position).words(self.world)
    }

    /// Returns the text of a value.
    pub fn value(&self, value: Value) -> String {
        self.world.values().show(value)
    }
}

/// Returns a command as it stands in a sentence.
pub fn name(world: &World, command: Command) -> String {
    if command.is_noop() { "a no-op".to_owned() } else { colour::name(command, world.values()) }
}

/// Returns the state of a node that is up, if the run has the protocol `P`. Of a liar, it is the first face.
pub(crate) fn state_of<P: Inspect>(world: &World, node: NodeId) -> Option<&P> {
    face_of(world, node, 0)
}

/// Returns the state of a face of a node, 0 or 1. An honest node has one state.
pub(crate) fn face_of<P: Inspect>(world: &World, node: NodeId, face: u8) -> Option<&P> {
    let nodes = world.cluster().any();
    match nodes.downcast_ref::<Nodes<P>>() {
        Some(honest) => honest.members[node.index()].state.as_ref(),
        None => Some(nodes.downcast_ref::<Nodes<TwoFaced<P>>>()?.members[node.index()].state.as_ref()?.face(face)),
    }
}
