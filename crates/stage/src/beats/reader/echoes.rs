//! Counts the votes that all nodes send to all about a leader's command.

use super::Reader;
use crate::beats::beat::BeatMessage;
use crate::beats::claim::Tally;
use crate::beats::item::{Note, Thread};
use crate::beats::phrases;
use crate::state::run;
use consensus_engine::protocol::{Command, NodeSet, Wait};
use indexmap::IndexMap;

/// What is voted on: an epoch, a position and a command.
type Subject = (u64, u64, Command);

/// The votes on one subject.
pub struct Poll {
    /// The thread in which the leader has sent the command.
    pub thread: Thread,
    /// The senders of each kind of message.
    senders: IndexMap<u8, NodeSet>,
}

/// The polls of a run in which nodes echo commands.
#[derive(Default)]
pub struct Polls {
    by_subject: IndexMap<Subject, Poll>,
    /// The size of a quorum, once it is known.
    quorum: Option<usize>,
}

fn subject(message: &BeatMessage) -> Option<Subject> {
    message.contents.commands.last().map(|&(position, command)| (message.contents.epoch, position, command))
}

impl Reader {
    /// Returns the poll to which a message belongs. There is none if the reading has missed its beginning.
    pub(super) fn poll(&self, message: &BeatMessage) -> Option<&Poll> {
        self.polls.by_subject.get(&subject(message)?)
    }

    /// Begins to count the votes on the command of a leader's message.
    pub(super) fn open_poll(&mut self, message: &BeatMessage, thread: Thread) {
        if self.has_echoes()
            && let Some(subject) = subject(message)
        {
            self.polls.by_subject.entry(subject).or_insert(Poll { thread, senders: IndexMap::new() });
        }
    }

    pub(super) fn count_echo(&mut self, message: &BeatMessage) {
        if let Some(poll) = subject(message).and_then(|subject| self.polls.by_subject.get_mut(&subject)) {
            poll.senders.entry(message.kind).or_default().insert(message.from);
        }
        // A broken variant may have another quorum, which only its waiting nodes tell.
        let world = self.world();
        let mut waits = run::nodes(world).flat_map(|node| world.cluster().waits(node));
        let need = |wait| if let Wait::Quorum { need, .. } = wait { Some(need) } else { None };
        self.polls.quorum = self.polls.quorum.or_else(|| waits.find_map(need));
    }

    /// Returns the tally of the votes of a message's kind.
    pub(super) fn echoes(&self, message: &BeatMessage) -> Option<Note> {
        let poll = self.poll(message)?;
        let phrase = phrases::of(self.protocol(), message.kind, message.contents.purpose);
        let leader = (!phrase.reply.is_empty()).then_some(poll.thread.node);
        let have = poll.senders.get(&message.kind)?.iter().chain(leader).collect();
        Some(Note::Echoes { tally: Tally { have, need: self.polls.quorum? }, leader })
    }
}
