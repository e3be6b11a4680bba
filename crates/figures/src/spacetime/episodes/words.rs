//! The user-facing names of episodes, and the captions that say what a diagram omits. An *episode* is a part of a run
//! that makes one diagram, such as an election, and consists of *attempts*, such as candidacies.

use super::threads::Topic;
use crate::spacetime::words;
use consensus_protocols::protocol::{Command, NodeId, NodeSet};
use consensus_simulation::simulation::World;
use consensus_stage::words as stage;
use consensus_views::english::{count, joined, nodes, quoted};
use consensus_views::protocols::narration::Succession;
use consensus_views::protocols::{self, payload};
use consensus_views::state::entry_status::EntryStatus;
use indexmap::IndexSet;

pub(crate) const VIOLATION: &str = "what led to the violation";
pub(crate) const SCRIPT: &str = "the whole script";

/// The number of items to which a long list is shortened.
const MAX_LISTED: usize = 4;

/// Names the episode in which nodes fetch what they have missed. `with_snapshot` are those that get a snapshot.
pub(crate) fn catch_up(with_snapshot: NodeSet) -> String {
    match with_snapshot.len() {
        0 => "catching up".to_owned(),
        1 => format!("{} gets a snapshot", nodes(with_snapshot)),
        _ => format!("{} get a snapshot", nodes(with_snapshot)),
    }
}

/// Returns how the protocol replaces its leader, for example by ballots or by view changes.
fn succession(world: &World) -> Succession {
    protocols::view(world.scenario().protocol).narration.succession
}

/// Names an epoch in the protocol's own terms, as in "term 2" or "view 2".
fn named_epoch(world: &World, epoch: u64) -> String {
    stage::epoch(world.scenario().protocol.epoch_word.unwrap_or("round"), epoch)
}

/// Names an attempt by its epoch or its command, as in "term 2" or "A3".
pub(crate) fn attempt(world: &World, topic: Topic, epoch: u64) -> String {
    match topic {
        Topic::Command(command) if epoch == 0 => payload::commands(world, &[command]),
        Topic::Command(command) => format!("{} in {}", payload::commands(world, &[command]), named_epoch(world, epoch)),
        Topic::Election(_) if succession(world) == Succession::Elections => "a round of votes".to_owned(),
        Topic::Epoch(epoch) => named_epoch(world, epoch),
        _ => named_epoch(world, epoch),
    }
}

/// Names an election. `victory` holds the winner and its epoch, if there is a winner.
pub(crate) fn election(world: &World, victory: Option<(NodeId, u64)>) -> String {
    match victory {
        Some((node, epoch)) => format!("{node} {}", words::elected(world.scenario().protocol, epoch).as_str()),
        None if succession(world) == Succession::Views => "a view change without a new primary".to_owned(),
        None => "an election without a new leader".to_owned(),
    }
}

pub(crate) fn broadcast(world: &World, command: Command) -> String {
    format!("the broadcast of {}", payload::commands(world, &[command]))
}

pub(crate) fn command(world: &World, command: Command, status: EntryStatus) -> String {
    let state = match status {
        EntryStatus::Committed | EntryStatus::Known => "is committed",
        EntryStatus::Chosen => "is chosen, but not committed so far",
        EntryStatus::Stored | EntryStatus::Superseded => "is not committed so far",
    };
    let name = payload::commands(world, &[command]);
    format!("{} {state}", if command.is_noop() { name } else { quoted(name) })
}

pub(crate) fn epoch(world: &World, epoch: u64, commands: &[Command]) -> String {
    format!("{}, with {}", named_epoch(world, epoch), payload::commands(world, commands))
}

pub(crate) fn decision(world: &World, decided: &[Command]) -> String {
    match decided {
        [] => "no decision so far".to_owned(),
        [first, ..] => format!("the decision for {}", payload::commands(world, &[*first])),
    }
}

/// Lists the first few items, and counts the others.
fn short_list(items: &[String]) -> String {
    match items.len().saturating_sub(MAX_LISTED) {
        0 | 1 => joined(items),
        more => format!("{} and {more} more", items[..MAX_LISTED].join(", ")),
    }
}

/// Returns the label of the placeholder box for omitted messages.
pub(crate) fn omitted(name: &str, more: usize) -> String {
    if more == 0 { format!("{name} …") } else { format!("{name}, {more} more …") }
}

/// Returns the caption for omitted attempts, each given by its name and the node that started it.
pub(crate) fn attempts_left_out(world: &World, attempts: &[(&str, NodeId)], are_elections: bool) -> String {
    let names_candidate = are_elections && matches!(succession(world), Succession::Candidacies | Succession::Ballots);
    let name =
        |(name, node): &(&str, NodeId)| if names_candidate { format!("{node} in {name}") } else { (*name).to_owned() };
    let names = Vec::from_iter(attempts.iter().map(name).collect::<IndexSet<_>>());
    let (one, many) = succession(world).attempt();
    match (are_elections, attempts.len()) {
        (true, number) => {
            // Several attempts can share a name, so a count of the other names would not add up.
            let is_complete = names.len() <= MAX_LISTED + 1;
            let examples =
                if is_complete { joined(&names) } else { format!("such as {}", joined(&names[..MAX_LISTED])) };
            format!("Not drawn: {} ({examples}).", count(number, one, many))
        }
        _ => format!("Not drawn: the messages of {}.", short_list(&names)),
    }
}

pub(crate) fn phase_left_out(kinds: &[String], messages: usize) -> String {
    let kinds = joined(kinds);
    format!("Not drawn: {}.", count(messages, &format!("{kinds} message"), &format!("{kinds} messages")))
}

pub(crate) fn repetitions_left_out(world: &World, messages: usize) -> String {
    let reason = if crate::spacetime::tosses_coins(world) { "repeated or ignored" } else { "repeated" };
    format!("Not drawn: {}.", count(messages, &format!("{reason} message"), &format!("{reason} messages")))
}

pub(crate) fn results_left_out(results: &[String]) -> String {
    format!("Not drawn: {}.", short_list(results))
}

pub(crate) fn deliveries_left_out(world: &World, commands: &[Command]) -> String {
    let names = Vec::from_iter(commands.iter().map(|command| payload::commands(world, &[*command])));
    format!("Not drawn: deliveries of {}.", short_list(&names))
}

pub(crate) fn stall(reason: &str) -> String {
    format!("At the end of the run: {reason}")
}

pub(crate) fn later(events: &[String]) -> String {
    format!("Later, {}.", short_list(events))
}
