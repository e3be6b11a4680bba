//! The last moment at which a challenge could still be won.

use super::challenge::{Challenge, Solution};
use super::{grade, solution};
use crate::session::Session;
use consensus_simulation::scenario::{Recording, Step};
use std::ops::Range;

/// Returns the number of events up to the last moment of `recording` from which the reference solution, or its end, still
/// meets the challenge. There can be a later one, from which only another solution does. `None` for an impossible challenge,
/// and for a handout.
pub fn last_chance(challenge: &Challenge, recording: &Recording) -> Option<u64> {
    let (Solution::Steps(steps), false) = (&challenge.solution, challenge.handout) else { return None };
    let begin = u64::from(challenge.open().ok()?.world().events());
    let end =
        recording.cursor.unwrap_or(u64::MAX).min(u64::from(Session::open(recording.clone()).ok()?.head().events()));
    let wins = |event: u64| can_be_won(challenge, steps, recording, event);
    // The ranges without an intervention, the last one first.
    let mut to = end.max(begin);
    let interventions = recording.interventions.iter().rev().map(|intervention| intervention.event);
    for event in interventions.filter(|event| (begin..end).contains(event)) {
        if let Some(found) = last(event + 1..to, wins) {
            return Some(found);
        }
        to = event;
    }
    last(begin..to, wins).or(Some(begin))
}

/// Returns the last event of a range, its end included, for which `wins` holds. Whoever can win from one moment can win from
/// each moment before it in the same range: by waiting.
fn last(range: Range<u64>, wins: impl Fn(u64) -> bool) -> Option<u64> {
    let Range { mut start, mut end } = range;
    if wins(end) {
        return Some(end);
    }
    if start >= end || !wins(start) {
        return None;
    }
    while end - start > 1 {
        let middle = start + (end - start) / 2;
        if wins(middle) { start = middle } else { end = middle }
    }
    Some(start)
}

/// Plays the reference solution after `event` events of `recording`, then the solution without its first step, and so on,
/// until one of them meets the challenge.
fn can_be_won(challenge: &Challenge, steps: &[Step], recording: &Recording, event: u64) -> bool {
    let before: Vec<_> = recording.interventions.iter().filter(|done| done.event < event).cloned().collect();
    (0..=steps.len()).any(|played| {
        let Ok(mut session) = Session::with(recording.scenario.clone(), before.clone(), Default::default()) else {
            return false;
        };
        session.seek(event as u32);
        solution::play(&mut session, &steps[played..]).is_ok()
            && session.run_until(challenge.goal.clone())
            && grade(challenge, &session.recording()).met
    })
}
