//! Finds how far a learner must rewind a failed attempt at a challenge so that the goal can be reached again.

use super::challenge::{Challenge, Solution};
use super::{grade, solution};
use crate::session::Session;
use consensus_simulation::scenario::{Recording, Step};
use std::ops::Range;

/// Returns the last point of `recording`, as a number of events, from which the reference solution or a suffix of it
/// still wins. A different solution might win from a later point. Returns `None` if there is no reference solution: the
/// challenge is impossible, or is a handout (the students' copy).
pub fn last_chance(challenge: &Challenge, recording: &Recording) -> Option<u64> {
    if challenge.handout {
        return None;
    }
    let Solution::Steps(steps) = &challenge.solution else { return None };
    let begin = u64::from(challenge.open().ok()?.world().events());
    let replayed_events = Session::open(recording.clone()).ok()?.head().events();
    let end = recording.cursor.unwrap_or(u64::MAX).min(u64::from(replayed_events));
    let is_winnable = |event: u64| can_be_won(challenge, steps, recording, event);
    // Search the ranges between the learner's interventions, latest first.
    let mut range_end = end.max(begin);
    let interventions = recording.interventions.iter().rev().map(|intervention| intervention.event);
    for event in interventions.filter(|event| (begin..end).contains(event)) {
        if let Some(found) = last_winnable(event + 1..range_end, is_winnable) {
            return Some(found);
        }
        range_end = event;
    }
    last_winnable(begin..range_end, is_winnable).or(Some(begin))
}

/// Returns the last winnable event in `range`, including its end. Binary search applies because the range has no
/// interventions: if one event is winnable, so is every earlier one, simply by waiting.
fn last_winnable(range: Range<u64>, is_winnable: impl Fn(u64) -> bool) -> Option<u64> {
    let Range { mut start, mut end } = range;
    if is_winnable(end) {
        return Some(end);
    }
    if start >= end || !is_winnable(start) {
        return None;
    }
    while end - start > 1 {
        let middle = start + (end - start) / 2;
        if is_winnable(middle) { start = middle } else { end = middle }
    }
    Some(start)
}

/// Plays the reference solution after `event` events of `recording`, then the solution without its first step, and so
/// on, until one of them meets the challenge.
fn can_be_won(challenge: &Challenge, steps: &[Step], recording: &Recording, event: u64) -> bool {
    let earlier_interventions: Vec<_> =
        recording.interventions.iter().filter(|intervention| intervention.event < event).cloned().collect();
    (0..=steps.len()).any(|skipped_steps| {
        let Ok(mut session) =
            Session::with(recording.scenario.clone(), earlier_interventions.clone(), Default::default())
        else {
            return false;
        };
        session.seek(event as u32);
        solution::play(&mut session, &steps[skipped_steps..]).is_ok()
            && session.run_until(challenge.goal.clone())
            && grade(challenge, &session.recording()).met
    })
}
