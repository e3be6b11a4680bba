//! The range of a run that shows what its scenario is about.

use super::beat::Beat;
use super::claim::BeatClaim;
use super::story::Story;
use crate::moment;
use consensus_engine::protocol::Problem;
use consensus_engine::scenario::Recording;
use consensus_engine::session::Session;
use std::ops::Range;

/// The most beats from the opening of a scenario to its point.
const POINT: usize = 15;

/// Returns the events from the opening of a scenario to its point, without changing the session. The point is the first of
/// these that exists: a violation, the election that replaces a liar, or the last result before the next fault or
/// repetition.
pub fn point(session: &Session) -> Range<u32> {
    let Ok(mut opened) = Session::open(Recording { cursor: Some(0), ..session.recording() }) else { return 0..0 };
    moment::open(&mut opened);
    let start = opened.world().events();
    let mut story = Story::new(&opened, start..u32::MAX);
    story.get(3 * POINT);
    let beats = story.known();
    // The last violation is used, because a second one shows the consequence of the first: two nodes disagree.
    let violation =
        beats[..beats.len().min(3 * POINT)].iter().rfind(|beat| matches!(beat.claim, BeatClaim::Violated { .. }));
    let news = &beats[..beats.iter().take_while(|beat| !beat.repeats).count()];
    let is_result = |beat: &Beat| match &beat.claim {
        BeatClaim::Delivered { .. } | BeatClaim::Committed { .. } | BeatClaim::Removed { .. } => true,
        BeatClaim::Leads { .. } | BeatClaim::CaughtUp { .. } | BeatClaim::Recovered { .. } => true,
        BeatClaim::Answered { answers, .. } => answers.iter().all(|answer| !answer.yes),
        _ => false,
    };
    let leads = news.iter().take(POINT + 5).position(|beat| matches!(beat.claim, BeatClaim::Leads { .. }));
    let early = &news[..news.len().min(POINT.max(leads.map_or(0, |index| index + 1)))];
    // In a log, the episode ends at the first fold after the first result.
    let is_log = session.scenario().protocol.problem == Problem::Replication;
    let episode = match leads.or_else(|| early.iter().position(is_result)) {
        Some(first) if is_log => first + early[first..].iter().take_while(|beat| !beat.folded).count(),
        _ => early.len(),
    };
    let last = early[..episode].iter().rfind(|beat| is_result(beat));
    // If a node has lied, the point is the election that replaces it.
    let lies = |index: &usize| news[..*index].iter().any(|beat| matches!(beat.claim, BeatClaim::Lies { .. }));
    let last = leads.filter(lies).map(|index| &news[index]).or(last);
    let last = violation.or(last).or_else(|| early.iter().rfind(|beat| !beat.folded && beat.claim != BeatClaim::Ended));
    start..last.or(early.last()).map_or(start, |beat| beat.events.end)
}
