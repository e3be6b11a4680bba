//! What has happened in a run, for people who ask about a condition over time.

use super::{Evaluation, Stretch, holds, longest_stretch};
use consensus_simulation::scenario::condition::{Condition, Time};
use consensus_simulation::scenario::condition_words::{duration, measured};
use consensus_simulation::simulation::World;

/// Returns the moment that decides a `never`, `always`, `once` or `finally`: its time, µs, and the run at that moment.
pub(super) fn decisive_moment(
    time: Time,
    condition: &Condition,
    from_us: u64,
    to_us: Option<u64>,
    world: &World,
) -> Option<(u64, World)> {
    match time {
        Time::Never | Time::Once => first_moment(condition, from_us, to_us, world),
        Time::Always => first_moment(&Condition::Not(Box::new(condition.clone())), from_us, to_us, world),
        Time::Finally if is_over(from_us, to_us, world) => last_moment(to_us, world),
        Time::Finally => None,
    }
}

/// Says how a `never`, `always`, `once` or `finally` stands that has no [`decisive_moment`].
pub(super) fn undecided(time: Time, condition: &Condition, from_us: u64, to_us: Option<u64>, world: &World) -> String {
    let within = |time, to_us| Condition::Over { time, condition: Box::new(condition.clone()), from_us, to_us };
    if time == Time::Once && world.now() >= from_us {
        within(Time::Never, if is_over(from_us, to_us, world) { to_us } else { None }).in_words()
    } else if holds(&within(time, to_us), world) {
        within(time, to_us).in_words()
    } else {
        let end = if time == Time::Once { from_us } else { to_us.unwrap_or(from_us) };
        format!("the run is at {} and has yet to reach {}", measured(world.now()), duration(end))
    }
}

fn is_over(from_us: u64, to_us: Option<u64>, world: &World) -> bool {
    holds(&Condition::at(to_us.unwrap_or(from_us)), world)
}

/// Says how long the longest stretch of the condition `whole` was. `inner` must have the value `held` for `for_us`.
pub(super) fn lasting(whole: &Condition, inner: &Condition, held: bool, for_us: u64, world: &World) -> String {
    let (state, goal) = (inner.as_a_state(held), duration(for_us));
    let Some(stretch) = longest_stretch(whole, world).filter(|stretch| stretch.length_us() > 0) else {
        return format!("there was no time {state}; the goal is {goal}");
    };
    let (length, from) = (measured(stretch.length_us()), measured(stretch.from_us));
    format!(
        "the longest time {state} was {length}, from {from} {}; the goal is {goal}",
        end(inner, held, stretch, world)
    )
}

/// Says how a stretch has ended.
fn end(inner: &Condition, held: bool, stretch: Stretch, world: &World) -> String {
    match world.leaderships().iter().find(|leadership| leadership.from == stretch.to_us) {
        _ if stretch.goes_on => "until the run stopped".to_owned(),
        Some(elected) if inner.means_no_leader(held) => format!("until {} became the leader", elected.node),
        _ => format!("to {}", measured(stretch.to_us)),
    }
}

/// Returns the first time of the window at which `condition` holds, µs, and the run at that moment.
fn first_moment(condition: &Condition, from_us: u64, to_us: Option<u64>, world: &World) -> Option<(u64, World)> {
    let mut past = world.at_start().ok()?;
    let mut evaluation = Evaluation::before(condition.clone(), &past);
    while to_us.is_none_or(|to| past.now() <= to) {
        let next = world.trace().events.get(past.events() as usize);
        // A state lasts until the next event, so the window can begin in the middle of one.
        let counts = past.now() >= from_us
            || next.map_or_else(|| holds(&Condition::at(from_us), world), |event| event.at > from_us);
        if evaluation.holds(&past) && counts {
            return Some((past.now().max(from_us), past));
        }
        if next.is_none() || !past.step() {
            break;
        }
    }
    None
}

/// Returns the last time of a window, µs, and the run at that moment.
fn last_moment(to_us: Option<u64>, world: &World) -> Option<(u64, World)> {
    let Some(to) = to_us else { return Some((world.now(), world.clone())) };
    let mut past = world.at_start().ok()?;
    while world.trace().events.get(past.events() as usize).is_some_and(|next| next.at <= to) && past.step() {}
    Some((to, past))
}
