//! The text about the charts: that of the Network panel, the faint curve, and "How slow is too slow?".

use super::Baseline;
use super::chart::{Measure, TimingChart};
use super::sweep::{DURATION_US, Group, Outcome, Series};
use super::timeout::range_ms;
use super::words::{WITH_GROWTH, duration, range, timeout};
use consensus_engine::session::Session;
use consensus_protocols::protocol::growing_timeouts;
use consensus_simulation::english::percent;
use consensus_simulation::scenario::Scenario;
use consensus_simulation::simulation::World;

/// The number of samples that count as recent.
const RECENT: usize = 10;

pub const SWEEP: &str = "How slow is too slow?";
pub const SWEEP_TAB: &str = "how slow is too slow?";
pub const SWEEP_LEAD: &str = "Fixed timeouts fall off a cliff, and FloodSet becomes unsafe. Growing timeouts and the \
    randomised log only slow down. Choose a point or a number to open its run.";
pub const SWEEP_NOTE: &str = "This is virtual time, not the throughput of a real system. Each point is one run with five \
    nodes, in which messages take from a third of the longest delay to all of it. Three clients pause for about 500 ms \
    between commands. The delays apply from the start, so each log has to elect its first leader under them; under \
    Play, a leader from faster times can survive. PBFT has a backoff of its own, and so survives without growing timeouts.";
pub const LONGEST_DELAY: &str = "Longest delay";
const UNSAFE: &str = "unsafe";

/// Names the samples of a chart, with the range of the latest ones.
pub fn recent_samples(chart: &TimingChart) -> String {
    let name = if chart.measure == Measure::RoundTrip { "Round trips" } else { "Delays" };
    let recent = chart.samples.iter().rev().take(RECENT).map(|sample| sample.duration);
    match recent.clone().min().zip(recent.max()) {
        Some((min, max)) => format!("{name}, lately {}", range(min, max)),
        None => format!("{name}: none has ended yet"),
    }
}

/// Names the band of a chart, with its present range.
pub fn present_timeout(chart: &TimingChart, scenario: &Scenario) -> Option<String> {
    let present = chart.timeouts.last()?;
    let qualifier = if present.max == chart.timeouts[0].max {
        ""
    } else if scenario.settings.contains(&growing_timeouts::ENABLED) {
        " of a typical node"
    } else {
        " with built-in backoff"
    };
    Some(format!("{}{qualifier}, now {}", timeout(scenario.protocol), range(present.min, present.max)))
}

/// Compares the progress of a replay with that of the run before it, which is the timeline's faint curve.
pub fn comparison(replay: &Session, shown_us: u64, baseline: &Baseline) -> String {
    let until = baseline.comparable_until(replay.world(), shown_us);
    let [count, before] = baseline.counts(replay, until);
    let setting = previous_setting(&baseline.scenario, replay.scenario());
    format!("Count at {}: {count}, against {before} with {setting} (faint curve).", duration(until))
}

fn previous_setting(before: &Scenario, now: &Scenario) -> String {
    if before.network.loss_ppm != now.network.loss_ppm {
        return format!("{} loss", percent(before.network.loss_ppm));
    }
    let grows = |scenario: &Scenario| scenario.settings.contains(&growing_timeouts::ENABLED);
    if grows(before) != grows(now) {
        return if grows(before) { WITH_GROWTH } else { "fixed timeouts" }.to_owned();
    }
    match range_ms(before) {
        Some((min_ms, max_ms)) if range_ms(before) != range_ms(now) => range(min_ms * 1000, max_ms * 1000),
        _ => "the previous settings".to_owned(),
    }
}

/// Explains a leader that all nodes still follow, although most of the recent round trips exceed the timeout.
pub fn surviving_leader(chart: &TimingChart, world: &World) -> Option<String> {
    let recent = chart.samples.last_chunk::<RECENT>()?;
    let leadership = world.leaderships().last().filter(|leadership| leadership.to.is_none())?;
    let has_heartbeats = world.scenario().protocol.model().deadlines.iter().any(|deadline| deadline.interval.is_some());
    let is_slow = recent.iter().filter(|sample| sample.exceeds_timeout).count() > RECENT / 2;
    let follows = |node| world.cluster().summary(node).is_some_and(|summary| summary.leader == Some(leadership.node));
    let survives = leadership.from < recent[0].at && world.up().iter().all(follows);
    (has_heartbeats && is_slow && survives).then(|| {
        format!("{} still leads: a follower times the gaps between heartbeats, and not a round trip.", leadership.node)
    })
}

/// Names a group of curves.
pub fn group(group: Group) -> &'static str {
    match group {
        Group::FixedTimeouts => "fixed timeouts",
        Group::GrowingTimeouts => WITH_GROWTH,
        Group::Leaderless => "no leader",
    }
}

/// States the timeout that all logs with a leader have in the sweep.
pub fn sweep_timeout() -> Option<String> {
    let (min_ms, max_ms) = range_ms(&consensus_views::setup::opening())?;
    Some(format!("Every log with a leader starts with a timeout of {}.", range(min_ms * 1000, max_ms * 1000)))
}

pub fn sweep_axis() -> String {
    format!("Commands committed in {}", duration(DURATION_US))
}

pub fn outcome(outcome: Outcome) -> String {
    match outcome {
        Outcome::Committed(commands) => commands.to_string(),
        Outcome::Unsafe { .. } => UNSAFE.to_owned(),
    }
}

/// Describes one point of the sweep.
pub fn point(series: &Series, delay_ms: u64, result: Outcome) -> String {
    let growth = if series.has_growing_timeouts { " with growing timeouts" } else { "" };
    format!("{}{growth}, up to {}: {}", series.protocol.title, duration(delay_ms * 1000), outcome(result))
}
