//! Assigns each request to a *thread*: a chain of causally related messages that is narrated as a whole, such as an
//! election or the replication of a command.
//!
//! A thread consists of *rounds*, each of which is one request sent to several nodes.
//! An *epoch* is a term, view or ballot.
//!
//! In general, a timeout or a client's command starts a thread, and a request that is triggered by a message continues
//! that message's thread. In Paxos, Prepare starts a thread, and the Accept that the last Promise triggers continues
//! it.

use super::Reader;
use super::rounds::Round;
use crate::beats::beat::BeatMessage;
use crate::beats::item::{Thread, ThreadKind};
use consensus_protocols::protocol::NodeId;
use consensus_simulation::simulation::EventKind;
use consensus_simulation::trace::TraceEvent;
use consensus_views::protocols::narration::MessageRole;

/// How a request relates to the earlier messages. Rounds are identified by their indices.
enum Origin {
    /// The request starts a thread of this kind.
    Starts(ThreadKind),
    /// The request follows from this round, and continues the round's thread.
    Follows(usize),
    /// The request's contents determine its thread. `parent` is the round that triggered it.
    Joins { thread: Thread, parent: Option<usize> },
}

impl Origin {
    fn follow_or_start(parent: Option<usize>, kind: ThreadKind) -> Origin {
        parent.map_or(Origin::Starts(kind), Origin::Follows)
    }
}

impl Reader {
    /// Returns the thread of the request that starts with the message `first`, and the index of the round that
    /// triggered it. Returns `None` for a retransmission of a request from before the reader started.
    pub(super) fn find_thread(
        &self,
        event: u32,
        handler_call: &TraceEvent,
        part: MessageRole,
        first: &BeatMessage,
    ) -> Option<(Thread, Option<usize>)> {
        Some(match self.origin(handler_call, part, first)? {
            Origin::Starts(kind) => (Thread { kind, number: event, node: first.from, twin: first.twin }, None),
            Origin::Follows(round) => (self.rounds[round].thread, Some(round)),
            Origin::Joins { thread, parent } => (thread, parent),
        })
    }

    fn origin(&self, handler_call: &TraceEvent, part: MessageRole, first: &BeatMessage) -> Option<Origin> {
        let node = first.from;
        let cause = self.causing_round(handler_call);
        // A timer that fires without being a timeout only sends messages again.
        let is_retransmission = handler_call.event.kind == EventKind::Fire && !handler_call.times_out();
        match part {
            MessageRole::Round => {
                // All nodes share this thread, so its `node` is only a placeholder.
                let number = first.contents.epoch as u32;
                let thread = Thread { kind: ThreadKind::Round, number, node: NodeId(0), twin: first.twin };
                Some(Origin::Joins { thread, parent: self.last_round(node) })
            }
            MessageRole::Echo => Some(Origin::Joins { thread: self.proposal_thread(first)?, parent: cause }),
            MessageRole::Command => Some(self.command_origin(handler_call, first)),
            // All nodes that call for the same election, as with VR's STARTVIEWCHANGE, share a thread.
            MessageRole::Call => match self.election_to_join(handler_call, first, is_retransmission) {
                None if is_retransmission => None,
                election => Some(Origin::follow_or_start(election, ThreadKind::Attempt)),
            },
            MessageRole::Election | MessageRole::Request if is_retransmission => {
                self.last_round_like(first).map(Origin::Follows)
            }
            MessageRole::Election => {
                // RequestVote after a successful pre-vote continues that attempt. Any other campaign is a new attempt.
                let won_round = cause.filter(|round| self.has_won_round(*round, node));
                Some(Origin::follow_or_start(won_round, ThreadKind::Attempt))
            }
            // A request at startup begins a recovery.
            _ if handler_call.event.kind == EventKind::Start => Some(Origin::Starts(ThreadKind::Other)),
            // In a user-written protocol, only the triggering message is known.
            _ if !self.is_built_in() => Some(Origin::follow_or_start(cause, ThreadKind::Other)),
            _ => {
                // The request is a later phase of an election. Use the most specific link: the request that it repeats,
                // then the message that triggered it, then the sender's latest election.
                let repeated = if self.is_unelected(node) { self.earlier_request(part, first) } else { None };
                match repeated.or(cause).or(self.last_round(node)) {
                    None if is_retransmission => None,
                    parent => Some(Origin::follow_or_start(parent, ThreadKind::Attempt)),
                }
            }
        }
    }

