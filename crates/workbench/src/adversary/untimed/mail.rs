//! The messages of an untimed run. One that does not arrive stays in flight, and can arrive at a worse moment.

use super::cast::Cast;
use super::shape::Shape;
use crate::adversary::draw::{Kinds, Odds, any_of};
use crate::adversary::run::{Message, Run};
use consensus_engine::protocol::{NodeId, NodeSet};
use consensus_engine::scenario::Action;
use consensus_engine::simulation::Random;
use std::collections::VecDeque;

/// The messages in flight.
#[derive(Clone, Default)]
pub struct Mail {
    /// The messages whose fate is open.
    fresh: VecDeque<Message>,
    withheld: Vec<Message>,
    /// The ids of the messages that were withheld and have never arrived, unlike a copy.
    stranded: Vec<u32>,
    /// Whether the next new message is a copy that is to be withheld.
    awaits_copy: bool,
}

impl Mail {
    /// Plans the delivery of withheld answers to `actor`: of each kind, one from each sender. An actor that lacks a quorum
    /// must not make one out of these.
    pub fn tempt(&mut self, run: &mut Run, actor: NodeId, shape: &Shape, random: &mut Random) {
        self.collect(run);
        let takes_newest = Odds(10).hit(random);
        for (kind, from) in
            shape.replies.iter().flat_map(|kind| run.nodes().map(move |from| (kind, from))).collect::<Vec<_>>()
        {
            let mut places = (0..self.withheld.len()).filter(|at| {
                let message = self.withheld[*at];
                (message.kind, message.from, message.to) == (kind, from, actor)
            });
            let place = if takes_newest { places.next_back() } else { any_of(random, places) };
            run.agenda.extend(place.map(|place| Action::DeliverMessage { id: self.withheld.remove(place).id }));
        }
    }

    fn collect(&mut self, run: &mut Run) {
        let mut new = run.new_messages().into_iter();
        if std::mem::take(&mut self.awaits_copy) {
            self.withheld.extend(new.next());
        }
        self.fresh.extend(new);
    }

    /// Plans the delivery of the next message within `group`, and returns whether there is one. Others are withheld.
    pub fn deliver_next(
        &mut self,
        run: &mut Run,
        Cast { actor, group }: Cast,
        shape: &Shape,
        random: &mut Random,
    ) -> bool {
        self.collect(run);
        loop {
            let place = if shape.shuffles { random.below(self.fresh.len().max(1) as u64) as usize } else { 0 };
            let Some(message @ Message { id, from, to, kind }) = self.fresh.remove(place) else { return false };
            let is_hidden = shape.spreading.has(kind) && !(shape.actors_learn && to == actor);
            let is_late = is_hidden || shape.troubled.has(kind) && shape.lateness.hit(random);
            if is_late || !group.contains(from) || !group.contains(to) {
                self.withheld.push(message);
                self.stranded.extend((!is_hidden).then_some(id));
                continue;
            }
            self.awaits_copy = shape.duplicates;
            run.agenda.extend(self.awaits_copy.then_some(Action::DuplicateMessage { id }));
            run.agenda.push_back(Action::DeliverMessage { id });
            return true;
        }
    }

    /// Sends the last messages from and to the actor on their way again, so that it goes on where it was interrupted.
    pub fn resume(&mut self, run: &mut Run, Cast { actor, group }: Cast) {
        self.collect(run);
        let is_wanted = |it: &&Message| {
            let is_within = group.contains(it.from) && group.contains(it.to);
            is_within && [it.from, it.to].contains(&actor) && self.stranded.contains(&it.id)
        };
        let resumed: Vec<Message> =
            self.withheld.iter().rev().filter(is_wanted).take(2 * group.len()).copied().collect();
        self.withheld.retain(|message| resumed.iter().all(|it| it.id != message.id));
        self.fresh.extend(resumed.into_iter().rev());
    }

    /// Withholds all messages that are under way.
    pub fn withhold_all(&mut self, run: &mut Run) {
        self.collect(run);
        self.withheld.extend(self.fresh.drain(..));
    }

    /// Plans the delivery of a few withheld messages to `receivers`. They have one of the `wanted` kinds.
    pub fn release(&mut self, run: &mut Run, receivers: NodeSet, wanted: Kinds, random: &mut Random) {
        self.collect(run);
        let waiting = self.withheld.iter().filter(|message| receivers.contains(message.to) && wanted.has(message.kind));
        // Each kind has the same chance, so that heartbeats do not crowd out a vote.
        let kinds: Kinds = waiting.clone().map(|message| message.kind).collect();
        let kind = any_of(random, kinds.iter());
        let mut waiting: Vec<Message> = waiting.filter(|message| Some(message.kind) == kind).copied().collect();
        let takes_newest = Odds(6).hit(random);
        for _ in 0..random.one_of(&[1, 2, 4]).min(waiting.len()) {
            let place = if takes_newest { waiting.len() - 1 } else { random.below(waiting.len() as u64) as usize };
            let id = waiting.remove(place).id;
            self.withheld.retain(|message| message.id != id);
            run.agenda.push_back(Action::DeliverMessage { id });
        }
    }
}
