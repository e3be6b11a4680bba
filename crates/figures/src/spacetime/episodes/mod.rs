//! Divides a run into *episodes*: self-contained parts, each of which makes one space–time diagram.
//!
//! An episode consists of *attempts*, which a diagram can omit individually. Most attempts come from one *thread* of
//! related messages (see `threads`). An *epoch* is a term, ballot or view.
//!
//! | problem | an episode | its attempts |
//! |---|---|---|
//! | a log with a leader | an election or view change | candidacies, ballots or views |
//! | | a command | one for each epoch in which it is sent |
//! | | a node catching up after a fault | |
//! | a log without a leader | an epoch | |
//! | one decision | the decision, or one of its attempts | ballots or rounds |
//! | a broadcast | one broadcast | the broadcast itself, and those for which its deliveries wait |
//!
//! The events that lead to a safety violation also form an episode, as does a short run whose script schedules every
//! message.

mod choice;
mod threads;
mod violation;
pub(crate) mod words;

pub(crate) use choice::choose;
pub(crate) use threads::Topic;

use super::columns::Source;
use super::content::{MarkKind, Message};
use super::transcript::NodeActionKind;
use consensus_protocols::protocol::{Command, NodeId, NodeSet, Problem};
use consensus_simulation::scenario::Scheduler;
use consensus_simulation::simulation::{MessageStatus, World};
use consensus_simulation::sorting::CompactSort;
use consensus_views::state::entry_status::{EntryStatus, is_chosen};
use consensus_views::state::run;
use indexmap::IndexMap;
use std::collections::BTreeSet;
use std::ops::Range;
use threads::{Key, Threads};

/// The maximum number of messages in a scripted run that forms one episode. Up to half this number, heartbeats are
/// included.
const MAX_SCRIPT_MESSAGES: usize = 120;
/// The maximum number of faults before an episode that are shown with it.
const MAX_PRECEDING_FAULTS: usize = 3;
/// The maximum time from such a fault to the episode's first message, in µs.
const MAX_FAULT_AGE_US: u64 = 3_000_000;
/// The longest time between two broadcasts of one episode, µs.
const MAX_BROADCAST_GAP_US: u64 = 500_000;

/// One part of an episode that can be left out as a whole.
#[derive(Clone, Debug)]
pub(crate) struct Attempt {
    /// Its epoch or its command, as in "term 2".
    pub name: String,
    /// The event that causes the first message.
    pub first: u32,
    /// The sender of the first message.
    pub node: NodeId,
    /// The last event in which one of the messages is sent or arrives.
    pub last: u32,
    /// The id of the first message.
    pub first_message: u32,
    /// The ids of the messages to draw.
    pub messages: BTreeSet<u32>,
    /// The ids of the redundant messages, such as retransmissions.
    pub repetitions: Vec<u32>,
}

#[derive(Clone, Debug)]
pub(crate) struct Episode {
    pub topic: Topic,
    pub name: String,
    /// The attempts, ordered by their first events.
    pub attempts: Vec<Attempt>,
    /// The index of the attempt that brings the result, or else of the first one.
    pub main: usize,
    /// For an election, the ids of the first messages that the winner sends as leader.
    pub announcement: Vec<u32>,
    /// The event of its result: a victory, a commit, a decision, or the last delivery of a broadcast.
    pub result: Option<u32>,
    /// The commands whose requests, replies and deliveries belong to it.
    pub commands: Vec<Command>,
    /// Its events, with the faults that lead into it.
    pub events: Range<u32>,
    /// The first fault or repair after the result. The episode is cut off at this event.
    pub cutoff: Option<u32>,
}

impl Episode {
    pub(crate) fn is_election(&self) -> bool {
        matches!(self.topic, Topic::Election(_))
    }

    /// Returns the event in which its first message is caused.
    pub(crate) fn first(&self) -> u32 {
        self.attempts[0].first
    }

    pub(crate) fn messages(&self) -> impl Iterator<Item = u32> {
        self.attempts.iter().flat_map(|attempt| &attempt.messages).copied()
    }

