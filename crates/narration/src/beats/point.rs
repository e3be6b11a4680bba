//! Finds the range of events that demonstrates the main point of a scenario, by examining its beats (narrated steps).

use super::beat::Beat;
use super::claim::BeatClaim;
use super::story::Story;
use crate::moment;
use consensus_engine::session::Session;
use consensus_protocols::protocol::Problem;
use std::ops::Range;

/// The number of beats that are searched for a result, such as a commit.
const RESULT_SEARCH_BEATS: usize = 15;
/// The number of beats that are searched for a new leader.
const ELECTION_SEARCH_BEATS: usize = 20;
/// The number of beats that are searched for a violation.
const VIOLATION_SEARCH_BEATS: usize = 45;

/// Returns the events from the moment at which a scenario opens to its main point, without changing the session.
///
/// The main point is the first of these that exists: a violation, the election that replaces a Byzantine node, or the
/// last result before the run starts to repeat itself.
pub fn point(session: &Session) -> Range<u32> {
    let Ok(mut opened) = session.reopened_at(0) else { return 0..0 };
    moment::open(&mut opened);
    let start = opened.world().events();
    let mut story = Story::new(&opened, start..u32::MAX);
    // Beats are computed lazily, so request the last one that is needed.
    story.get(VIOLATION_SEARCH_BEATS);
    let is_log = session.scenario().protocol.problem == Problem::Replication;
    start..key_beat(story.known(), is_log).map_or(start, |beat| beat.events.end)
}

/// Returns the beat that shows the scenario's main point.
fn key_beat(beats: &[Beat], is_log: bool) -> Option<&Beat> {
    // Use the last violation, because a second one shows the consequence of the first: two nodes disagree.
    let searched = &beats[..beats.len().min(VIOLATION_SEARCH_BEATS)];
    if let Some(violation) = searched.iter().rfind(|beat| matches!(beat.claim, BeatClaim::Violated { .. })) {
        return Some(violation);
    }

    let first_repeat = beats.iter().take_while(|beat| !beat.repeats).count();
    let beats = &beats[..first_repeat];
    let election =
        beats.iter().take(ELECTION_SEARCH_BEATS).position(|beat| matches!(beat.claim, BeatClaim::Leads { .. }));
    // If a node became Byzantine, the main point is the election that replaces it.
    if let Some(index) = election
        && beats[..index].iter().any(|beat| matches!(beat.claim, BeatClaim::Equivocates { .. }))
    {
        return Some(&beats[index]);
    }

    // Search at least as far as the election.
    let limit = RESULT_SEARCH_BEATS.max(election.map_or(0, |index| index + 1));
    let beats = &beats[..beats.len().min(limit)];
    // For a replicated log, stop at the first summary of repetitions after the election or the first result.
    let end = match election.or_else(|| beats.iter().position(is_result)) {
        Some(first) if is_log => first + beats[first..].iter().take_while(|beat| !beat.folded).count(),
        _ => beats.len(),
    };
    if let Some(last_result) = beats[..end].iter().rfind(|beat| is_result(beat)) {
        return Some(last_result);
    }

    // Without any result, prefer a concrete step to a summary or the end of the run.
    let last_step = beats.iter().rfind(|beat| !beat.folded && beat.claim != BeatClaim::Ended);
    last_step.or(beats.last())
}

/// Returns whether a beat reports an outcome rather than an intermediate step.
fn is_result(beat: &Beat) -> bool {
    match &beat.claim {
        BeatClaim::Delivered { .. } | BeatClaim::Committed { .. } | BeatClaim::Removed { .. } => true,
        BeatClaim::Leads { .. } | BeatClaim::CaughtUp { .. } | BeatClaim::Recovered { .. } => true,
        BeatClaim::Answered { answers, .. } => answers.iter().all(|answer| !answer.yes),
        _ => false,
    }
}
