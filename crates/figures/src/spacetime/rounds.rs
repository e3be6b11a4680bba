//! Replays a part of a run and groups its messages into *rounds*: the messages that a node sends in one event for one
//! purpose. It also finds their replies and the resulting commit, so that the space–time diagram can explain a commit.

use consensus_engine::session::Session;
use consensus_protocols::protocol::{Command, NodeId, Purpose};
use consensus_simulation::simulation::{MessageRecord, MessageStatus, World};
use consensus_simulation::trace::{TraceEvent, Tracer};
use consensus_views::colour;
use consensus_views::state::deliveries::is_first;
use consensus_views::state::run;
use indexmap::IndexMap;

/// Messages that a node has sent in one event for one purpose.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Round {
    /// The event in which they were sent.
    pub event: u32,
    pub from: NodeId,
    pub purpose: Purpose,
    /// The commands that they carry, without no-ops.
    pub commands: Vec<Command>,
    /// The short name of the first command, such as "A3".
    pub name: String,
    /// The palette index of the first command.
    pub colour: Option<u8>,
    /// Whether the sender has already sent the last of the commands in an earlier round.
    pub repeats: bool,
    /// Whether it answers a message.
    pub reply: bool,
    /// The ids of the messages.
    pub messages: Vec<u32>,
    /// The event at which its sender committed the last of these commands.
    pub confirmed: Option<u32>,
}

impl Round {
    /// Returns whether the round replicates a new command or requests votes.
    pub(crate) fn news(&self) -> bool {
        let carries = self.purpose == Purpose::Store && !self.commands.is_empty() && !self.repeats;
        carries || (self.purpose == Purpose::AskToLead && !self.reply)
    }

    /// Returns the first command's name and the number of further commands, as in "A3 +2".
    pub(crate) fn label(&self) -> String {
        match self.commands.len() {
            0 | 1 => self.name.clone(),
            count => format!("{} +{}", self.name, count - 1),
        }
    }
}

/// The answer to a message of a round.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Answer<'a> {
    pub message: &'a MessageRecord,
    pub purpose: Purpose,
}

impl Answer<'_> {
    /// Returns whether it has arrived, and says that its sender has stored the commands.
    pub(crate) fn acknowledges(&self) -> bool {
        self.purpose == Purpose::Stored && self.message.status == MessageStatus::Arrived
    }
}

/// The rounds of a part of the run.
#[derive(Default)]
pub(crate) struct Rounds {
    /// Identifies the run that was read: the session's branch of history, and its number of user interventions.
    branch: (usize, usize),
    /// The first event of the part.
    first: u32,
    tracer: Option<Tracer>,
    rounds: Vec<Round>,
    /// The id and purpose of each reply, keyed by the event in which the request arrived and by the requester.
    answers: IndexMap<(u32, NodeId), (u32, Purpose)>,
}

/// The maximum number of events that are replayed to reach a later range, instead of restarting from a checkpoint.
const MAX_REPLAY_GAP: u32 = 2000;
/// The number of rounds above which the cache is discarded.
const MAX_CACHED_ROUNDS: usize = 4000;
/// The number of latest rounds that are searched for a command.
const COMMAND_SEARCH_DEPTH: usize = 200;
/// The number of latest rounds that are searched for one that a message can join.
const SAME_EVENT_SEARCH_DEPTH: usize = 25;

impl Rounds {
    /// Reads the events from `first` to `last`.
    pub(crate) fn read(&mut self, session: &Session, first: u32, last: u32) {
        let branch = (session.branch(), session.interventions().len());
        let until = self.tracer.as_ref().map_or(0, |tracer| tracer.world().events());
        let can_continue =
            self.tracer.is_some() && self.branch == branch && first >= self.first && first <= until + MAX_REPLAY_GAP;
        if !can_continue || self.rounds.len() > MAX_CACHED_ROUNDS {
            // Reading starts earlier than asked, so that scrolling to the left is fast.
            let first = first.saturating_sub(MAX_REPLAY_GAP / 2);
            *self = Rounds { branch, first, tracer: Some(Tracer::new(session.at(first))), ..Rounds::default() };
        }
        let Some(mut tracer) = self.tracer.take() else { return };
        while tracer.world().events() < last
            && let Some(event) = tracer.next()
        {
            self.record_commits(&event);
            self.record_sends(tracer.world(), &event);
        }
        self.tracer = Some(tracer);
    }

