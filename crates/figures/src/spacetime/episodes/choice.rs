//! Chooses the episode that a teacher would show.

use super::{Episode, Topic};
use consensus_engine::simulation::{Event, EventKind, MessageStatus, World};
use consensus_stage::command::input;
use consensus_stage::state::run;

/// The number of episodes after a fault among which one is searched that it disturbs.
const NEAR: usize = 8;

/// Returns the index of the default episode: a script, a violation, a stall, what a fault has caused, the visitor's command, or
/// else the last one that is finished. `world` has all their events. Only the faults from the event `since` on count.
pub(crate) fn choose(episodes: &[Episode], world: &World, since: u32, present: &World, stalls: bool) -> Option<usize> {
    let about = |topic: Topic| episodes.iter().position(|episode| episode.topic == topic);
    if let Some(whole) = about(Topic::Script).or(about(Topic::Violation)).or(about(Topic::Decision)) {
        return Some(whole);
    }
    let faults: Vec<(u32, Event)> = run::faults(present).filter(|(event, _)| *event >= since).collect();
    let is_news = |episode: &Episode| !matches!(episode.topic, Topic::CatchUp(_));
    let is_open = |episode: &Episode| episode.result.is_none() && is_news(episode);
    let stall = || {
        let fault = faults.last().map_or(since, |(event, _)| *event);
        let after = episodes.iter().position(|own| is_open(own) && own.first() >= fault);
        after.or(episodes.iter().rposition(is_open)).filter(|_| stalls)
    };
    let is_led = run::running(present).iter().any(|node| present.leadership(node).is_some());
    let election = || {
        let mut won = 0;
        let mut caused = None;
        for (index, episode) in episodes.iter().enumerate().filter(|(_, episode)| episode.is_election()) {
            let end = episode.result.unwrap_or(episode.events.end);
            let has_fault = faults.iter().any(|(event, _)| (won..end).contains(event));
            if has_fault && (episode.result.is_some() || !is_led) {
                caused = Some(index);
            }
            won = episode.result.unwrap_or(won);
        }
        caused
    };
    let disturbed = || {
        let (number, fault) = faults.iter().rfind(|(_, fault)| !is_repair(fault)).or(faults.last())?;
        let near = || (0..episodes.len()).filter(|index| episodes[*index].events.end > *number).take(NEAR);
        let is_about_message = matches!(fault.kind, EventKind::Drop | EventKind::Duplicate | EventKind::Delay);
        let has_message = |index: &usize| is_about_message && episodes[*index].messages().any(|id| id == fault.data);
        let suffers = |id: u32| {
            let record = world.trace().messages[id as usize];
            record.sent >= *number && (record.status != MessageStatus::Arrived || world.was_late(id))
        };
        let follows = |index: &usize| episodes[*index].first() >= *number && is_news(&episodes[*index]);
        let hit = || near().filter(follows).find(|index| episodes[*index].messages().any(suffers));
        near().find(has_message).or_else(hit).or_else(|| near().find(follows)).or_else(|| near().last())
    };
    let is_visitors = |own: &Episode| matches!(own.topic, Topic::Command(it) if input::is_visitors(present, it));
    let last = || episodes.iter().rposition(|episode| episode.result.is_some()).or(episodes.len().checked_sub(1));
    stall().or_else(election).or_else(disturbed).or_else(|| episodes.iter().rposition(is_visitors)).or_else(last)
}

fn is_repair(fault: &Event) -> bool {
    use EventKind::*;
    matches!(fault.kind, Start | Resume | Heal | Join | Stabilize | StopAdversary | TakeOver)
        || (fault.kind, fault.data) == (Slow, 0)
}
