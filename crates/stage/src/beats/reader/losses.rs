//! Finds the messages of a round that never arrive: the network loses or stops them, or their sender crashes before they leave.

use super::Reader;
use super::rounds::Round;
use crate::beats::beat::BeatMessage;
use crate::beats::claim::BeatClaim;
use crate::beats::item::{Item, Note};
use crate::protocols::narration::Part;
use crate::state::run;
use consensus_engine::internal::trace::TraceEvent;
use consensus_engine::protocol::{Effect, NodeId, NodeSet, Problem};
use consensus_engine::simulation::{EventKind, MessageRecord, MessageStatus};

/// The number of recent rounds that are searched for messages that a cut stops.
const RECENT: usize = 8;

impl Reader {
    /// Finds a message of an open round that is lost on its way to a running node.
    pub(super) fn read_loss(&mut self, seen: &TraceEvent) {
        let is_loss = matches!(seen.event.kind, EventKind::Lose | EventKind::Drop);
        let Some(message) = is_loss.then(|| BeatMessage::about(seen)).flatten() else { return };
        let Some(&round_index) = self.index.by_message.get(&message.id) else { return };
        let round = &self.rounds[round_index];
        let is_consent = round.consents.contains(&message.id) && !round.received.contains(message.from);
        let is_request = message.kind == round.kind && round.answered.iter().all(|(node, _)| *node != message.to);
        let up = self.world().up();
        let is_needed = (is_consent || is_request) && self.is_open(round) && up.contains(message.to);
        let usual = (round.part != Part::Round && self.is_log()).then(|| self.world().quorum());
        let round = &mut self.rounds[round_index];
        if is_consent {
            round.unheard.insert(message.from);
        }
        // A message that a script or a person drops is a fault, which has a beat anyway.
        if !is_needed || seen.event.kind != EventKind::Lose {
            return;
        }
        let (to, position) = (message.to, message.position());
        round.lost.push(message);
        // A request that can still reach a quorum has lost nothing that matters.
        let missed: NodeSet = round.lost.iter().map(|lost| lost.to).filter(|node| *node != round.from).collect();
        let reachable = up.union(round.received).difference(missed);
        if is_consent || round.tally.map(|tally| tally.need).or(usual).is_none_or(|need| reachable.len() < need) {
            let item = Item::new(seen.number, to, BeatClaim::Lost).within(Some(round.thread), Some(round.losses));
            let messages = round.lost[round.told_losses..].to_vec();
            round.told_losses = round.lost.len();
            self.items.push(Item { position, messages, ..item });
        }
    }

    /// Returns whether a round still needs its messages.
    fn is_open(&self, round: &Round) -> bool {
        let needs_no_votes = round.commands.last().is_some_and(|last| last.0 > 0 && self.needs_no_votes(last));
        let has_quorum = round.tally.is_some_and(|tally| round.received.len() >= tally.need);
        !(round.settled || needs_no_votes || has_quorum || run::has_decided(self.world()))
    }

    /// Returns the answers in flight that a new cut stops, if their asker has no quorum without them.
    pub(super) fn stopped(&self) -> Option<Note> {
        let world = self.world();
        let stopped = |round: &Round| {
            let is_stopped = |record: &MessageRecord| {
                record.status == MessageStatus::InFlight && world.network().blocked(record.from, record.to)
            };
            let records = round.consents.iter().map(|id| world.trace().messages[*id as usize]);
            let from: NodeSet = records.filter(is_stopped).map(|record| record.from).collect();
            let (from, tally) = (from.difference(round.received), round.tally?);
            let matters = !from.is_empty() && tally.have.difference(from).len() < tally.need && self.is_open(round);
            matters.then_some(Note::Stopped { from, asker: round.from })
        };
        self.rounds.iter().rev().take(RECENT).find_map(stopped)
    }

    /// Returns the running receivers that a sender cannot reach. Cuts that leave it a quorum do not matter, except to a broadcast.
    pub(super) fn cut_off(&self, node: NodeId, to: NodeSet) -> Option<Note> {
        let world = self.world();
        let is_blocked = |other: &NodeId| world.network().blocked(node, *other);
        let reached = world.up().iter().filter(|other| !is_blocked(other)).count();
        let matters = reached < world.quorum() || self.protocol().problem == Problem::Broadcast;
        let from: NodeSet = to.intersection(world.up()).iter().filter(is_blocked).collect();
        (matters && !from.is_empty()).then_some(Note::CutOff { node, from })
    }

    /// Notes whether the node of an event has sent only a part of a broadcast, because the rest waits for its disk.
    pub(super) fn read_unsent(&mut self, seen: &TraceEvent) {
        let node = seen.event.node;
        let waits = |kind: u8| {
            self.world().outbox(node).any(|effect| matches!(effect, Effect::Send { kind: own, .. } if *own == kind))
        };
        let Some(last) = seen.sent.last().filter(|last| last.record.from == node) else { return };
        let spreads = |round: &&usize| {
            let part = self.rounds[**round].part;
            part == Part::Round || part == Part::Command && self.protocol().problem == Problem::Broadcast
        };
        let round = self.index.by_message.get(&last.id).filter(spreads).filter(|_| waits(last.record.kind)).copied();
        match round {
            Some(round) => self.index.unfinished.insert(node, round),
            None => self.index.unfinished.swap_remove(&node),
        };
    }

    /// Returns how far the last broadcast of a node has come, if the node crashes in the middle of it.
    pub(super) fn cut_short(&mut self, node: NodeId) -> Option<Note> {
        let round = &self.rounds[self.index.unfinished.swap_remove(&node)?];
        let reached: NodeSet = round.links.iter().filter(|(from, _)| *from == node).map(|(_, to)| *to).collect();
        let is_part = (1..usize::from(self.world().scenario().nodes) - 1).contains(&reached.len());
        is_part.then_some(Note::CutShort { node, kind: round.kind, reached })
    }
}
