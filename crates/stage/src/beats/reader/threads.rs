//! Assigns each request to a *thread*: a chain of causally related messages that is narrated as a whole, such as an
//! election or the replication of a command.
//!
//! A thread consists of *rounds*, each of which is one request sent to several nodes. [`Part`] is the role of a kind of
//! message in its protocol, and an *epoch* is a term, view or ballot.

use super::Reader;
use super::rounds::Round;
use crate::beats::beat::BeatMessage;
use crate::beats::item::{Thread, ThreadKind};
use crate::protocols::narration::Part;
use consensus_engine::internal::trace::TraceEvent;
use consensus_engine::protocol::NodeId;
use consensus_engine::simulation::EventKind;

impl Reader {
    /// Returns the thread of the request that starts with the message `first`, and the index of the round that
    /// triggered it. Returns `None` for a retransmission of a request from before the reader started.
    pub(super) fn find_thread(
        &self,
        event: u32,
        handler: &TraceEvent,
        part: Part,
        first: &BeatMessage,
    ) -> Option<(Thread, Option<usize>)> {
        let BeatMessage { from: node, face, .. } = *first;
        let start_thread = |kind| Some((Thread { kind, number: event, node, face }, None));
        let continue_after = |round: usize| Some((self.rounds[round].thread, Some(round)));
        let continue_or_start = |parent: Option<usize>, kind: ThreadKind| match parent {
            Some(round) => continue_after(round),
            None => start_thread(kind),
        };
        let cause = self.causing_round(handler);
        let epoch = first.contents.epoch as u32;
        let is_client_request = handler.event.kind == EventKind::Ask;
        let is_retransmission = handler.event.kind == EventKind::Fire && !handler.times_out();
        match part {
            // All nodes share this thread, so its `node` is only a placeholder.
            Part::Round => {
                Some((Thread { kind: ThreadKind::Round, number: epoch, node: NodeId(0), face }, self.last_round(node)))
            }
            Part::Echo => {
                if let Some(poll) = self.poll(first) {
                    return Some((poll.thread, cause));
                }
                let command = first.commands().next()?;
                Some((*self.index.by_command.get(&command)?, cause))
            }
            Part::Command => {
                // Both copies of a Byzantine node can propose the same command for a log index.
                if let Some(poll) = self.poll(first) {
                    return Some((poll.thread, None));
                }
                if self.has_echoes() {
                    return start_thread(ThreadKind::Command);
                }
                // Under manual scheduling, log repair is narrated too: entries sent without a new client request.
                if self.is_log() && self.has_phrases() && self.is_manual() && !is_client_request {
                    return Some((Thread { kind: ThreadKind::Repair, number: epoch, node, face }, cause));
                }
                continue_or_start(cause.filter(|round| self.command_continues(*round, first)), ThreadKind::Command)
            }
            Part::Call => match self.election_to_join(handler, first, is_retransmission) {
                None if is_retransmission => None,
                election => continue_or_start(election, ThreadKind::Attempt),
            },
            Part::Election | Part::Request if is_retransmission => continue_after(self.last_round_like(first)?),
            Part::Election => {
                continue_or_start(cause.filter(|round| self.has_won_round(*round, node)), ThreadKind::Attempt)
            }
            _ if handler.event.kind == EventKind::Start => start_thread(ThreadKind::Other),
            _ if !self.has_phrases() => continue_or_start(cause, ThreadKind::Other),
            _ => {
                let earlier = if self.is_unelected(node) { self.earlier_request(part, first) } else { None };
                match earlier.or(cause).or(self.last_round(node)) {
                    None if is_retransmission => None,
                    parent => continue_or_start(parent, ThreadKind::Attempt),
                }
            }
        }
    }

    /// Returns whether a message with commands continues the thread of the `round` that triggered it.
    fn command_continues(&self, round: usize, message: &BeatMessage) -> bool {
        if self.is_election(round) {
            // In single-value consensus, the proposal is the second phase of its ballot.
            return !self.is_log();
        }
        // A command that is sent for the first time starts its own thread.
        message.commands().next_back().is_none_or(|command| self.index.by_command.contains_key(&command))
    }

    /// Returns the round of the existing election that `call` belongs to, if any.
    fn election_to_join(&self, handler: &TraceEvent, call: &BeatMessage, is_retransmission: bool) -> Option<usize> {
        let is_same_call =
            |round: &Round| round.part == Part::Call && round.kind == call.kind && round.epoch == call.contents.epoch;
        let index = self.rounds.iter().rposition(is_same_call)?;
        let round = &self.rounds[index];
        if round.epoch > 0 {
            return Some(index);
        }
        // Without an epoch, only the trigger distinguishes a late message from a new election.
        let starts_over = handler.times_out() && round.senders.contains(call.from);
        let belongs_to_round = !round.settled || self.causing_round(handler) == Some(index) || is_retransmission;
        (!starts_over && belongs_to_round).then_some(index)
    }

    /// Returns the last round in which the sender of `message` made the same request in the same epoch. A leader
    /// repeats a request when a follower starts over.
    pub(super) fn earlier_request(&self, part: Part, message: &BeatMessage) -> Option<usize> {
        let is_step = part == Part::Request && message.contents.epoch > 0 && self.has_phrases();
        if is_step { self.last_round_like(message) } else { None }
    }

    /// Returns the last round with the sender, the kind and the epoch of a message.
    fn last_round_like(&self, message: &BeatMessage) -> Option<usize> {
        let step = (message.from, message.kind, message.contents.epoch);
        self.rounds.iter().rposition(|round| (round.from, round.kind, round.epoch) == step)
    }

    /// Returns whether `node` has yet to become the leader of a log.
    pub(super) fn is_unelected(&self, node: NodeId) -> bool {
        self.is_log() && self.world().leadership(node).is_none()
    }

    /// Returns whether `node` has begun an open round and has won it, so that its next request continues the election.
    fn has_won_round(&self, round: usize, node: NodeId) -> bool {
        let round = &self.rounds[round];
        round.from == node && !round.settled && round.tally.is_none_or(|tally| tally.have.len() >= tally.need)
    }
}
