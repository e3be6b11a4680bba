//! Groups the messages of a run into *threads*: one candidacy, ballot or round, or the replication of one command in
//! one epoch (a term, ballot or view). Threads with the same [`Topic`] form an *episode*, which makes one diagram.
//!
//! For example, if n0 and n1 split the vote in term 2 and n1 wins term 3, there are three threads with one
//! `Topic::Election`. Heartbeats belong to no thread. A message's `handler` is the event in which its node decided to
//! send it.

use crate::spacetime::columns::Source;
use crate::spacetime::content::{MarkKind, Message};
use crate::spacetime::transcript::NodeActionKind;
use consensus_narration::beats::twins::Twin;
use consensus_protocols::protocol::{Command, NodeId, Problem, Purpose};
use consensus_simulation::account::EpochEvent;
use consensus_simulation::simulation::MessageStatus;
use consensus_views::protocols::narration::{MessageRole, Narration, Succession};
use consensus_views::state::run;
use indexmap::IndexMap;
use std::collections::BTreeSet;

/// How long after an election is won late messages of its epoch still count towards that election, in µs.
const GRACE_PERIOD_US: u64 = 200_000;
/// The duration after which an unfinished election is ended by the next fault or repair, in µs.
const LONG_ELECTION_US: u64 = 1_500_000;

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
    /// The decision of a single-decree protocol.
    Decision,
    /// One ballot or round towards that decision.
    Attempt,
    /// The events that lead to a safety violation.
    Violation,
    /// A whole scripted run.
    Script,
}

/// What the messages of a thread have in common.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) struct Key {
    pub topic: Topic,
    pub epoch: u64,
    /// If several nodes can campaign in one epoch: the candidate, and the event of its pre-vote (0 for a real vote).
    candidacy: Option<(NodeId, u32)>,
}

struct Election {
    /// The number of elections that were won before this one.
    prior_victories: usize,
    /// The event in which the election's first thread began.
    first_thread_start: u32,
    last_thread_start: u32,
    /// The highest voting round so far.
    round: u64,
}

/// The threads of a run. Messages are given by their indices in the source.
pub(super) struct Threads<'a> {
    source: &'a Source<'a>,
    /// Describes the protocol, including how it replaces a leader (`succession`).
    narration: &'static Narration,
    /// The messages of each thread. Threads are ordered by their first messages.
    pub all: IndexMap<Key, Vec<usize>>,
    /// The threads of each message. One that carries several commands has several.
    pub of_message: Vec<Vec<Key>>,
    /// The events in which each command is delivered; in a log, only the first one.
    pub deliveries: IndexMap<Command, Vec<(u32, NodeId)>>,
    victories: Vec<EpochEvent>,
    elections: Vec<Election>,
}

