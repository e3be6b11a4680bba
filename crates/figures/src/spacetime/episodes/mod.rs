//! A run as a list of episodes, each of which makes one diagram.
//!
//! | problem | an episode | its attempts |
//! |---|---|---|
//! | a log with a leader | an election or view change, a command, or what a node fetches after a repair | candidacies, ballots or views; the command's epochs |
//! | a log without one | an epoch | |
//! | one decision | the decision, or one of its attempts | ballots or rounds |
//! | a broadcast | one broadcast | the broadcast itself, and those for which its deliveries wait |
//!
//! What leads to a violation is an episode too, and so is a short script that delivers each message.

mod choice;
mod threads;
pub(crate) mod words;

pub(crate) use choice::choose;
pub(crate) use threads::Topic;

use super::columns::Source;
use super::content::{MarkKind, Message};
use super::transcript::NodeActionKind;
use consensus_engine::protocol::{Command, NodeId, NodeSet, Problem};
use consensus_engine::scenario::Scheduler;
use consensus_engine::simulation::{MessageStatus, World};
use consensus_stage::state::entry_status::{EntryStatus, is_chosen};
use consensus_stage::state::run;
use consensus_stage::state::violation::BrokenGuarantee;
use indexmap::IndexMap;
use std::collections::BTreeSet;
use std::ops::Range;
use threads::{Key, Threads};

/// The most messages of a script that is an episode. With half as many, it has its heartbeats too.
const SCRIPT: usize = 120;
/// The most faults that lead into an episode, and the longest time from one of them to its first message, µs.
const LEADING_FAULTS: usize = 3;
const LEAD_US: u64 = 3_000_000;
/// The longest time between two broadcasts of one episode, µs.
const NEAR_US: u64 = 500_000;
/// The most broadcasts that explain a violation.
const BROADCASTS: usize = 4;

/// One part of an episode that can be left out as a whole.
#[derive(Clone, Debug)]
pub(crate) struct Attempt {
    /// Its epoch or its command, as in "term 2".
    pub name: String,
    /// The event and the node with which it begins, and the event in which its last message is sent or arrives.
    pub first: u32,
    pub node: NodeId,
    pub last: u32,
    /// The ids of its first message, of all that it needs, and of the repetitions that add nothing to them.
    pub origin: u32,
    pub messages: BTreeSet<u32>,
    pub repetitions: Vec<u32>,
}

#[derive(Clone, Debug)]
pub(crate) struct Episode {
    pub topic: Topic,
    pub name: String,
    /// In the order of their beginnings.
    pub attempts: Vec<Attempt>,
    /// The index of the attempt that brings the result, or else of the first one.
    pub main: usize,
    /// The ids of the first messages of the leader that it elects.
    pub announcement: Vec<u32>,
    /// The event of its result: a victory, a commit, a decision, or the last delivery of a broadcast.
    pub result: Option<u32>,
    /// The commands whose requests, replies and deliveries belong to it.
    pub commands: Vec<Command>,
    /// Its events, with the faults that lead into it.
    pub events: Range<u32>,
    /// The first fault or repair after its result. What becomes of its messages from there on is no part of it.
    pub horizon: Option<u32>,
}

impl Episode {
    pub fn is_election(&self) -> bool {
        matches!(self.topic, Topic::Election(_))
    }

    /// Returns the event in which its first message is caused.
    pub fn first(&self) -> u32 {
        self.attempts[0].first
    }

    pub fn messages(&self) -> impl Iterator<Item = u32> {
        self.attempts.iter().flat_map(|attempt| &attempt.messages).copied()
    }

    /// Returns an episode of at least one attempt. `main` is the index of one of them.
    fn new(topic: Topic, name: String, mut attempts: Vec<Attempt>, main: usize, result: Option<u32>) -> Episode {
        let main = attempts[main].messages.clone();
        attempts.sort_by_key(|attempt| attempt.first);
        let main = attempts.iter().position(|attempt| attempt.messages == main).unwrap_or(0);
        let last = attempts.iter().map(|attempt| attempt.last).chain(result).max().unwrap_or(0);
        let (events, (announcement, commands)) = (attempts[0].first..last + 1, Default::default());
        Episode { topic, name, attempts, main, announcement, result, commands, events, horizon: None }
    }
}

