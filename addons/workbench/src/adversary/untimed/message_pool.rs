//! Decides which messages of an untimed random run are delivered, and which are withheld.
//!
//! At any time one node, the *actor*, drives the protocol, and only a *group* of nodes around it can communicate. A
//! withheld message stays in flight, so that it can be delivered later, when it is stale.
//!
//! The run's `Profile` may also *hide* the kinds of messages that announce a decision. They are withheld even within
//! the group, so that nodes keep proposing after a value is chosen. With `actors_learn`, the actor still receives them.

use super::participants::Participants;
use super::profile::Profile;
use crate::adversary::draw::{Chance, KindSet, choose};
use crate::adversary::run::{Message, Run};
use consensus_protocols::protocol::{NodeId, NodeSet};
use consensus_simulation::scenario::Action;
use consensus_simulation::simulation::Random;
use std::collections::VecDeque;

/// The messages in flight.
#[derive(Clone, Default)]
pub(crate) struct MessagePool {
    /// The messages that have been neither delivered nor withheld yet.
    pending: VecDeque<Message>,
    withheld: Vec<Message>,
    /// The ids of the withheld messages that [`MessagePool::resume`] may pick. Excludes duplicates and
    /// hidden decisions.
    resumable: Vec<u32>,
    /// Whether a message has just been duplicated, and its copy must be withheld.
    awaits_copy: bool,
}

impl MessagePool {
    /// Queues the delivery of withheld replies to `actor`, one per kind and sender. This exposes a program that counts
    /// stale or duplicate replies towards a quorum.
    pub(crate) fn deliver_stale_replies(
        &mut self,
        run: &mut Run,
        actor: NodeId,
        profile: &Profile,
        random: &mut Random,
    ) {
        self.track_new_messages(run);
        let takes_newest = Chance::in_16(10).occurs(random);
        for kind in profile.replies.iter() {
            for from in run.nodes() {
                let mut matching = (0..self.withheld.len()).filter(|index| {
                    let message = self.withheld[*index];
                    (message.kind, message.from, message.to) == (kind, from, actor)
                });
                let chosen = if takes_newest { matching.next_back() } else { choose(random, matching) };
                if let Some(index) = chosen {
                    run.queue.push_back(Action::DeliverMessage { id: self.withheld.remove(index).id });
                }
            }
        }
    }

    /// Adds the messages that were sent since the last call.
    fn track_new_messages(&mut self, run: &mut Run) {
        let mut new = run.take_new_messages().into_iter();
        if std::mem::take(&mut self.awaits_copy) {
            self.withheld.extend(new.next());
        }
        self.pending.extend(new);
    }

    /// Queues the delivery of the next message within `group`, and withholds the messages that it skips. Returns
    /// `false` if there is none to deliver.
    pub(crate) fn deliver_next(
        &mut self,
        run: &mut Run,
        Participants { actor, group }: Participants,
        profile: &Profile,
        random: &mut Random,
    ) -> bool {
        self.track_new_messages(run);
        loop {
            let index = if profile.shuffles { random.below(self.pending.len().max(1) as u64) as usize } else { 0 };
            let Some(message @ Message { id, from, to, kind }) = self.pending.remove(index) else { return false };
            let is_hidden = profile.hidden_kinds.contains(kind) && !(profile.actors_learn && to == actor);
            let is_late = is_hidden || (profile.affected_kinds.contains(kind) && profile.delay.occurs(random));
            if is_late || !group.contains(from) || !group.contains(to) {
                self.withheld.push(message);
                if !is_hidden {
                    self.resumable.push(id);
                }
                continue;
            }
            self.awaits_copy = profile.duplicates;
            if profile.duplicates {
                run.queue.push_back(Action::DuplicateMessage { id });
            }
            run.queue.push_back(Action::DeliverMessage { id });
            return true;
        }
    }

    /// Makes the latest withheld messages between the actor and its group deliverable again, so that the actor
    /// continues where it was interrupted.
    pub(crate) fn resume(&mut self, run: &mut Run, Participants { actor, group }: Participants) {
        self.track_new_messages(run);
        let is_wanted = |message: &&Message| {
            let is_within = group.contains(message.from) && group.contains(message.to);
            is_within && [message.from, message.to].contains(&actor) && self.resumable.contains(&message.id)
        };
        let resumed: Vec<Message> =
            self.withheld.iter().rev().filter(is_wanted).take(2 * group.len()).copied().collect();
        self.withheld.retain(|message| resumed.iter().all(|other| other.id != message.id));
        self.pending.extend(resumed.into_iter().rev());
    }

    /// Withholds every message in flight.
    pub(crate) fn withhold_all(&mut self, run: &mut Run) {
        self.track_new_messages(run);
        self.withheld.extend(self.pending.drain(..));
    }

    /// Queues the delivery of a few withheld messages to `receivers`, all of one kind drawn from `wanted`.
    pub(super) fn release(&mut self, run: &mut Run, receivers: NodeSet, wanted: KindSet, random: &mut Random) {
        self.track_new_messages(run);
        let waiting =
            self.withheld.iter().filter(|message| receivers.contains(message.to) && wanted.contains(message.kind));
        // Each kind has the same chance, so that heartbeats do not crowd out a vote.
        let kinds: KindSet = waiting.clone().map(|message| message.kind).collect();
        let kind = choose(random, kinds.iter());
        let mut waiting: Vec<Message> = waiting.filter(|message| Some(message.kind) == kind).copied().collect();
        let takes_newest = Chance::in_16(6).occurs(random);
        for _ in 0..random.one_of(&[1, 2, 4]).min(waiting.len()) {
            let index = if takes_newest { waiting.len() - 1 } else { random.below(waiting.len() as u64) as usize };
            let id = waiting.remove(index).id;
            self.withheld.retain(|message| message.id != id);
            run.queue.push_back(Action::DeliverMessage { id });
        }
    }
}