impl<'a> Threads<'a> {
    pub(super) fn of(source: &'a Source<'a>) -> Threads<'a> {
        let mut deliveries: IndexMap<Command, Vec<_>> = IndexMap::new();
        for action in &source.actions {
            let NodeActionKind::Delivery { commands, is_new: true } = &action.kind else { continue };
            for command in commands {
                deliveries.entry(*command).or_default().push((action.event, action.node));
            }
        }
        let victories =
            source.world.account().victories().iter().filter(|won| source.events.contains(&won.event)).copied();
        let mut threads = Threads {
            source,
            narration: &consensus_views::protocols::view(source.world.scenario().protocol).narration,
            all: IndexMap::new(),
            of_message: Vec::new(),
            deliveries,
            victories: victories.collect(),
            elections: Vec::new(),
        };
        for (index, message) in source.messages.iter().enumerate() {
            let keys = if message.heartbeat { Vec::new() } else { threads.assign_threads(message) };
            keys.iter().for_each(|key| threads.all.entry(*key).or_default().push(index));
            threads.of_message.push(keys);
        }
        threads
    }

    /// Returns the victory with which an election ends.
    pub(crate) fn victory(&self, election: usize) -> Option<EpochEvent> {
        let prior_victories = self.elections[election].prior_victories;
        // Of several elections between two victories, all but the last were interrupted without a winner.
        let is_last = self.elections.get(election + 1).is_none_or(|next| next.prior_victories > prior_victories);
        if is_last { self.victories.get(prior_victories).copied() } else { None }
    }

    /// Returns the first broadcast that the winner of an election sends as leader.
    pub(crate) fn announcement(&self, victory: EpochEvent) -> Vec<usize> {
        let messages = &self.source.messages;
        let handler = self.source.world.trace().trigger(victory.event);
        let later = (messages.partition_point(|message| message.record.sent < handler)..messages.len())
            .take_while(|index| self.time(messages[*index].record.sent) <= self.time(handler) + GRACE_PERIOD_US);
        let mut broadcast: Vec<usize> =
            later.filter(|index| messages[*index].handler == handler && !messages[*index].kind.reply).collect();
        let label = broadcast.first().map(|first| messages[*first].label_key());
        broadcast.retain(|index| Some(messages[*index].label_key()) == label);
        broadcast
    }

    /// Splits a thread into the messages to draw and the redundant ones, which are retransmitted or ignored by their
    /// receivers. A retransmission is drawn if it is the first to arrive, or if a drawn reply answers it.
    pub(crate) fn without_repetitions(&self, key: &Key) -> (BTreeSet<usize>, Vec<usize>) {
        let mut kept = BTreeSet::new();
        let mut has_arrived: IndexMap<MessageIdentity<'_>, bool> = IndexMap::new();
        for &index in &self.all[key] {
            let message = &self.source.messages[index];
            let identity = MessageIdentity::of(message, key);
            let arrives = message.record.status == MessageStatus::Arrived;
            let is_ignored = arrives && message.uncounted;
            let is_new = has_arrived.get(&identity).is_none_or(|arrived_before| arrives && !arrived_before);
            if is_new && !is_ignored {
                has_arrived.insert(identity, arrives);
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

    /// Returns whether an event causes a node to decide.
    fn decides(&self, event: u32) -> bool {
        self.deliveries.values().flatten().any(|(delivery, _)| self.source.world.trace().trigger(*delivery) == event)
    }

    /// Returns the threads to which a message belongs. A reply usually inherits those of its request.
    fn assign_threads(&mut self, message: &Message) -> Vec<Key> {
        let world = self.source.world;
        let contents = &message.traced.contents;
        let key = |topic: Topic, epoch: u64| Key { topic, epoch, candidacy: None };
        let cause = message.traced.cause.and_then(|(id, _)| self.of_message.get(self.source.index_of(id)?));
        let inherited = cause.cloned().unwrap_or_default();
        let commands = contents.commands.iter().map(|(_, command)| *command).filter(|command| !command.is_noop());
        match run::problem(world) {
            // Nodes keep announcing the decision. Skip all but the announcements that they send on deciding.
            Problem::Consensus if message.purpose == Purpose::Confirm && !self.decides(message.handler) => Vec::new(),
            Problem::Consensus if contents.epoch == 0 && message.kind.reply && !inherited.is_empty() => inherited,
            Problem::Consensus => vec![key(Topic::Decision, contents.epoch)],
            Problem::Broadcast if contents.commands.is_empty() => inherited,
            Problem::Broadcast => commands.map(|command| key(Topic::Command(command), 0)).collect(),
            _ if world.scenario().protocol.is_leaderless_log() => vec![key(Topic::Epoch(contents.epoch), 0)],
            _ => self.assign_threads_with_leader(message, inherited),
        }
    }

    /// Returns the threads of a message in a protocol such as Raft. `inherited` holds the threads of its cause.
    ///
    /// A message belongs to a catch-up, to an election, or to each uncommitted command that it carries. Sending a
    /// committed command again is routine, and does not extend that command's thread.
    fn assign_threads_with_leader(&mut self, message: &Message, inherited: Vec<Key>) -> Vec<Key> {
        if message.purpose == Purpose::CatchUp {
            return Vec::from_iter(self.catch_up_key(message, &inherited));
        }

        let contents = &message.traced.contents;
        let is_commit_notice = message.purpose == Purpose::Confirm;
        // These are candidacies, calls for a view change, reports to the next leader, and other requests to all nodes.
        let is_about_election = matches!(
            message.part,
            MessageRole::Election | MessageRole::Call | MessageRole::Report | MessageRole::Request
        );
        if is_about_election && !is_commit_notice {
            return Vec::from_iter(self.assign_election_thread(message, inherited.first()));
        }
        if message.kind.reply || (is_commit_notice && contents.commands.is_empty()) {
            return inherited;
        }
        let is_bulk_transfer =
            contents.commands.len() > 1 && !matches!(message.part, MessageRole::Command | MessageRole::Echo);
        if is_bulk_transfer {
            return Vec::new();
        }

        let mut keys = Vec::new();
        for (_, command) in contents.commands.iter().filter(|(_, command)| !command.is_noop()) {
            let key = Key { topic: Topic::Command(*command), epoch: contents.epoch, candidacy: None };
            let commit = self.deliveries.get(command).and_then(|deliveries| deliveries.first());
            let is_uncommitted = commit.is_none_or(|(event, _)| message.handler <= *event);
            // All-to-all votes continue after the first node has committed.
            let is_vote_in_known_thread = message.part == MessageRole::Echo && self.all.contains_key(&key);
            if is_uncommitted || is_vote_in_known_thread {
                keys.push(key);
            }
        }
        keys
    }

    /// Returns the thread of the latest repair, for a message by which a node catches up.
    fn catch_up_key(&self, message: &Message, inherited: &[Key]) -> Option<Key> {
        // A new leader's announcement is caused by its election, not by a repair.
        if inherited.iter().any(|thread| matches!(thread.topic, Topic::Election(_))) {
            return None;
        }
        let repairs = [MarkKind::Restart, MarkKind::Network, MarkKind::NodeFault];
        let earlier = self.source.marks.iter().filter(|mark| mark.event <= message.handler);
        let repair = earlier.filter(|mark| repairs.contains(&mark.kind)).map(|mark| mark.event).max()?;
        Some(Key { topic: Topic::CatchUp(repair), epoch: 0, candidacy: None })
    }

    /// Returns the thread of an election message, and records a new election if the message starts one. `cause` is the
    /// thread of the message that caused it.
    fn assign_election_thread(&mut self, message: &Message, cause: Option<&Key>) -> Option<Key> {
        let epoch = message.traced.contents.epoch;
        let event = message.handler;
        let succession = self.narration.succession;
        // Such a protocol numbers its attempts by voting round instead of by epoch.
        let votes_in_rounds = succession == Succession::Elections;
        let cause = cause.filter(|cause| matches!(cause.topic, Topic::Election(_)));
        if let Some(cause) = cause.filter(|cause| cause.epoch == epoch && !votes_in_rounds) {
            return Some(*cause);
        }

        let index = self.find_or_add_election(event, epoch)?;
        let election = &mut self.elections[index];
        election.round = election.round.max(message.round());
        let pre_vote_event = if self.narration.pre_vote == Some(message.kind.name) { event } else { 0 };
        let key = Key {
            topic: Topic::Election(index),
            epoch: if votes_in_rounds { election.round } else { epoch },
            candidacy: (succession == Succession::Candidacies).then_some((message.record.from, pre_vote_event)),
        };
        if !self.all.contains_key(&key) {
            election.last_thread_start = event;
        }
        Some(key)
    }

    /// Returns the index of the election for a message of `epoch` that is sent in `event`. A straggler, sent shortly
    /// after a victory, still belongs to the election that was won.
    fn find_or_add_election(&mut self, event: u32, epoch: u64) -> Option<usize> {
        let prior_victories = self.victories.partition_point(|victory| victory.event < event);
        let is_straggler = self.victories[..prior_victories]
            .last()
            .is_some_and(|last| epoch <= last.epoch && self.time(event) - self.time(last.event) <= GRACE_PERIOD_US);
        if is_straggler {
            return self.elections.iter().rposition(|election| election.prior_victories + 1 == prior_victories);
        }

        let continues_last = self
            .elections
            .last()
            .is_some_and(|last| last.prior_victories == prior_victories && !self.is_interrupted(last, event));
        if !continues_last {
            self.elections.push(Election {
                prior_victories,
                first_thread_start: event,
                last_thread_start: event,
                round: 0,
            });
        }
        Some(self.elections.len() - 1)
    }

    /// Returns whether `event` starts a new election instead of continuing `election`. That requires a fault since the
    /// last thread began, and that the election has lasted long or an entry was committed meanwhile.
    fn is_interrupted(&self, election: &Election, event: u32) -> bool {
        let account = self.source.world.account();
        let since = election.last_thread_start + 1..event;
        let is_long = self.time(event).saturating_sub(self.time(election.first_thread_start)) > LONG_ELECTION_US;
        let commits = account.commits();
        let next_commit = commits.get(commits.partition_point(|commit| commit.first.event < since.start));
        account.faults().any(|(fault, _)| since.contains(&fault))
            && (is_long || next_commit.is_some_and(|commit| commit.first.event < event))
    }
}

/// The properties that a message shares with its retransmissions.
#[derive(PartialEq, Eq, Hash)]
struct MessageIdentity<'a> {
    from: NodeId,
    to: NodeId,
    kind: u8,
    purpose: u8,
    twin: Option<Twin>,
    payload: &'a str,
    round: u64,
    /// Set for a copy of another message, so that the copy does not count as a retransmission.
    copy_id: Option<u32>,
}

impl<'a> MessageIdentity<'a> {
    fn of(message: &'a Message, thread: &Key) -> Self {
        // A command may be resent in a batch with later ones, so ignore the payload when comparing.
        let payload = if matches!(thread.topic, Topic::Command(_)) { "" } else { &*message.payload };
        MessageIdentity {
            from: message.record.from,
            to: message.record.to,
            kind: message.record.kind,
            purpose: message.purpose as u8,
            twin: message.twin,
            payload,
            round: message.round(),
            copy_id: message.is_duplicate().then_some(message.id),
        }
    }
}