    /// Returns the rounds, in the order of their events.
    pub(crate) fn all(&self) -> &[Round] {
        &self.rounds
    }

    /// Returns the message that answers `message`.
    pub(crate) fn answer<'a>(&self, session: &'a Session, message: &MessageRecord) -> Option<Answer<'a>> {
        let (id, purpose) = *self.answers.get(&(message.ended, message.from))?;
        Some(Answer { message: session.head().trace().messages.get(id as usize)?, purpose })
    }

    /// Marks the rounds whose last command is first committed in this event.
    fn record_commits(&mut self, traced: &TraceEvent) {
        for delivery in traced.delivered.iter().filter(|delivery| is_first(traced, delivery)) {
            let is_committed_now = |round: &&mut Round| {
                round.from == traced.event.node
                    && round.confirmed.is_none()
                    && round.commands.last() == Some(&delivery.command)
            };
            let latest = self.rounds.iter_mut().rev().take(COMMAND_SEARCH_DEPTH);
            if let Some(round) = latest.filter(|round| !round.repeats).find(is_committed_now) {
                round.confirmed = Some(traced.number);
            }
        }
    }

    /// Adds each message that is sent in this event to an existing or a new round.
    fn record_sends(&mut self, world: &World, traced: &TraceEvent) {
        let event = traced.number;
        let is_on_network =
            |record: MessageRecord| record.from != record.to && record.status == MessageStatus::InFlight;
        for sent in traced.sent.iter().filter(|sent| is_on_network(sent.record)) {
            let record = sent.record;
            let contents = &sent.contents;
            if sent.cause.is_some() {
                self.answers.entry((sent.handler, record.to)).or_insert((sent.id, contents.purpose));
            }
            let commands = contents.commands.iter().map(|(_, command)| *command).filter(|command| !command.is_noop());
            let commands: Vec<Command> = commands.collect();
            let is_same_round = |round: &&mut Round| {
                (round.event, round.from, round.purpose) == (event, record.from, contents.purpose)
                    && round.commands == commands
            };
            if let Some(round) = self.rounds.iter_mut().rev().take(SAME_EVENT_SEARCH_DEPTH).find(is_same_round) {
                round.messages.push(sent.id);
                continue;
            }
            let earlier = self.rounds.iter().rev().take(COMMAND_SEARCH_DEPTH).filter(|round| round.from == record.from);
            let first = commands.first().copied();
            self.rounds.push(Round {
                event,
                from: record.from,
                purpose: contents.purpose,
                reply: run::message_kind(world, record.kind).reply,
                repeats: earlier
                    .filter(|round| round.purpose == Purpose::Store)
                    .any(|round| commands.last().is_some_and(|last| round.commands.contains(last))),
                name: first.map_or_else(String::new, |command| colour::name(command, world.values())),
                colour: first.and_then(|command| colour::colour(command, world.values())),
                commands,
                messages: vec![sent.id],
                confirmed: None,
            });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use consensus_views::setup;

    #[test]
    fn a_round_commits_at_its_second_reply() {
        let mut session = Session::try_new(setup::opening()).unwrap();
        session.play(2 * setup::OPENING_US, 100_000);
        let mut rounds = Rounds::default();
        rounds.read(&session, 0, session.world().events());
        let trace = session.head().trace();
        let news: Vec<&Round> = rounds.all().iter().filter(|round| round.news()).collect();
        let confirmed: Vec<&&Round> = news.iter().filter(|round| round.confirmed.is_some()).collect();
        assert!(confirmed.len() >= 5, "{news:#?}");
        for round in &confirmed {
            assert_eq!(round.messages.len(), 4, "{round:?}");
            let answers = round.messages.iter().filter_map(|id| rounds.answer(&session, &trace.messages[*id as usize]));
            let in_time = answers.filter(|answer| Some(answer.message.ended) <= round.confirmed).count();
            assert_eq!(in_time, 2, "the leader confirms {} at the second answer", round.name);
        }
        assert!(news.iter().any(|round| round.purpose == Purpose::AskToLead));
        assert!(rounds.all().len() > 2 * news.len(), "most rounds are signs of life");
    }
}
