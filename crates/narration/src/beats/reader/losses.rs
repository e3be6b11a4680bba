//! Finds the undelivered messages that are worth narrating: those that the network loses, that a cut link blocks, or
//! whose sender crashes before sending them.
//!
//! A *round* is one request sent to several nodes. A *grant* is a positive reply: a vote, promise or acknowledgement.
//!
//! A loss is narrated only if it helps to explain a lack of progress. If a candidate among five nodes loses one
//! RequestVote, nothing is said. Once it has lost three, it cannot win, and all three are reported together.

use super::Reader;
use super::rounds::Round;
use crate::beats::beat::BeatMessage;
use crate::beats::claim::BeatClaim;
use crate::beats::item::{Item, Note};
use consensus_protocols::protocol::{Effect, NodeId, NodeSet, Problem};
use consensus_simulation::simulation::{EventKind, MessageRecord, MessageStatus};
use consensus_simulation::trace::TraceEvent;
use consensus_views::protocols::narration::MessageRole;
use consensus_views::state::run;

/// The number of recent rounds that are searched for replies that a cut link blocks.
const RECENT_ROUNDS: usize = 8;

impl Reader {
    /// Adds an item if this event loses a message that its round still needs, and the receiver is up.
    pub(super) fn read_loss(&mut self, traced: &TraceEvent) {
        if !matches!(traced.event.kind, EventKind::Lose | EventKind::Drop) {
            return;
        }
        let Some(message) = BeatMessage::about(traced) else { return };
        let Some(&round_index) = self.index.by_message.get(&message.id) else { return };
        let round = &self.rounds[round_index];
        let is_grant = round.grants.contains(&message.id) && !round.received.contains(message.from);
        let is_request = message.kind == round.kind && !round.responders().contains(message.to);
        let is_needed =
            (is_grant || is_request) && self.still_needs_messages(round) && self.world().up().contains(message.to);

        let round = &mut self.rounds[round_index];
        if is_grant {
            round.lost_grants_from.insert(message.from);
        }
        // A message dropped by a script or the user is an injected fault, which is narrated separately.
        if !is_needed || traced.event.kind != EventKind::Lose {
            return;
        }
        let to = message.to;
        let position = message.position();
        round.lost.push(message);

        // A lost request matters only once the round can no longer reach a quorum.
        if is_grant || !self.can_reach_quorum(&self.rounds[round_index]) {
            let round = &mut self.rounds[round_index];
            let item = Item::new(traced.number, to, BeatClaim::Lost).within(Some(round.thread), Some(round.loss_group));
            let messages = round.lost[round.reported_losses..].to_vec();
            round.reported_losses = round.lost.len();
            self.items.push(Item { position, messages, ..item });
        }
    }

    /// Returns whether enough nodes can reply despite the lost requests. Returns `false` if the quorum size is unknown.
    fn can_reach_quorum(&self, round: &Round) -> bool {
        let quorum = match round.tally {
            Some(tally) => tally.need,
            None if self.replicates_log() && round.part != MessageRole::Round => self.world().quorum(),
            None => return false,
        };
        let missed: NodeSet = round.lost.iter().map(|lost| lost.to).filter(|node| *node != round.from).collect();
        let reachable = self.world().up().union(round.received).difference(missed);
        reachable.len() >= quorum
    }

    /// Returns whether a round still needs its messages.
    fn still_needs_messages(&self, round: &Round) -> bool {
        let is_already_committed = self.is_last_committed(&round.commands);
        let has_quorum = round.tally.is_some_and(|tally| round.received.len() >= tally.need);
        !(round.settled || is_already_committed || has_quorum || run::has_decided(self.world()))
    }

    /// Returns a note on the grants in flight that a cut link blocks, if the requester has no quorum without them.
    pub(super) fn blocked_replies(&self) -> Option<Note> {
        self.rounds.iter().rev().take(RECENT_ROUNDS).find_map(|round| self.blocked_grants(round))
    }

    fn blocked_grants(&self, round: &Round) -> Option<Note> {
        let world = self.world();
        let is_blocked = |record: &MessageRecord| {
            record.status == MessageStatus::InFlight && world.network().blocked(record.from, record.to)
        };
        let records = round.grants.iter().map(|id| world.trace().messages[*id as usize]);
        let from: NodeSet = records.filter(is_blocked).map(|record| record.from).collect();
        let from = from.difference(round.received);
        let tally = round.tally?;
        let matters =
            !from.is_empty() && tally.have.difference(from).len() < tally.need && self.still_needs_messages(round);
        matters.then_some(Note::BlockedReplies { from, asker: round.from })
    }

    /// Returns a note on the live receivers in `to` that `node` cannot reach. Except in a broadcast protocol, there is
    /// no note as long as it reaches a quorum.
    pub(super) fn cut_off(&self, node: NodeId, to: NodeSet) -> Option<Note> {
        let world = self.world();
        let is_blocked = |other: &NodeId| world.network().blocked(node, *other);
        let reached = world.up().iter().filter(|other| !is_blocked(other)).count();
        let matters = reached < world.quorum() || self.protocol().problem == Problem::Broadcast;
        let from: NodeSet = to.intersection(world.up()).iter().filter(is_blocked).collect();
        (matters && !from.is_empty()).then_some(Note::CutOff { node, from })
    }

    /// Records whether the event's node has sent only part of a broadcast, because the rest waits for a disk write.
    pub(super) fn read_unsent(&mut self, traced: &TraceEvent) {
        let node = traced.event.node;
        let has_unsent = |kind: u8| {
            self.world()
                .outbox(node)
                .any(|effect| matches!(effect, Effect::Send { kind: queued, .. } if *queued == kind))
        };
        let Some(last) = traced.sent.last().filter(|last| last.record.from == node) else { return };
        let is_broadcast = |part: MessageRole| {
            part == MessageRole::Round
                || (part == MessageRole::Command && self.protocol().problem == Problem::Broadcast)
        };
        if let Some(&round_index) = self.index.by_message.get(&last.id)
            && is_broadcast(self.rounds[round_index].part)
            && has_unsent(last.record.kind)
        {
            self.index.unfinished.insert(node, round_index);
        } else {
            self.index.unfinished.swap_remove(&node);
        }
    }

    /// Returns a note on the nodes that were reached, if `node` has just crashed in the middle of a broadcast.
    pub(super) fn partial_broadcast(&mut self, node: NodeId) -> Option<Note> {
        let round = &self.rounds[self.index.unfinished.swap_remove(&node)?];
        let reached: NodeSet = round.links.iter().filter(|(from, _)| *from == node).map(|(_, to)| *to).collect();
        let peer_count = usize::from(self.world().scenario().nodes) - 1;
        let is_partial = !reached.is_empty() && reached.len() < peer_count;
        is_partial.then_some(Note::PartialBroadcast { node, kind: round.kind, reached })
    }
}
