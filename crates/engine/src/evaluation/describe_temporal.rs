//! Explains the result of a temporal condition to a learner, by replaying the run to find when it was decided.
//!
//! A temporal condition applies an operator (`never`, `always`, `once` or `finally`) or a minimum duration to an inner
//! condition, within the time window from `from_us` to `to_us`.

use super::{Evaluation, Interval, holds, longest_interval};
use consensus_simulation::scenario::condition::{Condition, Time};
use consensus_simulation::scenario::condition_words::{duration, measured};
use consensus_simulation::simulation::World;

/// Returns the time, in µs, and the state that decided a temporal condition, such as the first counterexample to an
/// `always`. Returns `None` if no single state has decided it.
pub(super) fn decisive_moment(
    operator: Time,
    condition: &Condition,
    from_us: u64,
    to_us: Option<u64>,
    world: &World,
) -> Option<(u64, World)> {
    match operator {
        Time::Never | Time::Once => first_moment(condition, from_us, to_us, world),
        Time::Always => first_moment(&Condition::Not(Box::new(condition.clone())), from_us, to_us, world),
        Time::Finally if window_has_ended(from_us, to_us, world) => last_moment(to_us, world),
        Time::Finally => None,
    }
}

/// Describes the status of a temporal condition that has no [`decisive_moment`].
pub(super) fn describe_undecided(
    operator: Time,
    condition: &Condition,
    from_us: u64,
    to_us: Option<u64>,
    world: &World,
) -> String {
    let temporal =
        |operator, to_us| Condition::Over { time: operator, condition: Box::new(condition.clone()), from_us, to_us };
    if operator == Time::Once && world.now() >= from_us {
        // The condition has not held yet, so report that it never held.
        let end = if window_has_ended(from_us, to_us, world) { to_us } else { None };
        temporal(Time::Never, end).in_words()
    } else if holds(&temporal(operator, to_us), world) {
        temporal(operator, to_us).in_words()
    } else {
        let end = if operator == Time::Once { from_us } else { to_us.unwrap_or(from_us) };
        format!("the run is at {} and has yet to reach {}", measured(world.now()), duration(end))
    }
}

fn window_has_ended(from_us: u64, to_us: Option<u64>, world: &World) -> bool {
    holds(&Condition::at(to_us.unwrap_or(from_us)), world)
}

/// Describes the longest interval that counts towards `condition`, which requires `inner` to have the value `held` for
/// `for_us` without interruption.
pub(super) fn describe_longest_interval(
    condition: &Condition,
    inner: &Condition,
    held: bool,
    for_us: u64,
    world: &World,
) -> String {
    let state = inner.as_a_state(held);
    let goal = duration(for_us);
    let Some(interval) = longest_interval(condition, world).filter(|interval| interval.length_us() > 0) else {
        return format!("there was no time {state}; the goal is {goal}");
    };
    let length = measured(interval.length_us());
    let from = measured(interval.from_us);
    let end = describe_interval_end(inner, held, interval, world);
    format!("the longest time {state} was {length}, from {from} {end}; the goal is {goal}")
}

/// Describes when or why an interval ended, such as "until n1 became the leader".
fn describe_interval_end(inner: &Condition, held: bool, interval: Interval, world: &World) -> String {
    if interval.goes_on {
        return "until the run stopped".to_owned();
    }
    match world.leaderships().iter().find(|leadership| leadership.from == interval.to_us) {
        Some(elected) if inner.means_no_leader(held) => format!("until {} became the leader", elected.node),
        _ => format!("to {}", measured(interval.to_us)),
    }
}

/// Returns the first time in the window at which `condition` holds, in µs, and the state at that time.
fn first_moment(condition: &Condition, from_us: u64, to_us: Option<u64>, world: &World) -> Option<(u64, World)> {
    let mut past = world.at_start().ok()?;
    let mut evaluation = Evaluation::before(condition.clone(), &past);
    while to_us.is_none_or(|to| past.now() <= to) {
        let next = world.trace().events.get(past.events() as usize);
        // A state lasts until the next event, so the window can begin in the middle of one.
        let in_window = past.now() >= from_us
            || next.map_or_else(|| holds(&Condition::at(from_us), world), |event| event.at > from_us);
        if evaluation.holds(&past) && in_window {
            return Some((past.now().max(from_us), past));
        }
        if next.is_none() || !past.step() {
            break;
        }
    }
    None
}

/// Returns the end of the window, in µs, and the state at that time. An open-ended window ends now.
fn last_moment(to_us: Option<u64>, world: &World) -> Option<(u64, World)> {
    let Some(to) = to_us else { return Some((world.now(), world.clone())) };
    let mut past = world.at_start().ok()?;
    while world.trace().events.get(past.events() as usize).is_some_and(|next| next.at <= to) && past.step() {}
    Some((to, past))
}