    /// Returns the thread of the proposal that an all-to-all vote, as in PBFT, is about.
    fn proposal_thread(&self, vote: &BeatMessage) -> Option<Thread> {
        if let Some(poll) = self.poll(vote) {
            return Some(poll.thread);
        }
        let command = vote.commands().next()?;
        self.index.by_command.get(&command).copied()
    }

    /// Returns the origin of a message that replicates commands.
    fn command_origin(&self, handler_call: &TraceEvent, message: &BeatMessage) -> Origin {
        // Both copies of a Byzantine node can propose the same command for a log index.
        if let Some(poll) = self.poll(message) {
            return Origin::Joins { thread: poll.thread, parent: None };
        }
        if self.votes_all_to_all() {
            return Origin::Starts(ThreadKind::Command);
        }

        // Under manual scheduling, log repair is narrated too: entries sent without a new client request.
        let cause = self.causing_round(handler_call);
        let is_client_request = handler_call.event.kind == EventKind::Ask;
        if self.replicates_log() && self.is_built_in() && self.is_manually_scheduled() && !is_client_request {
            let number = message.contents.epoch as u32;
            let thread = Thread { kind: ThreadKind::Repair, number, node: message.from, twin: message.twin };
            return Origin::Joins { thread, parent: cause };
        }

        let parent = cause.filter(|round| self.command_continues(*round, message));
        Origin::follow_or_start(parent, ThreadKind::Command)
    }

    /// Returns whether a message with commands continues the thread of the `round` that triggered it.
    fn command_continues(&self, round: usize, message: &BeatMessage) -> bool {
        if self.is_election(round) {
            // In single-value consensus, the proposal is the second phase of its ballot.
            return !self.replicates_log();
        }
        // A command that is sent for the first time starts its own thread.
        message.commands().next_back().is_none_or(|command| self.index.by_command.contains_key(&command))
    }

    /// Returns the round of the existing election that `call` belongs to, if any.
    fn election_to_join(
        &self,
        handler_call: &TraceEvent,
        call: &BeatMessage,
        is_retransmission: bool,
    ) -> Option<usize> {
        let is_same_call = |round: &Round| {
            round.part == MessageRole::Call && round.kind == call.kind && round.epoch == call.contents.epoch
        };
        let index = self.rounds.iter().rposition(is_same_call)?;
        let round = &self.rounds[index];
        let has_epoch = round.epoch > 0;
        if has_epoch {
            return Some(index);
        }
        // Without an epoch, only the trigger distinguishes a late message from a new election.
        let starts_over = handler_call.times_out() && round.senders.contains(call.from);
        let belongs_to_round = !round.settled || self.causing_round(handler_call) == Some(index) || is_retransmission;
        (!starts_over && belongs_to_round).then_some(index)
    }

    /// Returns the last round in which the sender of `message` made the same request in the same epoch. A leader
    /// repeats a request when a follower starts over.
    pub(super) fn earlier_request(&self, part: MessageRole, message: &BeatMessage) -> Option<usize> {
        let is_repeatable = part == MessageRole::Request && message.contents.epoch > 0 && self.is_built_in();
        if is_repeatable { self.last_round_like(message) } else { None }
    }

    /// Returns the last round with the sender, the kind and the epoch of a message.
    fn last_round_like(&self, message: &BeatMessage) -> Option<usize> {
        let step = (message.from, message.kind, message.contents.epoch);
        self.rounds.iter().rposition(|round| (round.from, round.kind, round.epoch) == step)
    }

    /// Returns whether `node` has yet to become the leader of a log.
    pub(super) fn is_unelected(&self, node: NodeId) -> bool {
        self.replicates_log() && self.world().leadership(node).is_none()
    }

    /// Returns whether `node` has begun an open round and has won it, so that its next request continues the election.
    fn has_won_round(&self, round: usize, node: NodeId) -> bool {
        let round = &self.rounds[round];
        round.from == node && !round.settled && round.tally.is_none_or(|tally| tally.have.len() >= tally.need)
    }
}