    /// Creates an episode. `main` must be a valid index into `attempts`.
    fn new(topic: Topic, name: String, mut attempts: Vec<Attempt>, main: usize, result: Option<u32>) -> Episode {
        let main_messages = attempts[main].messages.clone();
        attempts.compact_sort_by_key(|attempt| attempt.first);
        let main = attempts.iter().position(|attempt| attempt.messages == main_messages).unwrap_or(0);
        let last = attempts.iter().map(|attempt| attempt.last).chain(result).max().unwrap_or(0);
        let events = attempts[0].first..last + 1;
        Episode {
            topic,
            name,
            attempts,
            main,
            announcement: Vec::new(),
            result,
            commands: Vec::new(),
            events,
            cutoff: None,
        }
    }
}

/// Returns the episodes that begin within `events` in chronological order, followed by those for the individual
/// attempts at a decision, for a violation and for a script. `present` is the run at the moment of the diagram.
pub(crate) fn list(source: &Source<'_>, events: Range<u32>, present: &World) -> Vec<Episode> {
    let finder = EpisodeFinder { source, threads: Threads::of(source), present };
    let mut topics: IndexMap<Topic, Vec<Key>> = IndexMap::new();
    finder.threads.all.keys().for_each(|key| topics.entry(key.topic).or_default().push(*key));
    let mut episodes: Vec<Episode> = topics.iter().filter_map(|(topic, keys)| finder.episode(*topic, keys)).collect();
    episodes.retain(|episode| episode.topic == Topic::Decision || events.contains(&episode.first()));
    episodes.compact_sort_by_key(Episode::first);

    // Extend each episode back to the faults that precede it, but not beyond the start of the previous episode.
    // Elections and other episodes are tracked separately.
    let mut previous_election = 0;
    let mut previous_other = 0;
    for episode in &mut episodes {
        let first = episode.first();
        let previous = if episode.is_election() { &mut previous_election } else { &mut previous_other };
        episode.events.start = finder.first_preceding_fault(*previous..first).unwrap_or(first);
        *previous = first;
    }

    let violation = finder.violation(&episodes);
    let single_attempts: Vec<Episode> = episodes
        .iter()
        .filter(|episode| episode.topic == Topic::Decision && episode.attempts.len() > 1)
        .flat_map(|episode| &episode.attempts)
        .filter(|attempt| events.contains(&attempt.first))
        .map(|attempt| Episode::new(Topic::Attempt, attempt.name.clone(), vec![attempt.clone()], 0, None))
        .collect();
    episodes.extend(single_attempts);
    episodes.extend(violation);
    episodes.extend(finder.script());

    // Cut each episode off at the first fault after its result.
    let faults = Vec::from_iter(source.marks.iter().filter(|mark| mark.kind.is_fault()).map(|mark| mark.event));
    for episode in &mut episodes {
        let result = episode.result.map(|result| result.max(episode.first()));
        episode.cutoff = result.and_then(|result| faults.iter().copied().find(|fault| *fault > result));
        episode.events.end = episode.events.end.min(episode.cutoff.unwrap_or(u32::MAX));
    }
    episodes
}

struct EpisodeFinder<'a> {
    source: &'a Source<'a>,
    threads: Threads<'a>,
    present: &'a World,
}

