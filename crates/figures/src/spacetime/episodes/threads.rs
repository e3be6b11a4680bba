//! Sorts the messages of a run into threads: a candidacy, a ballot, a round, or a command in one epoch.

use crate::spacetime::columns::Source;
use crate::spacetime::content::{MarkKind, Message};
use crate::spacetime::transcript::NodeActionKind;
use consensus_engine::protocol::{Command, NodeId, Problem, Purpose};
use consensus_engine::simulation::{MessageStatus, MilestoneKind};
use consensus_stage::protocols::narration::{Narration, Part, Succession};
use consensus_stage::state::run;
use indexmap::IndexMap;
use std::collections::BTreeSet;

/// The time after a victory in which further messages of its epoch belong to that election, µs.
const STRAGGLING_US: u64 = 200_000;
/// The age from which an election ends with the next fault or repair, µs.
const OLD_US: u64 = 1_500_000;

/// What an episode is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Topic {
    /// The election or view change with this index.
    Election(usize),
    /// A command of a log, or a broadcast.
    Command(Command),
    /// An epoch of a log without a leader.
    Epoch(u64),
    /// What nodes fetch after the repair in this event.
    CatchUp(u32),
    /// The one decision of a run, and a ballot or round of it.
    Decision,
    Attempt,
    Violation,
    Script,
}

/// What the messages of a thread have in common.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct Key {
    pub topic: Topic,
    pub epoch: u64,
    /// Where several nodes can stand in one epoch: the candidate, and the event of its poll.
    candidacy: Option<(NodeId, u32)>,
}

/// A node becomes the leader of an epoch.
#[derive(Clone, Copy)]
pub(super) struct Victory {
    pub event: u32,
    pub node: NodeId,
    pub epoch: u64,
}

struct Election {
    /// The number of victories before it.
    after: usize,
    /// The events in which its first and its last thread have begun, and its highest round of votes.
    first_call: u32,
    last_call: u32,
    round: u64,
}

/// The threads of a run. Messages are given by their indices in the source.
pub(super) struct Threads<'a> {
    source: &'a Source<'a>,
    narration: &'static Narration,
    /// In the order of their first messages.
    pub all: IndexMap<Key, Vec<usize>>,
    /// The threads of each message. One that carries several commands has several.
    pub of_message: Vec<Vec<Key>>,
    /// The events in which each command is delivered; in a log, only the first one.
    pub deliveries: IndexMap<Command, Vec<(u32, NodeId)>>,
    victories: Vec<Victory>,
    elections: Vec<Election>,
}