/// Returns the episodes that begin within `events`, in that order, and then the attempts of a decision, the violation and the
/// script. `present` is the run at the moment of the diagram.
pub(crate) fn list(source: &Source<'_>, events: Range<u32>, present: &World) -> Vec<Episode> {
    let finder = Finder { source, threads: Threads::of(source), present };
    let mut topics: IndexMap<Topic, Vec<Key>> = IndexMap::new();
    finder.threads.all.keys().for_each(|key| topics.entry(key.topic).or_default().push(*key));
    let mut episodes: Vec<Episode> = topics.iter().filter_map(|(topic, keys)| finder.episode(*topic, keys)).collect();
    episodes.retain(|episode| episode.topic == Topic::Decision || events.contains(&episode.first()));
    episodes.sort_by_key(Episode::first);
    // The last episode of each class, by its first event.
    let mut earlier = [0, 0];
    for episode in &mut episodes {
        let first = episode.first();
        let since = std::mem::replace(&mut earlier[usize::from(episode.is_election())], first);
        episode.events.start = finder.leading_fault(since..first).unwrap_or(first);
    }
    let whole = [finder.violation(&episodes), finder.script()];
    let attempts = episodes.iter().filter(|own| own.topic == Topic::Decision && own.attempts.len() > 1);
    let single = |own: &Attempt| Episode::new(Topic::Attempt, own.name.clone(), vec![own.clone()], 0, None);
    let attempts = attempts.flat_map(|own| &own.attempts).filter(|own| events.contains(&own.first));
    let attempts: Vec<Episode> = attempts.map(single).collect();
    episodes.extend(attempts.into_iter().chain(whole.into_iter().flatten()));
    let faults = Vec::from_iter(source.marks.iter().filter(|mark| mark.kind.is_fault()).map(|mark| mark.event));
    for episode in &mut episodes {
        let result = episode.result.map(|result| result.max(episode.first()));
        episode.horizon = result.and_then(|result| faults.iter().copied().find(|fault| *fault > result));
        episode.events.end = episode.events.end.min(episode.horizon.unwrap_or(u32::MAX));
    }
    episodes
}

struct Finder<'a> {
    source: &'a Source<'a>,
    threads: Threads<'a>,
    present: &'a World,
}

