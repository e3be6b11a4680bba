//! Chooses the most instructive episode of a run as the default for a figure. An *episode* is a part of a run that
//! makes one diagram, such as an election or the replication of one command.

use super::{Episode, Topic};
use consensus_narration::command::input;
use consensus_simulation::simulation::{Event, EventKind, MessageStatus, World};

/// The number of episodes after a fault that are searched for one that the fault affects.
const MAX_EPISODES_AFTER_FAULT: usize = 8;

/// Returns the index of the default episode. In order of preference, that is a whole script, a violation, the run's
/// single decision, a stall, the effect of a fault, the user's own command, or the last finished episode.
///
/// `world` has executed the events of all episodes, and `present` is the run at the moment of the figure. Faults before
/// the event `since` are ignored.
pub(crate) fn choose(
    episodes: &[Episode],
    world: &World,
    since: u32,
    present: &World,
    is_stalled: bool,
) -> Option<usize> {
    let find_topic = |topic: Topic| episodes.iter().position(|episode| episode.topic == topic);
    if let Some(index) = [Topic::Script, Topic::Violation, Topic::Decision].into_iter().find_map(find_topic) {
        return Some(index);
    }
    let faults: Vec<(u32, Event)> = present.account().faults().filter(|(event, _)| *event >= since).collect();
    let last_fault = faults.last().map_or(since, |(event, _)| *event);
    if is_stalled && let Some(index) = stalled_episode(episodes, last_fault) {
        return Some(index);
    }
    let is_users_command = |episode: &Episode| match episode.topic {
        Topic::Command(command) => input::is_visitors(present, command),
        _ => false,
    };
    election_after_fault(episodes, &faults, present)
        .or_else(|| affected_by_last_fault(episodes, &faults, world))
        .or_else(|| episodes.iter().rposition(is_users_command))
        .or_else(|| episodes.iter().rposition(|episode| episode.result.is_some()))
        .or(episodes.len().checked_sub(1))
}

/// Returns the first unfinished episode from the event `last_fault` on, or else the last unfinished one.
fn stalled_episode(episodes: &[Episode], last_fault: u32) -> Option<usize> {
    let is_unfinished = |episode: &Episode| episode.result.is_none() && !is_catch_up(episode);
    let after_fault = episodes.iter().position(|episode| is_unfinished(episode) && episode.first() >= last_fault);
    after_fault.or(episodes.iter().rposition(is_unfinished))
}

/// Returns the last election with a fault between the previous victory and its own end. An election without a winner
/// counts only if no node leads at present.
fn election_after_fault(episodes: &[Episode], faults: &[(u32, Event)], present: &World) -> Option<usize> {
    let has_leader = present.running().iter().any(|node| present.leadership(node).is_some());
    let mut last_victory = 0;
    let mut found = None;
    for (index, episode) in episodes.iter().enumerate().filter(|(_, episode)| episode.is_election()) {
        let end = episode.result.unwrap_or(episode.events.end);
        let has_fault = faults.iter().any(|(event, _)| (last_victory..end).contains(event));
        if has_fault && (episode.result.is_some() || !has_leader) {
            found = Some(index);
        }
        last_victory = episode.result.unwrap_or(last_victory);
    }
    found
}

/// Returns the episode that best shows the effect of the last fault, or of the last repair if there are only repairs.
fn affected_by_last_fault(episodes: &[Episode], faults: &[(u32, Event)], world: &World) -> Option<usize> {
    let &(fault_event, fault) = faults.iter().rfind(|(_, fault)| !is_repair(fault)).or(faults.last())?;
    let candidates =
        || (0..episodes.len()).filter(|index| episodes[*index].events.end > fault_event).take(MAX_EPISODES_AFTER_FAULT);

    let targets_message = matches!(fault.kind, EventKind::Drop | EventKind::Duplicate | EventKind::Delay);
    let contains_target = |index: &usize| episodes[*index].messages().any(|id| id == fault.data);
    if targets_message && let Some(index) = candidates().find(contains_target) {
        return Some(index);
    }

    let is_missing_or_late = |id: u32| {
        let record = world.trace().messages[id as usize];
        record.sent >= fault_event && (record.status != MessageStatus::Arrived || world.was_late(id))
    };
    let follows_fault = |index: &usize| episodes[*index].first() >= fault_event && !is_catch_up(&episodes[*index]);
    let disrupted =
        candidates().filter(follows_fault).find(|index| episodes[*index].messages().any(is_missing_or_late));
    disrupted.or_else(|| candidates().find(follows_fault)).or_else(|| candidates().last())
}

fn is_catch_up(episode: &Episode) -> bool {
    matches!(episode.topic, Topic::CatchUp(_))
}

/// Returns whether an event ends a fault. A slowdown of zero restores the normal speed.
fn is_repair(fault: &Event) -> bool {
    use EventKind::*;
    matches!(fault.kind, Start | Resume | Heal | Join | Stabilize | StopAdversary | TakeOver)
        || (fault.kind, fault.data) == (Slow, 0)
}
