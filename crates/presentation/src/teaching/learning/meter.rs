//! How far an attempt has come with the parts of its goal that take time.

use super::words;
use consensus_engine::evaluation::Stretches;
use consensus_engine::scenario::Condition;
use consensus_engine::scenario::condition::Time;
use consensus_stage::player::Player;

/// A line on one part of a goal.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Meter {
    pub text: String,
    /// The time that counts so far, and the time that the goal asks for, µs. `None` for a window without an end.
    pub progress: Option<(u64, u64)>,
}

/// Returns a meter for each duration in `goal`, and for each fixed window that is not over. `player` is watching the goal.
pub fn meters(goal: &Condition, player: &Player) -> Vec<Meter> {
    let world = player.session().world();
    let opening = world.scenario().opens_at_us.unwrap_or(0);
    let mut meters: Vec<Meter> = player.stretches().filter_map(|(part, seen)| duration(part, seen, opening)).collect();
    // By hand, the page shows no time.
    if !world.network().manual() {
        meters.extend(required(goal).into_iter().filter_map(|part| window(part, player.shown())));
    }
    meters
}

/// Says how long the run has lasted, and when it ends. A move can put off the end.
pub fn time(player: &Player) -> String {
    let (session, now) = (player.session(), words::now(player.shown()));
    let stop = session.scenario().stop;
    match stop.at_us.filter(|end| player.shown() < *end && !session.world().network().manual()) {
        Some(end) => format!("{now}; {}", words::run_ends(end, stop.quiescent || stop.events.is_some())),
        None => now,
    }
}

/// Returns a hint if the student has made a move, and the run waits for *Play*.
pub fn play_hint(player: &Player) -> Option<&'static str> {
    let world = player.session().world();
    let waits = !player.playing() && !world.network().manual() && !world.interventions().is_empty();
    (waits && world.clone().next_at().is_some()).then_some(words::PRESS_PLAY)
}

/// Returns the parts that must all hold.
fn required(goal: &Condition) -> Vec<&Condition> {
    match goal {
        Condition::All(parts) => parts.iter().flat_map(required).collect(),
        _ => vec![goal],
    }
}

fn duration(part: &Condition, seen: Stretches, opening: u64) -> Option<Meter> {
    let Condition::Lasting { condition, held, for_us, from_us, to_us, .. } = part else { return None };
    let longest = seen.longest.map_or(0, |stretch| stretch.length_us().min(*for_us));
    let present =
        if seen.present != seen.longest && longest < *for_us { seen.present.map(|own| own.length_us()) } else { None };
    let window = (Some(*from_us).filter(|from| *from > opening), *to_us);
    let text = words::longest(&condition.as_a_state(*held), window, longest, *for_us, present);
    Some(Meter { text, progress: Some((longest, *for_us)) })
}

fn window(part: &Condition, now: u64) -> Option<Meter> {
    let Condition::Over { time: Time::Never | Time::Always, condition, from_us, to_us } = part else { return None };
    // A condition that always holds only lets time pass.
    let only_waits = matches!(**condition, Condition::Number { least: 0, most: u64::MAX, .. });
    let text = match to_us {
        _ if only_waits => return None,
        _ if now < *from_us => words::window_begins(&part.in_words(), from_us - now),
        Some(to) if now < *to => words::window_ends(&part.in_words(), to - now),
        _ => return None,
    };
    Some(Meter { text, progress: to_us.map(|to| (now.saturating_sub(*from_us), to - from_us)) })
}
