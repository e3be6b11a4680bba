//! Finds the answers to a round, and keeps their tally.

use super::Reader;
use crate::beats::beat::{BeatMessage, Fate};
use crate::beats::claim::{Answer, BeatClaim, Support, Tally};
use crate::beats::item::{Item, Note, ThreadKind};
use crate::beats::reasons;
use crate::protocols::narration::{Part, Use};
use consensus_engine::internal::trace::TraceEvent;
use consensus_engine::protocol::{Problem, Purpose};

impl Reader {
    pub(super) fn read_answers(&mut self, event: u32, handler: &TraceEvent, sent: Vec<BeatMessage>) {
        let Some(round_index) = self.cause(handler) else { return };
        let (node, asker) = (handler.event.node, self.rounds[round_index].from);
        self.index.by_message.extend(sent.iter().map(|message| (message.id, round_index)));
        let to_all = sent.iter().any(|message| message.to != asker && message.to != node) && self.has_phrases();
        let mut notes = Vec::from_iter(to_all.then_some(Note::ToAll));
        // Only the answer to the asker is told. Its copies for other learners add nothing.
        let Some(message) = sent.into_iter().find(|message| message.to == asker) else { return };
        let yes = message.contents.purpose != Purpose::Refuse;
        let reason = reasons::first(self.world(), handler, if yes { Use::Addition } else { Use::Refusal });
        if yes && !self.world().lying().contains(asker) {
            let round = &self.rounds[round_index];
            notes.extend(self.acted_in(handler, round.thread, round.epoch));
        }
        let (frontier, is_log) = (self.world().frontier(), self.is_log());
        let epoch = self.world().cluster().summary(asker).map(|summary| summary.epoch);
        let has_moved_on = is_log && epoch.is_none_or(|epoch| (1..epoch).contains(&self.rounds[round_index].epoch));
        let is_broadcast = self.protocol().problem == Problem::Broadcast && self.has_phrases();
        let is_delivered = self.rounds[round_index]
            .commands
            .iter()
            .all(|(_, command)| self.world().application(asker).knows(*command));
        // In a repair, each node gets the entries that it lacks.
        let is_repair = self.rounds[round_index].thread.kind == ThreadKind::Repair;
        let own = handler.message.as_ref().filter(|request| is_repair && request.record.from != node);
        let commands = own.map_or(&self.rounds[round_index].commands, |request| &request.contents.commands).clone();
        let needs_no_votes = commands.last().is_some_and(|last| last.0 > 0 && self.needs_no_votes(last));
        let round = &mut self.rounds[round_index];
        let position = commands.last().map_or(0, |(position, _)| *position);
        let is_done = if is_broadcast { is_delivered } else { frontier > 0 };
        let decided = if is_log { round.part == Part::Command && needs_no_votes } else { is_done };
        // A Raft follower that answers with an older index has not got these entries.
        let partial = yes
            && round.part == Part::Command
            && (commands.is_empty() && is_log || (1..position).contains(&message.contents.stored));
        // In Lamport's protocol, an acknowledgement that fills a gap causes those of other messages.
        let is_asked = !is_broadcast || BeatMessage::about(handler).is_some_and(|message| message.kind == round.kind);
        if partial || !is_asked || handler.event.peer != asker {
            return;
        }
        let counts = commands.last() == round.commands.last();
        if yes && counts {
            round.consents.push(message.id);
            round.unheard.remove(node);
            round.unheard.extend((message.fate == Fate::Lost).then_some(node));
        }
        // A node that has agreed to a request may refuse its repetition. Its consent still counts.
        if round.answered.contains(&(node, yes)) || round.answered.contains(&(node, true)) && !is_log {
            return;
        }
        round.answered.push((node, yes));
        if yes
            && counts
            && let Some(tally) = &mut round.tally
        {
            tally.have.insert(node);
        }
        if node == asker || round.settled || has_moved_on || decided && yes {
            return;
        }
        let lost = round.unheard.difference(round.received);
        let tally = round.tally.filter(|_| !decided && counts);
        let tally = tally.map(|tally| Tally { have: tally.have.difference(lost), ..tally });
        notes
            .extend(tally.map(|Tally { need, .. }| Note::Support(Support { node: asker, from: round.received, need })));
        let claim = BeatClaim::Answered {
            kind: round.kind,
            asker,
            epoch: round.epoch,
            commands: commands.iter().map(|(_, command)| *command).collect(),
            answers: vec![Answer { from: node, yes, reason }],
            tally,
        };
        let item = Item::new(event, node, claim).within(Some(round.thread), Some(round.replies));
        let position = Some(position).filter(|position| *position > 0);
        self.items.push(Item { parent: Some(round.group), position, messages: vec![message], notes, ..item });
    }
}
