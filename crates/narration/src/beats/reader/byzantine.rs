//! Tracks Byzantine nodes for the narration: when they start to equivocate, and which conflicting commands they send.
//!
//! A Byzantine node runs as two copies, its *twins*.

use super::Reader;
use crate::beats::beat::BeatMessage;
use crate::beats::claim::BeatClaim;
use crate::beats::item::{Item, Note, Thread};
use crate::beats::twins::Twin;
use consensus_protocols::protocol::{Command, LogEntry, NodeId};
use consensus_views::state::run;
use indexmap::IndexMap;

/// What the Byzantine nodes have sent so far.
#[derive(Clone, Default)]
pub(crate) struct Equivocations {
    /// Whether the start of the equivocation already has an item, or happened before the reader started.
    pub has_begun: bool,
    /// The commands sent and their threads (causal chains), keyed by node, twin, epoch and log index.
    pub sent: IndexMap<(NodeId, Twin, u64, u64), (Command, Thread)>,
}

impl Reader {
    /// Inserts the item that introduces the Byzantine nodes, if `event` has the first message from a twin. That event's
    /// items start at `first_new_item`.
    pub(super) fn read_first_equivocation(&mut self, event: u32, first_new_item: usize) {
        let mut messages = self.items[first_new_item..].iter().flat_map(|item| &item.messages);
        let Some(&BeatMessage { from: sender, .. }) = messages.find(|message| message.twin.is_some()) else { return };
        if !self.equivocations.has_begun {
            self.equivocations.has_begun = true;
            let byzantine = self.world().byzantine_config();
            let claim = BeatClaim::Equivocates { nodes: byzantine.nodes, audiences: byzantine.audiences };
            self.items.insert(first_new_item, Item::new(event, sender, claim));
        }
    }

    /// Records the last command in a twin's message, and returns what the other twin sent for the same log index.
    pub(super) fn compare_twins(&mut self, message: &BeatMessage, thread: Thread) -> Option<Note> {
        let twin = message.twin?;
        let &(position, sent_command) = message.contents.commands.last()?;
        let key = |twin| (message.from, twin, message.contents.epoch, position);
        self.equivocations.sent.entry(key(twin)).or_insert((sent_command, thread));
        let &(command, thread) = self.equivocations.sent.get(&key(twin.other()))?;
        Some(Note::OtherTwin { twin: twin.other(), position, command, differs: command != sent_command, thread })
    }

    /// Returns the entry at `position` in the log of the node or twin that sent `message`.
    pub(super) fn entry_of_sender(&self, message: &BeatMessage, position: u64) -> Option<LogEntry> {
        match message.twin {
            Some(Twin::Second) => self.world().cluster().second_log_entry(message.from, position),
            _ => self.world().cluster().log_entry(message.from, position),
        }
    }

    /// Returns whether an entry is committed at `position`, so that further votes for `command` change nothing.
    /// Normally any entry will do. With Byzantine nodes it must hold this command, since nodes can commit different
    /// ones.
    pub(super) fn is_already_committed(&self, &(position, command): &(u64, Command)) -> bool {
        let world = self.world();
        let has_applied = |node: NodeId| {
            world.application(node).position >= position
                && world.cluster().log_entry(node, position).is_some_and(|entry| entry.command == command)
        };
        position <= world.max_delivered_index()
            && (world.byzantine_nodes().is_empty() || run::nodes(world).any(has_applied))
    }
}
