//! Chooses the messages of the last rounds. Of the commands that a leader handles at once, it follows one: the
//! visitor's, if there is one.

use super::source::Source;
use crate::spacetime::content::Message;
use consensus_engine::protocol::{Command, Purpose};
use consensus_engine::simulation::MessageStatus;
use consensus_stage::command::input;
use consensus_stage::protocols::narration::Part;
use consensus_stage::state::run;
use indexmap::{IndexMap, IndexSet};
use std::ops::Range;

/// The most messages that are chosen, for each node.
const FOR_EACH_NODE: usize = 40;

/// A command in an epoch.
type Thread = (u64, Command);

/// Returns the ids of the chosen messages. The messages `told` are among them.
pub(crate) fn recent(source: &Source<'_>, told: &[u32]) -> Vec<u32> {
    let threads = threads(source);
    let mut lives: IndexMap<Thread, Range<u32>> = IndexMap::new();
    for (Message { record, repeats, .. }, thread) in source.messages.iter().zip(&threads) {
        let Some(thread) = thread.filter(|_| !repeats) else { continue };
        let is_lost = matches!(record.status, MessageStatus::Lost | MessageStatus::LostAtOnce);
        let life = lives.entry(thread).or_insert(record.sent..record.sent);
        life.end = life.end.max(if is_lost { record.sent } else { record.ended });
    }
    let mut followed: IndexSet<Thread> = told.iter().filter_map(|id| threads[source.index_of(*id)?]).collect();
    followed.extend(lives.keys().filter(|(_, command)| input::is_visitors(source.world, *command)));
    for (thread, life) in &lives {
        let meets = |other: &Range<u32>| other.start < life.end && life.start < other.end;
        if !followed.iter().any(|other| other.0 == thread.0 && lives.get(other).is_some_and(meets)) {
            followed.insert(*thread);
        }
    }
    let news = source.messages.iter().zip(&threads).filter(|(message, thread)| {
        !message.heartbeat && !message.repeats && thread.is_none_or(|thread| followed.contains(&thread))
    });
    let most = FOR_EACH_NODE * usize::from(source.world.scenario().nodes);
    news.rev().take(most).map(|(message, _)| message.id).chain(told.iter().copied()).collect()
}

/// Returns the thread of each message, by the index of the message.
fn threads(source: &Source<'_>) -> Vec<Option<Thread>> {
    let (mut threads, is_log) = (Vec::<Option<Thread>>::new(), run::is_log(source.world));
    for message in &source.messages {
        let contents = &message.traced.contents;
        let own = contents.commands.last().map(|(_, command)| (contents.epoch, *command));
        let inherited = || *threads.get(source.index_of(message.traced.cause?.0)?)?;
        let thread = match (message.part, message.purpose) {
            _ if !is_log || message.heartbeat => None,
            (Part::Round, _) => None,
            (Part::Command | Part::Echo, _) | (_, Purpose::Store) => own,
            (_, Purpose::Stored | Purpose::Confirm) => inherited(),
            _ => None,
        };
        threads.push(thread);
    }
    threads
}
