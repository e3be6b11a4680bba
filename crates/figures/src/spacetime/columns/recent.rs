//! Chooses the recent messages that the web page's space–time diagram shows when it has one column per round.
//!
//! If a leader replicates several commands concurrently, only one of them is shown, preferably one that the user
//! submitted.

use super::source::Source;
use crate::spacetime::content::Message;
use consensus_narration::command::input;
use consensus_protocols::protocol::{Command, Purpose};
use consensus_simulation::simulation::MessageStatus;
use consensus_views::protocols::narration::MessageRole;
use consensus_views::state::run;
use indexmap::{IndexMap, IndexSet};
use std::ops::Range;

/// The limit on the number of chosen messages, per node of the cluster.
const MAX_MESSAGES_PER_NODE: usize = 40;

/// Identifies the replication of one command in one epoch (a term, ballot or view).
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Replication {
    epoch: u64,
    command: Command,
}

/// Returns the ids of the messages to show. They include `narrated`, the messages that the page is describing.
pub(crate) fn recent(source: &Source<'_>, narrated: &[u32]) -> Vec<u32> {
    let replications = replications(source);
    let ranges = event_ranges(source, &replications);
    let mut shown: IndexSet<Replication> =
        narrated.iter().filter_map(|id| replications[source.index_of(*id)?]).collect();
    shown.extend(ranges.keys().filter(|replication| input::is_visitors(source.world, replication.command)));
    for (replication, range) in &ranges {
        let overlaps = |other: &Range<u32>| other.start < range.end && range.start < other.end;
        if !shown.iter().any(|other| other.epoch == replication.epoch && ranges.get(other).is_some_and(overlaps)) {
            shown.insert(*replication);
        }
    }
    let candidates = source.messages.iter().zip(&replications).filter(|(message, replication)| {
        !message.heartbeat && !message.repeats && replication.is_none_or(|replication| shown.contains(&replication))
    });
    let limit = MAX_MESSAGES_PER_NODE * usize::from(source.world.scenario().nodes);
    candidates.rev().take(limit).map(|(message, _)| message.id).chain(narrated.iter().copied()).collect()
}

/// Returns the events from the first send to the last arrival of each replication, ignoring retransmissions.
fn event_ranges(source: &Source<'_>, replications: &[Option<Replication>]) -> IndexMap<Replication, Range<u32>> {
    let mut ranges: IndexMap<Replication, Range<u32>> = IndexMap::new();
    for (Message { record, repeats, .. }, replication) in source.messages.iter().zip(replications) {
        if *repeats {
            continue;
        }
        let Some(replication) = *replication else { continue };
        let is_lost = matches!(record.status, MessageStatus::Lost | MessageStatus::LostAtOnce);
        let range = ranges.entry(replication).or_insert(record.sent..record.sent);
        range.end = range.end.max(if is_lost { record.sent } else { record.ended });
    }
    ranges
}

/// Returns, for each message of `source`, the replication that it belongs to. An acknowledgement or a commit notice
/// inherits it from the message that caused it.
fn replications(source: &Source<'_>) -> Vec<Option<Replication>> {
    let is_log = run::is_log(source.world);
    let mut replications: Vec<Option<Replication>> = Vec::new();
    for message in &source.messages {
        let contents = &message.traced.contents;
        let carried = contents.commands.last().map(|&(_, command)| Replication { epoch: contents.epoch, command });
        let inherited = || *replications.get(source.index_of(message.traced.cause?.0)?)?;
        let replication = match (message.part, message.purpose) {
            _ if !is_log || message.heartbeat => None,
            (MessageRole::Round, _) => None,
            (MessageRole::Command | MessageRole::Echo, _) | (_, Purpose::Store) => carried,
            (_, Purpose::Stored | Purpose::Confirm) => inherited(),
            _ => None,
        };
        replications.push(replication);
    }
    replications
}
