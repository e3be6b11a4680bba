//! Groups the messages that a node sent together, with their purpose and their answers.

use consensus_engine::internal::trace::{TraceEvent, Tracer};
use consensus_engine::protocol::{Command, NodeId, Purpose};
use consensus_engine::session::Session;
use consensus_engine::simulation::{MessageRecord, MessageStatus, World};
use consensus_stage::colour;
use consensus_stage::state::deliveries::is_first;
use consensus_stage::state::run;
use indexmap::IndexMap;

/// Messages that a node has sent in one event for one purpose.
#[derive(Clone, Debug, PartialEq)]
pub struct Round {
    /// The event in which they were sent.
    pub event: u32,
    pub from: NodeId,
    pub purpose: Purpose,
    /// The commands that they carry, without no-ops.
    pub commands: Vec<Command>,
    /// The first of these as a cell shows it, and its colour.
    pub name: String,
    pub colour: Option<u8>,
    /// Whether an earlier round has brought the same commands.
    pub repeats: bool,
    /// Whether it answers a message.
    pub reply: bool,
    /// The numbers of the messages.
    pub messages: Vec<u32>,
    /// The event at which its sender committed the last of these commands.
    pub confirmed: Option<u32>,
}

impl Round {
    /// Returns whether it brings something new.
    pub fn news(&self) -> bool {
        let carries = self.purpose == Purpose::Store && !self.commands.is_empty() && !self.repeats;
        carries || self.purpose == Purpose::AskToLead && !self.reply
    }

    /// Returns its commands in a few letters.
    pub fn label(&self) -> String {
        match self.commands.len() {
            0 | 1 => self.name.clone(),
            more => format!("{} +{}", self.name, more - 1),
        }
    }
}

/// The answer to a message of a round.
#[derive(Clone, Copy, Debug)]
pub struct Answer<'a> {
    pub message: &'a MessageRecord,
    pub purpose: Purpose,
}

impl Answer<'_> {
    /// Returns whether it has arrived, and says that its sender has stored the commands.
    pub fn acknowledges(&self) -> bool {
        self.purpose == Purpose::Stored && self.message.status == MessageStatus::Arrived
    }
}

/// The rounds of a part of the run.
#[derive(Default)]
pub struct Rounds {
    /// The branch, and its number of interventions.
    branch: (usize, usize),
    /// The first event of the part.
    first: u32,
    tracer: Option<Tracer>,
    rounds: Vec<Round>,
    /// The answers, keyed by the event in which the answered message arrived and by the receiver of the answer.
    answers: IndexMap<(u32, NodeId), (u32, Purpose)>,
}

/// The number of events that are played again rather than read from a checkpoint.
const NEAR: u32 = 2000;
/// The largest number of rounds that are kept.
const KEPT: usize = 4000;
/// The number of last rounds in which a command is searched, and in which another message of the same event is.
const RECENT: usize = 200;
const OF_ONE_EVENT: usize = 25;

impl Rounds {
    /// Reads the events from `first` to `last`.
    pub fn read(&mut self, session: &Session, first: u32, last: u32) {
        let branch = (session.branch(), session.interventions().len());
        let until = self.tracer.as_ref().map_or(0, |tracer| tracer.world().events());
        let known = self.tracer.is_some() && self.branch == branch && first >= self.first && first <= until + NEAR;
        if !known || self.rounds.len() > KEPT {
            // Reading starts earlier than asked, so that scrolling to the left is fast.
            let first = first.saturating_sub(NEAR / 2);
            *self = Rounds { branch, first, tracer: Some(Tracer::new(session.at(first))), ..Rounds::default() };
        }
        let Some(mut tracer) = self.tracer.take() else { return };
        while tracer.world().events() < last
            && let Some(event) = tracer.next()
        {
            self.add(tracer.world(), &event);
        }
        self.tracer = Some(tracer);
    }

    /// Returns the rounds, in the order of their events.
    pub fn all(&self) -> &[Round] {
        &self.rounds
    }

    /// Returns the message that answers `message`.
    pub fn answer<'a>(&self, session: &'a Session, message: &MessageRecord) -> Option<Answer<'a>> {
        let (id, purpose) = *self.answers.get(&(message.ended, message.from))?;
        Some(Answer { message: session.head().trace().messages.get(id as usize)?, purpose })
    }

    /// Adds what was committed and sent in an event.
    fn add(&mut self, world: &World, seen: &TraceEvent) {
        let event = seen.number;
        for delivery in seen.delivered.iter().filter(|delivery| is_first(seen, delivery)) {
            let confirms = |round: &&mut Round| {
                round.from == seen.event.node
                    && round.confirmed.is_none()
                    && round.commands.last() == Some(&delivery.command)
            };
            if let Some(round) = self.rounds.iter_mut().rev().take(RECENT).filter(|round| !round.repeats).find(confirms)
            {
                round.confirmed = Some(event);
            }
        }
        let travels = |record: MessageRecord| record.from != record.to && record.status == MessageStatus::InFlight;
        for sent in seen.sent.iter().filter(|sent| travels(sent.record)) {
            let (flight, contents) = (sent.record, &sent.contents);
            if sent.cause.is_some() {
                self.answers.entry((sent.handler, flight.to)).or_insert((sent.id, contents.purpose));
            }
            let commands = contents.commands.iter().map(|(_, command)| *command).filter(|command| !command.is_noop());
            let commands: Vec<Command> = commands.collect();
            let same = |round: &&mut Round| {
                (round.event, round.from, round.purpose) == (event, flight.from, contents.purpose)
                    && round.commands == commands
            };
            if let Some(round) = self.rounds.iter_mut().rev().take(OF_ONE_EVENT).find(same) {
                round.messages.push(sent.id);
                continue;
            }
            let earlier = self.rounds.iter().rev().take(RECENT).filter(|round| round.from == flight.from);
            let first = commands.first().copied();
            self.rounds.push(Round {
                event,
                from: flight.from,
                purpose: contents.purpose,
                reply: run::message_kind(world, flight.kind).reply,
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
    use consensus_stage::setup;

    #[test]
    fn a_round_has_answers_and_an_end() {
        let mut session = Session::new(setup::opening()).unwrap();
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