impl EpisodeFinder<'_> {
    /// Returns the attempt that consists of the messages with these indices, of which there is at least one.
    fn attempt(&self, name: String, indices: &BTreeSet<usize>, repetitions: &[usize]) -> Attempt {
        let messages = || indices.iter().map(|index| &self.source.messages[*index]);
        let (first, node) =
            messages().map(|message| (message.handler, message.record.from)).min().unwrap_or((0, NodeId(0)));
        let last = |Message { record, .. }: &Message| match record.status {
            MessageStatus::Arrived => record.ended,
            _ => record.sent,
        };
        Attempt {
            name,
            first,
            node,
            last: messages().map(last).max().unwrap_or(first),
            first_message: messages().next().map_or(0, |message| message.id),
            messages: messages().map(|message| message.id).collect(),
            repetitions: repetitions.iter().map(|index| self.source.messages[*index].id).collect(),
        }
    }

    fn attempt_of_thread(&self, key: &Key) -> Attempt {
        let (indices, repetitions) = self.threads.without_repetitions(key);
        let name = match (key.topic, key.epoch) {
            // A message that announces the decision may belong to no round, so name the attempt after the message.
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
                if commands.is_empty() {
                    return None;
                }
                // The result of an epoch is the first commit of any of its commands.
                let deadline = self.commit_deadline(&keys[0]);
                let commits = commands.iter().flat_map(events).filter(|event| deadline.is_none_or(|end| *event < end));
                Vec::from_iter(commits.min())
            }
            Topic::Decision => deliveries.keys().flat_map(events).collect(),
            _ => Vec::new(),
        })
    }

    /// Returns the event from which a commit no longer counts for an epoch's thread, or `None` for the last thread. A
    /// command that is not committed in its epoch is proposed again in a later one.
    fn commit_deadline(&self, key: &Key) -> Option<u32> {
        let threads = &self.threads.all;
        let (_, next_thread) = threads.get_index(threads.get_index_of(key)? + 1)?;
        let next_thread_end = self.source.messages[*next_thread.last()?].handler;
        let last_send = threads[key].iter().map(|index| self.source.messages[*index].record.sent).max()?;
        Some(next_thread_end.max(last_send))
    }

    /// Returns the commands that the messages of some threads carry.
    fn commands(&self, keys: &[Key]) -> Vec<Command> {
        let messages = keys.iter().flat_map(|key| &self.threads.all[key]).map(|index| &self.source.messages[*index]);
        let commands =
            messages.flat_map(|message| message.traced.contents.commands.iter()).map(|(_, command)| *command);
        Vec::from_iter(commands.filter(|command| !command.is_noop()).collect::<BTreeSet<_>>())
    }

    /// Builds the episode about `topic` from the threads with these keys.
    fn episode(&self, topic: Topic, keys: &[Key]) -> Option<Episode> {
        let world = self.source.world;
        let results = self.results(topic, keys)?;
        let mut attempts: Vec<Attempt> = keys.iter().map(|key| self.attempt_of_thread(key)).collect();
        let is_broadcast = run::problem(world) == Problem::Broadcast;

        // The main attempt is the one whose message triggers a result, or else the last to begin before the result.
        let triggers = results.iter().filter_map(|event| self.trigger(*event));
        let has_trigger = |key: &Key| triggers.clone().any(|index| self.threads.of_message[index].contains(key));
        let last_before_result =
            results.first().and_then(|result| attempts.iter().rposition(|attempt| attempt.first <= *result));
        let main = keys.iter().position(has_trigger).or(last_before_result).unwrap_or(0);
        let awaited_commands = self.add_triggers(topic, triggers, &mut attempts, main);

        let mut episode = Episode::new(topic, String::new(), attempts, main, results.iter().copied().max());
        // Name the episode, and fill in the fields that depend on its topic.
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
                // A broadcast is finished only when every running node has delivered it.
                if !self.present.up().difference(delivered).is_empty() {
                    episode.result = None;
                }
                episode.commands = awaited_commands.into_iter().chain([command]).collect();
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
            _ => {
                let messages =
                    keys.iter().flat_map(|key| &self.threads.all[key]).map(|index| &self.source.messages[*index]);
                let snapshots =
                    messages.filter(|message| message.kind.name.contains("Snapshot") && !message.kind.reply);
                words::catch_up(snapshots.map(|message| message.record.to).collect())
            }
        };
        Some(episode)
    }

    /// Adds the messages that trigger results to the `main` attempt. They may be missing, because a retransmission, a
    /// heartbeat or a message about another command can trigger a result too.
    ///
    /// Also adds an attempt for each other broadcast for which a delivery has waited, and returns their commands.
    fn add_triggers(
        &self,
        topic: Topic,
        triggers: impl Iterator<Item = usize>,
        attempts: &mut Vec<Attempt>,
        main: usize,
    ) -> Vec<Command> {
        let world = self.source.world;
        let is_broadcast = run::problem(world) == Problem::Broadcast;
        let mut awaited_commands = Vec::new();
        for index in triggers {
            let message = &self.source.messages[index];
            let is_known = attempts.iter().any(|attempt| attempt.messages.contains(&message.id));
            match self.threads.of_message[index].first() {
                // The delivery has waited for that broadcast.
                Some(key @ Key { topic: Topic::Command(other), .. }) if is_broadcast && !message.kind.reply => {
                    let awaited = self.attempt_of_thread(key);
                    let time = |event: u32| world.trace().events[event as usize].at;
                    let is_near = time(awaited.first).abs_diff(time(attempts[main].first)) <= MAX_BROADCAST_GAP_US;
                    if key.topic != topic && is_near && !awaited_commands.contains(other) {
                        awaited_commands.push(*other);
                        attempts.push(awaited);
                    }
                }
                _ if is_known => continue,
                _ if is_broadcast => {}
                _ => {
                    // A reply needs its request in the diagram too.
                    let request = self.source.request(message);
                    attempts[main].messages.extend(request.map(|request| self.source.messages[request].id));
                }
            }
            attempts[main].messages.insert(message.id);
        }
        awaited_commands
    }

    /// Returns the event just after the other nodes have delivered the entry that was first committed in `first`.
    fn end_of_commit(&self, first: u32) -> u32 {
        let later = self.source.actions.iter().filter(|action| action.event > first);
        let deliveries = later.filter_map(|action| match action.kind {
            NodeActionKind::Delivery { is_new, .. } => Some((action.event, is_new)),
            _ => None,
        });
        let repeated = deliveries.take(self.present.up().len().saturating_sub(1)).take_while(|(_, is_new)| !is_new);
        repeated.last().map_or(first, |(event, _)| event) + 1
    }

    /// Returns the earliest of the last few faults that happen shortly before the end of `events`.
    fn first_preceding_fault(&self, events: Range<u32>) -> Option<u32> {
        let time = |event: u32| self.source.world.trace().events[event as usize].at;
        let faults = self.source.marks.iter().filter(|mark| mark.kind.is_fault() && events.contains(&mark.event));
        let recent = faults.map(|mark| mark.event).filter(|fault| time(events.end) - time(*fault) <= MAX_FAULT_AGE_US);
        recent.rev().take(MAX_PRECEDING_FAULTS).last()
    }

    /// Returns the whole run as one episode, if it is short and its script schedules the messages manually.
    fn script(&self) -> Option<Episode> {
        let Source { world, messages, events, marks, actions, .. } = self.source;
        if world.scenario().network.scheduler != Scheduler::Manual || events.start > 0 {
            return None;
        }
        // A heartbeat is drawn only in a very short run, and only if the script has delivered or dropped it.
        let is_heartbeat_drawn = |message: &Message| match message.record.status {
            // Link-level acknowledgements are delivered automatically, not by the script.
            MessageStatus::Arrived if message.kind.reply && message.kind.heartbeat => false,
            status => status != MessageStatus::InFlight && messages.len() <= MAX_SCRIPT_MESSAGES / 2,
        };
        let indices: BTreeSet<usize> = (0..messages.len())
            .filter(|index| !messages[*index].heartbeat || is_heartbeat_drawn(&messages[*index]))
            .collect();
        if !(1..=MAX_SCRIPT_MESSAGES).contains(&indices.len()) {
            return None;
        }
        let attempt = self.attempt(String::new(), &indices, &[]);
        let episode = Episode::new(Topic::Script, words::SCRIPT.to_owned(), vec![attempt], 0, None);
        let faults_and_violations =
            marks.iter().filter(|mark| mark.kind.is_fault() || mark.kind == MarkKind::Violation);
        let first = faults_and_violations.map(|mark| mark.event).fold(episode.first(), u32::min);
        let requests = actions.iter().filter_map(|action| match action.kind {
            NodeActionKind::Request(command) => Some(command),
            _ => None,
        });
        Some(Episode { commands: requests.collect(), events: first..events.end, ..episode })
    }
}
