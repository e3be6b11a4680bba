//! Finds the chain of causes to which a request belongs.

use super::Reader;
use super::rounds::Round;
use crate::beats::beat::BeatMessage;
use crate::beats::item::{Thread, ThreadKind};
use crate::protocols::narration::Part;
use consensus_engine::internal::trace::TraceEvent;
use consensus_engine::protocol::NodeId;
use consensus_engine::simulation::EventKind;

impl Reader {
    /// Returns the thread of a request, and the round that has caused it. Returns `None` for a request that repeats one
    /// from before the reading began.
    pub(super) fn thread(
        &self,
        event: u32,
        handler: &TraceEvent,
        part: Part,
        first: &BeatMessage,
    ) -> Option<(Thread, Option<usize>)> {
        let BeatMessage { from: node, face, .. } = *first;
        let new = |kind| Some((Thread { kind, number: event, node, face }, None));
        let after = |round: usize| Some((self.rounds[round].thread, Some(round)));
        let (cause, own) = (self.cause(handler), self.last_round(node));
        let is_asked = handler.event.kind == EventKind::Ask;
        let repeats = handler.event.kind == EventKind::Fire && !handler.times_out();
        match part {
            Part::Round => {
                let thread =
                    Thread { kind: ThreadKind::Round, number: first.contents.epoch as u32, node: NodeId(0), face };
                Some((thread, own))
            }
            // Both faces of a liar can send the same command for a position.
            Part::Echo | Part::Command if self.poll(first).is_some() => {
                self.poll(first).map(|poll| (poll.thread, if part == Part::Echo { cause } else { None }))
            }
            Part::Echo => Some((*self.index.by_command.get(&first.contents.commands.first()?.1)?, cause)),
            Part::Command if self.has_echoes() => new(ThreadKind::Command),
            // Where single messages are told, a leader also sends entries that no client has just asked for.
            Part::Command if self.is_log() && self.has_phrases() && self.is_manual() && !is_asked => {
                Some((Thread { kind: ThreadKind::Repair, number: first.contents.epoch as u32, node, face }, cause))
            }
            Part::Command => {
                let spreads = |round: &usize| !self.is_election(*round) || !self.is_log();
                let is_unsent =
                    first.commands().next_back().is_some_and(|last| !self.index.by_command.contains_key(&last));
                let cause = cause.filter(spreads).filter(|round| !is_unsent || self.is_election(*round));
                cause.map_or_else(|| new(ThreadKind::Command), after)
            }
            Part::Call => {
                let fits = |round: &Round| (round.kind, round.epoch) == (first.kind, first.contents.epoch);
                let joinable = |round: &Round| !(handler.times_out() && round.senders.contains(node));
                let last = self.rounds.iter().rposition(|round| round.part == Part::Call && fits(round));
                let last = last.filter(|last| {
                    let round = &self.rounds[*last];
                    // Without an epoch, only the cause tells a late message from a new election.
                    round.epoch > 0 || joinable(round) && (!round.settled || cause == Some(*last) || repeats)
                });
                last.map_or_else(|| if repeats { None } else { new(ThreadKind::Attempt) }, after)
            }
            Part::Election | Part::Request if repeats => self.last_round_like(first).and_then(after),
            Part::Election => {
                cause.filter(|round| self.asks(*round, node)).map_or_else(|| new(ThreadKind::Attempt), after)
            }
            _ if handler.event.kind == EventKind::Start => new(ThreadKind::Other),
            _ if !self.has_phrases() => cause.map_or_else(|| new(ThreadKind::Other), after),
            _ => {
                let earlier = if self.is_unelected(node) { self.earlier_request(part, first) } else { None };
                earlier.or(cause).or(own).map_or_else(|| if repeats { None } else { new(ThreadKind::Attempt) }, after)
            }
        }
    }

    /// Returns the last round in which the sender of a message has asked for the same step of the same epoch. A follower that
    /// starts over is asked again.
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
    fn asks(&self, round: usize, node: NodeId) -> bool {
        let round = &self.rounds[round];
        round.from == node && !round.settled && round.tally.is_none_or(|tally| tally.have.len() >= tally.need)
    }
}
