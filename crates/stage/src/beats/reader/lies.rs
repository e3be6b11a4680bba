//! Finds the moment at which liars first use their faces, and what the two faces send for one position.

use super::Reader;
use crate::beats::beat::BeatMessage;
use crate::beats::claim::BeatClaim;
use crate::beats::faces::Face;
use crate::beats::item::{Item, Note, Thread};
use crate::state::run;
use consensus_engine::protocol::{Command, LogEntry, NodeId};
use indexmap::IndexMap;

/// What the liars have done.
#[derive(Default)]
pub struct Lies {
    /// Whether the beginning of the lie has been found, or came before the reading.
    pub has_begun: bool,
    /// The commands that they have sent, by liar, face, epoch and position, each with its thread.
    pub sent: IndexMap<(NodeId, Face, u64, u64), (Command, Thread)>,
}

impl Reader {
    /// Inserts the item that introduces the liars, if the last event has the first message of a face. The items of that
    /// event begin at the index `first`.
    pub(super) fn read_lie(&mut self, event: u32, first: usize) {
        let mut messages = self.items[first..].iter().flat_map(|item| &item.messages);
        let Some(&BeatMessage { from: liar, .. }) = messages.find(|message| message.face.is_some()) else { return };
        if !std::mem::replace(&mut self.lies.has_begun, true) {
            let liars = self.world().liars();
            let claim = BeatClaim::Lies { nodes: liars.nodes, audiences: liars.audiences };
            self.items.insert(first, Item::new(event, liar, claim));
        }
    }

    /// Keeps the last command that a face sends, and returns what the other face has sent for its position.
    pub(super) fn compare_faces(&mut self, message: &BeatMessage, thread: Thread) -> Option<Note> {
        let (face, &(position, own)) = message.face.zip(message.contents.commands.last())?;
        let key = |face| (message.from, face, message.contents.epoch, position);
        self.lies.sent.entry(key(face)).or_insert((own, thread));
        let &(command, thread) = self.lies.sent.get(&key(face.other()))?;
        Some(Note::OtherFace { face: face.other(), position, command, differs: command != own, thread })
    }

    /// Returns an entry in the log of the sender of a message, or of the face that has sent it.
    pub(super) fn entry_of_sender(&self, message: &BeatMessage, position: u64) -> Option<LogEntry> {
        match message.face {
            Some(Face::Second) => self.world().cluster().second_log_entry(message.from, position),
            _ => self.world().cluster().log_entry(message.from, position),
        }
    }

    /// Returns whether further votes for a command at a position change nothing, because some entry is committed there. That
    /// need not be an entry with this command. Among liars it must be, since nodes can commit different ones.
    pub(super) fn needs_no_votes(&self, &(position, command): &(u64, Command)) -> bool {
        let world = self.world();
        let has_applied = |node: NodeId| {
            world.application(node).position >= position
                && world.cluster().log_entry(node, position).is_some_and(|entry| entry.command == command)
        };
        position <= world.frontier() && (world.lying().is_empty() || run::nodes(world).any(has_applied))
    }
}
