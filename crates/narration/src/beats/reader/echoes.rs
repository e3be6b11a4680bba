//! Counts *echoes* for the narration: the all-to-all votes on a leader's proposal, such as PBFT's Prepare and Commit.
//!
//! The count yields a remark such as "That makes three; a quorum is three." It covers the votes sent by all nodes, not
//! those that one node has received.

use super::Reader;
use crate::beats::beat::BeatMessage;
use crate::beats::claim::Tally;
use crate::beats::item::{Note, Thread};
use crate::beats::phrases;
use consensus_protocols::protocol::{Command, NodeSet, Wait};
use consensus_views::state::run;
use indexmap::IndexMap;

/// What the nodes vote on: an epoch (view), a log index and a command.
type Proposal = (u64, u64, Command);

/// The votes on one proposal.
#[derive(Clone)]
pub(crate) struct Poll {
    /// The chain of narrated events that began with the leader's proposal.
    pub thread: Thread,
    /// The senders of each kind of message.
    senders: IndexMap<u8, NodeSet>,
}

/// The votes on all proposals so far.
#[derive(Clone, Default)]
pub(crate) struct Polls {
    by_proposal: IndexMap<Proposal, Poll>,
    /// The size of a quorum, once it is known.
    quorum: Option<usize>,
}

fn proposal(message: &BeatMessage) -> Option<Proposal> {
    message.contents.commands.last().map(|&(position, command)| (message.contents.epoch, position, command))
}

impl Reader {
    /// Returns the votes on the proposal in `message`, or `None` if it was proposed before the reader started.
    pub(super) fn poll(&self, message: &BeatMessage) -> Option<&Poll> {
        self.polls.by_proposal.get(&proposal(message)?)
    }

    /// Begins to count the votes on the command of a leader's message.
    pub(super) fn open_poll(&mut self, message: &BeatMessage, thread: Thread) {
        if self.votes_all_to_all()
            && let Some(proposal) = proposal(message)
        {
            self.polls.by_proposal.entry(proposal).or_insert(Poll { thread, senders: IndexMap::new() });
        }
    }

    /// Records the vote in `message`.
    pub(super) fn count_echo(&mut self, message: &BeatMessage) {
        if let Some(poll) = proposal(message).and_then(|proposal| self.polls.by_proposal.get_mut(&proposal)) {
            poll.senders.entry(message.kind).or_default().insert(message.from);
        }
        // A deliberately broken protocol variant may use a different quorum size, so read it from a waiting node.
        let world = self.world();
        let mut waits = run::nodes(world).flat_map(|node| world.cluster().waits(node));
        let need = |wait| if let Wait::Quorum { need, .. } = wait { Some(need) } else { None };
        self.polls.quorum = self.polls.quorum.or_else(|| waits.find_map(need));
    }

    /// Returns a note that counts the votes with the same kind and proposal as `message`.
    pub(super) fn echoes(&self, message: &BeatMessage) -> Option<Note> {
        let poll = self.poll(message)?;
        let phrase = phrases::of(self.protocol(), message.kind, message.contents.purpose);
        // A non-empty `reply` template means that the leader's proposal counts as its vote.
        let leader = (!phrase.reply.is_empty()).then_some(poll.thread.node);
        let have = poll.senders.get(&message.kind)?.iter().chain(leader).collect();
        Some(Note::Echoes { tally: Tally { have, need: self.polls.quorum? }, leader })
    }
}