impl<'a> Threads<'a> {
    pub fn of(source: &'a Source<'a>) -> Threads<'a> {
        let mut deliveries: IndexMap<Command, Vec<_>> = IndexMap::new();
        for action in &source.actions {
            let NodeActionKind::Delivery { commands, is_news: true } = &action.kind else { continue };
            commands.iter().for_each(|own| deliveries.entry(*own).or_default().push((action.event, action.node)));
        }
        let victories = source.world.trace().milestones.iter().filter_map(|mark| match mark.kind {
            MilestoneKind::Elected { epoch } if source.events.contains(&mark.event) => {
                Some(Victory { event: mark.event, node: mark.node, epoch })
            }
            _ => None,
        });
        let (narration, victories) =
            (&consensus_stage::protocols::view(source.world.scenario().protocol).narration, victories.collect());
        let (all, of_message, elections) = Default::default();
        let mut threads = Threads { source, narration, all, of_message, deliveries, victories, elections };
        for (index, message) in source.messages.iter().enumerate() {
            let keys = if message.heartbeat { Vec::new() } else { threads.keys(message) };
            keys.iter().for_each(|key| threads.all.entry(*key).or_default().push(index));
            threads.of_message.push(keys);
        }
        threads
    }

    /// Returns the victory with which an election ends.
    pub fn victory(&self, election: usize) -> Option<Victory> {
        let after = self.elections[election].after;
        let is_last = self.elections.get(election + 1).is_none_or(|next| next.after > after);
        self.victories.get(after).copied().filter(|_| is_last)
    }

    /// Returns the messages of the first kind that a node sends as the new leader.
    pub fn announcement(&self, victory: Victory) -> Vec<usize> {
        let (messages, handler) = (&self.source.messages, self.source.world.trace().trigger(victory.event));
        let later = (messages.partition_point(|own| own.record.sent < handler)..messages.len())
            .take_while(|index| self.time(messages[*index].record.sent) <= self.time(handler) + STRAGGLING_US);
        let mut own: Vec<usize> =
            later.filter(|index| messages[*index].handler == handler && !messages[*index].kind.reply).collect();
        let label = own.first().map(|first| messages[*first].label_key());
        own.retain(|index| Some(messages[*index].label_key()) == label);
        own
    }

    /// Splits a thread into the messages that matter, and those that are repeated or that their receivers ignore. A repetition
    /// matters if it is the first one to arrive, or if a reply that matters answers it.
    pub fn without_repetitions(&self, key: &Key) -> (BTreeSet<usize>, Vec<usize>) {
        let (mut kept, mut has_arrived) = (BTreeSet::new(), IndexMap::new());
        for &index in &self.all[key] {
            let message = &self.source.messages[index];
            let Message { record, purpose, face, traced, .. } = message;
            // A command is repeated together with later ones.
            let label = if matches!(key.topic, Topic::Command(_)) { "" } else { &*message.payload };
            let copy = (traced.original != message.id).then_some(message.id);
            let link = (record.from, record.to, record.kind, *purpose as u8, *face, label, message.round(), copy);
            let arrives = record.status == MessageStatus::Arrived;
            if !(arrives && message.uncounted)
                && has_arrived.get(&link).is_none_or(|earlier: &bool| arrives && !earlier)
            {
                has_arrived.insert(link, arrives);
                kept.insert(index);
                kept.extend(self.source.request(message).filter(|request| self.of_message[*request].contains(key)));
            }
        }
        if kept.is_empty() {
            kept.insert(self.all[key][0]);
        }
        let repetitions = self.all[key].iter().copied().filter(|index| !kept.contains(index)).collect();
        (kept, repetitions)
    }

    fn time(&self, event: u32) -> u64 {
        self.source.world.trace().events[event as usize].at
    }

    /// Returns whether a node decides on account of an event.
    fn decides(&self, event: u32) -> bool {
        self.deliveries.values().flatten().any(|(own, _)| self.source.world.trace().trigger(*own) == event)
    }

    fn keys(&mut self, message: &Message) -> Vec<Key> {
        let (world, contents) = (self.source.world, &message.traced.contents);
        let key = |topic: Topic, epoch: u64| Key { topic, epoch, candidacy: None };
        let cause = message.traced.cause.and_then(|(id, _)| self.of_message.get(self.source.index_of(id)?));
        let inherited = cause.cloned().unwrap_or_default();
        let commands = contents.commands.iter().map(|(_, command)| *command).filter(|command| !command.is_noop());
        let is_call = matches!(message.part, Part::Election | Part::Call | Part::Report | Part::Request);
        match run::problem(world) {
            // Nodes go on telling each other the decision.
            Problem::Consensus if message.purpose == Purpose::Confirm && !self.decides(message.handler) => Vec::new(),
            Problem::Consensus if contents.epoch == 0 && message.kind.reply && !inherited.is_empty() => inherited,
            Problem::Consensus => vec![key(Topic::Decision, contents.epoch)],
            Problem::Broadcast if contents.commands.is_empty() => inherited,
            Problem::Broadcast => commands.map(|command| key(Topic::Command(command), 0)).collect(),
            _ if world.scenario().protocol.is_leaderless_log() => vec![key(Topic::Epoch(contents.epoch), 0)],
            _ if message.purpose == Purpose::CatchUp => {
                let repairs = [MarkKind::Restart, MarkKind::Network, MarkKind::NodeFault];
                let earlier = self.source.marks.iter().filter(|mark| mark.event <= message.handler);
                let repair = earlier.filter(|mark| repairs.contains(&mark.kind)).map(|mark| mark.event).max();
                // A new leader's announcement follows from its election.
                let is_answer = !inherited.iter().any(|own| matches!(own.topic, Topic::Election(_)));
                Vec::from_iter(repair.filter(|_| is_answer).map(|event| key(Topic::CatchUp(event), 0)))
            }
            _ if is_call && message.purpose != Purpose::Confirm => {
                Vec::from_iter(self.election(message, inherited.first()))
            }
            _ if message.kind.reply || message.purpose == Purpose::Confirm && contents.commands.is_empty() => inherited,
            _ if !matches!(message.part, Part::Command | Part::Echo) && contents.commands.len() > 1 => Vec::new(),
            _ => {
                let is_open = |own: &Key| {
                    let Topic::Command(command) = own.topic else { return false };
                    self.deliveries.get(&command).is_none_or(|events| message.handler <= events[0].0)
                        || message.part == Part::Echo && self.all.contains_key(own)
                };
                commands.map(|command| key(Topic::Command(command), contents.epoch)).filter(is_open).collect()
            }
        }
    }

    /// Returns the thread of a message that asks for a leader or installs one. `cause` is the thread of its cause.
    fn election(&mut self, message: &Message, cause: Option<&Key>) -> Option<Key> {
        let (epoch, event, succession) = (message.traced.contents.epoch, message.handler, self.narration.succession);
        let cause = cause.filter(|cause| matches!(cause.topic, Topic::Election(_)));
        if let Some(cause) = cause.filter(|cause| cause.epoch == epoch && succession != Succession::Elections) {
            return Some(*cause);
        }
        let after = self.victories.partition_point(|victory| victory.event < event);
        let straggles = self.victories[..after]
            .last()
            .is_some_and(|last| epoch <= last.epoch && self.time(event) - self.time(last.event) <= STRAGGLING_US);
        let index = if straggles {
            self.elections.iter().rposition(|own| own.after + 1 == after)?
        } else {
            if self.elections.last().is_none_or(|last| last.after != after || self.is_interrupted(last, event)) {
                self.elections.push(Election { after, first_call: event, last_call: event, round: 0 });
            }
            self.elections.len() - 1
        };
        let election = &mut self.elections[index];
        election.round = election.round.max(message.round());
        let poll = if self.narration.pre_vote == Some(message.kind.name) { event } else { 0 };
        let key = Key {
            topic: Topic::Election(index),
            epoch: if succession == Succession::Elections { election.round } else { epoch },
            candidacy: (succession == Succession::Candidacies).then_some((message.record.from, poll)),
        };
        if !self.all.contains_key(&key) {
            election.last_call = event;
        }
        Some(key)
    }

    /// Returns whether a fault has come since the last call of an election that is old, or in spite of which the log grows.
    fn is_interrupted(&self, election: &Election, event: u32) -> bool {
        let milestones = &self.source.world.trace().milestones;
        let first = milestones.partition_point(|mark| mark.event <= election.last_call);
        let since = || milestones.from(first).take_while(|mark| mark.event < event);
        let is_old = self.time(event).saturating_sub(self.time(election.first_call)) > OLD_US;
        since().any(|mark| mark.kind == MilestoneKind::Fault)
            && (is_old || since().any(|mark| matches!(mark.kind, MilestoneKind::Delivered { .. })))
    }
}