impl Finder<'_> {
    /// Returns the attempt that consists of the messages with these indices, of which there is at least one.
    fn attempt(&self, name: String, indices: &BTreeSet<usize>, repetitions: &[usize]) -> Attempt {
        let messages = || indices.iter().map(|index| &self.source.messages[*index]);
        let (first, node) = messages().map(|own| (own.handler, own.record.from)).min().unwrap_or((0, NodeId(0)));
        let last = |Message { record, .. }: &Message| match record.status {
            MessageStatus::Arrived => record.ended,
            _ => record.sent,
        };
        Attempt {
            name,
            first,
            node,
            last: messages().map(last).max().unwrap_or(first),
            origin: messages().next().map_or(0, |message| message.id),
            messages: messages().map(|message| message.id).collect(),
            repetitions: repetitions.iter().map(|index| self.source.messages[*index].id).collect(),
        }
    }

    fn thread(&self, key: &Key) -> Attempt {
        let (indices, repetitions) = self.threads.without_repetitions(key);
        let name = match (key.topic, key.epoch) {
            // The news of a decision may belong to no round.
            (Topic::Decision, 0) => self.source.messages[self.threads.all[key][0]].kind.name.to_owned(),
            (topic, epoch) => words::attempt(self.source.world, topic, epoch),
        };
        self.attempt(name, &indices, &repetitions)
    }

    /// Returns the index of the message to which a node reacts in an event.
    fn trigger(&self, event: u32) -> Option<usize> {
        self.source.index_of(self.source.trigger(event)?)
    }

    /// Returns the events in which a topic has its results; `None` if it is not worth an episode.
    fn results(&self, topic: Topic, keys: &[Key]) -> Option<Vec<u32>> {
        let deliveries = &self.threads.deliveries;
        let events = |command: &Command| deliveries.get(command).into_iter().flatten().map(|(event, _)| *event);
        Some(match topic {
            Topic::Election(index) => Vec::from_iter(self.threads.victory(index).map(|victory| victory.event)),
            Topic::Command(command) => events(&command).collect(),
            Topic::Epoch(_) => {
                let commands = self.commands(keys);
                let sent = self.threads.all[&keys[0]].iter().map(|index| self.source.messages[*index].record.sent);
                // A command that is not committed in its epoch comes again in a later one.
                let next = self.threads.all.get_index(self.threads.all.get_index_of(&keys[0])? + 1);
                let end = next.map(|(_, own)| self.source.messages[own[own.len() - 1]].handler).max(sent.max());
                let own = commands.iter().flat_map(events).filter(|event| next.is_none() || Some(*event) < end);
                (!commands.is_empty()).then(|| Vec::from_iter(own.min()))?
            }
            Topic::Decision => deliveries.keys().flat_map(events).collect(),
            _ => Vec::new(),
        })
    }

    /// Returns the commands that the messages of some threads carry.
    fn commands(&self, keys: &[Key]) -> Vec<Command> {
        let messages = keys.iter().flat_map(|key| &self.threads.all[key]).map(|index| &self.source.messages[*index]);
        let commands = messages.flat_map(|message| &message.traced.contents.commands).map(|(_, command)| *command);
        Vec::from_iter(commands.filter(|command| !command.is_noop()).collect::<BTreeSet<_>>())
    }

    fn episode(&self, topic: Topic, keys: &[Key]) -> Option<Episode> {
        let (world, results) = (self.source.world, self.results(topic, keys)?);
        let mut attempts: Vec<Attempt> = keys.iter().map(|key| self.thread(key)).collect();
        let is_broadcast = run::problem(world) == Problem::Broadcast;
        let triggers = results.iter().filter_map(|event| self.trigger(*event));
        let has_trigger = |key: &Key| triggers.clone().any(|index| self.threads.of_message[index].contains(key));
        let begun = results.first().and_then(|result| attempts.iter().rposition(|own| own.first <= *result));
        let main = keys.iter().position(has_trigger).or(begun).unwrap_or(0);
        let mut commands = Vec::new();
        // A result can also come with a repetition, a heartbeat or another command.
        for index in triggers {
            let message = &self.source.messages[index];
            let is_known = attempts.iter().any(|attempt| attempt.messages.contains(&message.id));
            match self.threads.of_message[index].first() {
                // The delivery has waited for that broadcast.
                Some(key @ Key { topic: Topic::Command(other), .. }) if is_broadcast && !message.kind.reply => {
                    let (awaited, time) = (self.thread(key), |event: u32| world.trace().events[event as usize].at);
                    let is_near = time(awaited.first).abs_diff(time(attempts[main].first)) <= NEAR_US;
                    if key.topic != topic && is_near && !commands.contains(other) {
                        commands.push(*other);
                        attempts.push(awaited);
                    }
                }
                _ if is_known => continue,
                _ if is_broadcast => {}
                _ => {
                    let request = self.source.request(message);
                    attempts[main].messages.extend(request.map(|request| self.source.messages[request].id));
                }
            }
            attempts[main].messages.insert(message.id);
        }
        let mut episode = Episode::new(topic, String::new(), attempts, main, results.iter().copied().max());
        episode.name = match topic {
            Topic::Election(index) => {
                let victory = self.threads.victory(index);
                let announcement = victory.map(|victory| self.threads.announcement(victory)).unwrap_or_default();
                let announcement = announcement.into_iter().map(|index| &self.source.messages[index]);
                episode.announcement = announcement.map(|message| message.id).collect();
                words::election(world, victory.map(|victory| (victory.node, victory.epoch)))
            }
            Topic::Command(command) if is_broadcast => {
                let deliveries = self.threads.deliveries.get(&command).into_iter().flatten();
                let delivered: NodeSet = deliveries.map(|(_, node)| *node).collect();
                episode.result = episode.result.filter(|_| self.present.up().difference(delivered).is_empty());
                episode.commands = commands.into_iter().chain([command]).collect();
                words::broadcast(world, command)
            }
            Topic::Command(command) => {
                episode.commands = vec![command];
                let status = match episode.result {
                    Some(_) => EntryStatus::Committed,
                    None if is_chosen(self.present, command) => EntryStatus::Chosen,
                    None => EntryStatus::Stored,
                };
                words::command(world, command, status)
            }
            Topic::Epoch(epoch) => {
                episode.commands = self.commands(keys);
                episode.events.end =
                    episode.events.end.max(episode.result.map_or(0, |first| self.end_of_commit(first)));
                words::epoch(world, epoch, &episode.commands)
            }
            Topic::Decision => {
                episode.result = results.iter().copied().min();
                words::decision(world, &Vec::from_iter(self.threads.deliveries.keys().copied()))
            }
            _ => words::CATCH_UP.to_owned(),
        };
        Some(episode)
    }

    /// Returns the event after the deliveries that repeat the one in the event `first`.
    fn end_of_commit(&self, first: u32) -> u32 {
        let later = self.source.actions.iter().filter(|action| action.event > first);
        let deliveries = later.filter_map(|action| match action.kind {
            NodeActionKind::Delivery { is_news, .. } => Some((action.event, is_news)),
            _ => None,
        });
        let repeated = deliveries.take(self.present.up().len().saturating_sub(1)).take_while(|(_, is_news)| !is_news);
        repeated.last().map_or(first, |(event, _)| event) + 1
    }

    /// Returns the first of the last few faults in `events`, if they come shortly before its end.
    fn leading_fault(&self, events: Range<u32>) -> Option<u32> {
        let time = |event: u32| self.source.world.trace().events[event as usize].at;
        let faults = self.source.marks.iter().filter(|mark| mark.kind.is_fault() && events.contains(&mark.event));
        let recent = faults.map(|mark| mark.event).filter(|fault| time(events.end) - time(*fault) <= LEAD_US);
        recent.rev().take(LEADING_FAULTS).last()
    }

    /// Joins the episodes that lead to the violation: those of the commands on which nodes disagree with the elections
    /// between them, or the last few broadcasts.
    fn violation(&self, episodes: &[Episode]) -> Option<Episode> {
        let broken = BrokenGuarantee::of(self.present).filter(|own| self.source.events.contains(&own.event))?;
        let earlier: Vec<&Episode> = episodes.iter().filter(|episode| episode.first() <= broken.event).collect();
        let trigger = self.source.trigger(broken.event);
        let mut commands = Vec::new();
        for action in self.source.actions.iter().filter(|action| action.event == broken.event) {
            if let NodeActionKind::Delivery { commands: delivered, .. } = &action.kind {
                commands.extend(delivered.iter().copied());
            }
        }
        if let Some(fork) = &broken.disagreement {
            let at_fork = |node: NodeId| consensus_stage::state::deliveries::delivery(self.present, node, fork.place);
            commands = fork.sides.iter().filter_map(|(node, _)| Some(at_fork(*node)?.command)).collect();
        }
        let has_trigger = |episode: &Episode| episode.messages().any(|id| Some(id) == trigger);
        let is_about = |episode: &Episode| match episode.topic {
            Topic::Command(command) => commands.contains(&command),
            _ => episode.commands.iter().any(|command| commands.contains(command)),
        };
        let mut parts: Vec<usize> = (0..earlier.len()).filter(|index| is_about(earlier[*index])).collect();
        if parts.is_empty() {
            parts.push(earlier.iter().rposition(|own| has_trigger(own)).or(earlier.len().checked_sub(1))?);
        }
        let (first, last) = (parts[0], parts[parts.len() - 1]);
        parts.extend((first..earlier.len()).filter(|index| earlier[*index].is_election()));
        if run::problem(self.present) == Problem::Broadcast && broken.disagreement.is_none() {
            parts.extend((last + 1).saturating_sub(BROADCASTS)..last);
        }
        let parts: Vec<&Episode> = BTreeSet::from_iter(parts).into_iter().map(|index| earlier[index]).collect();
        let attempts = parts.iter().flat_map(|part| &part.attempts).filter(|attempt| attempt.first <= broken.event);
        let mut attempts: Vec<Attempt> = attempts.cloned().collect();
        let main = attempts.iter().position(|attempt| trigger.is_some_and(|id| attempt.messages.contains(&id)));
        let main = main.unwrap_or(attempts.len() - 1);
        attempts[main].messages.extend(trigger);
        let episode = Episode::new(Topic::Violation, words::VIOLATION.to_owned(), attempts, main, Some(broken.event));
        let commands = parts.iter().flat_map(|part| &part.commands).copied().collect();
        Some(Episode { commands, events: parts[0].events.start..episode.events.end, ..episode })
    }

    /// Returns all that a script has asked for, if it schedules the messages and is short.
    fn script(&self) -> Option<Episode> {
        let Source { world, messages, events, marks, actions, .. } = self.source;
        if world.scenario().network.scheduler != Scheduler::Manual || events.start > 0 {
            return None;
        }
        let is_asked = |own: &Message| match own.record.status {
            // The acknowledgements of links come by themselves.
            MessageStatus::Arrived if own.kind.reply && own.kind.heartbeat => false,
            status => status != MessageStatus::InFlight && messages.len() <= SCRIPT / 2,
        };
        let indices: BTreeSet<usize> =
            (0..messages.len()).filter(|index| !messages[*index].heartbeat || is_asked(&messages[*index])).collect();
        if !(1..=SCRIPT).contains(&indices.len()) {
            return None;
        }
        let attempt = self.attempt(String::new(), &indices, &[]);
        let episode = Episode::new(Topic::Script, words::SCRIPT.to_owned(), vec![attempt], 0, None);
        let turns = marks.iter().filter(|mark| mark.kind.is_fault() || mark.kind == MarkKind::Violation);
        let first = turns.map(|mark| mark.event).fold(episode.first(), u32::min);
        let requests = actions.iter().filter_map(|action| match action.kind {
            NodeActionKind::Request(command) => Some(command),
            _ => None,
        });
        Some(Episode { commands: requests.collect(), events: first..events.end, ..episode })
    }
}
