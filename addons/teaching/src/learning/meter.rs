//! Progress meters for the timed parts of a challenge's goal, such as "no leader for 5 seconds".

use super::words;
use consensus_engine::evaluation::Intervals;
use consensus_presentation::player::Player;
use consensus_simulation::scenario::Condition;
use consensus_simulation::scenario::condition::Time;

/// The label and the progress bar for one timed part of a goal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Meter {
    pub text: String,
    /// The time achieved and the time required, in microseconds. `None` for a time window without an end.
    pub progress: Option<(u64, u64)>,
}

/// Returns a meter for each required duration in `goal`, and for each time window that has not ended. `player` must be
/// monitoring `goal`.
pub fn meters(goal: &Condition, player: &Player) -> Vec<Meter> {
    let world = player.session().world();
    let start_us = world.scenario().opens_at_us.unwrap_or(0);
    let mut meters: Vec<Meter> =
        player.intervals().filter_map(|(part, intervals)| duration_meter(part, intervals, start_us)).collect();
    // The page shows no clock when messages are delivered manually.
    if !world.network().manual() {
        meters.extend(conjuncts(goal).into_iter().filter_map(|part| window_meter(part, player.shown())));
    }
    meters
}

/// Describes the elapsed time and when the run will end. An intervention can postpone the end.
pub fn time(player: &Player) -> String {
    let session = player.session();
    let elapsed = words::now(player.shown());
    let stop = session.scenario().stop;
    let Some(end_us) = stop.at_us else { return elapsed };
    if player.shown() >= end_us || session.world().network().manual() {
        return elapsed;
    }
    let can_end_early = stop.quiescent || stop.events.is_some();
    format!("{elapsed}; {}", words::run_ends(end_us, can_end_early))
}

/// Returns a reminder to press *Play* if the student has intervened and the run is paused with events pending.
pub fn play_hint(player: &Player) -> Option<&'static str> {
    let world = player.session().world();
    if player.playing() || world.network().manual() || world.interventions().is_empty() {
        return None;
    }
    let has_pending_event = world.clone().next_at().is_some();
    has_pending_event.then_some(words::PRESS_PLAY)
}

/// Flattens nested `All` conditions into a list.
fn conjuncts(goal: &Condition) -> Vec<&Condition> {
    match goal {
        Condition::All(parts) => parts.iter().flat_map(conjuncts).collect(),
        _ => vec![goal],
    }
}

/// Returns the meter for a state that must last for a given time. `intervals` has its longest and its ongoing interval.
fn duration_meter(part: &Condition, intervals: Intervals, start_us: u64) -> Option<Meter> {
    let Condition::Lasting { condition, held, for_us, from_us, to_us, .. } = part else { return None };
    let longest = intervals.longest.map_or(0, |interval| interval.length_us().min(*for_us));
    let shows_ongoing = intervals.present != intervals.longest && longest < *for_us;
    let ongoing = if shows_ongoing { intervals.present.map(|interval| interval.length_us()) } else { None };
    let window_start = if *from_us > start_us { Some(*from_us) } else { None };
    let text = words::longest_interval(&condition.as_a_state(*held), (window_start, *to_us), longest, *for_us, ongoing);
    Some(Meter { text, progress: Some((longest, *for_us)) })
}

/// Returns the countdown for a condition that must always or never hold during a fixed time window.
fn window_meter(part: &Condition, now: u64) -> Option<Meter> {
    let Condition::Over { time: Time::Never | Time::Always, condition, from_us, to_us } = part else { return None };
    // Authors use a trivially true condition to let time pass. It needs no meter.
    if matches!(**condition, Condition::Number { min: 0, max: u64::MAX, .. }) {
        return None;
    }
    let text = if now < *from_us {
        words::window_begins(&part.in_words(), from_us - now)
    } else {
        let end_us = to_us.filter(|end_us| now < *end_us)?;
        words::window_ends(&part.in_words(), end_us - now)
    };
    Some(Meter { text, progress: to_us.map(|to| (now.saturating_sub(*from_us), to - from_us)) })
}
